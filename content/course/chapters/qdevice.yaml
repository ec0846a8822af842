after: quartet
text:
  - ko: 노드 수가 짝수면 반으로 갈릴 수 있습니다. **정족수 장치**는 클러스터 밖에서 한쪽에만 표를 줍니다. 바깥 머신에는 corosync-qnetd를, 모든 노드에는 corosync-qdevice를 설치합니다.
    en: An even number of nodes can fall into halves. A **quorum device** stands outside and gives its vote to just one
      side. That machine gets corosync-qnetd, and every node corosync-qdevice.
  - type: |
      qdevice# dnf -y --enablerepo=highavailability install corosync-qnetd; pcs qdevice setup model net --enable --start
      node1-4# dnf -y --enablerepo=highavailability install corosync-qdevice
      node1# pcs host auth -u hacluster -p centos qdevice; pcs quorum device add model net host=qdevice algorithm=ffsplit
  - ko: "`ffsplit`은 동점을 깨는 한 표입니다. `lms`는 노드 수보다 하나 적은 표를 가져 마지막 한 노드까지 살리지만, 그만큼 장치에 크게 의존합니다."
    en: "`ffsplit` is one vote to break a tie. `lms` has one vote fewer than there are nodes, enough to keep a last node
      going; all the more then depends on the device."
  - type: |
      node1# pcs quorum status; pcs quorum device status
      qdevice# pcs qdevice status net --full
explainers:
  - id: device
    title: {ko: 다섯 번째 표, en: The fifth vote}
    after: qnetd
    story:
      ko: 노드 넷과 ffsplit 장치가 있습니다.
      en: Four nodes have a device with ffsplit.
    knob: {ko: 전원을 잃는 머신, en: Machines that lose power}
    prepare: |
      node1# pcs quorum device add model net host=qdevice algorithm=ffsplit
    play: |
      host# for n in {{knob}}; do virsh destroy $n; done
      wait# 45
    question:
      ko: 마지막에 정족수를 가진 노드는 어느 것입니까?
      en: Which nodes have quorum at the end?
    gauge: {kind: quorate, nodes: 4}
    settings:
      - value: node3 node4
        gives: node1 node2
        because:
          ko: 두 표에 장치의 표를 더해 다섯 중 셋입니다.
          en: Two votes and the device's make three of five.
      - value: node3 node4 qdevice
        gives: ""
        because:
          ko: 장치가 노드 절반과 같은 전원을 쓰면 소용이 없습니다.
          en: A device that shares its power with half the nodes is of no use.
      - value: node4 qdevice
        gives: node1 node2 node3
        because:
          ko: 노드 셋은 장치 없이도 과반수입니다.
          en: Three nodes are a majority even without the device.
