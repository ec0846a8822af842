# The exercise on page 266 of the 2025 edition.
id: nfs-2025
title:
  ko: 전용 볼륨으로 제공하는 NFS
  en: NFS from a volume of its own
duration: 30
subject: storage
difficulty: intermediate
tools: course
world: after-volume-2025
machines: [node1, node2, node3, node4]
tolerated:
  # The slides let students switch these off.
  - firewall-off
  - {weakness: selinux-not-enforcing, untilReboot: true}

goals:
  - id: volume
    text:
      ko: vg_ha_lvm에 /dev/sdc와 논리 볼륨 lv_ha_nfs가 있습니다.
      en: vg_ha_lvm has /dev/sdc and the logical volume lv_ha_nfs.
    checks:
      - each: [node1, node2, node3]
        holds: lvm('$node').vgs.vg_ha_lvm.pvs.exists(pv, pv.startsWith('/dev/sdc'))
        otherwise:
          ko: $node에서 본 vg_ha_lvm에 /dev/sdc가 없습니다.
          en: $node doesn't find /dev/sdc in vg_ha_lvm.
      - holds: has(lvm('node1').vgs.vg_ha_lvm.lvs.lv_ha_nfs)
        otherwise:
          ko: vg_ha_lvm에 lv_ha_nfs가 없습니다.
          en: vg_ha_lvm has no lv_ha_nfs.

  - id: mounted
    text:
      ko: 클러스터가 lv_ha_nfs를 /home/nfs_directory에 마운트합니다.
      en: The cluster mounts lv_ha_nfs on /home/nfs_directory.
    settling: '!idle'
    checks:
      - running: Filesystem directory=/home/nfs_directory
      - holds: file(runs('Filesystem directory=/home/nfs_directory'), '/proc/mounts').contains('lv_ha_nfs /home/nfs_directory ')
        otherwise:
          ko: /home/nfs_directory에 마운트된 장치가 lv_ha_nfs가 아닙니다.
          en: The device on /home/nfs_directory is not lv_ha_nfs.
      - reviewed: [storage-not-ordered, storage-not-colocated]
      - holds: resources('Filesystem directory=/home/nfs_directory').exists(r, 'nfs_group' in r.parents)
        otherwise:
          ko: 마운트 리소스가 nfs_group에 없습니다.
          en: The mount is not in nfs_group.

  - id: export
    text:
      ko: nfs_group이 가상 IP로 nfs_data를 제공합니다.
      en: nfs_group offers nfs_data at a virtual IP.
    settling: '!idle'
    checks:
      - holds: >-
          resources('exportfs').exists(r, 'nfs_group' in r.parents && inside(r.parameters.directory, '/home/nfs_directory')
          && r.parameters.directory.contains('nfs_data'))
        otherwise:
          ko: /home/nfs_directory의 nfs_data를 내보내는 exportfs 리소스가 nfs_group에 없습니다.
          en: nfs_group has no exportfs resource for nfs_data in /home/nfs_directory.
      - each: [node1, node2, node3]
        holds: >-
          !file('$node', '/etc/exports').matches(r'(?m)^[ \t]*"?/home/nfs_directory([/"\s]|$)')
        otherwise:
          ko: $node의 /etc/exports도 이 볼륨을 내보냅니다.
          en: /etc/exports on $node also exports this volume.
      - each: [node1, node2, node3]
        probe:
          machine: $node
          run: |-
            ! cat /etc/exports.d/*.exports 2> /dev/null | grep -E '^\s*"?/+home/+nfs_directory([/"[:space:]]|$)'
        otherwise:
          ko: $node의 /etc/exports.d에 있는 파일도 이 볼륨을 내보냅니다.
          en: A file in /etc/exports.d on $node also exports this volume.
      - holds: resources('nfsserver|nfs-server|nfs-server.service').exists(r, 'nfs_group' in r.parents)
        otherwise:
          ko: NFS 서버 리소스가 nfs_group에 없습니다.
          en: nfs_group has no resource for the NFS server.
      - state:
          node1-3: {package nfs-utils: true}
      - holds: resources('IPaddr2|IPaddr').exists(r, 'nfs_group' in r.parents)
        otherwise:
          ko: 가상 IP가 nfs_group에 없습니다.
          en: The virtual IP is not in nfs_group.
      - running: nfs_group
      - works: nfs_group
      # The slides put the directory below an NFSv4 root.
      - exports: {machine: runs(nfs_group), directory: /home/nfs_directory*/nfs_data, to: 192.168.90.0/24, writable: true}
      - each: [node1, node2, node3]
        admits: {machine: $node, from: 192.168.90.0/24, port: 2049}

  - id: address-last
    text:
      ko: 가상 IP가 공유보다 나중에 시작합니다.
      en: The virtual IP starts after the exports.
    level: extended
    checks:
      - startsBefore: [exportfs, IPaddr2]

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
      runs('LVM-activate vgname=vg_ha_lvm') != ''
      && lvm(runs('LVM-activate vgname=vg_ha_lvm')).unused.exists(disk, disk.startsWith('/dev/sdc'))
      && !lvm(runs('LVM-activate vgname=vg_ha_lvm')).vgs.vg_ha_lvm.pvs.exists(pv, pv.startsWith('/dev/sdc'))
    nudge: {ko: 볼륨 그룹은 그것을 소유한 노드에서만 바꿀 수 있습니다., en: Only the node that owns a volume group can change it.}
    diagnosis: {ko: vg_ha_lvm에 /dev/sdc 디스크가 아직 없습니다., en: /dev/sdc is not in vg_ha_lvm yet.}
    command:
      machine: runs(LVM-activate vgname=vg_ha_lvm)
      type: vgextend vg_ha_lvm fact(lvm(runs('LVM-activate vgname=vg_ha_lvm')).unused.filter(disk, disk.startsWith('/dev/sdc'))[0])
  - goal: [volume, power]
    each: [node1, node2, node3]
    when: >-
      runs('LVM-activate vgname=vg_ha_lvm') != ''
      && size(lvm('$node').vgs.vg_ha_lvm.pvs) < size(lvm(runs('LVM-activate vgname=vg_ha_lvm')).vgs.vg_ha_lvm.pvs)
    nudge: {ko: $node에서 pvs --foreign 출력을 확인합니다., en: Check pvs --foreign on $node.}
    diagnosis:
      ko: $node에서 vg_ha_lvm의 디스크 하나가 보이지 않습니다. LVM은 그 노드의 devices 파일에 있는 디스크만 사용합니다.
      en: "$node misses a disk of vg_ha_lvm: LVM uses only those in that node's devices file."
    command:
      machine: $node
      type: >-
        partprobe; lvmdevices --adddev fact(lvm(runs('LVM-activate vgname=vg_ha_lvm')).vgs.vg_ha_lvm.pvs.filter(pv,
        lvm('$node').vgs.vg_ha_lvm.pvs.all(seen, seen != pv))[0])
  - goal: volume
    when: >-
      runs('LVM-activate vgname=vg_ha_lvm') != '' && !has(lvm(runs('LVM-activate vgname=vg_ha_lvm')).vgs.vg_ha_lvm.lvs.lv_ha_nfs)
      && lvm(runs('LVM-activate vgname=vg_ha_lvm')).vgs.vg_ha_lvm.free > 0
    nudge: &lvs {ko: 'vgs, lvs 출력을 확인합니다.', en: Check vgs and lvs.}
    diagnosis: {ko: vg_ha_lvm에 논리 볼륨 lv_ha_nfs가 없습니다., en: vg_ha_lvm has no logical volume lv_ha_nfs.}
    command: {machine: runs(LVM-activate vgname=vg_ha_lvm), type: lvcreate -l 100%FREE -n lv_ha_nfs vg_ha_lvm}
  - goal: volume
    when: >-
      runs('LVM-activate vgname=vg_ha_lvm') != '' && !has(lvm(runs('LVM-activate vgname=vg_ha_lvm')).vgs.vg_ha_lvm.lvs.lv_ha_nfs)
      && lvm(runs('LVM-activate vgname=vg_ha_lvm')).vgs.vg_ha_lvm.lvs.exists(lv, !(lv in ['lv_ha_lvm', 'lv_ha_nfs', 'lv_ha_httpd']))
    nudge: *lvs
    diagnosis: {ko: 새 논리 볼륨의 이름이 다릅니다., en: The new logical volume has another name.}
    command:
      machine: runs(LVM-activate vgname=vg_ha_lvm)
      type: >-
        lvrename vg_ha_lvm
        fact(lvm(runs('LVM-activate vgname=vg_ha_lvm')).vgs.vg_ha_lvm.lvs.filter(lv, !lv.matches('^lv_ha_lvm$|^lv_ha_nfs$|^lv_ha_httpd$'))[0]) lv_ha_nfs
  - goal: volume
    nudge: *lvs
    diagnosis:
      ko: 모든 노드에서 vg_ha_lvm의 새 디스크와 lv_ha_nfs가 보여야 합니다.
      en: Every node must see the new disk of vg_ha_lvm, and lv_ha_nfs.
    command: {machine: node1, type: pvs --foreign}

  - goal: mounted
    when: >-
      runs('LVM-activate vgname=vg_ha_lvm') != '' && 'vg_ha_lvm' in lvm('node1').vgs && 'lv_ha_nfs' in lvm('node1').vgs.vg_ha_lvm.lvs
      && lvm('node1').vgs.vg_ha_lvm.lvs.lv_ha_nfs.filesystem == ''
    nudge: &lsblk {ko: 볼륨이 활성화된 노드에서 lsblk -f를 실행합니다., en: Run lsblk -f where the volume is active.}
    diagnosis: {ko: 볼륨에 아직 파일 시스템이 없습니다., en: The volume has no file system yet.}
    command: {machine: runs(LVM-activate vgname=vg_ha_lvm), type: mkfs.xfs /dev/vg_ha_lvm/lv_ha_nfs}
  - goal: mounted
    when: >-
      !resources('Filesystem').exists(r, 'nfs_group' in r.parents)
      && size(resources('Filesystem').filter(r, r.parameters.device.endsWith('lv_ha_nfs')
      || r.parameters.directory == '/home/nfs_directory')) > 0
    nudge: &status {ko: pcs status 출력을 확인합니다., en: Check pcs status.}
    diagnosis: {ko: 마운트 리소스가 nfs_group에 없습니다., en: The mount is not in nfs_group.}
    command:
      machine: node1
      type: >-
        pcs resource group add nfs_group
        fact(resources('Filesystem').filter(r, r.parameters.device.endsWith('lv_ha_nfs') || r.parameters.directory == '/home/nfs_directory')[0].id)
  - goal: mounted
    when: >-
      !resources('Filesystem').exists(r, 'nfs_group' in r.parents) && 'vg_ha_lvm' in lvm('node1').vgs
      && 'lv_ha_nfs' in lvm('node1').vgs.vg_ha_lvm.lvs && lvm('node1').vgs.vg_ha_lvm.lvs.lv_ha_nfs.filesystem != ''
    nudge: *status
    diagnosis:
      ko: 볼륨을 마운트하는 리소스가 없습니다. 제약 조건을 만들 때까지 비활성화해 둡니다.
      en: No resource mounts the volume. Keep it disabled until its constraints exist.
    command:
      machine: node1
      type: >-
        pcs resource create nfs_fs Filesystem device=/dev/vg_ha_lvm/lv_ha_nfs directory=/home/nfs_directory fstype=fact(lvm('node1').vgs.vg_ha_lvm.lvs.lv_ha_nfs.filesystem)
        --group nfs_group --disabled
  - goal: mounted
    when: >-
      resources('Filesystem').exists(r, 'nfs_group' in r.parents) && 'vg_ha_lvm' in lvm('node1').vgs
      && 'lv_ha_nfs' in lvm('node1').vgs.vg_ha_lvm.lvs
      && !parameter('Filesystem for~nfs_group', 'device').matches('^(/dev/vg_ha_lvm/lv_ha_nfs$|/dev/mapper/vg_ha_lvm-lv_ha_nfs$|/dev/d(isk|m)|UUID=|LABEL=|-)')
    nudge: &config {ko: pcs resource config 출력을 확인합니다., en: Check pcs resource config.}
    diagnosis: {ko: 마운트 리소스의 device가 lv_ha_nfs 볼륨의 경로가 아닙니다., en: The mount's device isn't the path of lv_ha_nfs.}
    command: {machine: node1, type: pcs resource update resource(Filesystem for~nfs_group) device=/dev/vg_ha_lvm/lv_ha_nfs; pcs resource cleanup}
  - goal: mounted
    when: >-
      resources('Filesystem').exists(r, 'nfs_group' in r.parents) && 'vg_ha_lvm' in lvm('node1').vgs
      && 'lv_ha_nfs' in lvm('node1').vgs.vg_ha_lvm.lvs && lvm('node1').vgs.vg_ha_lvm.lvs.lv_ha_nfs.filesystem != ''
      && parameter('Filesystem for~nfs_group', 'fstype') != lvm('node1').vgs.vg_ha_lvm.lvs.lv_ha_nfs.filesystem
    nudge: *lsblk
    diagnosis:
      ko: fstype이 볼륨의 파일 시스템과 다릅니다. 이 값은 볼륨을 포맷하지 않습니다.
      en: fstype differs from the volume's file system. It describes the volume, and formats nothing.
    command:
      machine: node1
      type: >-
        pcs resource update resource(Filesystem for~nfs_group) fstype=fact(lvm('node1').vgs.vg_ha_lvm.lvs.lv_ha_nfs.filesystem);
        pcs resource cleanup
  - goal: mounted
    when: cib('node1', "//rsc_colocation[@rsc='nfs_group' and @score<1000000] | //rsc_order[@then='nfs_group' and @kind='Optional']")
    nudge: &constraints {ko: pcs constraint --full 출력을 확인합니다., en: Check pcs constraint --full.}
    diagnosis: {ko: nfs_group의 제약 조건 하나가 필수가 아닌 권고입니다., en: 'A constraint of nfs_group is only advisory, not mandatory.'}
    command:
      machine: node1
      type: >-
        pcs constraint delete
        fact(cibValue('node1', "//rsc_colocation[@rsc='nfs_group' and @score<1000000] | //rsc_order[@then='nfs_group' and @kind='Optional']", 'id'))
  - goal: mounted
    when: cib('node1', "//rsc_order[@first='nfs_group' and @then='ha_lvm_group']")
    nudge: *constraints
    diagnosis: {ko: 순서가 반대입니다. ha_lvm_group이 먼저 시작해야 합니다., en: 'The order is reversed: ha_lvm_group must start first.'}
    command:
      machine: node1
      type: pcs constraint delete fact(cibValue('node1', "//rsc_order[@first='nfs_group' and @then='ha_lvm_group']", 'id'))
  - goal: mounted
    when: >-
      resources('Filesystem').exists(r, 'nfs_group' in r.parents) && !follows('nfs_group', 'LVM-activate vgname=vg_ha_lvm')
      && !follows('LVM-activate vgname=vg_ha_lvm', 'nfs_group')
    nudge: {ko: 볼륨은 볼륨 그룹이 활성화된 노드에만 있습니다., en: A volume exists only where its volume group is active.}
    diagnosis:
      ko: nfs_group을 ha_lvm_group과 같은 노드에 두는 코로케이션이 없습니다.
      en: No colocation keeps nfs_group with ha_lvm_group.
    command: {machine: node1, type: pcs constraint colocation add nfs_group with ha_lvm_group}
  - goal: mounted
    when: >-
      resources('Filesystem').exists(r, 'nfs_group' in r.parents)
      && !waitsFor(resource('Filesystem for~nfs_group').id, 'LVM-activate vgname=vg_ha_lvm')
    nudge: {ko: 코로케이션은 노드를 정할 뿐 순서는 정하지 않습니다., en: 'A colocation chooses the node, but not the order.'}
    diagnosis: {ko: 마운트가 볼륨 그룹의 활성화를 기다리지 않습니다., en: The mount doesn't wait for the volume group's activation.}
    command: {machine: node1, type: pcs constraint order ha_lvm_group then nfs_group}
  - goal: mounted
    when: >-
      resources('Filesystem').exists(r, 'nfs_group' in r.parents) && resources('nfs_group').exists(r, !r.agent.matches('Filesystem|IPaddr')
      && !waitsFor(r.id, resource('Filesystem for~nfs_group').id))
    nudge: &groups {ko: 그룹은 멤버를 한 노드에서 나열된 순서대로 시작합니다., en: 'A group starts its members on one node, in their order.'}
    diagnosis: {ko: nfs_group에서 마운트보다 먼저 시작하는 리소스가 있습니다., en: A member of nfs_group starts before the mount.}
    command: {machine: node1, type: pcs resource group add nfs_group resource(Filesystem for~nfs_group) --before resource(nfs_group)}
  - goal: mounted
    when: resources('Filesystem').exists(r, 'nfs_group' in r.parents) && size(resources('Filesystem directory=/home/nfs_directory')) == 0
    nudge: *config
    diagnosis: {ko: 볼륨의 마운트 지점이 /home/nfs_directory가 아닙니다., en: The volume's mount point isn't /home/nfs_directory.}
    command: {machine: node1, type: pcs resource update resource(Filesystem for~nfs_group) directory=/home/nfs_directory}
  - goal: mounted
    when: resources('Filesystem').exists(r, 'nfs_group' in r.parents) && meta('Filesystem for~nfs_group', 'target-role') == 'Stopped'
    nudge: *status
    diagnosis: {ko: 마운트 리소스가 아직 비활성화되어 있습니다., en: The mount is still disabled.}
    command: {machine: node1, type: pcs resource enable nfs_group resource(Filesystem for~nfs_group) --wait}
  - goal: mounted
    nudge: *status
    diagnosis:
      ko: nfs_group은 ha_lvm_group이 시작한 뒤 같은 노드에서 볼륨을 마운트해야 합니다.
      en: nfs_group must mount the volume after ha_lvm_group, on the same node.
    command: {machine: node1, type: pcs status --full}

  - goal: [export, power]
    each: [node1, node2, node3]
    when: "!('nfs-utils' in machines.$node.packages)"
    nudge: {ko: 소프트웨어는 노드마다 직접 설치해야 합니다., en: Each node needs its own copy of the software.}
    diagnosis: {ko: $node에 nfs-utils 패키지가 없습니다., en: nfs-utils is not installed on $node.}
    command: {machine: $node, type: dnf -y install nfs-utils}
  - goal: export
    each: [node1, node2, node3]
    when: (file('$node', '/etc/exports') + '\n' + files('$node', '/etc/exports.d')).matches(r'(?m)^[ \t]*"?/home/nfs_directory')
    nudge: {ko: 클러스터는 exportfs 리소스로 만든 내보내기만 옮깁니다., en: The cluster moves only the exports of its exportfs resources.}
    diagnosis:
      ko: $node의 /etc/exports 또는 /etc/exports.d에도 이 볼륨이 적혀 있습니다.
      en: /etc/exports or /etc/exports.d on $node also lists this volume.
    command: {machine: $node, type: sed -i '\|/home/nfs_directory|d' $(grep -rl /home/nfs_directory /etc/exports*)}
  - goal: export
    when: resources('Filesystem').exists(r, 'nfs_group' in r.parents) && size(resources('nfsserver|nfs-server|nfs-server.service')) == 0
    nudge: *status
    diagnosis: {ko: NFS 서버를 실행하는 리소스가 없습니다., en: No resource runs the NFS server.}
    command:
      machine: node1
      type: >-
        pcs resource create nfs_daemon nfsserver nfs_shared_infodir=/home/nfs_directory/nfsinfo --group nfs_group
        --after resource(Filesystem for~nfs_group)
  - goal: export
    when: >-
      resources('Filesystem').exists(r, 'nfs_group' in r.parents) && size(resources('nfsserver|nfs-server|nfs-server.service')) > 0
      && !('nfs_group' in resource('nfsserver|nfs-server|nfs-server.service').parents)
    nudge: *groups
    diagnosis: {ko: NFS 서버가 nfs_group에 없습니다., en: The NFS server is not in nfs_group.}
    command:
      machine: node1
      type: pcs resource group add nfs_group resource(nfsserver|nfs-server|nfs-server.service) --after resource(Filesystem for~nfs_group)
  - goal: export
    when: >-
      resources('Filesystem').exists(r, 'nfs_group' in r.parents) && runs('Filesystem for~nfs_group') != ''
      && size(resources('exportfs')) == 1 && parameter('exportfs', 'fsid') != '0'
      && !inside(parameter('exportfs', 'directory'), '/home/nfs_directory/nfs_data')
    nudge: *config
    diagnosis: {ko: exportfs 리소스가 다른 디렉터리를 내보냅니다., en: The exportfs resource names another directory.}
    command:
      machine: runs(Filesystem for~nfs_group)
      type: mkdir -p /home/nfs_directory/nfs_data; pcs resource update resource(exportfs) directory=/home/nfs_directory/nfs_data
  - goal: export
    when: >-
      resources('Filesystem').exists(r, 'nfs_group' in r.parents) && runs('Filesystem for~nfs_group') != ''
      && size(resources('nfsserver|nfs-server|nfs-server.service')) > 0
      && size(resources('exportfs').filter(r, r.parameters.directory.contains('nfs_data'))) == 0
    nudge: *status
    diagnosis: {ko: nfs_data를 내보내는 리소스가 없습니다., en: No resource exports nfs_data.}
    command:
      machine: runs(Filesystem for~nfs_group)
      type: >-
        mkdir -p /home/nfs_directory/nfs_data;
        pcs resource create nfs_exports exportfs clientspec=192.168.90.0/24 options=rw,sync,no_root_squash directory=/home/nfs_directory/nfs_data fsid=1
        --group nfs_group --after resource(nfsserver|nfs-server|nfs-server.service)
  - goal: export
    when: >-
      size(resources('nfsserver|nfs-server|nfs-server.service')) > 0
      && resources('exportfs').filter(r, r.parameters.directory.contains('nfs_data')).exists(r, !('nfs_group' in r.parents)
      || !waitsFor(r.id, 'nfsserver|nfs-server|nfs-server.service'))
    nudge: *groups
    diagnosis: {ko: 내보내기는 nfs_group에서 NFS 서버 뒤에 있어야 합니다., en: The export must come after the NFS server in nfs_group.}
    command:
      machine: node1
      type: >-
        pcs resource group add nfs_group fact(resources('exportfs').filter(r, r.parameters.directory.contains('nfs_data'))[0].id)
        --after resource(nfsserver|nfs-server|nfs-server.service)
  - goal: export
    when: >-
      size(resources('exportfs').filter(r, r.parameters.directory.contains('nfs_data'))) == 1
      && !resources('exportfs').filter(r, r.parameters.directory.contains('nfs_data'))[0].parameters.clientspec.matches(r'^192\.168\.90\.0/(24|255\.255\.255\.0)$')
    nudge: *config
    diagnosis: {ko: clientspec이 192.168.90.0/24 네트워크가 아닙니다., en: clientspec isn't the network 192.168.90.0/24.}
    command:
      machine: node1
      type: pcs resource update fact(resources('exportfs').filter(r, r.parameters.directory.contains('nfs_data'))[0].id) clientspec=192.168.90.0/24
  - goal: export
    when: >-
      size(resources('exportfs').filter(r, r.parameters.directory.contains('nfs_data'))) == 1
      && !parameter(resources('exportfs').filter(r, r.parameters.directory.contains('nfs_data'))[0].id, 'options').matches(r'\brw\b')
    nudge: *config
    diagnosis: {ko: options에 rw가 없어 읽기 전용으로 내보냅니다., en: 'Without rw in its options, the export is read-only.'}
    command:
      machine: node1
      type: >-
        pcs resource update
        fact(resources('exportfs').filter(r, r.parameters.directory.contains('nfs_data'))[0].id) options=rw,sync,no_root_squash
  - goal: export
    when: size(resources('exportfs')) > 0 && size(resources('IPaddr2|IPaddr for~nfs_group')) == 0
    nudge: *status
    diagnosis: {ko: 공유와 함께 이동할 가상 IP가 없습니다., en: There is no virtual IP to move with the share.}
    command: {machine: node1, type: pcs resource create nfs_vip IPaddr2 ip=192.168.90.250 --group nfs_group --wait}
  - goal: export
    when: >-
      resources('Filesystem').exists(r, 'nfs_group' in r.parents) && size(resources('IPaddr2|IPaddr for~nfs_group')) > 0
      && !('nfs_group' in resource('IPaddr2|IPaddr for~nfs_group').parents)
    nudge: *groups
    diagnosis: {ko: 가상 IP가 nfs_group에 없습니다., en: The virtual IP is not in nfs_group.}
    command: {machine: node1, type: pcs resource group add nfs_group resource(IPaddr2|IPaddr for~nfs_group)}
  - goal: [export, power, review, weaknesses]
    each: [node1, node2, node3]
    when: machines.$node.running && !allows('$node', '192.168.90.1', 2049)
    nudge:
      ko: $node에서 firewall-cmd --list-all을 --permanent가 있을 때와 없을 때 비교합니다.
      en: On $node, compare firewall-cmd --list-all with and without --permanent.
    diagnosis:
      ko: $node의 방화벽이 지금 또는 재부팅 뒤에 2049 포트를 막습니다.
      en: The firewall of $node blocks port 2049, now or after a reboot.
    command: {machine: $node, type: 'firewall-cmd --permanent --add-service={nfs,rpc-bind,mountd}; firewall-cmd --reload'}
  - goal: export
    nudge: *status
    diagnosis:
      ko: nfs_group에는 마운트, NFS 서버, 내보내기, 가상 IP가 필요합니다.
      en: nfs_group needs the mount, the NFS server, the export and a virtual IP.
    command: {machine: node1, type: pcs status --full}

  - goal: address-last
    when: >-
      resources('exportfs').exists(r, 'nfs_group' in r.parents) && size(resources('IPaddr2|IPaddr for~nfs_group')) > 0
      && !waitsFor(resource('IPaddr2|IPaddr for~nfs_group').id, 'exportfs')
    nudge: *groups
    diagnosis: {ko: 내보내기가 준비되기 전에 가상 IP가 올라올 수 있습니다., en: The virtual IP can come up before the exports are ready.}
    command:
      machine: node1
      type: >-
        pcs resource group add nfs_group resource(IPaddr2|IPaddr for~nfs_group)
        --after fact(resources('exportfs')[size(resources('exportfs')) - 1].id)
  - goal: address-last
    nudge: *groups
    diagnosis: {ko: 가상 IP는 모든 내보내기 뒤에 와야 합니다., en: The virtual IP belongs after all exports.}
    command: {machine: node1, type: pcs status}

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
    when: machines.$node.units['nfs-server'].enabled
    nudge: {ko: 클러스터의 서비스는 클러스터만 시작해야 합니다., en: Only the cluster may start its services.}
    diagnosis:
      ko: $node에서는 systemd도 부팅할 때 nfs-server 서비스를 시작합니다.
      en: On $node, systemd also starts nfs-server at boot.
    command: {machine: $node, type: systemctl disable nfs-server}
  - goal: [power, review, weaknesses]
    each: [node1, node2, node3]
    when: file('$node', '/etc/fstab').matches(r'(?m)^[^#\n]*\s/home/nfs_directory/?\s')
    nudge: {ko: 클러스터의 볼륨은 클러스터만 마운트해야 합니다., en: Only the cluster may mount its volumes.}
    diagnosis:
      ko: $node의 /etc/fstab에도 /home/nfs_directory 항목이 있습니다.
      en: /etc/fstab on $node also lists /home/nfs_directory.
    command: {machine: $node, type: sed -i '\|/home/nfs_directory|d' /etc/fstab}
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
    nudge: *constraints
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
      ko: 모든 노드에 볼륨의 디스크와 NFS 서버가 있고 포트가 열려 있어야 합니다.
      en: Every node needs the volume's disks, the NFS server and its open ports.
    command: {machine: node1, type: pcs status --full}
  - goal: review
    nudge: {ko: 지금 동작하는 설정도 장애나 재부팅 뒤에는 실패할 수 있습니다., en: What works now can still fail after a fault or a reboot.}
    diagnosis: {ko: 보고된 약점을 설정에서 찾아봅니다., en: Look for the reported weakness in the configuration.}
    command: {machine: node1, type: pcs config}

promises:
  - id: power
    # No keepsWrites: with the address first, as on page 262, a client's session can break.
    served: nfs_group
    oneHolder: nfs_group
    under: [power-off]
