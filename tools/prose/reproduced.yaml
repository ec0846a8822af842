# Text that the check takes for prose, but that is part of a tool's interface. Each entry is a run as the check prints it.
# An explanation never belongs here.

messages:
  - "Algorithm: Fifty-Fifty split Tie-breaker: Node with lowest node ID"
  - "corosync (2+) infrastructure can be used instead, though the value is not of significance"
  - "i.e. resource at hand disabled; isolation wrappers obsoleted with bundle resources"
  - "ocf_is_probe; then exit $OCF_NOT_RUNNING fi ocf_exit_reason \"Setup problem: couldn't find command"
  - "This agent is deprecated and may be removed from a future release"
  - "Failed: Unable to obtain correct plug status or plug is not available"
  - "Error: Errors have occurred, therefore pcs is unable to continue"
  - "Try `--help' or man(1) ncat for more information, usage options and help"
  - "loaded units listed. Pass --all to see loaded but inactive units, too. To show all installed unit files use 'systemctl list-unit-files"
  - "qa! and press <Enter> to abandon all changes and"
  - "Cannot run interactive console without a controlling TTY"
  - "p>Your browser sent a request that this server could not understand.<br /> </p"
  - "p>You don't have permission to access this resource"
  - "p>The requested URL was not found on this server.</p"
  - "p>The server is temporarily unable to service your request due to maintenance downtime or capacity problems. Please try again later.</p"
  - "Failed: You have to enter plug number or machine identification"

titles and legends:
  - "crm_standby - Query, enable, or disable standby mode for a node"
  - "Proto Recv-Q Send-Q Local Address Foreign Address State"
  - "Destination Gateway Genmask Flags Metric Ref Use Iface"
  - "Source mode '^' = server, '=' = peer, '#' = local clock. / .- Source state '*' = current best, '+' = combined, '-' = not combined, | / 'x' = may be in error, '~' = too variable, '?' = unusable. || .- xxxx [ yyyy ] +/- zzzz || Reachability register (octal) -. | xxxx = adjusted offset, || Log2(Polling interval) --. | | yyyy = measured offset, || \\ | | zzzz = estimated error"
  - "MS Name/IP address Stratum Poll Reach LastRx Last sample"
  - "Name/IP Address NP NR Span Frequency Freq Skew Offset Std Dev"
  - "file ... POSIX options: GNU long options: (standard) -f progfile --file=progfile -F fs --field-separator=fs -v var=val --assign=var=val Short options: GNU long options: (extensions"

syntax and values:
  - "exists, but impossible to show in a human readable format (try grep testregex"
  - "acls, alerts, configuration, constraints, crm_config, fencing-topology, nodes, op_defaults, resources, rsc_defaults, tags"
  - "VALUE', 'date gt|lt DATE', 'date in_range DATE to DATE', 'date"
  - "def close(self): pass def __enter__(self): return self def __exit__(self"
  - "Directory /> Options FollowSymLinks AllowOverride None Require all denied </Directory> <Directory /var/www/> Options Indexes FollowSymLinks AllowOverride None Require all granted </Directory"
  - "Anything between here and the comment below will become the new contents of the file"
