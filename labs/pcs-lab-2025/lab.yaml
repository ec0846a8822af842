# The exercise on page 114 of the 2025 edition.
id: pcs-lab-2025
title:
  ko: "pcs-lab: 스토리지와 SCSI 펜싱"
  en: "pcs-lab: storage and SCSI fencing"
duration: 40
subject: cluster
difficulty: intermediate
tools: course
world: after-nodes-2025
machines: [node1, node2, node3, node4]
tolerated:
  # The slides let students switch these off.
  - firewall-off
  - {weakness: selinux-not-enforcing, untilReboot: true}
  # The slides' fence_scsi doesn't restart a node.
  - stays-off
  # That trial leaves a member running if it is the target, as in the slides. The promise restarts all machines instead.
  - lost-at-boot

goals:
  - id: luns
    text:
      ko: iSCSI 타깃이 2 GiB 파일 세 개를 LUN으로 제공합니다.
      en: An iSCSI target offers the three files of 2 GiB as LUNs.
    checks:
      - holds: >-
          machines.exists(m, ['file-block.raw', 'nfs-block.raw', 'gfs2-block.raw'].all(name,
          machines[m].target.backstores.exists(b, name in [b.file, b.name] && b.gib == 2.0 && b.exported)))
        otherwise:
          ko: file-block.raw, nfs-block.raw, gfs2-block.raw를 모두 2 GiB LUN으로 제공하는 머신이 없습니다.
          en: No machine offers all of file-block.raw, nfs-block.raw and gfs2-block.raw as LUNs of 2 GiB.

  - id: disks
    text:
      ko: node1, node3, node4에 세 디스크가 연결되어 있습니다.
      en: node1, node3 and node4 have the three disks.
    checks:
      - each: &nodes [node1, node3, node4]
        holds: size(machines.$node.initiator.disks) >= 3
        otherwise:
          ko: $node에 연결된 iSCSI 디스크가 세 개보다 적습니다.
          en: $node has fewer than three iSCSI disks.
      - each: [node1, node3]
        holds: "['node1', 'node3', 'node4'].exists_one(m, machines[m].initiator.name == machines.$node.initiator.name)"
        otherwise:
          ko: $node의 이니시에이터 이름을 다른 노드도 씁니다.
          en: Another node has $node's initiator name.

  - id: cluster
    text:
      ko: node1, node3, node4가 클러스터 pcs-lab에서 온라인입니다.
      en: node1, node3 and node4 are online in the cluster pcs-lab.
    settling: '!idle'
    checks:
      - each: *nodes
        holds: machines.$node.cluster.name == 'pcs-lab' && size(machines.$node.cluster.online) == 3
        otherwise:
          ko: $node에서 노드 세 대가 온라인인 클러스터 pcs-lab이 보이지 않습니다.
          en: $node doesn't see a cluster pcs-lab with three online nodes.

  - id: fencing
    text:
      ko: SCSI 펜스 장치가 /dev/sdb로 모든 노드를 펜싱할 수 있습니다.
      en: The SCSI fence device can fence every node from /dev/sdb.
    settling: '!idle'
    checks:
      - holds: resources('fence_scsi').exists(r, r.id in ['iscsi-fence-device', 'iscsi-fecne-device'])
        otherwise:
          ko: 이름이 iscsi-fence-device인 fence_scsi 장치가 없습니다.
          en: There is no fence_scsi device called iscsi-fence-device.
      - running: fence_scsi
      - probe:
          machine: node1
          run: fence_scsi --action=status --plug=$(crm_node -n) --devices=/dev/sdb
        otherwise:
          ko: /dev/sdb에 node1의 키가 등록되어 있지 않습니다.
          en: node1's key is not registered on /dev/sdb.
      - fenceable: all

  - id: review
    text:
      ko: 클러스터의 설정에서 약점이 발견되지 않습니다.
      en: No weakness is found in the cluster's configuration.
    settling: '!idle'
    level: extended
    checks:
      - running: fence_scsi
      - reviewed: all

promises:
  - id: power
    keepsQuorum: true
    fencedBy: fence_scsi
    under: [power-off]
  - id: restart
    keepsGoals: [disks, fencing]
    under: [restart]
