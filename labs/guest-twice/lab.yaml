id: guest-twice
title: {ko: 두 곳에서 실행되는 게스트, en: 'One guest, running twice'}
duration: 25
difficulty: advanced
subject: cluster
world: after-guest
machines: [node1, node2, host]

goals:
  - id: twice
    text: {ko: 게스트가 두 노드에서 동시에 실행되어 디스크가 손상되었습니다., en: 'The guest has run on both nodes at once, and damaged its disk.'}
    latched: true
    checks:
      - holds: "['node1', 'node2'].all(n, 'shop' in machines[n].guests)"
        otherwise: {ko: 게스트가 두 노드에서 실행되고 있지 않습니다., en: "The guest isn't running on both nodes."}
      - holds: "['node1', 'node2'].exists(n, 'shop' in machines[n].guests && machines[n].guests['shop'] == 'failed')"
        otherwise: {ko: 두 번째 게스트가 부팅하여 디스크에 쓸 때까지 기다립니다., en: Wait until the second copy has booted and written to the disk.}

  - id: restored
    text: {ko: 쇼핑몰이 한 노드에서 다시 응답합니다., en: 'The shop answers again, from one node.'}
    settling: "!idle || ['node1', 'node2'].exists(n, 'shop' in machines[n].guests && machines[n].guests['shop'] == 'booting')"
    checks:
      - holds: reached('twice')
        otherwise: {ko: 먼저 손상을 일으킵니다., en: Cause the damage first.}
      - holds: size(machines.node1.cluster.online) == 2
        otherwise: {ko: 두 노드가 아직 한 클러스터로 합쳐지지 않았습니다., en: The nodes are not one cluster again.}
      - running: VirtualDomain
      - servedAt: {address: 'http://192.168.90.210/', from: host, shows: shop is open}

  - id: prevented
    text: {ko: 노드는 상대가 펜싱된 뒤에만 게스트를 넘겨받습니다., en: A node takes the guest over only after the other is fenced.}
    settling: '!idle'
    checks:
      - fenceable: all
      - reviewed: [fencing-not-required, startup-fencing-off, guest-autostart]
      - each: &nodes [node1, node2]
        mayRun: {resource: VirtualDomain, on: $node}

