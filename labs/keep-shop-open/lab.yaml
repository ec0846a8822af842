# Any design is allowed: only the customers judge it.
id: keep-shop-open
format: 13
title: {ko: 쇼핑몰 지키기, en: Keep the shop open}
duration: 120
difficulty: advanced
world: ready
topology:
  networks:
    - {name: front, subnet: 192.168.90.0/24}
    - {name: back, subnet: 10.1.0.0/24}
  pdus:
    - {address: 10.0.0.21}
    - {address: 10.0.0.22}
  machines:
    - {name: node1, bmc: {address: 10.0.0.11}}
    - {name: node2, bmc: {address: 10.0.0.12}}
    - {name: node3, bmc: {address: 10.0.0.13}}
    - {name: node4, bmc: {address: 10.0.0.14}}
  disks:
    - {name: sdb, size: 1G, machines: [node1]}
    - {name: sdb, size: 1G, machines: [node2]}
    - {name: sdb, size: 1G, machines: [node3]}
    - {name: sdb, size: 1G, machines: [node4]}
machines: [node1, node2, node3, node4, host]
files:
  - {from: files/index.php, machine: node1, to: /root/index.php}
tolerated: all

goals:
  - id: open
    text: {ko: 쇼핑몰이 열려 있습니다., en: The shop is open.}
    succeeds: host# curl -fsm 3 http://192.168.90.200/ | grep 1001-tea
