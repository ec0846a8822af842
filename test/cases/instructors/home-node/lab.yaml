id: home-node
format: 10
title: A home node for the website
world: after-practice-trio
machines: [node1, node2, node3, host]

goals:
  - id: resource-web
    text:
      ko: web 그룹에 vip, website, vip2 리소스가 있습니다.
      en: The group web contains vip, website, vip2.
    settling: "!idle"
    checks:
      - holds: cib('node1', '//group[@id="web"]/*[@id="vip"]/following-sibling::*[@id="website"]/following-sibling::*[@id="vip2"]')
        otherwise:
          ko: 클러스터에서 아직 확인되지 않습니다.
          en: This is not yet the case in the cluster.
  - id: resource-vip2
    text:
      ko: vip2 리소스(IPaddr2)가 있습니다.
      en: There is a resource vip2 (IPaddr2).
    settling: "!idle"
    checks:
      - holds: cib('node1', '//primitive[@id="vip2"][@type="IPaddr2"]')
        otherwise:
          ko: 클러스터에서 아직 확인되지 않습니다.
          en: This is not yet the case in the cluster.
  - id: vip2-cidr-netmask
    text:
      ko: vip2의 cidr_netmask 값은 24입니다.
      en: vip2 has cidr_netmask=24.
    settling: "!idle"
    checks:
      - holds: same(parameter('vip2', 'cidr_netmask'), '24')
        otherwise:
          ko: 클러스터에서 아직 확인되지 않습니다.
          en: This is not yet the case in the cluster.
  - id: vip2-ip
    text:
      ko: vip2의 ip 값은 192.168.90.201입니다.
      en: vip2 has ip=192.168.90.201.
    settling: "!idle"
    checks:
      - holds: same(parameter('vip2', 'ip'), '192.168.90.201')
        otherwise:
          ko: 클러스터에서 아직 확인되지 않습니다.
          en: This is not yet the case in the cluster.
  - id: vip2-runs
    text:
      ko: vip2 리소스가 실행 중입니다.
      en: The resource vip2 is running.
    settling: "!idle"
    checks:
      - holds: "'vip2' in machines.node1.cluster.resources && machines.node1.cluster.resources.vip2.running != []"
        otherwise:
          ko: 클러스터에서 아직 확인되지 않습니다.
          en: This is not yet the case in the cluster.
  - id: location-web-node2-1000
    text:
      ko: node2에서 web 리소스의 위치 점수는 1000입니다.
      en: web has a location score of 1000 on node2.
    settling: "!idle"
    checks:
      - holds: preference('node2', 'web') == 1000
        otherwise:
          ko: 클러스터에서 아직 확인되지 않습니다.
          en: This is not yet the case in the cluster.
  - id: website-configured
    text:
      ko: website 리소스가 올바르게 설정되어 있습니다.
      en: website is configured correctly.
    settling: "!idle"
    checks:
      - holds: same(meta('website', 'migration-threshold'), '2')
        otherwise:
          ko: 클러스터에서 아직 확인되지 않습니다.
          en: This is not yet the case in the cluster.
      - holds: same(meta('website', 'failure-timeout'), '300')
        otherwise:
          ko: 클러스터에서 아직 확인되지 않습니다.
          en: This is not yet the case in the cluster.
  - id: website-keeps-running
    text:
      ko: website 리소스가 계속 실행됩니다.
      en: website keeps running.
    settling: "!idle"
    guard: true
    checks:
      - running: website

promises:
  - served: 192.168.90.200
    oneHolder: 192.168.90.200
    under: [power-off, kill]
  - served: 192.168.90.201
    oneHolder: 192.168.90.201
    under: [power-off, kill]
  - keepsGoals: all
    under: [restart]

