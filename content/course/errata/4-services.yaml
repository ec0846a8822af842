# LVM, NFS, Apache, GFS2 and the quorum options.
- slide: LVM FENCE
  errata:
    - id: foreign-wwn
      printed: node1# pcs stonith create iscsi-shooter fence_scsi pcmk_host_list="node1.example.com node2.example.com node3.example.com node4.example.com" devices=/dev/disk/by-id/wwn-0x60014058281596f38cd407f9bc066898 meta provides=unfencing
      late: true
      command: &status '^pcs (status|resource|resource status|stonith|stonith status)( --full)?$'
      output: 'Stopped|unfencing of \S+ failed'
      if: |
        here# w=wwn-0x60014058281596f38cd407f9bc066898; pcs stonith config iscsi-shooter | grep $w && ! test -e /dev/disk/by-id/$w
      why:
        ko: 이 WWN은 강사의 디스크 것입니다. pcs는 경로를 검사하지 않지만, 언펜싱이 실패하므로 어떤 리소스도 시작되지 않습니다. 자기 디스크의 WWN으로 바꿉니다.
        en: This is the WWN of the author's disk. pcs doesn't check the path, but unfencing fails, so no resource starts. Use the WWNs of your own disks.
      fix: here# pcs stonith update iscsi-shooter devices=$(ls /dev/disk/by-id/wwn-* | grep -v part | paste -sd,) && pcs stonith cleanup && pcs stonith history cleanup

