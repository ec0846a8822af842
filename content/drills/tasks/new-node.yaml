skill: membership
minutes: 10
bases: [pair]
title:
  ko: 운영 중에 노드 추가하기
  en: Add a node in service
hint:
  ko: 노드를 추가해도 펜스 장치, 패키지, 방화벽 규칙, 데이터는 따라오지 않습니다.
  en: Adding a node brings it no fence device, packages, firewall rules or data.
explanation:
  ko: >-
    새 노드는 클러스터의 설정만 받습니다. 펜스 에이전트와 그 노드의 펜스 장치는 직접 준비해야 합니다. 합류한 노드는 바로 펜싱되거나 서비스를
    받을 수 있으므로, 준비를 먼저 합니다.
  en: >-
    A new node gets only the cluster's configuration. It needs the fence agent, and a device that fences it. Prepare all this
    first, because a node may be fenced or given the service as soon as it joins.
source: pcs(8), cluster node add; Pacemaker Explained, Configuring Fencing
standalone: true
machines: [spare]
mayChange: [fence-* parameter pcmk_host_*, fence-* parameter pcmk_delay_*, corosync nodelist, quorum.two_node, 'corosync {{spare}}/*',
  '{{spare}} setting corosync', '{{spare}} node', 'prefers {{spare}}', 'avoids {{spare}}', 'score {{spare}}']

request:
  ko: >-
    {{spare}} 머신을 세 번째 노드로 추가하십시오. pcsd가 실행 중이고 암호는 다른 노드와 같습니다. 부팅할 때 합류해야 하고, 다른 노드처럼
    펜싱하고 펜싱될 수 있어야 합니다.
  en: >-
    Add {{spare}} as a third node. It runs pcsd, with the same passwords. It must join at boot, and be able to fence and be
    fenced like the others.
live: &joined size(machines.{{a}}.cluster.online) == 3
checks:
  - holds: *joined
    otherwise:
      ko: 재시작한 뒤 온라인인 노드가 세 대가 아닙니다.
      en: After the restart, there aren't three nodes online.
  - part: fencing
    fenceable: '{{spare}}'
  - part: fencing
    probe: {machine: '{{spare}}', run: 'fence_virsh -a 192.168.122.1 -l root -p {{password}} -n {{a}} -o status'}
    otherwise:
      ko: "{{spare}} 노드가 펜스 에이전트를 실행할 수 없어 다른 노드를 펜싱하지 못합니다."
      en: "{{spare}} can't run the fence agent, so it can't fence the others."
  - part: fencing
    holds: resources('stonith').all(r, parameter(r.id, 'pcmk_reboot_action') == 'reboot')
    otherwise:
      ko: "지금까지와 달리 펜싱한 노드를 재부팅하지 않는 장치가 있습니다."
      en: "Fenced nodes used to reboot, but one device now does something else."
  - part: fencing
    holds: size(resources('stonith')) <= size(machines.{{a}}.cluster.nodes)
    otherwise:
      ko: "요청에 필요 없는 펜스 장치가 있습니다."
      en: "There are more fence devices than the request needs."
  - holds: machines.{{a}}.cluster.votes == 3 && !('two_node' in machines.{{a}}.cluster.quorumOptions)
    inEffect: true
    otherwise:
      ko: "클러스터가 세 노드의 표를 하나씩 세지 않습니다."
      en: "The cluster doesn't count one vote for each of three nodes."
  - part: fencing
    holds: "['fence-{{a}}', 'fence-{{b}}'].all(device, preference('{{spare}}', device) > score('-INFINITY'))"
    otherwise:
      ko: "{{spare}}에서 금지된 펜스 장치가 있어 다른 노드를 펜싱하지 못합니다."
      en: "A fence device is banned from {{spare}}, so it can't fence the others."

prepare: |
  spare# dnf -y --enablerepo=highavailability install fence-agents-virsh
  a# pcs host auth -u hacluster -p centos {{spare}}
  a# pcs stonith create fence-{{spare}} fence_virsh ip=192.168.122.1 username=root password={{password}} pcmk_host_list={{spare}}

requirements:
  - id: full-member
    explanation:
      ko: 서비스를 맡을 노드에는 소프트웨어와 데이터가 필요합니다.
      en: To run the service, a node needs the software and the data.
    request:
      ko: 이 노드도 같은 페이지로 {{service}}을 넘겨받을 수 있어야 합니다.
      en: It must be able to take over the {{service}}, with the same pages.
    checks:
      - part: service
        after: a# pcs node standby {{a}} {{b}}; sleep 30
        servedAt: {address: 'http://{{address}}/records.txt', from: '{{client}}', shows: '^{{record}}$'}
        inEffect: true
        otherwise:
          ko: "{{spare}} 노드만 남았을 때 사이트가 제공되지 않았습니다."
          en: With only {{spare}} left, the site wasn't served.
      - part: service
        after: a# pcs node standby {{a}} {{b}}; sleep 30
        holds: "[admissions('{{client}}', '{{address}}', 80)].all(served, served.all(source, served[source]))"
        otherwise:
          ko: "{{spare}} 노드가 일부 클라이언트에는 응답하지 않았습니다."
          en: "{{spare}} refused some of the service's clients."
    prepare: |
      spare# dnf -y install httpd
      spare# curl -so {{directory}}/records.txt {{address}}/records.txt
    solutions:
      - |
        spare# firewall-cmd --permanent --add-service=http
        spare# firewall-cmd --reload
        a# pcs cluster node add {{spare}} --enable --start --wait=90
      - |
        spare# firewall-cmd --add-port=80/tcp
        spare# firewall-cmd --runtime-to-permanent
        a# pcs cluster node add {{spare}} --enable --start --wait=90
    mistake: |
      spare# firewall-cmd --add-service=http
      a# pcs cluster node add {{spare}} --enable --start --wait=90

  - id: vote-only
    explanation:
      ko: 투표만 하는 노드에는 서비스를 금지하는 설정이 필요합니다.
      en: The service must be kept off a node that only votes.
    request:
      ko: 이 노드는 투표를 위한 것이므로, 클러스터가 여기서 {{service}}의 어떤 리소스도 시작하려고 해서는 안 됩니다.
      en: It is there for its vote, so the cluster must never try to start any part of the {{service}} on it.
    mayChange: ['banned from {{spare}}', rule text, rule reads]
    tolerated: [standby, leftover-ban, software-missing, port-closed]
    checks:
      - part: service
        holds: preference('{{spare}}', '{{vip}}') <= score('-INFINITY') || machines.{{a}}.cluster.standby == ['{{spare}}']
        otherwise:
          ko: 서비스가 {{spare}} 노드에 배치되는 것을 막는 설정이 없습니다.
          en: Nothing keeps the service off {{spare}}.
    solutions:
      - |
        a# pcs constraint location {{group}} avoids {{spare}} --force
        a# pcs cluster node add {{spare}} --enable --start --wait=90
      - |
        a# pcs cluster node add {{spare}} --enable --start --wait=90
        a# pcs node standby {{spare}}
    mistake: |
      a# pcs cluster node add {{spare}} --enable --start --wait=90
      a# pcs constraint location {{group}} prefers {{spare}}=0
