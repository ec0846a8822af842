# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: 437021337a1d2da7
  releases:
    - 1.1.0
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: broken-fence
    format: 12
    enforcesLabels: false
    title:
      ko: 고장 난 펜스 장치
      en: A broken fence device
    world: ready
    machines:
      - node1
      - node2
      - node3
    goals:
      - id: device
        text:
          ko: 클러스터가 모든 노드를 펜싱할 수 있습니다.
          en: The cluster can fence every node.
        checks:
          - fenceable: all
      - id: fenced
        text:
          ko: node3이 펜싱되어 다시 멤버가 되었습니다.
          en: node3 was fenced and is a member again.
        settling: "!idle || machines.node3.booting || (machines.node3.running && size(machines.node1.cluster.online) < 3)"
        checks:
          - fenceable: node3
          - each:
              - node1
              - node2
              - node3
            holds: "'$node.example.com' in machines.node1.cluster.online"
            otherwise:
              ko: $node 노드가 온라인이 아닙니다.
              en: $node isn't online.
      - id: service
        text:
          ko: web이 다시 실행되고, 어느 노드든 안전하게 넘겨받을 수 있습니다.
          en: web is running again, and any node can take it over safely.
        settling: "!idle"
        checks:
          - fenceable: node3
          - running: web
          - each:
              - node1
              - node2
              - node3
            takesOver:
              resource: web
              on: $node
    promises:
      - id: again
        weight: 2
        served: web
        oneHolder: web
        fencedBy: stonith
        under:
          - split
          - freeze
        within: 60
      - id: reboot
        keepsGoals:
          - device
        under:
          - restart
  files:
    before.sh: |
      # The host's password was changed, nobody told the cluster, and then node3 died.
      node1# pcs host auth -u hacluster -p centos node1.example.com node2.example.com node3.example.com
      node1# dnf install -y fence-agents-virsh
      node2# dnf install -y fence-agents-virsh
      node3# dnf install -y fence-agents-virsh
      node1# pcs cluster setup trio node1.example.com node2.example.com node3.example.com --enable --start --wait=120
      node1# pcs stonith create kvm fence_virsh ip=192.168.122.1 username=root password=centos 'pcmk_host_map=node1.example.com:node1;node2.example.com:node2;node3.example.com:node3' --wait=30
      node1# pcs resource create web ocf:pacemaker:Dummy
      node1# pcs constraint location web prefers node3.example.com=100
      node1# pcs constraint location kvm prefers node1.example.com=100
      node1# sleep 15
      host# echo root:lighthouse | chpasswd
      host# virsh destroy node3
      node1# sleep 40
- revision: 06a4b009c7bdc87e
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: 962edd9f255b4b3e
  releases:
    - 0.13.0
  changes:
    lab/format: 10
- revision: 4ad1c7ec65390ac8
  releases:
    - 0.10.0
    - 0.11.0
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/promises: null
    lab/exam:
      - id: again
        title:
          ko: node2가 고립됩니다.
          en: node2 is isolated.
        weight: 1
        do:
          - fault:
              kind: split
              network: internal
              island:
                - node2
        expect:
          - within: 60
            holds: machines.node1.cluster.offline == ['node2.example.com'] && machines.node1.cluster.quorate
            text:
              ko: node2는 멤버에서 빠집니다.
              en: node2 is no longer a member.
          - within: 60
            running: web
            text:
              ko: web은 계속 실행됩니다.
              en: web keeps running.
      - id: dead
        title:
          ko: node3의 커널이 멈춥니다.
          en: The kernel of node3 hangs.
        weight: 1
        do:
          - fault:
              kind: power
              machine: node3
              action: freeze
        expect:
          - within: 180
            holds: size(machines.node1.cluster.online) == 3
            text:
              ko: node3은 펜싱되고, 다시 시작하여 멤버가 됩니다.
              en: node3 is fenced, boots, and is a member again.
      - id: reboot
        title:
          ko: 모든 노드가 차례로 재부팅됩니다.
          en: Every node reboots in turn.
        weight: 1
        do:
          - reboot: node1
          - wait: 90
          - reboot: node2
          - wait: 90
          - reboot: node3
          - wait: 90
        expect:
          - within: 30
            fenceable: all
            text:
              ko: 여전히 모든 노드를 펜싱할 수 있습니다.
              en: Every node can still be fenced.
