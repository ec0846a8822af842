# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: 68b6b77f1922a08c
  releases:
    - 1.4.0
  lab:
    id: torn-disk
    format: 12
    enforcesLabels: false
    title:
      ko: 찢어진 디스크
      en: A torn disk
    world: san
    machines:
      - node1
      - node2
    goals:
      - id: found
        text:
          ko: 살릴 수 있는 주문이 모두 원래 이름으로 디스크에 있습니다.
          en: Every order that can be saved is on the disk, under its own name.
        checks:
          - probe:
              machine: node3
              limit: 90
              run: |
                sleep 66; mount -o ro /dev/disk/by-path/*-lun-0 /mnt
                grep -q '3 lamps' /mnt/1001.txt && grep -q '1 table' /mnt/1003.txt || exit
                # The start of 1.2.0 has no order 1005, and its repair makes lost+found.
                grep -q '2 shelves' /mnt/1005.txt || test -d /mnt/lost+found
            otherwise:
              ko: 살아남았던 주문을 디스크에서 읽을 수 없습니다. 실행 취소나 lab reset으로 되돌리십시오.
              en: Orders that had survived can't be read from the disk. Go back with Undo or lab reset.
          - probe:
              machine: node3
              limit: 90
              run: sleep 66; mount -o ro /dev/disk/by-path/*-lun-0 /mnt; grep -q '12 chairs' /mnt/1002.txt
            otherwise:
              ko: 아직 되살릴 수 있는 주문이 디스크에 없습니다.
              en: The disk lacks an order that can still be restored.
      - id: gone
        text:
          ko: 확정된 주문 중 영영 사라진 것은 몇 번입니까?
          en: Which confirmed order is gone for good? Give its number.
        checks:
          - answer: "file('node1', '/root/receipts') + file('node1', '/root/backup.tar') != '' ? [1004] : []"
            otherwise:
              ko: 영수증에는 있지만 디스크에도 백업에도 없는 주문을 찾습니다. 직접 삭제한 주문은 답이 아닙니다. 삭제한 주문이 있다면 먼저 실행 취소로 되돌리십시오.
              en: Look for an order that has a receipt, but is neither on the disk nor in the backup. An order that you deleted yourself doesn't count, so undo any such deletion first.
      - id: fencing
        text:
          ko: 펜싱이 켜져 있고, 두 노드 모두 펜싱할 수 있습니다.
          en: Fencing is enabled, and either node can be fenced.
        settling: "!idle"
        checks:
          - holds: size(resources('stonith')) > 0
            otherwise:
              ko: 펜스 장치가 없습니다.
              en: There is no fence device.
          - fenceable: all
      - id: service
        text:
          ko: orders가 한 노드에서만 실행되고, 다른 노드가 안전하게 넘겨받을 수 있습니다.
          en: orders runs on exactly one node, and the other can take it over safely.
        settling: "!idle"
        checks:
          - holds: same(option('stonith-enabled'), 'true')
            otherwise:
              ko: 펜싱 없이는 안전하게 넘겨받을 수 없습니다.
              en: No takeover is safe without fencing.
          - running: Filesystem directory=/srv/orders
          - holds: machines.exists_one(n, 'sdb' in machines[n].mounted)
            otherwise:
              ko: /dev/sdb는 정확히 한 노드에만 마운트되어 있어야 합니다.
              en: /dev/sdb must be mounted on exactly one node.
          - each:
              - node1
              - node2
            holds: "!cib('node1', \"//node_state[@uname='$node.example.com']//nvpair[starts-with(@name, 'fail-count-orders') and @value='INFINITY']\")"
            otherwise:
              ko: $node에 실패 기록이 남아 있어 서비스를 넘겨받을 수 없습니다.
              en: A recorded failure keeps $node from taking over.
          - each:
              - node1
              - node2
            takesOver:
              resource: Filesystem directory=/srv/orders
              on: $node
          - each:
              - node1
              - node2
            probe:
              machine: $node
              run: "! findmnt -n -o TARGET /dev/sdb | grep -vx /srv/orders"
            otherwise:
              ko: $node에 수동으로 한 마운트가 남아 있습니다.
              en: /dev/sdb is still mounted by hand on $node.
    promises:
      - id: again
        weight: 2
        served: Filesystem directory=/srv/orders
        oneHolder: Filesystem directory=/srv/orders
        keepsWrites: Filesystem directory=/srv/orders
        succeeds: runs(Filesystem)# grep '12 chairs' /srv/orders/1002.txt
        under:
          - split
          - power-off
  files:
    before.sh: |
      # Two nodes without fencing lost sight of each other. Each mounted the one XFS and wrote to it. In the morning the cluster was restarted.
      node1# pcs host auth -u hacluster -p centos node1.example.com node2.example.com
      node1# pcs cluster setup duo node1.example.com node2.example.com --enable --start --wait=120
      node1# pcs property set stonith-enabled=false
      node1# dnf install -y fence-agents-virsh
      node2# dnf install -y fence-agents-virsh
      node1# mkfs.xfs -q /dev/disk/by-path/*-lun-0
      node1# pcs resource create orders ocf:heartbeat:Filesystem device=$(echo /dev/disk/by-path/*-lun-0) directory=/srv/orders fstype=xfs --wait=30
      node1# echo 'order 1001: 3 lamps' > /srv/orders/1001.txt; sync
      node1# firewall-cmd --remove-service=high-availability
      node2# firewall-cmd --remove-service=high-availability; sleep 30
      node1# echo 'order 1002: 12 chairs' > /srv/orders/1002.txt; sync
      node1# cd /srv/orders && tar -cf /root/backup.tar *; cd
      node1# echo 'order 1004: 1 piano' > /srv/orders/1004.txt; sync
      # Real XFS would refuse this first write once node1's metadata has reached the disk, which takes about 30 s.
      # Which node's files remain is a race, unless node2 writes again after that.
      node2# echo 'order 1003: 1 table' > /srv/orders/1003.txt; sync; sleep 70
      node2# echo 'order 1005: 2 shelves' > /srv/orders/1005.txt; sync
      node1# pcs cluster stop --force; firewall-cmd --reload
      node2# pcs cluster stop --force; firewall-cmd --reload
      node1# printf '%s paid\n' 1001 1002 1003 1004 1005 > /root/receipts
      node1# pcs cluster start --all --wait=120; sleep 30
- revision: 1a9d52aab1eb7843
  releases:
    - 1.3.0
  changes:
    lab/goals/found/checks/0/probe/limit: null
    lab/goals/found/checks/0/probe/run: |
      sleep 31; mount -o ro /dev/disk/by-path/*-lun-0 /mnt
      grep -q '3 lamps' /mnt/1001.txt && grep -q '1 table' /mnt/1003.txt || exit
      # The start of 1.2.0 has no order 1005, and its repair makes lost+found.
      grep -q '2 shelves' /mnt/1005.txt || test -d /mnt/lost+found
    lab/goals/found/checks/1/probe/limit: null
    lab/goals/found/checks/1/probe/run: sleep 31; mount -o ro /dev/disk/by-path/*-lun-0 /mnt; grep -q '12 chairs' /mnt/1002.txt
    lab/goals/gone/checks/0/otherwise/ko: 영수증에는 있지만 디스크에도 백업에도 없는 주문을 찾습니다.
    lab/goals/gone/checks/0/otherwise/en: Look for an order that has a receipt, but is neither on the disk nor in the backup.
- revision: 351ec30db297fca7
  releases:
    - 1.1.0
    - 1.2.0
  changes:
    lab/goals/0..0:
      - id: mended
        text:
          ko: /dev/sdb의 XFS를 다시 마운트할 수 있고, 주문 1001과 1003이 남아 있습니다.
          en: The XFS on /dev/sdb mounts again, and still holds orders 1001 and 1003.
        checks:
          - probe:
              machine: node3
              run: mount -o ro /dev/sdb /mnt && umount /mnt
            otherwise:
              ko: 파일 시스템을 마운트할 수 없습니다.
              en: The file system cannot be mounted.
          - probe:
              machine: node3
              run: mount -o ro /dev/sdb /mnt; grep -q '3 lamps' /mnt/1001.txt && grep -q '1 table' /mnt/1003.txt
            otherwise:
              ko: 주문이 사라졌습니다. 실행 취소나 lab reset으로 되돌리십시오.
              en: Orders have been lost. Go back with Undo or lab reset.
    lab/goals/found/text/ko: 주문 1002를 1002.txt로 복구했습니다.
    lab/goals/found/text/en: Order 1002 is restored as 1002.txt.
    lab/goals/found/checks/0..2:
      - probe:
          machine: node3
          run: sleep 31; mount -o ro /dev/sdb /mnt; grep -q '12 chairs' /mnt/1002.txt
        otherwise:
          ko: 디스크에 그 주문이 담긴 1002.txt가 없습니다.
          en: The disk has no 1002.txt with that order.
    lab/goals/1..2: []
    lab/goals/service/checks/0..1: []
    files/before.sh: |
      # Two nodes without fencing lost sight of each other. Each mounted the one XFS, wrote to it, and was reset in the morning.
      node1# pcs host auth -u hacluster -p centos node1.example.com node2.example.com
      node1# pcs cluster setup duo node1.example.com node2.example.com --enable --start --wait=120
      node1# pcs property set stonith-enabled=false
      node1# dnf install -y fence-agents-virsh
      node2# dnf install -y fence-agents-virsh
      node1# mkfs.xfs -q /dev/sdb
      node1# pcs resource create orders ocf:heartbeat:Filesystem device=/dev/sdb directory=/srv/orders fstype=xfs --wait=30
      node1# echo 'order 1001: 3 lamps' > /srv/orders/1001.txt; sync
      node1# firewall-cmd --remove-service=high-availability
      node2# firewall-cmd --remove-service=high-availability; sleep 30
      node1# echo 'order 1002: 12 chairs' > /srv/orders/1002.txt; sync
      node2# echo 'order 1003: 1 table' > /srv/orders/1003.txt; sync
      host# virsh reset node1; virsh reset node2; sleep 90
- revision: 99aefccff4da9d9e
  releases:
    - 1.0.0
  changes:
    lab/format: 11
    lab/goals/service/checks/4..5: []
- revision: f2d3a620d1d9e0d8
  releases:
    - 0.13.0
  changes:
    lab/format: 10
- revision: 4fd7c94c77cff2c6
  releases:
    - 0.10.0
    - 0.11.0
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/promises: null
    lab/exam:
      - id: again
        title:
          ko: 두 노드 사이의 통신이 다시 끊어집니다.
          en: The nodes lose contact again.
        weight: 1
        do:
          - fault:
              kind: link
              network: internal
              from: node1
              to: node2
              cut: true
        expect:
          - within: 120
            holds: "['node1', 'node2'].exists_one(n, machines[n].cluster.quorate)"
            text:
              ko: 한 노드는 펜싱되고 다른 노드만 계속 동작합니다.
              en: One is fenced, and the other continues alone.
          - within: 120
            holds: "'sdb' in machines.node1.mounted + machines.node2.mounted"
            text:
              ko: 남은 노드가 디스크를 마운트하고 있습니다.
              en: The survivor has the disk mounted.
        always:
          holds: "!('sdb' in machines.node1.mounted && 'sdb' in machines.node2.mounted)"
          text:
            ko: 두 노드가 동시에 마운트하지 않습니다.
            en: It is never mounted on both nodes.
      - id: power
        title:
          ko: orders가 실행되는 노드의 전원이 꺼집니다.
          en: The node that runs orders loses power.
        weight: 1
        do:
          - run:
              machine: runs(Filesystem)
              command: pcs cluster disable; sync
          - powerOff: runs(Filesystem)
        expect:
          - within: 90
            holds: "['node1', 'node2'].exists(n, file(n, '/srv/orders/1002.txt').contains('12 chairs'))"
            text:
              ko: 다른 노드가 주문을 넘겨받습니다.
              en: The other node takes over the orders.
          - within: 90
            probe:
              machine: runs(Filesystem)
              run: touch /srv/orders/1004.txt
            text:
              ko: 새 주문을 기록할 수 있습니다.
              en: A new order can be written.
        always:
          holds: "!('sdb' in machines.node1.mounted && 'sdb' in machines.node2.mounted)"
          text:
            ko: 두 노드가 동시에 마운트하지 않습니다.
            en: It is never mounted on both nodes.
- revision: d19dc032ad6496fd
  releases:
    - 0.9.0
  changes:
    lab/format: 8
- revision: 91c4d6f28ea5a5a0
  releases:
    - 0.5.0
    - 0.6.0
    - 0.7.0
    - 0.8.0
    - 0.8.1
  changes:
    lab/format: 5
    lab/enforcesLabels: null
    lab/goals/service/checks/3..4:
      - each:
          - node1
          - node2
        mayRun:
          resource: Filesystem directory=/srv/orders
          on: $node
      - reviewed:
          - fencing-not-required
          - startup-fencing-off
          - mount-at-boot
          - unmanaged
- revision: 3ebc0293cfaef1af
  releases:
    - 0.3.0
    - 0.4.0
  changes:
    lab/format: 2
    lab/goals/service/text/ko: orders가 한 노드에서만 실행됩니다.
    lab/goals/service/text/en: orders runs on exactly one node.
    lab/goals/service/checks/3..5: []
    lab/exam/power/expect/1..2: []
- revision: e4cd1eba12037b25
  releases:
    - 0.1.0
    - 0.2.0
  print: 2921a795ad2bb398
  changes:
    lab/format: null
    lab/goals/mended/text/ko: /dev/sdb의 XFS가 다시 마운트되고, 주문 1001과 1003이 남아 있습니다.
    lab/goals/mended/checks/0/otherwise/en: The file system can't be mounted.
    lab/goals/mended/checks/1..2:
      - probe:
          machine: node3
          run: mount -o ro /dev/sdb /mnt; grep -q lamps /mnt/1001.txt && grep -q table /mnt/1003.txt
        otherwise:
          ko: 주문이 사라졌습니다. mkfs는 복구가 아닙니다. 실행을 취소하거나 lab reset으로 돌아갑니다.
          en: The orders are gone. mkfs is no repair; go back by undo or lab reset.
    lab/goals/mended/level: required
    lab/goals/found/text/ko: 주문 1002가 1002.txt라는 이름을 되찾았습니다.
    lab/goals/found/text/en: Order 1002 has its name again, 1002.txt.
    lab/goals/found/checks/0/otherwise/en: There is no 1002.txt with that order on the disk.
    lab/goals/found/level: required
    lab/goals/fencing/text/en: Fencing is on, and either node can be fenced.
    lab/goals/fencing/checks/0..2:
      - probe:
          machine: node1
          run: for n in 1 2; do stonith_admin -l node$n.example.com 2>&1 | grep -q "^[1-9].* found" || exit 1; done
        otherwise:
          ko: 펜스 장치가 없는 노드가 있습니다.
          en: A node has no fence device.
      - holds: "!cib('node1', \"//nvpair[@name='stonith-enabled' and @value='false']\")"
        otherwise:
          ko: stonith-enabled가 false입니다.
          en: stonith-enabled is false.
      - probe:
          machine: node1
          run: "! crm_mon -1r | grep stonith: | grep -v Started"
        otherwise:
          ko: 시작하지 못한 펜스 장치가 있습니다.
          en: A fence device couldn't be started.
    lab/goals/fencing/level: required
    lab/goals/service/text/en: orders runs, on one node only.
    lab/goals/service/checks/0..3:
      - holds: size(machines.node1.cluster.resources.orders.running) == 1
        otherwise:
          ko: orders가 실행되지 않습니다.
          en: orders doesn't run.
      - holds: "!('sdb' in machines.node1.mounted && 'sdb' in machines.node2.mounted)"
        otherwise:
          ko: 디스크가 또 두 노드에 마운트되어 있습니다.
          en: The disk is mounted on both nodes again.
    lab/goals/service/level: required
    lab/exam/again/title/ko: 두 노드가 다시 서로를 잃습니다.
    lab/exam/again/title/en: The nodes lose each other again.
    lab/exam/again/weight: null
    lab/exam/again/expect/0..1:
      - within: 120
        holds: "['node1', 'node2'].filter(n, machines[n].cluster.quorate).size() == 1"
        text:
          ko: 한 노드는 펜싱되고 다른 노드만 계속합니다.
          en: One of them is fenced, and the other goes on alone.
    lab/exam/again/expect/1/text/en: That one has the disk mounted.
    lab/exam/again/always/text/ko: 두 노드가 동시에 마운트하는 일은 없습니다.
    lab/exam/again/always/text/en: They never have it mounted both.
    lab/exam/1..2: []
