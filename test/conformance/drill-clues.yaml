# Lines that the real Debian 12 cluster printed when it had a drill's cause. Each was recorded by typing `look` (with the
# recording's names) after the cluster had been broken by hand, with the recorder of the troubleshooting recordings.
# `recording` is a file of test/recordings/troubles, or one of the troubleshooting scenarios under "First tries" in docs/figures.md, which are not kept.
# `names` turns the recording's names into the drill's. Runs of spaces count as one.
- cause: stale-authkey
  recording: t1-stale-config
  look: a# journalctl -u corosync -o cat | tail
  lines:
    - "[KNET  ] nsscrypto: Digest does not match. Check crypto key and configuration."
    - "[KNET  ] rx: Unable to decrypt packet from "
- cause: missing-authkey
  recording: t1-stale-config
  look: c# journalctl -u corosync -o cat | tail
  lines:
    - "[MAIN  ] Could not open /etc/corosync/authkey: No such file or directory"
    - "corosync.service: Main process exited, code=exited, status=8/n/a"
- cause: old-config-version
  recording: t1-stale-config
  look: c# journalctl -u corosync -o cat | grep CMAP
  lines:
    - "[CMAP  ] Received config version (5) is different than my config version (4)! Exiting"
- cause: stop-timeout
  recording: t4-stop-timeout
  look: a# journalctl -b -1 -u pacemaker -o cat | grep "stop operation"
  names: {ledger: "{{server}}", node2.example.com: "{{a}}"}
  lines:
    - "notice: Requesting local execution of stop operation for ledger on node2.example.com"
    - "error: Result of stop operation for ledger on node2.example.com: Timed Out after 10s (Investigate reason for timeout, and adjust configured operation timeout if necessary)"
- cause: blocked-port
  recording: round 1, blocked port
  look: c# iptables -S
  lines:
    - -A INPUT -p udp -m udp --dport 5405 -j DROP
    - -A OUTPUT -p udp -m udp --dport 5405 -j DROP
- cause: fence-host-map
  recording: round 1, wrong fence plug
  look: b# stonith_admin --list {{a}}
  lines: [0 fence devices found]
- cause: maintenance-mode
  recording: round 1, forgotten maintenance
  look: b# pcs status
  names: {front: "{{vip}}", node1.example.com: "{{a}}"}
  lines:
    - "*** Resource management is DISABLED ***"
    - The cluster will not attempt to start, stop or recover services
    - "* front (ocf:heartbeat:IPaddr2): Started node1.example.com (unmanaged)"
- cause: disabled-dependency
  recording: round 1, disabled dependency
  look: b# pcs status
  names: {db: licence, front: "{{vip}}"}
  lines:
    - "* db (ocf:pacemaker:Dummy): Stopped (disabled)"
    - "* front (ocf:heartbeat:IPaddr2): Stopped"
- cause: apache-config-path
  recording: round 2, Apache's status page
  look: b# pcs resource debug-start {{server}}
  names: {site: "{{server}}", /etc/apache2/apache2.con: /etc/httpd/conf/httpd.con}
  lines:
    - "Operation force-start for site (ocf:heartbeat:apache) returned 5 (not installed: environment is invalid, resource considered stopped)"
    - ocf-exit-reason:Configuration file /etc/apache2/apache2.con not found!
- cause: majority-stopped
  recording: round 2, lost quorum
  look: a# corosync-quorumtool -s
  lines: ["Quorate: No", "Expected votes: 3", "Total votes: 1", "Quorum: 2 Activity blocked"]
- cause: red-health
  recording: round 2, red node health
  look: b# attrd_updater -Q -A -n '#health-disk'
  names: {node1.example.com: "{{a}}", node2.example.com: "{{b}}"}
  lines:
    - name="#health-disk" host="node1.example.com" value="red"
    - name="#health-disk" host="node2.example.com" value="red"
- cause: shutdown-lock
  recording: round 3, shutdown lock
  look: b# pcs status
  names: {front: "{{vip}}", node1.example.com: "{{a}}"}
  lines:
    - "* front (ocf:heartbeat:IPaddr2): Stopped node1.example.com (LOCKED)"
