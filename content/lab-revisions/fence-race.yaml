# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: dad52bff6df90c7e
  releases:
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: fence-race
    format: 12
    grading: 13
    enforcesLabels: false
    title:
      ko: 두 노드와 펜스 레이스
      en: Two nodes and their fence race
    world: ready
    machines:
      - node1
      - node2
    goals:
      - id: devices
        text:
          ko: 펜스 장치가 실행됩니다.
          en: The fence devices are running.
        settling: "!idle"
        checks:
          - holds: size(resources('stonith')) > 0
            otherwise:
              ko: 펜스 장치가 없습니다.
              en: There is no fence device.
          - running: stonith
      - id: enabled
        text:
          ko: 펜싱이 켜져 있고, 두 노드가 서로를 펜싱할 수 있습니다.
          en: Fencing is enabled, and each node can fence the other.
        checks:
          - fenceable: all
      - id: head-start
        text:
          ko: node1의 펜싱만 지연되어 펜스 레이스에서 node1이 이깁니다. 그 펜싱도 30초 안에는 끝납니다.
          en: node1 wins a fence race, because only its own fencing is delayed. That still takes at most 30 seconds.
        checks:
          - fenceable:
              node: node1
              notBefore: 2
              within: 30
          - fenceable:
              node: node2
          - fenceable:
              node: node2
              within: 1.5
            otherwise:
              ko: 양쪽을 모두 지연하면 경쟁이 늦게 시작될 뿐입니다.
              en: A delay on both nodes only postpones the race.
    exam:
      - id: race
        title:
          ko: 두 노드 사이의 링크가 끊어집니다.
          en: The link between the nodes is cut.
        weight: 1
        do:
          - fault:
              kind: link
              network: internal
              from: node1
              to: node2
              cut: true
        expect:
          - within: 30
            holds: machines.node1.cluster.offline == ['node2.example.com']
            text:
              ko: node2가 멤버에서 빠집니다.
              en: node2 is no longer a member.
          - within: 40
            running:
              resource: web
              on: node1
            text:
              ko: 서비스는 node1에서 실행됩니다.
              en: The service runs on node1.
        always:
          holds: machines.node1.running
          text:
            ko: node1은 꺼지지 않습니다.
            en: node1 never loses power.
      - id: network
        title:
          ko: node1이 internal 네트워크 전체와 단절됩니다.
          en: node1 is cut off from the whole internal network.
        weight: 1
        do:
          - unplug: node1 eth1
        expect:
          - within: 40
            running:
              resource: web
              on: node1
            text:
              ko: node1이 펜스 장치에 접근해 node2를 펜싱하고 서비스를 실행합니다.
              en: node1 still reaches its fence device, and runs the service.
        always:
          holds: machines.node1.running
          text:
            ko: node1의 전원이 꺼지지 않습니다.
            en: node1 never loses power.
      - id: back
        title:
          ko: 링크가 복구됩니다.
          en: The link is repaired.
        weight: 1
        do:
          - fault:
              kind: link
              network: internal
              from: node1
              to: node2
              cut: true
          - wait: 60
          - fault:
              kind: heal
        expect:
          - within: 180
            holds: machines.node1.cluster.online == ['node1.example.com', 'node2.example.com'] && machines.node1.cluster.quorate
            text:
              ko: node2가 재시작하여 클러스터에 합류합니다.
              en: node2 has booted and is a member again.
          - within: 180
            mayRun:
              resource: web
              on: node2
            text:
              ko: node2가 web을 넘겨받을 수 있습니다.
              en: node2 may take web over.
    promises:
      - id: roles
        weight: 0
        served: web
        oneHolder: web
        staysUp:
          - node1
        under:
          - split
        within: 40
  files:
    before.sh: |
      # Two nodes, a service, and nobody who could fence.
      node1# pcs host auth -u hacluster -p centos node1.example.com node2.example.com
      node1# pcs cluster setup duo node1.example.com node2.example.com --enable --start --wait=120
      node1# pcs property set stonith-enabled=false
      node1# dnf install -y fence-agents-virsh
      node2# dnf install -y fence-agents-virsh
      node1# pcs resource create web ocf:pacemaker:Dummy --wait=30
- revision: 9b54163dc1ec26d4
  releases:
    - 1.1.0
  changes:
    lab/grading: null
    lab/goals/head-start/checks/0..0:
      - holds: resources('stonith').all(d, !has(d.parameters.pcmk_delay_max) || seconds(d.parameters.pcmk_delay_max) == 0 || has(d.parameters.pcmk_delay_base) || has(d.parameters.delay))
        otherwise:
          ko: 무작위 지연만으로는 누가 이길지 정해지지 않습니다.
          en: A random delay alone leaves the winner to chance.
- revision: ffb53af9d79b4bee
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: cb639e1e168d5289
  releases:
    - 0.13.0
  changes:
    lab/format: 10
    lab/goals/head-start/text/ko: node1의 펜싱이 5초 지연되어 펜스 레이스에서 node1이 이깁니다.
    lab/goals/head-start/text/en: node1 wins a fence race, because fencing it is delayed by 5 seconds.
    lab/goals/head-start/checks/0..2:
      - fenceable:
          node: node1
          notBefore: 5
          within: 6.5
