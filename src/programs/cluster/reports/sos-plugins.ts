/** What sos collects. No keys, tokens or shadow files: nobody who helps needs them. */
export interface Plugin {
  readonly about: string;
  /** It is active where this path exists; absent: everywhere. */
  readonly needs?: string;
  /** Paths to copy, and commands to run. */
  readonly takes: readonly string[];
}

export const PLUGINS: Readonly<Record<string, Plugin>> = {
  apache: {
    about: 'The web server',
    needs: '/etc/httpd',
    takes: ['/etc/httpd/conf', '/etc/httpd/conf.d', '/var/log/httpd'],
  },
  block: { about: 'Disks and partitions', takes: ['lsblk', 'blkid'] },
  chrony: { about: 'The clock', needs: '/etc/chrony.conf', takes: ['/etc/chrony.conf', 'chronyc tracking'] },
  corosync: {
    about: 'Membership and quorum',
    needs: '/usr/sbin/corosync',
    takes: [
      '/etc/corosync/corosync.conf',
      '/var/log/cluster',
      'corosync-quorumtool -s',
      'corosync-cfgtool -s',
      'corosync-cmapctl',
    ],
  },
  dlm: { about: 'Cluster locks', needs: '/usr/sbin/dlm_tool', takes: ['dlm_tool ls', 'dlm_tool status'] },
  drbd: { about: 'Mirrored disks', needs: '/etc/drbd.d', takes: ['drbdadm status'] },
  filesys: { about: 'File systems', takes: ['/etc/fstab', 'findmnt', 'df -l'] },
  firewalld: {
    about: 'The firewall',
    needs: '/etc/firewalld',
    takes: ['/etc/firewalld', 'firewall-cmd --list-all-zones'],
  },
  host: { about: 'Name and release', takes: ['/etc/hostname', '/etc/os-release', 'hostname', 'uptime'] },
  iscsi: { about: 'The iSCSI initiator', needs: '/etc/iscsi', takes: ['/etc/iscsi', 'iscsiadm -m session'] },
  kernel: { about: 'The kernel', takes: ['uname -a', 'lsmod', 'dmesg'] },
  logs: { about: 'The journal', takes: ['journalctl --no-pager'] },
  lvm2: { about: 'Logical volumes', needs: '/etc/lvm', takes: ['/etc/lvm', 'pvs', 'vgs', 'lvs'] },
  memory: { about: 'Memory in use', takes: ['free -m'] },
  multipath: { about: 'Paths to disks', needs: '/etc/multipath.conf', takes: ['/etc/multipath.conf', 'multipath -ll'] },
  networking: {
    about: 'Addresses, routes, sockets',
    takes: ['/etc/hosts', '/etc/resolv.conf', 'ip -o addr', 'ip route', 'ss -tulpn'],
  },
  nfs: { about: 'Exports', needs: '/usr/sbin/exportfs', takes: ['/etc/exports', 'exportfs -v'] },
  pacemaker: {
    about: 'Resources and fencing',
    needs: '/usr/sbin/pacemakerd',
    takes: [
      '/var/lib/pacemaker/cib/cib.xml',
      '/var/log/pacemaker',
      'crm_mon -1 -A -n -r -t',
      'pcs config',
      'pcs status --full',
    ],
  },
  postfix: { about: 'Mail', needs: '/etc/postfix', takes: ['/etc/postfix/main.cf', 'postconf', 'mailq'] },
  process: { about: 'Processes', takes: ['ps aux'] },
  rpm: { about: 'Installed packages', takes: ['rpm -qa'] },
  systemd: {
    about: 'Units',
    takes: ['systemctl list-units', 'systemctl list-units --failed', 'systemctl list-unit-files'],
  },
};
