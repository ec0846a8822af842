about: An administrator's diagnosis of lost paths to an iSCSI LUN under multipath.
nodes: [node1, node2]
kernels: true
files:
  /root/multipath.conf: |
    defaults {
        user_friendly_names yes
        find_multipaths yes
    }
    devices {
        device {
            vendor LIO-ORG
            product .*
            hardware_handler 0
            prio const
            detect_prio no
            path_checker tur
            path_grouping_policy failover
            no_path_retry 6
        }
    }
  /root/target: |
    /backstores/block create orders /dev/vdb
    /iscsi create iqn.2026-01.com.example:san
    cd /iscsi/iqn.2026-01.com.example:san/tpg1
    luns/ create /backstores/block/orders
    acls/ create iqn.2026-01.com.example:node1
    exit
  /root/start-reader: |
    (dd if=/dev/mapper/mpatha of=/dev/null bs=4k count=1 iflag=direct > /root/read 2>&1 &)
setup: |
  node2[300]$ targetcli < /root/target
  node1$ echo InitiatorName=iqn.2026-01.com.example:node1 > /etc/iscsi/initiatorname.iscsi; systemctl restart iscsid
  node1$ for portal in 192.168.90.120 10.0.0.120; do iscsiadm -m discovery -t st -p $portal --login; sleep 2; done
  node1$ cp /root/multipath.conf /etc/; systemctl start multipathd
  !waitfor node1 60 sleep 1; test $(multipath -ll | grep -c 'active ready') = 2
before: |
  node1$ sleep 1; date '+%F %T' > /root/mark; : > /root/read
reset: |
  !heal
  !waitfor node1 90 sleep 2; test $(multipath -ll | grep -c 'active ready') = 2
looks:
  reader:
    on: node1
    run: ps -C dd -o stat=,comm=; cat /root/read
    read:
      blocked: {has: '^D'}
      failed: {has: Input/output error}
      done: {has: '1\+0 records in'}
  map:
    on: node1
    limit: 30
    run: multipath -ll 2> /dev/null
    read:
      first: {match: 'sda +\S+ +(active|failed)'}
      second: {match: 'sdb +\S+ +(active|failed)'}
      queueing: {has: queue_if_no_path}
  sessions:
    on: node1
    limit: 20
    run: iscsiadm -m session -P 1 | grep State
    read:
      states: {match: 'iSCSI Session State: (.*)'}
  portals:
    on: node1
    run: for address in 192.168.90.120 10.0.0.120; do nc -z -w 2 $address 3260 2> /dev/null && echo "open $address"; done; true
    read:
      open: {match: '^open (\S+)'}
  multipathd:
    on: node1
    run: journalctl -q -o cat -t multipathd --since "$(cat /root/mark)" | uniq | head -40
    read:
      none-left: {has: 'remaining active paths: 0'}
      gave-up: {has: Disable queueing}
      reinstated: {has: reinstated}
  kernel:
    on: node1
    run: journalctl -q -o cat -k --since "$(cat /root/mark)" | uniq | head -40
    read:
      ping: {has: 'ping timeout of \d+ secs expired'}
      path: {has: Failing path}
      map-error: {has: 'I/O error, dev dm-'}
  iscsid:
    on: node1
    run: ps -C iscsid -o stat=,comm=; journalctl -q -o cat -t iscsid --since "$(cat /root/mark)" | uniq | tail -8
    read:
      stopped: {has: '^T\S* +iscsid'}
      recovered: {has: is operational after recovery}
rows:
  first-fabric-down:
    looks: [reader, map, sessions, portals]
    steps: |
      !partition node1|node2
      node1$ bash /root/start-reader
      !sleep 32
  second-fabric-rebooted:
    looks: [map, multipathd, kernel, iscsid]
    steps: |
      !partition eth0:node1|node2
      !sleep 28
      !heal
      !waitfor node1 60 sleep 2; test $(multipath -ll | grep -c 'active ready') = 2
  array-unreachable-and-io-hangs:
    looks: [reader, map, sessions, portals]
    steps: |
      !partition both:node1|node2
      node1$ bash /root/start-reader
      !sleep 30
  array-unreachable-until-io-fails:
    looks: [reader, map, multipathd, kernel]
    steps: |
      !partition both:node1|node2
      node1$ bash /root/start-reader
      !sleep 70
  path-stays-down-because-iscsid-hangs:
    looks: [map, portals, iscsid]
    steps: |
      real: node1$ pkill -STOP -x iscsid
      simulated: !inject {kind: process, machine: node1, name: iscsid, action: stop}
      !partition eth0:node1|node2
      !sleep 25
      !heal
      !sleep 10
    undo: |
      node1$ pkill -CONT -x iscsid
