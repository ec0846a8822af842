id: repair
title:
  ko: 사라진 노드 찾기
  en: Find the missing node
world: ready
machines: [node1, host]

variables:
  victim: {oneOf: [node2, node3]}

faults:
  - powerOff: '{{victim}}'
  - wait: 30

goals:
  - id: which
    text: {ko: 어느 노드가 사라졌습니까?, en: Which node went missing?}
    choices: [node1, node2, node3]
    checks:
      - answer: "'{{victim}}'"
        otherwise: {ko: 클러스터의 상태를 봅니다., en: The cluster's status tells.}
  - id: back
    text: {ko: 세 노드가 모두 온라인입니다., en: All three nodes are online.}
    settling: machines.{{victim}}.booting || machines.{{victim}}.running && double(now) - double(machines.{{victim}}.bootedAt) < 90.0
    checks:
      - holds: size(machines.node1.cluster.online) == 3
        otherwise: {ko: 오프라인인 노드가 있습니다., en: A node is offline.}

hints:
  - goal: which
    nudge: {ko: pcs status를 봅니다., en: Look at pcs status.}
    diagnosis: {ko: OFFLINE으로 나온 노드입니다., en: It is the one listed as OFFLINE.}
    command: {machine: node1, type: 'lab answer which {{victim}}'}
  - goal: back
    nudge: {ko: host에서 virsh list --all을 봅니다., en: Look at virsh list --all on host.}
    diagnosis: {ko: 머신이 꺼져 있습니다., en: The machine is switched off.}
    command: {machine: host, type: 'virsh start {{victim}}'}
