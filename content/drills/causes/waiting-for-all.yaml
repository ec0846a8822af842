topic: quorum
area: boot
bases: [pair, drbd]
title:
  ko: 정전 뒤 한 노드가 상대를 기다립니다
  en: After a power cut, one node waits for the other
explanation:
  ko: "{{b}} 노드는 부팅할 때 클러스터를 시작하지 않습니다. two_node는 wait_for_all을 켜므로, 정전 뒤의 {{a}} 노드는 상대를 한 번 볼 때까지 쿼럼을 얻지 못합니다."
  en: >-
    The cluster doesn't start at boot on {{b}}. two_node implies wait_for_all, so after a power cut {{a}} has no quorum until it
    has seen the other node once.
breaks: [boot]
change: b# pcs cluster disable
incident:
  symptom: down
  needs: [quorum, storage]
  do: |
    fault# {kind: power, machine: "{{a}}", action: reset}
    fault# {kind: power, machine: "{{b}}", action: reset}
  clues:
    - look: a# corosync-quorumtool -s
      shows: Activity blocked
  log: Waiting for all cluster members|without quorum|do not have quorum
clues:
  - look: b# systemctl is-enabled corosync pacemaker
    shows: disabled
cure:
  - while: "!machines.{{b}}.units.pacemaker.enabled"
    type: b# pcs cluster enable; pcs cluster start --wait=120
wrong:
  start-only: b# pcs cluster start --wait=120
