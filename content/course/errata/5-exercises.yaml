# Where the slides and the exercises between them collide on one set of machines.
- slide: {ko: 연습문제와 겹치는 슬라이드, en: Slides and exercises that collide}
  errata:
    - id: disk-of-lvm-exercise
      printed: node2# pvcreate /dev/sdc1
      output: 'physical volume "/dev/sdc1" of volume group "ha_lvm_vg_sdc"|Cannot access VG ha_lvm_vg_sdc|open /dev/sdc1 exclusively'
      if: here# vgs --foreign ha_lvm_vg_sdc
      why:
        ko: LVM 연습문제에서 `/dev/sdc`에 볼륨을 만들었는데, NFS 슬라이드가 같은 디스크를 다시 씁니다. 강제로 덮어쓰지 말고, 아래 명령으로 빈 디스크를 찾아 NFS 슬라이드를 그 디스크로 진행합니다.
        en: The LVM exercise has put its volume on `/dev/sdc`, and the NFS slides take that disk again. Don't force it. Find an empty disk with the command below, and follow the NFS slides with that one.
      fix: here# lsblk -f
    - id: second-nfs-server
      printed: node3# pcs resource create vdo_vip IPaddr2 ip=192.168.90.250 cidr_netmask=24 --group vdo_group
      command: '^pcs resource create \S+ (ocf:heartbeat:)?IPaddr2 .*ip=192\.168\.90\.250\b'
      output: "is not unique.*'nfs_vip'"
      if: here# pcs resource config nfs_iscsi_group
      why:
        ko: 슬라이드의 NFS 그룹이 이 주소를 쓰고 있습니다. NFS 서버는 노드마다 하나뿐이므로 주소를 바꿔도 두 그룹은 서로 방해합니다. 아래 명령으로 슬라이드의 그룹을 지운 뒤 다시 입력합니다.
        en: The slides' NFS group has this address. Another address wouldn't help, because a node has only one NFS server, and the two groups would stop each other's. Delete the slides' group with the command below, and try again.
      fix: here# pcs resource delete nfs_iscsi_group
    - id: second-site-mount-point
      printed: node1# pcs resource create web_fs Filesystem device=/dev/vg_web/lv_web directory=/var/www/html fstype=xfs --group web_group
      late: true
      command: &status '^pcs (status|resource|resource status)( --full)?$'
      output: 'Stopped|FAILED|Failed'
      if: here# pcs resource config httpd_fs && pcs resource config | grep -c 'directory=/var/www/html$' | grep -x 2
      why:
        ko: 슬라이드의 httpd_fs도 `/var/www/html`에 마운트합니다. 에이전트는 마운트 지점만 보므로, 클러스터가 첫 번째 사이트의 마운트를 새 리소스로 착각하여 해제합니다. 두 사이트에 서로 다른 마운트 지점을 줍니다.
        en: The slides' httpd_fs mounts `/var/www/html` too. The agent looks only at the mount point, so the cluster takes the first site's mount for the new resource, and unmounts it. Give each site a mount point of its own.
      fix: here# pcs resource config | grep -B3 directory=/var/www/html
    - id: disk-of-nfs-exercise
      printed: node4# parted --script /dev/sde "mklabel gpt"
      late: true
      command: *status
      output: "Volume group.ha_lvm_vg_vdo. doesn't exist"
      if: node4# test -e /dev/sde1 && ! vgs --foreign ha_lvm_vg_vdo
      why:
        ko: NFS 연습문제에서 추가한 디스크가 `/dev/sde`인데, GFS2 슬라이드가 그 위에 파티션 테이블을 써서 볼륨 그룹이 사라졌습니다. 그 전으로 되돌린 뒤, GFS2에는 목록의 맨 끝에 있는 새 디스크를 사용합니다.
        en: The disk that the NFS exercise added is `/dev/sde`, and the GFS2 slides have written a partition table over its volume group. Go back to before that line, and give GFS2 the new disk, which is the last in this list.
      fix: node4# lsblk -f
    - id: address-of-web-site
      printed: node3# pcs resource create mysql_vip IPaddr2 ip=192.168.90.210 cidr_netmask=24
      command: '^pcs resource create (?<id>\S+) (ocf:heartbeat:)?IPaddr2 (?<before>.*)ip=192\.168\.90\.210\b(?<after>.*)$'
      output: "is not unique.*'httpd_vip'"
      if: here# pcs resource config ha_httpd | grep type=apache
      why:
        ko: MySQL 연습문제의 주소는 아파치 슬라이드의 웹 사이트가 쓰고 있습니다. 이 주소를 가져오면 웹 사이트에 접속할 수 없게 되므로, `bind-address`와 함께 다른 주소로 바꿉니다.
        en: The address in the MySQL exercise belongs to the web site from the Apache slides, which would be unreachable without it. Take another, for `bind-address` too.
      fix: here# pcs resource create {{id}} IPaddr2 {{before}}ip=192.168.90.220{{after}}
    - id: old-cluster-in-the-way
      printed: node1# pcs cluster setup wordpress-srv node1.example.com node2.example.com node3.example.com
      command: '^pcs cluster setup wordpress-srv .*$'
      output: 'seems to be in a cluster already'
      if: "here# grep -q 'cluster_name: ha_cluster_lab' /etc/corosync/corosync.conf"
      why:
        ko: 종합문제에는 새 클러스터가 필요하지만 노드가 아직 ha_cluster_lab에 속해 있습니다. 아래 명령은 그 클러스터와 모든 서비스를 삭제합니다. MySQL, `use_lvmlockd` 설정, 디스크의 내용은 남으므로 따로 정리합니다.
        en: The final exercise needs a new cluster, but the nodes are still in ha_cluster_lab. The correction deletes that cluster with all its services. MySQL, the setting `use_lvmlockd` and the disks' contents remain, so clear those away too.
      fix: here# pcs cluster stop --all && pcs cluster destroy --all --force