- slide: CLUSTER LVM2
  errata:
    - id: target-port-closed
      printed: node1# parted --script /dev/sdb "mklabel gpt"
      command: '^(?<line>(parted --script /dev/sd[b-e]|iscsiadm -m) .*)$'
      output: 'No route to host|Input/output error'
      if: |
        node4# test -e /var/lib/iscsi_disks/sdb.img && ss -ltn | grep :3260 && systemctl is-active firewalld
        node4# ! firewall-cmd --query-service=iscsi-target && ! firewall-cmd --query-port=3260/tcp
      why:
        ko: node4의 iSCSI 포트가 닫혀 있습니다. iSCSI 서버 슬라이드는 `--permanent` 없이 포트를 열기 때문에, 그 뒤의 `firewall-cmd --reload`나 재부팅으로 규칙이 사라집니다.
        en: The iSCSI port of node4 is closed. The slide on the iSCSI server opens it without `--permanent`, so the later `firewall-cmd --reload`, or a reboot, removes the rule.
      fix: |
        node4# firewall-cmd --permanent --add-service=iscsi-target && firewall-cmd --reload
        here# sleep 10; {{line}}
    - id: shared-alternative
      printed: node1# vgcreate --shared --locktype dlm vg_ha_lvm /dev/sdb1
      command: '^vgcreate --shared --lock-?type dlm (?<group>vg_ha_lvm|vg_httpd) /dev/sd[bd]1$'
      output: 'requires lvmlockd|already exists'
      if: here# vgs --noheadings -o systemid {{group}} | grep node
      why:
        ko: 이 선택 명령은 바로 앞의 `vgcreate` 대신 쓰는 다른 방법입니다. 볼륨 그룹은 이미 시스템 ID 방식으로 만들었고, XFS에는 그 방식이 맞습니다.
        en: This optional line is an alternative to the `vgcreate` before it. The volume group already exists with a system ID, which is the right method for XFS.
    - id: mkfs-on-node4
      printed: node4# mkfs.xfs /dev/vg_ha_lvm/lv_ha_lvm
      output: 'lv_ha_lvm: No such file or directory'
      if: node1# test -e /dev/vg_ha_lvm/lv_ha_lvm && ! blkid /dev/vg_ha_lvm/lv_ha_lvm
      why:
        ko: 볼륨은 그것을 만든 node1에서만 활성화되어 있습니다. 슬라이드의 프롬프트가 잘못되었습니다.
        en: The volume is active only on node1, where it was created. The slide shows the wrong prompt.
      fix: node1# mkfs.xfs /dev/vg_ha_lvm/lv_ha_lvm
    - id: system-id-is-set
      printed: node1# vgchange --systemid $(uname -n) vg_ha_lvm
      command: '^vgchange --systemid \$\(uname -n\) (vg_ha_lvm|vg_nfs)$'
      output: 'system ID is already'
      why:
        ko: "`vgcreate`가 이미 시스템 ID를 기록했습니다. 이 명령은 lvm.conf를 고치기 전에 만든 볼륨 그룹에만 필요합니다."
        en: "`vgcreate` has already recorded the system ID. This line is needed only for a volume group that was created before lvm.conf was changed."
    - id: both-activations
      printed: node1# pcs resource create lvm_ha_iscsi LVM-activate vgname=vg_ha_lvm vg_access_mode=system_id --group ha_lvm_group
      output: "'lvm_ha_iscsi' already exists"
      if: here# pcs resource config lvm_ha_iscsi | grep vg_access_mode=lvmlockd
      why:
        ko: 바로 앞의 선택 명령은 공유 볼륨 그룹에 쓰는 다른 방법이므로 둘 중 하나만 입력해야 합니다. 먼저 만든 리소스를 지웁니다.
        en: The optional line before this one is an alternative for a shared volume group, and only one of the two may be typed. Delete the first resource.
      fix: here# pcs resource delete lvm_ha_iscsi --force && pcs resource create lvm_ha_iscsi LVM-activate vgname=vg_ha_lvm vg_access_mode=system_id --group ha_lvm_group
    - id: placeholder-in-the-way
      printed: node1# pcs resource create lvm_ha_mount FileSystem device=/dev/vg_ha_lvm/lv_ha_lvm directory=/home/lvm_directory fstype=xfs --group ha_lvm_group
      output: "'lvm_ha_mount' already exists"
      if: here# pcs resource config lvm_ha_mount | grep type=Dummy
      why:
        ko: 제약 조건 슬라이드를 위해 만든 빈 리소스가 이 이름을 쓰고 있습니다.
        en: The placeholder that you created for the slide on constraints still has this name.
      fix: here# pcs resource delete lvm_ha_mount && pcs resource create lvm_ha_mount Filesystem device=/dev/vg_ha_lvm/lv_ha_lvm directory=/home/lvm_directory fstype=xfs --group ha_lvm_group
    - id: lvm-on-one-node
      printed: node1# pvcreate /dev/sdb1
      late: true
      command: *status
      output: "Volume group.vg_ha_lvm. doesn't exist, or not visible on this node"
      if: |
        node1# pvs --foreign /dev/sdb1 | grep vg_ha_lvm
        node2# ! vgs --foreign vg_ha_lvm
      why:
        ko: 슬라이드는 node1만 준비합니다. 다른 노드는 파티션 테이블을 다시 읽고 그 파티션을 LVM의 장치 목록에 넣어야 볼륨 그룹을 찾습니다.
        en: The slides prepare only node1. The other nodes find the volume group only after they reread the partition table and add the partition to LVM's list of devices.
      fix: |
        node2-4# partprobe /dev/sdb && lvmdevices --adddev /dev/sdb1
        here# pcs resource cleanup