- revision: 2592af12392374a5
  releases:
    - 0.11.0
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/promises: null
- revision: 7385adcbff48eba2
  releases:
    - 0.10.0
  changes:
    lab/goals/head-start/checks/1..2: []
- revision: 799922434b277c0d
  releases:
    - 0.9.0
  changes:
    lab/format: 8
    lab/goals/head-start/checks/0/fenceable/within: 7
    lab/goals/head-start/checks/1/fenceable/within: 3
- revision: 19b110296b34b675
  releases:
    - 0.5.0
    - 0.6.0
    - 0.7.0
    - 0.8.0
    - 0.8.1
  changes:
    lab/format: 5
    lab/enforcesLabels: null
    lab/title/ko: 두 노드와 펜싱 경쟁
    lab/goals/head-start/text/ko: node1의 펜싱이 5초 지연되어 펜싱 경쟁에서 node1이 이깁니다.
    lab/goals/head-start/checks/0/fenceable/within: 9
- revision: ef97f834ad70b114
  releases:
    - 0.3.0
    - 0.4.0
  changes:
    lab/format: 3
    lab/goals/devices/text/en: The fence devices run.
    lab/goals/head-start/text/ko: 서로를 잃으면 node1이 먼저 펜싱합니다. node1을 펜싱하는 쪽이 5초를 기다립니다.
    lab/goals/head-start/text/en: "When they lose each other node1 shoots first: whoever shoots at node1 waits 5 seconds."
    lab/goals/head-start/checks/1..2:
      - fenceable:
          node: node2
          within: 3
        otherwise:
          ko: 둘 다 기다리면 경쟁이 늦게 시작될 뿐입니다.
          en: If both wait, the race only begins later.
    lab/exam/race/title/ko: 두 노드가 서로를 잃습니다.
    lab/exam/race/title/en: The nodes lose each other.
    lab/exam/race/always/text/en: node1 is never switched off.
    lab/exam/1..2: []
    lab/exam/back/title/ko: 링크가 돌아옵니다.
    lab/exam/back/title/en: The link comes back.
    lab/exam/back/expect/0/text/ko: node2가 다시 시작하여 클러스터에 들어옵니다.
    lab/exam/back/expect/1..2: []
- revision: 587a1f74e4f05366
  releases:
    - 0.1.0
    - 0.2.0
  print: 4bfa4e1bd65c661a
  changes:
    lab/format: null
    lab/goals/devices/text/ko: node1과 node2를 각각 펜싱할 수 있는 장치가 실행됩니다.
    lab/goals/devices/text/en: Devices that can fence node1 and node2 run.
    lab/goals/devices/checks/0..2:
      - probe:
          machine: node1
          run: stonith_admin --list node1.example.com
          shows: ^[1-9]\d* fence devices? found
        otherwise:
          ko: node1을 펜싱할 수 있는 장치가 없습니다.
          en: No device can fence node1.
      - probe:
          machine: node1
          run: stonith_admin --list node2.example.com
          shows: ^[1-9]\d* fence devices? found
        otherwise:
          ko: node2를 펜싱할 수 있는 장치가 없습니다.
          en: No device can fence node2.
      - probe:
          machine: node1
          run: "! pcs stonith | grep -v Started"
        otherwise:
          ko: 펜스 장치가 실행되지 않습니다. pcs stonith와 실패 내용을 봅니다.
          en: A fence device doesn't run. Look at pcs stonith and at what failed.
    lab/goals/devices/level: required
    lab/goals/enabled/text/ko: 클러스터가 펜싱을 사용합니다.
    lab/goals/enabled/text/en: The cluster uses fencing.
    lab/goals/enabled/checks/0..1:
      - holds: "!cib('node1', \"//nvpair[@name='stonith-enabled' and @value='false']\")"
        otherwise:
          ko: stonith-enabled가 false입니다.
          en: stonith-enabled is false.
    lab/goals/enabled/level: required
    lab/goals/head-start/text/ko: 서로를 잃으면 node1이 먼저 쏩니다. node1을 쏘는 쪽이 5초를 기다립니다.
    lab/goals/head-start/checks/0..2:
      - holds: cib('node1', "/cib/configuration/resources[count(.//nvpair[@name='pcmk_delay_base']) = 1]")
        otherwise:
          ko: 지연(pcmk_delay_base)이 있는 장치가 정확히 하나여야 합니다. 둘 다 기다리면 경쟁이 늦게 시작될 뿐입니다.
          en: Exactly one device must have a delay (pcmk_delay_base). If both wait, the race only begins later.
      - holds: cib('node1', "//primitive[.//nvpair[@name='pcmk_delay_base' and (@value='5s' or @value='5')] and .//nvpair[@name='pcmk_host_map' and contains(@value, 'node1.example.com')]]")
        otherwise:
          ko: 5초의 지연은 node1을 펜싱하는 장치에 있어야 합니다.
          en: The delay of 5 seconds belongs to the device that fences node1.
    lab/goals/head-start/level: required
    lab/exam/race/weight: null
    lab/exam/race/expect/1/running: null
    lab/exam/race/expect/1/holds: machines.node1.cluster.resources.web.running == ['node1.example.com']
    lab/exam/back/weight: null
