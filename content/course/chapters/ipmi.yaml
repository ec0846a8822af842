after: vm-image
text:
  - ko: 서버에는 운영체제가 멈춰도 동작하는 작은 관리용 컴퓨터(**BMC**)가 있고, **IPMI**로 여기에 전원을 끄고 켜라고 시킵니다. 가상머신에서는 호스트의 VirtualBMC가 그 역할을 합니다. 뒤의
      장에 꼭 필요하지는 않지만 실제 펜싱은 대개 이렇게 합니다.
    en: A server has a small second computer, the **BMC**, which works even when the system hangs; **IPMI** tells it to
      switch the power. For virtual machines, VirtualBMC on the host plays that part. Later chapters do without it, but
      most real fencing works this way.
  - type: |
      host# dnf -y --enablerepo=crb install libvirt-devel python3-devel python3-pip gcc ipmitool
      host# pip3 install virtualbmc; vbmcd
      host# vbmc add --username centos --password centos --port 7755 node2; vbmc start node2; vbmc list
      host# ipmitool -I lanplus -H 127.0.0.1 -p 7755 -U centos -P centos power status
explainers:
  - id: bmc
    title: {ko: 부탁과 차단, en: Asking and switching}
    after: bmc
    story:
      ko: node2의 커널이 패닉에 빠진 뒤 BMC에 명령을 보냅니다.
      en: The kernel of node2 panics. Then its BMC gets a command.
    knob: {ko: 전원 명령, en: Power command}
    play: |
      panic# node2
      wait# 2
      host# ipmitool -I lanplus -H 127.0.0.1 -p 7755 -U centos -P centos power {{knob}}
      wait# 20
      host# ipmitool -I lanplus -H 127.0.0.1 -p 7755 -U centos -P centos power status
    question:
      ko: 마지막에 BMC는 전원 상태를 무엇이라고 답합니까?
      en: What does the BMC say of the power at the end?
    gauge: {kind: prints}
    settings:
      - value: soft
        gives: Chassis Power is on
        because:
          ko: soft는 운영체제에 종료를 부탁합니다. 죽은 커널은 듣지 못합니다.
          en: soft asks the system to shut down. A dead kernel doesn't hear it.
      - value: off
        gives: Chassis Power is off
        because:
          ko: off는 묻지 않고 전원을 끊습니다. 펜싱에 필요한 것이 이것입니다.
          en: off cuts the power without asking. That is what fencing needs.
      - value: reset
        gives: Chassis Power is on
        because:
          ko: reset도 묻지 않지만 머신은 곧바로 다시 부팅합니다.
          en: reset doesn't ask either, but the machine boots again at once.
