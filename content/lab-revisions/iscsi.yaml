# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: 2521d8abc8df888a
  releases:
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: iscsi
    format: 12
    enforcesLabels: false
    title:
      ko: iSCSI로 디스크 함께 쓰기
      en: Share disks over iSCSI
    world: ready
    machines:
      - node4
      - node1
      - node2
      - node3
    goals:
      - id: luns
        text:
          ko: node4가 2 GiB 디스크 세 개를 LUN으로 내보냅니다.
          en: node4 exports three 2 GiB disks as LUNs.
        checks:
          - holds: size(machines.node4.target.backstores.filter(b, b.gib == 2.0)) >= 3
            otherwise:
              ko: 2 GiB 백스토어가 세 개보다 적습니다.
              en: There are fewer than three 2 GiB backstores.
          - holds: size(machines.node4.target.backstores.filter(b, b.gib == 2.0 && b.exported)) >= 3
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
              - node2
              - node3
              - node4
            holds: "'iscsi-initiator-utils' in machines.$node.packages"
            otherwise:
              ko: $node에 iscsi-initiator-utils가 설치되어 있지 않습니다.
              en: iscsi-initiator-utils is not installed on $node.
          - each:
              - node1
              - node2
              - node3
              - node4
            holds: machines.$node.initiator.name != '' && machines.exists_one(m, machines[m].initiator.name == machines.$node.initiator.name)
            otherwise:
              ko: $node의 이니시에이터 이름이 없거나 다른 노드와 같습니다.
              en: The initiator name of $node is missing or not unique.
          - each:
              - node1
              - node2
              - node3
              - node4
            holds: machines.$node.initiator.name in machines.node4.target.acls
            otherwise:
              ko: 타깃에 $node의 이니시에이터 이름으로 된 ACL이 없습니다.
              en: The target has no ACL for the initiator name of $node.
          - each:
              - node1
              - node2
              - node3
              - node4
            holds: machines.node4.target.writable[machines.$node.initiator.name] >= 3
            otherwise:
              ko: $node의 ACL에 쓰기 가능한 LUN이 세 개보다 적습니다.
              en: The ACL of $node has fewer than three writable LUNs.
          - reviewed:
              - open-target
          - holds: "!file('node4', '/etc/target/saveconfig.json').contains('\"generate_node_acls\": 1')"
            otherwise:
              ko: 저장된 설정에 generate_node_acls가 켜져 있어 ACL이 없는 이니시에이터도 로그인할 수 있습니다.
              en: The saved configuration has generate_node_acls on, which admits initiators without an ACL.
      - id: disks
        text:
          ko: 네 노드에 같은 디스크 세 개가 보입니다.
          en: All four nodes see the same three disks.
        checks:
          - each:
              - node1
              - node2
              - node3
              - node4
            holds: machines.$node.initiator.name in machines.$node.initiator.sessions
            otherwise:
              ko: $node에 현재 이니시에이터 이름으로 정상 동작하는 세션이 없습니다.
              en: $node has no working session under its current initiator name.
          - each:
              - node1
              - node2
              - node3
              - node4
            holds: size(machines.$node.initiator.disks) >= 3
            otherwise:
              ko: $node에 보이는 iSCSI 디스크가 세 개보다 적습니다.
              en: $node sees fewer than three iSCSI disks.
          - each:
              - node2
              - node3
              - node4
            holds: size(machines.$node.initiator.disks.filter(d, d in machines.node1.initiator.disks)) >= 3
            otherwise:
              ko: $node에 보이는 디스크가 node1과 다릅니다.
              en: $node and node1 see different disks.
      - id: purpose
        text:
          ko: 백스토어나 파일의 이름으로 NFS용 디스크와 GFS2용 디스크를 구별할 수 있습니다.
          en: The backstore or file names show which disk is for NFS and which is for GFS2.
        checks:
          - holds: machines.node4.target.backstores.exists(b, b.exported && (b.name + b.file).matches('(?i)nfs'))
            otherwise:
              ko: 이름에 nfs가 들어간 LUN이 없습니다.
              en: No LUN has nfs in its name.
          - holds: machines.node4.target.backstores.exists(b, b.exported && (b.name + b.file).matches('(?i)gfs'))
            otherwise:
              ko: 이름에 gfs2가 들어간 LUN이 없습니다.
              en: No LUN has gfs2 in its name.
          - holds: size(machines.node4.target.backstores.filter(b, b.exported && (b.name + b.file).matches('(?i)[ng]fs'))) > 1
            otherwise:
              ko: NFS와 GFS2에는 서로 다른 LUN이 필요합니다.
              en: NFS and GFS2 each need a LUN of their own.
      - id: boot
        text:
          ko: 재부팅한 뒤에도 타깃과 데이터, 세션이 자동으로 복구됩니다.
          en: The target, its data and the sessions come back automatically after a reboot.
        checks:
          - reviewed:
              - volatile-storage
          - holds: machines.node4.target.saved
            otherwise:
              ko: 현재 타깃 설정이 저장되어 있지 않습니다.
              en: The current target configuration is not saved.
          - holds: machines.node4.units.target.enabled
            otherwise:
              ko: node4에서 target.service가 부팅할 때 시작하지 않습니다.
              en: target.service is not enabled on node4.
          - admits:
              machine: node4
              from: 192.168.90.110
              port: 3260
            otherwise:
              ko: node4의 방화벽이 지금 또는 재부팅 뒤에 iSCSI를 막습니다.
              en: The firewall of node4 blocks iSCSI, now or after a reboot.
          - each:
              - node1
              - node2
              - node3
              - node4
            holds: machines.$node.initiator.automatic && machines.$node.units.iscsi.enabled
            otherwise:
              ko: $node에서 부팅할 때 로그인하지 않습니다.
              en: $node does not log in at boot.
    exam:
      - id: storage-reboot
        title:
          ko: 스토리지 서버 node4를 재부팅합니다.
          en: The storage server node4 reboots.
        weight: 1
        do:
          - run:
              machine: node1
              command: for d in /dev/disk/by-id/wwn-0x6001405*; do echo kept | dd of=$d bs=4k conv=sync,fsync oflag=direct; done
          - reboot: node4
          - wait: 5
        expect:
          - within: 180
            holds: "['node1', 'node2', 'node3', 'node4'].all(n, size(machines[n].initiator.disks) >= 3)"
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
          - each:
              - node1
              - node2
              - node3
              - node4
            within: 180
            probe:
              machine: $node
              run: for d in /dev/disk/by-id/wwn-0x6001405*; do dd if=/dev/zero of=$d bs=4k count=1 oflag=direct && echo ok; done
              shows: (ok\n){3}
            text:
              ko: $node에서 디스크에 쓸 수 있습니다.
              en: $node can write to them.
    promises:
      - id: cut
        keepsGoals:
          - disks
        under:
          - isolate
        on:
          - node2
      - id: reset
        keepsGoals:
          - luns
          - acls
          - disks
        under:
          - restart
  files: {}
