# Where the 2025 edition's slides and exercises collide on one set of machines.
- slide: {ko: 2025년판에서 연습문제와 겹치는 슬라이드, en: Slides and exercises of the 2025 edition that collide}
  errata:
    - id: disk-of-repository-mirror
      printed: node1# vgextend vg_ha_lvm /dev/sdc
      command: '^vgextend vg_ha_lvm /dev/sdc1?$'
      output: 'ha_lvm_vg_sdc|partitioned|exclusively'
      if: here# vgs --foreign ha_lvm_vg_sdc
      why:
        ko: LVM 연습문제에서 `/dev/sdc`에 저장소 미러를 만들었는데, NFS 연습문제가 같은 디스크를 다시 씁니다. 강제로 덮어쓰지 말고 아래 명령으로 빈 디스크를 찾습니다. 뒤의 연습문제도 그다음 디스크를 씁니다.
        en: The LVM exercise has put its repository mirror on `/dev/sdc`, and the NFS exercise takes that disk again. Don't force it. Find an empty disk with the command below, and give each later exercise the next one.
      fix: here# lsblk -f
    - id: nfs-in-volume-group
      printed: node1# pcs resource create nfs_daemon nfsserver nfs_shared_infodir=/home/nfs_directory/nfsinfo --group nfs_group
      command: '^pcs resource create nfs_(daemon|vip) .*group nfs_group\b'
      output: 'already exists'
      if: here# pcs resource config ha_lvm_group | grep type=nfsserver
      why:
        ko: 슬라이드에서 만든 NFS 서버가 ha_lvm_group에 남아 있습니다. NFS 서버는 노드마다 하나뿐이므로 이름만 바꿔서는 안 됩니다. NFS 슬라이드 전의 스냅샷으로 되돌리거나, 아래 목록에서 볼륨과 그 마운트를 뺀 나머지 리소스를 지웁니다.
        en: The slides' NFS server is still in ha_lvm_group. Another name wouldn't help, because a node has only one NFS server. Revert to the snapshots from before the NFS slides, or delete the resources that they added to the group below.
      fix: here# pcs resource group list
    - id: addresses-of-both-sites
      printed: node1# pcs resource create MariaDB_VIP IPaddr2 ip=192.168.90.210 cidr_netmask=24
      command: '^pcs resource create (?<id>\S+) (ocf:heartbeat:)?IPaddr2 (?<before>.*)ip=192\.168\.90\.210\b(?<after>.*)$'
      output: "is not unique.*'httpd_vip'"
      if: here# pcs resource config tomcat_vip && ! pcs resource config | grep ip=192.168.90.230
      why:
        ko: MariaDB 연습문제의 주소는 아파치 슬라이드의 웹 사이트가 쓰고 있고, 192.168.90.220은 Tomcat이 쓰고 있습니다. `bind-address`와 함께 192.168.90.230으로 바꿉니다.
        en: The address in the MariaDB exercise belongs to the web site from the Apache slides, and 192.168.90.220 to Tomcat. Take 192.168.90.230, for `bind-address` too.
      fix: here# pcs resource create {{id}} IPaddr2 {{before}}ip=192.168.90.230{{after}}
    - id: still-in-last-cluster
      printed: node1# pcs cluster setup first-cluster-nodes node1.example.com node2.example.com
      command: '^pcs cluster setup (site-a-cluster|first-cluster-nodes|ha-cluster) .*$'
      output: 'seems to be in a cluster already'
      if: here# test -e /etc/corosync/corosync.conf
      why:
        ko: 노드는 한 클러스터에만 속할 수 있는데, 슬라이드는 앞의 클러스터를 지우지 않고 새 클러스터를 만듭니다. 아래 명령은 이 노드의 클러스터와 모든 서비스를 삭제합니다. 다른 클러스터에 속한 노드가 있으면 그 노드에서도 실행합니다.
        en: A node can be in only one cluster, but the slides set up a new one without removing the last. The correction deletes this node's cluster with all its services. If a node is in yet another cluster, run it there too.
      fix: here# pcs cluster stop --all && pcs cluster destroy --all --force
