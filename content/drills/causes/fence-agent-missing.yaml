topic: fencing
area: fence-path
bases: [pair, san, nfs]
title:
  ko: 한 노드에 펜스 에이전트가 없습니다
  en: A node lacks the fence agent
explanation:
  ko: 패키지를 정리하면서 {{b}}에서 fence-agents-virsh를 지웠습니다. 펜싱은 살아남은 노드가 실행하므로, {{b}} 노드는 {{a}} 노드를 펜싱할 수 없습니다.
  en: >-
    fence-agents-virsh was removed from {{b}} when packages were tidied up. Fencing is carried out by the surviving node, so {{b}}
    can't fence {{a}}.
breaks: [fencing]
change: b# dnf -y remove fence-agents-virsh
latent: true
incident:
  symptom: down
  bases: [pair]
  needs: [quorum, boot, takeover, storage]
  do: 'fault# {kind: power, machine: "{{a}}", action: freeze}'
  clues:
    - look: b# pcs status
      shows: "{{a}}: UNCLEAN"
  log: will be fenced|Operation .* targeting|giving up|not found|No such
clues:
  - look: b# rpm -q fence-agents-virsh
    shows: "[Nn]ot installed"
cure:
  - while: "!('fence-agents-virsh' in machines.{{b}}.packages)"
    type: b# dnf -y --enablerepo=highavailability install fence-agents-virsh; pcs resource cleanup
