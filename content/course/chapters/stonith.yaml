after: web
text:
  - ko: 실제 서버에는 보통 노드마다 `fence_ipmilan` 장치를 하나씩 둡니다. 여기에는 그런 BMC가 없으므로 `-f`로 CIB의 사본에서 연습합니다.
    en: Real servers usually get one `fence_ipmilan` device each. There is no such BMC here, so practise on a copy of the
      CIB, with `-f`.
  - type: |
      node1# dnf --enablerepo=highavailability -y install fence-agents-ipmilan; pcs stonith describe fence_ipmilan
      node1# pcs cluster cib stonith_cfg; pcs -f stonith_cfg stonith create ipmi-node1 fence_ipmilan pcmk_host_list=node1 ip=10.0.0.1 username=admin password=secret lanplus=1
      node1# pcs -f stonith_cfg stonith config
  - ko: 이 클러스터의 장치 kvm은 하이퍼바이저에 시켜 실제로 전원을 껐다 켭니다. enable하지 않은 노드는 부팅한 뒤 직접 합류시킵니다.
    en: This cluster's device, kvm, has the hypervisor really cycle the power. A node that isn't enabled must be brought
      back by hand after its boot.
  - type: |
      node1# stonith_admin --reboot node2
      node1# sleep 40; pcs cluster start node2 --wait; pcs stonith history
explainers:
  - id: reasons
    title: {ko: 언제 펜싱하는가, en: What gets a node fenced}
    after: web
    story:
      ko: 세 노드 중 node1이 web을 실행합니다.
      en: Of three nodes, node1 runs web.
    knob: {ko: node1에서 일어나는 일, en: What happens on node1}
    play: |
      node1# {{knob}}
      wait# 30
    question:
      ko: 어느 노드가 펜싱됩니까?
      en: Which nodes are fenced?
    gauge: {kind: fenced, nodes: 3}
    settings:
      - value: pcs cluster stop
        gives: ""
        because:
          ko: 리소스를 멈추고 인사한 뒤 떠났으니 의심할 것이 없습니다.
          en: It stopped its resources and said goodbye. Nothing is in doubt.
      - value: pkill -9 corosync
        gives: node1
        because:
          ko: 말없이 사라졌고 web은 아직 돌고 있을지 모릅니다.
          en: It vanished without a word, and web may still be running there.
      - value: ip link set eth1 down
        gives: node1
        because:
          ko: 양쪽 다 상대를 잃지만 정족수가 있는 쪽만 펜싱할 수 있습니다.
          en: Each side loses the other, but only the one with quorum may fence.
