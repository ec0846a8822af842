topic: quorum
area: quorum
bases: [web]
title:
  ko: 과반수의 노드가 중지되었습니다
  en: Most nodes are stopped
explanation:
  ko: 패치 작업을 하면서 {{b}}, {{c}} 두 노드의 클러스터를 함께 중지했습니다. 세 표 가운데 한 표만 남은 {{a}} 노드는 쿼럼을 잃고 리소스를 중지했습니다.
  en: >-
    The cluster was stopped on both {{b}} and {{c}} for patching. With one vote of three, {{a}} lost quorum and stopped its
    resources.
incident:
  symptom: down
  needs: [quorum, stop]
  do: |
    c# pcs cluster stop
    b# pcs cluster stop --force
  log: Quorum lost|non-primary component|no quorum
clues:
  - look: a# pcs status
    shows: partition WITHOUT quorum
  - look: a# corosync-quorumtool -s
    shows: Activity blocked
cure:
  - while: machines.{{a}}.cluster.running && !machines.{{b}}.cluster.running && !machines.{{c}}.cluster.running
    type: a# pcs cluster start --all --wait=120
wrong:
  expected-votes: a# pcs quorum expected-votes 1
