# The exercise on page 292 of the 2025 edition.
id: gfs2-2025
title:
  ko: 기존 볼륨 옆에 구성하는 GFS2
  en: GFS2 beside an existing volume
duration: 40
subject: storage
difficulty: advanced
tools: course
world: after-volume-2025
machines: [node1, node2, node3, node4]
tolerated:
  # The slides let students switch these off.
  - firewall-off
  - {weakness: selinux-not-enforcing, untilReboot: true}
  # Page 282 adds fence_scsi. It doesn't restart a node, and gets no keys while the lab's own device unfences them.
  - stays-off
  - false-fencing
  - {weakness: fail-count, resource: fence_scsi}
  # The slides don't let the existing volume wait for lvmlockd. The text's caution does.
  - {weakness: lost-at-boot, resource: ha_lvm_group}

goals:
  - id: locking
    text:
      ko: 모든 노드에서 DLM과 lvmlockd가 실행되고, 쿼럼을 잃으면 리소스를 동결합니다.
      en: DLM and lvmlockd run on every node, and a loss of quorum freezes the resources.
    settling: '!idle'
    checks:
      - state:
          cluster: {property no-quorum-policy: freeze}
      - startsBefore: [controld, &lockd 'heartbeat:lvmlockd']
      - each: &nodes [node1, node2, node3]
        running: {resource: *lockd, on: $node}

  - id: volume
    text:
      ko: 공유 볼륨 그룹 vg_gfs2에 GFS2 파일 시스템이 있습니다.
      en: The shared volume group vg_gfs2 holds a GFS2 file system.
    checks:
      - holds: lvm('node1').vgs.vg_gfs2.shared
        otherwise:
          ko: 공유 볼륨 그룹 vg_gfs2가 없습니다.
          en: There is no shared volume group vg_gfs2.
      - holds: lvm('node1').vgs.vg_gfs2.lvs.exists(lv, lvm('node1').vgs.vg_gfs2.lvs[lv].filesystem == 'gfs2')
        otherwise:
          ko: vg_gfs2에 GFS2로 포맷한 볼륨이 없습니다.
          en: No volume of vg_gfs2 is formatted with GFS2.

  - id: mounted
    text:
      ko: 모든 노드가 GFS2를 /home/lvm_gfs2-share에 마운트합니다.
      en: Every node mounts GFS2 on /home/lvm_gfs2-share.
    settling: '!idle'
    checks:
      - startsBefore: [*lockd, LVM-activate vgname=vg_gfs2, &mount Filesystem directory=/home/lvm_gfs2-share fstype=gfs2]
      - each: *nodes
        running: {resource: *mount, on: $node}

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
  - goal: [locking, power]
    each: [node1, node2, node3]
    when: "!['dlm', 'lvm2-lockd', 'gfs2-utils'].all(name, name in machines.$node.packages)"
    nudge: {ko: 소프트웨어는 노드마다 직접 설치해야 합니다., en: Each node needs its own copy of the software.}
    diagnosis:
      ko: $node에 dlm, lvm2-lockd, gfs2-utils 가운데 빠진 패키지가 있습니다.
      en: $node lacks dlm, lvm2-lockd or gfs2-utils.
    command: {machine: $node, type: dnf -y --enablerepo=resilientstorage install gfs2-utils dlm lvm2-lockd}
  - goal: locking
    when: option('no-quorum-policy') != 'freeze'
    nudge: {ko: GFS2는 쿼럼이 없으면 마운트를 해제할 수 없습니다., en: GFS2 can't be unmounted without quorum.}
    diagnosis: {ko: no-quorum-policy가 freeze가 아닙니다., en: no-quorum-policy isn't freeze.}
    command: {machine: node1, type: pcs property set no-quorum-policy=freeze}
  - goal: locking
    when: size(resources('controld')) == 0
    nudge: &status {ko: pcs status 출력을 확인합니다., en: Check pcs status.}
    diagnosis: {ko: DLM을 실행하는 리소스가 없습니다., en: No resource runs the DLM.}
    command: {machine: node1, type: pcs resource create dlm ocf:pacemaker:controld op monitor interval=30s on-fail=fence --group gfs2_locking}
  - goal: locking
    when: size(resources('heartbeat:lvmlockd')) == 0
    nudge: *status
    diagnosis: {ko: LVM과 DLM을 잇는 lvmlockd의 리소스가 없습니다., en: 'No resource runs lvmlockd, through which LVM uses the DLM.'}
    command:
      machine: node1
      type: pcs resource create lvmlockd ocf:heartbeat:lvmlockd op monitor interval=30s on-fail=fence --group gfs2_locking
  - goal: locking
    when: >-
      cib('node1', "//group/primitive[@type='controld']") && !waitsFor('heartbeat:lvmlockd', 'controld')
      && (cib('node1', "//group/primitive[@type='lvmlockd']") || !cib('node1', "//clone//primitive[@type='lvmlockd']"))
    nudge: &groups {ko: 그룹은 멤버를 한 노드에서 나열된 순서대로 시작합니다., en: 'A group starts its members on one node, in their order.'}
    diagnosis: {ko: lvmlockd가 DLM을 기다리지 않습니다., en: lvmlockd doesn't wait for the DLM.}
    command:
      machine: node1
      type: >-
        pcs resource group add fact(resource('controld').parents[size(resource('controld').parents) - 1]) resource(heartbeat:lvmlockd)
        --after resource(controld)
  - goal: locking
    when: >-
      !cib('node1', "//clone//primitive[@type='controld']")
    nudge: &clones {ko: 클론은 리소스를 모든 노드에서 실행합니다., en: A clone runs its resources on every node.}
    diagnosis: {ko: DLM 리소스가 클론이 아닙니다., en: The DLM's resource isn't cloned.}
    command:
      machine: node1
      type: pcs resource clone fact(resources('controld').map(r, (r.parents + [r.id])[0])[0]) meta interleave=true --wait=60
  - goal: locking
    when: >-
      !cib('node1', "//clone//primitive[@type='lvmlockd']")
    nudge: *clones
    diagnosis: {ko: lvmlockd 리소스가 클론이 아닙니다., en: lvmlockd's resource isn't cloned.}
    command:
      machine: node1
      type: pcs resource clone fact(resources('heartbeat:lvmlockd').map(r, (r.parents + [r.id])[0])[0]) meta interleave=true
  - goal: locking
    when: "!waitsFor('heartbeat:lvmlockd', 'controld')"
    nudge: &constraints {ko: pcs constraint --full 출력을 확인합니다., en: Check pcs constraint --full.}
    diagnosis: {ko: lvmlockd가 DLM을 기다리지 않습니다., en: lvmlockd doesn't wait for the DLM.}
    command:
      machine: node1
      type: pcs constraint order fact(resource('controld').parents[0]) then fact(resource('heartbeat:lvmlockd').parents[0])
  - goal: locking
    when: cib('node1', "//lrm_resource[@type='controld' or @type='lvmlockd']/lrm_rsc_op[@rc-code='5']")
    nudge: {ko: pcs status --full 출력을 확인합니다., en: Check pcs status --full.}
    diagnosis:
      ko: 클러스터에 잠금 관리자가 설치되지 않았다는 기록이 있습니다. refresh로 다시 확인하게 합니다.
      en: The cluster has recorded a lock manager as not installed. A refresh makes it look again.
    command: {machine: node1, type: pcs resource refresh; crm_resource --wait}
  - goal: locking
    nudge: *status
    diagnosis:
      ko: 모든 노드에서 DLM이 먼저, lvmlockd가 그다음에 시작해야 합니다.
      en: On every node, the DLM must start first, and then lvmlockd.
    command: {machine: node1, type: pcs status --full}

  - goal: volume
    when: >-
      ['node1', 'node2', 'node3'].all(n, !('vg_gfs2' in lvm(n).vgs)) && resources('heartbeat:lvmlockd').exists(r, 'node1' in r.machines)
      && lvm('node1').unused.exists(disk, disk.startsWith('/dev/sde'))
    nudge: &lvs {ko: 'vgs, lvs 출력을 확인합니다.', en: Check vgs and lvs.}
    diagnosis: {ko: 공유 볼륨 그룹 vg_gfs2가 아직 없습니다., en: There is no shared volume group vg_gfs2 yet.}
    command: {machine: node1, type: "vgcreate --shared vg_gfs2 fact(lvm('node1').unused.filter(disk, disk.startsWith('/dev/sde'))[0])"}
  - goal: [volume, mounted, power]
    each: [node1, node2, node3]
    when: "!('vg_gfs2' in lvm('$node').vgs) && ['node1', 'node2', 'node3'].exists(n, 'vg_gfs2' in lvm(n).vgs)"
    nudge: {ko: $node에서 pvs --foreign 출력을 확인합니다., en: Check pvs --foreign on $node.}
    diagnosis:
      ko: $node에서 vg_gfs2 볼륨 그룹이 보이지 않습니다. LVM은 그 노드의 devices 파일에 있는 디스크만 사용합니다.
      en: "$node doesn't see vg_gfs2: LVM uses only the disks in that node's devices file."
    command:
      machine: $node
      type: >-
        partprobe; lvmdevices --adddev fact(['node1', 'node2', 'node3'].filter(n, 'vg_gfs2' in lvm(n).vgs).map(n, lvm(n).vgs.vg_gfs2.pvs[0])[0])
  - goal: volume
    each: [node1, node2, node3]
    when: "'vg_gfs2' in lvm('$node').vgs && lvm('$node').vgs.vg_gfs2.systemId in ['', lvm('$node').systemId] && !lvm('$node').vgs.vg_gfs2.shared"
    nudge: *lvs
    diagnosis: {ko: vg_gfs2는 공유 볼륨 그룹이 아니어서 한 노드만 사용할 수 있습니다., en: "vg_gfs2 isn't shared, so only one node can use it."}
    command: {machine: $node, type: vgchange -an vg_gfs2; vgchange --lock-type dlm vg_gfs2; vgchange --lock-start vg_gfs2}
  - goal: volume
    when: "'vg_gfs2' in lvm('node1').vgs && size(lvm('node1').vgs.vg_gfs2.lvs) == 0"
    nudge: *lvs
    diagnosis:
      ko: 논리 볼륨이 없습니다. sy는 공유 잠금으로 활성화한다는 뜻입니다.
      en: There is no logical volume. sy activates it with a shared lock.
    command: {machine: node1, type: vgchange --lock-start vg_gfs2; lvcreate --activate sy -l 100%FREE -n lv_gfs2disk vg_gfs2}
  - goal: volume
    when: "'vg_gfs2' in lvm('node1').vgs && [lvm('node1').vgs.vg_gfs2.lvs].all(lvs, size(lvs) > 0 && lvs.all(lv, lvs[lv].filesystem == ''))"
    nudge: &lsblk {ko: 볼륨이 활성화된 노드에서 lsblk -f를 실행합니다., en: Run lsblk -f where the volume is active.}
    diagnosis: {ko: 볼륨에 아직 파일 시스템이 없습니다., en: The volume has no file system yet.}
    command:
      machine: node1
      type: >-
        vgchange --lock-start vg_gfs2; vgchange -asy vg_gfs2; mkfs.gfs2 -O -j fact(size(machines.node1.cluster.nodes)) -p lock_dlm -t
        fact(machines.node1.cluster.name):gfs2disk /dev/vg_gfs2/fact(lvm('node1').vgs.vg_gfs2.lvs.map(lv, lv)[0])
  - goal: volume
    when: "'vg_gfs2' in lvm('node1').vgs && [lvm('node1').vgs.vg_gfs2.lvs].all(lvs, size(lvs) > 0 && lvs.all(lv, lvs[lv].filesystem != 'gfs2'))"
    nudge: *lsblk
    diagnosis:
      ko: 볼륨의 파일 시스템이 GFS2가 아닙니다. 다시 포맷하면 파일이 모두 지워집니다.
      en: The volume's file system isn't GFS2. Formatting it again erases its files.
    command:
      machine: node1
      type: >-
        vgchange --lock-start vg_gfs2; vgchange -asy vg_gfs2; mkfs.gfs2 -O -j fact(size(machines.node1.cluster.nodes)) -p lock_dlm -t
        fact(machines.node1.cluster.name):gfs2disk /dev/vg_gfs2/fact(lvm('node1').vgs.vg_gfs2.lvs.map(lv, lv)[0])
  - goal: volume
    nudge: *lvs
    diagnosis:
      ko: vg_gfs2는 공유 볼륨 그룹이어야 하고, GFS2로 포맷한 볼륨이 있어야 합니다.
      en: vg_gfs2 must be shared, and have a volume with GFS2.
    command: {machine: node1, type: vgs --foreign}

  - goal: mounted
    when: >-
      'vg_gfs2' in lvm('node1').vgs && [lvm('node1').vgs.vg_gfs2.lvs].all(lvs, size(lvs) > 0 && lvs.all(lv, lvs[lv].filesystem == 'gfs2'
      && !(lvs[lv].superblock.lockproto == 'lock_dlm' && lvs[lv].superblock.locktable.startsWith(machines.node1.cluster.name + ':'))))
    nudge: {ko: tunegfs2 -l로 볼륨의 잠금 설정을 확인합니다., en: Check the volume's lock settings with tunegfs2 -l.}
    diagnosis:
      ko: 잠금 프로토콜은 lock_dlm이고, 잠금 테이블은 클러스터 이름으로 시작해야 합니다.
      en: The protocol must be lock_dlm, and the table must begin with the cluster's name.
    command:
      machine: node1
      type: >-
        vgchange --lock-start vg_gfs2; vgchange -asy vg_gfs2;
        tunegfs2 -o lockproto=lock_dlm,locktable=fact(machines.node1.cluster.name):gfs2disk /dev/vg_gfs2/fact(lvm('node1').vgs.vg_gfs2.lvs.map(lv, lv)[0]);
        pcs resource cleanup
  - goal: mounted
    when: >-
      'vg_gfs2' in lvm('node1').vgs && [lvm('node1').vgs.vg_gfs2.lvs].all(lvs, size(lvs) > 0 && lvs.all(lv, lvs[lv].filesystem == 'gfs2'))
      && size(resources('LVM-activate vgname=vg_gfs2')) == 0
    nudge: *status
    diagnosis: {ko: vg_gfs2의 볼륨을 활성화하는 리소스가 없습니다., en: No resource activates the volume of vg_gfs2.}
    command:
      machine: node1
      type: >-
        pcs resource create gfs2_lv LVM-activate vgname=vg_gfs2 lvname=fact(lvm('node1').vgs.vg_gfs2.lvs.map(lv, lv)[0]) activation_mode=shared vg_access_mode=lvmlockd
        --group gfs2_vg
  - goal: mounted
    when: >-
      size(resources('LVM-activate vgname=vg_gfs2')) > 0
      && size(resources('LVM-activate vgname=vg_gfs2 activation_mode=shared vg_access_mode=lvmlockd')) == 0
    nudge: &config {ko: pcs resource config 출력을 확인합니다., en: Check pcs resource config.}
    diagnosis:
      ko: 모든 노드가 볼륨을 활성화하려면 lvmlockd의 공유 잠금이 필요합니다.
      en: To be active on every node, the volume needs a shared lock from lvmlockd.
    command:
      machine: node1
      type: pcs resource update resource(LVM-activate vgname=vg_gfs2) activation_mode=shared vg_access_mode=lvmlockd; pcs resource cleanup
  - goal: mounted
    when: size(resources('LVM-activate vgname=vg_gfs2')) > 0 && !cib('node1', "//clone//nvpair[@name='vgname' and @value='vg_gfs2']")
    nudge: *clones
    diagnosis: {ko: 볼륨을 활성화하는 리소스가 클론이 아닙니다., en: The resource that activates the volume isn't cloned.}
    command:
      machine: node1
      type: pcs resource clone fact(resources('LVM-activate vgname=vg_gfs2').map(r, (r.parents + [r.id])[0])[0]) meta interleave=true
  - goal: mounted
    when: >-
      size(resources('LVM-activate vgname=vg_gfs2')) > 0 && cib('node1', "//clone//primitive[@type='lvmlockd']")
      && !waitsFor('LVM-activate vgname=vg_gfs2', 'heartbeat:lvmlockd')
    nudge: *constraints
    diagnosis: {ko: 볼륨이 잠금 관리자의 시작을 기다리지 않습니다., en: The volume doesn't wait for the lock managers.}
    command:
      machine: node1
      type: >-
        pcs constraint order start fact(resource('heartbeat:lvmlockd').parents[0]) then fact(resource('LVM-activate vgname=vg_gfs2').parents[0])
  - goal: [mounted, review, weaknesses]
    when: >-
      size(resources('LVM-activate vgname=vg_gfs2')) > 0 && cib('node1', "//clone//primitive[@type='lvmlockd']")
      && !follows('LVM-activate vgname=vg_gfs2', 'heartbeat:lvmlockd')
    nudge: *constraints
    diagnosis:
      ko: 볼륨을 잠금 관리자가 있는 노드에만 두는 코로케이션이 없습니다.
      en: No colocation keeps the volume on nodes that run the lock managers.
    command:
      machine: node1
      type: >-
        pcs constraint colocation add fact(resource('LVM-activate vgname=vg_gfs2').parents[0]) with
        fact(resource('heartbeat:lvmlockd').parents[0])
  - goal: mounted
    when: size(resources('Filesystem directory=/home/lvm_gfs2-share')) == 0 && size(resources('Filesystem fstype=gfs2')) > 0
    nudge: *config
    diagnosis: {ko: GFS2의 마운트 지점이 /home/lvm_gfs2-share가 아닙니다., en: GFS2's mount point isn't /home/lvm_gfs2-share.}
    command: {machine: node1, type: pcs resource update resource(Filesystem fstype=gfs2) directory=/home/lvm_gfs2-share}
  - goal: mounted
    when: >-
      cib('node1', "//group//nvpair[@name='vgname' and @value='vg_gfs2']")
      && size(resources('Filesystem directory=/home/lvm_gfs2-share')) == 0
    nudge: *status
    diagnosis: {ko: 볼륨을 마운트하는 리소스가 없습니다., en: No resource mounts the volume.}
    command:
      machine: node1
      type: >-
        pcs resource create gfs2_fs Filesystem device=/dev/vg_gfs2/fact(lvm('node1').vgs.vg_gfs2.lvs.map(lv, lv)[0]) directory=/home/lvm_gfs2-share fstype=gfs2
        op monitor interval=10s on-fail=fence
        --group fact(resource('LVM-activate vgname=vg_gfs2').parents[size(resource('LVM-activate vgname=vg_gfs2').parents) - 1]) --wait=60
  - goal: mounted
    when: >-
      size(resources('Filesystem directory=/home/lvm_gfs2-share')) > 0
      && size(resources('Filesystem directory=/home/lvm_gfs2-share fstype=gfs2')) == 0
    nudge: *config
    diagnosis: {ko: 마운트 리소스의 fstype이 gfs2가 아닙니다., en: The mount's fstype isn't gfs2.}
    command: {machine: node1, type: pcs resource update resource(Filesystem directory=/home/lvm_gfs2-share) fstype=gfs2; pcs resource cleanup}
  - goal: mounted
    when: >-
      size(resources('Filesystem directory=/home/lvm_gfs2-share')) > 0 && 'vg_gfs2' in lvm('node1').vgs
      && [lvm('node1').vgs.vg_gfs2.lvs].all(lvs, size(lvs) > 0
      && lvs.all(lv, !parameter('Filesystem directory=/home/lvm_gfs2-share', 'device').matches('vg_gfs2[-/]' + lv + '$|^UUID=|^LABEL=|^/dev/disk/')))
    nudge: *config
    diagnosis: {ko: 마운트 리소스의 device가 vg_gfs2의 볼륨이 아닙니다., en: The mount's device isn't the volume of vg_gfs2.}
    command:
      machine: node1
      type: >-
        pcs resource update resource(Filesystem directory=/home/lvm_gfs2-share) device=/dev/vg_gfs2/fact(lvm('node1').vgs.vg_gfs2.lvs.map(lv, lv)[0]);
        pcs resource cleanup
  - goal: mounted
    when: >-
      cib('node1', "//group//nvpair[@name='vgname' and @value='vg_gfs2']") && size(resources('Filesystem directory=/home/lvm_gfs2-share')) > 0
      && !waitsFor('Filesystem directory=/home/lvm_gfs2-share', 'LVM-activate vgname=vg_gfs2')
    nudge: *groups
    diagnosis: {ko: 마운트가 볼륨의 활성화를 기다리지 않습니다., en: The mount doesn't wait for the volume's activation.}
    command:
      machine: node1
      type: >-
        pcs resource group add
        fact(resource('LVM-activate vgname=vg_gfs2').parents[size(resource('LVM-activate vgname=vg_gfs2').parents) - 1]) resource(Filesystem directory=/home/lvm_gfs2-share)
        --after resource(LVM-activate vgname=vg_gfs2)
  - goal: mounted
    when: >-
      runs('Filesystem directory=/home/lvm_gfs2-share') != '' && 'vg_gfs2' in lvm('node1').vgs
      && [lvm('node1').vgs.vg_gfs2.lvs].all(lvs, size(lvs) > 0 && lvs.all(lv, lvs[lv].filesystem == 'gfs2'
      && lvs[lv].superblock.journals < size(machines.node1.cluster.nodes)))
    nudge: {ko: GFS2를 마운트하는 노드마다 저널이 하나씩 필요합니다., en: Each node that mounts GFS2 needs a journal of its own.}
    diagnosis: {ko: 저널이 노드보다 적습니다., en: There are fewer journals than nodes.}
    command:
      machine: runs(Filesystem directory=/home/lvm_gfs2-share)
      type: >-
        gfs2_jadd -j fact(lvm('node1').vgs.vg_gfs2.lvs.map(lv, size(machines.node1.cluster.nodes) -
        lvm('node1').vgs.vg_gfs2.lvs[lv].superblock.journals)[0]) /home/lvm_gfs2-share; pcs resource cleanup
  - goal: mounted
    nudge: *status
    diagnosis:
      ko: 모든 노드에서 잠금 관리자, 볼륨, 마운트 순서로 시작해야 합니다.
      en: On every node, the lock managers start first, then the volume, then the mount.
    command: {machine: node1, type: pcs status --full}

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
    command: {machine: node1, type: pcs property set no-quorum-policy=freeze}
  - goal: safe
    nudge: *property
    diagnosis:
      ko: 펜스 장치가 있고 펜싱이 켜져 있어야 하며, 쿼럼을 무시하면 안 됩니다.
      en: Fencing needs a device and must be on, and quorum must not be ignored.
    command: {machine: node1, type: pcs config}

  - goal: [power, review, weaknesses]
    when: cib('node1', "//clone[not(meta_attributes/*[@name='interleave' and @value='true'])][.//@value='vg_gfs2' or .//@type='lvmlockd']")
    nudge: *config
    diagnosis:
      ko: interleave=true가 없는 클론은 다른 노드의 인스턴스까지 기다립니다.
      en: A clone without interleave=true also waits for the instances on other nodes.
    command:
      machine: node1
      type: >-
        pcs resource meta
        fact(cibValue('node1', "//clone[not(meta_attributes/*[@name='interleave' and @value='true'])][.//@value='vg_gfs2' or .//@type='lvmlockd']", 'id')) interleave=true
  - goal: [power, review, weaknesses]
    each: [node1, node2, node3]
    when: file('$node', '/etc/fstab').matches(r'(?m)^[^#\n]*\s/home/lvm_gfs2-share/?\s')
    nudge: {ko: 클러스터의 볼륨은 클러스터만 마운트해야 합니다., en: Only the cluster may mount its volumes.}
    diagnosis:
      ko: $node의 /etc/fstab에도 /home/lvm_gfs2-share 항목이 있습니다.
      en: /etc/fstab on $node also lists /home/lvm_gfs2-share.
    command: {machine: $node, type: sed -i '\|/home/lvm_gfs2-share|d' /etc/fstab}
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
    nudge: {ko: DLM은 잃은 노드가 펜싱될 때까지 새 잠금을 내주지 않습니다., en: The DLM grants no new locks until a lost node is fenced.}
    diagnosis: {ko: 모든 노드를 펜싱할 수 있어야 쓰기가 계속됩니다., en: Writes go on only if every node can be fenced.}
    command: {machine: node1, type: pcs status --full}
  - goal: review
    nudge: {ko: 지금 동작하는 설정도 장애나 재부팅 뒤에는 실패할 수 있습니다., en: What works now can still fail after a fault or a reboot.}
    diagnosis: {ko: 보고된 약점을 설정에서 찾아봅니다., en: Look for the reported weakness in the configuration.}
    command: {machine: node1, type: pcs config}

promises:
  - id: power
    served: *mount
    keepsWrites: *mount
    under: [power-off]
