about: A LUN with one path and a mounted XFS is cut off or unmapped.
nodes: [node1, node2]
kernels: true
files:
  /root/target: |
    /backstores/block create orders /dev/vdb
    /iscsi create iqn.2026-01.com.example:san
    cd /iscsi/iqn.2026-01.com.example:san/tpg1
    luns/ create /backstores/block/orders
    acls/ create iqn.2026-01.com.example:node1
    exit
setup: |
  node2[300]$ targetcli < /root/target
  node1$ echo InitiatorName=iqn.2026-01.com.example:node1 > /etc/iscsi/initiatorname.iscsi
  node1$ sed -i 's/replacement_timeout = .*/replacement_timeout = 40/' /etc/iscsi/iscsid.conf; systemctl restart iscsid
  node1$ iscsiadm -m discovery -t st -p 192.168.90.120 --login
  !waitfor node1 60 sleep 1; test -e /dev/sda
  node1$ mkfs.xfs -q /dev/sda && mount /dev/sda /mnt && echo 'order 1' > /mnt/orders && sync
before: |
  node1$ sleep 1; date '+%F %T' > /root/mark
reset: |
  !heal
  !waitfor node1 90 sleep 2; dd if=/dev/sda of=/dev/null bs=4k count=1 iflag=direct
  node1$ umount /mnt; mount /dev/sda /mnt && cat /mnt/orders && sync
looks:
  load:
    on: node1
    run: cat /proc/loadavg; uptime
    read:
      minute: {number: '^([\d.]+) ', within: 1}
      quarter: {number: '^\S+ \S+ ([\d.]+)', within: 0.5}
  blocked:
    on: node1
    run: ps -C dd -o stat=,comm=; vmstat | tail -1; grep procs_blocked /proc/stat
    read:
      state: {has: '^D.* dd'}
      count: {match: 'procs_blocked (\d+)'}
  session:
    on: node1
    run: iscsiadm -m session -P 3 | grep State; cat /sys/block/sda/device/state
    read:
      session: {match: 'iSCSI Session State: (.*)'}
      disk: {match: 'sda\s+State: (.*)'}
  iscsid:
    on: node1
    run: journalctl -q -o cat -t iscsid --since "$(cat /root/mark)" | uniq
    read:
      errors: {match: 'Kernel reported iSCSI connection \S+ error \((.*?)\)'}
      recovered: {has: is operational after recovery}
  kernel:
    on: node1
    run: journalctl -q -o cat -k --since "$(cat /root/mark)" | uniq | head -60
    read:
      connection: {match: 'ping timeout of \d+ secs expired|detected conn error \(\d+\)'}
      recovery: {match: 'session recovery timed out after \d+ secs'}
      offline: {has: rejecting I/O to offline device}
      errors: {match: '^(.* error), dev sda'}
      shutdown: {has: 'XFS \(sda\): .*[Ss]hut(ting)? down'}
  mount:
    on: node1
    run: grep ' /mnt ' /proc/mounts; ls /mnt; df /mnt
    read:
      listed: {has: '^/dev/sda /mnt xfs rw'}
      error: {has: 'Input/output error'}
  target:
    on: node2
    run: journalctl -q -o cat -k --since -50s | uniq | tail -8
    read:
      unmapped: {has: 'NON_EXISTENT_LUN'}
rows:
  cut-for-a-moment:
    steps: |
      !partition node1|node2
      !sleep 2
      !heal
      node1$ echo 'order 2' >> /mnt/orders; sync /mnt/orders
      !sleep 5
    looks: [session, iscsid, kernel, mount]
  cut-with-readers:
    steps: |
      # The load of the boot has to fade first.
      !waitfor node1 240 sleep 10; grep -q '^0\.[01]' /proc/loadavg
      !partition node1|node2
      node1$ for n in 1 2 3 4 5 6; do (dd if=/dev/sda of=/dev/null bs=4k count=1 skip=$n iflag=direct > /dev/null 2>&1 &); done
      !sleep 35
    looks: [load, blocked, session, iscsid, kernel]
    differs:
      blocked/node1/count: 'not simulated: /proc/stat'
  cut-and-restored:
    steps: |
      !partition node1|node2
      !sleep 20
      !heal
      node1$ echo 'order 2' >> /mnt/orders; sync /mnt/orders
      !sleep 3
    looks: [session, iscsid, kernel, mount]
  cut-past-the-timeout:
    steps: |
      !partition node1|node2
      node1$ echo 'order 2' >> /mnt/orders; sync /mnt/orders; touch /mnt/new; sync /mnt
      !sleep 3
    looks: [session, iscsid, kernel, mount]
  unmapped-lun:
    steps: |
      node2$ targetcli /iscsi/iqn.2026-01.com.example:san/tpg1/acls/iqn.2026-01.com.example:node1 delete 0
      node1$ echo 'order 2' >> /mnt/orders; sync /mnt/orders; touch /mnt/new; sync /mnt
      !sleep 3
    looks: [session, iscsid, kernel, mount, target]
    differs:
      kernel/node1/shutdown: "not simulated: reading the target's stand-in for LUN 0"
      mount/node1/error: "not simulated: reading the target's stand-in for LUN 0"
    undo: |
      node2$ targetcli /iscsi/iqn.2026-01.com.example:san/tpg1/acls/iqn.2026-01.com.example:node1 create 0 0
  unmapped-lun-for-long:
    steps: |
      node2$ targetcli /iscsi/iqn.2026-01.com.example:san/tpg1/acls/iqn.2026-01.com.example:node1 delete 0
      node1$ echo 'order 2' >> /mnt/orders; sync /mnt/orders; touch /mnt/new; sync /mnt
      !sleep 45
    looks: [session, iscsid, kernel, mount]
    undo: |
      node2$ targetcli /iscsi/iqn.2026-01.com.example:san/tpg1/acls/iqn.2026-01.com.example:node1 create 0 0
