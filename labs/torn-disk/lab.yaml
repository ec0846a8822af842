# Repairing the damage of a split brain, and adding the fencing that would have prevented it.
id: torn-disk
format: 12
enforcesLabels: false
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
  - id: mended
    text:
      ko: /dev/sdb의 XFS를 다시 마운트할 수 있고, 주문 1001과 1003이 남아 있습니다.
      en: The XFS on /dev/sdb mounts again, and still holds orders 1001 and 1003.
    checks:
      - probe: {machine: node3, run: mount -o ro /dev/sdb /mnt && umount /mnt}
        otherwise: {ko: 파일 시스템을 마운트할 수 없습니다., en: The file system cannot be mounted.}
      - probe: {machine: node3, run: mount -o ro /dev/sdb /mnt; grep -q '3 lamps' /mnt/1001.txt && grep -q '1 table' /mnt/1003.txt}
        otherwise:
          ko: 주문이 사라졌습니다. 실행 취소나 lab reset으로 되돌리십시오.
          en: Orders have been lost. Go back with Undo or lab reset.

  - id: found
    text:
      ko: 주문 1002를 1002.txt로 복구했습니다.
      en: Order 1002 is restored as 1002.txt.
    checks:
      - probe: {machine: node3, run: sleep 31; mount -o ro /dev/sdb /mnt; grep -q '12 chairs' /mnt/1002.txt}
        otherwise: {ko: 디스크에 그 주문이 담긴 1002.txt가 없습니다., en: The disk has no 1002.txt with that order.}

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
  - goal: mended
    nudge: {ko: /dev/sdb를 수동으로 마운트해 보고 dmesg를 읽습니다., en: 'Try to mount /dev/sdb by hand, and read dmesg.'}
    diagnosis:
      ko: XFS의 로그는 마운트할 때 재생됩니다. 마운트할 수 없다면 로그를 버리고 복구하는 수밖에 없습니다.
      en: XFS replays its log during a mount. If it cannot be mounted, the repair has to discard the log.
    command: {machine: node1, type: xfs_repair -L /dev/sdb}
  - goal: found
    each: *nodes
    when: file('$node', '/srv/orders/lost+found/131') != ''
    nudge: {ko: $node에서 /srv/orders/lost+found를 확인합니다., en: Look in /srv/orders/lost+found on $node.}
    diagnosis:
      ko: 디스크가 $node에 마운트되어 있으므로 그 노드에서 작업합니다. 다른 노드에서도 마운트하면 다시 손상됩니다.
      en: The disk is mounted on $node, so work there. A second mount on the other node would corrupt it again.
    command: {machine: $node, type: mv /srv/orders/lost+found/131 /srv/orders/1002.txt}
  - goal: found
    each: *nodes
    when: file('$node', '/mnt/lost+found/131') != ''
    nudge: &inode {ko: xfs_repair는 연결이 끊긴 inode를 어디로 옮겼습니까?, en: Where did xfs_repair move the disconnected inode?}
    diagnosis: &lost-found
      ko: xfs_repair는 이름을 잃은 파일을 lost+found에 inode 번호를 이름으로 하여 보관합니다.
      en: xfs_repair keeps a file that has lost its name in lost+found, under its inode number.
    command: {machine: $node, type: mv /mnt/lost+found/131 /mnt/1002.txt; umount /mnt}
  - goal: found
    each: *nodes
    when: file('$node', '/srv/orders/1001.txt') != ''
    nudge: {ko: $node의 /srv/orders에서 주문 1002가 든 파일을 찾습니다., en: Search /srv/orders on $node for the file with order 1002.}
    diagnosis: {ko: 파일이 1002.txt가 아닌 이름으로 저장되어 있습니다., en: The file has a name other than 1002.txt.}
    command: {machine: $node, type: "mv $(grep -rl 'order 1002' /srv/orders) /srv/orders/1002.txt"}
  - goal: found
    nudge: *inode
    diagnosis: *lost-found
    command: {machine: node1, type: "mount /dev/sdb /mnt && mv $(grep -rl 'order 1002' /mnt) /mnt/1002.txt; umount /mnt"}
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
      type: >-
        pcs stonith update fact(resources('stonith').filter(d, d.parameters.password != 'centos')[0].id) password=centos && pcs stonith cleanup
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

promises:
  - id: again
    weight: 2
    served: &orders Filesystem directory=/srv/orders
    oneHolder: *orders
    keepsWrites: *orders
    succeeds: runs(Filesystem)# grep '12 chairs' /srv/orders/1002.txt
    under: [split, power-off]

symptoms:
  - {at: start, machine: node1, run: crm_mon -1, shows: "Couldn't mount device"}
  - {at: start, machine: node1, run: mount /dev/sdb /mnt, shows: Structure needs cleaning}
  - {at: start, machine: node1, run: dmesg, shows: Unmount and run xfs_repair}
  - {at: start, machine: node1, run: xfs_repair -n /dev/sdb, shows: disconnected inode 131}
  - {at: start, machine: node1, run: xfs_repair /dev/sdb, shows: valuable metadata changes}
