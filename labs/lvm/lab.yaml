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
    when: >-
      has(lvm('node3').vgs.ha_lvm_vg_sdc) && !(lvm('node3').systemId in ['', machines.node3.hostname])
      && lvm('node3').vgs.ha_lvm_vg_sdc.systemId == lvm('node3').systemId
    nudge: {ko: node3에서 vgs -o+systemid 출력을 확인합니다., en: Check vgs -o+systemid on node3.}
    diagnosis:
      ko: VG의 소유자가 호스트 이름이 아니므로, 노드의 ID를 바꾸기 전에 그룹을 중지하고 소유자부터 바꿉니다.
      en: The VG's owner isn't a host name, so stop the group and change that before the nodes' IDs.
    command:
      machine: node3
      type: |-
        pcs resource disable ha_sdc_group --wait
        vgchange -an ha_lvm_vg_sdc
        vgchange -y --systemid node3.example.com ha_lvm_vg_sdc
  - goal: identity
    each: [node1, node2, node3]
    when: lvm('$node').systemId != machines.$node.hostname
    nudge:
      ko: "$node에서 lvm systemid는 무엇을 출력합니까?"
      en: "What does lvm systemid print on $node?"
    diagnosis:
      ko: $node의 lvm.conf에 주석이 아닌 system_id_source = "uname" 줄이 필요합니다.
      en: 'lvm.conf on $node needs system_id_source = "uname", without a # before it.'
    command:
      machine: $node
      type: >-
        sed -i 's/^.*system_id_source = .*/system_id_source = "uname"/' /etc/lvm/lvm.conf

  - goal: volume
    when: >-
      !has(lvm('node3').vgs.ha_lvm_vg_sdc) && ['node1', 'node2'].exists(n, has(lvm(n).vgs.ha_lvm_vg_sdc)
      && size(lvm(n).vgs.ha_lvm_vg_sdc.luns) == size(lvm(n).vgs.ha_lvm_vg_sdc.pvs))
    nudge: {ko: 각 노드에서 vgs --foreign 출력을 비교합니다., en: Compare vgs --foreign on the nodes.}
    diagnosis:
      ko: VG는 있지만, node3에서 파티션 테이블을 다시 읽고 디스크를 LVM 장치 파일에 추가해야 합니다.
      en: The VG exists, but node3 must reread the partition table, and have the disk in its LVM devices file.
    command: {machine: node3, type: partprobe; vgimportdevices --foreign ha_lvm_vg_sdc}
  - goal: volume
    each: [node1, node2, node3]
    when: >-
      !has(lvm('$node').vgs.ha_lvm_vg_sdc) && [lvm('$node').vgs].exists(vgs, vgs.exists(vg,
      vgs[vg].pvs.exists(pv, pv.startsWith('/dev/sdc')) && vgs[vg].systemId in ['', lvm('$node').systemId]
      && size(resources('LVM-activate vgname=' + vg)) == 0))
    nudge: {ko: $node에서 pvs 출력을 확인합니다., en: Check pvs on $node.}
    diagnosis: {ko: /dev/sdc에 있는 VG의 이름이 ha_lvm_vg_sdc가 아닙니다., en: The VG on /dev/sdc isn't named ha_lvm_vg_sdc.}
    command:
      machine: $node
      type: >-
        vgrename fact(lvm('$node').vgs.filter(vg, lvm('$node').vgs[vg].pvs.exists(pv, pv.startsWith('/dev/sdc')))[0]) ha_lvm_vg_sdc
  - goal: volume
    when: >-
      !has(lvm('node3').vgs.ha_lvm_vg_sdc) && lvm('node3').vgs.exists(vg,
      lvm('node3').vgs[vg].pvs.exists(pv, pv.startsWith('/dev/sdc')) && size(resources('LVM-activate vgname=' + vg)) > 0)
    nudge: {ko: 클러스터가 활성화하는 VG의 이름은 무엇입니까?, en: What is the name of the VG that the cluster activates?}
    diagnosis:
      ko: /dev/sdc에 있는 VG의 이름이 다르므로, 리소스를 삭제한 뒤 vgrename으로 바꿉니다.
      en: The VG on /dev/sdc has another name, so delete its resources and then use vgrename.
    command: {machine: node3, type: pvs --foreign; pcs resource config}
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
      ko: VG에 로컬 디스크가 있으므로, 데이터와 함께 삭제하고 공유 디스크에 다시 만듭니다.
      en: The VG has a local disk, so remove it, with its data, and use a shared one.
    command: {machine: node3, type: vgremove -y ha_lvm_vg_sdc}
  - goal: volume
    when: has(lvm('node3').vgs.ha_lvm_vg_sdc) && lvm('node3').vgs.ha_lvm_vg_sdc.systemId == '' && lvm('node3').systemId != ''
    nudge: *vgs
    diagnosis: {ko: VG에 시스템 ID가 없어 어느 노드든 활성화할 수 있습니다., en: "The VG has no system ID, so any node can activate it."}
    command: {machine: node3, type: vgchange --systemid $(uname -n) ha_lvm_vg_sdc}
  - goal: [volume, group]
    each: [node1, node2]
    when: >-
      has(lvm('$node').vgs.ha_lvm_vg_sdc) && lvm('$node').vgs.ha_lvm_vg_sdc.systemId == '$node.example.com'
      && size(resources('LVM-activate vgname=ha_lvm_vg_sdc')) == 0
      && [lvm('$node').vgs.ha_lvm_vg_sdc].exists(vg, vg.free > 0 || !has(vg.lvs.ha_lvm_lv_sdc) || vg.lvs.ha_lvm_lv_sdc.filesystem == '')
    nudge: {ko: $node에서 vgs -o+systemid 출력을 확인합니다., en: Check vgs -o+systemid on $node.}
    diagnosis:
      ko: VG는 소유자인 $node에서만 바꿀 수 있으므로, node3에서 계속하려면 소유권을 넘깁니다.
      en: Only its owner $node may change the VG, so hand it over to go on from node3.
    command:
      machine: $node
      type: |-
        vgchange -an ha_lvm_vg_sdc &&
        vgchange -y --systemid node3.example.com ha_lvm_vg_sdc
  - goal: volume
    when: >-
      has(lvm('node3').vgs.ha_lvm_vg_sdc) && size(lvm('node3').vgs.ha_lvm_vg_sdc.lvs) == 1
      && !has(lvm('node3').vgs.ha_lvm_vg_sdc.lvs.ha_lvm_lv_sdc)
    nudge: *vgs
    diagnosis: {ko: 논리 볼륨의 이름이 ha_lvm_lv_sdc가 아닙니다., en: The logical volume isn't named ha_lvm_lv_sdc.}
    command:
      machine: node3
      type: lvrename ha_lvm_vg_sdc fact(lvm('node3').vgs.ha_lvm_vg_sdc.lvs.map(lv, lv)[0]) ha_lvm_lv_sdc
  - goal: volume
    when: has(lvm('node3').vgs.ha_lvm_vg_sdc) && size(lvm('node3').vgs.ha_lvm_vg_sdc.lvs) == 0
    nudge: *vgs
    diagnosis:
      ko: 논리 볼륨이 없으며, -l 100%FREE로 남은 공간을 모두 쓸 수 있습니다.
      en: There is no logical volume yet, and -l 100%FREE gives it all the space.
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
      ko: $node에서 파티션 테이블을 다시 읽고, 디스크를 LVM 장치 파일에 추가해야 합니다.
      en: $node must reread the partition table, and have the disk in its LVM devices file.
    command: {machine: $node, type: partprobe; vgimportdevices --foreign ha_lvm_vg_sdc}

  - goal: group
    when: cib('node1', "//clone/group[@id='ha_sdc_group']")
    nudge: {ko: pcs status 출력을 확인합니다., en: Check pcs status.}
    diagnosis:
      ko: 클론은 모든 노드에서 동시에 실행되지만, 이 볼륨은 한 노드만 쓸 수 있습니다.
      en: A clone runs on all nodes at once, but only one may use this volume.
    command:
      machine: node3
      type: |-
        pcs resource unclone ha_sdc_group
        pcs resource cleanup
  - goal: group
    when: >-
      'ha_lvm_vg_sdc' in lvm('node3').vgs && [lvm('node3').vgs['ha_lvm_vg_sdc'].lvs].all(lvs, size(lvs) == 1 && lvs.all(lv, !(lvs[lv].filesystem in ['', 'xfs'])))
      && size(resources('Filesystem for~ha_sdc_group')) == 0
    nudge: &type-look {ko: 볼륨이 활성화된 노드에서 lsblk -f를 실행합니다., en: Run lsblk -f where the volume is active.}
    diagnosis: &type-why
      ko: 파일 시스템이 XFS가 아니며, 포맷하면 파일이 지워지므로 복사해 두었다가 복원합니다.
      en: The file system isn't XFS, and formatting erases it, so copy its files away and back.
    command:
      machine: node3
      type: |-
        vgchange -ay ha_lvm_vg_sdc
        mount /dev/ha_lvm_vg_sdc/ha_lvm_lv_sdc /mnt && cp -a /mnt/. /root/saved && umount /mnt && mkfs.xfs -f /dev/ha_lvm_vg_sdc/ha_lvm_lv_sdc &&
        mount /dev/ha_lvm_vg_sdc/ha_lvm_lv_sdc /mnt && cp -a /root/saved/. /mnt && umount /mnt
  - goal: group
    when: >-
      'ha_lvm_vg_sdc' in lvm('node3').vgs && [lvm('node3').vgs['ha_lvm_vg_sdc'].lvs].all(lvs, size(lvs) == 1 && lvs.all(lv, !(lvs[lv].filesystem in ['', 'xfs'])))
      && size(resources('Filesystem for~ha_sdc_group')) > 0 && runs('LVM-activate for~ha_sdc_group') != ''
    nudge: *type-look
    diagnosis: *type-why
    command:
      machine: runs(LVM-activate for~ha_sdc_group)
      type: |-
        pcs resource disable resource(Filesystem for~ha_sdc_group) --wait=120 &&
        mount /dev/ha_lvm_vg_sdc/ha_lvm_lv_sdc /mnt && cp -a /mnt/. /root/saved && umount /mnt && mkfs.xfs -f /dev/ha_lvm_vg_sdc/ha_lvm_lv_sdc &&
        mount /dev/ha_lvm_vg_sdc/ha_lvm_lv_sdc /mnt && cp -a /root/saved/. /mnt && umount /mnt &&
        pcs resource update resource(Filesystem for~ha_sdc_group) fstype=xfs
        pcs resource enable resource(Filesystem for~ha_sdc_group) --wait=120
  - goal: group
    when: >-
      has(lvm('node3').vgs.ha_lvm_vg_sdc) && has(lvm('node3').vgs.ha_lvm_vg_sdc.lvs.ha_lvm_lv_sdc)
      && lvm('node3').vgs.ha_lvm_vg_sdc.lvs.ha_lvm_lv_sdc.filesystem == '' && size(resources('ha_sdc_group')) > 0
    nudge: &status {ko: pcs status를 봅니다., en: Look at pcs status.}
    diagnosis:
      ko: 볼륨에 파일 시스템이 없으므로, 리소스를 삭제하고 VG를 node3으로 가져옵니다.
      en: The volume has no file system, so delete the resources and take the VG back to node3.
    command:
      machine: node3
      type: |-
        pcs resource delete ha_sdc_group
        vgchange --systemid $(uname -n) --config 'local/extra_system_ids=["node1.example.com","node2.example.com","node4.example.com"]' ha_lvm_vg_sdc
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
      type: |-
        pcs resource group add ha_sdc_group resource(LVM-activate for~ha_sdc_group)
        pcs resource group add ha_sdc_group resource(Filesystem for~ha_sdc_group) --after resource(LVM-activate for~ha_sdc_group)
  - goal: group
    when: >-
      cib('node1', "//group[@id='ha_sdc_group']/meta_attributes/nvpair[@name='target-role'][@value='Stopped']")
      && ['node1', 'node2', 'node3'].all(n, lvm(n).systemId == machines[n].hostname)
    nudge: {ko: pcs status에서 disabled를 찾습니다., en: Look for "disabled" in pcs status.}
    diagnosis: {ko: 그룹이 비활성화되어 있습니다., en: The group is disabled.}
    command: {machine: node3, type: pcs resource enable ha_sdc_group}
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

  - goal: fencing
    when: same(option('stonith-enabled'), 'false') && size(resources('stonith')) > 0
    nudge: {ko: pcs property 출력을 확인합니다., en: Check pcs property.}
    diagnosis:
      ko: stonith-enabled가 false이면 클러스터는 응답 없는 노드를 펜싱하지 않고 죽었다고 가정합니다.
      en: While stonith-enabled is false, the cluster takes a silent node for dead without fencing it.
    command: {machine: node3, type: pcs property set stonith-enabled=true}
  - goal: fencing
    when: machines.node3.cluster.dc != '' && size(resources('stonith')) == 0
    nudge: {ko: pcs stonith config 출력을 확인합니다., en: Check pcs stonith config.}
    diagnosis:
      ko: 펜스 장치가 없으므로 장애가 난 노드의 리소스를 복구할 수 없습니다.
      en: There is no fence device, so nothing can be recovered from a failed node.
    command:
      machine: node3
      type: pcs stonith create kvm fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map='node1.example.com:node1;node2.example.com:node2;node3.example.com:node3'
  - goal: fencing
    nudge: {ko: 어느 장치가 어느 노드를 펜싱합니까?, en: Which device fences which node?}
    diagnosis:
      ko: 노드마다 활성화된 장치가 있어야 하고, 그 장치의 주소와 계정, 노드 이름이 맞아야 합니다.
      en: Every node needs an enabled device with the right address, login and node name.
    command: {machine: node3, type: pcs stonith config}
  - goal: [boot, power, weaknesses]
    each: [node1, node2, node3]
    when: file('$node', '/etc/fstab').matches(r'(?m)^[^#\n]*\s/ha_sdc\s')
    nudge: {ko: $node의 /etc/fstab을 읽어 봅니다., en: Read /etc/fstab on $node.}
    diagnosis: {ko: 클러스터만 마운트해야 하는 볼륨이 fstab에 있습니다., en: fstab lists a volume that only the cluster may mount.}
    command: {machine: $node, type: sed -i '\|\s/ha_sdc\s|d' /etc/fstab}
  - goal: [power, weaknesses]
    when: >-
      resources('ha_sdc_group').exists(r, !r.operations.exists(op, op.name == 'monitor' && seconds(op.interval) > 0
      && seconds(op.interval) <= 60 && op.all(key, key != 'enabled' || op[key] != 'false')))
    nudge: {ko: pcs resource config에서 monitor 작업을 확인합니다., en: Check the monitor operations in pcs resource config.}
    diagnosis:
      ko: 장애는 monitor가 발견하는데, 1분 이내 간격으로 실행되는 monitor가 없는 리소스가 있습니다.
      en: Only a monitor finds a failure, and a resource has none that runs at least once a minute.
    command:
      machine: node3
      type: pcs resource update fact(resources('ha_sdc_group').filter(r, !r.operations.exists(op, op.name == 'monitor' && seconds(op.interval) > 0 && seconds(op.interval) <= 60 && op.all(key, key != 'enabled' || op[key] != 'false')))[0].id) op monitor interval=10s
  - goal: [power, weaknesses]
    when: >-
      size(resources('ha_sdc_group')) == 2 && resources('ha_sdc_group').all(r, !r.operations.exists(op, op.name == 'monitor'
      && seconds(op.interval) > 0 && seconds(op.interval) <= 60 && op.all(key, key != 'enabled' || op[key] != 'false')))
    nudge: {ko: pcs resource config에서 monitor 작업을 확인합니다., en: Check the monitor operations in pcs resource config.}
    diagnosis:
      ko: 장애는 monitor가 발견하는데, 두 리소스 모두 1분 이내 간격으로 실행되는 monitor가 없습니다.
      en: Only a monitor finds a failure, and neither resource has one that runs at least once a minute.
    command:
      machine: node3
      type: |-
        pcs resource update resource(LVM-activate for~ha_sdc_group) op monitor interval=10s
        pcs resource update resource(Filesystem for~ha_sdc_group) op monitor interval=10s
  - goal: [power, weaknesses]
    when: same(option('no-quorum-policy'), 'ignore')
    nudge: {ko: pcs property 출력을 확인합니다., en: Check pcs property.}
    diagnosis:
      ko: no-quorum-policy가 ignore이면 쿼럼을 잃은 쪽도 리소스를 실행합니다.
      en: With no-quorum-policy=ignore, a side without quorum runs resources too.
    command: {machine: node3, type: pcs property set no-quorum-policy=stop}
  - goal: [boot, power, weaknesses]
    each: [node1, node2, node3]
    when: machines.$node.cluster.configured && !machines.$node.units.pacemaker.enabled
    nudge: {ko: $node에서 pcs status의 Daemon Status를 확인합니다., en: Check Daemon Status in pcs status on $node.}
    diagnosis: {ko: $node에서는 부팅할 때 클러스터가 시작되지 않습니다., en: The cluster doesn't start at boot on $node.}
    command: {machine: $node, type: pcs cluster enable}
  - goal: boot
    nudge: {ko: 부팅하는 노드에서 볼륨을 활성화할 수 있는 것은 무엇입니까?, en: What can activate the volume on a booting node?}
    diagnosis:
      ko: 클러스터만 활성화해야 하므로, vgchange --setautoactivation n으로 자동 활성화를 끕니다.
      en: Only the cluster may, so autoactivation must be off, as with vgchange --setautoactivation n.
    command: {machine: node3, type: "vgs --foreign -o+systemid,autoactivation"}
  - goal: power
    nudge: {ko: 다른 노드가 넘겨받으려면 무엇이 필요합니까?, en: What does another node need in order to take over?}
    diagnosis:
      ko: 이전 노드가 펜싱되어야 하고, 새 노드가 재부팅한 뒤에도 VG를 볼 수 있어야 합니다.
      en: The old node must be fenced, and the new one must see the VG even after a reboot.
    command: {machine: node1, type: vgs --foreign -o+systemid; pcs stonith status}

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
