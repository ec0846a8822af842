# One file system that three nodes write to at once.
id: gfs2
format: 2
exercise: san1
title:
  ko: 모든 노드가 함께 쓰는 GFS2
  en: GFS2 on all nodes at once
world: san
machines: [node1, node2, node3]

goals:
  - id: freeze
    level: required
    text:
      ko: "쿼럼을 잃은 노드는 리소스를 그대로 둡니다."
      en: "A node without quorum leaves its resources as they are."
    checks:
      - holds: >-
          cib('node1', "//nvpair[@name='no-quorum-policy' and @value='freeze']")
        otherwise:
          ko: "no-quorum-policy가 freeze가 아닙니다."
          en: "no-quorum-policy isn't freeze."

  - id: locking
    level: required
    text:
      ko: "리소스 dlm과 lvmlockd가 세 노드에서 실행됩니다."
      en: "The resources dlm and lvmlockd run on all three nodes."
    settling: '!idle'
    checks:
      - holds: >-
          has(machines.node1.cluster.resources.dlm) && size(machines.node1.cluster.resources.dlm.running) == 3
        otherwise:
          ko: "dlm 리소스가 실행되지 않는 노드가 있습니다."
          en: "dlm doesn't run on every node."
      - holds: >-
          has(machines.node1.cluster.resources.lvmlockd) && size(machines.node1.cluster.resources.lvmlockd.running) == 3
        otherwise:
          ko: "lvmlockd 리소스가 실행되지 않는 노드가 있습니다."
          en: "lvmlockd doesn't run on every node."

  - id: filesystem
    level: required
    text:
      ko: "공유 볼륨 vg_gfs2/lv_gfs2에 이 클러스터의 GFS2가 있습니다."
      en: "The shared volume vg_gfs2/lv_gfs2 has a GFS2 for this cluster."
    checks:
      - holds: >-
          has(lvm('node1').vgs.vg_gfs2) && lvm('node1').vgs.vg_gfs2.shared
        otherwise:
          ko: "공유 VG가 없습니다."
          en: "There is no shared VG."
      - holds: >-
          has(lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2) && lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2.filesystem == 'gfs2'
        otherwise:
          ko: "GFS2가 있는 lv_gfs2가 없습니다."
          en: "There is no lv_gfs2 with a GFS2."
      - holds: >-
          lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2.superblock.lockproto == 'lock_dlm' && lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2.superblock.locktable.startsWith('ha_cluster_lab:')
        otherwise:
          ko: "이 클러스터의 잠금을 쓰지 않습니다."
          en: "It doesn't take this cluster's locks."
      - holds: >-
          lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2.superblock.journals >= 3
        otherwise:
          ko: "저널이 노드 수보다 적습니다."
          en: "It has fewer journals than there are nodes."

  - id: mounted
    level: required
    text:
      ko: "클러스터가 잠금을 시작한 뒤 세 노드의 /gfs2-share에 마운트합니다."
      en: "The cluster mounts it on /gfs2-share of all three nodes, after the locking."
    settling: '!idle'
    checks:
      - holds: >-
          has(machines.node1.cluster.resources.gfs2_lv) && size(machines.node1.cluster.resources.gfs2_lv.running) == 3
        otherwise:
          ko: "gfs2_lv가 실행되지 않는 노드가 있습니다."
          en: "gfs2_lv doesn't run on every node."
      - holds: >-
          cib('node1', "//rsc_order[@first='gfs2_locking-clone' and @then='gfs2_vg-clone']")
        otherwise:
          ko: "부팅할 때 볼륨이 잠금 관리자를 기다리지 않습니다."
          en: "At boot the volume wouldn't wait for the lock manager."
      - holds: >-
          cib('node1', "//rsc_colocation[@rsc='gfs2_vg-clone' and @with-rsc='gfs2_locking-clone']")
        otherwise:
          ko: "잠금 관리자가 없는 노드에도 볼륨이 배치될 수 있습니다."
          en: "The volume could be placed on a node without a lock manager."
      - holds: >-
          has(machines.node1.cluster.resources.gfs2_fs) && size(machines.node1.cluster.resources.gfs2_fs.running) == 3
          && ['node1', 'node2', 'node3'].all(n, file(n, '/proc/mounts').contains(' /gfs2-share gfs2 '))
        otherwise:
          ko: "gfs2_fs가 마운트하지 않은 노드가 있습니다."
          en: "gfs2_fs hasn't mounted it on every node."

