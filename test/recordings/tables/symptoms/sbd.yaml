about: A node with sbd loses its disk, its peer or one of its daemons.
nodes: [node1, node2, node3]
kernels: true
files:
  /etc/corosync/corosync.conf: |
    totem {
        version: 2
        cluster_name: shop
        token: 10000
    }
    quorum {
        provider: corosync_votequorum
        two_node: 1
    }
    nodelist {
        node {
            name: node1.example.com
            ring0_addr: 192.168.90.110
            nodeid: 1
        }
        node {
            name: node2.example.com
            ring0_addr: 192.168.90.120
            nodeid: 2
        }
    }
    logging {
        to_syslog: yes
    }
  /root/target: |
    /backstores/block create sbd /dev/vdb
    /iscsi create iqn.2026-01.com.example:san
    cd /iscsi/iqn.2026-01.com.example:san/tpg1
    luns/ create /backstores/block/sbd
    acls/ create iqn.2026-01.com.example:node1
    acls/ create iqn.2026-01.com.example:node2
    exit
  /etc/default/sbd: |
    SBD_DEVICE=/dev/sda
    SBD_PACEMAKER=yes
    SBD_WATCHDOG_DEV=/dev/watchdog
    SBD_SYNC_RESOURCE_STARTUP=yes
    SBD_TIMEOUT_ACTION=flush,reboot
setup: |
  node3[300]$ targetcli < /root/target
  node1,node2$ echo InitiatorName=iqn.2026-01.com.example:$(hostname -s) > /etc/iscsi/initiatorname.iscsi; systemctl restart iscsid
  node1,node2$ modprobe softdog; iscsiadm -m discovery -t st -p 192.168.90.130 --login; sleep 3
  node1$ sbd -d /dev/sda -1 15 -4 30 create
  node1,node2$ systemctl enable sbd; systemctl start pacemaker
  !settle node1 120
  node1$ crm_attribute -n stonith-enabled -v false
before: |
  node1,node2$ sleep 1; date '+%F %T' > /root/mark; sync
reset: |
  !heal
  !waitfor node2 90 sleep 2; systemctl is-system-running | grep -qE 'running|degraded'
  node2$ test -e /dev/sda || iscsiadm -m node --login
  !waitfor node2 60 sleep 2; sbd -d /dev/sda list
  node2$ systemctl start pacemaker
  !waitfor node1 90 sleep 2; crm_mon -1 | grep -q 'Online:.*node2'
  !sleep 8
looks:
  log:
    on: node2
    run: journalctl -q -o cat -t sbd --since "$(cat /root/mark)" | awk '!seen[$0]++' | head -40
    read:
      header: {has: 'No longer found a valid header on /dev/sda'}
      outdated: {has: Servant /dev/sda is outdated}
      survives: {has: Majority of devices lost - surviving on pacemaker}
      restarted: {has: 'Monitoring slot \d+ on disk /dev/sda'}
      healthy: {has: Servant /dev/sda is healthy}
  service:
    on: node2
    run: systemctl is-active sbd pacemaker; ps -C sbd -o stat=,args=
    read:
      active: {has: '^active\nactive'}
  nodes:
    on: node1
    run: crm_mon -1 --exclude=all --include=nodes
    read:
      nodes: {match: '^  \* (.*)'}
rows:
  disk-cut-for-a-moment:
    steps: |
      !partition node2|node3
      !sleep 1
      !heal
      !sleep 6
  disk-cut:
    steps: |
      !partition node2|node3
      !sleep 35
  disk-returns:
    steps: |
      !partition node2|node3
      !sleep 15
      !heal
      !sleep 25
  killed-watcher:
    steps: |
      node2$ pkill -KILL -f '^sbd: watcher: /dev/sda'
      !sleep 12
  disk-and-peer-cut:
    steps: |
      !partition node2|node1,node3
      !sleep 55
      !waitfor node2 90 sleep 2; systemctl is-system-running | grep -qE 'running|degraded'
  crash:
    steps: |
      real: node2[5]$ echo c > /proc/sysrq-trigger
      simulated: !inject {kind: power, machine: node2, action: crash}
      !sleep 26
    looks: [nodes]
