# One volume group on a shared disk, owned by one node at a time.
id: lvm
exercise: ex10
title:
  ko: 클러스터의 LVM2
  en: LVM2 in a cluster
duration: 35
subject: storage
difficulty: intermediate
world: san
machines: [node3, node1, node2]

# The constraint of a move is one way to prefer a node.
tolerated:
  - {weakness: leftover-move, on: [node3]}

goals:
  - id: identity
    text:
      ko: "모든 노드가 호스트 이름을 LVM 시스템 ID로 씁니다."
      en: "Every node has its host name as LVM's system ID."
    checks:
      - each: [node1, node2, node3]
        holds: lvm('$node').systemId == machines.$node.hostname
        otherwise:
          ko: "$node의 시스템 ID가 호스트 이름이 아닙니다."
          en: "The system ID of $node is not its host name."

  - id: volume
    text:
      ko: "공유 디스크의 ha_lvm_vg_sdc에 소유자가 있고, ha_lvm_lv_sdc가 모든 공간을 씁니다."
      en: "ha_lvm_vg_sdc on a shared disk has an owner, and ha_lvm_lv_sdc uses all its space."
    checks:
      - holds: >-
          has(lvm('node3').vgs.ha_lvm_vg_sdc) && size(lvm('node3').vgs.ha_lvm_vg_sdc.luns) == size(lvm('node3').vgs.ha_lvm_vg_sdc.pvs)
        otherwise:
          ko: "node3의 iSCSI 디스크에 ha_lvm_vg_sdc가 없습니다."
          en: "node3 does not see ha_lvm_vg_sdc on an iSCSI disk."
      - holds: >-
          lvm('node3').vgs.ha_lvm_vg_sdc.systemId != ''
        otherwise:
          ko: "VG에 시스템 ID가 없습니다."
          en: "The VG has no system ID."
      - holds: >-
          has(lvm('node3').vgs.ha_lvm_vg_sdc.lvs.ha_lvm_lv_sdc)
        otherwise:
          ko: "ha_lvm_lv_sdc가 없습니다."
          en: "There is no ha_lvm_lv_sdc."
      - holds: >-
          lvm('node3').vgs.ha_lvm_vg_sdc.free == 0
        otherwise:
          ko: "VG에 남은 공간이 있습니다."
          en: "The VG has space left."

  - id: seen
    text:
      ko: "다른 노드에서도 VG가 보입니다."
      en: "The other nodes see the VG too."
    checks:
      - each: &others [node1, node2, node4]
        holds: has(lvm('$node').vgs.ha_lvm_vg_sdc) || '$node' == 'node4' && !machines.node4.cluster.configured
        otherwise:
          ko: "$node에서 VG가 보이지 않아 넘겨받을 수 없습니다."
          en: "$node does not see the VG, so it could not take it over."

  - id: group
    text:
      ko: "ha_sdc_group이 node3에서 볼륨을 활성화하고 /ha_sdc에 마운트합니다. 어느 노드든 이 그룹을 넘겨받을 수 있습니다."
      en: "ha_sdc_group activates the volume on node3 and mounts it on /ha_sdc. Any node can take it over."
    settling: '!idle'
    checks:
      - running: &lvm LVM-activate vgname=ha_lvm_vg_sdc
      - running: &fs Filesystem directory=/ha_sdc
      - holds: >-
          ['LVM-activate vgname=ha_lvm_vg_sdc', 'Filesystem directory=/ha_sdc'].all(r, 'ha_sdc_group' in resource(r).parents)
        otherwise:
          ko: "두 리소스가 모두 ha_sdc_group에 있어야 합니다."
          en: "Both resources must be in ha_sdc_group."
      - startsBefore: [*lvm, *fs]
      - holds: >-
          ['node1', 'node2'].all(n, preference('node3', 'ha_sdc_group') > preference(n, 'ha_sdc_group'))
        otherwise:
          ko: "그룹이 node3을 선호하지 않습니다."
          en: "The group doesn't prefer node3."
      - running: {resource: *fs, on: node3}
      - holds: >-
          file('node3', '/proc/mounts').matches(r'[-/]ha_lvm_lv_sdc /ha_sdc ')
          && [lvm('node3').vgs.ha_lvm_vg_sdc.lvs.ha_lvm_lv_sdc].all(lv, lv.filesystemMib > lv.mib * 0.95)
        otherwise:
          ko: "/ha_sdc의 파일 시스템이 ha_lvm_lv_sdc 전체를 쓰지 않습니다."
          en: "The file system on /ha_sdc doesn't fill ha_lvm_lv_sdc."
      - holds: >-
          lvm('node3').vgs.ha_lvm_vg_sdc.lvs.ha_lvm_lv_sdc.filesystem == 'xfs'
        otherwise: {ko: 볼륨이 XFS로 포맷되어 있지 않습니다., en: The volume is not formatted with XFS.}
      - each: [node1, node2, node3]
        takesOver: {resource: ha_sdc_group, on: $node}

  - id: fencing
    guard: true
    text:
      ko: 모든 노드를 계속 펜싱할 수 있습니다. 펜싱 없이 VG를 넘겨받는 것은 위험합니다.
      en: Every node can still be fenced. Without that, taking over the VG is unsafe.
    checks:
      - fenceable: all

