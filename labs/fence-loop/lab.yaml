# Two nodes that can't reach each other take turns fencing each other.
id: fence-loop
title:
  ko: 펜스 루프
  en: A fence loop
duration: 20
difficulty: intermediate
world: after-practice-pair
machines: [node1, node2, host]

# The text offers stonith-action=off as a way out of the loop.
tolerated: [stays-off]

goals:
  - id: predict
    level: extended
    weight: 0
    text:
      ko: '예측: 아무것도 하지 않으면 앞으로 5분 동안 어느 노드가 펜싱됩니까? 펜스 장치의 지연은 node1을 보호합니다.'
      en: 'Predict: if you do nothing, which nodes are fenced in the next five minutes? The fencing delay protects node1.'
    choices: [node1, node2, node1+node2]
    checks:
      - answer: "'node1+node2'"
        otherwise: {ko: 구성도를 2분쯤 지켜봅니다., en: Watch the topology for two minutes.}

  - id: contain
    latched: true
    text:
      ko: 루프를 끊습니다. 한 노드는 서비스를 제공하고, 다른 노드는 클러스터 밖에 머뭅니다.
      en: 'The loop is broken: one node serves the site, and the other stays out of the cluster.'
    # A node that is disabled leaves the loop when it is fenced the next time.
    settling: >-
      ['node1', 'node2'].exists(n, machines[n].booting
      || (!machines[n].units.pacemaker.enabled && size(machines[n].cluster.members) == 1 && size(machines[n == 'node1' ? 'node2' : 'node1'].cluster.members) == 1))
    checks:
      - holds: >-
          ['node1', 'node2'].exists(n, !machines[n].booting && (!machines[n].cluster.running
          || ('wait_for_all' in machines[n].cluster.quorumOptions && !machines[n].cluster.quorate)))
        otherwise: {ko: 두 노드 모두에서 클러스터가 실행되고 있습니다., en: The cluster is running on both nodes.}
      - servedAt: {address: 'http://192.168.90.200/', from: host}

  - id: rejoin
    text:
      ko: 노드 사이의 통신을 영구적으로 복구하고, 두 노드가 모두 온라인입니다.
      en: The nodes can reach each other for good, and both are online.
    settling: &joining size(machines.node1.cluster.members) == 2 && (!idle || size(machines.node1.cluster.online) < 2)
    checks:
      - admits: {machine: node1, from: 192.168.90.120, port: 2224}
      - admits: {machine: node2, from: 192.168.90.110, port: 2224}
      - each: &nodes [node1, node2]
        holds: size(machines.$node.cluster.online) == 2
        otherwise: {ko: $node에서 두 노드가 모두 온라인으로 보이지 않습니다., en: "$node doesn't see both nodes online."}
      - reviewed: [firewall-not-permanent]

  - id: prevent
    text:
      ko: 펜싱된 노드가 혼자 돌아와 살아남은 노드를 펜싱할 수 없습니다.
      en: A fenced node can't come back alone and fence the survivor.
    settling: *joining
    checks:
      - each: *nodes
        holds: size(machines.$node.cluster.online) == 2
        otherwise: {ko: 두 노드가 모두 온라인이어야 확인할 수 있습니다., en: This can be tried only while both nodes are online.}
      # Otherwise the stopgap of the first step would pass the trial.
      - each: *nodes
        holds: "machines.$node.units.pacemaker.enabled || 'wait_for_all' in machines.$node.cluster.quorumOptions"
        otherwise: {ko: $node 노드는 클러스터를 시작하면 상대 없이도 쿼럼을 얻습니다., en: $node would gain quorum without its peer as soon as its cluster is started.}
      - fenceable: all
      - survives: [split]

  - id: unattended
    text:
      ko: 두 노드가 온라인이고, 정전 뒤에도 사이트가 저절로 돌아옵니다.
      en: Both nodes are online, and the site would return by itself after a power cut.
    settling: *joining
    checks:
      - each: *nodes
        holds: machines.$node.units.pacemaker.enabled
        otherwise: {ko: $node에서 클러스터가 부팅할 때 시작되지 않습니다., en: The cluster doesn't start at boot on $node.}
      - holds: size(machines.node1.cluster.online) == 2
        otherwise: {ko: 온라인이 아닌 노드가 있습니다., en: A node is not online.}
      - works: web
      - each: *nodes
        mayRun: {resource: web, on: $node}

  - id: once
    guard: true
    text: {ko: 가상 IP가 두 노드에 동시에 있는 일이 없습니다., en: The virtual IP is never on both nodes at once.}
    checks:
      - always: "!['node1', 'node2'].all(n, machines[n].running && '192.168.90.200' in machines[n].addresses.eth1)"
        otherwise: {ko: 두 노드가 모두 사이트를 실행했습니다. 루프가 스플릿 브레인으로 바뀐 것입니다., en: 'Both nodes ran the site: the loop became a split brain.'}

hints:
  - goal: predict
    nudge: {ko: 방금 부팅한 노드는 보이지 않는 상대의 상태를 알지 못합니다., en: A node that has just booted knows nothing about a peer that it can't see.}
    diagnosis: {ko: 지연은 두 노드가 동시에 펜싱할 때만 도움이 됩니다. 여기서는 한 번에 한 노드만 펜싱합니다., en: 'A delay helps only when both nodes fence at once. Here they take turns.'}
    command: {machine: host, type: lab answer predict node1+node2}
  - goal: contain
    when: size(machines.node1.cluster.online) == 2 && runs('web') != ''
    nudge: {ko: 루프는 이미 끝났습니다. 네트워크를 바로 고칠 수 없을 때를 대비해 노드 하나를 빼 봅니다., en: "The loop is already over. Take one node out, as you would have to if the network couldn't be repaired at once."}
    diagnosis: {ko: 사이트를 실행하지 않는 노드에서 클러스터를 중지합니다., en: Stop the cluster on the node that doesn't run the site.}
    command: {machine: spare(web), type: pcs cluster stop --force}
  - goal: contain
    when: machines.node1.cluster.running && machines.node2.cluster.running && machines.node2.units.pacemaker.enabled
    nudge: {ko: 펜싱된 노드는 부팅한 뒤 왜 다시 펜싱을 시작합니까?, en: Why does a fenced node start fencing after it has booted?}
    diagnosis:
      ko: 한 노드에서 부팅 시 자동 시작을 끄면, 다음에 펜싱된 뒤로는 합류하지 않습니다.
      en: If one node doesn't start the cluster at boot, it stays out after its next fencing.
    command: {machine: node2, type: pcs cluster disable}
  - goal: contain
    when: "['node1', 'node2'].all(n, machines[n].running && !machines[n].cluster.quorate)"
    nudge: {ko: 어느 노드도 사이트를 실행하지 않습니다., en: Neither node runs the site.}
    diagnosis: {ko: 노드 사이의 통신을 복구하고 클러스터를 시작합니다., en: 'Let the nodes reach each other, and start the cluster.'}
    command: &start {machine: node1, type: pcs cluster start --all --wait=120}
  - goal: rejoin
    each: *nodes
    when: machines.$node.running && !(allows('$node', '192.168.90.110', 2224) && 'high-availability' in machines.$node.firewall.permanent)
    nudge: {ko: 'ping은 되는데 corosync는 연결되지 않습니다. $node에서 firewall-cmd --list-all을 확인합니다.', en: "ping works, but corosync doesn't connect. Check firewall-cmd --list-all on $node."}
    diagnosis: {ko: $node의 방화벽에서 high-availability 서비스가 빠졌습니다., en: The firewall of $node has lost the service high-availability.}
    command: {machine: $node, type: firewall-cmd --permanent --add-service=high-availability && firewall-cmd --reload}
  - goal: rejoin
    each: *nodes
    when: '!machines.$node.running && !machines.$node.booting'
    nudge: {ko: 호스트에서 virsh list --all을 확인합니다., en: Check virsh list --all on the host.}
    diagnosis: {ko: $node의 전원이 꺼져 있습니다., en: $node is powered off.}
    command: {machine: host, type: virsh start $node}
  - goal: rejoin
    when: "['node1', 'node2'].exists(n, machines[n].running && !machines[n].units.pacemaker.active)"
    nudge: {ko: 두 노드에서 pcs status를 확인합니다., en: Check pcs status on both nodes.}
    diagnosis: {ko: 이제 서로 통신할 수 있으므로 클러스터를 시작해도 안전합니다., en: 'Now that the nodes can reach each other, it is safe to start the cluster.'}
    command: *start
  - goal: rejoin
    nudge: {ko: 구성도에서 두 노드의 상태를 확인합니다., en: Check both nodes in the topology.}
    diagnosis: {ko: 재부팅 중이거나 합류 중인 노드가 있으면 끝날 때까지 기다립니다., en: 'If a node is rebooting or joining, wait until it has finished.'}
    command: {machine: host, type: sleep 12}
  - goal: prevent
    when: reached('contain') && size(machines.node1.cluster.online) == 2 && !['node1', 'node2'].all(n, 'wait_for_all' in machines[n].cluster.quorumOptions)
    nudge: {ko: pcs quorum config를 man votequorum과 비교합니다., en: Compare pcs quorum config with man votequorum.}
    diagnosis:
      ko: wait_for_all이 꺼져 있어 부팅한 노드가 혼자 쿼럼을 얻으며, 바꾸려면 클러스터를 중지해야 합니다.
      en: Without wait_for_all a booting node gains quorum alone, and changing that needs a stopped cluster.
    command: {machine: node1, type: pcs cluster stop --all; pcs quorum update wait_for_all=1; pcs cluster start --all --wait=120}
  - goal: unattended
    each: *nodes
    when: reached('contain') && size(machines.node1.cluster.online) == 2 && !machines.$node.units.pacemaker.enabled
    nudge: {ko: $node에서 pcs status의 Daemon Status를 확인합니다., en: Check Daemon Status in pcs status on $node.}
    diagnosis: {ko: 루프를 끊으려고 껐던 자동 시작을 되돌립니다., en: Take back the measure with which you broke the loop.}
    command: {machine: $node, type: pcs cluster enable}

  - goal: once
    nudge:
      ko: 노드가 끊겨 있는 동안 펜싱이나 startup-fencing을 끈 적이 있습니까?
      en: Was fencing or startup-fencing off while the nodes were apart?
    diagnosis:
      ko: 이 목표는 한 번 어기면 고칠 수 없으므로, 어기기 전으로 되돌려야 합니다.
      en: Once this goal is broken, only going back to before that moment restores it.
    command: {machine: node1, type: pcs status}
  - goal: [split, power, weaknesses]
    when: same(option('startup-fencing'), 'false')
    nudge: {ko: pcs property 출력을 확인합니다., en: Check pcs property.}
    diagnosis:
      ko: startup-fencing이 꺼져 있으면 보이지 않는 노드를 꺼진 것으로 가정합니다.
      en: Without startup-fencing, an unseen node is assumed to be off.
    command: {machine: node1, type: pcs property set startup-fencing=true}
  - goal: [power, weaknesses]
    when: "'auto_tie_breaker' in machines.node1.cluster.quorumOptions"
    nudge: {ko: pcs quorum config 출력을 확인합니다., en: Check pcs quorum config.}
    diagnosis:
      ko: auto_tie_breaker를 쓰면 node1이 죽을 때 node2도 쿼럼을 잃습니다.
      en: With auto_tie_breaker, node2 loses quorum when node1 dies.
    command:
      machine: node1
      type: |-
        pcs cluster stop --all
        pcs quorum update auto_tie_breaker=0 wait_for_all=1
        pcs cluster start --all --wait=120
  - goal: [split, power]
    nudge: {ko: 혼자 남은 노드와 혼자 부팅한 노드는 각각 쿼럼을 갖습니까?, en: "Does a lone survivor have quorum, and a node that boots alone?"}
    diagnosis:
      ko: two_node로 살아남은 노드는 계속하고, wait_for_all로 부팅한 노드는 기다려야 합니다.
      en: two_node must let the survivor go on, and wait_for_all must make the other wait.
    command: {machine: node1, type: pcs quorum status}

exam:
  - id: split
    title: {ko: 노드 사이의 링크가 다시 끊어집니다., en: The link between the nodes fails again.}
    weight: 2
    expect: [{survives: [split], text: {ko: 한 노드만 한 번 펜싱되고 사이트는 계속 동작합니다., en: 'One node is fenced once, and the site goes on.'}}]

promises:
  - id: power
    served: web
    oneHolder: web
    under: [power-off, restart]

symptoms:
  - {at: start, machine: node2, run: pcs quorum config, shows: 'wait_for_all: 0'}
  - {at: start, machine: node2, run: corosync-cfgtool -s, shows: disconnected}
