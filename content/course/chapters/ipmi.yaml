after: vm-image
text:
  - ko: |
      펜싱은 노드의 운영체제가 멈추었을 때도 동작해야 하므로 SSH처럼 그 노드가 응답해야 하는 방법에 기댈 수 없습니다. 가상 머신은 하이퍼바이저가 전원을 끊으면 되고, 물리 서버에는 이를 위한 전용 하드웨어가 있습니다.

      ### BMC

      **BMC**(Baseboard Management Controller)는 서버 안에 들어 있는 작은 독립 컴퓨터로 네트워크 주소도 따로 있습니다. 서버가 꺼져 있어도 플러그만 꽂혀 있으면 동작합니다. 제조사에 따라 iLO, iDRAC 같은 이름으로 부릅니다. BMC와 통신하는 표준 프로토콜이 IPMI이고 클라이언트로는 보통 `ipmitool`을 씁니다.
    en: |
      Fencing must work when a node's operating system is frozen, so it can't rely on an answer from that node, over SSH for example. For virtual machines, the hypervisor can cut the power. Physical servers have dedicated hardware for it.

      ### The BMC

      A server's **BMC** (baseboard management controller) is a small independent computer with its own network address. It runs whenever the server is plugged in, even if the server is off. Vendors sell it under names such as iLO and iDRAC. IPMI is the standard protocol for talking to it, and `ipmitool` is the usual client.
  - diagram:
      ko: BMC는 운영체제의 도움 없이 전원을 제어합니다.
      en: The BMC controls the power without any help from the operating system.
    rows:
      - - {id: a, text: {ko: "ipmitool 또는 fence_ipmilan\n다른 머신에서 실행", en: "ipmitool or fence_ipmilan\non another machine"}}
      - - {id: b, text: {ko: "BMC\n항상 켜져 있음", en: "BMC\nalways on"}, tone: accent}
        - {id: s, text: {ko: "운영체제\n멈춤", en: "Operating system\nfrozen"}, tone: bad}
    links:
      - {from: a, to: b, text: IPMI}
      - {from: b, to: s, text: {ko: 전원 제어, en: power}}
  - ko: |
      ### VirtualBMC로 연습하기

      VirtualBMC는 가상 머신에 BMC를 달아 줍니다. 호스트에서 실행되면서 IPMI 명령을 libvirt 호출로 바꿉니다. 실제 BMC는 고유한 주소의 UDP 623 포트를 쓰지만 여기서는 머신마다 호스트의 포트를 하나씩 배정합니다. VirtualBMC는 시험용으로만 만든 도구이므로 운영 클러스터의 펜싱에는 쓰지 마십시오.
    en: |
      ### Practice with VirtualBMC

      VirtualBMC gives a virtual machine a BMC. It runs on the host, and translates IPMI commands into libvirt calls. A real BMC has its own address and listens on UDP port 623. Here each machine gets a different port on the host. Its authors intend it for tests only, so never fence a production cluster with it.
  - type: |
      host# dnf -y --enablerepo=crb install libvirt-devel python3-devel python3-pip gcc ipmitool
      host# pip3 install virtualbmc; vbmcd
      host# vbmc add --username centos --password centos --port 7755 node2; vbmc start node2
  - show: host# vbmc list; ipmitool -I lanplus -H 127.0.0.1 -p 7755 -U centos -P centos power status
    notes:
      - at: node2
        ko: 머신이 아니라 BMC의 상태입니다.
        en: This is the state of the BMC, not of the machine.
      - at: Chassis
        ko: 전원이 켜져 있습니다. 운영체제가 정상이라는 뜻은 아닙니다.
        en: The power is on. That doesn't mean that the system is working.
  - ko: |
      `power off`는 전원을 즉시 끊고, `power on`은 다시 켜고, `power reset`은 리셋 버튼처럼 동작하고, `power soft`는 운영체제에 종료를 요청하기만 합니다. `-I lanplus`는 IPMI 2.0을 쓰겠다는 뜻입니다. 명령줄의 암호는 다른 사용자도 볼 수 있으므로, 실제 머신에서는 `ipmitool`에 `-P` 대신 `-f`로 암호 파일을 지정합니다.
    en: |
      `power off` cuts the power immediately, `power on` restores it, `power reset` acts like the reset button, and `power soft` only asks the operating system to shut down. `-I lanplus` selects IPMI 2.0. Other users can see a password on the command line, so on real machines give `ipmitool` a file with `-f` instead of `-P`.
  - figure: bmc
  - ko: |
      클러스터에서는 서버마다 `fence_ipmilan` 장치를 하나씩 만들고 같은 값을 `ip`, `ipport`, `username`, `password`, `lanplus=1`로 넘깁니다. 대상 노드는 `pcmk_host_list`로 지정합니다. 실제 서버에서는 `/etc/systemd/logind.conf`에 `HandlePowerKey=ignore`를 설정해야 펜싱이 느린 종료 절차를 거치지 않고 바로 전원을 끊습니다.
    en: |
      In a cluster, create one `fence_ipmilan` device for each server, with the same values: `ip`, `ipport`, `username`, `password` and `lanplus=1`, plus `pcmk_host_list` to name the node. On real servers, set `HandlePowerKey=ignore` in `/etc/systemd/logind.conf`, or fencing may begin a slow shutdown instead of cutting the power.
  - ko: |
      장치가 `Started`라는 것은 한 노드가 BMC에 로그인했다는 뜻일 뿐입니다. 그 BMC가 어느 서버의 것인지, 다른 노드도 접속할 수 있는지는 알 수 없습니다. 운영에 들어가기 전에 `pcs stonith fence`로 모든 노드를 한 번씩 펜싱해 봅니다.
    en: |
      A device that is `Started` proves only that one node could log in to a BMC. It doesn't say whose BMC that is, or whether the other nodes reach it. Before going live, fence every node once with `pcs stonith fence`.
