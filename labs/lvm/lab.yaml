# One volume group on a shared disk, owned by one node at a time.
id: lvm
format: 2
exercise: ex10
title:
  ko: 클러스터의 LVM2
  en: LVM2 in a cluster
world: san
machines: [node3, node1, node2]

goals:
  - id: identity
    level: required
    text:
      ko: "세 노드 모두 호스트 이름을 LVM 시스템 ID로 씁니다."
      en: "All three nodes have their host name as LVM's system ID."
    checks:
      - holds: >-
          lvm('node1').systemId == machines.node1.hostname
        otherwise:
          ko: "node1의 시스템 ID가 호스트 이름이 아닙니다."
          en: "The system ID of node1 isn't its host name."
      - holds: >-
          lvm('node2').systemId == machines.node2.hostname
        otherwise:
          ko: "node2의 시스템 ID가 호스트 이름이 아닙니다."
          en: "The system ID of node2 isn't its host name."
      - holds: >-
          lvm('node3').systemId == machines.node3.hostname
        otherwise:
          ko: "node3의 시스템 ID가 호스트 이름이 아닙니다."
          en: "The system ID of node3 isn't its host name."

  - id: volume
    level: required
    text:
      ko: "/dev/sdc의 ha_lvm_vg_sdc에 소유자가 있고, ha_lvm_lv_sdc가 모든 공간을 씁니다."
      en: "ha_lvm_vg_sdc on /dev/sdc has an owner, and ha_lvm_lv_sdc takes all its space."
    checks:
      - holds: >-
          has(lvm('node3').vgs.ha_lvm_vg_sdc) && lvm('node3').vgs.ha_lvm_vg_sdc.pvs.all(pv, pv.startsWith('/dev/sdc'))
        otherwise:
          ko: "node3의 /dev/sdc에 ha_lvm_vg_sdc가 없습니다."
          en: "node3 finds no ha_lvm_vg_sdc on /dev/sdc."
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
    level: extended
    text:
      ko: "node1과 node2에서도 VG가 보입니다."
      en: "node1 and node2 find the VG too."
    checks:
      - holds: >-
          has(lvm('node1').vgs.ha_lvm_vg_sdc)
        otherwise:
          ko: "node1에서 VG가 보이지 않아 넘겨받을 수 없습니다."
          en: "node1 doesn't find the VG, and couldn't take it over."
      - holds: >-
          has(lvm('node2').vgs.ha_lvm_vg_sdc)
        otherwise:
          ko: "node2에서 VG가 보이지 않아 넘겨받을 수 없습니다."
          en: "node2 doesn't find the VG, and couldn't take it over."

  - id: group
    level: extended
    text:
      ko: "ha_sdc_group이 node3에서 볼륨을 활성화하고 /ha_sdc에 마운트합니다."
      en: "ha_sdc_group activates the volume on node3 and mounts it on /ha_sdc."
    settling: '!idle'
    checks:
      - holds: >-
          cib('node1', "//group/primitive[@id='ha_lvm_sdc']/following-sibling::primitive[@id='ha_fs_sdc']")
        otherwise:
          ko: "한 그룹에 ha_lvm_sdc, ha_fs_sdc가 이 순서로 있어야 합니다."
          en: "No group has ha_lvm_sdc and then ha_fs_sdc."
      - holds: >-
          cib('node1', "//rsc_location[@rsc='ha_sdc_group' and @node='node3.example.com']")
        otherwise:
          ko: "그룹이 node3을 선호하지 않습니다."
          en: "The group doesn't prefer node3."
      - holds: >-
          machines.node1.cluster.resources.ha_fs_sdc.running == ['node3.example.com'] && file('node3', '/proc/mounts').contains('ha_lvm_lv_sdc /ha_sdc ')
        otherwise:
          ko: "클러스터가 node3의 /ha_sdc에 볼륨을 마운트하지 않았습니다."
          en: "The cluster hasn't mounted the volume on node3's /ha_sdc."

