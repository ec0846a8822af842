# Two clusters that know each other's role, and the limits of that.
id: dr
exercise: ex09
title:
  ko: 'DR: 복구 사이트'
  en: 'DR: a recovery site'
duration: 20
subject: cluster
difficulty: intermediate
world: ready
machines: [node1, node2, node3, node4, host]

# The task asks for neither fencing nor a start at boot.
tolerated: [no-fence-device, not-fenceable, fencing-disabled, fence-race, manual-start]

goals:
  - id: clusters
    text:
      ko: node1과 node2, node3과 node4가 각각 하나의 클러스터로 동작합니다.
      en: node1 and node2 run as one cluster, and node3 and node4 as another.
    settling: '!idle'
    checks:
      - holds: size(machines.node1.cluster.nodes) == 2 && machines.node1.cluster.nodes[1].startsWith('node2')
        otherwise: {ko: node1과 node2로만 구성된 클러스터가 없습니다., en: There is no cluster of just node1 and node2.}
      - holds: size(machines.node3.cluster.nodes) == 2 && machines.node3.cluster.nodes[1].startsWith('node4')
        otherwise: {ko: node3과 node4로만 구성된 클러스터가 없습니다., en: There is no cluster of just node3 and node4.}
      - holds: >-
          machines.node1.cluster.name == 'PRsite' && machines.node3.cluster.name == 'DRsite'
        otherwise: {ko: 'node1의 클러스터 이름은 PRsite, node3의 클러스터 이름은 DRsite여야 합니다.', en: 'The cluster of node1 must be named PRsite, and that of node3 DRsite.'}
      - each: [node1, node2, node3, node4]
        holds: machines.$node.running && machines.$node.cluster.quorate && machines.$node.cluster.online.exists(name, name.startsWith('$node'))
        otherwise: {ko: $node 노드가 온라인이 아닙니다., en: $node is not online.}

  - id: roles
    text:
      ko: 네 노드 모두에 역할이 설정되어 있습니다. node1과 node2는 Primary, node3과 node4는 Recovery입니다.
      en: 'All four nodes know their role: node1 and node2 are Primary, and node3 and node4 are Recovery.'
    checks:
      - each: [node1, node2, node3, node4]
        holds: machines.$node.site.role != ''
        otherwise: {ko: $node에 재해 복구 설정이 없습니다., en: $node has no disaster recovery configuration.}
      - each: [node1, node2]
        holds: machines.$node.site.role == 'PRIMARY'
        otherwise: {ko: $node의 역할이 Primary가 아닙니다. 명령을 실행한 사이트가 Primary가 됩니다., en: $node is not Primary. The site where you run the command becomes Primary.}
      - each: [node3, node4]
        holds: machines.$node.site.role == 'RECOVERY'
        otherwise: {ko: $node의 역할이 Recovery가 아닙니다., en: $node is not Recovery.}
      - probe: {machine: node4, run: pcs dr config, shows: 'Primary\s+Nodes:\s+node[12]\S*\s+node[12]'}
        otherwise: {ko: 복구 사이트에 주 사이트의 노드가 등록되어 있지 않습니다., en: The recovery site does not list the nodes of the primary site.}