mistakes:
  ko: |
    - **BMC도 서버와 같은 전원을 쓴다는 점을 잊는 것.** 서버의 전원이 완전히 나가면 펜싱을 확인할 수 없습니다. 원격 제어 전원 장치나 SBD 같은 두 번째 수단을 두십시오.
    - **클러스터 네트워크로 BMC에 접속하는 것.** 네트워크 장애 한 번에 펜싱까지 못 하게 됩니다.
  en: |
    - **Forgetting that the BMC shares the server's power supply.** If the server loses all power, fencing can't be confirmed. Add a second method, such as a switched outlet or SBD.
    - **Reaching the BMCs through the cluster network.** One network failure then disables fencing too.
summary:
  ko: |
    - BMC는 운영체제와 무관하게 서버의 전원을 제어합니다.
    - `fence_ipmilan`을 설정하기 전에 `ipmitool`로 먼저 시험합니다.
  en: |
    - A BMC switches a server's power independently of its operating system.
    - Test it with `ipmitool` before you configure `fence_ipmilan`.
explainers:
  - id: bmc
    title: {ko: 종료 요청과 강제 차단, en: Soft and hard power commands}
    after: bmc
    story:
      ko: node2에 커널 패닉이 났습니다. 전원 명령을 보내고 20초 뒤의 상태를 확인해 보십시오. 여기서 `bmc`는 `ipmitool`을 위의 옵션으로 실행하는 스크립트입니다.
      en: The kernel of node2 has panicked. Send a power command, and check the state 20 seconds later. Here `bmc` is a script that runs `ipmitool` with the options above.
    knob: {ko: 전원 명령, en: Power command}
    stops:
      - {value: soft, label: soft}
      - {value: reset, label: reset}
      - {value: "off", label: "off"}
    prepare: |
      host# printf '#!/bin/sh\nipmitool -I lanplus -H 127.0.0.1 -p 7755 -U centos -P centos "$@"\n' > /usr/local/bin/bmc; chmod +x /usr/local/bin/bmc
    play: |
      panic# node2
      wait# 2
      host# bmc power {{knob}}
      wait# 20
      host# bmc power status
    question:
      ko: BMC는 무엇을 보고합니까?
      en: What does the BMC report?
    gauge: {kind: prints}
    settings:
      - value: soft
        gives: Chassis Power is on
        because:
          ko: "`soft`는 운영체제에 종료를 요청하는데 죽은 커널은 응답하지 않습니다."
          en: "`soft` asks the operating system to shut down, and a crashed kernel doesn't respond."
      - value: off
        gives: Chassis Power is off
        because:
          ko: "`off`는 시스템의 상태와 관계없이 전원을 끊습니다. 펜싱에 필요한 동작입니다."
          en: "`off` cuts the power regardless of the system's state. That is what fencing needs."
      - value: reset
        gives: Chassis Power is on
        because:
          ko: "`reset`도 강제이지만 머신이 곧바로 다시 부팅합니다."
          en: "`reset` is forced too, but the machine boots again immediately."
questions:
  - id: ipmi-off
    after: bmc
    prepare: |
      panic# node2
    task:
      ko: node2가 멈추었습니다. 127.0.0.1의 7755 포트에 있는 BMC로 전원을 끄십시오. 사용자와 암호는 모두 centos입니다.
      en: node2 has frozen. Turn it off through its BMC, which listens on 127.0.0.1, port 7755. The user and the password are both centos.
    machine: host
    solution: ipmitool -I lanplus -H 127.0.0.1 -p 7755 -U centos -P centos power off
    wrong: ipmitool -I lanplus -H 127.0.0.1 -p 7755 -U centos -P centos power soft
    check: |
      host# virsh domstate node2 | grep 'shut off'
    because:
      ko: 운영체제가 응답하지 못하는 상태에서도 전원이 꺼졌습니다.
      en: The power is off, although the operating system couldn't respond.
