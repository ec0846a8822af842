skill: drbd
minutes: 8
bases: [drbd]
title:
  ko: DRBD 스플릿 브레인 해소하기
  en: Resolve a DRBD split brain
hint:
  ko: 변경 내용을 버리는 쪽은 세컨더리여야 합니다. 그다음 양쪽을 다시 연결합니다.
  en: The side that gives up its changes must be secondary. Then both sides have to connect again.
explanation:
  ko: >-
    DRBD는 어느 사본이 옳은지 알 수 없습니다. 버릴 쪽을 세컨더리로 만들어 --discard-my-data로 연결하고, 남길 쪽도 다시 연결합니다.
    버릴 쪽이 서비스 중이면 먼저 서비스를 중지하거나 옮깁니다.
  en: >-
    DRBD can't know which copy is right. Make the losing side secondary and connect it with --discard-my-data, then connect the
    other. If the losing side runs the service, stop or move that first.
setup: |
  a# sync; pcs resource unmanage mirror-clone --monitor
  b# drbdadm disconnect {{lv}}; drbdadm primary --force {{lv}}; mount {{device}} /mnt; echo {{b}}-{{newPassword}} > /mnt/orders.txt; umount /mnt; drbdadm secondary {{lv}}
  a# echo {{a}}-{{record}} > {{directory}}/orders.txt; sync
  b# drbdadm connect {{lv}}; sleep 15; pcs resource manage mirror-clone --monitor
mayChange: ['file {{directory}}/orders.txt']

request:
  ko: >-
    DRBD 리소스 `{{lv}}`의 두 사본에 서로 다른 `orders.txt` 파일이 기록되어 복제가 멈췄습니다. 확인해 보니 {{right}}의 사본이
    옳습니다. 그 데이터로 복제를 재개하십시오.
  en: >-
    The two copies of the DRBD resource `{{lv}}` were each given a different `orders.txt`, and replication has stopped. The copy
    on {{right}} turns out to be the right one. Resume replication with its data.
checks:
  - each: nodes
    holds: "'{{lv}}' in machines.{{node}}.drbd.replicating"
    inEffect: true
    otherwise:
      ko: "{{node}} 노드가 복제하고 있지 않습니다."
      en: "{{node}} isn't replicating."
  - holds: file(runs('{{fs}}'), '{{directory}}/orders.txt') == '{{orders}}\n'
    otherwise:
      ko: 서비스의 orders.txt 파일이 {{right}}에 있던 것이 아닙니다.
      en: The service's orders.txt isn't the one that {{right}} had.
  - after: |
      a# pcs node standby $(crm_resource -Q --locate -r {{fs}})
      wait# 90
    holds: file(runs('{{fs}}'), '{{directory}}/orders.txt') == '{{orders}}\n'
    otherwise:
      ko: "다른 노드가 넘겨받은 뒤의 orders.txt 파일이 {{right}}에 있던 것이 아닙니다."
      en: "After a takeover, orders.txt isn't the one that {{right}} had."

requirements:
  - id: primary-is-right
    values: {right: ['{{a}}'], orders: ['{{a}}-{{record}}']}
    live: "'{{lv}}' in machines.{{a}}.drbd.replicating"
    solutions:
      - |
        b# drbdadm connect --discard-my-data {{lv}}
        a# drbdadm connect {{lv}}; sleep 30
      - |
        b# drbdadm invalidate {{lv}}; drbdadm connect --discard-my-data {{lv}}
        a# drbdadm adjust {{lv}}; sleep 60
    mistake: nodes# drbdadm connect {{lv}}

  - id: secondary-is-right
    values: {right: ['{{b}}'], orders: ['{{b}}-{{newPassword}}']}
    request:
      ko: 서비스를 잠시 중지해도 됩니다.
      en: You may stop the service for a while.
    solutions:
      - |
        a# pcs resource disable {{group}} --wait; pcs resource unmanage mirror-clone --monitor
        a# drbdadm secondary {{lv}}; drbdadm connect --discard-my-data {{lv}}
        b# drbdadm connect {{lv}}; sleep 30; pcs resource manage mirror-clone --monitor; pcs resource enable {{group}}
      - |
        a# pcs node standby --wait; pcs node unstandby --wait; drbdadm disconnect {{lv}}; drbdadm connect --discard-my-data {{lv}}
        b# drbdadm connect {{lv}}; sleep 30
    mistake: a# pcs node standby --wait; pcs node unstandby --wait