hints:
  - goal: identity
    when: &id-node3-if >-
      lvm('node3').systemId != machines.node3.hostname
    nudge: &id-node3-look
      ko: "node3에서 lvm systemid는 무엇을 출력합니까?"
      en: "What does lvm systemid print on node3?"
    diagnosis: &id-node3-why
      ko: "lvm.conf는 노드마다 따로 있습니다. 줄 앞의 #도 지워야 합니다."
      en: "Each node has its own lvm.conf. The # before the line has to go too."
    command: &id-node3
      machine: node3
      type: >-
        sed -i 's/^.*system_id_source = .*/system_id_source = "uname"/' /etc/lvm/lvm.conf
  - goal: identity
    when: >-
      lvm('node1').systemId != machines.node1.hostname
    nudge:
      ko: "node1에서 lvm systemid는 무엇을 출력합니까?"
      en: "What does lvm systemid print on node1?"
    diagnosis:
      ko: "lvm.conf는 노드마다 따로 있습니다. 줄 앞의 #도 지워야 합니다."
      en: "Each node has its own lvm.conf. The # before the line has to go too."
    command:
      machine: node1
      type: >-
        sed -i 's/^.*system_id_source = .*/system_id_source = "uname"/' /etc/lvm/lvm.conf
  - goal: identity
    when: >-
      lvm('node2').systemId != machines.node2.hostname
    nudge:
      ko: "node2에서 lvm systemid는 무엇을 출력합니까?"
      en: "What does lvm systemid print on node2?"
    diagnosis:
      ko: "lvm.conf는 노드마다 따로 있습니다. 줄 앞의 #도 지워야 합니다."
      en: "Each node has its own lvm.conf. The # before the line has to go too."
    command:
      machine: node2
      type: >-
        sed -i 's/^.*system_id_source = .*/system_id_source = "uname"/' /etc/lvm/lvm.conf
  - {goal: volume, when: *id-node3-if, nudge: *id-node3-look, diagnosis: *id-node3-why, command: *id-node3}
  - goal: volume
    when: &part-if >-
      !has(lvm('node3').vgs.ha_lvm_vg_sdc) && !file('node3', '/proc/partitions').contains('sdc1')
    nudge: &part-look
      ko: "node3에서 lsblk를 봅니다."
      en: "Look at lsblk on node3."
    diagnosis: &part-why
      ko: "/dev/sdc에 파티션이 없습니다."
      en: "/dev/sdc has no partition."
    command: &part
      machine: node3
      type: >-
        parted --script /dev/sdc mklabel gpt mkpart primary 0% 100% set 1 lvm on
  - goal: volume
    when: &vg-if >-
      !has(lvm('node3').vgs.ha_lvm_vg_sdc)
    nudge: &vg-look
      ko: "node3에서 vgs -o+systemid와 lvs를 봅니다."
      en: "Look at vgs -o+systemid and lvs on node3."
    diagnosis: &vg-why
      ko: "볼륨 그룹이 아직 없습니다."
      en: "There is no such volume group yet."
    command: &vg
      machine: node3
      type: >-
        vgcreate --setautoactivation n ha_lvm_vg_sdc /dev/sdc1
  - goal: volume
    when: &owner-if >-
      has(lvm('node3').vgs.ha_lvm_vg_sdc)
      && lvm('node3').vgs.ha_lvm_vg_sdc.systemId == ''
    nudge: &owner-look
      ko: "node3에서 vgs -o+systemid와 lvs를 봅니다."
      en: "Look at vgs -o+systemid and lvs on node3."
    diagnosis: &owner-why
      ko: "lvm.conf를 고치기 전에 만든 VG에는 시스템 ID가 없습니다."
      en: "A VG that was made before lvm.conf was edited has no system ID."
    command: &owner
      machine: node3
      type: >-
        vgchange --systemid $(uname -n) ha_lvm_vg_sdc
  - goal: volume
    when: &lv-if >-
      has(lvm('node3').vgs.ha_lvm_vg_sdc)
      && !has(lvm('node3').vgs.ha_lvm_vg_sdc.lvs.ha_lvm_lv_sdc)
    nudge: &lv-look
      ko: "node3에서 vgs -o+systemid와 lvs를 봅니다."
      en: "Look at vgs -o+systemid and lvs on node3."
    diagnosis: &lv-why
      ko: "논리 볼륨이 없습니다. 메타데이터도 자리를 차지하므로 -L 2G는 들어가지 않습니다."
      en: "There is no logical volume. -L 2G doesn't fit, as the metadata takes room too."
    command: &lv
      machine: node3
      type: >-
        lvcreate -l 100%FREE -n ha_lvm_lv_sdc ha_lvm_vg_sdc
  - goal: volume
    when: >-
      has(lvm('node3').vgs.ha_lvm_vg_sdc)
      && lvm('node3').vgs.ha_lvm_vg_sdc.free > 0
    nudge:
      ko: "node3에서 vgs -o+systemid와 lvs를 봅니다."
      en: "Look at vgs -o+systemid and lvs on node3."
    diagnosis:
      ko: "VFree가 0이 아닙니다."
      en: "VFree isn't 0."
    command:
      machine: node3
      type: >-
        lvextend -l +100%FREE ha_lvm_vg_sdc/ha_lvm_lv_sdc
  - goal: volume
    nudge:
      ko: "node3에서 pvs를 봅니다."
      en: "Look at pvs on node3."
    diagnosis:
      ko: "VG를 다른 디스크에 만들었습니다. 지우고 /dev/sdc에 다시 만듭니다."
      en: "The VG was made on another disk. Remove it, and make it again on /dev/sdc."
    command:
      machine: node3
      type: >-
        vgremove ha_lvm_vg_sdc
  - {goal: seen, when: *part-if, nudge: *part-look, diagnosis: *part-why, command: *part}
  - {goal: seen, when: *vg-if, nudge: *vg-look, diagnosis: *vg-why, command: *vg}
  - goal: seen
    when: >-
      !has(lvm('node1').vgs.ha_lvm_vg_sdc)
    nudge:
      ko: "node1에서 lsblk와 vgs --foreign을 봅니다."
      en: "Look at lsblk and vgs --foreign on node1."
    diagnosis:
      ko: "커널은 예전 파티션 테이블을 기억합니다. devices 파일이 있으면 LVM은 거기에 적힌 장치만 봅니다."
      en: "Its kernel remembers the old partition table. And where there is a devices file, LVM looks only at what that lists."
    command:
      machine: node1
      type: >-
        partprobe /dev/sdc; vgimportdevices --foreign ha_lvm_vg_sdc
  - goal: seen
    when: >-
      !has(lvm('node2').vgs.ha_lvm_vg_sdc)
    nudge:
      ko: "node2에서 lsblk와 vgs --foreign을 봅니다."
      en: "Look at lsblk and vgs --foreign on node2."
    diagnosis:
      ko: "커널은 예전 파티션 테이블을 기억합니다. devices 파일이 있으면 LVM은 거기에 적힌 장치만 봅니다."
      en: "Its kernel remembers the old partition table. And where there is a devices file, LVM looks only at what that lists."
    command:
      machine: node2
      type: >-
        partprobe /dev/sdc; vgimportdevices --foreign ha_lvm_vg_sdc
  - {goal: group, when: *id-node3-if, nudge: *id-node3-look, diagnosis: *id-node3-why, command: *id-node3}
  - {goal: group, when: *part-if, nudge: *part-look, diagnosis: *part-why, command: *part}
  - {goal: group, when: *vg-if, nudge: *vg-look, diagnosis: *vg-why, command: *vg}
  - {goal: group, when: *owner-if, nudge: *owner-look, diagnosis: *owner-why, command: *owner}
  - {goal: group, when: *lv-if, nudge: *lv-look, diagnosis: *lv-why, command: *lv}
  - goal: group
    when: >-
      has(lvm('node3').vgs.ha_lvm_vg_sdc)
      && has(lvm('node3').vgs.ha_lvm_vg_sdc.lvs.ha_lvm_lv_sdc)
      && lvm('node3').vgs.ha_lvm_vg_sdc.lvs.ha_lvm_lv_sdc.filesystem == '' && has(machines.node1.cluster.resources.ha_lvm_sdc)
    nudge:
      ko: "pcs status를 봅니다."
      en: "Look at pcs status."
    diagnosis:
      ko: "파일 시스템이 없는 볼륨을 클러스터에 넘겼습니다. 리소스를 지우고 VG를 node3으로 되찾습니다."
      en: "The cluster was given a volume without a file system. Remove the resources, and take the VG back to node3."
    command:
      machine: node3
      type: >-
        pcs resource delete ha_sdc_group; vgchange --systemid $(uname -n) --config 'local/extra_system_ids=["node1.example.com","node2.example.com"]' ha_lvm_vg_sdc
  - goal: group
    when: >-
      has(lvm('node3').vgs.ha_lvm_vg_sdc)
      && has(lvm('node3').vgs.ha_lvm_vg_sdc.lvs.ha_lvm_lv_sdc)
      && lvm('node3').vgs.ha_lvm_vg_sdc.lvs.ha_lvm_lv_sdc.filesystem == ''
    nudge:
      ko: "node3에서 lsblk -f를 봅니다."
      en: "Look at lsblk -f on node3."
    diagnosis:
      ko: "파일 시스템이 없습니다. 볼륨이 활성화된 노드에서만 만들 수 있습니다."
      en: "There is no file system. It can be made only where the volume is active."
    command:
      machine: node3
      type: >-
        vgchange -ay ha_lvm_vg_sdc; mkfs.xfs /dev/ha_lvm_vg_sdc/ha_lvm_lv_sdc
  - goal: group
    when: >-
      !has(machines.node1.cluster.resources.ha_lvm_sdc)
    nudge:
      ko: "pcs status를 봅니다."
      en: "Look at pcs status."
    diagnosis:
      ko: "VG를 넘겨받아 활성화하는 리소스가 없습니다."
      en: "No resource takes the VG over and activates it."
    command:
      machine: node3
      type: >-
        pcs resource create ha_lvm_sdc ocf:heartbeat:LVM-activate vgname=ha_lvm_vg_sdc vg_access_mode=system_id --group ha_sdc_group
  - goal: group
    when: >-
      !has(machines.node1.cluster.resources.ha_fs_sdc)
    nudge:
      ko: "pcs status를 봅니다."
      en: "Look at pcs status."
    diagnosis:
      ko: "손으로 마운트한 것은 다른 노드로 넘어가지 않습니다."
      en: "What is mounted by hand doesn't fail over."
    command:
      machine: node3
      type: >-
        pcs resource create ha_fs_sdc ocf:heartbeat:Filesystem device=/dev/ha_lvm_vg_sdc/ha_lvm_lv_sdc directory=/ha_sdc fstype=xfs --group ha_sdc_group
  - goal: group
    when: >-
      !cib('node1', "//group/primitive[@id='ha_lvm_sdc']/following-sibling::primitive[@id='ha_fs_sdc']")
    nudge:
      ko: "pcs status를 봅니다."
      en: "Look at pcs status."
    diagnosis:
      ko: "그룹은 적힌 순서대로 시작합니다. 볼륨이 마운트보다 먼저입니다."
      en: "A group starts in its order: the volume comes before the mount."
    command:
      machine: node3
      type: >-
        pcs resource group add ha_sdc_group ha_fs_sdc --after ha_lvm_sdc
  - goal: group
    when: >-
      !cib('node1', "//rsc_location[@rsc='ha_sdc_group' and @node='node3.example.com']")
    nudge:
      ko: "pcs constraint를 봅니다."
      en: "Look at pcs constraint."
    diagnosis:
      ko: "그룹이 node3을 선호하지 않습니다."
      en: "The group doesn't prefer node3."
    command:
      machine: node3
      type: >-
        pcs constraint location ha_sdc_group prefers node3.example.com=100
  - goal: group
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

