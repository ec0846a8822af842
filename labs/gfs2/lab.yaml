# One file system that three nodes write to at once.
id: gfs2
exercise: san1
title:
  ko: 모든 노드가 함께 쓰는 GFS2
  en: GFS2 on all nodes at once
duration: 35
subject: storage
difficulty: advanced
world: san
machines: [node1, node2, node3]

goals:
  - id: freeze
    text:
      ko: 쿼럼을 잃은 노드는 리소스를 중지하지 않고 그대로 둡니다.
      en: A node that loses quorum leaves its resources as they are.
    checks:
      - holds: same(option('no-quorum-policy'), 'freeze')
        otherwise: {ko: no-quorum-policy가 freeze가 아닙니다., en: no-quorum-policy is not freeze.}

  - id: locking
    text:
      ko: 클러스터가 세 노드에서 DLM과 lvmlockd를 실행합니다.
      en: The cluster runs the DLM and lvmlockd on all three nodes.
    settling: '!idle'
    checks:
      - startsBefore: [controld, &lockd 'heartbeat:lvmlockd']
      - each: &nodes [node1, node2, node3]
        running: {resource: controld, on: $node}
      - each: *nodes
        running: {resource: *lockd, on: $node}

  - id: filesystem
    text:
      ko: 공유 볼륨 vg_gfs2/lv_gfs2에 이 클러스터용 GFS2가 있습니다.
      en: The shared volume vg_gfs2/lv_gfs2 holds a GFS2 for this cluster.
    checks:
      - holds: has(lvm('node1').vgs.vg_gfs2)
        otherwise: {ko: node1에서 vg_gfs2가 보이지 않습니다., en: node1 does not see vg_gfs2.}
      - holds: >-
          lvm('node1').vgs.vg_gfs2.pvs.all(pv, pv.startsWith('/dev/sdd'))
        otherwise:
          ko: vg_gfs2가 /dev/sdd가 아닌 디스크를 사용합니다.
          en: vg_gfs2 uses a disk other than /dev/sdd.
      - holds: lvm('node1').vgs.vg_gfs2.shared
        otherwise: {ko: vg_gfs2가 공유 볼륨 그룹이 아닙니다., en: vg_gfs2 is not a shared volume group.}
      - holds: has(lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2)
        otherwise: {ko: lv_gfs2가 없습니다., en: lv_gfs2 does not exist.}
      - holds: lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2.filesystem == 'gfs2'
        otherwise: {ko: lv_gfs2에 GFS2가 없습니다., en: lv_gfs2 holds no GFS2.}
      - holds: >-
          lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2.superblock.lockproto == 'lock_dlm'
          && lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2.superblock.locktable.startsWith('ha_cluster_lab:')
        otherwise: {ko: 파일 시스템이 이 클러스터의 DLM을 사용하지 않습니다., en: The file system does not use this cluster's DLM.}
      - holds: lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2.superblock.journals >= 3
        otherwise: {ko: 저널이 노드 수보다 적습니다., en: It has fewer journals than there are nodes.}

  - id: mounted
    text:
      ko: 클러스터가 잠금 서비스를 시작한 뒤 세 노드의 /gfs2-share에 마운트합니다.
      en: The cluster starts the lock services, then mounts it on /gfs2-share on all three nodes.
    settling: '!idle'
    checks:
      - startsBefore: [*lockd, &lv LVM-activate vgname=vg_gfs2]
      - holds: >-
          ['controld', 'heartbeat:lvmlockd'].exists(locks, follows('LVM-activate vgname=vg_gfs2', locks))
        otherwise: {ko: 잠금 서비스가 없는 노드에도 볼륨이 배치될 수 있습니다., en: The volume could be placed on a node without the lock services.}
      - each: *nodes
        running: {resource: *lv, on: $node}
      - startsBefore: [*lv, &fs Filesystem directory=/gfs2-share]
      - each: *nodes
        running: {resource: *fs, on: $node}
      - each: *nodes
        holds: file('$node', '/proc/mounts').matches('/vg_gfs2[-/]lv_gfs2 /gfs2-share gfs2 rw') && !file('$node', '/proc/mounts').contains('lock_nolock')
        otherwise: {ko: $node에서 GFS2가 쓰기 가능한 공유 파일 시스템으로 마운트되어 있지 않습니다., en: $node has not mounted the GFS2 for shared writing.}

  - id: fencing
    guard: true
    text:
      ko: 모든 노드를 펜싱할 수 있습니다. DLM은 펜싱이 끝나야 잠금을 복구합니다.
      en: Every node can still be fenced. The DLM recovers locks only after fencing.
    checks:
      - fenceable: all

# The diagnosis covers misspelt devices and types, exclusive activation and failed starts.
hints:
  - goal: freeze
    when: property('no-quorum-policy') != 'freeze'
    nudge: {ko: pcs property를 확인합니다., en: Check pcs property.}
    diagnosis:
      ko: 쿼럼이 없으면 GFS2를 언마운트할 수 없으므로 기본값인 stop은 실패합니다.
      en: GFS2 cannot be unmounted without quorum, so the default policy, stop, would fail.
    command: {machine: node1, type: pcs property set no-quorum-policy=freeze}

  - goal: locking
    when: cib('node1', "//rsc_order[@first=//clone[.//@type='LVM-activate']/@id][@then=//clone[.//@type='lvmlockd']/@id]")
    nudge: {ko: pcs constraint order --full 출력을 확인합니다., en: Check pcs constraint order --full.}
    diagnosis: {ko: 순서가 거꾸로여서 잠금 서비스가 볼륨을 기다립니다., en: "The order is reversed, so the lock services wait for the volume."}
    command:
      machine: node1
      type: pcs constraint delete fact(cibValue('node1', "//rsc_order[@first=//clone[.//@type='LVM-activate']/@id][@then=//clone[.//@type='lvmlockd']/@id]", 'id'))
  - goal: locking
    when: size(resources('controld')) == 0
    nudge: &status {ko: pcs status를 확인합니다., en: Check pcs status.}
    diagnosis: {ko: DLM을 실행하는 리소스가 없습니다., en: No resource runs the DLM.}
    command: {machine: node1, type: pcs resource create dlm ocf:pacemaker:controld op monitor interval=30s on-fail=fence --group gfs2_locking}
  - goal: locking
    when: size(resources('heartbeat:lvmlockd')) == 0
    nudge: *status
    diagnosis: {ko: lvmlockd를 실행하는 리소스가 없습니다. LVM은 이 데몬을 통해 DLM을 사용합니다., en: 'No resource runs lvmlockd, through which LVM uses the DLM.'}
    command: {machine: node1, type: pcs resource create lvmlockd ocf:heartbeat:lvmlockd op monitor interval=30s on-fail=fence --group gfs2_locking}
  - goal: locking
    when: >-
      !cib('node1', "//clone//primitive[@type='controld']") && !cib('node1', "//group/*[@type='controld']/following-sibling::*[@type='lvmlockd']")
      || cib('node1', "//group/*[@type='lvmlockd']/following-sibling::*[@type='controld']")
      || cib('node1', "//primitive[@type='lvmlockd'][not(ancestor::clone)]") && cib('node1', "//clone//primitive[@type='controld']")
    nudge: *status
    diagnosis: {ko: 한 그룹에서 DLM이 lvmlockd보다 먼저 시작해야 합니다., en: 'The DLM must start before lvmlockd, in one group.'}
    command:
      machine: node1
      type: |-
        pcs resource group add gfs2_locking resource(controld)
        pcs resource group add gfs2_locking resource(heartbeat:lvmlockd) --after resource(controld)
  - goal: locking
    when: >-
      !cib('node1', "//clone//primitive[@type='controld']")
    nudge: *status
    diagnosis: {ko: 두 데몬은 모든 노드에서 실행되어야 하므로 그룹을 클론으로 만듭니다., en: 'Every node needs both daemons, so clone the group.'}
    command: {machine: node1, type: "pcs resource clone fact(resource('controld').parents[0]) meta interleave=true --wait=60"}

  - goal: filesystem
    when: "!has(lvm('node1').vgs.vg_gfs2)"
    nudge: &vgs {ko: node1에서 vgs와 lvs를 실행합니다., en: Run vgs and lvs on node1.}
    diagnosis: {ko: 볼륨 그룹 vg_gfs2가 없습니다., en: The volume group vg_gfs2 does not exist.}
    command: {machine: node1, type: vgcreate --shared vg_gfs2 /dev/sdd}
  - goal: filesystem
    when: has(lvm('node1').vgs.vg_gfs2) && !lvm('node1').vgs.vg_gfs2.pvs.all(pv, pv.startsWith('/dev/sdd')) && runs('LVM-activate') != ''
    nudge: &pvs {ko: node1에서 pvs를 실행합니다., en: Run pvs on node1.}
    diagnosis: &other-disk
      ko: 볼륨 그룹이 다른 디스크에 있으므로, 파일과 함께 삭제하고 /dev/sdd에 다시 만듭니다.
      en: The volume group is on another disk, so remove it, with its files, and use /dev/sdd.
    command:
      machine: node1
      type: |-
        pcs resource disable resource(LVM-activate) --wait=120
        vgchange --lock-start vg_gfs2
        vgremove -y vg_gfs2 &&
        vgcreate --shared vg_gfs2 /dev/sdd &&
        lvcreate --activate sy -l 100%FREE -n lv_gfs2 vg_gfs2 &&
        mkfs.gfs2 -O -j3 -p lock_dlm -t ha_cluster_lab:gfs2disk /dev/vg_gfs2/lv_gfs2
        pcs resource enable resource(LVM-activate) --wait=120
  - goal: filesystem
    when: has(lvm('node1').vgs.vg_gfs2) && !lvm('node1').vgs.vg_gfs2.pvs.all(pv, pv.startsWith('/dev/sdd'))
    nudge: *pvs
    diagnosis: *other-disk
    command: {machine: node1, type: vgremove -y vg_gfs2}
  - goal: filesystem
    when: has(lvm('node1').vgs.vg_gfs2) && !lvm('node1').vgs.vg_gfs2.shared
    nudge: *vgs
    diagnosis: {ko: Attr가 s로 끝나지 않습니다. --shared 없이 만든 볼륨 그룹입니다., en: 'Attr does not end in s: the volume group was created without --shared.'}
    command: {machine: node1, type: vgchange -an vg_gfs2; vgchange --lock-type dlm vg_gfs2; vgchange --lock-start vg_gfs2}
  - goal: filesystem
    when: has(lvm('node1').vgs.vg_gfs2) && size(lvm('node1').vgs.vg_gfs2.lvs) == 0
    nudge: *vgs
    diagnosis: {ko: 논리 볼륨이 없습니다. sy는 공유 잠금으로 활성화한다는 뜻입니다., en: There is no logical volume. sy activates it with a shared lock.}
    command: {machine: node1, type: lvcreate --activate sy -l 100%FREE -n lv_gfs2 vg_gfs2}
  - goal: filesystem
    when: has(lvm('node1').vgs.vg_gfs2) && lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2.filesystem != 'gfs2'
    nudge: {ko: node1에서 lsblk -f를 실행합니다., en: Run lsblk -f on node1.}
    diagnosis:
      ko: 볼륨에 GFS2가 없으며, 포맷하면 지금 들어 있는 것은 모두 지워집니다.
      en: The volume holds no GFS2, and formatting erases whatever it holds.
    command:
      machine: node1
      type: |-
        vgchange --lock-start vg_gfs2
        lvchange -asy vg_gfs2
        mkfs.gfs2 -O -j3 -p lock_dlm -t ha_cluster_lab:gfs2disk /dev/vg_gfs2/lv_gfs2
  - goal: filesystem
    when: >-
      has(lvm('node1').vgs.vg_gfs2) && !(lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2.superblock.lockproto == 'lock_dlm'
      && lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2.superblock.locktable.startsWith('ha_cluster_lab:'))
    nudge: {ko: node1에서 tunegfs2 -l /dev/vg_gfs2/lv_gfs2를 실행합니다., en: Run tunegfs2 -l /dev/vg_gfs2/lv_gfs2 on node1.}
    diagnosis:
      ko: 잠금 프로토콜은 lock_dlm이어야 하고, 잠금 테이블은 클러스터 이름으로 시작해야 합니다.
      en: The lock protocol must be lock_dlm, and the lock table must begin with the cluster name.
    command:
      machine: node1
      type: |-
        vgchange --lock-start vg_gfs2
        lvchange -asy vg_gfs2
        tunegfs2 -o lockproto=lock_dlm,locktable=ha_cluster_lab:gfs2disk /dev/vg_gfs2/lv_gfs2
  - goal: filesystem
    when: runs('Filesystem directory=/gfs2-share') != '' && lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2.superblock.journals < 3
    nudge: &journals {ko: 파일 시스템을 마운트할 노드는 몇 개이고 저널은 몇 개입니까?, en: 'How many nodes will mount it, and how many journals does it have?'}
    diagnosis: &journal-each
      ko: 마운트하는 노드마다 저널이 필요하며, 저널은 마운트된 상태에서 추가합니다.
      en: Each node needs a journal, which can be added only while it is mounted.
    command: {machine: runs(Filesystem), type: "gfs2_jadd -j fact(3 - lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2.superblock.journals) /gfs2-share"}
  - goal: filesystem
    when: has(lvm('node1').vgs.vg_gfs2) && lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2.superblock.journals < 3
    nudge: *journals
    diagnosis: *journal-each
    command:
      machine: node1
      type: |-
        vgchange --lock-start vg_gfs2
        lvchange -asy vg_gfs2
        mount /dev/vg_gfs2/lv_gfs2 /mnt &&
        gfs2_jadd -j fact(3 - lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2.superblock.journals) /mnt
        umount /mnt

  - goal: mounted
    when: has(lvm('node1').vgs.vg_gfs2) && size(resources('LVM-activate')) == 0
    nudge: *status
    diagnosis: {ko: 볼륨을 활성화하는 리소스가 없습니다., en: No resource activates the volume.}
    command:
      machine: node1
      type: pcs resource create gfs2_lv ocf:heartbeat:LVM-activate vgname=vg_gfs2 lvname=lv_gfs2 activation_mode=shared vg_access_mode=lvmlockd --group gfs2_vg
  - goal: mounted
    when: >-
      resources('LVM-activate').exists(r, size(r.parents) > 0) && !cib('node1', "//clone//primitive[@type='LVM-activate']")
    nudge: *status
    diagnosis: {ko: 클론이 아닌 그룹은 한 노드에서만 실행됩니다., en: A group that is not cloned runs on one node only.}
    command: {machine: node1, type: "pcs resource clone fact(resource('LVM-activate').parents[0]) meta interleave=true"}
  - goal: mounted
    when: cib('node1', "//rsc_order[@first=//clone[.//@type='LVM-activate']/@id][@then=//clone[.//@type='lvmlockd']/@id]")
    nudge: {ko: pcs constraint order --full 출력을 확인합니다., en: Check pcs constraint order --full.}
    diagnosis: {ko: 순서가 거꾸로여서 잠금 서비스가 볼륨을 기다립니다., en: "The order is reversed, so the lock services wait for the volume."}
    command:
      machine: node1
      type: pcs constraint delete fact(cibValue('node1', "//rsc_order[@first=//clone[.//@type='LVM-activate']/@id][@then=//clone[.//@type='lvmlockd']/@id]", 'id'))
  - goal: mounted
    when: >-
      resources('LVM-activate').exists(r, r.parents != resource('controld').parents)
      && !cib('node1', "//rsc_order[@then=//clone[.//@type='LVM-activate']/@id and not(@kind='Optional') or resource_set]")
    nudge: &constraints {ko: pcs constraint를 확인합니다., en: Check pcs constraint.}
    diagnosis: {ko: 볼륨이 잠금 서비스의 시작을 기다리지 않습니다., en: The volume does not wait for the lock services to start.}
    command: {machine: node1, type: "pcs constraint order start fact(resource('heartbeat:lvmlockd').parents[0]) then fact(resource('LVM-activate').parents[0])"}
  - goal: mounted
    when: >-
      size(resources('LVM-activate')) > 0 && cib('node1', "//rsc_colocation[@rsc and @score<1000000]")
    nudge: *constraints
    diagnosis: {ko: 점수가 INFINITY보다 작은 코로케이션은 권고일 뿐입니다. 삭제하고 다시 만듭니다., en: 'A colocation with a score below INFINITY is only a preference. Remove it, then create it again.'}
    command: {machine: node1, type: "pcs constraint colocation remove fact(resource('LVM-activate').parents[0]) fact(resource('heartbeat:lvmlockd').parents[0])"}
  - goal: mounted
    when: >-
      size(resources('LVM-activate')) > 0 && size(resources('controld')) > 0 && !follows('LVM-activate', 'controld')
    nudge: *constraints
    diagnosis: {ko: 볼륨을 잠금 서비스와 같은 노드에 두는 제약 조건이 없습니다., en: No constraint keeps the volume on nodes that run the lock services.}
    command: {machine: node1, type: "pcs constraint colocation add fact(resource('LVM-activate').parents[0]) with fact(resource('heartbeat:lvmlockd').parents[0])"}
  - goal: mounted
    when: size(resources('LVM-activate')) > 0 && size(resources('Filesystem')) == 0
    nudge: *status
    diagnosis: {ko: 볼륨을 마운트하는 리소스가 없습니다., en: No resource mounts the volume.}
    command:
      machine: node1
      type: >-
        pcs resource create gfs2_fs ocf:heartbeat:Filesystem device=/dev/vg_gfs2/lv_gfs2 directory=/gfs2-share fstype=gfs2 options=noatime
        op monitor interval=10s on-fail=fence --group gfs2_vg --wait=60
  - goal: mounted
    when: size(resources('Filesystem')) > 0 && resource('Filesystem').parents != resource('LVM-activate').parents
    nudge: *status
    diagnosis: {ko: 파일 시스템이 볼륨과 같은 그룹에 있지 않습니다., en: The file system is not in the same group as its volume.}
    command:
      machine: node1
      type: pcs resource group add fact(resource('LVM-activate').parents[size(resource('LVM-activate').parents) - 1]) resource(Filesystem)

  - goal: fencing
    when: same(option('stonith-enabled'), 'false') && size(resources('stonith')) > 0
    nudge: {ko: pcs property 출력을 확인합니다., en: Check pcs property.}
    diagnosis:
      ko: stonith-enabled가 false이면 클러스터는 응답 없는 노드를 펜싱하지 않고 죽었다고 가정합니다.
      en: While stonith-enabled is false, the cluster takes a silent node for dead without fencing it.
    command: {machine: node1, type: pcs property set stonith-enabled=true}
  - goal: fencing
    when: machines.node1.cluster.dc != '' && size(resources('stonith')) == 0
    nudge: {ko: pcs stonith config 출력을 확인합니다., en: Check pcs stonith config.}
    diagnosis:
      ko: 펜스 장치가 없으므로 장애가 난 노드의 리소스를 복구할 수 없습니다.
      en: There is no fence device, so nothing can be recovered from a failed node.
    command:
      machine: node1
      type: pcs stonith create kvm fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map='node1.example.com:node1;node2.example.com:node2;node3.example.com:node3'
  - goal: fencing
    nudge: {ko: 어느 장치가 어느 노드를 펜싱합니까?, en: Which device fences which node?}
    diagnosis:
      ko: 노드마다 활성화된 장치가 있어야 하고, 그 장치의 주소와 계정, 노드 이름이 맞아야 합니다.
      en: Every node needs an enabled device with the right address, login and node name.
    command: {machine: node1, type: pcs stonith config}
  - goal: [frozen, split, weaknesses]
    when: resources('Filesystem').exists(r, size(r.parents) > 0) && !same(meta('Filesystem', 'interleave'), 'true')
    nudge: {ko: pcs resource config에서 클론의 메타 속성을 확인합니다., en: Check the clones' meta attributes in pcs resource config.}
    diagnosis:
      ko: interleave=true가 없으면 한 노드가 빠질 때 모든 노드에서 마운트가 재시작됩니다.
      en: Without interleave=true, the mount restarts on all nodes whenever one leaves.
    command: {machine: node1, type: "pcs resource meta fact(resource('Filesystem').parents[0]) interleave=true"}
  - goal: [unfenced, split, weaknesses]
    each: [node1, node2, node3]
    when: file('$node', '/etc/dlm/dlm.conf').matches(r'(?m)^\s*enable_fencing\s*=\s*0')
    nudge: {ko: $node의 /etc/dlm/dlm.conf를 읽어 봅니다., en: Read /etc/dlm/dlm.conf on $node.}
    diagnosis:
      ko: enable_fencing=0으로 시작한 DLM은 아직 쓰고 있을지 모르는 노드의 잠금을 넘겨줍니다.
      en: A DLM that starts with enable_fencing=0 hands out the locks of a node that may still write.
    command: {machine: $node, type: sed -i /enable_fencing/d /etc/dlm/dlm.conf}
  - goal: [split, weaknesses]
    each: [node1, node2, node3]
    when: file('$node', '/etc/fstab').matches(r'(?m)^[^#\n]*\s/gfs2-share\s')
    nudge: {ko: $node의 /etc/fstab을 읽어 봅니다., en: Read /etc/fstab on $node.}
    diagnosis: {ko: 클러스터만 마운트해야 하는 볼륨이 fstab에 있습니다., en: fstab lists a volume that only the cluster may mount.}
    command: {machine: $node, type: sed -i '\|\s/gfs2-share\s|d' /etc/fstab}
  - goal: [split, weaknesses]
    when: >-
      resources('controld|lvmlockd|LVM-activate|Filesystem').exists(r, !r.operations.exists(op, op.name == 'monitor'
      && seconds(op.interval) > 0 && seconds(op.interval) <= 60 && op.all(key, key != 'enabled' || op[key] != 'false')))
    nudge: {ko: pcs resource config에서 monitor 작업을 확인합니다., en: Check the monitor operations in pcs resource config.}
    diagnosis:
      ko: 장애는 monitor가 발견하는데, 1분 이내 간격으로 실행되는 monitor가 없는 리소스가 있습니다.
      en: Only a monitor finds a failure, and a resource has none that runs at least once a minute.
    command:
      machine: node1
      type: pcs resource update fact(resources('controld|lvmlockd|LVM-activate|Filesystem').filter(r, !r.operations.exists(op, op.name == 'monitor' && seconds(op.interval) > 0 && seconds(op.interval) <= 60 && op.all(key, key != 'enabled' || op[key] != 'false')))[0].id) op monitor interval=10s on-fail=fence
  - goal: [frozen, split]
    nudge: {ko: 한 노드가 빠지면 다른 노드의 마운트는 어떻게 됩니까?, en: What happens to the other nodes' mounts when one node is lost?}
    diagnosis:
      ko: 다른 노드의 마운트는 사라진 노드가 펜싱될 때까지 기다렸다가, 클론이 interleave이면 재시작 없이 계속됩니다.
      en: The other mounts wait until a lost node is fenced, and go on without a restart if the clones are interleaved.
    command: {machine: node1, type: pcs resource config}
  - goal: unfenced
    nudge: {ko: 펜싱이 실패하면 DLM은 무엇을 해야 합니까?, en: What must the DLM do if fencing fails?}
    diagnosis:
      ko: DLM은 펜싱을 기다려야 하므로, dlm.conf와 controld의 args 어디에서도 펜싱을 끄면 안 됩니다.
      en: The DLM must wait for fencing, so neither dlm.conf nor the args of controld may turn its fencing off.
    command: {machine: node1, type: dlm_tool status; pcs resource config resource(controld)}

exam:
  - id: frozen
    title: {ko: node2의 커널이 멈춥니다., en: The kernel of node2 hangs.}
    weight: 1
    do:
      - fault: {kind: power, machine: node2, action: freeze}
      - wait: 10
      - run: {machine: node1, command: echo meanwhile > /gfs2-share/exam}
    expect:
      - within: 240
        holds: file('node2', '/gfs2-share/exam') == 'meanwhile\n'
        text: {ko: node1이 그동안 쓴 파일을 node2에서 읽을 수 있습니다., en: node2 can read the file that node1 wrote meanwhile.}
    always:
      holds: size(machines.node1.mounted) > 0 && size(machines.node3.mounted) > 0
      text: {ko: 다른 노드는 마운트를 유지합니다(interleave=true)., en: The other nodes keep it mounted (interleave=true).}
  - id: unfenced
    title: {ko: node3을 고립시키고 펜싱을 실패하게 합니다., en: 'node3 is isolated, and its fencing fails.'}
    weight: 1
    do: [{fault: {kind: fence, machine: node3, state: fails}}, {unplug: node3 eth1}]
    expect:
      - within: 30
        probe: {machine: node1, run: dlm_tool ls, shows: wait fencing}
        text: {ko: DLM이 잠금을 복구하지 않고 펜싱을 기다립니다., en: The DLM waits for the fencing instead of recovering its locks.}

promises:
  - id: split
    served: Filesystem directory=/gfs2-share
    keepsWrites: Filesystem directory=/gfs2-share
    under: [isolate]
    within: 70

symptoms:
  - {at: start, machine: node1, run: vgcreate --shared vg_gfs2 /dev/sdd, shows: requires lvmlockd}
  - {at: end, machine: node2, run: dlm_tool ls gfs2disk, shows: 'members +1 2 3'}
