# Expected output of the course's commands for which commands.yaml has no message. These lines were not recorded: a model wrote them
# from the entry's `effects` and from knowledge of the tools. A command that has neither a message nor an entry here must print nothing.
#
# The notation is that of `message`: each line must occur, `…` stands for any text and `<word>` for one value.
# `status` is given where it is not 0.

c007: |
  Domain name … Status … Address … Port
  node2 … down … :: … 7755
c008: Complete!
c009: Complete!
c010: |
  centosstream-8
  centosstream-9
c011: |
  Name State Autostart Persistent
  default active yes yes
c015: |
  Name State Autostart Persistent
  default active yes yes
c019: Complete!
c026: Name MAC address Protocol Address
c032: Name Creation Time State
c033: Domain snapshot node1-pcs-setup reverted
c049: |
  driftfile /var/lib/chrony/drift
  makestep 1.0 3
  rtcsync
  logdir /var/log/chrony
c053: Complete!
c055: Complete!
c056: "Warning: Permanently added 'node1.example.com'"
c057: Complete!
c061: |
  64 bytes from node1.example.com (192.168.90.110): icmp_seq=3
  3 packets transmitted, 3 received
c062: |
  64 bytes from node2.example.com (192.168.90.120): icmp_seq=3
  3 packets transmitted, 3 received
c063: |
  64 bytes from node3.example.com (192.168.90.130): icmp_seq=3
  3 packets transmitted, 3 received
# node4 is no member of the first cluster.
c072: {status: 1, output: ''}
c083: 'Online: [ …node3.example.com'
c084: |
  Nodeid Votes Name
  1 node4.example.com (local)
c089: |
  3 nodes configured
  Online: [ node1.example.com node2.example.com node4.example.com ]
c090: Complete!
c091: Created symlink …/target.service
c093: Complete!
c117: Complete!
c123: |
  iscsiadm: Max file limits
  tcp: [<n>] 192.168.90.140:3260,1 iqn.2023-02.com.example:blocks (non-flash)
c125: Complete!
c131: |
  Stack: corosync
  Current DC: … partition with quorum
  4 nodes configured
  PCSD Status:
  node1.example.com: Online
  node4.example.com: Online
c132: |
  1 1 node1.example.com
  4 1 node4.example.com (local)
c134: Complete!
c135: Complete!
c136: |
  wwn-0x6001405
  scsi-36001405
c138: |
  Resource: scsi-shooter (class=stonith type=fence_scsi)
  devices=/dev/disk/by-id/wwn-0x6001405
  pcmk_host_list=
  provides=unfencing
  interval=60s
c139: 'scsi-shooter (stonith:fence_scsi): Started node'
c140: |
  Online: [ node1.example.com node2.example.com node3.example.com node4.example.com ]
  scsi-shooter (stonith:fence_scsi): Started node
c142: 'OFFLINE: [ node2.example.com ]'
c146: |
  Local node ID 4, transport knet
  LINK ID 0 udp
  addr = 192.168.90.140
  nodeid: 1: connected
  nodeid: 4: localhost
c148: |
  runtime.members.1.config_version (u64) = 0
  runtime.members.1.ip (str) = r(0) ip(192.168.90.110)
  runtime.members.1.join_count (u32) =
  runtime.members.1.status (str) = joined
c149: rror
c150: 'corosync[<pid>]: [KNET ] host: host: <n> has no active links'
c159: &acl |
  ACLs are enabled
  User: rouser
  Roles: read-only
  Role: read-only
  Permission: read xpath /cib (read-only-read)