hints:
  - goal: freeze
    nudge:
      ko: "pcs property를 봅니다."
      en: "Look at pcs property."
    diagnosis:
      ko: "쿼럼이 없으면 GFS2를 언마운트할 수 없으므로 기본값 stop은 실패합니다."
      en: "GFS2 can't be unmounted without quorum, so the default, stop, would fail."
    command:
      machine: node1
      type: >-
        pcs property set no-quorum-policy=freeze
  - goal: locking
    when: &dlm-if >-
      !has(machines.node1.cluster.resources.dlm)
    nudge: &dlm-look
      ko: "pcs status를 봅니다."
      en: "Look at pcs status."
    diagnosis: &dlm-why
      ko: "잠금 관리자를 실행하는 리소스가 없습니다."
      en: "No resource runs the lock manager."
    command: &dlm
      machine: node1
      type: >-
        pcs resource create dlm ocf:pacemaker:controld op monitor interval=30s on-fail=fence --group gfs2_locking
  - goal: locking
    when: &lockd-if >-
      !has(machines.node1.cluster.resources.lvmlockd)
    nudge: &lockd-look
      ko: "pcs status를 봅니다."
      en: "Look at pcs status."
    diagnosis: &lockd-why
      ko: "LVM은 lvmlockd를 통해 DLM을 씁니다."
      en: "LVM reaches the DLM through lvmlockd."
    command: &lockd
      machine: node1
      type: >-
        pcs resource create lvmlockd ocf:heartbeat:lvmlockd op monitor interval=30s on-fail=fence --group gfs2_locking --wait=60
  - goal: locking
    when: &everywhere-if >-
      !cib('node1', "//clone/group[@id='gfs2_locking']")
    nudge: &everywhere-look
      ko: "pcs status를 봅니다."
      en: "Look at pcs status."
    diagnosis: &everywhere-why
      ko: "두 데몬은 모든 노드에서 실행되어야 합니다."
      en: "Every node needs both daemons."
    command: &everywhere
      machine: node1
      type: >-
        pcs resource clone gfs2_locking interleave=true --wait=60
  - goal: locking
    nudge:
      ko: "pcs status의 Failed Resource Actions를 읽습니다."
      en: "Read Failed Resource Actions in pcs status."
    diagnosis:
      ko: "원인을 고친 뒤에도 실패 기록이 남아 있으면 그 노드에서는 다시 시작하지 않습니다."
      en: "A failed start keeps a resource off its node until it is cleaned up, even after its cause is gone."
    command:
      machine: node1
      type: >-
        pcs resource cleanup
  - {goal: filesystem, when: *dlm-if, nudge: *dlm-look, diagnosis: *dlm-why, command: *dlm}
  - {goal: filesystem, when: *lockd-if, nudge: *lockd-look, diagnosis: *lockd-why, command: *lockd}
  - {goal: filesystem, when: *everywhere-if, nudge: *everywhere-look, diagnosis: *everywhere-why, command: *everywhere}
  - goal: filesystem
    when: &vg-if >-
      !has(lvm('node1').vgs.vg_gfs2)
    nudge: &vg-look
      ko: "node1에서 vgs와 lvs를 봅니다."
      en: "Look at vgs and lvs on node1."
    diagnosis: &vg-why
      ko: "공유 VG가 없습니다."
      en: "There is no shared VG."
    command: &vg
      machine: node1
      type: >-
        vgcreate --shared vg_gfs2 /dev/sdd
  - goal: filesystem
    when: &share-if >-
      has(lvm('node1').vgs.vg_gfs2)
      && !lvm('node1').vgs.vg_gfs2.shared
    nudge: &share-look
      ko: "node1에서 vgs와 lvs를 봅니다."
      en: "Look at vgs and lvs on node1."
    diagnosis: &share-why
      ko: "Attr가 s로 끝나지 않습니다. --shared 없이 만든 VG입니다."
      en: "Attr doesn't end in s: the VG was made without --shared."
    command: &share
      machine: node1
      type: >-
        vgchange -an vg_gfs2; vgchange --lock-type dlm vg_gfs2; vgchange --lock-start vg_gfs2
  - goal: filesystem
    when: &lv-if >-
      has(lvm('node1').vgs.vg_gfs2)
      && !has(lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2)
    nudge: &lv-look
      ko: "node1에서 vgs와 lvs를 봅니다."
      en: "Look at vgs and lvs on node1."
    diagnosis: &lv-why
      ko: "논리 볼륨이 없습니다. sy는 공유 잠금으로 활성화합니다."
      en: "There is no logical volume. sy activates it with a shared lock."
    command: &lv
      machine: node1
      type: >-
        lvcreate --activate sy -l 100%FREE -n lv_gfs2 vg_gfs2
  - goal: filesystem
    when: &mkfs-if >-
      has(lvm('node1').vgs.vg_gfs2)
      && has(lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2)
      && lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2.filesystem != 'gfs2'
    nudge: &mkfs-look
      ko: "node1에서 lsblk -f를 봅니다."
      en: "Look at lsblk -f on node1."
    diagnosis: &mkfs-why
      ko: "볼륨에 GFS2가 없습니다."
      en: "The volume has no GFS2."
    command: &mkfs
      machine: node1
      type: >-
        vgchange --lock-start vg_gfs2; lvchange -asy vg_gfs2; mkfs.gfs2 -O -j3 -p lock_dlm -t ha_cluster_lab:gfs2disk /dev/vg_gfs2/lv_gfs2
  - goal: filesystem
    when: &table-if >-
      has(lvm('node1').vgs.vg_gfs2)
      && has(lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2)
      && lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2.filesystem == 'gfs2'
      && !(lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2.superblock.lockproto == 'lock_dlm' && lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2.superblock.locktable.startsWith('ha_cluster_lab:'))
    nudge: &table-look
      ko: "마운트가 실패한 노드에서 dmesg를 봅니다."
      en: "Look at dmesg where a mount has failed."
    diagnosis: &table-why
      ko: "프로토콜은 lock_dlm이고, 잠금 테이블은 클러스터 이름으로 시작해야 합니다."
      en: "The protocol must be lock_dlm, and the lock table must begin with the cluster's name."
    command: &table
      machine: node1
      type: >-
        vgchange --lock-start vg_gfs2; lvchange -asy vg_gfs2; tunegfs2 -o lockproto=lock_dlm,locktable=ha_cluster_lab:gfs2disk /dev/vg_gfs2/lv_gfs2
  - goal: filesystem
    when: &journals-node1-if >-
      has(lvm('node1').vgs.vg_gfs2)
      && has(lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2)
      && lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2.filesystem == 'gfs2'
      && lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2.superblock.journals < 3 && file('node1', '/proc/mounts').contains(' /gfs2-share ')
    nudge: &journals-node1-look
      ko: "마운트가 실패한 노드에서 dmesg를 봅니다."
      en: "Look at dmesg where a mount has failed."
    diagnosis: &journals-node1-why
      ko: "마운트하는 노드마다 저널이 하나씩 필요합니다. 마운트한 채로 추가할 수 있습니다."
      en: "Each node that mounts needs a journal. They are added while it is mounted."
    command: &journals-node1
      machine: node1
      type: >-
        gfs2_jadd -j2 /gfs2-share
  - goal: filesystem
    when: &journals-node2-if >-
      has(lvm('node1').vgs.vg_gfs2)
      && has(lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2)
      && lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2.filesystem == 'gfs2'
      && lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2.superblock.journals < 3 && file('node2', '/proc/mounts').contains(' /gfs2-share ')
    nudge: &journals-node2-look
      ko: "마운트가 실패한 노드에서 dmesg를 봅니다."
      en: "Look at dmesg where a mount has failed."
    diagnosis: &journals-node2-why
      ko: "마운트하는 노드마다 저널이 하나씩 필요합니다. 마운트한 채로 추가할 수 있습니다."
      en: "Each node that mounts needs a journal. They are added while it is mounted."
    command: &journals-node2
      machine: node2
      type: >-
        gfs2_jadd -j2 /gfs2-share
  - goal: filesystem
    when: &journals-node3-if >-
      has(lvm('node1').vgs.vg_gfs2)
      && has(lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2)
      && lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2.filesystem == 'gfs2'
      && lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2.superblock.journals < 3 && file('node3', '/proc/mounts').contains(' /gfs2-share ')
    nudge: &journals-node3-look
      ko: "마운트가 실패한 노드에서 dmesg를 봅니다."
      en: "Look at dmesg where a mount has failed."
    diagnosis: &journals-node3-why
      ko: "마운트하는 노드마다 저널이 하나씩 필요합니다. 마운트한 채로 추가할 수 있습니다."
      en: "Each node that mounts needs a journal. They are added while it is mounted."
    command: &journals-node3
      machine: node3
      type: >-
        gfs2_jadd -j2 /gfs2-share
  - goal: filesystem
    when: &journals-if >-
      has(lvm('node1').vgs.vg_gfs2)
      && has(lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2)
      && lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2.filesystem == 'gfs2'
      && lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2.superblock.journals < 3
    nudge: &journals-look
      ko: "마운트가 실패한 노드에서 dmesg를 봅니다."
      en: "Look at dmesg where a mount has failed."
    diagnosis: &journals-why
      ko: "마운트하는 노드마다 저널이 하나씩 필요합니다. 마운트한 채로 추가할 수 있습니다."
      en: "Each node that mounts needs a journal. They are added while it is mounted."
    command: &journals
      machine: node1
      type: >-
        vgchange --lock-start vg_gfs2; lvchange -asy vg_gfs2; mount /dev/vg_gfs2/lv_gfs2 /mnt && gfs2_jadd -j2 /mnt; umount /mnt
  - {goal: mounted, when: *dlm-if, nudge: *dlm-look, diagnosis: *dlm-why, command: *dlm}
  - {goal: mounted, when: *lockd-if, nudge: *lockd-look, diagnosis: *lockd-why, command: *lockd}
  - {goal: mounted, when: *everywhere-if, nudge: *everywhere-look, diagnosis: *everywhere-why, command: *everywhere}
  - {goal: mounted, when: *vg-if, nudge: *vg-look, diagnosis: *vg-why, command: *vg}
  - {goal: mounted, when: *share-if, nudge: *share-look, diagnosis: *share-why, command: *share}
  - {goal: mounted, when: *lv-if, nudge: *lv-look, diagnosis: *lv-why, command: *lv}
  - {goal: mounted, when: *mkfs-if, nudge: *mkfs-look, diagnosis: *mkfs-why, command: *mkfs}
  - {goal: mounted, when: *table-if, nudge: *table-look, diagnosis: *table-why, command: *table}
  - {goal: mounted, when: *journals-node1-if, nudge: *journals-node1-look, diagnosis: *journals-node1-why, command: *journals-node1}
  - {goal: mounted, when: *journals-node2-if, nudge: *journals-node2-look, diagnosis: *journals-node2-why, command: *journals-node2}
  - {goal: mounted, when: *journals-node3-if, nudge: *journals-node3-look, diagnosis: *journals-node3-why, command: *journals-node3}
  - {goal: mounted, when: *journals-if, nudge: *journals-look, diagnosis: *journals-why, command: *journals}
  - goal: mounted
    when: >-
      !has(machines.node1.cluster.resources.gfs2_lv)
    nudge:
      ko: "pcs status를 봅니다."
      en: "Look at pcs status."
    diagnosis:
      ko: "볼륨을 활성화하는 리소스가 없습니다."
      en: "No resource activates the volume."
    command:
      machine: node1
      type: >-
        pcs resource create gfs2_lv ocf:heartbeat:LVM-activate vgname=vg_gfs2 lvname=lv_gfs2 activation_mode=shared vg_access_mode=lvmlockd --group gfs2_vg
  - goal: mounted
    when: >-
      !cib('node1', "//clone/group[@id='gfs2_vg']")
    nudge:
      ko: "pcs status를 봅니다."
      en: "Look at pcs status."
    diagnosis:
      ko: "그룹이 한 노드에서만 실행됩니다."
      en: "The group runs on one node only."
    command:
      machine: node1
      type: >-
        pcs resource clone gfs2_vg interleave=true
  - goal: mounted
    when: >-
      !cib('node1', "//rsc_order[@first='gfs2_locking-clone' and @then='gfs2_vg-clone']")
    nudge:
      ko: "pcs constraint를 봅니다."
      en: "Look at pcs constraint."
    diagnosis:
      ko: "부팅할 때 볼륨이 잠금 관리자를 기다리지 않습니다."
      en: "At boot the volume wouldn't wait for the lock manager."
    command:
      machine: node1
      type: >-
        pcs constraint order start gfs2_locking-clone then gfs2_vg-clone
  - goal: mounted
    when: >-
      !cib('node1', "//rsc_colocation[@rsc='gfs2_vg-clone' and @with-rsc='gfs2_locking-clone']")
    nudge:
      ko: "pcs constraint를 봅니다."
      en: "Look at pcs constraint."
    diagnosis:
      ko: "잠금 관리자가 없는 노드에도 볼륨이 배치될 수 있습니다."
      en: "The volume could be placed on a node without a lock manager."
    command:
      machine: node1
      type: >-
        pcs constraint colocation add gfs2_vg-clone with gfs2_locking-clone
  - goal: mounted
    when: >-
      !has(machines.node1.cluster.resources.gfs2_fs)
    nudge:
      ko: "pcs status를 봅니다."
      en: "Look at pcs status."
    diagnosis:
      ko: "마운트하는 리소스가 없습니다."
      en: "No resource mounts it."
    command:
      machine: node1
      type: >-
        pcs resource create gfs2_fs ocf:heartbeat:Filesystem device=/dev/vg_gfs2/lv_gfs2 directory=/gfs2-share fstype=gfs2 options=noatime op monitor interval=10s on-fail=fence --group gfs2_vg --wait=60
  - goal: mounted
    nudge:
      ko: "lvmlockctl -i와 pcs status의 실패 기록을 봅니다."
      en: "Look at lvmlockctl -i, and at the failures in pcs status."
    diagnosis:
      ko: "node1이 배타 잠금(ex)을 쥐고 있거나 실패 기록이 남아 있으면 다른 노드는 시작하지 못합니다."
      en: "Other nodes can't start while node1 holds an exclusive lock (ex), or old failures stand."
    command:
      machine: node1
      type: >-
        vgchange --lock-start vg_gfs2; lvchange -asy vg_gfs2; pcs resource cleanup