hints:
  - goal: twice
    when: "!same(option('stonith-enabled'), 'true') && size(machines.node1.cluster.online) == 2"
    nudge: {ko: 두 노드가 서로를 보지 못하면 node2는 무엇을 합니까?, en: What does node2 do if the nodes lose each other?}
    diagnosis: {ko: 노드 사이만 끊고 디스크로 가는 경로는 남겨 둡니다., en: 'Separate the nodes, but leave both their way to the disk.'}
    command: {machine: node1, type: iptables -I INPUT -s 192.168.90.120 -j DROP; iptables -I OUTPUT -d 192.168.90.120 -j DROP; sleep 60}
  - goal: twice
    each: *nodes
    when: "!('shop' in machines.$node.guests)"
    nudge: {ko: 클러스터 말고 누가 게스트를 시작할 수 있습니까?, en: Who besides the cluster can start a guest?}
    diagnosis: {ko: 펜싱은 관리자가 직접 시작하는 게스트를 막지 못합니다., en: "Fencing doesn't stop an administrator from starting it by hand."}
    command: {machine: $node, type: virsh create /etc/pacemaker/shop.xml; sleep 30}
  - goal: restored
    when: reached('twice') && size(machines.node1.cluster.online) < 2
    nudge: {ko: 두 노드에서 pcs status를 비교합니다., en: Compare pcs status on the two nodes.}
    diagnosis: {ko: 노드가 갈라져 있으면 pcs 명령은 한쪽에만 적용됩니다., en: 'While the nodes are apart, a pcs command reaches only one of them.'}
    command: {machine: node1, type: iptables -F; sleep 20; crm_resource --wait}
  - goal: restored
    nudge: {ko: node1의 /root에 백업이 있습니다., en: There is a backup in /root on node1.}
    diagnosis:
      ko: 모든 노드에서 게스트를 중지한 뒤 디스크를 백업으로 덮어쓰며, 백업 이후의 데이터는 사라집니다.
      en: Stop the guest everywhere and overwrite its disk with the backup, which loses anything newer.
    command:
      machine: node1
      type: |-
        pcs resource disable resource(VirtualDomain)
        pcs resource refresh
        crm_resource --wait
        qemu-img convert -O raw /root/shop-backup.qcow2 /dev/sdb
        pcs resource enable resource(VirtualDomain); sleep 30
  - goal: prevented
    when: meta('VirtualDomain', 'requires') in ['quorum', 'nothing']
    nudge: {ko: pcs resource config에서 메타 속성을 확인합니다., en: Check the meta attributes in pcs resource config.}
    diagnosis: {ko: 게스트의 리소스가 펜싱이 끝나기를 기다리지 않습니다., en: "The guest's resource doesn't wait for fencing."}
    command: {machine: node1, type: pcs resource meta resource(VirtualDomain) requires=fencing}
  - goal: prevented
    when: "!same(option('startup-fencing'), 'true')"
    nudge: {ko: pcs property config를 확인합니다., en: Check pcs property config.}
    diagnosis: {ko: 혼자 시작한 노드가 상대를 펜싱하지 않고 게스트를 시작할 수 있습니다., en: A node that starts alone may start the guest without fencing the other.}
    command: {machine: node1, type: pcs property set startup-fencing=true}

  - goal: prevented
    when: same(option('stonith-enabled'), 'false') && reached('twice') && size(machines.node1.cluster.online) == 2
    nudge: {ko: pcs property 출력을 확인합니다., en: Check pcs property.}
    diagnosis:
      ko: stonith-enabled가 false이면 클러스터는 응답 없는 노드를 펜싱하지 않고 죽었다고 가정합니다.
      en: While stonith-enabled is false, the cluster takes a silent node for dead without fencing it.
    command: {machine: node1, type: pcs property set stonith-enabled=true}
  - goal: [once, weaknesses]
    when: >-
      resources('VirtualDomain').exists(r, !r.operations.exists(op, op.name == 'monitor' && seconds(op.interval) > 0
      && seconds(op.interval) <= 60 && op.all(key, key != 'enabled' || op[key] != 'false')))
    nudge: {ko: pcs resource config에서 monitor 작업을 확인합니다., en: Check the monitor operations in pcs resource config.}
    diagnosis:
      ko: 장애는 monitor가 발견하는데, 1분 이내 간격으로 실행되는 monitor가 없는 리소스가 있습니다.
      en: Only a monitor finds a failure, and a resource has none that runs at least once a minute.
    command:
      machine: node1
      type: pcs resource update fact(resources('VirtualDomain').filter(r, !r.operations.exists(op, op.name == 'monitor' && seconds(op.interval) > 0 && seconds(op.interval) <= 60 && op.all(key, key != 'enabled' || op[key] != 'false')))[0].id) op monitor interval=10s
  - goal: once
    nudge: {ko: 노드가 끊기면 게스트를 다시 시작하기 전에 무엇이 일어나야 합니까?, en: What must happen before the guest starts again after a split?}
    diagnosis:
      ko: 한 노드가 펜스 레이스에서 이기고, 게스트는 그 펜싱이 끝날 때까지 기다려야 합니다.
      en: One node must win the fence race, and the guest must wait for that fencing.
    command: {machine: node1, type: pcs config}

promises:
  - id: once
    weight: 3
    served: &guest VirtualDomain
    oneHolder: *guest
    keepsWrites: *guest
    under: [split, freeze]
    within: 90

symptoms:
  - {at: start, machine: node1, run: virt-cat -a /dev/sdb /var/log/httpd/access_log, shows: piano}
