# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: 541759a0f3d33df1
  releases:
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: pcs-lab
    format: 12
    enforcesLabels: false
    title:
      ko: "pcs-lab: 스토리지가 있는 클러스터"
      en: "pcs-lab: a cluster with its storage"
    world: ready
    machines:
      - node1
      - node2
      - node3
      - node4
    tolerated:
      - no-fence-device
      - not-fenceable
      - fencing-disabled
    goals:
      - id: luns
        text:
          ko: node2가 2 GiB 파일 file-block.raw, nfs-block.raw, gfs2-block.raw를 LUN으로 내보냅니다.
          en: node2 exports the 2 GiB files file-block.raw, nfs-block.raw and gfs2-block.raw as LUNs.
        checks:
          - holds: "['file-block.raw', 'nfs-block.raw', 'gfs2-block.raw'].all(f, machines.node2.target.backstores.exists(b, b.file == f && b.gib == 2.0))"
            otherwise:
              ko: 백스토어가 없거나 파일의 이름 또는 크기가 다릅니다.
              en: A backstore is missing, or its file has a different name or size.
          - holds: "['file-block.raw', 'nfs-block.raw', 'gfs2-block.raw'].all(f, machines.node2.target.backstores.exists(b, b.file == f && b.gib == 2.0 && b.exported))"
            otherwise:
              ko: LUN으로 등록하지 않은 백스토어가 있습니다.
              en: A backstore is not exported as a LUN.
      - id: acls
        text:
          ko: 노드마다 고유한 이니시에이터 이름이 있고, 그 이름의 ACL이 읽기와 쓰기를 허용합니다. ACL이 없는 이니시에이터는 로그인할 수 없습니다.
          en: Every node has a unique initiator name, with an ACL that allows reading and writing. No initiator is admitted without an ACL.
        checks:
          - each:
              - node1
              - node3
              - node4
            holds: "'iscsi-initiator-utils' in machines.$node.packages"
            otherwise:
              ko: $node에 iscsi-initiator-utils가 설치되어 있지 않습니다.
              en: iscsi-initiator-utils is not installed on $node.
          - each:
              - node1
              - node3
              - node4
            holds: machines.$node.initiator.name != '' && machines.exists_one(m, machines[m].initiator.name == machines.$node.initiator.name)
            otherwise:
              ko: $node의 이니시에이터 이름이 없거나 다른 노드와 같습니다.
              en: The initiator name of $node is missing or not unique.
          - each:
              - node1
              - node3
              - node4
            holds: machines.$node.initiator.name in machines.node2.target.acls
            otherwise:
              ko: 타깃에 $node의 이니시에이터 이름으로 된 ACL이 없습니다.
              en: The target has no ACL for the initiator name of $node.
          - each:
              - node1
              - node3
              - node4
            holds: machines.node2.target.writable[machines.$node.initiator.name] >= 3
            otherwise:
              ko: $node의 ACL에 쓰기 가능한 LUN이 세 개보다 적습니다.
              en: The ACL of $node has fewer than three writable LUNs.
          - reviewed:
              - open-target
          - holds: "!file('node2', '/etc/target/saveconfig.json').contains('\"generate_node_acls\": 1')"
            otherwise:
              ko: 저장된 설정에 generate_node_acls가 켜져 있어 ACL이 없는 이니시에이터도 로그인할 수 있습니다.
              en: The saved configuration has generate_node_acls on, which admits initiators without an ACL.
      - id: disks
        text:
          ko: node1, node3, node4에 같은 디스크 세 개가 보입니다.
          en: node1, node3 and node4 see the same three disks.
        checks:
          - each:
              - node1
              - node3
              - node4
            holds: machines.$node.initiator.name in machines.$node.initiator.sessions
            otherwise:
              ko: $node에 현재 이니시에이터 이름으로 정상 동작하는 세션이 없습니다.
              en: $node has no working session under its current initiator name.
          - each:
              - node1
              - node3
              - node4
            holds: size(machines.$node.initiator.disks) >= 3
            otherwise:
              ko: $node에 보이는 iSCSI 디스크가 세 개보다 적습니다.
              en: $node sees fewer than three iSCSI disks.
          - each:
              - node3
              - node4
            holds: size(machines.$node.initiator.disks.filter(d, d in machines.node1.initiator.disks)) >= 3
            otherwise:
              ko: $node에 보이는 디스크가 node1과 다릅니다.
              en: $node and node1 see different disks.
      - id: cluster
        text:
          ko: node1, node3, node4가 pcs-lab 클러스터에서 Online입니다.
          en: node1, node3 and node4 are online in the cluster pcs-lab.
        settling: machines.node1.cluster.name == 'pcs-lab' && size(machines.node1.cluster.nodes) == 3 && ['node1', 'node3', 'node4'].all(n, machines.node1.cluster.nodes.exists(name, name.startsWith(n))) && ['node1', 'node3', 'node4'].all(n, machines[n].units.pacemaker.active)
        checks:
          - holds: machines.node1.cluster.name == 'pcs-lab' && size(machines.node1.cluster.nodes) == 3 && ['node1', 'node3', 'node4'].all(n, machines.node1.cluster.nodes.exists(name, name.startsWith(n)))
            otherwise:
              ko: 이 세 노드만으로 구성된 pcs-lab 클러스터가 없습니다.
              en: There is no cluster pcs-lab of exactly these three nodes.
          - each:
              - node1
              - node3
              - node4
            holds: machines.node1.cluster.quorate && machines.node1.cluster.online.exists(name, name.startsWith('$node'))
            otherwise:
              ko: $node 노드가 아직 Online이 아닙니다.
              en: $node is not online yet.
      - id: boot
        text:
          ko: 재부팅한 뒤에도 타깃과 데이터, 세션, 클러스터가 자동으로 복구됩니다.
          en: The target, its data, the sessions and the cluster come back automatically after a reboot.
        checks:
          - reviewed:
              - volatile-storage
          - holds: machines.node2.target.saved
            otherwise:
              ko: 현재 타깃 설정이 저장되어 있지 않습니다.
              en: The current target configuration is not saved.
          - holds: machines.node2.units.target.enabled
            otherwise:
              ko: node2에서 target.service가 부팅할 때 시작하지 않습니다.
              en: target.service is not enabled on node2.
          - admits:
              machine: node2
              from: 192.168.90.110
              port: 3260
            otherwise:
              ko: node2의 방화벽이 지금 또는 재부팅 뒤에 iSCSI를 막습니다.
              en: The firewall of node2 blocks iSCSI, now or after a reboot.
          - each:
              - node1
              - node3
              - node4
            holds: machines.$node.initiator.automatic && machines.$node.units.iscsi.enabled
            otherwise:
              ko: $node에서 부팅할 때 로그인하지 않습니다.
              en: $node does not log in at boot.
          - each:
              - node1
              - node3
              - node4
            holds: machines.$node.units.pacemaker.enabled
            otherwise:
              ko: $node 노드가 부팅할 때 클러스터가 시작되지 않습니다.
              en: The cluster does not start at boot on $node.
    exam:
      - id: storage-reboot
        title:
          ko: 스토리지 서버 node2가 재부팅됩니다.
          en: The storage server node2 reboots.
        weight: 1
        do:
          - run:
              machine: node1
              command: for d in /dev/disk/by-id/wwn-0x6001405*; do echo kept | dd of=$d bs=4k conv=sync,fsync oflag=direct; done
          - reboot: node2
          - wait: 5
        expect:
          - within: 180
            holds: "['node1', 'node3', 'node4'].all(n, size(machines[n].initiator.disks) >= 3)"
            text:
              ko: 모든 노드의 세션과 디스크가 자동으로 복구됩니다.
              en: Every node gets its session and disks back automatically.
          - within: 180
            probe:
              machine: node3
              run: for d in /dev/disk/by-id/wwn-0x6001405*; do dd if=$d bs=4k count=1 iflag=direct | head -1; done
              shows: (kept\n){3}
            text:
              ko: node1이 재부팅 전에 쓴 내용이 남아 있습니다.
              en: The disks still hold what node1 wrote before the reboot.
    promises:
      - id: node3-power
        keepsQuorum: true
        under:
          - power-off
        within: 30
      - id: cold-restart
        keepsGoals:
          - luns
          - acls
          - disks
          - cluster
        under:
          - restart
  files: {}