exam:
  - id: power
    title: {ko: 파일을 쓴 뒤 node3의 전원이 나갑니다., en: node3 loses its power after a file was written.}
    do:
      - run: {machine: node3, command: echo kept > /ha_sdc/exam; sync}
      - powerOff: node3
      # Else node3 would take the group back as soon as its fencing has switched it on again.
      - run: {machine: node1, command: pcs node standby node3.example.com}
    expect:
      - within: 60
        holds: "['node1', 'node2'].exists(n, file(n, '/ha_sdc/exam').startsWith('kept'))"
        text: {ko: 다른 노드에 그 파일이 있습니다., en: Another node has the file.}
    always: &once
      holds: size(['node1', 'node2', 'node3'].filter(n, has(lvm(n).vgs.ha_lvm_vg_sdc) && lvm(n).vgs.ha_lvm_vg_sdc.lvs.ha_lvm_lv_sdc.active)) <= 1
      text: {ko: 볼륨이 두 노드에서 동시에 활성화되지 않습니다., en: The volume is never active on two nodes.}
  - id: boot
    title: {ko: 그룹이 다른 노드에 있는 동안 node3을 재부팅합니다., en: node3 reboots while the group runs elsewhere.}
    do:
      - run: {machine: node1, command: pcs node standby node3.example.com --wait=60}
      - reboot: node3
      - wait: 90
    expect:
      - within: 60
        holds: size(machines.node1.cluster.resources.ha_fs_sdc.running) == 1 && !lvm('node3').vgs.ha_lvm_vg_sdc.lvs.ha_lvm_lv_sdc.active
        text: {ko: node3은 부팅할 때 볼륨을 활성화하지 않습니다., en: node3 doesn't activate the volume at boot.}
    always: *once

symptoms:
  - {at: end, machine: node1, run: vgchange -ay ha_lvm_vg_sdc, shows: 'Cannot access VG ha_lvm_vg_sdc with system ID node3'}
