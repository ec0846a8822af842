after: snapshot
text:
  - ko: 클러스터는 eth1으로 통신하며, 그 주소와 호스트 이름은 바뀌면 안 됩니다. `never-default`는 바깥으로 가는 경로를 eth0에 남겨 둡니다.
    en: The cluster talks over eth1, and neither that address nor the host's name may ever change. `never-default` leaves
      the way outside to eth0.
  - type: |
      node1# nmcli con add con-name eth1 type ethernet ifname eth1 ipv4.method manual ipv4.addresses 192.168.90.110/24 ipv4.never-default yes; hostnamectl set-hostname node1.example.com
      node2# nmcli con add con-name eth1 type ethernet ifname eth1 ipv4.method manual ipv4.addresses 192.168.90.120/24 ipv4.never-default yes; hostnamectl set-hostname node2.example.com
      node3# nmcli con add con-name eth1 type ethernet ifname eth1 ipv4.method manual ipv4.addresses 192.168.90.130/24 ipv4.never-default yes; hostnamectl set-hostname node3.example.com
      node4# nmcli con add con-name eth1 type ethernet ifname eth1 ipv4.method manual ipv4.addresses 192.168.90.140/24 ipv4.never-default yes; hostnamectl set-hostname node4.example.com
      node1# ping -c3 192.168.90.140
  - ko: 시계가 어긋나면 노드들의 로그를 나란히 읽을 수 없고 시간 규칙과 인증서도 틀어집니다. CentOS에서는 계속 chrony가 시각을 맞춥니다. 폐쇄망이라면 `/etc/chrony.conf`에 내부 서버를
      적습니다.
    en: When clocks differ, the nodes' logs can't be read side by side, and timed rules and certificates go wrong. On CentOS
      that is, and stays, chrony's job. In a closed network, name a server of your own in `/etc/chrony.conf`.
  - type: |
      node1-4# timedatectl set-ntp true; chronyc sources
explainers:
  - id: address
    title: {ko: 재부팅을 견디는 주소, en: An address that outlasts a boot}
    after: net
    story:
      ko: node1에 주소를 하나 더 주고, 펜싱당했을 때처럼 리셋합니다.
      en: node1 gets one more address and is then reset, as fencing would do.
    knob: {ko: 주소를 주는 방법, en: How the address is given}
    play: |
      node1# {{knob}}; sync
      host# virsh reset node1
      wait# 30
      node2# ping -c1 192.168.90.111
    question:
      ko: 그 주소가 응답합니까?
      en: Does the address answer?
    gauge: {kind: works}
    settings:
      - value: ip addr add 192.168.90.111/24 dev eth1
        gives: no
        because:
          ko: ip 명령은 실행 중인 커널만 바꿉니다.
          en: ip changes only the running kernel.
      - value: nmcli con mod eth1 +ipv4.addresses 192.168.90.111/24
        gives: yes
        because:
          ko: 프로필은 파일에 저장되고 부팅할 때 적용됩니다.
          en: The profile is a file, and is applied at every boot.
      - value: nmcli con mod eth1 +ipv4.addresses 192.168.90.111/24 autoconnect no
        gives: no
        because:
          ko: 저장은 되었지만 아무도 프로필을 올리지 않습니다.
          en: It is saved, but nobody brings the profile up.