- revision: b8eb665cad802145
  releases:
    - 1.1.0
  changes:
    lab/goals/acls/checks/5..6: []
    lab/goals/disks/checks/0/otherwise/ko: $node에 현재 이니시에이터 이름으로 로그인한 세션이 없습니다.
    lab/goals/disks/checks/0/otherwise/en: $node is not logged in under its current initiator name.
- revision: 51910401b0a2cfd9
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: 2b16bc4e0d40f4e9
  releases:
    - 0.13.0
  changes:
    lab/format: 10
- revision: 10252fde961f396a
  releases:
    - 0.10.0
    - 0.11.0
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/goals/boot/checks/3/admits: null
    lab/goals/boot/checks/3/holds: allows('node2', '192.168.90.110', 3260)
    lab/exam/1..1:
      - id: node3-power
        title:
          ko: node3의 전원이 꺼집니다.
          en: node3 loses power.
        weight: 1
        do:
          - powerOff: node3
        expect:
          - within: 30
            holds: "['node1', 'node4'].all(n, machines[n].cluster.quorate && size(machines[n].cluster.members) == 2 && size(machines[n].initiator.disks) >= 3)"
            text:
              ko: node1과 node4가 쿼럼과 디스크를 유지합니다.
              en: node1 and node4 keep quorum and their disks.
      - id: cold-restart
        title:
          ko: 세 노드가 동시에 재시작됩니다.
          en: All three nodes restart at once.
        weight: 1
        do:
          - reset: node1
          - reset: node3
          - reset: node4
        expect:
          - within: 120
            holds: "['node1', 'node3', 'node4'].all(n, size(machines[n].initiator.disks) >= 3)"
            text:
              ko: 각 노드가 부팅하면서 타깃에 로그인합니다.
              en: Each node logs in to the target at boot.
          - within: 120
            holds: size(machines.node1.cluster.online) == 3
            text:
              ko: 세 노드가 모두 다시 Online이 됩니다.
              en: All three come back online.
    lab/promises: null
