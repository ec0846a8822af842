# Two clusters that know of each other, and what that does not do.
id: dr
format: 2
exercise: ex09
title:
  ko: "DR: 복구 사이트"
  en: "DR: a recovery site"
world: ready
machines: [node1, node2, node3, node4, host]

goals:
  - id: clusters
    level: required
    text:
      ko: "node1과 node2, node3과 node4가 각각 하나의 클러스터로 동작합니다."
      en: "node1 and node2 run as one cluster, node3 and node4 as another."
    settling: '!idle'
    checks:
      - holds: "machines.node1.cluster.nodes == ['node1.example.com', 'node2.example.com'] && size(machines.node1.cluster.online) == 2"
        otherwise:
          ko: "node1과 node2만으로 이루어진 클러스터가 동작하지 않습니다."
          en: "No cluster of just node1 and node2 is online."
      - holds: "machines.node3.cluster.nodes == ['node3.example.com', 'node4.example.com'] && size(machines.node3.cluster.online) == 2"
        otherwise:
          ko: "node3과 node4만으로 이루어진 클러스터가 동작하지 않습니다."
          en: "No cluster of just node3 and node4 is online."

  - id: roles
    level: required
    text:
      ko: "네 노드 모두 역할을 압니다. node1과 node2는 Primary, node3과 node4는 Recovery입니다."
      en: "All four nodes know the roles: node1 and node2 are Primary, node3 and node4 Recovery."
    checks:
      - holds: "machines.node1.site.role != 'RECOVERY'"
        otherwise:
          ko: "역할이 뒤바뀌었습니다. 명령을 입력한 사이트가 Primary가 됩니다."
          en: "The roles are swapped: the site on which the command is typed becomes Primary."
      - holds: "['node1', 'node2', 'node3', 'node4'].map(n, machines[n].site.role) == ['PRIMARY', 'PRIMARY', 'RECOVERY', 'RECOVERY']"
        otherwise:
          ko: "DR 구성이 없는 노드가 있습니다."
          en: "A node has no disaster-recovery configuration."
      - probe:
          machine: node4
          run: "pcs dr config"
          shows: "Primary\\s+Nodes:\\s+node1\\S+\\s+node2"
        otherwise:
          ko: "복구 사이트가 주 사이트의 노드를 모릅니다."
          en: "The recovery site doesn't know the nodes of the primary one."

hints:
  - goal: clusters
    when: &power-if "['node1', 'node2', 'node3', 'node4'].exists(n, !machines[n].running && !machines[n].booting)"
    nudge: &power-look {ko: "그림에서 꺼진 머신을 찾습니다.", en: "Find the dark machine in the picture."}
    diagnosis: &power-why {ko: "전원을 켭니다.", en: "Switch it on."}
    command: &power {machine: host, type: "for vm in $(virsh list --name --inactive); do virsh start $vm; done"}
  - goal: clusters
    when: &apart-if "machines.node1.cluster.configured && machines.node1.cluster.nodes != ['node1.example.com', 'node2.example.com']"
    nudge: &apart-look {ko: "pcs status nodes에 어떤 노드가 나옵니까?", en: "Which nodes does pcs status nodes list?"}
    diagnosis: &apart-why {ko: "노드는 한 클러스터에만 속합니다. 이 클러스터를 없애고 둘로 다시 만듭니다.", en: "A node belongs to one cluster only. Destroy this one and make two."}
    command: &apart {machine: node1, type: "pcs cluster destroy --all"}
  - goal: clusters
    when: &setup-node1-if "!machines.node1.cluster.configured"
    nudge: &setup-look {ko: "각 사이트에서 pcs cluster status를 봅니다.", en: "Look at pcs cluster status on each site."}
    diagnosis: &setup-why {ko: "사이트마다 자기 클러스터가 필요합니다.", en: "Each site needs a cluster of its own."}
    command: &setup-node1 {machine: node1, type: "pcs host auth -u hacluster -p centos node1.example.com node2.example.com node3.example.com node4.example.com && pcs cluster setup PRsite node1.example.com node2.example.com --enable --start --wait=90"}
  - goal: clusters
    when: &start-node1-if "size(machines.node1.cluster.online) != 2"
    nudge: &start-look {ko: "두 노드가 모두 Online입니까?", en: "Are both nodes online?"}
    diagnosis: &start-why {ko: "클러스터가 구성되었지만 시작되지 않았습니다.", en: "The cluster is set up, but isn't started."}
    command: &start-node1 {machine: node1, type: "pcs cluster start --all --wait=90"}
  - goal: clusters
    when: &setup-node3-if "!machines.node3.cluster.configured"
    nudge: *setup-look
    diagnosis: *setup-why
    command: &setup-node3 {machine: node3, type: "pcs host auth -u hacluster -p centos node1.example.com node2.example.com node3.example.com node4.example.com && pcs cluster setup DRsite node3.example.com node4.example.com --enable --start --wait=90"}
  - goal: clusters
    when: &start-node3-if "size(machines.node3.cluster.online) != 2"
    nudge: *start-look
    diagnosis: *start-why
    command: &start-node3 {machine: node3, type: "pcs cluster start --all --wait=90"}
  - {goal: roles, when: *power-if, nudge: *power-look, diagnosis: *power-why, command: *power}
  - {goal: roles, when: *apart-if, nudge: *apart-look, diagnosis: *apart-why, command: *apart}
  - {goal: roles, when: *setup-node1-if, nudge: *setup-look, diagnosis: *setup-why, command: *setup-node1}
  - {goal: roles, when: *start-node1-if, nudge: *start-look, diagnosis: *start-why, command: *start-node1}
  - {goal: roles, when: *setup-node3-if, nudge: *setup-look, diagnosis: *setup-why, command: *setup-node3}
  - {goal: roles, when: *start-node3-if, nudge: *start-look, diagnosis: *start-why, command: *start-node3}
  - goal: roles
    when: "machines.node1.site.role != ''"
    nudge: {ko: "pcs dr config가 무엇이라고 합니까?", en: "What does pcs dr config say?"}
    diagnosis: {ko: "역할은 고칠 수 없습니다. 구성을 지우고 다시 만듭니다.", en: "Roles can't be edited. Remove the configuration and make it again."}
    command: {machine: node1, type: "pcs dr destroy"}
  - goal: roles
    nudge: {ko: "pcs dr config가 무엇이라고 합니까?", en: "What does pcs dr config say?"}
    diagnosis: {ko: "주 사이트에서 복구 사이트의 노드 하나를 지정합니다.", en: "On the primary site, name one node of the recovery site."}
    command: {machine: node1, type: "pcs host auth -u hacluster -p centos node3.example.com node4.example.com && pcs dr set-recovery-site node3.example.com"}

exam:
  - id: site-lost
    title:
      ko: "주 사이트의 전원이 모두 꺼집니다."
      en: "The primary site loses its power."
    do: [{powerOff: node1}, {powerOff: node2}, {wait: 60}]
    expect:
      - within: 10
        holds: "machines.node3.cluster.quorate && size(machines.node3.cluster.online) == 2"
        text:
          ko: "복구 클러스터는 그대로 Online입니다."
          en: "The recovery cluster stays online."
      - within: 10
        holds: "machines.node3.site.role == 'RECOVERY'"
        text:
          ko: "역할은 저절로 바뀌지 않습니다."
          en: "Its role doesn't change by itself."

symptoms:
  - {at: end, machine: node1, run: "pcs dr status 2>&1", shows: "Unknown command"}
