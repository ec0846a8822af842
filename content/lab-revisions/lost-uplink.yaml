# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: 5505297735119f63
  releases:
    - 1.1.0
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: lost-uplink
    format: 12
    title:
      ko: 끊어진 업링크
      en: A lost uplink
    world: after-practice-pair
    after: second-link
    machines:
      - node1
      - node2
    tolerated:
      - weakness: takeover-forbidden
        resource: ocf:pacemaker:ping
    goals:
      - id: measure
        text:
          ko: 두 노드가 게이트웨이에 닿는지를 주기적으로 검사합니다.
          en: Both nodes keep checking whether they reach the gateway.
        settling: "!idle"
        checks:
          - holds: size(resources('ocf:pacemaker:ping')) > 0
            otherwise:
              ko: 연결 상태를 검사하는 리소스가 없습니다.
              en: No resource checks connectivity.
          - holds: resources('ocf:pacemaker:ping').exists(r, includes(parameter(r.id, 'host_list'), '192.168.90.1'))
            otherwise:
              ko: 검사 대상에 192.168.90.1이 없습니다.
              en: 192.168.90.1 is not among the hosts that it checks.
          - each:
              - node1
              - node2
            holds: resources('ocf:pacemaker:ping').exists(r, '$node' in r.machines && includes(parameter(r.id, 'host_list'), '192.168.90.1'))
            otherwise:
              ko: $node에서는 게이트웨이를 검사하는 리소스가 실행되고 있지 않습니다.
              en: No resource that checks the gateway is running on $node.
      - id: predict
        level: extended
        weight: 0
        text:
          ko: "예측: 게이트웨이에 닿지 않는 노드에 -INFINITY를 주는 규칙이 있습니다. 게이트웨이 자체가 ping에 응답하지 않으면 web은 어디에서 실행됩니까? (none: 어디에도 없음)"
          en: "Predict: a rule gives -INFINITY to a node that doesn't reach the gateway. Where does web run when the gateway itself stops answering pings?"
        choices:
          - node1
          - node2
          - none
        checks:
          - answer: "'none'"
            otherwise:
              ko: 이 규칙은 어느 노드에 적용됩니까?
              en: To which nodes does the rule apply then?
      - id: follow
        latent: true
        text:
          ko: 날짜나 시각과 상관없이 검사 결과가 web의 위치를 결정하고, web은 어느 노드에서든 실행될 수 있습니다.
          en: The result decides where web runs, whatever the date or time, and either node can run it.
        settling: "!idle"
        checks:
          - holds: size(resources('ocf:pacemaker:ping')) > 0
            otherwise:
              ko: 연결 상태를 검사하는 리소스가 없습니다.
              en: No resource checks connectivity.
          - holds: "!machines.exists(n, cib(n, \"//rsc_location[.//date_expression][.//@score-attribute or .//expression[not(starts-with(@attribute, '#'))]]\"))"
            otherwise:
              ko: 노드 속성을 읽는 규칙이 날짜나 시각에 따라 달라집니다.
              en: A rule that reads a node attribute depends on the date or time.
          - reviewed:
              - ping-unused
              - attribute-not-maintained
              - attribute-set-by-hand
          - running: web
          - each:
              - node1
              - node2
            takesOver:
              resource: web
              on: $node
    exam:
      - id: upstream
        title:
          ko: 케이블은 꽂힌 채 두 노드가 차례로 게이트웨이와 끊어집니다.
          en: Each node in turn loses the gateway, while its cable stays plugged in.
        weight: 1
        do:
          - fault:
              kind: link
              network: internal
              from: runs(vip)
              to: host
              cut: true
          - wait: 90
          - fault:
              kind: heal
          - fault:
              kind: link
              network: internal
              from: spare(vip)
              to: host
              cut: true
        expect:
          - within: 90
            servedAt:
              address: http://192.168.90.200/
              from: host
            text:
              ko: 클라이언트가 웹 사이트에 접속할 수 있습니다.
              en: Clients reach the website.
        always:
          holds: machines.node1.running && machines.node2.running
          text:
            ko: 어느 노드도 펜싱되지 않습니다.
            en: No node is fenced.
      - id: gateway
        title:
          ko: 게이트웨이가 ping에만 응답하지 않습니다.
          en: The gateway stops answering pings, and works otherwise.
        weight: 1
        do:
          - run:
              machine: host
              command: sysctl -w net.ipv4.icmp_echo_ignore_all=1
        expect:
          - within: 90
            servedAt:
              address: http://192.168.90.200/
              from: host
            text:
              ko: 클라이언트가 웹 사이트에 접속할 수 있습니다.
              en: Clients reach the website.
      - id: fencing
        title:
          ko: 각 노드를 차례로 펜싱합니다.
          en: Each node is fenced in turn.
        weight: 1
        expect:
          - fenceable: all
            text:
              ko: 펜싱이 여전히 동작합니다.
              en: Fencing still works.
    promises:
      - id: cable
        served: 192.168.90.200
        staysUp:
          - node1
          - node2
        under:
          - uplink
        within: 90
  files: {}
