skill: resources
minutes: 4
bases: [web, pair]
title:
  ko: 운영 중에 주소 추가하기
  en: Add an address in service
hint:
  ko: 실행 중인 리소스가 새 리소스에 의존하게 되면 재시작됩니다. 의존하는 방향에 주의하십시오.
  en: A running resource restarts if it comes to depend on a new one. Mind which depends on which.
source: Pacemaker Explained, Groups and Mandatory Placement
values:
  extra: ['{{public}}.111', '{{public}}.124', '{{public}}.137']

request:
  ko: 클러스터가 관리하는 가상 IP {{extra}}/24 주소를 추가하십시오. 어느 노드든 넘겨받을 수 있어야 합니다.
  en: Add the virtual IP {{extra}}/24 to the cluster. Any node must be able to take it over.
live: runs('ocf ip={{extra}}') != ''
checks:
  - servedAt: {address: '{{extra}}', from: '{{client}}'}
  - holds: machines.{{a}}.cluster.online.exists(n, '{{extra}}/24' in machines[n].cidrs.eth2)
    otherwise:
      ko: eth2에 {{extra}}/24 주소를 가진 노드가 없습니다.
      en: No node has {{extra}}/24 on eth2.
  - holds: size(resources('ocf ip={{extra}}')) == 1 && !cib('{{a}}', "//clone//nvpair[@value='{{extra}}']")
    otherwise:
      ko: "새 주소가 동시에 두 번 시작될 수 있습니다."
      en: "The new address can be started twice at once."

requirements:
  - id: with-service
    explanation:
      ko: >-
        새 리소스를 그룹의 앞이나 중간에 넣으면 뒤의 멤버가 재시작됩니다. 그룹의 끝에 넣거나 새 주소를 종속된 쪽으로 하는 코로케이션을 쓰면 서비스는
        영향을 받지 않습니다.
      en: >-
        Inserting a resource into a group restarts the members after it. At the group's end, or as the dependent side of a
        colocation, the new address leaves the service alone.
    request:
      ko: 협력사가 이 주소로 {{service}}에 접속하므로, 서비스가 실행되는 노드에만 있어야 합니다.
      en: A partner will reach the {{service}} through it, so it must only ever be on the node that runs the service.
    checks:
      - part: placement
        holds: follows('ocf ip={{extra}}', '{{vip}}') || follows('{{server}}', 'ocf ip={{extra}}')
        otherwise:
          ko: 새 주소가 서비스와 다른 노드에 배치될 수 있습니다.
          en: The new address can be placed away from the service.
      - part: placement
        each: nodes
        mayRun: {resource: 'ocf ip={{extra}}', on: '{{node}}'}
    solutions:
      - a# pcs resource create partner-ip ocf:heartbeat:IPaddr2 ip={{extra}} cidr_netmask=24 --group {{group}}
      - |
        a# pcs resource create ip2 IPaddr2 ip={{extra}} cidr_netmask=24 --disabled
        a# pcs constraint colocation add ip2 with {{group}}
        a# pcs resource enable ip2
    mistake: a# pcs resource create ip2 IPaddr2 ip={{extra}} cidr_netmask=24 --group {{group}} --before {{server}}

  - id: away-from-service
    explanation:
      ko: 점수가 음수인 코로케이션은 종속된 쪽을 옮깁니다. 새 주소를 종속된 쪽으로 하면 서비스는 영향을 받지 않습니다.
      en: A colocation with a negative score moves its dependent side. If that is the new address, the service is left alone.
    request:
      ko: 백업 트래픽용이므로, 노드가 하나만 남더라도 {{service}}과 같은 노드에 있어서는 안 됩니다. 그때는 서비스가 우선입니다.
      en: It carries backup traffic, so it must never share a node with the {{service}}. If only one node is left, the service comes first.
    checks:
      - part: placement
        holds: apart('ocf ip={{extra}}', '{{group}}')
        otherwise:
          ko: 새 주소가 서비스와 같은 노드에 배치될 수 있습니다.
          en: The new address can be placed beside the service.
      - part: placement
        each: nodes
        after: |
          a# pcs node standby --all; pcs node unstandby {{node}}
          wait# 30
        running: '{{server}}'
        otherwise:
          ko: "{{node}} 노드만 남았을 때 서비스가 중단되었습니다."
          en: With only {{node}} left, the service was down.
      - part: placement
        each: nodes
        holds: preference('{{node}}', 'ocf ip={{extra}}') > score('-INFINITY')
        otherwise:
          ko: "새 주소가 {{node}} 노드로 페일오버할 수 없습니다."
          en: "The new address can't fail over to {{node}}."
    solutions:
      - |
        a# pcs resource create backup-ip ocf:heartbeat:IPaddr2 ip={{extra}} cidr_netmask=24 --disabled
        a# pcs constraint colocation add backup-ip with {{group}} -INFINITY
        a# pcs resource enable backup-ip
      - |
        a# pcs resource create ip2 IPaddr2 ip={{extra}} cidr_netmask=24
        a# pcs constraint colocation add ip2 with {{vip}} -INFINITY
    mistake: a# pcs resource create ip2 IPaddr2 ip={{extra}} cidr_netmask=24; pcs constraint location ip2 prefers {{b}}
