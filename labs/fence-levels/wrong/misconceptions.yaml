- when: >-
    ['node1', 'node2'].exists(n, size(fenceLevels(n)) > 0 && fenceDevices(n).exists(d, d.ip.startsWith('10.0.0.1')
    && d.id in fenceLevels(n)[0]) && (resources('stonith ip~10.0.0.21').exists(d, d.id in fenceLevels(n)[0])
    || resources('stonith ip~10.0.0.22').exists(d, d.id in fenceLevels(n)[0])))
  ko: >-
    한 레벨에 넣은 장치들은 서로를 대신해 줄 것 같습니다.
    그러나 레벨은 모든 장치가 성공해야 성공하므로, BMC가 죽으면 PDU가 있어도 실패합니다.
    대체 수단은 다음 레벨에 두십시오.
  en: >-
    The devices of one level look like alternatives.
    But a level succeeds only if all of them do, so a dead BMC fails the PDUs with it.
    Put a fallback on a later level.
  explains: [first, fallback, hang, only-a, only-b, power, weaknesses]
  attempts:
    - from: wrong/one-level.sh

- when: >-
    ['node1', 'node2'].exists(n, fenceLevels(n).exists(l, size(l) == 1
    && (resources('stonith ip~10.0.0.21').exists(d, d.id in l)
    || resources('stonith ip~10.0.0.22').exists(d, d.id in l))))
  ko: >-
    PDU 하나로도 전원을 끊을 수 있을 것 같습니다.
    그러나 서버는 다른 전원 공급 장치로 계속 실행되는데, 그 레벨은 성공을 보고합니다.
    두 PDU를 같은 레벨에 두어야 합니다.
  en: >-
    One PDU looks like a complete way to cut the power.
    But the server runs on through its other supply, while the level reports success.
    Both PDUs must be on the same level.
  explains: [fallback, hang, only-a, only-b, power, weaknesses]
  attempts:
    - from: wrong/level-for-each-pdu.sh

- when: >-
    ['node1', 'node2'].exists(n, size(fenceLevels(n)) > 0
    && resources('stonith ip~10.0.0.21').exists(d, d.id in fenceLevels(n)[0])
    && resources('stonith ip~10.0.0.22').exists(d, d.id in fenceLevels(n)[0]))
  ko: >-
    PDU는 BMC가 죽어도 작동하므로 먼저 쓰는 편이 나아 보입니다.
    그러나 PDU는 BMC의 전원까지 끊어 서버의 콘솔도 쓸 수 없게 됩니다.
    BMC를 먼저 시도하고 PDU는 대체 수단으로 두십시오.
  en: >-
    The PDUs work even when a BMC is dead, so trying them first seems best.
    But they cut the BMC's power too, and with it the server's console.
    Try the BMC first, and keep the PDUs as the fallback.
  explains: [first, fencing]
  attempts:
    - replace:
        add 1: add 3

- when: size(resources('fence_apc')) > 1 && ['node1', 'node2'].all(n, size(fenceLevels(n)) == 0)
  ko: >-
    장치가 많으면 그것만으로 펜싱이 더 확실해질 것 같습니다.
    그러나 레벨이 없으면 장치 하나만 성공해도 펜싱이 끝나는데, PDU 하나는 두 전원 중 하나만 끊습니다.
    어느 장치를 먼저 쓰고 어느 장치를 함께 쓸지 레벨로 정하십시오.
  en: >-
    More devices seem to make fencing surer by themselves.
    But without levels, any one that reports success ends the fencing, and one PDU cuts only one of two supplies.
    Say with levels which devices come first, and which act together.
  explains: [first, fallback]
  attempts:
    - from: wrong/no-levels.sh

- when: resources('fence_apc').exists(d, ['node1', 'node2'].exists(n, preference(n, d.id) <= -1000000))
  ko: >-
    위치 제약 조건은 펜스 장치를 어디서 감시할지만 정하는 것 같습니다.
    그러나 노드는 자신에게 금지된 장치로 펜싱하지 않으므로, 그 노드에서는 그 PDU가 든 레벨이 실패합니다.
    두 노드가 두 PDU를 모두 쓸 수 있게 하십시오.
  en: >-
    A location constraint seems to say only where a fence device is monitored.
    But a node never fences with a device that is banned from it, so that PDU's level fails there.
    Let both nodes use both PDUs.
  explains: [fallback, hang, only-a, only-b, power, weaknesses]
  attempts:
    - from: wrong/banned-pdu.sh
