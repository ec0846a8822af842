# A newcomer's first minute: prepared machines become a cluster, and it survives a pulled plug.
# This lab is the first download, so it uses only conditions, which need no further code.
id: first-cluster
title:
  ko: 1분 만에 첫 클러스터
  en: Your first cluster in a minute
duration: 5
difficulty: beginner
world: ready
machines: [node1, node2, node3, host]

# This cluster has no fence device.
tolerated: [fencing-disabled]

goals:
  - id: together
    text:
      ko: node1, node2, node3이 하나의 클러스터를 이루고 모두 Online이 됩니다.
      en: node1, node2 and node3 form one cluster and come online.
    # Pulling the plug must not take this goal back. The exam checks that the node returns.
    latched: true
    settling: >-
      ['node1', 'node2', 'node3'].exists(n, machines[n].booting || machines[n].running && !machines[n].units.pcsd.active) || ['node1', 'node2', 'node3'].all(n,
      machines[n].running && machines[n].cluster.configured && (machines[n].units.corosync.enabled || machines[n].cluster.running))
    checks:
      - each: &nodes [node1, node2, node3]
        holds: machines.$node.running
        otherwise: {ko: $node 머신이 꺼져 있습니다., en: $node is powered off.}
      - holds: machines.node1.cluster.configured
        otherwise: {ko: 아직 클러스터가 없습니다., en: There is no cluster yet.}
      - each: *nodes
        holds: machines.node1.cluster.quorate && machines.node1.cluster.online.exists(name, name.startsWith('$node'))
        otherwise: {ko: $node 노드가 아직 Online이 아닙니다., en: $node is not online yet.}

  - id: address
    text:
      ko: 클러스터가 가상 IP 192.168.90.200을 관리합니다.
      en: The cluster manages the virtual IP 192.168.90.200.
    # A node that has just been powered on is still rejoining.
    settling: >-
      !idle || ['node1', 'node2', 'node3'].exists(n, machines[n].booting
      || machines[n].running && machines[n].cluster.configured && size(machines[n].cluster.online) < 3 && double(now) < double(machines[n].bootedAt) + 90.0)
    checks:
      - holds: size(resources('ocf ip=192.168.90.200')) > 0
        otherwise: {ko: 이 주소를 관리하는 리소스가 아직 없습니다., en: No resource manages this address yet.}
      # The cluster still manages the address while it fails over, in the next step, from a node that has lost power.
      - holds: >-
          ['node1', 'node2', 'node3'].exists(n, machines[n].running && '192.168.90.200' in machines[n].addresses.eth1)
          || !reached('survived') && ['node1', 'node2', 'node3'].exists(lost, !machines[lost].running && ['node1', 'node2', 'node3'].exists(n, machines[n].cluster.quorate
          && cib(n, "//node_state[starts-with(@uname, '" + lost + "')]//lrm_resource[starts-with(@type, 'IPaddr')]/lrm_rsc_op[@operation='start' and @rc-code='0']")))
        otherwise: {ko: 이 주소를 가진 노드가 아직 없습니다., en: No node has the address yet.}

  - id: survived
    text:
      ko: 가상 IP를 가진 노드의 전원을 끊으면 다른 노드가 주소를 넘겨받습니다.
      en: The node with the virtual IP loses power, and another node takes over the address.
    latched: true
    settling: >-
      ['node1', 'node2', 'node3'].exists(n, machines[n].booting
      || machines[n].running && machines[n].cluster.configured && size(machines[n].cluster.online) < 3 && double(now) < double(machines[n].bootedAt) + 90.0)
      || ['node1', 'node2', 'node3'].exists(lost, !machines[lost].running && ['node1', 'node2', 'node3'].exists(n, machines[n].cluster.quorate
      && cib(n, "//node_state[starts-with(@uname, '" + lost + "')]//lrm_resource[starts-with(@type, 'IPaddr')]/lrm_rsc_op[@operation='start' and @rc-code='0']")))
    checks:
      - holds: "['node1', 'node2', 'node3'].exists(n, !machines[n].running)"
        otherwise: {ko: 세 노드가 모두 켜져 있습니다. 가상 IP를 가진 노드의 전원만 끊으십시오., en: All three nodes are on. Cut only the power of the node that has the virtual IP.}
      - holds: size(['node1', 'node2', 'node3'].filter(n, machines[n].running)) == 2
        otherwise: {ko: 세 노드 중 두 대는 켜져 있어야 쿼럼이 유지됩니다., en: Two of the three nodes must stay up to keep quorum.}
      - holds: "['node1', 'node2', 'node3'].exists(n, machines[n].running && machines[n].cluster.quorate)"
        otherwise: {ko: 켜져 있는 두 노드에 쿼럼이 없습니다. 두 노드 모두에서 클러스터가 시작되었는지 pcs status로 확인하십시오., en: The two nodes that are on have no quorum. Check with pcs status that the cluster is started on both.}
      # The survivors' CIB keeps the history of a lost node until it returns, so it tells what that node was running.
      - holds: >-
          ['node1', 'node2', 'node3'].exists(lost, !machines[lost].running && ['node1', 'node2', 'node3'].exists(n, machines[n].cluster.quorate
          && cib(n, "//node_state[starts-with(@uname, '" + lost + "')]//lrm_resource[starts-with(@type, 'IPaddr')]/lrm_rsc_op[@operation='start' and @rc-code='0']")))
        otherwise: {ko: 가상 IP를 가진 채 꺼진 노드가 없습니다. 꺼진 노드를 켠 뒤 주소를 가진 노드의 전원을 끊으십시오. 정상 종료하면 주소를 먼저 넘겨주므로 인정되지 않습니다., en: 'No node lost power while it had the virtual IP. Power the node on, then cut the power of the one that has the address. A shutdown does not count, because it hands the address over first.'}
      - holds: "['node1', 'node2', 'node3'].exists(n, machines[n].running && machines[n].cluster.quorate && '192.168.90.200' in machines[n].addresses.eth1)"
        otherwise: {ko: 주소가 아직 다른 노드로 옮겨지지 않았습니다., en: The address has not moved to another node yet.}

  - id: back
    text:
      ko: 전원을 다시 켠 노드가 스스로 클러스터에 합류합니다.
      en: The node is powered on again, and rejoins the cluster on its own.
    settling: >-
      reached('survived') && ['node1', 'node2', 'node3'].exists(n, machines[n].booting
      || machines[n].running && machines[n].units.pacemaker.enabled && double(now) < double(machines[n].bootedAt) + 90.0)
    checks:
      - holds: reached('survived')
        otherwise: {ko: 앞의 목표를 먼저 달성합니다., en: The previous goal comes first.}
      - each: *nodes
        holds: machines.$node.running || machines.$node.booting
        otherwise: {ko: $node의 전원이 아직 꺼져 있습니다., en: $node is still powered off.}
      - each: *nodes
        holds: machines.$node.units.pacemaker.enabled
        otherwise: {ko: $node에서 부팅할 때 클러스터가 시작되지 않습니다., en: The cluster does not start at boot on $node.}
      - each: *nodes
        holds: machines.$node.cluster.quorate && machines.$node.cluster.online.exists(name, name.startsWith('$node'))
        otherwise: {ko: $node 노드가 아직 온라인이 아닙니다., en: $node is not online yet.}