- slide: NFS
  errata:
    - id: firewalld-stopped
      printed: node2# firewall-cmd --add-service={nfs3,mountd,rpc-bind,nfs}
      output: FirewallD is not running
      if: here# systemctl is-enabled firewalld
      why:
        ko: 바로 앞의 선택 명령은 포트를 여는 대신 방화벽을 끄는 방법입니다. 둘 다 할 수는 없으므로 방화벽을 다시 켭니다.
        en: The optional line before this one turns the firewall off instead of opening ports. You can't do both, so turn it on again.
      fix: here# systemctl start firewalld && firewall-cmd --add-service={nfs3,mountd,rpc-bind,nfs}
    - id: lvcreate-too-early
      printed: node2# lvcreate -l 100%FREE -n lv_nfs vg_nfs
      command: '^lvcreate -l 100%FREE -n lv_(?<name>nfs|httpd) vg_\k<name>$'
      output: 'Volume group "vg_(nfs|httpd)" not found'
      if: node1-4# ! vgs --foreign vg_{{name}}
      why:
        ko: 슬라이드의 순서가 바뀌어 있습니다. 볼륨 그룹은 아래의 `pvcreate`와 `vgcreate`로 만들며, 이 줄은 그다음에 입력합니다.
        en: The slide's lines are out of order. The `pvcreate` and `vgcreate` further down create the volume group, and this line belongs after them.
    - id: volume-not-created
      printed: node2# mkfs.xfs /dev/vg_nfs/lv_nfs
      output: 'lv_nfs: No such file or directory'
      if: here# vgs vg_nfs && ! lvs vg_nfs/lv_nfs
      why:
        ko: 슬라이드에서 `lvcreate`가 `vgcreate`보다 먼저 나와서 논리 볼륨이 아직 없습니다.
        en: The slide has `lvcreate` before `vgcreate`, so the logical volume doesn't exist yet.
      fix: here# lvcreate -l 100%FREE -n lv_nfs vg_nfs && mkfs.xfs /dev/vg_nfs/lv_nfs
    - id: cut-off-line
      printed: node2# ncs resource create nfs_share_iscsi Filesystem de
      output: 'ncs: command not found'
      why:
        ko: 다음 줄이 잘린 채 한 번 더 인쇄된 것입니다.
        en: This is a cut-off copy of the next line.
    - id: nfs-without-activation
      printed: node2# pcs resource create nfs_share_iscsi Filesystem device=/dev/vg_nfs/lv_nfs directory=/nfs-share fstype=xfs --group nfs_iscsi_group
      late: true
      command: *status
      output: 'nfs_share_iscsi(_start_0|.*(Stopped|FAILED))'
      if: |
        here# pcs status | grep -F "Couldn't find device [/dev/vg_nfs/lv_nfs]" && ! pcs resource config | grep -w vgname=vg_nfs
        node2# lvs vg_nfs/lv_nfs
      why:
        ko: 그룹에 볼륨을 활성화하는 리소스가 없어서, node2가 아닌 노드에서는 장치를 찾지 못합니다. 다른 노드에 디스크를 알리고 그룹의 맨 앞에 LVM-activate를 넣습니다.
        en: Nothing in the group activates the volume, so no node but node2 can find the device. Make the disk known to the other nodes, and put LVM-activate at the head of the group.
      fix: |
        node1-4# partprobe /dev/sdc; lvmdevices --adddev /dev/sdc1
        here# pcs resource create nfs_lvm LVM-activate vgname=vg_nfs vg_access_mode=system_id --group nfs_iscsi_group --before nfs_share_iscsi && pcs resource cleanup
    - id: local-exports
      printed: node2# mkdir -p /nfs_root
      late: true
      command: *status
      output: '/nfs_(root|share02)/? does not exist'
      if: node2# test -d /nfs_root
      why:
        ko: 내보낼 디렉터리를 node2의 로컬 디스크에만 만들었습니다. 모든 노드에 만들면 그룹은 시작되지만 파일은 따라가지 않습니다. 실제 서버에서는 `/nfs-share` 아래의 디렉터리를 내보냅니다.
        en: The exported directories exist only on node2's own disk. Creating them everywhere lets the group start, but their files won't follow it. On a real server, export directories below `/nfs-share`.
      fix: |
        node1-4# mkdir -p /nfs_root /nfs_share02
        here# pcs resource cleanup
    - id: showmount-local
      printed: node3# showmount -e
      output: 'clnt_create: RPC'
      if: here# pcs resource status nfs_vip | grep Started && ! ip address | grep -F 192.168.90.250
      why:
        ko: 서버를 지정하지 않으면 showmount는 자기 머신에 묻습니다. NFS 서버는 가상 IP에 있습니다.
        en: Without a server, showmount asks its own machine. The NFS server is at the virtual IP.
      fix: here# showmount -e 192.168.90.250
    - id: nfs-mount
      printed: node3# mount 192.168.100.250:/nfs_share03 /mnt
      output: '^mount.nfs: (Connection|No route|Network)'
      why:
        ko: 가상 IP는 192.168.90.250이고, 내보낸 디렉터리는 `/nfs_share02`이며, 앞 줄에서 만든 마운트 지점은 `/mnt/test_nfs`입니다.
        en: The virtual IP is 192.168.90.250, the export is `/nfs_share02`, and the mount point from the previous line is `/mnt/test_nfs`.
      fix: here# mount 192.168.90.250:/nfs_share02 /mnt/test_nfs

