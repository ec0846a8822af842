- common: not-enabled-at-boot
  explains: [boot, cold-restart]
  attempts:
    - replace:
        ' --enable --start': ' --start'

- common: runtime-firewall
  explains: [boot, cold-restart]
  attempts:
    - replace:
        ' && firewall-cmd --runtime-to-permanent': ''

- when: machines.node1.cluster.link0.exists(name, machines.node1.cluster.link0[name].startsWith('192.168.122.'))
  ko: >-
    노드들은 `eth0`으로도 통신하므로 어느 주소든 될 것 같습니다.
    그러나 그 주소는 외부 네트워크의 DHCP가 준 것이고, 지금 corosync는 그 주소에 의존합니다.
    `internal`의 고정 주소를 쓰십시오.
  en: >-
    The nodes reach each other over `eth0` too, so any of their addresses seems to do.
    But those come from DHCP on the outside network, and corosync now depends on them.
    Use the static addresses on `internal`.
  explains: [names, link]
  attempts:
    - from: wrong/outside-network.sh

- common: started-not-enabled
  when: >-
    ['node1', 'node2', 'node3'].exists(n, machines[n].units.pcsd.active && !machines[n].units.pcsd.enabled)
  explains: [boot, cold-restart]
  attempts:
    - append: node2# systemctl disable pcsd