- revision: 777d11412f1d4986
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: eb155f12b251572a
  releases:
    - 0.13.0
  changes:
    lab/format: 10
    lab/goals/follow/checks/1..2:
      - holds: "!machines.exists(n, cib(n, '//rsc_location//date_expression'))"
        otherwise:
          ko: 날짜나 시각에 따라 달라지는 위치 규칙이 있습니다.
          en: A location rule depends on the date or time.
- revision: 02cde221cd9bd8b6
  releases:
    - 0.11.0
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/exam/0..0:
      - id: cable
        title:
          ko: web을 실행하는 노드의 eth1 케이블이 뽑힙니다.
          en: The cable of eth1 is pulled at the node that runs web.
        weight: 1
        do:
          - unplug: runs(vip) eth1
        expect:
          - within: 90
            servedAt:
              address: http://192.168.90.200/
              from: host
            text:
              ko: 클라이언트가 웹 사이트에 접속할 수 있습니다.
              en: Clients reach the website.
        always:
          holds: machines.node1.running && machines.node2.running
          text:
            ko: 어느 노드도 펜싱되지 않습니다.
            en: No node is fenced.
    lab/promises: null
- revision: 698ed87109f6d7ec
  releases:
    - 0.10.0
  changes:
    lab/goals/follow/checks/0..1:
      - holds: machines.exists(n, cib(n, '//rsc_location/rule'))
        otherwise:
          ko: 규칙을 가진 위치 제약 조건이 없습니다.
          en: There is no location constraint with a rule.
- revision: 5e63379061e8312c
  releases:
    - 0.9.0
  changes:
    lab/format: 8
- revision: 4cd67884002a4c1f
  releases:
    - 0.6.0
    - 0.7.0
    - 0.8.0
    - 0.8.1
  changes:
    lab/format: 6
    lab/tolerated: null
    lab/goals/measure/checks/1/holds: resource('ocf:pacemaker:ping').parameters.host_list.matches(r'(^| )192\.168\.90\.1( |$)')
    lab/goals/measure/checks/2..3:
      - holds: size(resource('ocf:pacemaker:ping').machines) == 2
        otherwise:
          ko: 이 리소스가 두 노드 모두에서 실행되고 있지는 않습니다.
          en: It is not running on both nodes.
    lab/goals/follow/checks/4..5:
      - each:
          - node1
          - node2
        mayRun:
          resource: web
          on: $node
    lab/goals/3..3:
      - id: safe
        guard: true
        text:
          ko: 펜싱이 켜져 있고 모든 리소스에 모니터가 있습니다.
          en: Fencing stays enabled, and every resource is monitored.
        checks:
          - reviewed:
              - fencing-disabled
              - startup-fencing-off
              - fencing-not-required
              - fence-device-pretends
              - no-monitor
              - failure-ignored
              - unmanaged
- revision: 0c6788fb28e14e54
  releases:
    - 0.6.0
  changes:
    lab/goals/follow/text/ko: 검사 결과가 web의 위치를 결정하고, web은 어느 노드에서든 실행될 수 있습니다.
    lab/goals/follow/text/en: The result decides where web runs, and either node can run it.
    lab/goals/follow/checks/1..2: []