- slide: PCS APACHE
  errata:
    - id: stale-partition-table
      printed: node2# pvcreate /dev/sdd1
      output: 'No device found for /dev/sdd1|Cannot use /dev/sdd1: device not found'
      if: here# partprobe /dev/sdd && test -e /dev/sdd1
      why:
        ko: 파티션은 node3에서 만들었습니다. 다른 노드의 커널은 파티션 테이블을 다시 읽어야 그것을 봅니다.
        en: The partition was created on node3. Another node's kernel sees it only after rereading the partition table.
      fix: here# partprobe /dev/sdd && pvcreate /dev/sdd1

- slide: APACHE
  errata:
    - id: httpd-missing
      printed: |
        node3# cat<<EOF>/etc/httpd/conf.d/server-status.conf
        <Location /server-status>
        SetHandler server-status
        Require local
        </Location>
        EOF
      command: '^cat ?<< ?EOF ?> ?/etc/httpd/conf\.d/server-status\.conf '
      output: 'server-status.conf: No such file or directory'
      if: here# ! rpm -q httpd
      why:
        ko: 슬라이드에는 httpd를 설치하는 단계가 없습니다. 그룹은 어느 노드에서든 실행될 수 있으므로 패키지와 상태 페이지가 모든 노드에 필요합니다.
        en: The slides never install httpd. The group may run on any node, so every node needs the package and the status page.
      fix: |
        node1-4# dnf -y install httpd && printf '<Location /server-status>\nSetHandler server-status\nRequire local\n</Location>\n' > /etc/httpd/conf.d/server-status.conf
    - id: httpd-volume
      printed: node3# mount /dev/vg_httpd/lv_httpd /mnt/html
      output: 'special device /dev/vg_httpd/lv_httpd does not exist'
      if: node2# vgs vg_httpd && ! blkid /dev/vg_httpd/lv_httpd
      why:
        ko: 볼륨 그룹은 node2의 것이고 파일 시스템도 아직 없습니다. node2에서 볼륨을 마저 만들고 node3에 넘깁니다.
        en: The volume group belongs to node2, and has no file system yet. Finish the volume on node2, and hand it to node3.
      fix: |
        node2# lvs vg_httpd/lv_httpd || lvcreate -l 100%FREE -n lv_httpd vg_httpd; mkfs.xfs /dev/vg_httpd/lv_httpd && vgchange -an vg_httpd && vgchange -y --systemid node3.example.com vg_httpd
        node3# lvmdevices --adddev /dev/sdd1 && vgchange -ay vg_httpd && mount /dev/vg_httpd/lv_httpd /mnt/html
    - id: httpd-without-activation
      printed: node3# pcs resource create httpd_fs ocf:heartbeat:Filesystem device=/dev/vg_httpd/lv_httpd directory=/var/www/html fstype=xfs --group ha_httpd
      late: true
      command: *status
      output: 'httpd_fs(_start_0|.*(Stopped|FAILED))'
      if: |
        here# pcs status | grep -F "Couldn't find device [/dev/vg_httpd/lv_httpd]" && ! pcs resource config | grep -w vgname=vg_httpd
        node2# lvs --foreign vg_httpd/lv_httpd
      why:
        ko: 그룹에 볼륨을 활성화하는 리소스가 없어서, 볼륨을 직접 활성화한 노드에서만 시작됩니다. 모든 노드에 디스크를 알리고 그룹의 맨 앞에 LVM-activate를 넣습니다.
        en: Nothing in the group activates the volume, so it starts only where you activated it by hand. Make the disk known to all nodes, and put LVM-activate at the head of the group.
      fix: |
        node1-4# partprobe /dev/sdd; lvmdevices --adddev /dev/sdd1
        here# pcs resource create httpd_lvm LVM-activate vgname=vg_httpd vg_access_mode=system_id --group ha_httpd --before httpd_fs && pcs resource cleanup
    - id: unlabelled-pages
      printed: node2# curl http://192.168.90.210/index.html
      command: '^curl .*192\.168\.90\.210'
      late: true
      output: 403 Forbidden
      if: |
        here# pcs resource config httpd_fs | grep directory=/var/www/html && pcs resource status httpd_fs | grep 'Started node3'
        node3# getenforce | grep Enforcing && ls -Z /var/www/html/index.html | grep unlabeled_t
      why:
        ko: 새 파일 시스템의 파일에는 SELinux 레이블이 없어서 httpd가 읽지 못합니다. 볼륨이 마운트된 노드에서 레이블을 한 번 붙이면 볼륨과 함께 옮겨 다닙니다.
        en: Files on a new file system have no SELinux label, so httpd may not read them. Label them once, on the node where the volume is mounted. The labels then move with it.
      fix: node3# restorecon -R /var/www/html
    - id: http-port-closed
      printed: node3# firewall-cmd --runtime-to-permanent
      late: true
      command: '^curl .*192\.168\.90\.210'
      output: No route to host
      if: |
        here# pcs resource status ha_httpd | grep 'website.*Started' && ping -c1 192.168.90.210
        node3# ! firewall-cmd --query-service=http
      why:
        ko: 앞 줄에서 영구 설정에 넣은 http 규칙을 이 명령이 런타임 설정으로 덮어씁니다. 필요한 명령은 `--reload`이며, 모든 노드에서 포트를 열어야 합니다.
        en: This line overwrites the permanent configuration with the runtime one, which discards the http rule just added. It should be `--reload`, and every node needs the port open.
      fix: node1-4# firewall-cmd --permanent --add-service={http,https} && firewall-cmd --reload

