# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: ae62d7b3a3101184
  releases:
    - 1.1.0
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: node-add-remove
    format: 12
    enforcesLabels: false
    title:
      ko: 노드 추가와 제거
      en: Add and remove a node
    world: bare
    after: cluster-lab
    machines:
      - node1
      - node2
      - node3
      - node4
      - host
    tolerated:
      - no-fence-device
      - not-fenceable
      - fencing-disabled
    goals:
      - id: node4-ready
        text:
          ko: node4에 internal 주소와 호스트 이름이 설정되어 있고, pcsd가 실행 중입니다.
          en: node4 has its internal address and host name, and pcsd is running there.
        checks:
          - holds: "'192.168.90.140/24' in machines.node4.cidrs.eth1"
            otherwise:
              ko: node4의 eth1에 192.168.90.140/24 주소가 없습니다.
              en: eth1 of node4 does not have the address 192.168.90.140/24.
          - holds: machines.node4.hostname == 'node4.example.com'
            otherwise:
              ko: node4의 호스트 이름이 node4.example.com이 아닙니다.
              en: The host name of node4 is not node4.example.com.
          - holds: machines.node4.units.pcsd.active && machines.node4.units.pcsd.enabled
            otherwise:
              ko: node4에서 pcsd가 실행 중이 아니거나 부팅할 때 시작되지 않습니다.
              en: pcsd is not both running and enabled on node4.
          - holds: machines.node4.units.firewalld.active && machines.node4.units.firewalld.enabled
            otherwise:
              ko: node4에서 firewalld가 지금 또는 재부팅 뒤에 실행되지 않습니다.
              en: firewalld is not both running and enabled on node4.
          - admits:
              machine: node4
              from: 192.168.90.110
              port: 2224
            otherwise:
              ko: node4의 방화벽이 지금 또는 재부팅 뒤에 클러스터 통신을 막습니다.
              en: The firewall of node4 blocks cluster traffic, now or after a reboot.
      - id: node4-member
        text:
          ko: node4가 클러스터의 멤버이고, node4에서도 클러스터 상태를 볼 수 있습니다.
          en: node4 is a member, and the cluster can be seen from node4.
        settling: machines.node4.cluster.running && machines.node4.units.pacemaker.active && size(machines.node1.cluster.nodes) > 2 && size(machines.node4.cluster.nodes) > 2
        checks:
          - holds: machines.node4.cluster.configured
            otherwise:
              ko: node4에 클러스터 설정이 없습니다. 노드 추가 명령은 기존 멤버에서 실행합니다.
              en: node4 has no cluster configuration. Run the command that adds a node on an existing member.
          - holds: machines.node1.cluster.nodes.exists(name, name.startsWith('node4'))
            otherwise:
              ko: node4가 다른 클러스터에 속해 있습니다.
              en: node4 belongs to a different cluster.
          - holds: machines.node4.cluster.quorate && machines.node4.cluster.online.exists(name, name.startsWith('node4'))
            otherwise:
              ko: node4가 아직 Online이 아닙니다.
              en: node4 is not online yet.
      - id: node3-removed
        text:
          ko: node3을 클러스터에서 한 번 제거했습니다.
          en: node3 has been removed from the cluster once.
        latched: true
        checks:
          - holds: machines.node1.cluster.configured && !machines.node1.cluster.nodes.exists(name, name.startsWith('node3'))
            otherwise:
              ko: node3이 아직 corosync.conf에 있습니다. 중지하는 것만으로는 제거되지 않습니다.
              en: node3 is still in corosync.conf. Stopping a node does not remove it.
          - holds: "!machines.node3.cluster.configured"
            otherwise:
              ko: node3에 클러스터 설정 파일이 남아 있습니다.
              en: node3 still has its cluster configuration.
      - id: four-nodes
        text:
          ko: 네 노드가 모두 Online이고, 부팅할 때 클러스터가 시작됩니다.
          en: All four nodes are online and start the cluster at boot.
        settling: machines.node3.units.pacemaker.active && machines.node4.units.pacemaker.active && size(machines.node1.cluster.online) < size(machines.node1.cluster.nodes)
        checks:
          - each:
              - node1
              - node2
              - node3
              - node4
            holds: machines.node1.cluster.nodes.exists(name, name.startsWith('$node'))
            otherwise:
              ko: $node 노드가 클러스터에 속해 있지 않습니다.
              en: $node is not a node of the cluster.
          - each:
              - node1
              - node2
              - node3
              - node4
            holds: machines.node1.cluster.online.exists(name, name.startsWith('$node') && !(name in machines.node1.cluster.standby))
            otherwise:
              ko: $node 노드가 Online이 아닙니다.
              en: $node is not online.
          - each:
              - node1
              - node2
              - node3
              - node4
            holds: machines.$node.units.pacemaker.enabled
            otherwise:
              ko: $node 노드가 부팅할 때 클러스터가 시작되지 않습니다.
              en: The cluster does not start at boot on $node.
      - id: votes
        text:
          ko: 쿼럼 계산에 네 표가 사용됩니다.
          en: Quorum is calculated from four votes.
        settling: machines.node3.cluster.running && machines.node4.cluster.running && size(machines.node1.cluster.members) < size(machines.node1.cluster.nodes)
        checks:
          - holds: machines.node1.cluster.expectedVotes == 4 && machines.node1.cluster.votes == 4
            otherwise:
              ko: Expected votes 또는 Total votes가 4가 아닙니다.
              en: Expected votes and Total votes are not both 4.
          - holds: "!file('node1', '/etc/corosync/corosync.conf').matches(r'\\n\\s*quorum_votes:\\s*[02-9]')"
            otherwise:
              ko: 투표 수가 1이 아닌 노드가 있습니다.
              en: Not every node has exactly one vote.
      - id: quorum
        guard: true
        text:
          ko: 노드를 바꾸는 동안 클러스터가 한 번도 쿼럼을 잃지 않습니다.
          en: The cluster never loses quorum while its nodes change.
        checks:
          - always: machines.exists(n, machines[n].cluster.quorate && machines[n].cluster.name == 'cluster-lab')
            otherwise:
              ko: 쿼럼을 가진 노드가 하나도 없었습니다.
              en: No node had quorum.
    promises:
      - id: node3-off
        keepsQuorum: true
        under:
          - power-off
        within: 30
      - id: node4-reboot
        keepsGoals:
          - node4-ready
          - four-nodes
          - votes
        under:
          - restart
  files: {}
