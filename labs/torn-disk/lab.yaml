# What fencing is there to prevent has happened.
id: torn-disk
format: 2
exercise: san2
title:
  ko: 찢어진 디스크
  en: A torn disk
world: san
machines: [node1, node2]

# Probes run in a copy of the world. They look at the LUN from node3, which is no member and has nothing of it in memory.
goals:
  - id: mended
    level: required
    text:
      ko: /dev/sdb의 XFS가 다시 마운트되고, 주문 1001과 1003이 남아 있습니다.
      en: The XFS on /dev/sdb mounts again, and still holds orders 1001 and 1003.
    checks:
      - probe: {machine: node3, run: mount -o ro /dev/sdb /mnt && umount /mnt}
        otherwise: {ko: 파일 시스템을 마운트할 수 없습니다., en: The file system can't be mounted.}
      - probe: {machine: node3, run: mount -o ro /dev/sdb /mnt; grep -q lamps /mnt/1001.txt && grep -q table /mnt/1003.txt}
        otherwise:
          ko: 주문이 사라졌습니다. mkfs는 복구가 아닙니다. 실행을 취소하거나 lab reset으로 돌아갑니다.
          en: The orders are gone. mkfs is no repair; go back by undo or lab reset.

  - id: found
    level: required
    text:
      ko: 주문 1002가 1002.txt라는 이름을 되찾았습니다.
      en: Order 1002 has its name again, 1002.txt.
    checks:
      - probe: {machine: node3, run: sleep 31; mount -o ro /dev/sdb /mnt; grep -q '12 chairs' /mnt/1002.txt}
        otherwise: {ko: 디스크에 그 주문이 담긴 1002.txt가 없습니다., en: There is no 1002.txt with that order on the disk.}

  - id: fencing
    level: required
    text:
      ko: 펜싱이 켜져 있고, 두 노드 모두 펜싱할 수 있습니다.
      en: Fencing is on, and either node can be fenced.
    settling: '!idle'
    checks:
      - probe: {machine: node1, run: 'for n in 1 2; do stonith_admin -l node$n.example.com 2>&1 | grep -q "^[1-9].* found" || exit 1; done'}
        otherwise: {ko: 펜스 장치가 없는 노드가 있습니다., en: A node has no fence device.}
      - holds: "!cib('node1', \"//nvpair[@name='stonith-enabled' and @value='false']\")"
        otherwise: {ko: stonith-enabled가 false입니다., en: stonith-enabled is false.}
      - probe: {machine: node1, run: '! crm_mon -1r | grep stonith: | grep -v Started'}
        otherwise: {ko: 시작하지 못한 펜스 장치가 있습니다., en: A fence device couldn't be started.}

  - id: service
    level: required
    text:
      ko: orders가 한 노드에서만 실행됩니다.
      en: orders runs, on one node only.
    settling: '!idle'
    checks:
      - holds: size(machines.node1.cluster.resources.orders.running) == 1
        otherwise: {ko: orders가 실행되지 않습니다., en: orders doesn't run.}
      - holds: "!('sdb' in machines.node1.mounted && 'sdb' in machines.node2.mounted)"
        otherwise: {ko: 디스크가 또 두 노드에 마운트되어 있습니다., en: The disk is mounted on both nodes again.}

hints:
  - goal: mended
    nudge: {ko: 손으로 마운트해 보고 dmesg를 읽습니다., en: 'Mount it by hand, and read dmesg.'}
    diagnosis:
      ko: 로그는 마운트해야 재생되는데 마운트가 되지 않습니다. 남은 방법은 로그를 버리는 것뿐입니다.
      en: Only a mount replays the log, and no mount succeeds. What is left is to throw the log away.
    command: {machine: node1, type: xfs_repair -L /dev/sdb}
  - goal: found
    when: machines.node1.cluster.resources.orders.running == ['node1.example.com']
    nudge: {ko: node1에서 /srv/orders/lost+found를 봅니다., en: Look into /srv/orders/lost+found on node1.}
    diagnosis:
      ko: 클러스터가 node1에 마운트했습니다. 다른 노드에서 또 마운트하면 다시 찢어집니다.
      en: The cluster has it mounted on node1. Mounting it on the other node too would tear it again.
    command: {machine: node1, type: mv /srv/orders/lost+found/131 /srv/orders/1002.txt}
  - goal: found
    when: machines.node1.cluster.resources.orders.running == ['node2.example.com']
    nudge: {ko: node2에서 /srv/orders/lost+found를 봅니다., en: Look into /srv/orders/lost+found on node2.}
    diagnosis:
      ko: 클러스터가 node2에 마운트했습니다. 다른 노드에서 또 마운트하면 다시 찢어집니다.
      en: The cluster has it mounted on node2. Mounting it on the other node too would tear it again.
    command: {machine: node2, type: mv /srv/orders/lost+found/131 /srv/orders/1002.txt}
  - goal: found
    nudge: {ko: xfs_repair는 연결이 끊긴 inode를 어디로 옮겼습니까?, en: Where did xfs_repair move the disconnected inode?}
    diagnosis: {ko: 내용은 lost+found에 inode 번호를 이름으로 하여 남아 있습니다., en: 'Its content is in lost+found, named by its number.'}
    command: {machine: node1, type: 'mount /dev/sdb /mnt && mv /mnt/lost+found/131 /mnt/1002.txt; umount /mnt'}
  - goal: fencing
    when: "!cib('node1', \"//primitive[@class='stonith']//nvpair[contains(@value, 'node1')]\")"
    nudge: {ko: node1의 전원은 누가 끌 수 있습니까?, en: Who could switch node1 off?}
    diagnosis: {ko: node1의 펜스 장치가 없습니다., en: There is no fence device for node1.}
    command: {machine: node1, type: 'pcs stonith create kill-node1 fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map=node1.example.com:node1 pcmk_delay_base=5s'}
  - goal: fencing
    when: "!cib('node1', \"//primitive[@class='stonith']//nvpair[contains(@value, 'node2')]\")"
    nudge: {ko: node2의 전원은 누가 끌 수 있습니까?, en: Who could switch node2 off?}
    diagnosis: {ko: node2의 펜스 장치가 없습니다., en: There is no fence device for node2.}
    command: {machine: node1, type: 'pcs stonith create kill-node2 fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map=node2.example.com:node2'}
  - goal: fencing
    when: cib('node1', "//primitive[@class='stonith']//nvpair[@name='password' and @value!='centos']")
    nudge: {ko: pcs stonith config를 봅니다., en: Look at pcs stonith config.}
    diagnosis: {ko: 호스트의 root 암호는 centos입니다., en: The host's root password is centos.}
    command: {machine: node1, type: pcs stonith update kill-node1 password=centos; pcs stonith update kill-node2 password=centos}
  - goal: fencing
    nudge: {ko: pcs property를 봅니다., en: Look at pcs property.}
    diagnosis: {ko: 장치가 있어도 펜싱이 꺼져 있으면 쓰이지 않습니다., en: With fencing off the devices are never used.}
    command: {machine: node1, type: pcs property set stonith-enabled=true}
  - goal: service
    when: "'sdb' in machines.node1.mounted && !('node1.example.com' in machines.node1.cluster.resources.orders.running)"
    nudge: {ko: node1에서 findmnt /dev/sdb를 봅니다., en: Look at findmnt /dev/sdb on node1.}
    diagnosis: {ko: 손으로 한 마운트는 클러스터가 모릅니다., en: The cluster knows nothing of a mount by hand.}
    command: {machine: node1, type: cd; umount /dev/sdb}
  - goal: service
    when: "'sdb' in machines.node2.mounted && !('node2.example.com' in machines.node1.cluster.resources.orders.running)"
    nudge: {ko: node2에서 findmnt /dev/sdb를 봅니다., en: Look at findmnt /dev/sdb on node2.}
    diagnosis: {ko: 손으로 한 마운트는 클러스터가 모릅니다., en: The cluster knows nothing of a mount by hand.}
    command: {machine: node2, type: cd; umount /dev/sdb}
  - goal: service
    nudge: {ko: pcs status의 Failed Resource Actions를 봅니다., en: Look at the failed actions in pcs status.}
    diagnosis: {ko: 먼저 파일 시스템이 온전해야 합니다. 시작에 실패한 노드에서는 기록을 지울 때까지 다시 시도하지 않습니다., en: The file system has to be whole first. And where a start has failed the cluster doesn't try again until that is cleaned up.}
    command: {machine: node1, type: xfs_repair -n /dev/sdb || xfs_repair -L /dev/sdb; pcs resource enable orders; pcs resource cleanup orders}

exam:
  - id: again
    title: {ko: 두 노드가 다시 서로를 잃습니다., en: The nodes lose each other again.}
    do: [{fault: {kind: link, network: internal, from: node1, to: node2, cut: true}}]
    expect:
      - within: 120
        holds: "['node1', 'node2'].filter(n, machines[n].cluster.quorate).size() == 1"
        text: {ko: 한 노드는 펜싱되고 다른 노드만 계속합니다., en: 'One of them is fenced, and the other goes on alone.'}
      - within: 120
        holds: "'sdb' in machines.node1.mounted + machines.node2.mounted"
        text: {ko: 남은 노드가 디스크를 마운트하고 있습니다., en: That one has the disk mounted.}
    always:
      holds: "!('sdb' in machines.node1.mounted && 'sdb' in machines.node2.mounted)"
      text: {ko: 두 노드가 동시에 마운트하는 일은 없습니다., en: They never have it mounted both.}

symptoms:
  - {at: start, machine: node1, run: crm_mon -1, shows: "Couldn't mount device"}
  - {at: start, machine: node1, run: mount /dev/sdb /mnt, shows: Structure needs cleaning}
  - {at: start, machine: node1, run: dmesg, shows: Unmount and run xfs_repair}
  - {at: start, machine: node1, run: xfs_repair -n /dev/sdb, shows: disconnected inode 131}
  - {at: start, machine: node1, run: xfs_repair /dev/sdb, shows: valuable metadata changes}