- slide: GFS2
  errata:
    - id: vg-gfs2
      printed: node4# vgcreate --shared --locktype dlm --vg_gfs2 /dev/sde1
      command: '^vgcreate --shared --lock-?type dlm (--)?vg_gfs2 /dev/sde1$'
      output: "unrecognized option '--vg_gfs2'|requires lvmlockd"
      if: here# pvs /dev/sde1 && pcs status && ! pcs resource config | grep type=controld
      why:
        ko: 볼륨 그룹 이름 앞에는 하이픈이 없습니다. 또 공유 볼륨 그룹에는 뒤의 슬라이드에서야 설정하는 dlm과 lvmlockd가 먼저 필요하고, 모든 노드가 새 디스크를 보아야 합니다. 두 데몬은 systemd가 아니라 클러스터가 실행해야 합니다. 그렇지 않으면 나중에 중지에 실패해 노드가 펜싱됩니다.
        en: The volume group's name has no hyphens before it. A shared group also needs dlm and lvmlockd, which the slides set up only later, and every node must see the new disk. The cluster has to run both daemons. If systemd does, a later stop fails and the node is fenced.
      fix: |
        node1-4# dnf --enablerepo=resilientstorage -y install gfs2-utils dlm lvm2-lockd; systemctl disable --now lvmlockd dlm; sed -i 's/^.*use_lvmlockd = .*/use_lvmlockd = 1/' /etc/lvm/lvm.conf; iscsiadm -m session --rescan; partprobe /dev/sde; lvmdevices --adddev /dev/sde1
        here# pcs resource create dlm ocf:pacemaker:controld op monitor interval=30s on-fail=fence --group gfs2_locking && pcs resource create lvmlockd-gfs2 ocf:heartbeat:lvmlockd op monitor interval=30s on-fail=fence --group gfs2_locking && pcs resource clone gfs2_locking meta interleave=true --wait
        here# vgcreate --shared --locktype dlm vg_gfs2 /dev/sde1
    - id: vg-gfs2-name
      printed: node4# vgcreate --shared --locktype dlm --vg_gfs2 /dev/sde1
      output: "unrecognized option '--vg_gfs2'"
      why:
        ko: 볼륨 그룹 이름 앞에는 하이픈이 없습니다.
        en: The volume group's name has no hyphens before it.
      fix: here# vgcreate --shared --locktype dlm vg_gfs2 /dev/sde1
    - id: exclusive-volume
      printed: node4# lvcreate -l 100%FREE -n lv_gfs2 vg_gfs2
      late: true
      command: *status
      output: 'vg_gfs2/lv_gfs2: failed to activate'
      if: node4# lvs --noheadings -o lv_active_exclusively vg_gfs2/lv_gfs2 | grep exclusively
      why:
        ko: "`--activate sy` 없이 만든 볼륨은 node4가 배타적으로 잠그므로 다른 노드가 활성화하지 못합니다. 클론을 한 번 중지했다가 시작하면 공유 모드로 활성화됩니다."
        en: Created without `--activate sy`, the volume is locked exclusively by node4, so no other node can activate it. Stopping the clone once lets it start in shared mode.
      fix: here# pcs resource disable gfs2_vg-clone --wait && pcs resource cleanup && pcs resource enable gfs2_vg-clone --wait

