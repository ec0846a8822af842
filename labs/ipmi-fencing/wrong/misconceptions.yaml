- when: >-
    fenceDevices('node1').exists(d, d.ip == '10.0.0.12') && fenceDevices('node2').exists(d, d.ip == '10.0.0.11')
    && fenceDevices('node1').all(a, fenceDevices('node2').all(b, a.id != b.id))
  ko: >-
    장치는 어느 주소로든 시작되므로 둘 다 맞아 보입니다.
    그러나 그것은 어떤 BMC가 응답한다는 뜻일 뿐이며, 지금 장치들은 엉뚱한 서버의 전원을 끊습니다.
    장치마다 펜싱할 노드와 그 노드의 BMC를 짝지어야 합니다. 어느 BMC가 어느 노드의 것인지는 시험해 보면 알 수 있습니다.
  en: >-
    A device starts with either address, so both look right.
    But that only shows that some BMC answers: each of these cuts the power of the wrong server.
    A device must pair the node to be fenced with that node's own BMC, and an experiment shows which that is.
  explains: [fence, hang-node1, split]
  attempts:
    - from: wrong/inventory.sh

- when: >-
    fenceDevices('node1').exists(a, fenceDevices('node2').exists(b, a.id == b.id && a.ip != ''))
    && size(resources('stonith')) == 1 && resources('stonith').all(d, has(d.parameters.pcmk_host_list))
  ko: >-
    하이퍼바이저에서는 장치 하나로 두 노드를 펜싱하므로 여기서도 될 것 같습니다.
    그러나 BMC는 펜싱 대상이 어느 노드든 자기 서버의 전원만 끊습니다.
    노드마다 장치가 따로 필요합니다.
  en: >-
    One device for both nodes works with a hypervisor, so it seems right here too.
    But a BMC switches only its own server, whichever node is to be fenced.
    Each node needs a device of its own.
  explains: [fence, hang-node1, split]
  attempts:
    - without: bmc-node2
      replace:
        pcmk_host_list=node1: pcmk_host_list=node1,node2

- common: devices-unused
  explains: [fence]
  attempts:
    - without: stonith-enabled

- common: equal-delays
  explains: [split, weaknesses]
  attempts:
    - append: node1# pcs stonith update bmc-node2 pcmk_delay_base=5s

- common: no-delay
  explains: [split, weaknesses]
  attempts:
    - from: wrong/no-delay.sh
