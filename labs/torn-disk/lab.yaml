# Finding what a split brain has silently destroyed, and adding the fencing that would have prevented it.
id: torn-disk
exercise: san2
title:
  ko: 찢어진 디스크
  en: A torn disk
duration: 20
difficulty: advanced
world: san
machines: [node1, node2]

# Probes run in a copy of the world. They read the LUN from node3, which is not a member and has none of it cached.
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
        otherwise: {ko: 아직 되살릴 수 있는 주문이 디스크에 없습니다., en: The disk lacks an order that can still be restored.}

  - id: gone
    text: {ko: 확정된 주문 중 영영 사라진 것은 몇 번입니까?, en: 'Which confirmed order is gone for good? Give its number.'}
    checks:
      # Work that began in 1.2.0 has neither receipts nor a backup, and lost nothing.
      - answer: "file('node1', '/root/receipts') + file('node1', '/root/backup.tar') != '' ? [1004] : []"
        otherwise:
          ko: 영수증에는 있지만 디스크에도 백업에도 없는 주문을 찾습니다. 직접 삭제한 주문은 답이 아닙니다. 삭제한 주문이 있다면 먼저 실행 취소로 되돌리십시오.
          en: Look for an order that has a receipt, but is neither on the disk nor in the backup. An order that you deleted yourself doesn't count, so undo any such deletion first.

  - id: fencing
    text:
      ko: 펜싱이 켜져 있고, 두 노드 모두 펜싱할 수 있습니다.
      en: Fencing is enabled, and either node can be fenced.
    settling: '!idle'
    checks:
      - holds: size(resources('stonith')) > 0
        otherwise: {ko: 펜스 장치가 없습니다., en: There is no fence device.}
      - fenceable: all

  - id: service
    text:
      ko: orders가 한 노드에서만 실행되고, 다른 노드가 안전하게 넘겨받을 수 있습니다.
      en: orders runs on exactly one node, and the other can take it over safely.
    settling: '!idle'
    checks:
      - holds: same(option('stonith-enabled'), 'true')
        otherwise: {ko: 펜싱 없이는 안전하게 넘겨받을 수 없습니다., en: No takeover is safe without fencing.}
      - running: Filesystem directory=/srv/orders
      - holds: machines.exists_one(n, 'sdb' in machines[n].mounted)
        otherwise: {ko: /dev/sdb는 정확히 한 노드에만 마운트되어 있어야 합니다., en: /dev/sdb must be mounted on exactly one node.}
      - each: &nodes [node1, node2]
        holds: >-
          !cib('node1', "//node_state[@uname='$node.example.com']//nvpair[starts-with(@name, 'fail-count-orders') and @value='INFINITY']")
        otherwise: {ko: $node에 실패 기록이 남아 있어 서비스를 넘겨받을 수 없습니다., en: A recorded failure keeps $node from taking over.}
      - each: *nodes
        takesOver: {resource: Filesystem directory=/srv/orders, on: $node}
      - each: *nodes
        probe: {machine: $node, run: "! findmnt -n -o TARGET /dev/sdb | grep -vx /srv/orders"}
        otherwise: {ko: $node에 수동으로 한 마운트가 남아 있습니다., en: /dev/sdb is still mounted by hand on $node.}

