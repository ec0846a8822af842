# How each lab is played on real software, or why it is not. README.md explains the fields.

# In containers

acl:
  obstacle: On a busy computer, `pcs cluster setup` timed out in each attempt.
  nodes: [node1, node2, node3, node4]
  faults: [exam standby, power-off node4]
  show: ["su - cluster-monitor -c 'crm_resource --locate -r web; crm_attribute -n maintenance-mode -v false || echo refused'"]

booth:
  obstacle: In one attempt on a busy computer, boothd didn't start within its 20 s. The cause wasn't found.
  nodes: [node1, node2, node3, node4]
  faults: [exam site-lost]
  show: [crm_ticket -t webticket -G granted]

break-fencing:
  nodes: [node1, node2]
  checkAfter: [wait# 40, wait# 90]

break-reboot:
  nodes: [node1, node2]
  checkAfter: [wait# 40]

break-restart:
  nodes: [node1, node2]
  checkAfter: [wait# 40]

break-startup:
  nodes: [node1, node2]
  checkAfter: [wait# 90]
  differs:
    reason: Debian's unit of the quorum device restarted the killed corosync within a second, so node1 came back and nothing ran twice. The simulated unit doesn't, and that of CentOS was not seen.
    lines:
      - 'step-4: real node1: Nodes: 2'
      - 'step-4: real node1: Quorate: Yes'
      - 'step-4: real node1: Expected votes: 3'
      - 'step-4: real node1: Total votes: 3'
      - 'step-4: real node1: Flags: Quorate Qdevice'
      - 'step-4: real node1: Online: [ node1 node2 ]'
      - 'step-4: real node1: Resource Group: web:'
      - 'step-4: real node1: vip (ocf:heartbeat:IPaddr2): Started node1'
      - 'step-4: real node1: website (ocf:heartbeat:apache): Started node1'
      - 'step-4: real node1: fence (stonith:fence_virsh): Started node2'
      - 'step-4: real node2: Nodes: 2'
      - 'step-4: real node2: Total votes: 3'
      - 'step-4: real node2: Online: [ node1 node2 ]'
      - 'step-4: real node2: vip (ocf:heartbeat:IPaddr2): Started node1'
      - 'step-4: real node2: website (ocf:heartbeat:apache): Started node1'
      - 'step-4: simulated node2: Nodes: 1'
      - 'step-4: simulated node2: Total votes: 2'
      - 'step-4: simulated node2: links down: 1'
      - 'step-4: simulated node2: Online: [ node2 ]'
      - 'step-4: simulated node2: OFFLINE: [ node1 ]'
      - 'step-4: simulated node2: vip (ocf:heartbeat:IPaddr2): Started node2'
      - 'step-4: simulated node2: website (ocf:heartbeat:apache): Started node2'
      - 'step-4: simulated node2: 192.168.90.200/24'
      - 'solved: real node1: vip (ocf:heartbeat:IPaddr2): Started node1'
      - 'solved: real node1: website (ocf:heartbeat:apache): Started node1'
      - 'solved: real node1: 192.168.90.200/24'
      - 'solved: real node2: vip (ocf:heartbeat:IPaddr2): Started node1'
      - 'solved: real node2: website (ocf:heartbeat:apache): Started node1'
      - 'solved: simulated node1: vip (ocf:heartbeat:IPaddr2): Started node2'
      - 'solved: simulated node1: website (ocf:heartbeat:apache): Started node2'
      - 'solved: simulated node2: vip (ocf:heartbeat:IPaddr2): Started node2'
      - 'solved: simulated node2: website (ocf:heartbeat:apache): Started node2'
      - 'solved: simulated node2: 192.168.90.200/24'

broken-fence:
  nodes: [node1, node2, node3]
  # Each attempt with the old password hangs for a minute.
  patience: 180
  faults: [freeze node3]

cluster-lab:
  nodes: [node1, node2, node3]
  faults: [power-off node2, repair, isolate node1]
  differs:
    reason: By chance, the isolated node was the DC in the real run only. A node that is not the DC takes an idle node for cleanly offline when it loses it together with the DC.
    lines:
      - '3-isolate-node1: real node1: Node node2.example.com: UNCLEAN (offline)'
      - '3-isolate-node1: simulated node1: OFFLINE: [ node2.example.com ]'

cluster-logging:
  nodes: [node1, node2]
  faults: [exam node1]
  show:
    - grep -o 'A processor failed' /var/log/cluster/membership.log | sort -u
    - grep -o 'state is now lost' /var/log/pacemaker/$(hostname -s).log | sort -u
  differs:
    reason: After the rolling restart, only the real nodes still list the earlier fencing. Simulated nodes share their history 5 s after a join, and the solution's commands take less time here.
    lines:
      - 'solved: real node1: fenced "node2"'
      - 'solved: real node2: fenced "node2"'

debian-crm:
  nodes: [node1, node2]
  faults: [split node1]

dr:
  obstacle: On a busy computer, `pcs cluster setup` timed out in each attempt.
  nodes: [node1, node2, node3, node4]
  faults: [exam site-lost]
  show: [pcs dr config]

fence-levels:
  nodes: [node1, node2]
  faults: [power-off node1]
  show: [pcs stonith level]

fence-loop:
  nodes: [node1, node2]
  faults: [power-off node1]
  differs:
    reason: The real nodes were at another point of their loop. node2 was off when the solution's first command came, so that and two later ones failed.
    lines:
      - 'start: real node2: off'
      - 'start: simulated node2: rebooted'
      - 'start: simulated node2: Nodes: 1'
      - 'start: simulated node2: Quorate: Yes'
      - 'start: simulated node2: Expected votes: 2'
      - 'start: simulated node2: Total votes: 1'
      - 'start: simulated node2: Flags: 2Node Quorate'
      - 'start: simulated node2: links down: 1'
      - 'start: simulated node2: Node node1: UNCLEAN (offline)'
      - 'start: simulated node2: Node node2: UNCLEAN (offline)'
      - 'start: simulated node2: Resource Group: web:'
      - 'start: simulated node2: vip (ocf:heartbeat:IPaddr2): Stopped'
      - 'start: simulated node2: website (ocf:heartbeat:apache): Stopped'
      - 'start: simulated node2: fence (stonith:fence_virsh): Stopped'
      - 'solved: real failed: [255] node2$ pcs cluster disable: '
      - 'solved: real failed: [1] node1$ pcs cluster stop --all: Error: unable to stop all nodes'
      - 'solved: real failed: [1] node1$ pcs quorum update wait_for_all=1: Error: Errors have occurred, therefore pcs is unable to continue'
      - 'solved: real node1: Flags: 2Node Quorate'
      - 'solved: real node1: vip (ocf:heartbeat:IPaddr2): Started node2'
      - 'solved: real node1: website (ocf:heartbeat:apache): Started node2'
      - 'solved: real node1: fenced "node2"'
      - 'solved: real node2: Flags: 2Node Quorate'
      - 'solved: real node2: vip (ocf:heartbeat:IPaddr2): Started node2'
      - 'solved: real node2: website (ocf:heartbeat:apache): Started node2'
      - 'solved: real node2: fenced "node2"'
      - 'solved: real node2: 192.168.90.200/24'
      - 'solved: simulated node1: Flags: 2Node Quorate WaitForAll'
      - 'solved: simulated node1: vip (ocf:heartbeat:IPaddr2): Started node1'
      - 'solved: simulated node1: website (ocf:heartbeat:apache): Started node1'
      - 'solved: simulated node1: 192.168.90.200/24'
      - 'solved: simulated node2: Flags: 2Node Quorate WaitForAll'
      - 'solved: simulated node2: vip (ocf:heartbeat:IPaddr2): Started node1'
      - 'solved: simulated node2: website (ocf:heartbeat:apache): Started node1'
      - '1-power-off-node1: real node1: Flags: 2Node Quorate'
      - '1-power-off-node1: real node1: fenced "node2"'
      - '1-power-off-node1: real node2: Flags: 2Node Quorate'
      - '1-power-off-node1: real node2: fenced "node2"'
      - '1-power-off-node1: simulated node1: Flags: 2Node Quorate WaitForAll'
      - '1-power-off-node1: simulated node2: Flags: 2Node Quorate WaitForAll'

fence-race:
  nodes: [node1, node2]
  faults: [exam race, repair]

first-cluster:
  nodes: [node1, node2, node3]
  checkAfter: [host# ping -c 20 192.168.90.200]
  faults: [exam failover]
  references: {runs(ocf ip=192.168.90.200): node2}

ipmi-fencing:
  nodes: [node1, node2]
  faults: [freeze node1, split node1]

keepalived:
  nodes: [node1, node2, node3, node4]
  checkAfter: [node2# sleep 10]
  faults: [kill node1 haproxy, power-off node1]
  show: ["curl -sm 3 192.168.90.200 | sed 's/node[34]/served/'"]

last-man:
  nodes: [node1, node2, node3, node4]
  faults: [exam one-by-one, repair, exam at-once]

lost-uplink:
  nodes: [node1, node2]
  faults: [exam upstream, exam gateway]
  references: {runs(vip): node1, spare(vip): node1}
  show: [attrd_updater -Q -n pingd]

node-add-remove:
  nodes: [node1, node2, node3, node4]
  faults: [power-off node3]
  show: ["grep -E 'name|nodeid' /etc/corosync/corosync.conf | tr -d '\\n'; echo"]

priority-fencing:
  nodes: [node1, node2]
  faults: [exam race]
  references: {spare(database): node1}

rolling-maintenance:
  nodes: [node1, node2, node3]
  faults: [power-off node2]

score:
  nodes: [node1, node2, node3, node4]
  faults: [exam back]

second-link:
  nodes: [node1, node2]
  faults: [link node1 internal, split node1]

third-vote:
  nodes: [node1, node2]
  faults: [split node1, repair, power-off node1]

tie-breaker:
  nodes: [node1, node2, node3, node4]
  faults: ['split node3,node4', repair, exam wrong-half]

two-node:
  nodes: [node1, node2]
  faults: [power-off node1]

pg-replication:
  obstacle: In one attempt on a busy computer, the solution's 40 s ended before the standby was synchronous, and it was never promoted.
  nodes: [node1, node2]

pg-two-primaries: It has not been recorded yet, and needs stand-ins for the paths of CentOS's PostgreSQL.

# Not playable on the rig

alert-smtp: The nodes have no mail server.
alerts-2025: The nodes have no mail server.
bonded-link: It is about NetworkManager, which the nodes lack.
booth-2025: It needs six nodes, and the rig has five.
building: It builds the hypervisor and its guests, which the rig replaces.
dr-2025: "It needs a third network. `dr` covers its commands."
guest-twice: It needs guests with an operating system inside the nodes.
ha-guest: It needs guests with an operating system inside the nodes.
mariadb-drbd: The nodes have no MariaDB.
mysql: The nodes have no MariaDB.
own-agent: Its service exists only in the simulator. Its agents were compared [on a real node](../../test/integration/own-agents).
pg-lost-orders: Its script drives the hypervisor's cables between two queries, which the rig can't do.
tomcat: The nodes have no Tomcat.
wordpress: The nodes have no MariaDB or PHP.
wordpress-2025: The nodes have no MariaDB or PHP.

# On real kernels

torn-disk:
  kernels: true
  corrected: In the set-up, node2 first wrote 70 s after node1. Real XFS refused that write, so other orders were lost than the lab says. It now writes at once.
  nodes: [node1, node2, node4]
  faults: [power-off node1]
  show:
    - grep -rsa . /srv/orders | sort
    - tar -tf /root/backup.tar

self-fencing:
  kernels: true
  nodes: [node1, node2, node3]
  faults: [split node3, repair]
  show: [systemctl is-active sbd]

nfs-2025:
  corrected: At first the slow node1 was fenced, after the monitor and the stop of `nfs_daemon` had timed out. Only the rig has changed since.
  kernels: true
  nodes: [node1, node2, node3, node4]
  faults:
    - node4# mount -t nfs 192.168.90.250:/home/nfs_directory/nfs_data /mnt && echo kept > /mnt/note
    - power-off node1
  show:
    - exportfs | xargs -r
    - grep -rs . /home/nfs_directory/nfs_data /mnt /home/lvm_directory

multipath:
  kernels: true
  corrected: The first solution got node1 fenced and left the website stopped. Real multipath made its device under the active volume too, and `lvmdevices --adddev` added nothing. The simulator and the lab were corrected.
  nodes: [node1, node2, node3, node4]
  faults:
    - storage-path node1 internal
    - node1# echo kept > /var/www/html/note; sync
    - repair
  show:
    - multipath -ll | grep -oE '^mpath[a-z]|(active ready|failed faulty)' | sort
    - pvs --foreign --noheadings -o pv_name,vg_name | grep mpath
    - curl -sm 20 192.168.90.200/ 192.168.90.200/note | grep -E 'shared disk|kept'

lvm-2025:
  kernels: true
  nodes: [node1, node2, node3, node4]
  faults:
    - node3# echo kept > /mnt/ha_sdc_lvm/note; sync
    - power-off node3
    # The group returns to node3, so only this shows that another node can take the volume.
    - node1# pcs node standby node3.example.com --wait=120
    - repair
  show:
    - vgs --noheadings -o vg_name,systemid
    - ls /dev/mapper | grep ha_lvm
    - cat /mnt/ha_sdc_lvm/note /home/lvm_directory/notes.txt

lvm:
  kernels: true
  nodes: [node1, node2, node3, node4]
  faults:
    - node3# echo kept > /ha_sdc/note; sync
    - power-off node3
  show:
    - vgs --noheadings -o vg_name,systemid
    - ls /dev/mapper | grep ha_lvm
    - cat /ha_sdc/note

iscsi:
  kernels: true
  corrected: In a first recording on a much slower kernel, the target didn't log in to itself after its reboot. Only the rig has changed since.
  nodes: [node1, node2, node3, node4]
  faults: [exam storage-reboot]
  show:
    - iscsiadm -m session | cut -d' ' -f3,4
    - lsblk --scsi -no VENDOR,MODEL,SIZE | grep LIO | sort
    - for disk in /dev/disk/by-id/wwn-0x6001405*; do dd if=$disk bs=4k count=1 iflag=direct | grep -a kept; done

gfs2:
  kernels: true
  nodes: [node1, node2, node3, node4]
  faults:
    - node2# echo before > /gfs2-share/note; sync
    - exam frozen
  show:
    - dlm_tool ls | grep -E '^(name|members)' | sort
    - grep -rs . /gfs2-share | sort

drbd-by-hand:
  kernels: true
  nodes: [node1, node2]
  checkAfter:
    - node1# echo hello > /mnt/note
    - node2# cat /mnt/note
  show:
    - drbdadm role resource0 | cut -d/ -f1
    - drbdadm dstate resource0
    - findmnt -no SOURCE,FSTYPE /mnt
    - cat /mnt/note

drbd:
  kernels: true
  corrected: The lab made the clone in a second step. The real agent's probe failed before that, and the resource never started. The lab and the simulator were corrected.
  nodes: [node1, node2]
  faults:
    - node1# echo '1 lamp' > /var/www/html/orders/1002; sync
    - power-off node1
  show:
    - drbdadm role r0 | cut -d/ -f1
    - drbdadm cstate r0
    - drbdadm dstate r0
    - grep -rs . /var/www/html/orders | sort
    - curl -sm 20 192.168.90.200/orders/1001

apache: It needs disks or a watchdog, and has not been recorded on real kernels.
apache-2025: It needs disks or a watchdog, and has not been recorded on real kernels.
break-mirror: It needs disks or a watchdog, and has not been recorded on real kernels.
break-sbd: It needs disks or a watchdog, and has not been recorded on real kernels.
drbd-split-brain: It needs disks or a watchdog, and has not been recorded on real kernels.
gfs2-2025: It needs disks or a watchdog, and has not been recorded on real kernels.
grow-volume: It needs disks or a watchdog, and has not been recorded on real kernels.
ha-target: It needs disks or a watchdog, and has not been recorded on real kernels.
lone-survivor: It needs disks or a watchdog, and has not been recorded on real kernels.
mock-exam: It needs disks or a watchdog, and has not been recorded on real kernels.
nfs-vdo: It needs disks or a watchdog, and has not been recorded on real kernels.
pcs-lab: It needs disks or a watchdog, and has not been recorded on real kernels.
pcs-lab-2025: It needs disks or a watchdog, and has not been recorded on real kernels.
pgsql-drbd: It needs disks or a watchdog, and has not been recorded on real kernels.
replace-array: It needs disks or a watchdog, and has not been recorded on real kernels.
sbd: It needs disks or a watchdog, and has not been recorded on real kernels.