- slide: DLM
  errata:
    - id: locking-by-systemd
      printed: node4# systemctl enable --now lvmlockd dlm
      output: 'Job for (lvmlockd|dlm).service failed'
      if: here# pcs resource config | grep type=controld && pgrep dlm_controld
      why:
        ko: 두 데몬은 이미 클러스터가 실행하고 있어서 systemd가 또 시작할 수 없습니다. 부팅 때도 시작하지 않도록 되돌립니다.
        en: The cluster already runs both daemons, so systemd can't start them again. It must not start them at boot either.
      fix: here# systemctl disable lvmlockd dlm && systemctl reset-failed lvmlockd dlm
    - id: dlm-in-use
      printed: node4# modprobe -r dlm
      output: 'Module dlm is in use'
      if: here# test -e /dev/misc/dlm-control
      why:
        ko: 이 줄은 `/dev/misc/dlm-control`이 없을 때만 필요합니다. 지금은 DLM이 정상적으로 동작하고 있습니다.
        en: This line is needed only if `/dev/misc/dlm-control` is missing. Here the DLM is already working.
    - id: locking-exists
      printed: node4# pcs resource create dlm ocf:pacemaker:controld op monitor interval=30s on-fail=fence --group gfs2_locking
      command: '^pcs resource (create (dlm|lvmlockd-gfs2) .*--group gfs2_locking|clone gfs2_locking interleave=true)$'
      output: "'(dlm|lvmlockd-gfs2)' already exists|already been cloned|already a clone"
      if: here# vgs vg_gfs2 && pcs resource config gfs2_locking-clone | grep -c -E 'type=(controld|lvmlockd)' | grep -x 2
      why:
        ko: 이 단계는 `vgcreate --shared`보다 먼저 해야 하는 것이어서 이미 마쳤습니다.
        en: This step belongs before `vgcreate --shared`, so you have already done it.
    - id: clone-names
      printed: node4# pcs constraint colocation add shared_vg-clone with locking-clone
      output: "Resource '(shared_vg|locking)-clone' does not exist"
      if: here# pcs resource config gfs2_vg-clone gfs2_locking-clone
      why:
        ko: 앞의 줄에서 만든 클론의 이름은 gfs2_vg-clone과 gfs2_locking-clone입니다.
        en: The clones from the previous lines are named gfs2_vg-clone and gfs2_locking-clone.
      fix: here# pcs constraint colocation add gfs2_vg-clone with gfs2_locking-clone

- slide: {ko: 호스트 나누기, en: Splitting the cluster}
  errata:
    - id: quorum-update
      printed: node4# pcs quorum update auto_tie_breaker=1 auto_tie_breaker=1 last_man_standing=1 last_man_standing_window=10000(10sec) wait_for_all=1
      command: '^pcs quorum update (auto_tie_breaker=1 )+last_man_standing=1 last_man_standing_window=10000\(10sec\) wait_for_all=1$'
      output: 'syntax error near unexpected token'
      why:
        ko: "`(10sec)`는 명령이 아니라 설명입니다. 또 쿼럼 옵션은 클러스터 전체를 중지해야 바꿀 수 있으므로 그동안 서비스가 멈춥니다."
        en: "`(10sec)` is a remark, not part of the command. Quorum options can also be changed only while the whole cluster is stopped, so the services are down meanwhile."
      fix: here# pcs cluster stop --all && pcs quorum update auto_tie_breaker=1 last_man_standing=1 last_man_standing_window=10000 wait_for_all=1 && pcs cluster start --all --wait

- slide: PGSQL
  errata:
    - id: no-package
      printed: node4# dnf install
      output: 'the following arguments are required: PACKAGE'
      why:
        ko: 슬라이드에 패키지 이름이 빠져 있습니다. PostgreSQL 서버의 패키지는 postgresql-server입니다.
        en: The slide names no package. The PostgreSQL server is in postgresql-server.
      fix: here# dnf -y install postgresql-server
