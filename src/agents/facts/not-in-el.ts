/**
 * The heartbeat agents that Enterprise Linux leaves out of its resource-agents package, from the package's file list in
 * EL8. The list that Clusters from Scratch shows for EL9 agrees as far as it goes.
 */
export const NOT_IN_EL: ReadonlySet<string> = new Set(
  `AoEtarget AudibleAlarm ClusterMon EvmsSCC Evmsd ICP LVM LinuxSCSI ManageRAID ManageVE Pure-FTPd Raid1 SAPDatabase
  SAPInstance ServeRAID SphinxSearchDaemon Stateful SysInfo VIPArip WAS WAS6 WinPopup Xen ZFS aliyun-vpc-move-ip anything
  asterisk clvm dnsupdate docker-compose dovecot dummypy eDir88 fio gcp-ilb gcp-pd-move gcp-vpc-move-ip gcp-vpc-move-route
  gcp-vpc-move-vip ids iface-bridge ipsec iscsi jboss jira kamailio ldirectord lxc lxd-info machine-info mariadb mdraid minio
  mpathpersist mysql-proxy nvmet-namespace nvmet-port nvmet-subsystem ovsmonitor pgagent pingd pound proftpd rkt rsyslog
  scsi2reservation sfex sg_persist smb-share syslog-ng varnish vmware vsftpd zabbixserver`.split(/\s+/),
);
