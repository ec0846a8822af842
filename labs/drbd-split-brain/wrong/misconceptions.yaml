- when: >-
    runs('fs') != '' && 'r0' in machines[runs('fs')].drbd.replicating && 'drbd0' in machines[runs('fs')].mounted
    && !file(runs('fs'), '/var/www/html/orders/1002').contains('ref 58213')
    && !file(runs('fs'), '/var/www/html/orders/1003').contains('ref 90477')
    && file(runs('fs'), '/var/www/html/orders/1001') != ''
    && ['node1', 'node2'].all(n, ['/root', '/tmp'].all(d, !files(n, d).contains('ref 58213')))
  command: '--discard-my-data'
  ko: >-
    사이트를 서비스 중인 사본을 남겨야 한다고 생각하기 쉽습니다.
    그러나 주문 1002와 1003은 node1의 사본에만 있었고, 버리는 쪽의 변경은 덮어쓰입니다.
    버릴 쪽의 주문은 미리 저장했다가 나중에 되돌려 놓아야 합니다.
  en: >-
    The copy that is serving the site looks like the one to keep.
    But only node1's had the orders 1002 and 1003, and a victim's own changes are overwritten.
    The victim's orders must be saved beforehand, and put back afterwards.
  explains: [recover, orders]
  attempts:
    - from: wrong/wrong-victim.sh

- when: >-
    reached('split') && runs('fs') != '' && 'r0' in machines[runs('fs')].drbd.replicating
    && 'drbd0' in machines[runs('fs')].mounted && file(runs('fs'), '/var/www/html/orders/1002').contains('ref 58213')
    && file(runs('fs'), '/var/www/html/orders/1004') == ''
    && ['node1', 'node2'].all(n, ['/root', '/tmp'].all(d, !files(n, d).contains('lamp for Park')))
  command: '--discard-my-data'
  ko: >-
    사본을 다시 연결하면 내용이 합쳐질 것 같습니다.
    그러나 DRBD는 블록을 한 방향으로만 복사하므로, 버린 쪽에만 있던 주문 1004는 이제 미러에 없습니다.
    버릴 쪽의 주문은 미리 저장했다가 나중에 되돌려 놓아야 합니다.
  en: >-
    Reconnecting the copies sounds like merging them.
    But DRBD copies blocks one way, so order 1004, which only the victim had, is no longer on the mirror.
    The victim's orders must be saved beforehand, and put back afterwards.
  explains: [recover]
  attempts:
    - without:
        - cp /var/www
        - sshpass

- common: drbd-discards
  explains: [prevent, cautious]
  attempts:
    - from: wrong/automatic-discard.sh

- common: drbd-two-primaries
  explains: [cautious]
  attempts:
    - replace:
        resource-only;: resource-only; allow-two-primaries yes;

- common: drbd-policy-alone
  explains: [prevent]
  attempts:
    - replace:
        '\n  handlers { fence-peer /usr/lib/drbd/crm-fence-peer.9.sh; unfence-peer /usr/lib/drbd/crm-unfence-peer.9.sh; }': ''

- common: drbd-handlers-alone
  explains: [prevent]
  attempts:
    - replace:
        '  net { fencing resource-only; }\n': ''

- common: drbd-no-unfence
  explains: [prevent, healed]
  attempts:
    - from: wrong/no-unfence.sh

- common: service-enabled
  when: "['node1', 'node2'].exists(n, machines[n].units.drbd.enabled)"
  explains: [cautious]
  attempts:
    - append: node1-2# systemctl enable drbd

- common: fencing-off
  explains: [fencing]
  attempts:
    - append: node1# pcs property set stonith-enabled=false
