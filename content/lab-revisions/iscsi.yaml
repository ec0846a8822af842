# Written by tools/keep-lab-revisions.ts. Results are graded by these definitions: do not edit them.
- revision: 44d6341bb10b3463
  releases:
    - 0.1.0
    - 0.2.0
    - 0.3.0
  print: 8651529867b4b1d2
  lab:
    id: iscsi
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
        level: required
        text:
          ko: node4가 2 GiB 디스크 세 개를 LUN으로 내보냅니다.
          en: node4 exports three disks of 2 GiB as LUNs.
        checks:
          - holds: size(machines.node4.target.backstores.filter(b, b.gib == 2.0)) >= 3
            otherwise:
              ko: 2 GiB 백스토어가 아직 세 개가 안 됩니다.
              en: There aren't three backstores of 2 GiB yet.
          - holds: size(machines.node4.target.backstores.filter(b, b.gib == 2.0 && b.exported)) >= 3
            otherwise:
              ko: LUN이 되지 않은 백스토어가 있습니다.
              en: Some backstore isn't a LUN.
      - id: acls
        level: required
        text:
          ko: 노드마다 자기만의 이니시에이터 이름과 그 이름의 ACL이 있습니다.
          en: Every node has an initiator name of its own, and an ACL of that name.
        checks:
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
      - id: disks
        level: required
        text:
          ko: 네 노드가 같은 디스크 세 개를 봅니다.
          en: All four nodes see the same three disks.
        checks:
          - holds: "['node1', 'node2', 'node3', 'node4'].all(n, machines[n].initiator.name in machines[n].initiator.sessions)"
            otherwise:
              ko: 자기 이름으로 로그인하지 않은 노드가 있습니다.
              en: Some node isn't logged in under its own name.
          - holds: "['node1', 'node2', 'node3', 'node4'].all(n, size(machines[n].initiator.disks) >= 3 && machines[n].initiator.disks == machines.node1.initiator.disks)"
            otherwise:
              ko: 디스크가 모자라거나 다른 노드가 있습니다.
              en: Some node has fewer disks, or other ones.
      - id: purpose
        level: extended
        text:
          ko: 어느 디스크가 NFS용이고 GFS2용인지 이름으로 알 수 있습니다.
          en: The names tell which disk is for NFS and which for GFS2.
        checks:
          - holds: "['nfs', 'gfs'].all(use, machines.node4.target.backstores.exists(b, b.exported && (b.name + b.file).contains(use)))"
            otherwise:
              ko: 이름에 nfs나 gfs2가 든 LUN이 모자랍니다.
              en: A LUN with nfs or gfs2 in its name is missing.
      - id: boot
        level: required
        text:
          ko: 재부팅한 뒤에도 모두 저절로 돌아옵니다.
          en: After a reboot everything comes back by itself.
        checks:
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
    exam:
      - id: storage-reboot
        title:
          ko: 스토리지 서버 node4가 재부팅합니다.
          en: The storage server node4 reboots.
        do:
          - reboot: node4
          - wait: 5
        expect:
          - within: 180
            holds: "['node1', 'node2', 'node3', 'node4'].all(n, size(machines[n].initiator.disks) >= 3 && machines[n].initiator.disks == machines.node1.initiator.disks)"
            text:
              ko: 명령 없이 모든 노드에 세션과 디스크가 돌아옵니다.
              en: Without a command, every node has its session and its disks back.
      - id: cut
        title:
          ko: node2의 네트워크가 20초 동안 끊어집니다.
          en: The network of node2 is cut for 20 seconds.
        do:
          - unplug: node2 eth1
          - wait: 20
          - plug: node2 eth1
        expect:
          - within: 60
            holds: "['node1', 'node2', 'node3', 'node4'].all(n, size(machines[n].initiator.disks) >= 3 && machines[n].initiator.disks == machines.node1.initiator.disks)"
            text:
              ko: node2의 세션이 저절로 복구됩니다.
              en: node2's session recovers by itself.
      - id: reset
        title:
          ko: node1이 리셋됩니다.
          en: node1 is reset.
        do:
          - reset: node1
        expect:
          - within: 90
            holds: "['node1', 'node2', 'node3', 'node4'].all(n, size(machines[n].initiator.disks) >= 3 && machines[n].initiator.disks == machines.node1.initiator.disks)"
            text:
              ko: node1이 부팅하면서 로그인합니다.
              en: node1 logs in as it boots.
  files: {}