- revision: ba1a5d148c6cb952
  releases:
    - 1.1.0
  changes:
    lab/goals/acls/checks/5..6: []
    lab/goals/disks/checks/0/otherwise/ko: $node에 현재 이니시에이터 이름으로 로그인한 세션이 없습니다.
    lab/goals/disks/checks/0/otherwise/en: $node is not logged in under its current initiator name.
- revision: b89f6f95cd9bcf0c
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: 53ccb2434d6579e3
  releases:
    - 0.13.0
  changes:
    lab/format: 10
- revision: ab5ad84bc72d4878
  releases:
    - 0.10.0
    - 0.11.0
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/goals/boot/checks/3/admits: null
    lab/goals/boot/checks/3/holds: allows('node4', '192.168.90.110', 3260)
    lab/exam/1..1:
      - id: cut
        title:
          ko: node2의 네트워크가 20초 동안 끊어집니다.
          en: node2 loses its network for 20 seconds.
        weight: 1
        do:
          - unplug: node2 eth1
          - wait: 20
          - plug: node2 eth1
        expect:
          - within: 60
            holds: "['node1', 'node2', 'node3', 'node4'].all(n, size(machines[n].initiator.disks) >= 3)"
            text:
              ko: node2의 세션이 자동으로 복구됩니다.
              en: Its session recovers automatically.
      - id: reset
        title:
          ko: node1, node2, node3을 리셋합니다.
          en: node1, node2 and node3 are reset.
        weight: 1
        do:
          - reset: node1
          - reset: node2
          - reset: node3
        expect:
          - within: 90
            holds: "['node1', 'node2', 'node3', 'node4'].all(n, size(machines[n].initiator.disks) >= 3)"
            text:
              ko: 각 노드가 부팅하면서 로그인합니다.
              en: Each of them logs in at boot.
    lab/promises: null