# A goal without a fitting hint gets that of an earlier one. The diagnosis covers wrong devices, types and failed starts.
hints:
  - goal: identity
    each: [node1, node2, node3]
    when: lvm('$node').systemId != machines.$node.hostname
    nudge:
      ko: "$node에서 lvm systemid는 무엇을 출력합니까?"
      en: "What does lvm systemid print on $node?"
    diagnosis:
      ko: "lvm.conf는 노드마다 따로 있습니다. 줄 앞의 #도 지워야 합니다."
      en: "Each node has its own lvm.conf. The # before the line has to go too."
    command:
      machine: $node
      type: >-
        sed -i 's/^.*system_id_source = .*/system_id_source = "uname"/' /etc/lvm/lvm.conf

  - goal: volume
    when: "!has(lvm('node3').vgs.ha_lvm_vg_sdc) && lvm('node3').unused.exists(d, d.startsWith('/dev/sdc'))"
    nudge: &vgs {ko: node3에서 vgs -o+systemid와 lvs를 봅니다., en: Look at vgs -o+systemid and lvs on node3.}
    diagnosis: &no-vg {ko: 볼륨 그룹이 아직 없습니다., en: There is no such volume group yet.}
    command:
      machine: node3
      type: >-
        vgcreate --setautoactivation n ha_lvm_vg_sdc fact(lvm('node3').unused.filter(d, d.startsWith('/dev/sdc'))[0])
  - goal: volume
    when: "!has(lvm('node3').vgs.ha_lvm_vg_sdc) && size(lvm('node3').unused) > 0"
    nudge: *vgs
    diagnosis: *no-vg
    command: {machine: node3, type: "vgcreate --setautoactivation n ha_lvm_vg_sdc fact(lvm('node3').unused[0])"}
  - goal: volume
    when: has(lvm('node3').vgs.ha_lvm_vg_sdc) && size(lvm('node3').vgs.ha_lvm_vg_sdc.luns) < size(lvm('node3').vgs.ha_lvm_vg_sdc.pvs)
    nudge: {ko: node3에서 pvs를 봅니다., en: Look at pvs on node3.}
    diagnosis:
      ko: "VG를 로컬 디스크에 만들었습니다. 지우고 공유 디스크에 다시 만듭니다."
      en: "The VG was made on a local disk. Remove it, and make it again on a shared one."
    command: {machine: node3, type: vgremove -y ha_lvm_vg_sdc}
  - goal: volume
    when: has(lvm('node3').vgs.ha_lvm_vg_sdc) && lvm('node3').vgs.ha_lvm_vg_sdc.systemId == '' && lvm('node3').systemId != ''
    nudge: *vgs
    diagnosis:
      ko: "lvm.conf를 고치기 전에 만든 VG에는 시스템 ID가 없습니다."
      en: "A VG that was made before lvm.conf was edited has no system ID."
    command: {machine: node3, type: vgchange --systemid $(uname -n) ha_lvm_vg_sdc}
  - goal: volume
    when: has(lvm('node3').vgs.ha_lvm_vg_sdc) && size(lvm('node3').vgs.ha_lvm_vg_sdc.lvs) == 0
    nudge: *vgs
    diagnosis:
      ko: "논리 볼륨이 없습니다. 메타데이터도 자리를 차지하므로 -L 2G는 들어가지 않습니다."
      en: "There is no logical volume. -L 2G doesn't fit, because the metadata needs space too."
    command: {machine: node3, type: lvcreate -l 100%FREE -n ha_lvm_lv_sdc ha_lvm_vg_sdc}
  - goal: volume
    when: has(lvm('node3').vgs.ha_lvm_vg_sdc) && lvm('node3').vgs.ha_lvm_vg_sdc.free > 0
    nudge: *vgs
    diagnosis: {ko: VFree가 0이 아닙니다., en: VFree isn't 0.}
    command: {machine: node3, type: lvextend -l +100%FREE ha_lvm_vg_sdc/ha_lvm_lv_sdc}

  - goal: seen
    each: *others
    when: has(lvm('node3').vgs.ha_lvm_vg_sdc) && !has(lvm('$node').vgs.ha_lvm_vg_sdc) && machines.$node.cluster.configured
    nudge: {ko: $node에서 lsblk와 vgs --foreign을 봅니다., en: Look at lsblk and vgs --foreign on $node.}
    diagnosis:
      ko: "커널은 예전 파티션 테이블을 기억합니다. devices 파일이 있으면 LVM은 거기에 적힌 장치만 봅니다."
      en: "Its kernel remembers the old partition table. And where there is a devices file, LVM looks only at what that lists."
    command: {machine: $node, type: partprobe; vgimportdevices --foreign ha_lvm_vg_sdc}

  - goal: group
    when: >-
      'ha_lvm_vg_sdc' in lvm('node3').vgs && [lvm('node3').vgs['ha_lvm_vg_sdc'].lvs].all(lvs, size(lvs) == 1 && lvs.all(lv, !(lvs[lv].filesystem in ['', 'xfs'])))
      && size(resources('Filesystem for~ha_sdc_group')) == 0
    nudge: &type-look {ko: 볼륨이 활성화된 노드에서 lsblk -f를 실행합니다., en: Run lsblk -f where the volume is active.}
    diagnosis: &type-why {ko: 파일 시스템이 XFS가 아닙니다. 파일을 복사해 두고 다시 포맷한 뒤 복원합니다., en: 'The file system is not XFS. Copy the files away, format it again and restore them.'}
    command:
      machine: node3
      type: >-
        vgchange -ay ha_lvm_vg_sdc;
        lv=/dev/ha_lvm_vg_sdc/ha_lvm_lv_sdc; copy=$(mktemp -d) && mount $lv /mnt && cp -a /mnt/. $copy && umount /mnt &&
        mkfs.xfs -f $lv && mount $lv /mnt && cp -a $copy/. /mnt && umount /mnt
  - goal: group
    when: >-
      'ha_lvm_vg_sdc' in lvm('node3').vgs && [lvm('node3').vgs['ha_lvm_vg_sdc'].lvs].all(lvs, size(lvs) == 1 && lvs.all(lv, !(lvs[lv].filesystem in ['', 'xfs'])))
      && size(resources('Filesystem for~ha_sdc_group')) > 0 && runs('LVM-activate for~ha_sdc_group') != ''
    nudge: *type-look
    diagnosis: *type-why
    command:
      machine: runs(LVM-activate for~ha_sdc_group)
      type: >-
        pcs resource disable resource(Filesystem for~ha_sdc_group) --wait=120 &&
        lv=/dev/ha_lvm_vg_sdc/ha_lvm_lv_sdc && copy=$(mktemp -d) && mount $lv /mnt && cp -a /mnt/. $copy && umount /mnt &&
        mkfs.xfs -f $lv && mount $lv /mnt && cp -a $copy/. /mnt && umount /mnt &&
        pcs resource update resource(Filesystem for~ha_sdc_group) fstype=xfs; pcs resource enable resource(Filesystem for~ha_sdc_group) --wait=120
  - goal: group
    when: >-
      has(lvm('node3').vgs.ha_lvm_vg_sdc) && has(lvm('node3').vgs.ha_lvm_vg_sdc.lvs.ha_lvm_lv_sdc)
      && lvm('node3').vgs.ha_lvm_vg_sdc.lvs.ha_lvm_lv_sdc.filesystem == '' && size(resources('ha_sdc_group')) > 0
    nudge: &status {ko: pcs status를 봅니다., en: Look at pcs status.}
    diagnosis:
      ko: "파일 시스템이 없는 볼륨을 클러스터에 넘겼습니다. 리소스를 지우고 VG를 node3으로 되찾습니다."
      en: "The cluster was given a volume without a file system. Remove the resources, and take the VG back to node3."
    command:
      machine: node3
      type: >-
        pcs resource delete ha_sdc_group; vgchange --systemid $(uname -n) --config 'local/extra_system_ids=["node1.example.com","node2.example.com","node4.example.com"]' ha_lvm_vg_sdc
  - goal: group
    when: >-
      has(lvm('node3').vgs.ha_lvm_vg_sdc) && has(lvm('node3').vgs.ha_lvm_vg_sdc.lvs.ha_lvm_lv_sdc)
      && lvm('node3').vgs.ha_lvm_vg_sdc.lvs.ha_lvm_lv_sdc.filesystem == ''
    nudge: {ko: node3에서 lsblk -f를 봅니다., en: Look at lsblk -f on node3.}
    diagnosis:
      ko: "파일 시스템이 없습니다. 볼륨이 활성화된 노드에서만 만들 수 있습니다."
      en: "There is no file system. It can be made only where the volume is active."
    command: {machine: node3, type: vgchange -ay ha_lvm_vg_sdc; mkfs.xfs /dev/ha_lvm_vg_sdc/ha_lvm_lv_sdc}
  - goal: group
    when: has(lvm('node3').vgs.ha_lvm_vg_sdc) && has(lvm('node3').vgs.ha_lvm_vg_sdc.lvs.ha_lvm_lv_sdc) && size(resources('LVM-activate for~ha_sdc_group')) == 0
    nudge: *status
    diagnosis: {ko: VG를 넘겨받아 활성화하는 리소스가 없습니다., en: No resource takes the VG over and activates it.}
    command:
      machine: node3
      type: >-
        pcs resource create ha_lvm_sdc ocf:heartbeat:LVM-activate vgname=ha_lvm_vg_sdc vg_access_mode=system_id --group ha_sdc_group
  - goal: group
    when: size(resources('LVM-activate for~ha_sdc_group')) > 0 && size(resources('Filesystem for~ha_sdc_group')) == 0
    nudge: *status
    diagnosis: {ko: 수동으로 마운트한 것은 다른 노드로 넘어가지 않습니다., en: A manual mount does not fail over.}
    command:
      machine: node3
      type: >-
        pcs resource create ha_fs_sdc ocf:heartbeat:Filesystem device=/dev/ha_lvm_vg_sdc/ha_lvm_lv_sdc directory=/ha_sdc fstype=xfs --group ha_sdc_group
  - goal: group
    when: >-
      size(resources('Filesystem for~ha_sdc_group')) > 0 && size(resources('LVM-activate for~ha_sdc_group')) > 0
      && !cib('node1', "//group[@id='ha_sdc_group']/primitive[@type='LVM-activate']/following-sibling::primitive[@type='Filesystem']")
    nudge: *status
    diagnosis:
      ko: "그룹은 적힌 순서대로 시작합니다. ha_sdc_group에서 볼륨이 마운트보다 먼저여야 합니다."
      en: "A group starts in its order: in ha_sdc_group the volume must come before the mount."
    command:
      machine: node3
      type: pcs resource group add ha_sdc_group resource(LVM-activate for~ha_sdc_group); pcs resource group add ha_sdc_group resource(Filesystem for~ha_sdc_group) --after resource(LVM-activate for~ha_sdc_group)
  - goal: group
    when: size(resources('ha_sdc_group')) > 0 && preference('node3', 'ha_sdc_group') <= 0
    nudge: {ko: pcs constraint를 봅니다., en: Look at pcs constraint.}
    diagnosis: {ko: 그룹이 node3을 선호하지 않습니다., en: The group doesn't prefer node3.}
    command: {machine: node3, type: pcs constraint location ha_sdc_group prefers node3.example.com=100}
  - goal: group
    when: runs('Filesystem directory=/ha_sdc') == 'node3' && lvm('node3').vgs.ha_lvm_vg_sdc.free == 0
    nudge: {ko: node3에서 df -h /ha_sdc와 lvs를 비교합니다., en: Compare df -h /ha_sdc with lvs on node3.}
    diagnosis: {ko: 볼륨을 늘려도 파일 시스템은 저절로 커지지 않습니다., en: A file system doesn't grow with its volume.}
    command: {machine: node3, type: xfs_growfs /ha_sdc}

exam:
  - id: boot
    title: {ko: 그룹이 다른 노드에 있는 동안 node3을 재부팅합니다., en: node3 reboots while the group runs elsewhere.}
    weight: 1
    do:
      - run: {machine: node1, command: pcs node standby node3.example.com --wait=60}
      - reboot: node3
      - wait: 90
    expect:
      - within: 60
        running: *fs
        text: {ko: 그룹은 계속 실행됩니다., en: The group keeps running.}
      - within: 60
        holds: "!lvm('node3').vgs.ha_lvm_vg_sdc.lvs.ha_lvm_lv_sdc.active"
        text: {ko: node3은 볼륨을 활성화하지 않고 부팅을 마칩니다., en: node3 finishes its boot without activating the volume.}
    always:
      holds: size(['node1', 'node2', 'node3'].filter(n, has(lvm(n).vgs.ha_lvm_vg_sdc) && lvm(n).vgs.ha_lvm_vg_sdc.lvs.ha_lvm_lv_sdc.active)) <= 1
      text: {ko: 볼륨이 두 노드에서 동시에 활성화되지 않습니다., en: The volume is never active on two nodes.}

promises:
  - id: power
    weight: 2
    served: ha_sdc_group
    oneHolder: ha_sdc_group
    keepsWrites: ha_sdc_group
    under: [power-off]
    within: 60

symptoms:
  - {at: end, machine: node1, run: vgchange -ay ha_lvm_vg_sdc, shows: 'Cannot access VG ha_lvm_vg_sdc with system ID node3'}
