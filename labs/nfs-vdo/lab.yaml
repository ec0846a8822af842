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
    command:
      machine: node4
      type: |-
        targetcli backstores/fileio create vdo /var/lib/iscsi_disks/vdo.img 2G
        targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/vdo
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
      ko: 새 백스토어가 2 GiB보다 작고 파일의 크기는 그대로 남으므로, 데이터와 함께 파일까지 삭제합니다.
      en: The new backstore is too small and its file keeps that size, so delete both, with their data.
    command:
      machine: node4
      type: |-
        targetcli backstores/fileio delete fact(machines.node4.target.backstores.filter(b, b.lun >= 3 && b.gib < 2.0)[0].name)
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
    diagnosis:
      ko: 볼륨 그룹이 기존 디스크에 있으므로, 데이터와 함께 삭제하고 새 디스크에 만듭니다.
      en: The volume group is on an old disk, so remove it, with its data, and use the new one.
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
    diagnosis: &type-why
      ko: 파일 시스템이 XFS가 아니며, 포맷하면 파일이 지워지므로 복사해 두었다가 복원합니다.
      en: The file system isn't XFS, and formatting erases it, so copy its files away and back.
    command:
      machine: node3
      type: |-
        vgchange -ay ha_lvm_vg_vdo
        mount /dev/ha_lvm_vg_vdo/ha_lvm_lv_vdo /mnt && cp -a /mnt/. /root/saved-vdo && umount /mnt && mkfs.xfs -f /dev/ha_lvm_vg_vdo/ha_lvm_lv_vdo &&
        mount /dev/ha_lvm_vg_vdo/ha_lvm_lv_vdo /mnt && cp -a /root/saved-vdo/. /mnt && umount /mnt
  - goal: group
    when: >-
      'ha_lvm_vg_vdo' in lvm('node3').vgs && [lvm('node3').vgs['ha_lvm_vg_vdo'].lvs].all(lvs, size(lvs) == 1 && lvs.all(lv, !(lvs[lv].filesystem in ['', 'xfs'])))
      && size(resources('Filesystem for~vdo_group')) > 0 && runs('LVM-activate for~vdo_group') != ''
    nudge: *type-look
    diagnosis: *type-why
    command:
      machine: runs(LVM-activate for~vdo_group)
      type: |-
        pcs resource disable resource(Filesystem for~vdo_group) --wait=120 &&
        mount /dev/ha_lvm_vg_vdo/ha_lvm_lv_vdo /mnt && cp -a /mnt/. /root/saved-vdo && umount /mnt && mkfs.xfs -f /dev/ha_lvm_vg_vdo/ha_lvm_lv_vdo &&
        mount /dev/ha_lvm_vg_vdo/ha_lvm_lv_vdo /mnt && cp -a /root/saved-vdo/. /mnt && umount /mnt &&
        pcs resource update resource(Filesystem for~vdo_group) fstype=xfs
        pcs resource enable resource(Filesystem for~vdo_group) --wait=120
  - goal: group
    each: *nodes
    when: "!('nfs-utils' in machines.$node.packages)"
    nudge: {ko: $node에서 rpm -q nfs-utils를 실행합니다., en: Run rpm -q nfs-utils on $node.}
    diagnosis: {ko: 서비스를 넘겨받을 모든 노드에 패키지가 있어야 합니다., en: Every node that may take over needs the package.}
    command: {machine: $node, type: dnf install -y nfs-utils}
  - goal: group
    each: [node1, node2, node3]
    when: machines.$node.running && machines.$node.units.firewalld.enabled && !machines.$node.units.firewalld.active
    nudge: {ko: $node에서 systemctl status firewalld 출력을 확인합니다., en: Check systemctl status firewalld on $node.}
    diagnosis:
      ko: 중지한 firewalld는 다음 부팅 때 돌아오므로, 켜 둔 채로 NFS를 허용합니다.
      en: A stopped firewalld returns at the next boot, so keep it running and admit NFS.
    command:
      machine: $node
      type: |-
        systemctl start firewalld
        firewall-cmd --permanent --add-service={nfs,mountd,rpc-bind}
        firewall-cmd --reload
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
      ko: vdo_group은 볼륨, 파일 시스템, 서버, 내보내기, 가상 IP, 통지 순서여야 합니다.
      en: vdo_group needs the order volume, file system, server, export, virtual IP, notification.
    command:
      machine: node3
      type: |-
        pcs resource group add vdo_group resource(LVM-activate for~vdo_group)
        pcs resource group add vdo_group resource(Filesystem for~vdo_group) resource(nfsserver) resource(exportfs) resource(IPaddr2 for~vdo_group) resource(nfsnotify) --after resource(LVM-activate for~vdo_group)
  - goal: group
    when: >-
      resources('Filesystem for~vdo_group').exists(fs, resources('exportfs').exists(r, !inside(r.parameters.directory, fs.parameters.directory)
      || !same(fs.parameters.directory, '/nfs-vdo') || size(resources('exportfs directory=/nfs-vdo/export')) == 0))
    nudge: &config {ko: pcs resource config를 확인합니다., en: Check pcs resource config.}
    diagnosis:
      ko: 파일이 함께 옮겨 가도록 볼륨을 /nfs-vdo에 마운트하고 /nfs-vdo/export를 내보냅니다.
      en: So that the files move too, mount the volume on /nfs-vdo and export /nfs-vdo/export.
    command:
      machine: node3
      type: |-
        pcs resource update resource(Filesystem for~vdo_group) directory=/nfs-vdo
        pcs resource update resource(exportfs) directory=/nfs-vdo/export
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
      type: |-
        pcs resource disable resource(nfsnotify) --wait=60
        pcs resource update resource(nfsnotify) source_host=192.168.90.250
        pcs resource enable resource(nfsnotify) --wait=60

  - goal: client
    when: size(resources('exportfs')) > 0 && size(resources('exportfs clientspec=192.168.90.0/24 options=rw,sync,no_root_squash fsid=0')) == 0
    nudge: {ko: node3에서 exportfs -v를 실행합니다., en: Run exportfs -v on node3.}
    diagnosis:
      ko: 내보내기에는 과제의 clientspec과 options, 그리고 fsid=0이 필요합니다.
      en: The export needs the task's clientspec and options, and fsid=0.
    command:
      machine: node3
      type: |-
        pcs resource update resource(exportfs) clientspec=192.168.90.0/24 options=rw,sync,no_root_squash fsid=0
        crm_resource --wait
  - goal: client
    when: runs('IPaddr2 ip=192.168.90.250') != '' && !file('node4', '/proc/mounts').contains(' /mnt/vdo ')
    nudge: &mounts {ko: node4에서 findmnt /mnt/vdo를 실행합니다., en: Run findmnt /mnt/vdo on node4.}
    diagnosis: {ko: /mnt/vdo에 마운트된 것이 없습니다., en: Nothing is mounted on /mnt/vdo.}
    command: {machine: node4, type: 'mkdir -p /mnt/vdo; mount 192.168.90.250:/ /mnt/vdo'}
  - goal: client
    when: >-
      runs('IPaddr2 ip=192.168.90.250') != ''
      && !file('node4', '/proc/mounts').matches(' /mnt/vdo nfs.*[ ,]addr=192.168.90.250')
    nudge: {ko: node4에서 findmnt /mnt/vdo 출력을 확인합니다., en: Check findmnt /mnt/vdo on node4.}
    diagnosis:
      ko: 가상 IP에서 마운트해야 서버가 옮겨 갈 때 따라갈 수 있습니다.
      en: Only a mount from the virtual IP follows the server when it moves.
    command: {machine: node4, type: umount -l /mnt/vdo; mount 192.168.90.250:/ /mnt/vdo}
  - goal: client
    when: runs('IPaddr2 ip=192.168.90.250') != ''
    nudge: *mounts
    diagnosis:
      ko: 내보내기가 바뀌기 전에 만든 마운트는 더 이상 유효하지 않을 수 있으므로, 다시 마운트합니다.
      en: A mount from before the export last changed can be stale, so mount it again.
    command: {machine: node4, type: 'umount -l /mnt/vdo; mount 192.168.90.250:/ /mnt/vdo'}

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
  - goal: [standby, reboot, power, weaknesses]
    when: parameter('exportfs', 'options').matches('(^|,)async')
    nudge: {ko: node3에서 exportfs -v 출력을 확인합니다., en: Check exportfs -v on node3.}
    diagnosis:
      ko: async이면 서버가 디스크에 쓰기 전에 쓰기를 확정하므로, 장애가 나면 데이터를 잃습니다.
      en: With async, the server confirms writes before they are on the disk, so a crash loses them.
    command:
      machine: node3
      type: |-
        pcs resource update resource(exportfs) options=rw,sync,no_root_squash
        crm_resource --wait
  - goal: [standby, reboot, power]
    when: file('node4', '/proc/mounts').matches(r' /mnt/vdo nfs\S* \S*\bsoft')
    nudge: {ko: node4에서 findmnt /mnt/vdo 출력을 확인합니다., en: Check findmnt /mnt/vdo on node4.}
    diagnosis:
      ko: soft 마운트는 페일오버를 기다리지 않고 오류를 낼 수 있습니다.
      en: A soft mount can give an error instead of waiting for the failover.
    command: {machine: node4, type: umount /mnt/vdo; mount -o hard 192.168.90.250:/ /mnt/vdo}
  - goal: standby
    when: >-
      size(resources('vdo_group')) > 0 && preference('node3', 'vdo_group') < 1000000
      && ['node1', 'node2'].exists(n, preference('node3', 'vdo_group') - preference(n, 'vdo_group') <= sum(resources('vdo_group').map(r, score(meta(r.id, 'resource-stickiness')))))
    nudge:
      ko: node3의 위치 점수를 여섯 리소스의 stickiness 합과 비교합니다.
      en: Compare node3's location score with the stickiness of all six resources.
    diagnosis:
      ko: node3의 점수가 그 합보다 크지 않아 그룹이 돌아오지 않습니다.
      en: node3's lead doesn't outweigh that sum, so the group doesn't fail back.
    command: {machine: node3, type: pcs constraint location vdo_group prefers node3.example.com=INFINITY}
  - goal: [reboot, power, weaknesses]
    each: [node1, node2, node3]
    when: file('$node', '/etc/fstab').matches(r'(?m)^[^#\n]*\s/nfs-vdo\s')
    nudge: {ko: $node의 /etc/fstab을 읽어 봅니다., en: Read /etc/fstab on $node.}
    diagnosis: {ko: 클러스터만 마운트해야 하는 볼륨이 fstab에 있습니다., en: fstab lists a volume that only the cluster may mount.}
    command: {machine: $node, type: sed -i '\|\s/nfs-vdo\s|d' /etc/fstab}
  - goal: [power, weaknesses]
    when: >-
      resources('vdo_group').exists(r, !r.operations.exists(op, op.name == 'monitor' && seconds(op.interval) > 0
      && seconds(op.interval) <= 60 && op.all(key, key != 'enabled' || op[key] != 'false')))
    nudge: {ko: pcs resource config에서 monitor 작업을 확인합니다., en: Check the monitor operations in pcs resource config.}
    diagnosis:
      ko: 장애는 monitor가 발견하는데, 1분 이내 간격으로 실행되는 monitor가 없는 리소스가 있습니다.
      en: Only a monitor finds a failure, and a resource has none that runs at least once a minute.
    command:
      machine: node3
      type: pcs resource update fact(resources('vdo_group').filter(r, !r.operations.exists(op, op.name == 'monitor' && seconds(op.interval) > 0 && seconds(op.interval) <= 60 && op.all(key, key != 'enabled' || op[key] != 'false')))[0].id) op monitor interval=10s
  - goal: [reboot, power, weaknesses]
    each: [node1, node2, node3]
    when: machines.$node.cluster.configured && !machines.$node.units.pacemaker.enabled
    nudge: {ko: $node에서 pcs status의 Daemon Status를 확인합니다., en: Check Daemon Status in pcs status on $node.}
    diagnosis: {ko: $node에서는 부팅할 때 클러스터가 시작되지 않습니다., en: The cluster doesn't start at boot on $node.}
    command: {machine: $node, type: pcs cluster enable}
  - goal: [standby, power]
    nudge:
      ko: 서버가 옮겨 간 뒤에도 클라이언트가 계속 쓰려면 무엇이 같아야 합니까?
      en: What must stay the same for a client to go on writing after a move?
    diagnosis:
      ko: 주소와 fsid, 파일, NFS 상태 디렉터리가 모두 그룹과 함께 옮겨 가야 합니다.
      en: The address, the fsid, the files and the NFS state directory must all move with the group.
    command: {machine: node3, type: pcs resource config vdo_group}
  - goal: reboot
    nudge: {ko: node3이 부팅할 때 무엇이 스스로 시작됩니까?, en: What starts by itself when node3 boots?}
    diagnosis:
      ko: 클러스터와 iSCSI 로그인은 시작되어야 하지만, NFS 서버와 마운트는 그러면 안 됩니다.
      en: The cluster and the iSCSI login must, but neither the NFS server nor the mount may.
    command: {machine: node3, type: systemctl is-enabled pacemaker iscsi nfs-server; cat /etc/fstab}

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
