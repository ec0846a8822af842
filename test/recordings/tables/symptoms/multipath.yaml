about: A multipath map loses one path, all paths or its LUN.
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
            path_grouping_policy multibus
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
setup: |
  node2[300]$ targetcli < /root/target
  node1$ echo InitiatorName=iqn.2026-01.com.example:node1 > /etc/iscsi/initiatorname.iscsi; systemctl restart iscsid
  node1$ for portal in 192.168.90.120 10.0.0.120; do iscsiadm -m discovery -t st -p $portal --login; sleep 2; done
  node1$ cp /root/multipath.conf /etc/; systemctl start multipathd
  !waitfor node1 60 sleep 1; test $(multipath -ll | grep -c 'active ready') = 2
before: |
  node1$ sleep 1; date '+%F %T' > /root/mark
reset: |
  !heal
  !waitfor node1 90 sleep 2; test $(multipath -ll | grep -c 'active ready') = 2
looks:
  map:
    on: node1
    run: multipath -ll
    read:
      paths: {match: '(?:active|failed) \w+ +\w+$'}
      queueing: {has: queue_if_no_path}
  luns:
    on: node1
    run: multipath -ll 2> /dev/null
    read:
      first: {match: ':0 sd\w \S+ +(\w+ \w+)'}
      second: {match: ':1 sd\w \S+ +(\w+ \w+)'}
  sessions:
    on: node1
    run: iscsiadm -m session -P 1 | grep State
    read:
      states: {match: 'iSCSI Session State: (.*)'}
  multipathd:
    on: node1
    run: journalctl -q -o cat -t multipathd --since "$(cat /root/mark)"
    read:
      failed: {has: 'checker failed path \d+:\d+ in map mpath|mark as failed'}
      remaining: {match: 'remaining active paths: (\d+)'}
      recovery: {match: 'Entering recovery mode.*|Disable queueing|Recovered to normal mode'}
      back: {has: 'tur checker reports path is up[^]*reinstated'}
  iscsid:
    on: node1
    run: journalctl -q -o cat -t iscsid --since "$(cat /root/mark)" | uniq
    read:
      errors: {match: 'Kernel reported iSCSI connection \S+ error \((.*?)\)'}
      recovered: {has: is operational after recovery}
      rejected: {match: 'login rejected.*'}
  kernel:
    on: node1
    run: journalctl -q -o cat -k --since "$(cat /root/mark)" | uniq | head -60
    read:
      connection: {match: 'ping timeout of \d+ secs expired|detected conn error \(\d+\)'}
      recovery: {match: 'session recovery timed out after \d+ secs'}
      paths: {match: '(Failing|Reinstating) path'}
      error: {match: 'I/O error, dev dm-\d+, sector \d+ op \S+'}
  reader:
    on: node1
    run: ps -C dd -o stat=,comm=; cat /root/read
    read:
      outcome: {match: '^D|Input/output error|1\+0 records in'}
rows:
  one-path-for-a-moment:
    steps: |
      !partition node1|node2
      !sleep 2
      !heal
      !sleep 8
    looks: [map, multipathd, iscsid, kernel]
  one-path:
    steps: |
      !partition node1|node2
      !sleep 27
      node1$ dd if=/dev/mapper/mpatha of=/dev/null bs=4k count=1 iflag=direct > /root/read 2>&1
    looks: [map, sessions, multipathd, iscsid, kernel, reader]
  one-path-returns:
    steps: |
      !partition node1|node2
      !sleep 25
      !heal
      !sleep 15
    looks: [map, sessions, multipathd, iscsid, kernel]
  all-paths-queueing:
    steps: |
      !partition both:node1|node2
      node1$ (dd if=/dev/mapper/mpatha of=/dev/null bs=4k count=1 iflag=direct > /root/read 2>&1 &)
      !sleep 27
    looks: [reader, map, sessions, multipathd, kernel]
  all-paths-past-the-retries:
    steps: |
      !partition both:node1|node2
      node1$ (dd if=/dev/mapper/mpatha of=/dev/null bs=4k count=1 iflag=direct > /root/read 2>&1 &)
      !sleep 65
    looks: [map, sessions, multipathd, iscsid, kernel, reader]
  unmapped-lun:
    steps: |
      node2$ targetcli /iscsi/iqn.2026-01.com.example:san/tpg1/acls/iqn.2026-01.com.example:node1 delete 0
      !sleep 25
    looks: [map, sessions, multipathd, iscsid, kernel]
    undo: |
      node2$ targetcli /iscsi/iqn.2026-01.com.example:san/tpg1/acls/iqn.2026-01.com.example:node1 create 0 0
  disabled-portal-group:
    steps: |
      node2$ targetcli /iscsi/iqn.2026-01.com.example:san/tpg1 disable
      !sleep 20
    looks: [map, sessions, multipathd, iscsid, kernel]
    undo: |
      node2$ targetcli /iscsi/iqn.2026-01.com.example:san/tpg1 enable
  deleted-luns:
    fresh: true
    steps: |
      node2$ targetcli /backstores/block create archive /dev/vdc; targetcli /iscsi/iqn.2026-01.com.example:san/tpg1/luns create /backstores/block/archive
      node1$ iscsiadm -m session --rescan
      !waitfor node1 60 sleep 1; test $(multipath -ll 2> /dev/null | grep -c 'active ready') = 4
      # The logs are read from when the new map is complete.
      node1$ sleep 15; date '+%F %T' > /root/mark
      node2$ for lun in 0 1; do targetcli /iscsi/iqn.2026-01.com.example:san/tpg1/luns delete $lun; done
      !sleep 60
    looks: [luns, sessions, multipathd, iscsid, kernel]
