# An NFS server that fails over with its disk and its address, while its client only has to wait.
id: nfs-vdo
exercise: ex11
title:
  ko: 동영상 NFS 서비스
  en: NFS service for videos
duration: 40
subject: storage
difficulty: advanced
world: san
machines: [node3, node4, node1, node2]

# The constraint of a move is one way to prefer a node.
tolerated:
  - {weakness: leftover-move, on: [node3]}

goals:
  - id: volume
    text:
      ko: 재부팅해도 유지되는 새 LUN 전체를 ha_lvm_vg_vdo의 ha_lvm_lv_vdo가 사용하고, 모든 노드에서 보입니다.
      en: ha_lvm_lv_vdo in ha_lvm_vg_vdo fills a new, permanent LUN, and every node sees it.
    checks:
      - holds: size(machines.node4.target.backstores.filter(b, b.exported)) >= 4
        otherwise: {ko: node4에 새 LUN이 없습니다., en: node4 has no new LUN.}
      - holds: machines.node4.target.backstores.exists(b, b.lun >= 3 && b.gib >= 2.0)
        otherwise:
          ko: 새 LUN이 2 GiB보다 작습니다.
          en: The new LUN is smaller than 2 GiB.
      - reviewed: [volatile-storage]
      - holds: machines.node4.target.saved
        otherwise: {ko: node4의 타깃 설정이 저장되어 있지 않습니다., en: The target configuration of node4 is not saved.}
      - each: &nodes [node1, node2, node3]
        holds: size(machines.$node.initiator.disks) >= 4
        otherwise: {ko: $node에서 새 디스크가 보이지 않습니다., en: $node does not see the new disk.}
      - each: [node3, node1, node2, node4]
        holds: has(lvm('$node').vgs.ha_lvm_vg_vdo) || '$node' == 'node4' && !machines.node4.cluster.configured
        otherwise: {ko: $node에서 ha_lvm_vg_vdo가 보이지 않습니다., en: $node does not see ha_lvm_vg_vdo.}
      - holds: >-
          [lvm('node3').vgs.ha_lvm_vg_vdo].all(vg, size(vg.luns) == size(vg.pvs)
          && machines.node4.target.backstores.all(b, !(b.lun in vg.luns) || b.lun >= 3 && b.gib >= 2.0))
        otherwise: {ko: ha_lvm_vg_vdo가 새 디스크에 있지 않습니다., en: ha_lvm_vg_vdo is not on the new disk.}
      - holds: has(lvm('node3').vgs.ha_lvm_vg_vdo.lvs.ha_lvm_lv_vdo)
        otherwise: {ko: ha_lvm_lv_vdo가 없습니다., en: ha_lvm_lv_vdo does not exist.}
      - holds: lvm('node3').vgs.ha_lvm_vg_vdo.free == 0 && size(lvm('node3').vgs.ha_lvm_vg_vdo.lvs) == 1
        otherwise: {ko: ha_lvm_lv_vdo가 디스크 전체를 사용하지 않습니다., en: ha_lvm_lv_vdo does not fill the disk.}

  - id: group
    text:
      ko: vdo_group이 node3에서 공유 볼륨을 192.168.90.0/24에 내보내고, 어느 노드든 넘겨받을 수 있습니다.
      en: vdo_group exports the shared volume from node3 to 192.168.90.0/24, and any node can take over.
    settling: '!idle'
    checks:
      - each: *nodes
        holds: "'nfs-utils' in machines.$node.packages"
        otherwise: {ko: $node에 nfs-utils가 설치되어 있지 않습니다., en: nfs-utils is not installed on $node.}
      - each: [node1, node2, node3]
        admits: {machine: $node, from: 192.168.90.0/24, port: 2049}
      - each: *nodes
        holds: "!machines.$node.units['nfs-server'].enabled"
        otherwise: {ko: $node에서 부팅할 때 systemd가 nfs-server를 시작합니다., en: systemd starts nfs-server at boot on $node.}
      - holds: lvm('node3').vgs.ha_lvm_vg_vdo.lvs.ha_lvm_lv_vdo.filesystem == 'xfs'
        otherwise: {ko: 볼륨이 XFS로 포맷되어 있지 않습니다., en: The volume is not formatted with XFS.}
      - running: &lvm LVM-activate vgname=ha_lvm_vg_vdo
      - running: &fs Filesystem for~vdo_group
      - running: nfsserver
      - running: exportfs
      - running: &vip IPaddr2 ip=192.168.90.250
      - running: nfsnotify
      - holds: >-
          ['LVM-activate', 'Filesystem', 'nfsserver', 'exportfs', 'IPaddr2', 'nfsnotify'].all(agent, resources(agent + ' for~vdo_group').all(r, 'vdo_group' in r.parents))
        otherwise: {ko: 여섯 리소스가 모두 vdo_group에 있어야 합니다., en: All six resources must be in vdo_group.}
      - startsBefore: [*lvm, *fs, nfsserver, exportfs, *vip, nfsnotify]
      - holds: resources('exportfs').all(r, inside(r.parameters.directory, resource('Filesystem for~vdo_group').parameters.directory))
        otherwise: {ko: 내보내는 디렉터리가 공유 볼륨에 있지 않습니다., en: The exported directory is not on the shared volume.}
      - holds: >-
          size(resources('Filesystem directory=/nfs-vdo')) > 0 && size(resources('exportfs directory=/nfs-vdo/export')) > 0
        otherwise: {ko: 볼륨을 /nfs-vdo에 마운트하고 /nfs-vdo/export를 내보내야 합니다., en: 'The volume must be mounted on /nfs-vdo, and /nfs-vdo/export must be exported.'}
      - exports: {machine: runs(nfsserver), directory: /nfs-vdo/export, to: 192.168.90.0/24}
      - holds: resources('nfsserver').all(r, has(r.parameters.nfs_shared_infodir) && inside(r.parameters.nfs_shared_infodir, resource('Filesystem for~vdo_group').parameters.directory))
        otherwise: {ko: nfs_shared_infodir이 공유 볼륨에 있지 않습니다., en: nfs_shared_infodir is not on the shared volume.}
      - holds: resources('nfsnotify').all(r, !has(r.parameters.source_host) || same(r.parameters.source_host, '192.168.90.250'))
        otherwise: {ko: 클라이언트에 보내는 알림의 source_host가 가상 IP가 아닙니다., en: The source_host of the notifications is not the virtual IP.}
      - holds: >-
          ['node1', 'node2'].all(n, preference('node3', 'vdo_group') > preference(n, 'vdo_group'))
        otherwise: {ko: vdo_group이 node3을 선호하지 않습니다., en: vdo_group does not prefer node3.}
      - running: {resource: vdo_group, on: node3}
      - holds: >-
          file('node3', '/proc/mounts').matches(r'/ha_lvm_vg_vdo[-/]ha_lvm_lv_vdo /nfs-vdo ')
        otherwise:
          ko: /nfs-vdo에 마운트된 장치가 ha_lvm_vg_vdo의 볼륨이 아닙니다.
          en: The device that is mounted on /nfs-vdo is not the volume in ha_lvm_vg_vdo.
      - each: *nodes
        holds: >-
          !cib('node1', "//node_state[@uname='$node.example.com']//*[@rc-code='5' or starts-with(@name, 'fail-count-') and @value='INFINITY']")
        otherwise: {ko: $node에 실패 기록이 남아 있어 서비스를 넘겨받을 수 없습니다., en: A recorded failure keeps $node from taking over.}
      - each: *nodes
        takesOver: {resource: vdo_group, on: $node}

  - id: client
    text:
      ko: node4가 192.168.90.250 주소의 공유를 /mnt/vdo에 마운트하고 쓸 수 있습니다.
      en: node4 has mounted the export from 192.168.90.250 on /mnt/vdo, and can write to it.
    settling: '!idle'
    checks:
      - holds: file('node4', '/proc/mounts').matches(' /mnt/vdo nfs.*[ ,]addr=192.168.90.250')
        otherwise: {ko: node4의 /mnt/vdo가 가상 IP로 마운트되어 있지 않습니다., en: /mnt/vdo on node4 is not mounted from the virtual IP.}
      - probe: {machine: node4, run: touch /mnt/vdo/.probe && chown root /mnt/vdo/.probe, limit: 100}
        otherwise: {ko: node4에서 /mnt/vdo에 root 권한으로 쓸 수 없습니다., en: node4 cannot write to /mnt/vdo with root's privileges.}

  - id: fencing
    guard: true
    text:
      ko: 모든 노드를 계속 펜싱할 수 있습니다.
      en: Every node can still be fenced.
    checks:
      - fenceable: all

# The diagnosis covers misspelt devices and types, and an exported directory that doesn't exist.
hints:
  - goal: volume
    when: size(machines.node4.target.backstores) < 4
    nudge: &tree {ko: node4에서 targetcli ls를 실행합니다., en: Run targetcli ls on node4.}
    diagnosis: {ko: 네 번째 백스토어가 없습니다., en: There is no fourth backstore.}
    command: {machine: node4, type: 'targetcli backstores/fileio create vdo /var/lib/iscsi_disks/vdo.img 2G; targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/vdo'}
  - goal: volume
    when: size(machines.node4.target.backstores.filter(b, b.exported)) < 4
    nudge: *tree
    diagnosis: {ko: 새 백스토어를 LUN으로 등록하지 않았습니다., en: The new backstore is not exported as a LUN.}
    command:
      machine: node4
      type: targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/fact(machines.node4.target.backstores.filter(b, !b.exported)[0].name)
  - goal: volume
    when: machines.node4.target.backstores.exists(b, b.lun >= 3 && b.gib < 2.0)
    nudge: *tree
    diagnosis:
      ko: 새 백스토어가 너무 작습니다. 기존 파일은 크기가 유지되므로 파일도 함께 지우고 다시 만듭니다. 그 안의 데이터는 사라집니다.
      en: The new backstore is too small. An existing file keeps its size, so delete the file too before you create it again. Its data will be lost.
    command:
      machine: node4
      type: >-
        targetcli backstores/fileio delete fact(machines.node4.target.backstores.filter(b, b.lun >= 3 && b.gib < 2.0)[0].name);
        rm -f fact(machines.node4.target.backstores.filter(b, b.lun >= 3 && b.gib < 2.0)[0].path)
  - goal: volume
    when: '!machines.node4.target.saved'
    nudge: {ko: node4를 재부팅해도 새 LUN이 남아 있겠습니까?, en: Would the new LUN survive a reboot of node4?}
    diagnosis: {ko: 한 줄로 실행한 targetcli 명령은 설정을 저장하지 않습니다., en: A one-line targetcli command does not save the configuration.}
    command: {machine: node4, type: targetcli saveconfig}
  - goal: volume
    each: [node1, node2, node3, node4]
    when: machines.$node.cluster.configured && size(machines.$node.initiator.disks) < size(machines.node4.target.backstores.filter(b, b.exported))
    nudge: {ko: $node에서 lsblk를 실행합니다., en: Run lsblk on $node.}
    diagnosis: {ko: 새 LUN은 세션을 다시 스캔한 노드에만 보입니다., en: A node sees a new LUN only after it rescans its session.}
    command: {machine: $node, type: iscsiadm -m session --rescan}
  - goal: volume
    when: "!has(lvm('node3').vgs.ha_lvm_vg_vdo)"
    nudge: &vgs {ko: node3에서 vgs와 lsblk -f를 실행합니다., en: Run vgs and lsblk -f on node3.}
    diagnosis: {ko: 볼륨 그룹 ha_lvm_vg_vdo가 없습니다., en: The volume group ha_lvm_vg_vdo does not exist.}
    command:
      machine: node3
      type: vgcreate --setautoactivation n ha_lvm_vg_vdo fact(lvm('node3').unused[size(lvm('node3').unused) - 1])
  - goal: volume
    when: has(lvm('node3').vgs.ha_lvm_vg_vdo) && lvm('node3').vgs.ha_lvm_vg_vdo.luns.exists(lun, lun < 3)
    nudge: {ko: node3에서 pvs를 실행합니다., en: Run pvs on node3.}
    diagnosis: {ko: 볼륨 그룹을 기존 디스크에 만들었습니다. 지우고 새 디스크에 다시 만듭니다., en: 'The volume group is on an old disk. Remove it, and create it on the new one.'}
    command: {machine: node3, type: vgremove -y ha_lvm_vg_vdo}
  - goal: volume
    each: [node1, node2, node4]
    when: machines.$node.cluster.configured && !has(lvm('$node').vgs.ha_lvm_vg_vdo)
    nudge: {ko: $node에서 lsblk와 vgs --foreign을 실행합니다., en: Run lsblk and vgs --foreign on $node.}
    diagnosis:
      ko: $node에서 파티션 테이블을 다시 읽고, LVM의 devices 파일에 디스크를 추가합니다.
      en: Have $node reread the partition table, and add the disk to its LVM devices file.
    command: {machine: $node, type: partprobe; vgimportdevices --foreign ha_lvm_vg_vdo}
  - goal: volume
    when: has(lvm('node3').vgs.ha_lvm_vg_vdo) && size(lvm('node3').vgs.ha_lvm_vg_vdo.lvs) == 0
    nudge: *vgs
    diagnosis: {ko: 논리 볼륨이 없습니다., en: There is no logical volume.}
    command: {machine: node3, type: lvcreate -l 100%FREE -n ha_lvm_lv_vdo ha_lvm_vg_vdo}
  - goal: volume
    when: has(lvm('node3').vgs.ha_lvm_vg_vdo) && lvm('node3').vgs.ha_lvm_vg_vdo.free > 0
    nudge: *vgs
    diagnosis: {ko: VFree가 0이 아닙니다. -r 옵션은 파일 시스템도 함께 늘립니다., en: VFree is not 0. The -r option grows the file system too.}
    command: {machine: node3, type: lvextend -r -l +100%FREE ha_lvm_vg_vdo/ha_lvm_lv_vdo}

  - goal: group
    when: >-
      'ha_lvm_vg_vdo' in lvm('node3').vgs && [lvm('node3').vgs['ha_lvm_vg_vdo'].lvs].all(lvs, size(lvs) == 1 && lvs.all(lv, !(lvs[lv].filesystem in ['', 'xfs'])))
      && size(resources('Filesystem for~vdo_group')) == 0
    nudge: &type-look {ko: 볼륨이 활성화된 노드에서 lsblk -f를 실행합니다., en: Run lsblk -f where the volume is active.}
    diagnosis: &type-why {ko: 파일 시스템이 XFS가 아닙니다. 파일을 복사해 두고 다시 포맷한 뒤 복원합니다., en: 'The file system is not XFS. Copy the files away, format it again and restore them.'}
    command:
      machine: node3
      type: >-
        vgchange -ay ha_lvm_vg_vdo;
        lv=/dev/ha_lvm_vg_vdo/ha_lvm_lv_vdo; copy=$(mktemp -d) && mount $lv /mnt && cp -a /mnt/. $copy && umount /mnt &&
        mkfs.xfs -f $lv && mount $lv /mnt && cp -a $copy/. /mnt && umount /mnt
  - goal: group
    when: >-
      'ha_lvm_vg_vdo' in lvm('node3').vgs && [lvm('node3').vgs['ha_lvm_vg_vdo'].lvs].all(lvs, size(lvs) == 1 && lvs.all(lv, !(lvs[lv].filesystem in ['', 'xfs'])))
      && size(resources('Filesystem for~vdo_group')) > 0 && runs('LVM-activate for~vdo_group') != ''
    nudge: *type-look
    diagnosis: *type-why
    command:
      machine: runs(LVM-activate for~vdo_group)
      type: >-
        pcs resource disable resource(Filesystem for~vdo_group) --wait=120 &&
        lv=/dev/ha_lvm_vg_vdo/ha_lvm_lv_vdo && copy=$(mktemp -d) && mount $lv /mnt && cp -a /mnt/. $copy && umount /mnt &&
        mkfs.xfs -f $lv && mount $lv /mnt && cp -a $copy/. /mnt && umount /mnt &&
        pcs resource update resource(Filesystem for~vdo_group) fstype=xfs; pcs resource enable resource(Filesystem for~vdo_group) --wait=120
  - goal: group
    each: *nodes
    when: "!('nfs-utils' in machines.$node.packages)"
    nudge: {ko: $node에서 rpm -q nfs-utils를 실행합니다., en: Run rpm -q nfs-utils on $node.}
    diagnosis: {ko: 서비스를 넘겨받을 모든 노드에 패키지가 있어야 합니다., en: Every node that may take over needs the package.}
    command: {machine: $node, type: dnf install -y nfs-utils}
  - goal: group
    each: *nodes
    when: "!['192.168.90.1', '192.168.90.140', '192.168.90.254'].all(client, allows('$node', client, 2049))"
    nudge:
      ko: $node에서 firewall-cmd --list-all의 출력을 --permanent가 있을 때와 없을 때 비교합니다.
      en: On $node, compare firewall-cmd --list-all with and without --permanent.
    diagnosis: {ko: 방화벽 규칙은 그룹과 함께 이동하지 않습니다., en: Firewall rules do not move with the group.}
    command: {machine: $node, type: 'firewall-cmd --permanent --add-service={nfs,mountd,rpc-bind}; firewall-cmd --reload'}
  - goal: group
    each: *nodes
    when: machines.$node.units['nfs-server'].enabled
    nudge: {ko: $node에서 systemctl is-enabled nfs-server를 실행합니다., en: Run systemctl is-enabled nfs-server on $node.}
    diagnosis: {ko: NFS 서버는 클러스터만 시작해야 합니다., en: Only the cluster may start the NFS server.}
    command: {machine: $node, type: systemctl disable --now nfs-server}
  - goal: group
    when: "!has(lvm('node3').vgs.ha_lvm_vg_vdo) || lvm('node3').vgs.ha_lvm_vg_vdo.lvs.all(lv, lvm('node3').vgs.ha_lvm_vg_vdo.lvs[lv].filesystem == '')"
    nudge: *vgs
    diagnosis: {ko: 볼륨에 파일 시스템이 없습니다., en: The volume has no file system.}
    command: {machine: node3, type: vgchange -ay ha_lvm_vg_vdo; mkfs.xfs /dev/ha_lvm_vg_vdo/ha_lvm_lv_vdo}
  - goal: group
    when: size(resources('LVM-activate for~vdo_group')) == 0
    nudge: &status {ko: pcs status를 확인합니다., en: Check pcs status.}
    diagnosis: {ko: 볼륨 그룹을 활성화하는 리소스가 없습니다., en: No resource activates the volume group.}
    command: {machine: node3, type: pcs resource create vdo_lvm ocf:heartbeat:LVM-activate vgname=ha_lvm_vg_vdo vg_access_mode=system_id --group vdo_group}
  - goal: group
    when: size(resources('Filesystem for~vdo_group')) == 0
    nudge: *status
    diagnosis: {ko: 볼륨을 마운트하는 리소스가 없습니다., en: No resource mounts the volume.}
    command:
      machine: node3
      type: pcs resource create vdo_fs ocf:heartbeat:Filesystem device=/dev/ha_lvm_vg_vdo/ha_lvm_lv_vdo directory=/nfs-vdo fstype=xfs --group vdo_group
  - goal: group
    when: size(resources('nfsserver')) == 0
    nudge: *status
    diagnosis: {ko: NFS 서버를 실행하는 리소스가 없습니다., en: No resource runs the NFS server.}
    command: {machine: node3, type: pcs resource create vdo_nfsd ocf:heartbeat:nfsserver nfs_shared_infodir=/nfs-vdo/nfsinfo nfs_no_notify=true --group vdo_group}
  - goal: group
    when: size(resources('exportfs')) == 0
    nudge: *status
    diagnosis: {ko: 디렉터리를 내보내는 리소스가 없습니다., en: No resource exports the directory.}
    command:
      machine: node3
      type: pcs resource create vdo_export ocf:heartbeat:exportfs clientspec=192.168.90.0/24 options=rw,sync,no_root_squash directory=/nfs-vdo/export fsid=0 --group vdo_group
  - goal: group
    when: size(resources('IPaddr2 for~vdo_group')) == 0
    nudge: *status
    diagnosis: {ko: 서비스와 함께 이동할 가상 IP가 없습니다., en: There is no virtual IP to move with the service.}
    command: {machine: node3, type: pcs resource create vdo_vip ocf:heartbeat:IPaddr2 ip=192.168.90.250 cidr_netmask=24 --group vdo_group}
  - goal: group
    when: size(resources('nfsnotify')) == 0
    nudge: *status
    diagnosis: {ko: NFSv3 클라이언트에 페일오버를 알리는 리소스가 없습니다., en: No resource notifies NFSv3 clients of a failover.}
    command: {machine: node3, type: pcs resource create vdo_notify ocf:heartbeat:nfsnotify source_host=192.168.90.250 --group vdo_group}
  - goal: group
    when: >-
      !cib('node1', "//group[@id='vdo_group']/*[@type='LVM-activate']/following-sibling::*[@type='Filesystem']/following-sibling::*[@type='nfsserver']/following-sibling::*[@type='exportfs']/following-sibling::*[@type='IPaddr2']/following-sibling::*[@type='nfsnotify']")
    nudge: *status
    diagnosis:
      ko: vdo_group의 구성이나 순서가 다릅니다. 가상 IP가 export보다 먼저 시작하면 클라이언트에 Stale file handle 오류가 납니다.
      en: vdo_group has different members or a different order. If the virtual IP starts before the export, clients get "Stale file handle".
    command:
      machine: node3
      type: >-
        pcs resource group add vdo_group resource(LVM-activate for~vdo_group); pcs resource group add vdo_group resource(Filesystem for~vdo_group) resource(nfsserver) resource(exportfs) resource(IPaddr2 for~vdo_group) resource(nfsnotify) --after resource(LVM-activate for~vdo_group)
  - goal: group
    when: >-
      resources('Filesystem for~vdo_group').exists(fs, resources('exportfs').exists(r, !inside(r.parameters.directory, fs.parameters.directory)
      || !same(fs.parameters.directory, '/nfs-vdo') || size(resources('exportfs directory=/nfs-vdo/export')) == 0))
    nudge: &config {ko: pcs resource config를 확인합니다., en: Check pcs resource config.}
    diagnosis:
      ko: 마운트 지점 /nfs-vdo 아래의 /nfs-vdo/export를 내보내야 합니다. 노드의 로컬 디스크에 쓴 파일은 페일오버할 때 따라가지 않습니다.
      en: Export /nfs-vdo/export, below the mount point /nfs-vdo. Files on a node's local disk stay behind in a failover.
    command: {machine: node3, type: pcs resource update resource(Filesystem for~vdo_group) directory=/nfs-vdo; pcs resource update resource(exportfs) directory=/nfs-vdo/export}
  - goal: group
    when: >-
      resources('Filesystem for~vdo_group').exists(fs, resources('nfsserver').exists(r,
      !has(r.parameters.nfs_shared_infodir) || !inside(r.parameters.nfs_shared_infodir, fs.parameters.directory)))
    nudge: *config
    diagnosis:
      ko: 클라이언트 기록이 공유 볼륨에 있어야 페일오버 뒤에 잠금을 복구할 수 있습니다.
      en: Locks can be recovered after a failover only if the client records are on the shared volume.
    command: {machine: node3, type: "pcs resource update resource(nfsserver) nfs_shared_infodir=fact(resource('Filesystem for~vdo_group').parameters.directory)/nfsinfo"}
  - goal: group
    when: >-
      !['node1', 'node2'].all(n, preference('node3', 'vdo_group') > preference(n, 'vdo_group'))
    nudge: {ko: pcs constraint를 확인합니다., en: Check pcs constraint.}
    diagnosis: {ko: vdo_group이 node3을 선호하도록 하는 제약 조건이 없습니다., en: No constraint makes vdo_group prefer node3.}
    command: {machine: node3, type: pcs constraint location vdo_group prefers node3.example.com=100}
  - goal: group
    when: cib('node1', "//node_state//*[@rc-code='5' or starts-with(@name, 'fail-count-') and @value='INFINITY']")
    nudge: {ko: pcs status의 Failed Resource Actions를 읽어 봅니다., en: Read Failed Resource Actions in pcs status.}
    diagnosis:
      ko: 원인을 고친 뒤에도 실패 기록을 지워야 그 노드에서 다시 시작합니다.
      en: A recorded failure keeps a resource off its node until you clean it up, even after the cause is fixed.
    command: {machine: node3, type: pcs resource cleanup}
  - goal: group
    when: resources('exportfs').exists(r, !same(r.parameters.clientspec, '192.168.90.0/24'))
    nudge: {ko: pcs resource config로 exportfs의 파라미터를 확인합니다., en: Check the parameters of exportfs with pcs resource config.}
    diagnosis: {ko: 마운트할 수 있는 클라이언트는 clientspec으로 정합니다., en: clientspec says which clients may mount the export.}
    command: {machine: node3, type: pcs resource update resource(exportfs) clientspec=192.168.90.0/24}
  - goal: group
    when: "!resources('nfsnotify').all(r, !has(r.parameters.source_host) || same(r.parameters.source_host, '192.168.90.250'))"
    nudge: {ko: pcs resource config로 nfsnotify의 파라미터를 확인합니다., en: Check the parameters of nfsnotify with pcs resource config.}
    diagnosis: {ko: 클라이언트는 자신이 마운트한 주소에서 온 알림에만 반응합니다., en: A client heeds only notifications from the address that it mounted.}
    # Changing the parameter of the running resource fails with "unimplemented feature".
    command:
      machine: node3
      type: >-
        pcs resource disable resource(nfsnotify) --wait=60; pcs resource update resource(nfsnotify) source_host=192.168.90.250;
        pcs resource enable resource(nfsnotify) --wait=60

  - goal: client
    when: size(resources('exportfs')) > 0 && size(resources('exportfs clientspec=192.168.90.0/24 options=rw,sync,no_root_squash fsid=0')) == 0
    nudge: {ko: node3에서 exportfs -v를 실행합니다., en: Run exportfs -v on node3.}
    diagnosis:
      ko: export 설정이 본문과 다릅니다. 기본값은 읽기 전용이고 root를 nobody로 취급하며, /로 마운트하려면 fsid=0이어야 합니다.
      en: The export differs from the one in the text. By default it is read-only and maps root to nobody, and mounting it as / needs fsid=0.
    command: {machine: node3, type: 'pcs resource update resource(exportfs) clientspec=192.168.90.0/24 options=rw,sync,no_root_squash fsid=0'}
  - goal: client
    when: runs('IPaddr2 ip=192.168.90.250') != '' && !file('node4', '/proc/mounts').contains(' /mnt/vdo ')
    nudge: &mounts {ko: node4에서 findmnt /mnt/vdo를 실행합니다., en: Run findmnt /mnt/vdo on node4.}
    diagnosis: {ko: /mnt/vdo에 마운트된 것이 없습니다., en: Nothing is mounted on /mnt/vdo.}
    command: {machine: node4, type: 'mkdir -p /mnt/vdo; mount 192.168.90.250:/ /mnt/vdo'}
  - goal: client
    when: runs('IPaddr2 ip=192.168.90.250') != ''
    nudge: *mounts
    diagnosis:
      ko: 가상 IP로 다시 마운트합니다. 노드의 주소로 한 마운트는 서버를 따라가지 못하고, export를 바꾸기 전에 한 마운트는 더 이상 유효하지 않습니다.
      en: Mount it again from the virtual IP. A mount from a node's own address cannot follow the server, and one from before a change of the export is stale.
    command: {machine: node4, type: 'umount -l /mnt/vdo; mount 192.168.90.250:/ /mnt/vdo'}

exam:
  - id: standby
    title: {ko: node4가 파일을 쓰는 동안 node3을 대기 상태로 바꿨다가 되돌립니다., en: node3 enters and leaves standby while node4 writes.}
    weight: 1
    do:
      - run: &writing {machine: node4, command: "systemd-run bash -c 'for letter in {a..z}; do printf $letter; sleep 1; done > /mnt/vdo/exam'"}
      - run: {machine: node1, command: pcs node standby node3.example.com --wait=60}
      - wait: 5
      - run: {machine: node1, command: pcs node unstandby node3.example.com}
    expect:
      - &whole
        within: 150
        holds: file('node4', '/mnt/vdo/exam') == 'abcdefghijklmnopqrstuvwxyz'
        text: {ko: 쓰기가 이어지고 빠진 데이터가 없습니다., en: "Writing resumes, and no data is lost."}
      - within: 60
        running: {resource: vdo_group, on: node3}
        text: {ko: 그룹이 node3으로 돌아옵니다., en: The group fails back to node3.}
  - id: reboot
    title: {ko: node4가 쓰는 동안 node3을 재부팅합니다., en: node3 reboots while node4 writes.}
    weight: 1
    do: [{run: *writing}, {reboot: node3}]
    expect:
      - *whole
      - within: 150
        holds: size(machines.node3.cluster.online) == size(machines.node3.cluster.nodes) && machines.node3.cluster.running
        text: {ko: node3이 스스로 다시 합류합니다., en: node3 rejoins on its own.}

promises:
  - id: power
    weight: 2
    served: vdo_group
    oneHolder: vdo_group
    keepsWrites: vdo_group
    under: [power-off]
    within: 150

symptoms:
  - {at: end, machine: node4, run: showmount -e 192.168.90.250, shows: /nfs-vdo/export}