- revision: 367156f22e56cdd4
  releases:
    - 0.9.0
  changes:
    lab/format: 8
    lab/goals/acls/text/ko: 노드마다 고유한 이니시에이터 이름이 있고, 그 이름의 ACL이 읽기와 쓰기를 허용합니다. 다른 이니시에이터는 로그인할 수 없습니다.
    lab/goals/acls/text/en: Every node has a unique initiator name, with an ACL that allows reading and writing. No other initiator is admitted.
    lab/goals/purpose/checks/2..3: []
- revision: aaadada731788b32
  releases:
    - 0.5.0
    - 0.6.0
    - 0.7.0
    - 0.8.0
    - 0.8.1
  changes:
    lab/format: 5
    lab/enforcesLabels: null
- revision: 06cdef9f6cf18ffb
  releases:
    - 0.3.0
    - 0.4.0
  changes:
    lab/format: 2
    lab/goals/acls/text/ko: 노드마다 고유한 이니시에이터 이름이 있고, 그 이름의 ACL이 읽기와 쓰기를 허용합니다.
    lab/goals/acls/text/en: Every node has a unique initiator name, with an ACL that allows reading and writing.
    lab/goals/acls/checks/4..5: []
    lab/goals/boot/text/ko: 재부팅한 뒤에도 타깃과 세션이 자동으로 복구됩니다.
    lab/goals/boot/text/en: The target and the sessions come back automatically after a reboot.
    lab/goals/boot/checks/0..1: []
    lab/exam/storage-reboot/do/0..1: []
    lab/exam/storage-reboot/expect/1..2: []
