# The exercise on page 255 of the 2025 edition.
id: lvm-2025
title:
  ko: LVM 볼륨에 저장소 미러 만들기
  en: A repository mirror on an LVM volume
duration: 25
subject: storage
difficulty: intermediate
tools: course
world: after-volume-2025
machines: [node3, node1, node2, node4]
tolerated:
  # The slides let students switch these off.
  - firewall-off
  - {weakness: selinux-not-enforcing, untilReboot: true}
  # Page 249 adds fence_scsi. It doesn't restart a node, and gets no keys while the lab's own device unfences them.
  - stays-off
  - false-fencing
  - {weakness: fail-count, resource: fence_scsi}
  # The exercise doesn't mention autoactivation.
  - volume-autoactivation

goals:
  - id: volume
    text:
      ko: ha_lvm_lv_sdc가 /dev/sdc에 있는 ha_lvm_vg_sdc의 공간을 모두 씁니다.
      en: ha_lvm_lv_sdc takes all the space of ha_lvm_vg_sdc, on /dev/sdc.
    checks:
      - holds: lvm('node3').vgs.ha_lvm_vg_sdc.pvs.exists(pv, pv.startsWith('/dev/sdc'))
        otherwise:
          ko: node3의 /dev/sdc에 볼륨 그룹 ha_lvm_vg_sdc가 없습니다.
          en: node3 finds no volume group ha_lvm_vg_sdc on /dev/sdc.
      - holds: has(lvm('node3').vgs.ha_lvm_vg_sdc.lvs.ha_lvm_lv_sdc) && lvm('node3').vgs.ha_lvm_vg_sdc.free == 0
        otherwise:
          ko: ha_lvm_lv_sdc가 없거나 볼륨 그룹에 공간이 남아 있습니다.
          en: ha_lvm_lv_sdc is missing, or the volume group has space left.
      - each: [node1, node2]
        holds: has(lvm('$node').vgs.ha_lvm_vg_sdc)
        otherwise:
          ko: $node에서 ha_lvm_vg_sdc가 보이지 않습니다.
          en: $node doesn't find ha_lvm_vg_sdc.
      - holds: size(lvm('node3').vgs.ha_lvm_vg_sdc.lvs) == 1
        otherwise:
          ko: 다른 논리 볼륨이 공간의 일부를 차지합니다.
          en: Another logical volume has part of the space.

  - id: mounted
    text:
      ko: 클러스터가 볼륨을 /mnt/ha_sdc_lvm에 마운트합니다.
      en: The cluster mounts the volume on /mnt/ha_sdc_lvm.
    settling: '!idle'
    checks:
      - running: &mount Filesystem directory=/mnt/ha_sdc_lvm
      - startsBefore: [LVM-activate vgname=ha_lvm_vg_sdc, *mount]
      - holds: file(runs('Filesystem directory=/mnt/ha_sdc_lvm'), '/proc/mounts').contains('ha_lvm_lv_sdc /mnt/ha_sdc_lvm ')
        otherwise:
          ko: /mnt/ha_sdc_lvm에 마운트된 장치가 ha_lvm_lv_sdc가 아닙니다.
          en: The device on /mnt/ha_sdc_lvm is not ha_lvm_lv_sdc.

  - id: mirror
    text:
      ko: 볼륨에 두 저장소의 패키지가 있습니다.
      en: The volume holds the packages of both repositories.
    settling: '!idle'
    checks:
      - running: *mount
      - probe:
          machine: &holder runs(Filesystem directory=/mnt/ha_sdc_lvm)
          run: &packages find /mnt/ha_sdc_lvm -name '*.rpm'
          shows: /pacemaker-
        otherwise:
          ko: 볼륨에 highavailability의 패키지가 없습니다.
          en: The volume lacks the packages of highavailability.
      - probe: {machine: *holder, run: *packages, shows: /dlm-}
        otherwise:
          ko: 볼륨에 resilientstorage의 패키지가 없습니다.
          en: The volume lacks the packages of resilientstorage.

  - id: existing
    text:
      ko: 기존 볼륨이 데이터와 함께 /home/lvm_directory에 마운트되어 있습니다.
      en: The existing volume is mounted on /home/lvm_directory, with its data.
    settling: '!idle'
    guard: true
    checks:
      - running: Filesystem directory=/home/lvm_directory
      - holds: file(runs('Filesystem directory=/home/lvm_directory'), '/home/lvm_directory/notes.txt') != ''
        otherwise:
          ko: 기존 볼륨의 notes.txt가 사라졌습니다.
          en: notes.txt is gone from the existing volume.

  - id: safe
    text:
      ko: 펜싱과 쿼럼이 계속 데이터를 보호합니다.
      en: Fencing and quorum still protect the data.
    guard: true
    checks:
      - reviewed: [fencing-disabled, quorum-ignored, no-fence-device]

  - id: review
    text:
      ko: 설정에서 약점이 발견되지 않습니다.
      en: No weakness is found in the configuration.
    settling: '!idle'
    level: extended
    guard: true
    checks:
      - reviewed: all