- revision: 1e2d27565e697a86
  releases:
    - 0.9.0
  changes:
    lab/format: 8
    lab/goals/acls/text/ko: 노드마다 고유한 이니시에이터 이름이 있고, 그 이름의 ACL이 읽기와 쓰기를 허용합니다. 다른 이니시에이터는 로그인할 수 없습니다.
    lab/goals/acls/text/en: Every node has a unique initiator name, with an ACL that allows reading and writing. No other initiator is admitted.
- revision: 1e7c109dc203594b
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
- revision: ae86a60eba24b5bf
  releases:
    - 0.3.0
    - 0.4.0
  changes:
    lab/format: 2
    lab/goals/acls/text/ko: 노드마다 고유한 이니시에이터 이름이 있고, 그 이름의 ACL이 읽기와 쓰기를 허용합니다.
    lab/goals/acls/text/en: Every node has a unique initiator name, with an ACL that allows reading and writing.
    lab/goals/acls/checks/4..5: []
    lab/goals/boot/text/ko: 재부팅한 뒤에도 타깃, 세션, 클러스터가 자동으로 복구됩니다.
    lab/goals/boot/text/en: The target, the sessions and the cluster come back automatically after a reboot.
    lab/goals/boot/checks/0..1: []
    lab/exam/storage-reboot/do/0..1: []
    lab/exam/storage-reboot/expect/1..2: []