hints:
  - goal: together
    each: *nodes
    when: &off "!machines.$node.running && !machines.$node.booting"
    nudge: &off-look {ko: 구성도에서 꺼진 머신을 찾습니다., en: Look for a machine that is powered off in the topology.}
    diagnosis: &off-why {ko: $node의 전원을 켭니다. 구성도의 전원 버튼을 눌러도 됩니다., en: Power on $node. You can also use its power button in the topology.}
    command: &power-on {machine: host, type: virsh start $node}
  - goal: together
    when: machines.node1.cluster.configured && !['node1', 'node2', 'node3'].all(n, machines.node1.cluster.nodes.exists(name, name.startsWith(n)))
    nudge: {ko: pcs status에 어떤 노드가 나옵니까?, en: Which nodes does pcs status list?}
    diagnosis: {ko: 클러스터에 빠진 노드가 있습니다. 클러스터를 삭제하고 다시 만듭니다., en: A node is missing from the cluster. Destroy the cluster and create it again.}
    command: {machine: node1, type: pcs cluster destroy --all}
  - goal: together
    when: "!machines.node1.cluster.configured && (machines.node2.cluster.configured || machines.node3.cluster.configured)"
    nudge: {ko: 다른 노드에는 클러스터 설정이 있는데 node1에는 없습니다., en: 'Another node has a cluster configuration, but node1 does not.'}
    diagnosis: {ko: pcs는 이전 설정이 남은 노드를 거부합니다. --force를 붙이면 덮어씁니다., en: pcs refuses nodes that have an old configuration. --force overwrites it.}
    command: {machine: node1, type: pcs cluster setup hello node1.example.com node2.example.com node3.example.com --enable --start --wait=90 --force}
  - goal: together
    when: "!machines.node1.cluster.configured"
    nudge: &setup-look {ko: 머신은 준비되어 있습니다. 명령 하나로 클러스터를 만들 수 있습니다., en: The machines are prepared. One command makes them a cluster.}
    diagnosis: &setup-why {ko: pcs cluster setup에 클러스터 이름과 노드를 지정합니다. --start를 붙이면 바로 시작됩니다., en: Give pcs cluster setup a name and the nodes. --start starts the cluster at once.}
    command: &create {machine: node1, type: pcs cluster setup hello node1.example.com node2.example.com node3.example.com --enable --start --wait=90}
  - goal: together
    nudge: &start-look {ko: pcs status를 확인합니다., en: Check pcs status.}
    diagnosis: &start-why {ko: 클러스터는 모든 노드에서 시작되어야 합니다., en: The cluster must be started on all nodes.}
    command: &start {machine: node1, type: pcs cluster start --all --wait=60 && pcs cluster enable --all}
  - {goal: address, each: *nodes, when: *off, nudge: *off-look, diagnosis: *off-why, command: *power-on}
  - {goal: address, when: '!machines.node1.cluster.configured', nudge: *setup-look, diagnosis: *setup-why, command: *create}
  - goal: address
    when: machines.node1.cluster.quorate && !property('stonith-enabled').matches('(?i)^(false|off|no|n|0)$') && size(resources('stonith')) == 0
    nudge: {ko: pcs status의 WARNINGS를 읽어 봅니다., en: Read the WARNINGS in pcs status.}
    diagnosis: {ko: 펜스 장치가 없으면 클러스터는 리소스를 시작하지 않습니다. 이 실습에서는 펜싱을 끕니다., en: 'Without a fence device, the cluster starts no resources. For this lab, disable fencing.'}
    command: {machine: node1, type: pcs property set stonith-enabled=false}
  - goal: address
    when: machines.node1.cluster.quorate && size(resources('IPaddr2')) == 0
    nudge: {ko: 클러스터에 아직 리소스가 없습니다., en: The cluster has nothing to manage yet.}
    diagnosis: {ko: 클러스터가 관리하는 대상을 리소스라고 합니다. 가상 IP에는 IPaddr2 에이전트를 사용합니다., en: What a cluster manages is called a resource. The IPaddr2 agent manages a virtual IP.}
    command: {machine: node1, type: pcs resource create address ocf:heartbeat:IPaddr2 ip=192.168.90.200}
  - goal: address
    when: machines.node1.cluster.quorate && size(resources('IPaddr2')) > 0 && size(resources('ocf ip=192.168.90.200')) == 0
    nudge: {ko: pcs resource config에서 ip 값을 확인합니다., en: Check the value of ip in pcs resource config.}
    diagnosis: {ko: 리소스의 주소가 192.168.90.200이 아닙니다., en: The resource's address is not 192.168.90.200.}
    command: {machine: node1, type: pcs resource update resource(IPaddr2) ip=192.168.90.200}
  - {goal: address, nudge: *start-look, diagnosis: *start-why, command: *start}
  - {goal: survived, each: *nodes, when: *off, nudge: *off-look, diagnosis: *off-why, command: *power-on}
  - goal: survived
    when: "['node1', 'node2', 'node3'].exists(n, machines[n].cluster.configured && machines[n].running && !machines[n].cluster.running)"
    nudge: *start-look
    diagnosis: *start-why
    command: *start
  - goal: survived
    each: *nodes
    when: runs('ocf ip=192.168.90.200') == '$node' && size(machines.$node.cluster.online) >= 3
    nudge: {ko: 가상 IP를 가진 노드의 전원을 끊습니다., en: Cut the power of the node that has the virtual IP.}
    diagnosis: {ko: '구성도에서 $node의 전원 버튼을 누르고 "전원 끊기"를 선택합니다. host에서 virsh destroy를 실행해도 됩니다.', en: 'In the topology, press the power button of $node and choose “Cut the power”. Running virsh destroy on host does the same.'}
    command: {machine: host, type: virsh destroy $node}
  - {goal: back, each: *nodes, when: *off, nudge: *off-look, diagnosis: *off-why, command: *power-on}
  - goal: back
    when: >-
      reached('survived') && ['node1', 'node2', 'node3'].exists(n, machines[n].running && !(machines[n].units.pacemaker.enabled && machines[n].units.pacemaker.active))
    nudge: *start-look
    diagnosis: {ko: 모든 노드에서 클러스터가 실행 중이고 부팅할 때도 시작되어야 합니다., en: 'The cluster must run on all nodes, and start at boot.'}
    command: *start

  - goal: [online, failover]
    each: [node1, node2, node3]
    when: machines.$node.cluster.configured && !machines.$node.units.pacemaker.enabled
    nudge: {ko: $node에서 pcs status의 Daemon Status를 확인합니다., en: Check Daemon Status in pcs status on $node.}
    diagnosis: {ko: $node에서는 부팅할 때 클러스터가 시작되지 않습니다., en: The cluster doesn't start at boot on $node.}
    command: {machine: $node, type: pcs cluster enable}
  - goal: [failover, weaknesses]
    when: cib('node1', "//rsc_location[@rsc][@node][starts-with(@score, '-')]")
    nudge: {ko: pcs constraint location --full 출력을 확인합니다., en: Check pcs constraint location --full.}
    diagnosis:
      ko: 음수 위치 점수가 있는 노드는 서비스를 넘겨받지 못할 수 있습니다.
      en: A negative location score can keep a node from taking the service over.
    command:
      machine: node1
      type: pcs constraint delete fact(cibValue('node1', "//rsc_location[@rsc][@node][starts-with(@score, '-')]", 'id'))
  - goal: online
    nudge: {ko: 다시 켠 노드에서 클러스터가 스스로 시작됩니까?, en: Does the cluster start by itself on a node that is powered on again?}
    diagnosis: {ko: "세 노드가 모두 켜져 있고, 부팅할 때 클러스터를 시작해야 합니다.", en: "All three nodes must be on, and start the cluster at boot."}
    command: {machine: node2, type: pcs status}
  - goal: failover
    nudge: {ko: 다른 노드가 넘겨받으려면 무엇이 필요합니까?, en: What does another node need in order to take over?}
    diagnosis:
      ko: 두 노드가 남아 쿼럼을 유지하고, 그 가운데 하나는 스탠바이나 금지 상태가 아니어야 합니다.
      en: Two nodes must remain for quorum, and one of them must be neither in standby nor banned.
    command: {machine: node2, type: pcs status --full}

exam:
  - id: online
    title: {ko: 전원을 다시 켠 노드가 복귀합니다., en: The node that was powered on again rejoins.}
    weight: 1
    expect:
      - within: 90
        holds: "['node1', 'node2', 'node3'].all(n, machines[n].running && machines[n].cluster.quorate && size(machines[n].cluster.online) >= 3)"
        text: {ko: 세 노드가 모두 켜져 있고 Online입니다., en: All three nodes are powered on and online.}
  - id: failover
    title: {ko: 가상 IP를 가진 노드의 전원이 꺼집니다., en: The node with the virtual IP loses power.}
    weight: 1
    # A node that has just been powered on needs the time to rejoin.
    do: [{wait: 60}, {powerOff: runs(ocf ip=192.168.90.200)}]
    expect:
      - within: 30
        holds: "['node1', 'node2', 'node3'].exists(n, machines[n].running && machines[n].cluster.quorate && '192.168.90.200' in machines[n].addresses.eth1)"
        text: {ko: 남은 두 노드 중 하나가 주소를 넘겨받습니다., en: One of the other two nodes takes over the address.}

symptoms:
  - {at: end, machine: host, run: ping -c 1 192.168.90.200, shows: ' 0% packet loss'}
  - {at: end, machine: node2, run: pcs status, shows: 'address.*Started node[23]'}