exam:
  - id: split
    title: {ko: node3이 고립된 동안 node1이 파일을 씁니다., en: node1 writes while node3 is cut off.}
    do:
      - run: {machine: node3, command: echo three > /gfs2-share/exam}
      - unplug: node3 eth1
      - wait: 10
      - run: {machine: node1, command: echo one >> /gfs2-share/exam}
    expect:
      - within: 60
        holds: file('node2', '/gfs2-share/exam') == 'three\none\n'
        text: {ko: 펜싱이 끝나면 node2가 두 노드가 쓴 내용을 읽습니다., en: After the fencing node2 reads what both have written.}
  - id: frozen
    title: {ko: node2의 커널이 멈춥니다., en: node2's kernel stands still.}
    do:
      - fault: {kind: power, machine: node2, action: freeze}
      - wait: 10
      - run: {machine: node1, command: echo meanwhile > /gfs2-share/exam}
    expect:
      - within: 240
        holds: file('node2', '/gfs2-share/exam') == 'meanwhile\n'
        text: {ko: node2는 펜싱된 뒤 스스로 다시 마운트합니다., en: node2 is fenced and mounts it again by itself.}

symptoms:
  - {at: start, machine: node1, run: vgcreate --shared vg_gfs2 /dev/sdd, shows: requires lvmlockd}
  - {at: end, machine: node2, run: dlm_tool ls gfs2disk, shows: 'members +1 2 3'}