# The diagnosis covers wrong addresses and maps, stonith-enabled and the failed starts.
hints:
  - goal: found
    when: &earlier file('node1', '/root/receipts') + file('node1', '/root/backup.tar') == ''
    nudge: &reset
      ko: 이전 릴리스에서 시작한 작업입니다. lab reset으로 새로 시작할 수도 있습니다.
      en: You began this lab in an earlier release. With lab reset, you can start it afresh.
    diagnosis:
      ko: 그 릴리스에서는 복구 도구가 덮어쓴 주문을 lost+found에 되살립니다. 실제 XFS에서는 그렇지 않습니다.
      en: In that release, a repair puts the overwritten order into lost+found. Real XFS doesn't.
    command:
      machine: node1
      type: |-
        pcs resource disable orders --wait
        umount /mnt
        xfs_repair -L /dev/sdb
        mount /dev/sdb /mnt &&
        mv $(grep -rl 'order 1002' /mnt) /mnt/1002.txt
        umount /mnt
        pcs resource enable orders
  - goal: found
    when: meta('Filesystem', 'target-role') == 'Stopped'
    nudge: {ko: orders는 지금 어디에 마운트되어 있습니까?, en: Where is orders mounted now?}
    diagnosis: {ko: 파일을 복원하려면 클러스터가 디스크를 다시 마운트해야 합니다., en: The cluster has to mount the disk again before you can restore a file.}
    command:
      machine: node1
      type: pcs resource enable orders --wait; mountpoint /srv/orders && tar -xf /root/backup.tar -C /srv/orders 1002.txt; sync
  - goal: found
    when: runs('Filesystem') == 'node2'
    nudge: &backup {ko: node1에서 tar -tf /root/backup.tar로 백업의 내용을 확인합니다., en: List the backup on node1 with tar -tf /root/backup.tar.}
    diagnosis:
      ko: 백업은 node1에 있고 디스크는 node2에 마운트되어 있습니다. 다시 마운트하지 말고 리소스를 옮깁니다.
      en: The backup is on node1, but the disk is mounted on node2. Move the resource instead of mounting it twice.
    command: {machine: node1, type: pcs resource move orders node1.example.com --wait; tar -xf /root/backup.tar -C /srv/orders 1002.txt; sync}
  - goal: found
    nudge: *backup
    diagnosis:
      ko: 덮어쓴 주문은 디스크에 없지만 1002는 백업에 있습니다. 빠진 파일만 꺼냅니다.
      en: The overwritten orders are not on the disk, but the backup has 1002. Extract only what is missing.
    command: {machine: node1, type: tar -xf /root/backup.tar -C /srv/orders 1002.txt; sync}
  - goal: gone
    when: *earlier
    nudge: *reset
    diagnosis: {ko: 그 릴리스의 실습에서는 사라진 주문이 없습니다., en: "In that release's lab, no order is gone."}
    command: {machine: node1, type: lab answer gone none}
  - goal: gone
    nudge: {ko: 'node1의 /root/receipts를 디스크, 백업과 비교합니다.', en: Compare /root/receipts on node1 with the disk and the backup.}
    diagnosis: {ko: 주문 1004는 백업 뒤에 들어왔고 node2가 덮어썼습니다., en: 'Order 1004 came after the backup, and node2 overwrote it.'}
    command: {machine: node1, type: lab answer gone 1004}
  - goal: fencing
    when: "!resources('stonith').exists(d, d.id == 'kill-node1' || d.parameters.exists(name, d.parameters[name].contains('node1')))"
    nudge: &devices {ko: pcs stonith config를 확인합니다., en: Check pcs stonith config.}
    diagnosis:
      ko: node1을 담당하는 펜스 장치가 없습니다. 지연 시간을 주면 서로 펜싱할 때 node1이 살아남습니다.
      en: No fence device covers node1. With a delay on it, node1 survives a fence race.
    command:
      machine: node1
      type: pcs stonith create kill-node1 fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map=node1.example.com:node1 pcmk_delay_base=5s
  - goal: fencing
    when: "!resources('stonith').exists(d, d.id == 'kill-node2' || d.parameters.exists(name, d.parameters[name].contains('node2')))"
    nudge: *devices
    diagnosis: {ko: node2를 담당하는 펜스 장치가 없습니다., en: No fence device covers node2.}
    command:
      machine: node1
      type: pcs stonith create kill-node2 fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map=node2.example.com:node2
  - goal: fencing
    when: resources('stonith').exists(d, has(d.parameters.password) && d.parameters.password != 'centos')
    nudge: *devices
    diagnosis: {ko: 호스트의 root 암호는 centos입니다., en: The host's root password is centos.}
    command:
      machine: node1
      type: |-
        pcs stonith update fact(resources('stonith').filter(d, d.parameters.password != 'centos')[0].id) password=centos &&
        pcs stonith cleanup
  - goal: service
    when: "!same(option('stonith-enabled'), 'true')"
    nudge: {ko: pcs property config를 확인합니다., en: Check pcs property config.}
    diagnosis: {ko: stonith-enabled가 false이면 클러스터는 펜스 장치를 쓰지 않습니다., en: 'While stonith-enabled is false, the cluster never uses its fence devices.'}
    command: {machine: node1, type: pcs property set stonith-enabled=true}
  - goal: service
    each: *nodes
    when: "'sdb' in machines.$node.mounted && runs('Filesystem') != '$node'"
    nudge: {ko: $node에서 findmnt /dev/sdb를 실행합니다., en: Run findmnt /dev/sdb on $node.}
    diagnosis: {ko: 클러스터는 수동으로 한 마운트를 알지 못합니다., en: The cluster does not know about a manual mount.}
    command: {machine: $node, type: cd; umount /dev/sdb}
  - goal: service
    each: *nodes
    when: file('$node', '/mnt/1001.txt') != ''
    nudge: {ko: $node에서 findmnt /dev/sdb를 확인합니다., en: Check findmnt /dev/sdb on $node.}
    diagnosis: {ko: 클러스터는 리소스를 옮길 때 자신의 마운트만 해제합니다., en: 'When the cluster moves the resource, it releases only its own mount.'}
    command: {machine: $node, type: cd; umount /mnt}
  - goal: service
    when: cib('node1', "//nvpair[starts-with(@name, 'fail-count-orders') and @value='INFINITY']")
    nudge: {ko: pcs status의 Failed Resource Actions를 읽어 봅니다., en: Read Failed Resource Actions in pcs status.}
    diagnosis:
      ko: 시작에 실패한 노드에서는 실패 기록을 지울 때까지 다시 시도하지 않습니다.
      en: After a failed start, the cluster does not try that node again until you clean up the failure.
    command: {machine: node1, type: pcs resource cleanup orders}

  - goal: [again, weaknesses]
    when: >-
      size(fenceDevices('node1')) == 1 && size(fenceDevices('node2')) == 1
      && fenceDevices('node1')[0].id != fenceDevices('node2')[0].id && seconds(option('priority-fencing-delay')) == 0
      && fenceDevices('node1')[0].maxDelay == fenceDevices('node2')[0].maxDelay
      && fenceDevices('node1')[0].minDelay == fenceDevices('node2')[0].minDelay
    nudge: {ko: 두 노드가 동시에 서로를 펜싱하면 어느 쪽이 살아남습니까?, en: "If both nodes fence each other at once, which one survives?"}
    diagnosis:
      ko: 두 노드의 지연이 같으므로, node1의 펜싱만 지연해 승자를 정합니다.
      en: Neither node has a head start, so delay only the fencing of node1.
    command:
      machine: node1
      type: |-
        pcs stonith update fact(fenceDevices('node1')[0].id) pcmk_delay_base=5s pcmk_delay_max= delay=
        pcs stonith update fact(fenceDevices('node2')[0].id) pcmk_delay_base= pcmk_delay_max= delay=
  - goal: again
    nudge:
      ko: 다시 통신이 끊기면 디스크를 마운트하기 전에 무엇이 일어나야 합니까?
      en: After the next split, what must happen before the disk is mounted?
    diagnosis:
      ko: 한 노드만 펜스 레이스에서 이기고, 마운트는 그 펜싱이 끝날 때까지 기다려야 합니다.
      en: Exactly one node must win the fence race, and the mount must wait for that fencing.
    command: {machine: node1, type: pcs stonith config; pcs property}

promises:
  - id: again
    weight: 2
    served: &orders Filesystem directory=/srv/orders
    oneHolder: *orders
    keepsWrites: *orders
    succeeds: runs(Filesystem)# grep '12 chairs' /srv/orders/1002.txt
    under: [split, power-off]

symptoms:
  - {at: start, machine: node1, run: crm_mon -1, shows: Started node1}
  - {at: start, machine: node1, run: ls /srv/orders | xargs, shows: 1001.txt 1003.txt 1005.txt}
  - {at: start, machine: node1, run: tar -tf /root/backup.tar | xargs, shows: 1001.txt 1002.txt}
  - {at: start, machine: node1, run: dmesg, shows: Ending clean mount}