- revision: 7b978b442fe6d356
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: 0196461b8908e81f
  releases:
    - 0.13.0
  changes:
    lab/format: 10
- revision: 315e7c11f3ec26f5
  releases:
    - 0.10.0
    - 0.11.0
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/goals/node4-ready/checks/4/admits: null
    lab/goals/node4-ready/checks/4/holds: allows('node4', '192.168.90.110', 2224)
    lab/promises: null
    lab/exam:
      - id: node3-off
        title:
          ko: 다시 추가한 node3의 전원이 꺼집니다.
          en: node3 loses power after rejoining.
        weight: 1
        do:
          - powerOff: node3
        always:
          holds: machines.node1.cluster.quorate && machines.node2.cluster.quorate && machines.node4.cluster.quorate
          text:
            ko: 나머지 세 노드가 4표 중 3표로 쿼럼을 유지합니다.
            en: The other three keep quorum with 3 of 4 votes.
        expect:
          - within: 30
            holds: size(machines.node1.cluster.members) == 3 && size(machines.node1.cluster.online) == 3
            text:
              ko: node3을 제외한 새 멤버십이 구성됩니다.
              en: A new membership forms without node3.
      - id: node4-reboot
        title:
          ko: node4가 재부팅됩니다.
          en: node4 reboots.
        weight: 1
        do:
          - reboot: node4
          - wait: 10
        expect:
          - within: 120
            holds: machines.node4.running && size(machines.node1.cluster.online) == 4 && machines.node4.hostname == 'node4.example.com'
            text:
              ko: node4가 자동으로 다시 Online이 됩니다.
              en: node4 rejoins on its own.
- revision: 4d6512ecf6b67b58
  releases:
    - 0.9.0
  changes:
    lab/format: 8
    lab/goals/node4-ready/checks/3..4:
      - holds: machines.node4.units.firewalld.enabled
        otherwise:
          ko: node4가 부팅할 때 firewalld가 시작되지 않습니다.
          en: firewalld is not enabled on node4.
    lab/goals/votes/checks/1..2: []
- revision: f615ea38fe8cc15e
  releases:
    - 0.5.0
    - 0.6.0
    - 0.7.0
    - 0.8.0
    - 0.8.1
  changes:
    lab/format: 5
    lab/enforcesLabels: null
    lab/tolerated: null
- revision: 55f7a95416ff11c2
  releases:
    - 0.4.0
  changes:
    lab/format: 2
    lab/goals/5..6: []
- revision: cf7fe1ee67070551
  releases:
    - 0.3.0
    - 0.4.0
  changes:
    lab/goals/node4-ready/checks/0..1:
      - holds: "'192.168.90.140' in machines.node4.addresses.eth1"
        otherwise:
          ko: node4의 eth1에 192.168.90.140 주소가 없습니다.
          en: eth1 of node4 does not have the address 192.168.90.140.