- revision: 8a5481547ea3b86a
  releases:
    - 0.1.0
    - 0.2.0
  print: 3e8ad130460620b6
  changes:
    lab/format: null
    lab/goals/luns/text/en: node2 exports the files file-block.raw, nfs-block.raw and gfs2-block.raw of 2 GiB as LUNs.
    lab/goals/luns/checks/0/otherwise/ko: 백스토어가 없거나, 파일 이름이나 크기가 다릅니다.
    lab/goals/luns/checks/0/otherwise/en: A backstore is missing, or its file has another name or size.
    lab/goals/luns/checks/1/otherwise/ko: LUN이 되지 않은 백스토어가 있습니다.
    lab/goals/luns/checks/1/otherwise/en: Some backstore isn't a LUN.
    lab/goals/luns/level: required
    lab/goals/acls/text/ko: 노드마다 자기만의 이니시에이터 이름과 그 이름의 ACL이 있습니다.
    lab/goals/acls/text/en: Every node has an initiator name of its own, and an ACL of that name.
    lab/goals/acls/checks/0..4:
      - holds: "['node1', 'node3', 'node4'].all(n, 'iscsi-initiator-utils' in machines[n].packages)"
        otherwise:
          ko: iscsi-initiator-utils가 없는 노드가 있습니다.
          en: Some node lacks iscsi-initiator-utils.
      - holds: "['node1', 'node3', 'node4'].all(n, machines[n].initiator.name != '' && ['node1', 'node3', 'node4'].all(m, m == n || machines[m].initiator.name != machines[n].initiator.name))"
        otherwise:
          ko: 이름이 없거나 다른 노드와 같은 노드가 있습니다.
          en: Some node has no name, or another node's.
      - holds: "['node1', 'node3', 'node4'].all(n, machines[n].initiator.name in machines.node2.target.acls)"
        otherwise:
          ko: 타깃의 ACL에 이름이 없는 노드가 있습니다.
          en: Some node's name is in no ACL of the target.
      - holds: "['node1', 'node3', 'node4'].all(n, machines[n].initiator.name in machines.node2.target.acls && machines.node2.target.acls[machines[n].initiator.name] >= 3)"
        otherwise:
          ko: LUN이 세 개가 안 되는 ACL이 있습니다.
          en: Some ACL has fewer than three LUNs.
    lab/goals/acls/level: required
    lab/goals/disks/text/ko: node1, node3, node4가 같은 디스크 세 개를 봅니다.
    lab/goals/disks/checks/0..3:
      - holds: "['node1', 'node3', 'node4'].all(n, machines[n].initiator.name in machines[n].initiator.sessions)"
        otherwise:
          ko: 자기 이름으로 로그인하지 않은 노드가 있습니다.
          en: Some node isn't logged in under its own name.
      - holds: "['node1', 'node3', 'node4'].all(n, size(machines[n].initiator.disks) >= 3 && machines[n].initiator.disks == machines.node1.initiator.disks)"
        otherwise:
          ko: 디스크가 모자라거나 다른 노드가 있습니다.
          en: Some node has fewer disks, or other ones.
    lab/goals/disks/level: required
    lab/goals/cluster/text/ko: node1, node3, node4가 클러스터 pcs-lab에서 Online입니다.
    lab/goals/cluster/text/en: node1, node3 and node4 are Online in the cluster pcs-lab.
    lab/goals/cluster/settling: machines.node1.cluster.name == 'pcs-lab' && machines.node1.cluster.nodes == ['node1.example.com', 'node3.example.com', 'node4.example.com'] && ['node1', 'node3', 'node4'].all(n, machines[n].units.pacemaker.active)
    lab/goals/cluster/checks/0..2:
      - holds: machines.node1.cluster.name == 'pcs-lab' && machines.node1.cluster.nodes == ['node1.example.com', 'node3.example.com', 'node4.example.com']
        otherwise:
          ko: 바로 이 세 노드로 된 pcs-lab이 없습니다.
          en: There is no pcs-lab of exactly these three nodes.
      - holds: size(machines.node1.cluster.online) == 3
        otherwise:
          ko: 아직 Online이 아닌 노드가 있습니다.
          en: Some node isn't Online yet.
    lab/goals/cluster/level: required
    lab/goals/boot/text/ko: 재부팅한 뒤에도 모두 저절로 돌아옵니다.
    lab/goals/boot/text/en: After a reboot everything comes back by itself.
    lab/goals/boot/checks/0..5:
      - holds: machines.node2.target.saved
        otherwise:
          ko: 지금의 타깃 설정이 저장되어 있지 않습니다.
          en: The target's present configuration isn't saved.
      - holds: machines.node2.units.target.enabled
        otherwise:
          ko: target.service가 부팅할 때 시작하지 않습니다.
          en: target.service doesn't start at boot.
      - holds: "'iscsi-target' in machines.node2.firewall.permanent || file('node2', '/etc/firewalld/zones/public.xml').contains('3260')"
        otherwise:
          ko: 영구 방화벽 규칙에 iscsi-target이 없습니다.
          en: The permanent firewall rules lack iscsi-target.
      - holds: "['node1', 'node3', 'node4'].all(n, machines[n].initiator.automatic && machines[n].units.iscsi.enabled)"
        otherwise:
          ko: 부팅할 때 로그인하지 않는 노드가 있습니다.
          en: Some node doesn't log in at boot.
      - holds: "['node1', 'node3', 'node4'].all(n, machines[n].units.corosync.enabled && machines[n].units.pacemaker.enabled)"
        otherwise:
          ko: 클러스터가 부팅할 때 시작하지 않는 노드가 있습니다.
          en: On some node the cluster doesn't start at boot.
    lab/goals/boot/level: required
    lab/exam/storage-reboot/title/ko: 스토리지 서버 node2가 재부팅합니다.
    lab/exam/storage-reboot/weight: null
    lab/exam/storage-reboot/expect/0..1:
      - within: 180
        holds: "['node1', 'node3', 'node4'].all(n, size(machines[n].initiator.disks) >= 3 && machines[n].initiator.disks == machines.node1.initiator.disks)"
        text:
          ko: 명령 없이 모든 노드에 세션과 디스크가 돌아옵니다.
          en: Without a command, every node has its session and its disks back.
    lab/exam/node3-power/title/en: node3 loses its power.
    lab/exam/node3-power/weight: null
    lab/exam/node3-power/expect/0/text/ko: node1과 node4가 정족수와 디스크를 지킵니다.
    lab/exam/2..3: []
