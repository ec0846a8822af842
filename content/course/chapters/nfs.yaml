after: lvm
text:
  - ko: 클라이언트가 서버가 바뀐 것을 모르게 하려면 데이터, 잠금 기록, 주소가 함께 옮겨 가야 합니다. 먼저 공유 볼륨을 만듭니다.
    en: If clients are not to notice a change of server, the data, the record of locks and the address must move together.
      First make a shared volume.
  - type: |
      node1-4# dnf -y install nfs-utils; firewall-cmd --permanent --add-service={nfs,nfs3,mountd,rpc-bind}; firewall-cmd --reload
      node1# vgcreate --setautoactivation n vg_nfs /dev/sdc; lvcreate -l 100%FREE -n lv_nfs vg_nfs; mkfs.xfs /dev/vg_nfs/lv_nfs
      node1# mount /dev/vg_nfs/lv_nfs /mnt; mkdir /mnt/exports; umount /mnt; vgchange -an vg_nfs
      node2-4# lvmdevices --adddev /dev/sdc
  - ko: 순서는 볼륨, 파일 시스템, 서버, 내보내기, 주소, 통지입니다. 모든 준비가 끝난 뒤에 주소가 나타나야 합니다. 내보내는 디렉터리는 공유 볼륨 **안에** 둡니다.
    en: "The order is volume, file system, server, export, address, notification: the address should appear only when all is
      ready. What you export must lie **on** the shared volume."
  - type: |
      node1# pcs resource create nfs_lvm LVM-activate vgname=vg_nfs vg_access_mode=system_id --group nfs_group
      node1# pcs resource create nfs_fs Filesystem device=/dev/vg_nfs/lv_nfs directory=/nfs-share fstype=xfs --group nfs_group
      node1# pcs resource create nfs_daemon nfsserver nfs_shared_infodir=/nfs-share/info nfs_no_notify=true --group nfs_group
      node1# pcs resource create nfs_root exportfs clientspec=192.168.90.0/24 options=rw,sync,no_root_squash directory=/nfs-share/exports fsid=0 --group nfs_group
      node1# pcs resource create nfs_vip IPaddr2 ip=192.168.90.250 cidr_netmask=24 --group nfs_group
      node1# pcs resource create nfs_notify nfsnotify source_host=192.168.90.250 --group nfs_group --wait
      node4# showmount -e 192.168.90.250; mount 192.168.90.250:/ /mnt; df /mnt
explainers:
  - id: export
    title: {ko: 장애 조치를 겪는 클라이언트, en: A client through a failover}
    after: exports
    story:
      ko: node1(.110)이 가상 주소 .250으로 공유 볼륨 /srv와 자기 디스크의 /opt를 내보냅니다. 클라이언트가 파일을 쓴 뒤 서버가 node2로 옮겨 갑니다.
      en: Behind the virtual address .250, node1 (.110) exports /srv, the shared volume, and /opt from its own disk. A client
        writes a file, and the server moves to node2.
    knob: {ko: node4가 마운트하는 것, en: What node4 mounts}
    play: |
      node4# mount {{knob}} /mnt; echo hello > /mnt/note; sync
      node2# pcs node standby node1 --wait
      node4# timeout -s KILL 120 cat /mnt/note
    question:
      ko: 클라이언트가 파일을 다시 읽을 수 있습니까?
      en: Can the client read its file again?
    gauge: {kind: works}
    settings:
      - value: 192.168.90.250:/srv
        gives: yes
        because:
          ko: 주소도 fsid도 데이터도 같습니다. 클라이언트는 길어야 잠시 기다릴 뿐입니다.
          en: Same address, same fsid, same data. At worst the client waits a while.
      - value: 192.168.90.250:/opt
        gives: no
        shows: No such file
        because:
          ko: 클러스터는 정상이라고 하지만 파일은 node1의 디스크에 남았습니다.
          en: The cluster says that all is well, but the file stayed on node1's disk.
      - value: 192.168.90.110:/srv
        gives: no
        because:
          ko: 노드 자신의 주소는 따라가지 않습니다.
          en: A node's own address doesn't move along.
