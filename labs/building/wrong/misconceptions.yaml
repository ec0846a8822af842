- when: "'internal' in networks && networks.internal.active && !networks.internal.autostart"
  ko: >-
    지금 활성 상태인 네트워크는 완성된 것처럼 보입니다.
    그러나 호스트가 재부팅되면 꺼진 채로 남고, 이 네트워크를 쓰는 머신도 시작하지 못합니다.
    호스트와 함께 시작되게 하십시오.
  en: >-
    A network that is active now looks finished.
    But it stays down after the host reboots, and the machines that use it can't start either.
    Have it start with the host.
  explains: [networks, host-reboots]
  attempts:
    - without: net-autostart internal

- when: machines.exists(n, n != 'host' && 'eth1' in machines[n].defaultRoutes)
  ko: >-
    고정 주소에는 보통 게이트웨이도 함께 설정합니다.
    그러나 `internal`은 외부로 이어지지 않으므로, 그쪽으로 가는 기본 경로는 막다른 길입니다.
    `eth1`에는 게이트웨이를 설정하지 마십시오.
  en: >-
    A static address usually comes with a gateway.
    But `internal` leads nowhere else, so a default route through it is a dead end.
    Give `eth1` no gateway.
  explains: [addresses]
  attempts:
    - replace:
        ipv4.never-default yes: ipv4.gateway 192.168.90.1
