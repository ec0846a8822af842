topic: iscsi
area: initiator
bases: [san]
title:
  ko: 스토리지 경로가 하나뿐입니다
  en: A node has only one storage path
explanation:
  ko: 스위치 작업 때 {{b}} 노드가 두 번째 포털에서 로그아웃하고 레코드를 지웠습니다. 멀티패스 장치는 그대로 동작하지만, 남은 경로가 끊어지면 I/O가 멈춥니다.
  en: >-
    For work on a switch, {{b}} logged out of the second portal and deleted its record. The multipath device still works, but I/O
    stops when the remaining path fails.
breaks: [storage]
change: b# iscsiadm -m node -p {{portal2}} --logout; iscsiadm -m node -p {{portal2}} -o delete
latent: true
clues:
  - look: b# multipath -ll
    shows: active ready
    lacks: active ready[^]*active ready
cure:
  - while: machines.{{b}}.running && size(machines.{{b}}.initiator.sessions) == 1
    type: b# iscsiadm -m discovery -t sendtargets -p {{portal2}} --login