hints:
  - goal: clusters
    each: [node1, node3]
    when: >-
      machines.$node.running && machines.$node.cluster.configured && machines.$node.cluster.name != {'node1': 'PRsite', 'node3': 'DRsite'}['$node']
    nudge: {ko: $node에서 pcs cluster config의 클러스터 이름을 확인합니다., en: Check the cluster name in pcs cluster config on $node.}
    diagnosis: {ko: 클러스터 이름이 과제와 다릅니다. 삭제하고 다시 만듭니다., en: 'The name is not the one in the task. Destroy the cluster, then create it again.'}
    command:
      machine: $node
      type: >-
        pcs cluster destroy --all
  - goal: clusters
    each: [node1, node2, node3, node4]
    when: "!machines.$node.running && !machines.$node.booting"
    nudge: {ko: 구성도에서 꺼진 머신을 찾습니다., en: Look for a machine that is powered off in the topology.}
    diagnosis: {ko: $node의 전원을 켭니다., en: Power on $node.}
    command: {machine: host, type: virsh start $node}
  - goal: clusters
    each: [node1, node2, node3, node4]
    when: >-
      machines.$node.cluster.configured && !(size(machines.$node.cluster.nodes) == 2
      && [['node1', 'node2'], ['node3', 'node4']].exists(site, site.all(n, machines.$node.cluster.nodes.exists(name, name.startsWith(n)))))
    nudge: {ko: $node에서 pcs cluster config에 어떤 노드가 나옵니까?, en: Which nodes does pcs cluster config list on $node?}
    diagnosis: {ko: 노드는 하나의 클러스터에만 속할 수 있습니다. 이 클러스터를 삭제하고 사이트별로 다시 만듭니다., en: 'A node can belong to only one cluster. Destroy this one, then create one for each site.'}
    command: {machine: $node, type: pcs cluster destroy --all}
  - goal: clusters
    when: "!machines.node1.cluster.configured"
    nudge: &setup-look {ko: 각 사이트에서 pcs cluster status를 확인합니다., en: Check pcs cluster status at each site.}
    diagnosis: &setup-why {ko: 사이트마다 별도의 클러스터가 필요합니다., en: Each site needs its own cluster.}
    command:
      machine: node1
      type: |-
        pcs host auth -u hacluster -p centos node1.example.com node2.example.com node3.example.com node4.example.com &&
        pcs cluster setup PRsite node1.example.com node2.example.com --enable --start --wait=90
  - goal: clusters
    when: "!machines.node3.cluster.configured"
    nudge: *setup-look
    diagnosis: *setup-why
    command:
      machine: node3
      type: |-
        pcs host auth -u hacluster -p centos node1.example.com node2.example.com node3.example.com node4.example.com &&
        pcs cluster setup DRsite node3.example.com node4.example.com --enable --start --wait=90
  - goal: clusters
    each: [node1, node2, node3, node4]
    when: "!machines.$node.units.pacemaker.active"
    nudge: *setup-look
    diagnosis: {ko: $node에서 클러스터가 시작되지 않았습니다., en: The cluster is not started on $node.}
    command: {machine: $node, type: pcs cluster start --all --wait=90}
  - goal: roles
    each: [node1, node2]
    when: machines.$node.site.role != ''
    nudge: &config {ko: pcs dr config를 확인합니다., en: Check pcs dr config.}
    diagnosis:
      ko: 역할은 수정할 수 없으므로, 설정을 지우고 다시 만듭니다.
      en: Roles can't be edited, so remove the configuration and create it again.
    command: {machine: $node, type: pcs host auth -u hacluster -p centos node3.example.com node4.example.com && pcs dr destroy}
  - goal: roles
    nudge: *config
    diagnosis: {ko: 주 사이트에서 복구 사이트의 노드 하나를 지정합니다., en: 'On the primary site, name one node of the recovery site.'}
    command: {machine: node1, type: pcs host auth -u hacluster -p centos node3.example.com node4.example.com && pcs dr set-recovery-site node3.example.com}

  - goal: site-lost
    nudge: {ko: 복구 사이트는 주 사이트 없이도 쿼럼을 유지합니까?, en: Does the recovery site keep quorum without the primary one?}
    diagnosis:
      ko: node3과 node4는 자기들의 표만으로 쿼럼을 갖는 별도의 클러스터여야 합니다.
      en: node3 and node4 must be a cluster of their own, which needs no vote from elsewhere.
    command: {machine: node3, type: pcs quorum status}

exam:
  - id: site-lost
    title: {ko: 주 사이트 전체의 전원이 꺼집니다., en: The whole primary site loses power.}
    weight: 1
    do: [{powerOff: node1}, {powerOff: node2}, {wait: 60}]
    expect:
      - within: 10
        holds: machines.node3.cluster.quorate && size(machines.node3.cluster.online) == 2
        text: {ko: 복구 클러스터는 온라인 상태를 유지합니다., en: The recovery cluster stays online.}
      - within: 10
        holds: machines.node3.site.role == 'RECOVERY'
        text: {ko: 역할은 자동으로 바뀌지 않습니다., en: Its role does not change automatically.}

symptoms:
  - {at: end, machine: node1, run: pcs --version; pcs dr status 2>&1, shows: '^0\.11[\s\S]*Unknown command|^0\.12[\s\S]*Recovery site'}
