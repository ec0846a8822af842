- common: fencing-off
  explains: [device, fenced, service]
  attempts:
    - from: wrong/off.sh

- when: >-
    resources('stonith').exists(d, parameter(d.id, 'password') == 'centos') && size(resources('stonith')) == 1
    && !password('host', 'root', 'centos') && !same(option('stonith-enabled'), 'false')
    && (runs('web') != '' || cib('node1', "//node_state[starts-with(@uname, 'node3')][@expected='down']"))
  command: confirm
  ko: >-
    펜싱을 수동으로 확인하면 `web`이 복구되므로 문제가 끝난 것 같습니다.
    그러나 아직 살아 있는 노드를 꺼졌다고 확인하면 데이터가 손상될 수 있고, 장치는 여전히 로그인하지 못합니다.
    장치를 고치지 않으면 다음 장애 때도 똑같이 복구가 막힙니다.
  en: >-
    Confirming the fencing by hand lets `web` recover, so the trouble seems over.
    But confirming a node that still runs can corrupt data, and the device still can't log in.
    Repair it, or the next failure will block recovery in the same way.
  explains: [device, fenced, service]
  attempts:
    - from: wrong/confirm.sh

- when: >-
    size(fenceDevices('node3')) > 0 && size(fenceDevices('node1')) == 0 && size(fenceDevices('node2')) == 0
    && resources('stonith').all(d, d.parameters.all(p, !d.parameters[p].contains('node1')))
  ko: >-
    장애가 난 노드는 node3이므로 node3만 펜싱할 수 있으면 된다고 생각하기 쉽습니다.
    그러나 다음 장애는 어느 노드에서든 생기고, 펜싱할 수 없는 노드의 리소스는 복구되지 않습니다.
    세 노드 모두 펜싱할 수 있게 하십시오.
  en: >-
    node3 is the one that failed, so a device for node3 seems enough.
    But any node can fail next, and nothing is recovered from one that no device can fence.
    Cover all three.
  explains: [device]
  attempts:
    - from: wrong/only-node3.sh
