/** What the actions of each simulated agent check and do, for the comments in its file. */

type Actions = Readonly<Record<string, string>>;

const ADDRESS: Actions = {
  start:
    'Finds the interface and netmask for ip, from the parameters or the local networks. Adds the address and announces it.',
  monitor:
    'Checks that the address is on that interface, with that netmask. It sends no packet, so it does not notice a pulled cable or a duplicate address.',
  stop: 'Removes the address if it is on that interface, with that netmask.',
};

/** An agent whose work is to keep node attributes up to date. */
const publishing = (what: string, stop = 'Removes the state file. The attribute stays.'): Actions => ({
  start: `Creates a state file, and sets ${what}.`,
  monitor: 'Checks that the state file exists, and updates what start has set.',
  stop,
});

const SYSTEM_FACTS = publishing(
  'node attributes for the processors, memory and free disk space. With min_disk_free it also sets #health_disk',
  'Removes the state file, and the attributes other than #health_disk.',
);

export const AGENT_CHECKS: Readonly<Record<string, Actions>> = {
  'ocf:heartbeat:Delay': {
    start: 'Waits startdelay seconds, and creates a state file.',
    monitor: 'Checks that the state file exists. If it does, the action takes mondelay seconds.',
    stop: 'Waits stopdelay seconds, and removes the state file.',
  },
  'ocf:heartbeat:Filesystem': {
    start:
      'Checks the type and the device, creates the directory, and mounts. Any mount on the directory itself counts as started. It refuses a directory with a mount below it, and a local file system as a clone.',
    monitor:
      'Looks for the directory in the mount table. With OCF_CHECK_LEVEL=10 it also reads the device, and with 20 it writes a file.',
    stop: 'Unmounts. While the directory is busy, it sends its users SIGTERM and later SIGKILL, unless force_unmount is false.',
  },
  'ocf:heartbeat:IPaddr': {
    start:
      'Finds the netmask for ip, and adds the address. On Debian it gets an alias of nic, which is eth0 by default.',
    monitor:
      'Checks that the interface has the address. It sends no packet. On Debian it overlooks a further address without an alias.',
    stop: "Removes the address. On Debian, if that is the interface's own, it takes the interface down.",
  },
  'ocf:heartbeat:IPaddr2': ADDRESS,
  'ocf:heartbeat:IPsrcaddr': {
    start:
      'Checks that the node has ipaddress and a route to destination, and makes the address the source of that route.',
    monitor: 'Makes the checks of start, and looks for a route with that source address.',
    stop: 'Removes the source address from the routes. It fails if the route has another source instead.',
  },
  'ocf:heartbeat:LVM-activate': {
    start:
      'Checks that the volume group is visible and complete, and fits vg_access_mode. Then it claims and activates the volumes.',
    monitor: 'Asks the kernel whether a volume is active. With OCF_CHECK_LEVEL=10 it also reads from it.',
    stop: 'Deactivates the volumes, and fails if one stays active.',
  },
  'ocf:heartbeat:MailTo': {
    start: 'Checks for email and the mail command, creates a state file, and sends a mail.',
    monitor: 'Checks that the state file exists.',
    stop: 'Makes the checks of start. If the state file exists, it removes it and sends a mail.',
  },
  'ocf:heartbeat:Route': {
    start: 'Checks that the device, the source address and the gateway are available, and adds the route.',
    monitor: 'Looks for the route in the routing table. Except in a probe, it fails if the device is gone.',
    stop: 'Deletes the route if it is there. It fails if the device is gone.',
  },
  'ocf:heartbeat:SysInfo': SYSTEM_FACTS,
  'ocf:heartbeat:VirtualDomain': {
    start: "Reads the guest's name from config, creates the guest with virsh, and waits until the monitor passes.",
    monitor:
      'Asks libvirt whether the guest is active, and runs monitor_scripts. Without those, a hung guest counts as running.',
    stop: 'Asks the guest to shut down, and cuts its power shortly before the timeout. With force_stop it does that at once.',
    migrate: 'migrate_to runs a live migration, and migrate_from waits until the monitor passes on the new node.',
  },
  'ocf:heartbeat:anything': {
    start:
      'Creates missing directories for pidfile and the logs, runs binfile in the background as user, and checks that it is still alive a moment later.',
    monitor: 'Checks that the process in the PID file exists, and runs monitor_hook. A stale PID file is a failure.',
    stop: 'Sends SIGTERM, then SIGKILL after stop_timeout, and removes the PID file.',
  },
  'ocf:heartbeat:apache': {
    start:
      'Checks that the program and configfile exist, starts the server, waits for its process, and fetches its status page.',
    monitor:
      'Checks the program, configfile and the process in the PID file, and fetches the status page. Any answer will do, unless statusurl or testregex is set: then the status must be 200, and the page must match.',
    stop: 'Ends the process in the PID file, and any workers that are left. Without the program or configfile, it succeeds and ends nothing.',
  },
  'ocf:heartbeat:ethmonitor': {
    start: 'Checks for arping and the parameters, creates a state file, and does what the monitor does.',
    monitor:
      'Makes the checks of start, and looks for the state file. Checks the link and, unless link_status_only is set, listens for a neighbour. A dead link sets the node attribute to 0, but is no failure.',
    stop: 'Makes the checks of start, and removes the attribute and the state file.',
  },
  'ocf:heartbeat:exportfs': {
    start:
      'Checks that the directory exists, exports it to clientspec, restores its list of clients, and creates a state file.',
    monitor:
      'Checks that the directory and the state file exist, and looks for the directory and clientspec in the export table. It does not check that an NFS server runs.',
    stop: 'Removes the export and the state file. With wait_for_leasetime_on_stop it then waits for the NFSv4 leases to expire.',
  },
  'ocf:heartbeat:iSCSILogicalUnit': {
    start: 'Creates a backstore for path, exports it as a LUN of target_iqn, and maps it for allowed_initiators.',
    monitor: 'Checks that the backstore exists. One that is not exported as the LUN is a failure.',
    stop: 'Deletes the LUN and the backstore.',
  },
  'ocf:heartbeat:iSCSITarget': {
    start:
      'Creates the target with its portals, allowed initiators and CHAP credentials. It fails on a disabled target.',
    monitor: 'Checks that the target exists and is enabled. It does not log in.',
    stop: 'Deletes the target.',
  },
  'ocf:heartbeat:iscsi': {
    start: 'Discovers the target at portal, logs in, and waits for a disk to appear.',
    monitor: 'Checks that the session is logged in. With try_recovery it waits for a broken one to recover.',
    stop: 'Logs out if there is a session.',
  },
  'ocf:heartbeat:lvmlockd': {
    start: 'Sets use_lvmlockd in lvm.conf, and starts the daemon.',
    monitor: 'Checks that the programs exist, and looks for the process in the PID file.',
    stop: 'Stops the lockspaces, fails if one stays open, and ends the daemon.',
  },
  'ocf:heartbeat:mysql': {
    start:
      'Checks the programs, config, datadir, the user and its right to write. Starts the server, and checks that it is still alive a moment later. With test_passwd it also reads test_table.',
    monitor:
      'Checks the process in the PID file, and that the programs, config, datadir and the user still exist. With an OCF_CHECK_LEVEL above 0 it also reads test_table.',
    stop: 'Sends SIGTERM, and SIGKILL shortly before the timeout.',
  },
  'ocf:heartbeat:nfsnotify': {
    start: 'Notes the PID of rpc.statd, and runs sm-notify for each source_host.',
    monitor: 'Checks that rpc.statd still has the noted PID.',
    stop: 'Removes the note.',
  },
  'ocf:heartbeat:nfsserver': {
    start:
      'Mounts nfs_shared_infodir on /var/lib/nfs, starts the server and its helper daemons, and notifies the clients.',
    monitor:
      "Checks that the kernel's server and the helper daemons run. Beside an init script it checks only the unit and rpc.statd. It does not look at any export.",
    stop: 'Stops the server and the daemons other than rpcbind, and unmounts /var/lib/nfs.',
  },
  'ocf:heartbeat:nginx': {
    start:
      'Checks that the program and configfile exist, tests the configuration, and starts the server. Unless the parameter httpd is set, it runs /usr/sbin/httpd if that exists.',
    monitor:
      'Checks the process in the PID file. At depth 10 it also fetches status10url, which must match status10regex. At depth 30 it runs external_monitor30_cmd. Without the program or configfile, it reports the server as stopped.',
    stop: 'Sends SIGTERM to that process up to ten times, and then ends any master process that names configfile. It succeeds even if workers are left. Without the program or configfile, it succeeds and ends nothing.',
  },
  'ocf:heartbeat:pgsql': {
    start:
      'Checks the programs, the configuration and pgdata, starts the server, and waits until it answers. With replication it starts a standby, and refuses while PGSQL.lock exists.',
    monitor:
      'Reports the server as stopped if a check of start fails. Otherwise it checks the process in postmaster.pid, and runs a query. With replication the primary scores its standbys. Standbys without a primary compare their log positions.',
    stop: 'Asks for a fast shutdown, and waits for the server to end. If a check of start fails, it succeeds and ends nothing.',
    promote: 'Creates PGSQL.lock, and makes the standby the primary.',
    demote: 'Stops the server. PGSQL.lock stays, unless no standby runs.',
  },
  'ocf:heartbeat:portblock': {
    start: 'Adds the iptables rule that drops the port for action=block, or deletes it for action=unblock.',
    monitor:
      'With the rule in place, action=block counts as running and action=unblock as stopped. Without the rule, it only looks for the state file that start has created.',
    stop: 'Does the opposite of start.',
  },
  'ocf:heartbeat:symlink': {
    start: 'Creates the link. With backup_suffix it first renames what is in its place.',
    monitor: 'Checks that link points to target. Anything else there is an error, unless backup_suffix is set.',
    stop: 'Does what the monitor does, removes the link, and restores the backup.',
  },
  'ocf:heartbeat:tomcat': {
    start: 'Checks java_home and catalina_home, starts the server, and waits until statusurl answers.',
    monitor:
      'Looks for a Java process with tomcat_name, and fetches statusurl. If a check of start fails, it reports the server as stopped.',
    stop: 'Kills that process. If a check of start fails, it succeeds and ends nothing.',
  },
  'ocf:linbit:drbd': {
    start:
      "Checks the clone's options and DRBD's configuration, brings the resource up as secondary, and waits briefly for the peer.",
    monitor: 'Reports the role, and sets the promotion score by how current the data is. A lost peer is no failure.',
    stop: 'Takes the resource down, and tries again until the timeout.',
    promote: 'Makes the node primary. DRBD refuses that without current data.',
    demote: 'Makes the node secondary, and tries again while the device is open. It fails if the resource is down.',
  },
  'ocf:pacemaker:HealthCPU': publishing("#health-cpu to green, yellow or red by the processors' idle time"),
  'ocf:pacemaker:HealthIOWait': publishing(
    '#health-iowait to green, yellow or red by the time spent waiting for disks',
  ),
  'ocf:pacemaker:SysInfo': SYSTEM_FACTS,
  'ocf:pacemaker:attribute': {
    start: 'Creates a state file, and sets the node attribute to active_value.',
    monitor: 'Looks for the state file, and fails if the value of the attribute does not fit it.',
    stop: 'If the resource runs, removes the state file, and sets the attribute to inactive_value.',
  },
  'ocf:pacemaker:booth-site': {
    start: 'Checks that the program exists, and starts boothd, which fails without its configuration.',
    monitor: 'Looks for a boothd with that configuration.',
    stop: 'Ends that daemon.',
  },
  'ocf:pacemaker:controld': {
    start: 'Checks that fencing is enabled, loads the dlm module, and starts dlm_controld.',
    monitor:
      'Checks that the daemon runs, and does not wait after a merge of partitions. Lockspaces without a daemon make it fence its own node.',
    stop: 'Signals the daemon, and waits for it to end. It stays while it has lockspaces.',
  },
  'ocf:pacemaker:ping': {
    start: 'Creates a state file, and does what the monitor does.',
    monitor:
      'Checks that the state file exists. Pings host_list, and sets the node attribute to the number of answering hosts times multiplier. Silent hosts are a failure only below failure_score.',
    stop: 'Removes the attribute and the state file.',
  },
  'ocf:pacemaker:remote': {
    start:
      'The controller connects to pacemaker-remoted on server. Both must have the same authkey. No action can be run by hand.',
    monitor: 'Checks that the connection is open and answers.',
    stop: 'Closes the connection.',
  },
};