- revision: 816ee057ad055114
  releases:
    - 0.1.0
    - 0.2.0
  print: 8f75ff4f12ba1dfd
  changes:
    lab/format: null
    lab/goals/node4-ready/text/ko: node4에 internal 주소와 이름이 있고, pcsd가 실행됩니다.
    lab/goals/node4-ready/text/en: node4 has its internal address and its name, and pcsd runs there.
    lab/goals/node4-ready/checks/0/otherwise/ko: node4의 eth1에 192.168.90.140이 없습니다.
    lab/goals/node4-ready/checks/0/otherwise/en: eth1 of node4 doesn't have 192.168.90.140.
    lab/goals/node4-ready/checks/1/otherwise/en: node4's host name isn't node4.example.com.
    lab/goals/node4-ready/checks/2/otherwise/ko: node4에서 pcsd가 실행되지 않거나 부팅할 때 시작하지 않습니다.
    lab/goals/node4-ready/checks/2/otherwise/en: pcsd doesn't run on node4, or doesn't start at boot.
    lab/goals/node4-ready/checks/3..5:
      - holds: machines.node4.units.firewalld.enabled && 'high-availability' in machines.node4.firewall.permanent
        otherwise:
          ko: node4의 영구 방화벽 규칙에 high-availability가 없습니다.
          en: The permanent firewall rules of node4 lack high-availability.
    lab/goals/node4-ready/level: required
    lab/goals/node4-member/text/ko: node4가 클러스터의 노드이고, node4에서 클러스터가 조회됩니다.
    lab/goals/node4-member/settling: machines.node4.cluster.running && machines.node4.units.pacemaker.active
    lab/goals/node4-member/checks/0..3:
      - holds: machines.node4.cluster.configured && 'node4.example.com' in machines.node4.cluster.nodes
        otherwise:
          ko: node4에 클러스터 설정이 없습니다. 노드를 더하는 명령은 클러스터의 노드에서 입력합니다.
          en: node4 has no cluster configuration. The command that adds a node is typed on a member.
      - holds: "'node4.example.com' in machines.node1.cluster.nodes"
        otherwise:
          ko: node4는 다른 클러스터의 노드입니다. node1의 클러스터는 node4를 모릅니다.
          en: node4 is in another cluster; that of node1 doesn't know it.
      - holds: "'node4.example.com' in machines.node4.cluster.online"
        otherwise:
          ko: node4가 아직 Online이 아닙니다.
          en: node4 isn't Online yet.
    lab/goals/node4-member/level: required
    lab/goals/node3-removed/text/ko: node3이 클러스터에서 제거된 때가 있었습니다.
    lab/goals/node3-removed/text/en: There was a moment when node3 had been removed.
    lab/goals/node3-removed/checks/0..2:
      - holds: machines.node1.cluster.configured && !('node3.example.com' in machines.node1.cluster.nodes)
        otherwise:
          ko: node3이 아직 corosync.conf에 있습니다. 멈추는 것은 제거하는 것이 아닙니다.
          en: node3 is still in corosync.conf. Stopping isn't removing.
      - holds: "!machines.node3.cluster.configured"
        otherwise:
          ko: node3에 클러스터 파일이 남아 있습니다.
          en: Cluster files are left on node3.
    lab/goals/node3-removed/level: required
    lab/goals/four-nodes/text/ko: 네 노드가 모두 Online이고 부팅할 때 시작합니다.
    lab/goals/four-nodes/text/en: All four nodes are Online and start at boot.
    lab/goals/four-nodes/settling: machines.node3.cluster.running && machines.node3.units.pacemaker.active && machines.node4.cluster.running
    lab/goals/four-nodes/checks/0..3:
      - holds: size(machines.node1.cluster.nodes) == 4
        otherwise:
          ko: 클러스터의 노드가 네 개가 아닙니다.
          en: The cluster doesn't have four nodes.
      - holds: size(machines.node1.cluster.online) == 4
        otherwise:
          ko: Online이 아닌 노드가 있습니다.
          en: Some node isn't Online.
      - holds: machines.node3.units.corosync.enabled && machines.node3.units.pacemaker.enabled && machines.node4.units.corosync.enabled && machines.node4.units.pacemaker.enabled
        otherwise:
          ko: node3이나 node4에서 클러스터가 부팅할 때 시작하지 않습니다.
          en: On node3 or node4 the cluster doesn't start at boot.
    lab/goals/four-nodes/level: required
    lab/goals/votes/text/ko: 정족수가 네 표를 셉니다.
    lab/goals/votes/text/en: Quorum counts four votes.
    lab/goals/votes/settling: machines.node3.cluster.running && machines.node4.cluster.running
    lab/goals/votes/checks/0/otherwise/ko: 기대하는 표나 모인 표가 4가 아닙니다.
    lab/goals/votes/checks/0/otherwise/en: Expected or total votes aren't 4.
    lab/goals/votes/level: required
    lab/exam/node3-off/title/ko: 다시 들어온 node3의 전원이 꺼집니다.
    lab/exam/node3-off/title/en: node3, back again, loses its power.
    lab/exam/node3-off/weight: null
    lab/exam/node3-off/always/text/ko: 나머지 셋이 정족수를 지킵니다(4표 중 3표).
    lab/exam/node3-off/expect/0..1:
      - within: 30
        holds: size(machines.node1.cluster.members) == 3 && !('node3.example.com' in machines.node1.cluster.online)
        text:
          ko: node3이 빠진 멤버십이 이루어집니다.
          en: A membership without node3 is formed.
    lab/exam/node4-reboot/title/ko: node4가 재부팅합니다.
    lab/exam/node4-reboot/weight: null
    lab/exam/node4-reboot/expect/0..1:
      - within: 120
        holds: machines.node4.running && 'node4.example.com' in machines.node1.cluster.online && size(machines.node1.cluster.online) == 4
        text:
          ko: 명령 없이 node4가 다시 Online이 됩니다.
          en: Without a command, node4 is Online again.