hints:
  - goal: volume
    when: >-
      ['node1', 'node2', 'node3'].all(n, !('ha_lvm_vg_sdc' in lvm(n).vgs))
      && size(lvm('node3').unused.filter(disk, disk.startsWith('/dev/sdc'))) > 0
    nudge: &lvs {ko: 'vgs, lvs 출력을 확인합니다.', en: Check vgs and lvs.}
    diagnosis: {ko: 볼륨 그룹 ha_lvm_vg_sdc가 아직 없습니다., en: There is no volume group ha_lvm_vg_sdc yet.}
    command:
      machine: node3
      type: vgcreate --setautoactivation n ha_lvm_vg_sdc fact(lvm('node3').unused.filter(disk, disk.startsWith('/dev/sdc'))[0])
  - goal: volume
    each: [node1, node2, node3]
    when: >-
      !('ha_lvm_vg_sdc' in lvm('$node').vgs) && lvm('$node').vgs.exists(vg, vg != 'vg_ha_lvm' && lvm('$node').vgs[vg].pvs == ['/dev/sdc']
      && lvm('$node').vgs[vg].systemId == lvm('$node').systemId)
    nudge: *lvs
    diagnosis: {ko: /dev/sdc에 있는 볼륨 그룹의 이름이 다릅니다., en: The volume group on /dev/sdc has another name.}
    command: {machine: $node, type: "vgrename fact(lvm('$node').vgs.filter(vg, lvm('$node').vgs[vg].pvs == ['/dev/sdc'])[0]) ha_lvm_vg_sdc"}
  - goal: [volume, power]
    each: [node1, node2, node3]
    when: "!('ha_lvm_vg_sdc' in lvm('$node').vgs) && ['node1', 'node2', 'node3'].exists(n, 'ha_lvm_vg_sdc' in lvm(n).vgs)"
    nudge: &pvs {ko: $node에서 pvs --foreign 출력을 확인합니다., en: Check pvs --foreign on $node.}
    diagnosis:
      ko: $node에서 ha_lvm_vg_sdc 볼륨 그룹이 보이지 않습니다. LVM은 그 노드의 devices 파일에 있는 디스크만 사용합니다.
      en: "$node doesn't see ha_lvm_vg_sdc: LVM uses only the disks in that node's devices file."
    command:
      machine: $node
      type: >-
        partprobe; lvmdevices --adddev fact(['node1', 'node2', 'node3'].filter(n, 'ha_lvm_vg_sdc' in lvm(n).vgs).map(n,
        lvm(n).vgs.ha_lvm_vg_sdc.pvs[0])[0])
  - goal: volume
    each: [node1, node2, node3]
    when: >-
      'ha_lvm_vg_sdc' in lvm('$node').vgs && lvm('$node').vgs.ha_lvm_vg_sdc.systemId in ['', lvm('$node').systemId]
      && size(lvm('$node').vgs.ha_lvm_vg_sdc.lvs) == 0
    nudge: *lvs
    diagnosis: {ko: 볼륨 그룹에 논리 볼륨이 없습니다., en: The volume group has no logical volume.}
    command: {machine: $node, type: lvcreate -l 100%FREE -n ha_lvm_lv_sdc ha_lvm_vg_sdc}
  - goal: volume
    each: [node1, node2, node3]
    when: >-
      'ha_lvm_vg_sdc' in lvm('$node').vgs && lvm('$node').vgs.ha_lvm_vg_sdc.systemId in ['', lvm('$node').systemId]
      && !('ha_lvm_lv_sdc' in lvm('$node').vgs.ha_lvm_vg_sdc.lvs)
    nudge: *lvs
    diagnosis: {ko: 이름이 ha_lvm_lv_sdc인 논리 볼륨이 없습니다., en: No logical volume is called ha_lvm_lv_sdc.}
    command: {machine: $node, type: "lvrename ha_lvm_vg_sdc fact(lvm('$node').vgs.ha_lvm_vg_sdc.lvs.map(lv, lv)[0]) ha_lvm_lv_sdc"}
  - goal: volume
    each: [node1, node2, node3]
    when: >-
      'ha_lvm_vg_sdc' in lvm('$node').vgs && lvm('$node').vgs.ha_lvm_vg_sdc.systemId in ['', lvm('$node').systemId]
      && size(lvm('$node').vgs.ha_lvm_vg_sdc.lvs) > 1
    nudge: *lvs
    diagnosis:
      ko: 다른 논리 볼륨이 공간을 차지합니다. 삭제하면 그 안의 파일도 사라집니다.
      en: Another logical volume takes up space. Removing it deletes its files.
    command: {machine: $node, type: "lvremove -y ha_lvm_vg_sdc/fact(lvm('$node').vgs.ha_lvm_vg_sdc.lvs.filter(lv, lv != 'ha_lvm_lv_sdc')[0])"}
  - goal: volume
    each: [node1, node2, node3]
    when: >-
      'ha_lvm_vg_sdc' in lvm('$node').vgs && lvm('$node').vgs.ha_lvm_vg_sdc.systemId in ['', lvm('$node').systemId]
      && lvm('$node').vgs.ha_lvm_vg_sdc.free > 0
    nudge: *lvs
    diagnosis: {ko: 볼륨 그룹에 공간이 남아 있습니다., en: The volume group has space left.}
    command:
      machine: $node
      type: >-
        lvextend -l +100%FREE
        fact(lvm('$node').vgs.ha_lvm_vg_sdc.lvs.ha_lvm_lv_sdc.filesystem == '' ? '' : '--resizefs ')ha_lvm_vg_sdc/ha_lvm_lv_sdc
  - goal: volume
    each: [node1, node2, node3]
    when: >-
      'ha_lvm_vg_sdc' in lvm('$node').vgs && lvm('$node').vgs.ha_lvm_vg_sdc.systemId in ['', lvm('$node').systemId]
      && !lvm('$node').vgs.ha_lvm_vg_sdc.pvs.exists(pv, pv.startsWith('/dev/sdc')) && '/dev/sdc' in lvm('$node').unused
    nudge: *pvs
    diagnosis:
      ko: 볼륨 그룹이 /dev/sdc가 아닌 디스크에 있습니다. pvmove는 데이터를 보존하며 옮깁니다.
      en: The volume group isn't on /dev/sdc. pvmove moves it with its data.
    command:
      machine: $node
      type: >-
        vgextend ha_lvm_vg_sdc /dev/sdc && pvmove fact(lvm('$node').vgs.ha_lvm_vg_sdc.pvs[0]) && vgreduce ha_lvm_vg_sdc
        fact(lvm('$node').vgs.ha_lvm_vg_sdc.pvs[0])
  - goal: volume
    nudge: *lvs
    diagnosis:
      ko: 모든 노드에서 볼륨 그룹이 보이고, 논리 볼륨 하나가 그 공간을 모두 써야 합니다.
      en: Every node must see the volume group, and one logical volume must fill it.
    command: {machine: node3, type: pvs --foreign}

  - goal: mounted
    each: [node1, node2, node3]
    when: >-
      'ha_lvm_vg_sdc' in lvm('$node').vgs && lvm('$node').vgs.ha_lvm_vg_sdc.systemId in ['', lvm('$node').systemId]
      && 'ha_lvm_lv_sdc' in lvm('$node').vgs.ha_lvm_vg_sdc.lvs && lvm('$node').vgs.ha_lvm_vg_sdc.lvs.ha_lvm_lv_sdc.filesystem == ''
    nudge: &lsblk {ko: 볼륨이 활성화된 노드에서 lsblk -f를 실행합니다., en: Run lsblk -f where the volume is active.}
    diagnosis: {ko: 볼륨에 아직 파일 시스템이 없습니다., en: The volume has no file system yet.}
    command: {machine: $node, type: vgchange -ay ha_lvm_vg_sdc; mkfs.xfs /dev/ha_lvm_vg_sdc/ha_lvm_lv_sdc}
  - goal: mounted
    when: >-
      'ha_lvm_vg_sdc' in lvm('node1').vgs && 'ha_lvm_lv_sdc' in lvm('node1').vgs.ha_lvm_vg_sdc.lvs
      && lvm('node1').vgs.ha_lvm_vg_sdc.lvs.ha_lvm_lv_sdc.filesystem != '' && size(resources('LVM-activate vgname=ha_lvm_vg_sdc')) == 0
      && resources('LVM-activate').exists(r, !(r.parameters.vgname in lvm('node1').vgs))
    nudge: &config {ko: pcs resource config 출력을 확인합니다., en: Check pcs resource config.}
    diagnosis:
      ko: LVM-activate 리소스의 vgname에 해당하는 볼륨 그룹이 보이지 않습니다.
      en: An LVM-activate resource names a volume group that node1 doesn't see.
    command:
      machine: node1
      type: >-
        pcs resource update fact(resources('LVM-activate').filter(r,
        lvm('node1').vgs.all(vg, vg != r.parameters.vgname))[0].id) vgname=ha_lvm_vg_sdc; pcs resource cleanup
  - goal: mounted
    when: >-
      'ha_lvm_vg_sdc' in lvm('node1').vgs && 'ha_lvm_lv_sdc' in lvm('node1').vgs.ha_lvm_vg_sdc.lvs
      && lvm('node1').vgs.ha_lvm_vg_sdc.lvs.ha_lvm_lv_sdc.filesystem != '' && size(resources('LVM-activate vgname=ha_lvm_vg_sdc')) == 0
    nudge: &status {ko: pcs status 출력을 확인합니다., en: Check pcs status.}
    diagnosis:
      ko: ha_lvm_vg_sdc 볼륨 그룹을 넘겨받아 활성화하는 리소스가 없습니다.
      en: No resource takes ha_lvm_vg_sdc over and activates it.
    command: {machine: node1, type: pcs resource create sdc_lvm LVM-activate vgname=ha_lvm_vg_sdc vg_access_mode=system_id --group sdc_group}
  - goal: mounted
    when: resources('LVM-activate vgname=ha_lvm_vg_sdc').exists(r, r.parameters.vg_access_mode != 'system_id')
    nudge: *config
    diagnosis:
      ko: 한 번에 한 노드가 소유하는 볼륨 그룹에는 vg_access_mode=system_id가 필요합니다.
      en: A volume group that one node owns at a time needs vg_access_mode=system_id.
    command:
      machine: node1
      type: pcs resource update resource(LVM-activate vgname=ha_lvm_vg_sdc) vg_access_mode=system_id; pcs resource cleanup
  - goal: mounted
    when: >-
      size(resources('Filesystem directory=/mnt/ha_sdc_lvm')) == 0
      && size(resources('Filesystem').filter(r, r.parameters.device.matches('ha_lvm_lv_sdc$'))) > 0
    nudge: *config
    diagnosis: {ko: 볼륨의 마운트 지점이 /mnt/ha_sdc_lvm 디렉터리가 아닙니다., en: The volume's mount point isn't /mnt/ha_sdc_lvm.}
    command:
      machine: node1
      type: >-
        pcs resource update
        fact(resources('Filesystem').filter(r, r.parameters.device.matches('ha_lvm_lv_sdc$'))[0].id) directory=/mnt/ha_sdc_lvm
  - goal: mounted
    when: >-
      'ha_lvm_vg_sdc' in lvm('node1').vgs && 'ha_lvm_lv_sdc' in lvm('node1').vgs.ha_lvm_vg_sdc.lvs
      && lvm('node1').vgs.ha_lvm_vg_sdc.lvs.ha_lvm_lv_sdc.filesystem != '' && size(resources('LVM-activate vgname=ha_lvm_vg_sdc')) > 0
      && size(resources('Filesystem directory=/mnt/ha_sdc_lvm')) == 0
    nudge: *status
    diagnosis: {ko: 볼륨을 마운트하는 리소스가 없습니다., en: No resource mounts the volume.}
    command:
      machine: node1
      type: >-
        pcs resource create sdc_fs Filesystem device=/dev/ha_lvm_vg_sdc/ha_lvm_lv_sdc directory=/mnt/ha_sdc_lvm fstype=fact(lvm('node1').vgs.ha_lvm_vg_sdc.lvs.ha_lvm_lv_sdc.filesystem)
        --group fact((resource('LVM-activate vgname=ha_lvm_vg_sdc').parents + ['sdc_group'])[0])
  - goal: mounted
    when: >-
      resources('LVM-activate vgname=ha_lvm_vg_sdc').exists(r, size(r.parents) == 0)
      && size(resources('Filesystem directory=/mnt/ha_sdc_lvm')) > 0
      && !(waitsFor('Filesystem directory=/mnt/ha_sdc_lvm', 'LVM-activate vgname=ha_lvm_vg_sdc')
      && follows('Filesystem directory=/mnt/ha_sdc_lvm', 'LVM-activate vgname=ha_lvm_vg_sdc'))
    nudge: &groups {ko: 그룹은 멤버를 한 노드에서 나열된 순서대로 시작합니다., en: 'A group starts its members on one node, in their order.'}
    diagnosis: {ko: LVM-activate 리소스가 그룹에 속해 있지 않습니다., en: The LVM-activate resource is in no group.}
    command: {machine: node1, type: pcs resource group add sdc_group resource(LVM-activate vgname=ha_lvm_vg_sdc)}
  - goal: mounted
    when: >-
      resources('LVM-activate vgname=ha_lvm_vg_sdc').exists(r, size(r.parents) > 0)
      && size(resources('Filesystem directory=/mnt/ha_sdc_lvm')) > 0
      && !(waitsFor('Filesystem directory=/mnt/ha_sdc_lvm', 'LVM-activate vgname=ha_lvm_vg_sdc')
      && follows('Filesystem directory=/mnt/ha_sdc_lvm', 'LVM-activate vgname=ha_lvm_vg_sdc'))
    nudge: *groups
    diagnosis:
      ko: 마운트가 활성화 뒤에 같은 노드에서 시작한다는 보장이 없습니다.
      en: The mount isn't bound to start after the activation, on the same node.
    command:
      machine: node1
      type: >-
        pcs resource group add fact(resource('LVM-activate vgname=ha_lvm_vg_sdc').parents[0]) resource(Filesystem directory=/mnt/ha_sdc_lvm)
        --after resource(LVM-activate vgname=ha_lvm_vg_sdc)
  - goal: mounted
    when: >-
      size(resources('Filesystem directory=/mnt/ha_sdc_lvm')) > 0 && 'ha_lvm_vg_sdc' in lvm('node1').vgs
      && 'ha_lvm_lv_sdc' in lvm('node1').vgs.ha_lvm_vg_sdc.lvs
      && !parameter('Filesystem directory=/mnt/ha_sdc_lvm', 'device').matches('^(/dev/ha_lvm_vg_sdc/ha_lvm_lv_sdc$|/dev/mapper/ha_lvm_vg_sdc-ha_lvm_lv_sdc$|/dev/d(isk|m)|UUID=|LABEL=|-)')
    nudge: *config
    diagnosis:
      ko: 마운트 리소스의 device가 ha_lvm_lv_sdc 볼륨의 경로가 아닙니다.
      en: The mount's device isn't the path of ha_lvm_lv_sdc.
    command:
      machine: node1
      type: pcs resource update resource(Filesystem directory=/mnt/ha_sdc_lvm) device=/dev/ha_lvm_vg_sdc/ha_lvm_lv_sdc; pcs resource cleanup
  - goal: mounted
    when: >-
      size(resources('Filesystem directory=/mnt/ha_sdc_lvm')) > 0 && 'ha_lvm_vg_sdc' in lvm('node1').vgs
      && 'ha_lvm_lv_sdc' in lvm('node1').vgs.ha_lvm_vg_sdc.lvs && lvm('node1').vgs.ha_lvm_vg_sdc.lvs.ha_lvm_lv_sdc.filesystem != ''
      && parameter('Filesystem directory=/mnt/ha_sdc_lvm', 'fstype') != lvm('node1').vgs.ha_lvm_vg_sdc.lvs.ha_lvm_lv_sdc.filesystem
    nudge: *lsblk
    diagnosis:
      ko: fstype이 볼륨의 파일 시스템과 다릅니다. 이 값은 볼륨을 포맷하지 않습니다.
      en: fstype differs from the volume's file system. It describes the volume, and formats nothing.
    command:
      machine: node1
      type: >-
        pcs resource update resource(Filesystem directory=/mnt/ha_sdc_lvm) fstype=fact(lvm('node1').vgs.ha_lvm_vg_sdc.lvs.ha_lvm_lv_sdc.filesystem);
        pcs resource cleanup
  - goal: mounted
    nudge: *status
    diagnosis:
      ko: 볼륨 그룹을 먼저 활성화한 뒤 같은 노드에서 마운트해야 합니다.
      en: The volume group must be activated first, and then mounted on the same node.
    command: {machine: node3, type: pcs status --full}

  - goal: mirror
    when: >-
      runs('Filesystem directory=/mnt/ha_sdc_lvm') != ''
      && !('dnf-plugins-core' in machines[runs('Filesystem directory=/mnt/ha_sdc_lvm')].packages)
    nudge: {ko: dnf reposync는 저장소 전체를 내려받습니다., en: dnf reposync downloads a whole repository.}
    diagnosis: {ko: 볼륨을 마운트한 노드에 이 플러그인이 없습니다., en: The node with the mount lacks that plugin.}
    command: {machine: runs(Filesystem directory=/mnt/ha_sdc_lvm), type: dnf -y install dnf-plugins-core}
  - goal: mirror
    when: runs('Filesystem directory=/mnt/ha_sdc_lvm') != ''
    nudge: {ko: pcs status에서 볼륨을 마운트한 노드를 찾습니다., en: Find the node with the mount in pcs status.}
    diagnosis:
      ko: 두 저장소를 그 노드에서 내려받습니다. 다른 노드에서는 로컬 디스크에 저장됩니다.
      en: Download both repositories there. On another node, they would land on its local disk.
    command:
      machine: runs(Filesystem directory=/mnt/ha_sdc_lvm)
      type: dnf reposync --repoid=highavailability --repoid=resilientstorage -p /mnt/ha_sdc_lvm; sync
  - goal: mirror
    nudge: *status
    diagnosis: {ko: 볼륨이 마운트되어 있어야 패키지를 저장할 수 있습니다., en: The volume must be mounted before it can take the packages.}
    command: {machine: node3, type: pcs status}

  - goal: existing
    when: size(resources('LVM-activate vgname=vg_ha_lvm')) == 0
    nudge: *status
    diagnosis: {ko: vg_ha_lvm을 활성화하는 리소스가 없습니다., en: No resource activates vg_ha_lvm.}
    command: {machine: node1, type: pcs resource create lvm_ha_iscsi LVM-activate vgname=vg_ha_lvm vg_access_mode=system_id --group ha_lvm_group}
  - goal: existing
    when: size(resources('Filesystem directory=/home/lvm_directory')) == 0
    nudge: *status
    diagnosis: {ko: /home/lvm_directory를 마운트하는 리소스가 없습니다., en: No resource mounts /home/lvm_directory.}
    command:
      machine: node1
      type: >-
        pcs resource create lvm_ha_mount Filesystem device=/dev/vg_ha_lvm/lv_ha_lvm directory=/home/lvm_directory fstype=xfs
        --group ha_lvm_group
  - goal: existing
    when: meta('Filesystem directory=/home/lvm_directory', 'target-role') == 'Stopped'
    nudge: *status
    diagnosis: {ko: 기존 볼륨의 마운트가 비활성화되어 있습니다., en: The existing volume's mount is disabled.}
    command: {machine: node1, type: pcs resource enable ha_lvm_group resource(Filesystem directory=/home/lvm_directory) --wait}
  - goal: existing
    nudge: *status
    diagnosis:
      ko: ha_lvm_group은 계속 실행되어야 합니다. 파일을 지웠다면 그 전으로 되돌리십시오.
      en: ha_lvm_group must keep running. If its file was deleted, go back to before that.
    command: {machine: node1, type: pcs status}
  - goal: safe
    when: machines.node1.cluster.running && size(resources('stonith')) == 0
    nudge: {ko: pcs stonith config 출력을 확인합니다., en: Check pcs stonith config.}
    diagnosis: {ko: 펜스 장치가 없습니다., en: There is no fence device.}
    command:
      machine: node1
      type: >-
        pcs stonith create kvm fence_virsh ip=192.168.122.1 username=root password=centos
        pcmk_host_map='node1.example.com:node1;node2.example.com:node2;node3.example.com:node3'
  - goal: safe
    when: size(resources('stonith')) > 0 && same(option('stonith-enabled'), 'false')
    nudge: &property {ko: pcs property 출력을 확인합니다., en: Check pcs property.}
    diagnosis: {ko: '펜싱이 꺼져 있어, 응답 없는 노드가 계속 데이터를 쓸 수 있습니다.', en: 'Fencing is off, so a silent node could go on writing.'}
    command: {machine: node1, type: pcs property set stonith-enabled=true}
  - goal: safe
    when: option('no-quorum-policy') == 'ignore'
    nudge: *property
    diagnosis:
      ko: 쿼럼을 무시하므로, 갈라진 클러스터의 양쪽이 모두 서비스를 실행할 수 있습니다.
      en: Quorum is ignored, so both halves of a split cluster could run the services.
    command: {machine: node1, type: "pcs property set no-quorum-policy=fact(size(resources('controld')) > 0 ? 'freeze' : 'stop')"}
  - goal: safe
    nudge: *property
    diagnosis:
      ko: 펜스 장치가 있고 펜싱이 켜져 있어야 하며, 쿼럼을 무시하면 안 됩니다.
      en: Fencing needs a device and must be on, and quorum must not be ignored.
    command: {machine: node1, type: pcs config}

  - goal: [power, review, weaknesses]
    each: [node1, node2, node3]
    when: file('$node', '/etc/fstab').matches(r'(?m)^[^#\n]*\s/mnt/ha_sdc_lvm/?\s')
    nudge: {ko: 클러스터의 볼륨은 클러스터만 마운트해야 합니다., en: Only the cluster may mount its volumes.}
    diagnosis: {ko: $node의 /etc/fstab에도 /mnt/ha_sdc_lvm 항목이 있습니다., en: /etc/fstab on $node also lists /mnt/ha_sdc_lvm.}
    command: {machine: $node, type: sed -i '\|/mnt/ha_sdc_lvm|d' /etc/fstab}
  - goal: [power, review, weaknesses]
    each: [node1, node2, node3]
    when: machines.$node.cluster.configured && !machines.$node.units.pacemaker.enabled
    nudge:
      ko: $node에서 systemctl is-enabled pacemaker 출력을 확인합니다.
      en: Check systemctl is-enabled pacemaker on $node.
    diagnosis: {ko: $node에서는 부팅할 때 클러스터가 시작되지 않습니다., en: $node doesn't start the cluster at boot.}
    command: {machine: $node, type: pcs cluster enable}
  - goal: [power, review, weaknesses]
    when: size(machines.node1.cluster.standby) > 0
    nudge: *status
    diagnosis: {ko: 대기 상태인 노드는 아무것도 넘겨받지 않습니다., en: 'A node is in standby, so it takes nothing over.'}
    command: {machine: node1, type: pcs node unstandby --all}
  - goal: [power, review, weaknesses]
    when: cib('node1', "//rsc_location[starts-with(@id, 'cli-ban-')]")
    nudge: {ko: pcs constraint --full 출력을 확인합니다., en: Check pcs constraint --full.}
    diagnosis: {ko: pcs resource ban이 만든 금지 제약 조건이 남아 있습니다., en: A ban from pcs resource ban is still in place.}
    command:
      machine: node1
      type: pcs constraint delete fact(cibValue('node1', "//rsc_location[starts-with(@id, 'cli-ban-')]", 'id'))
  - goal: [power, review, weaknesses]
    when: cib('node1', "//node_state//nvpair[starts-with(@name, 'fail-count-') and @value='INFINITY']")
    nudge: {ko: pcs resource failcount show 출력을 확인합니다., en: Check pcs resource failcount show.}
    diagnosis:
      ko: 기록된 실패는 원인을 고친 뒤에도 지울 때까지 그 노드를 막습니다.
      en: A recorded failure bars its node until you clean it up, even after the cause is fixed.
    command: {machine: node1, type: pcs resource cleanup; crm_resource --wait}
  - goal: power
    nudge: {ko: 서비스를 넘겨받을 노드도 준비되어 있어야 합니다., en: The node that takes over must be ready too.}
    diagnosis:
      ko: 모든 노드에서 볼륨 그룹이 보이고, 그룹을 실행할 수 있어야 합니다.
      en: Every node must see the volume group, and be allowed to run its resources.
    command: {machine: node1, type: pcs status --full}
  - goal: review
    nudge: {ko: 지금 동작하는 설정도 장애나 재부팅 뒤에는 실패할 수 있습니다., en: What works now can still fail after a fault or a reboot.}
    diagnosis: {ko: 보고된 약점을 설정에서 찾아봅니다., en: Look for the reported weakness in the configuration.}
    command: {machine: node1, type: pcs config}

promises:
  - id: power
    served: *mount
    oneHolder: *mount
    keepsWrites: *mount
    under: [power-off]