c160: *acl
c167: |
  Alerts:
  Alert: alert_file (path=
  Recipient: my-alert_logfile (value=/var/log/pcmk_alert_file.log)
c173: 'Node Utilization:'
c174: |
  Cluster Status:
  PCSD Status:
c175: |
  Cluster Name: ha_cluster_lab
  Cluster UUID:
  Transport: knet
  Link 0 address: node1.example.com
  nodeid: 4
  Crypto Options:
c179: |
  Cluster Name: ha_cluster_lab
  Corosync Nodes:
  Resources:
  Stonith Devices:
  Location Constraints:
  Alerts:
  Cluster Properties:
  Tags:
  Quorum:
c180: 'checkpoint <n>: date'
c181: BZh
c183: |
  Location Constraints:
  Ordering Constraints:
  Colocation Constraints:
  Ticket Constraints:
c185: 'Enabled on: … (id:location-lvm_ha_mount-'
c191: |
  Local site:
  Role: Recovery
  Remote site:
  Role: Primary
  node1.example.com
  node2.example.com
c197: 'Online: [ node1.example.com node2.example.com node3.example.com node4.example.com ]'
c199: '* Node node1.example.com: standby'
c200: |
  Cluster Properties:
  cluster-infrastructure: corosync
  cluster-name: ha_cluster_lab
  dc-version:
  have-watchdog: false
c203: |
  Cluster Properties:
  maintenance-mode: true
c210: |
  QNetd address: *:5403
  TLS: Supported (client certificate required)
  Connected clients: 0
  Connected clusters: 0
  Maximum send/receive size:
c213: 'Options:'
c214: |
  Expected votes: 4
  Quorum: 3
  Flags: Quorate
c216: |
  Device:
  votes: 1
  Model: net
  algorithm: ffsplit
  host: qdevice
c217: |
  Expected votes: 5
  Total votes: 5
  Quorum: 3
  Flags: Quorate Qdevice
  A,V,NMW
  0 1 Qdevice
c218: |
  Model: Net
  QNetd host: qdevice:5403
  Algorithm: Fifty-Fifty split
  Tie-breaker: Node with lowest node ID
  State: Connected
c229: |
  Quorum provider: corosync_votequorum
  Ring ID:
  Quorate: Yes
  Highest expected:
  Total votes:
  Membership information
c230: |
  Filesystem
  IPaddr2
  apache
c231: |
  Filesystem
  IPaddr2
  LVM-activate
  apache
  exportfs
  nfsserver
  nfsnotify
  lvmlockd
c232: fence_<name> -
c233: |
  Cluster name: ha_cluster_lab
  Cluster Summary:
  Node List:
  Full List of Resources:
  Daemon Status:
c234: '* lvm_ha_mount (ocf:heartbeat:<type>):'
c235: |
  Pacemaker Nodes:
  Online: node
  Standby with resource(s) running:
  Maintenance:
  Offline:
  Pacemaker Remote Nodes:
c236: fence_<name> -
c237: No matches found.
c239: |
  Stonith options:
  username
  password
  lanplus
c241: NO stonith devices configured
c243: |
  Cluster Properties:
  stonith-enabled: true
c246: 'Name Exactly Matched: fence-agents-all'
c247: Complete!
c248: '/dev/<disk>: …UUID="<uuid>" …TYPE="xfs"'
c249: wwn-0x6001405<id> -> ../../sdb
c251: system_id_source = "
c256: Complete!
c257: Created symlink …/lvmlockd.service
c260: Volume group "vg_ha_lvm" successfully created
c262: |
  VG #PV #LV #SN Attr VSize VFree System ID
  vg_ha_lvm … wz--n- … node1.example.com
c271: |
  Resource Group: ha_lvm_group:
  * <id> (ocf:heartbeat:LVM-activate): Started node
  * <id> (ocf:heartbeat:Filesystem): Started node
c283: vg_nfs 1 1 0 wz--n- … 0 node2.example.com
c285: meta-data=/dev/vg_nfs/lv_nfs isize=512
c288: pvscan[<pid>] PV /dev/sdc1 online, VG vg_nfs is complete.
c293: '* Resource Group:'
c294: /dev/mapper/vg_nfs-lv_nfs on /nfs-share type xfs (
c308: |
  dlm-control
  dlm-monitor
  dlm_lvm_global
  dlm_plock
c309: |
  dlm.service - dlm control daemon
  active (running)
c313: Complete!
c314: Created symlink …/lvmlockd.service
c317: Volume group "vg_httpd" successfully created
c318: vg_httpd … node2.example.com
c319: |
  lvmlockd.service - LVM lock daemon
  active (running)
c327: Hello Hate Pacemaker World
c330: 'Rescanning session [sid: <n> target: iqn.2023-02.com.example:blocks, portal: 192.168.90.140,3260]'
c334: Physical volume "/dev/sde1" successfully created.
c339: Complete!
c340: Created symlink …/lvmlockd.service
c343: dlm <size> <uses>
c346: |
  /dev/misc/dlm-control
  /dev/misc/dlm-monitor
c356: 'Flags: Quorate'
