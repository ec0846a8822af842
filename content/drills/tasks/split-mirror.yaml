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
    DRBD는 어느 사본이 옳은지 알 수 없습니다. 버릴 쪽에만 있는 데이터를 먼저 보관합니다. 그쪽의 연결을 끊고 세컨더리로 만들어
    --discard-my-data로 연결한 뒤, 남길 쪽도 다시 연결합니다. 버릴 쪽이 서비스 중이면 먼저 서비스를 중지하거나 옮깁니다.
  en: >-
    DRBD can't know which copy is right. First save what only the losing side has. Disconnect that side, make it secondary and
    connect it with --discard-my-data, then connect the other. If the losing side runs the service, stop or move that first.
source: DRBD 9 User's Guide, Manual split brain recovery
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
        b# drbdadm disconnect {{lv}} # Precaution: connect fails unless this side is StandAlone.
        b# mount -o ro {{device}} /mnt # Precaution: opens the copy that will be discarded.
        b# cp /mnt/orders.txt /root/orders.discarded # Precaution: saves its changes.
        b# umount /mnt # Precaution: that copy must not be in use.
        b# drbdadm connect --discard-my-data {{lv}}
        a# drbdadm disconnect {{lv}} # Precaution: connect fails unless this side is StandAlone.
        a# drbdadm connect {{lv}}
        wait# 30
      - |
        b# drbdadm disconnect {{lv}} # Precaution: connect fails unless this side is StandAlone.
        b# drbdadm connect --discard-my-data {{lv}}
        a# drbdadm adjust {{lv}}
        wait# 60
    mistake: nodes# drbdadm connect {{lv}}

  - id: secondary-is-right
    values: {right: ['{{b}}'], orders: ['{{b}}-{{newPassword}}']}
    request:
      ko: 서비스를 잠시 중지해도 됩니다.
      en: You may stop the service for a while.
    solutions:
      - |
        a# cp {{directory}}/orders.txt /root/orders.discarded # Precaution: saves the changes that will be discarded.
        a# pcs resource disable {{group}} --wait
        a# pcs resource unmanage mirror-clone --monitor # Precaution: the cluster must not promote this side again.
        a# drbdadm disconnect {{lv}} # Precaution: connect fails unless this side is StandAlone.
        a# drbdadm secondary {{lv}}
        a# drbdadm connect --discard-my-data {{lv}}
        b# drbdadm disconnect {{lv}} # Precaution: connect fails unless this side is StandAlone.
        b# drbdadm connect {{lv}}
        wait# 30
        b# pcs resource manage mirror-clone --monitor
        b# pcs resource enable {{group}}
      - |
        a# pcs node standby --wait
        a# pcs node unstandby --wait
        a# drbdadm disconnect {{lv}} # Precaution: connect fails unless this side is StandAlone.
        a# drbdadm connect --discard-my-data {{lv}}
        b# drbdadm connect {{lv}}
        wait# 30
    mistake: a# pcs node standby --wait; pcs node unstandby --wait