- revision: 97581fcaf47eff68
  releases:
    - 0.9.0
  changes:
    lab/format: 8
- revision: 44234286a4d8aa11
  releases:
    - 0.5.0
    - 0.6.0
    - 0.7.0
    - 0.8.0
    - 0.8.1
  changes:
    lab/format: 5
    lab/enforcesLabels: null
    lab/goals/service/checks/2..3:
      - each:
          - node1
          - node2
          - node3
        mayRun:
          resource: web
          on: $node
      - reviewed:
          - fencing-not-required
          - startup-fencing-off
          - quorum-ignored
          - node-holds-quorum
          - quorum-too-low
    lab/exam/2..3: []
- revision: fc528220948af915
  releases:
    - 0.4.0
  changes:
    lab/format: 3
    lab/goals/service/text/ko: web이 다시 실행되고, 어느 노드든 넘겨받을 수 있습니다.
    lab/goals/service/text/en: web is running again, and any node can take it over.
    lab/goals/service/checks/3..4: []
- revision: bf8c4179556b200c
  releases:
    - 0.3.0
    - 0.4.0
  changes:
    lab/goals/service/text/ko: web이 다시 실행됩니다.
    lab/goals/service/text/en: web runs again.
    lab/goals/service/checks/2..3: []
    lab/exam/again/title/en: node2 is cut off.
    lab/exam/again/expect/1..2:
      - within: 60
        running: web
        text:
          ko: 서비스는 계속됩니다.
          en: The service goes on.
    lab/exam/dead/title/en: node3's kernel stands still.
- revision: e085d099e9a944b3
  releases:
    - 0.1.0
    - 0.2.0
  print: 8236a1edb9d91a04
  changes:
    lab/format: null
    lab/goals/device/text/ko: 펜스 장치 kvm이 호스트에 로그인할 수 있습니다.
    lab/goals/device/text/en: The fence device kvm can log in to its host.
    lab/goals/device/checks/0..1:
      - holds: cib('node1', "//primitive[@class='stonith']//nvpair[(@name='password' or @name='passwd') and @value='lighthouse']")
        otherwise:
          ko: 호스트의 새 암호를 장치가 모릅니다.
          en: The device doesn't know the host's new password.
      - holds: "!cib('node1', \"//nvpair[@name='stonith-enabled' and @value='false']\")"
        otherwise:
          ko: stonith-enabled가 false입니다.
          en: stonith-enabled is false.
    lab/goals/device/level: required
    lab/goals/fenced/settling: cib('node1', "//nvpair[@value='lighthouse']") && (!idle || machines.node3.booting || (machines.node3.running && size(machines.node1.cluster.online) < 3))
    lab/goals/fenced/checks/0..2:
      - holds: machines.node1.cluster.online == ['node1.example.com', 'node2.example.com', 'node3.example.com']
        otherwise:
          ko: node3이 온라인이 아닙니다.
          en: node3 isn't online.
    lab/goals/fenced/level: required
    lab/goals/service/text/ko: web이 실행되고, 막힌 노드가 없습니다.
    lab/goals/service/text/en: web runs, and no node is UNCLEAN.
    lab/goals/service/settling: cib('node1', "//nvpair[@value='lighthouse']") && !idle
    lab/goals/service/checks/0..2:
      - probe:
          machine: node1
          run: "! crm_mon -1 | grep UNCLEAN"
        otherwise:
          ko: 클러스터는 UNCLEAN인 노드가 정말 멈췄는지 모릅니다. 그 노드의 리소스는 움직이지 않습니다.
          en: The cluster doesn't know whether an UNCLEAN node has stopped. What ran there stays there.
      - holds: size(machines.node1.cluster.resources.web.running) == 1
        otherwise:
          ko: web이 실행되지 않습니다.
          en: web doesn't run.
    lab/goals/service/level: required
    lab/exam/again/weight: null
    lab/exam/again/expect/1/running: null
    lab/exam/again/expect/1/holds: size(machines.node1.cluster.resources.web.running) == 1
    lab/exam/dead/weight: null