- revision: 44d6341bb10b3463
  releases:
    - 0.1.0
    - 0.2.0
  print: 8651529867b4b1d2
  changes:
    lab/format: null
    lab/goals/luns/text/en: node4 exports three disks of 2 GiB as LUNs.
    lab/goals/luns/checks/0/otherwise/ko: 2 GiB 백스토어가 아직 세 개가 안 됩니다.
    lab/goals/luns/checks/0/otherwise/en: There aren't three backstores of 2 GiB yet.
    lab/goals/luns/checks/1/otherwise/ko: LUN이 되지 않은 백스토어가 있습니다.
    lab/goals/luns/checks/1/otherwise/en: Some backstore isn't a LUN.
    lab/goals/luns/level: required
    lab/goals/acls/text/ko: 노드마다 자기만의 이니시에이터 이름과 그 이름의 ACL이 있습니다.
    lab/goals/acls/text/en: Every node has an initiator name of its own, and an ACL of that name.
    lab/goals/acls/checks/0..4:
      - holds: "['node1', 'node2', 'node3', 'node4'].all(n, 'iscsi-initiator-utils' in machines[n].packages)"
        otherwise:
          ko: iscsi-initiator-utils가 없는 노드가 있습니다.
          en: Some node lacks iscsi-initiator-utils.
      - holds: "['node1', 'node2', 'node3', 'node4'].all(n, machines[n].initiator.name != '' && ['node1', 'node2', 'node3', 'node4'].all(m, m == n || machines[m].initiator.name != machines[n].initiator.name))"
        otherwise:
          ko: 이름이 없거나 다른 노드와 같은 노드가 있습니다.
          en: Some node has no name, or another node's.
      - holds: "['node1', 'node2', 'node3', 'node4'].all(n, machines[n].initiator.name in machines.node4.target.acls)"
        otherwise:
          ko: 타깃의 ACL에 이름이 없는 노드가 있습니다.
          en: Some node's name is in no ACL of the target.
      - holds: "['node1', 'node2', 'node3', 'node4'].all(n, machines[n].initiator.name in machines.node4.target.acls && machines.node4.target.acls[machines[n].initiator.name] >= 3)"
        otherwise:
          ko: LUN이 세 개가 안 되는 ACL이 있습니다.
          en: Some ACL has fewer than three LUNs.
    lab/goals/acls/level: required
    lab/goals/disks/text/ko: 네 노드가 같은 디스크 세 개를 봅니다.
    lab/goals/disks/checks/0..3:
      - holds: "['node1', 'node2', 'node3', 'node4'].all(n, machines[n].initiator.name in machines[n].initiator.sessions)"
        otherwise:
          ko: 자기 이름으로 로그인하지 않은 노드가 있습니다.
          en: Some node isn't logged in under its own name.
      - holds: "['node1', 'node2', 'node3', 'node4'].all(n, size(machines[n].initiator.disks) >= 3 && machines[n].initiator.disks == machines.node1.initiator.disks)"
        otherwise:
          ko: 디스크가 모자라거나 다른 노드가 있습니다.
          en: Some node has fewer disks, or other ones.
    lab/goals/disks/level: required
    lab/goals/purpose/text/ko: 어느 디스크가 NFS용이고 GFS2용인지 이름으로 알 수 있습니다.
    lab/goals/purpose/text/en: The names tell which disk is for NFS and which for GFS2.
    lab/goals/purpose/checks/0..2:
      - holds: "['nfs', 'gfs'].all(use, machines.node4.target.backstores.exists(b, b.exported && (b.name + b.file).contains(use)))"
        otherwise:
          ko: 이름에 nfs나 gfs2가 든 LUN이 모자랍니다.
          en: A LUN with nfs or gfs2 in its name is missing.
    lab/goals/purpose/level: extended
    lab/goals/boot/text/ko: 재부팅한 뒤에도 모두 저절로 돌아옵니다.
    lab/goals/boot/text/en: After a reboot everything comes back by itself.
    lab/goals/boot/checks/0..4:
      - holds: machines.node4.target.saved
        otherwise:
          ko: 지금의 타깃 설정이 저장되어 있지 않습니다.
          en: The target's present configuration isn't saved.
      - holds: machines.node4.units.target.enabled
        otherwise:
          ko: target.service가 부팅할 때 시작하지 않습니다.
          en: target.service doesn't start at boot.
      - holds: "'iscsi-target' in machines.node4.firewall.permanent || file('node4', '/etc/firewalld/zones/public.xml').contains('3260')"
        otherwise:
          ko: 영구 방화벽 규칙에 iscsi-target이 없습니다.
          en: The permanent firewall rules lack iscsi-target.
      - holds: "['node1', 'node2', 'node3', 'node4'].all(n, machines[n].initiator.automatic && machines[n].units.iscsi.enabled)"
        otherwise:
          ko: 부팅할 때 로그인하지 않는 노드가 있습니다.
          en: Some node doesn't log in at boot.
    lab/goals/boot/level: required
    lab/exam/storage-reboot/title/ko: 스토리지 서버 node4가 재부팅합니다.
    lab/exam/storage-reboot/weight: null
    lab/exam/storage-reboot/expect/0..2:
      - within: 180
        holds: "['node1', 'node2', 'node3', 'node4'].all(n, size(machines[n].initiator.disks) >= 3 && machines[n].initiator.disks == machines.node1.initiator.disks)"
        text:
          ko: 명령 없이 모든 노드에 세션과 디스크가 돌아옵니다.
          en: Without a command, every node has its session and its disks back.
    lab/exam/cut/title/en: The network of node2 is cut for 20 seconds.
    lab/exam/cut/weight: null
    lab/exam/cut/expect/0..1:
      - within: 60
        holds: "['node1', 'node2', 'node3', 'node4'].all(n, size(machines[n].initiator.disks) >= 3 && machines[n].initiator.disks == machines.node1.initiator.disks)"
        text:
          ko: node2의 세션이 저절로 복구됩니다.
          en: node2's session recovers by itself.
    lab/exam/reset/title/ko: node1이 리셋됩니다.
    lab/exam/reset/title/en: node1 is reset.
    lab/exam/reset/weight: null
    lab/exam/reset/do/1..3: []
    lab/exam/reset/expect/0..1:
      - within: 90
        holds: "['node1', 'node2', 'node3', 'node4'].all(n, size(machines[n].initiator.disks) >= 3 && machines[n].initiator.disks == machines.node1.initiator.disks)"
        text:
          ko: node1이 부팅하면서 로그인합니다.
          en: node1 logs in as it boots.
