- when: >-
    fenceDevices('node1').exists(d, d.ip == '10.0.0.12') && fenceDevices('node2').exists(d, d.ip == '10.0.0.11')
  ko: >-
    장비 목록은 믿을 만해 보이고, 장치는 어느 주소로든 시작됩니다.
    그러나 그것은 어떤 BMC가 응답한다는 뜻일 뿐이며, 지금 장치들은 엉뚱한 서버의 전원을 끊습니다.
    어느 BMC가 어느 노드의 것인지 직접 시험해 보십시오.
  en: >-
    The inventory looks reliable, and a device starts with either address.
    But that only shows that some BMC answers: each of these cuts the power of the wrong server.
    Find out by experiment which BMC belongs to which node.
  explains: [fence, hang-node1, split]
  attempts:
    - from: wrong/inventory.sh

- when: >-
    fenceDevices('node1').exists(a, fenceDevices('node2').exists(b, a.id == b.id && a.ip != ''))
    && resources('stonith').all(d, has(d.parameters.pcmk_host_list))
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
