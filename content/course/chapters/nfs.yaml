after: lvm
text:
  - ko: |
      웹 클라이언트는 페일오버 뒤에 요청을 새로 보내면 됩니다. 하지만 NFS 클라이언트는 마운트와 열린 파일, 잠금을 그대로 쥔 채 그것들이 계속 유효하기를 기대합니다. 그러므로 새 노드는 같은 서버가 잠깐 재시작한 것처럼 보여야 합니다. 그러면 클라이언트는 잠시 기다릴 뿐이지만, 그렇지 않으면 "Stale file handle" 오류가 나서 다시 마운트해야 할 수 있습니다.

      ### 함께 옮겨야 하는 것

      같은 서버로 보이려면 세 가지가 같아야 합니다. 가상 IP, 모든 파일 핸들에 들어가는 내보내기별 `fsid` 번호, 그리고 어느 클라이언트가 잠금을 가졌는지에 대한 기록입니다. 이 기록도 공유 볼륨에 있어야 합니다.
    en: |
      A web client makes a new request after a failover. An NFS client keeps its mount, its open files and its locks, and expects them to remain valid. The new node must therefore look like the same server after a short restart. If it does, clients only pause. If it doesn't, they can get "Stale file handle" errors and have to remount.

      ### What has to move

      Three things make up the server's identity: the virtual IP, the `fsid` number of each export, which is part of every file handle, and the record of which clients hold locks. That record must be on the shared volume too.
  - diagram:
      ko: 준비되지 않은 서버에 클라이언트가 접속하지 않도록 가상 IP는 내보내기 다음에 시작합니다.
      en: The virtual IP starts after the export, so that clients never reach a server that isn't ready.
    rows:
      - - {id: a, text: {ko: "1. 볼륨\nLVM-activate", en: "1. Volume\nLVM-activate"}}
        - {id: b, text: {ko: "2. 마운트\nFilesystem", en: "2. Mount\nFilesystem"}}
        - {id: c, text: {ko: "3. 서버\nnfsserver", en: "3. Server\nnfsserver"}}
      - - {id: f, text: {ko: "6. 통지\nnfsnotify", en: "6. Notify\nnfsnotify"}}
        - {id: e, text: {ko: "5. 가상 IP\nIPaddr2", en: "5. Virtual IP\nIPaddr2"}, tone: accent}
        - {id: d, text: {ko: "4. 내보내기\nexportfs", en: "4. Export\nexportfs"}}
    links:
      - {from: a, to: b}
      - {from: b, to: c}
      - {from: c, to: d}
      - {from: d, to: e}
      - {from: e, to: f}
  - ko: |
      파일 핸들은 클라이언트가 서버의 파일을 가리킬 때 쓰는 식별값입니다. 기본적으로 디스크의 식별 정보로 만들어지는데 이 정보는 노드에 따라 다르게 보일 수 있습니다. `fsid`를 고정하면 이 의존성이 없어지므로 내보내기마다 고유한 번호를 주고 바꾸지 않아야 합니다.

      클라이언트는 서버가 응답할 때까지 재시도하는 기본 마운트 옵션 `hard`를 써야 합니다. `soft`를 쓰면 페일오버가 클라이언트의 타임아웃보다 길어질 때 애플리케이션이 I/O 오류를 받아 데이터를 잃을 수 있습니다.
    en: |
      A file handle is the token by which a client refers to a file on the server. By default it is derived from the disk's identity, which may look different on another node. A fixed `fsid` removes that dependency, so every export needs its own number, and must keep it.

      Clients should use the default `hard` mount option, which retries until the server answers. With `soft`, an application gets an I/O error if the failover takes longer than the client's timeout, and may lose data.
  - figure: export
  - ko: |
      ### 구성

      모든 노드를 준비하고, 공유 볼륨과 그 안에 내보낼 디렉터리를 만듭니다. 이 명령들은 디스크를 덮어쓰므로, 의도한 디스크이고 비어 있는지 모든 노드에서 `lsblk -o +WWN,FSTYPE` 결과로 먼저 확인하십시오.
    en: |
      ### Build it

      Prepare all nodes, and create a shared volume with a directory to export. These commands overwrite the disk, so check with `lsblk -o +WWN,FSTYPE` on all nodes that it is the one you mean, and unused.
  - type: |
      node1-4# dnf -y install nfs-utils; firewall-cmd --permanent --add-service={nfs,nfs3,mountd,rpc-bind}; firewall-cmd --reload
      node1# vgcreate --setautoactivation n vg_nfs /dev/sdc; lvcreate -l 100%FREE -n lv_nfs vg_nfs; mkfs.xfs /dev/vg_nfs/lv_nfs
      node1# mount /dev/vg_nfs/lv_nfs /mnt; mkdir /mnt/exports; umount /mnt; vgchange -an vg_nfs
      node2-4# lvmdevices --adddev /dev/sdc
  - ko: |
      `nfs_shared_infodir`는 잠금 기록을 볼륨에 둡니다. exportfs 리소스는 `/etc/exports`를 대신합니다. `clientspec`은 마운트를 허용할 클라이언트이고, `fsid=0`은 이 디렉터리를 NFSv4의 루트로 만듭니다. nfsnotify는 주소가 올라온 뒤 NFSv3 클라이언트에 잠금을 다시 요청하라고 알립니다. 그래서 서버 자체의 통지는 끕니다. `no_root_squash`가 있으면 그 네트워크에 있는 모든 머신의 root가 모든 파일을 바꿀 수 있으므로, 운영 환경에서는 클라이언트를 지정하거나 이 옵션을 뺍니다.
    en: |
      `nfs_shared_infodir` puts the lock records on the volume. The exportfs resource replaces `/etc/exports`: `clientspec` says who may mount, and `fsid=0` makes this directory the root for NFSv4. nfsnotify tells NFSv3 clients to reclaim their locks once the address is up, which is why the server's own notification is turned off. With `no_root_squash`, root on any machine of that network can change every file, so in production name the clients or leave it out.
  - type: |
      node1# pcs resource create nfs_lvm LVM-activate vgname=vg_nfs vg_access_mode=system_id --group nfs_group
      node1# pcs resource create nfs_fs Filesystem device=/dev/vg_nfs/lv_nfs directory=/nfs-share fstype=xfs --group nfs_group
      node1# pcs resource create nfs_daemon nfsserver nfs_shared_infodir=/nfs-share/info nfs_no_notify=true --group nfs_group
      node1# pcs resource create nfs_root exportfs clientspec=192.168.90.0/24 options=rw,sync,no_root_squash directory=/nfs-share/exports fsid=0 --group nfs_group
      node1# pcs resource create nfs_vip IPaddr2 ip=192.168.90.250 cidr_netmask=24 --group nfs_group
      node1# pcs resource create nfs_notify nfsnotify source_host=192.168.90.250 --group nfs_group --wait
      node4# mount 192.168.90.250:/ /mnt
  - show: node4# showmount -e 192.168.90.250; df -h /mnt
    notes:
      - at: /nfs-share/exports
        ko: 내보낸 디렉터리가 공유 볼륨 안에 있습니다.
        en: The exported directory is inside the shared volume.
      - at: 250:/
        ko: 클라이언트는 가상 IP로 마운트했습니다. `fsid=0`이므로 NFSv4 경로는 `/`입니다.
        en: The client mounted the virtual IP. With `fsid=0`, the NFSv4 path is `/`.
  - ko: |
      페일오버 뒤 서버는 클라이언트가 잠금을 되찾도록 유예 시간(기본 90초)을 둡니다. 그동안 클라이언트가 멈춘 것처럼 보일 수 있습니다.
    en: |
      After a failover, the server allows a grace period, 90 seconds by default, for clients to reclaim their locks. Clients may seem to hang for that long.
  - slides:
      ko: 내보내는 디렉터리는 공유 볼륨 위에 있어야 합니다. 그렇지 않으면 리소스는 모두 시작되지만 파일은 한 노드에만 남습니다.
      en: The exported directory must be on the shared volume. Otherwise every resource starts, but the files stay on one node.
mistakes:
  ko: |
    - **노드의 고유 주소로 마운트하는 것.** 첫 페일오버 전까지만 동작합니다.
    - **가상 IP를 너무 일찍 시작하는 것.** 내보내기가 없는 서버에 접속한 클라이언트가 기다리지 않고 오류를 냅니다.
  en: |
    - **Mounting a node's own address.** It works until the first failover.
    - **Starting the virtual IP too early.** Clients reach a server without the export, and get errors instead of waiting.
summary:
  ko: |
    - 데이터, 잠금 기록, fsid, 가상 IP가 함께 옮겨 가야 합니다.
    - 그러면 `hard`로 마운트한 클라이언트에게 페일오버는 지연일 뿐입니다.
  en: |
    - The data, the lock records, the fsid and the virtual IP move together.
    - Clients with `hard` mounts then see a failover as a pause.
explainers:
  - id: export
    title: {ko: 페일오버 중의 NFS 클라이언트, en: An NFS client during a failover}
    after: exports
    story:
      ko: 클라이언트가 무엇을 마운트하는지도 중요합니다. node1(.110)에 가상 IP .250이 있고, 공유 볼륨의 `/srv`와 로컬 디스크의 `/opt`를 내보냅니다. 하나를 골라 마운트해 보십시오. 클라이언트가 파일을 쓴 뒤 서버가 node2로 옮겨 갑니다.
      en: It also matters what a client mounts. node1 (.110) has the virtual IP .250, and exports `/srv` from the shared volume and `/opt` from its own disk. Choose a mount. The client writes a file, and then the server moves to node2.
    knob: {ko: 마운트, en: Mount}
    stops:
      - {value: "192.168.90.250:/srv", label: ".250:/srv"}
      - {value: "192.168.90.250:/opt", label: ".250:/opt"}
      - {value: "192.168.90.110:/srv", label: ".110:/srv"}
    draws: [storage]
    play: |
      node4# mount {{knob}} /mnt
      node4# echo hello > /mnt/note; sync
      node2# pcs node standby node1 --wait
      node4# timeout -s KILL 120 cat /mnt/note
    question:
      ko: 파일을 계속 읽을 수 있습니까?
      en: Is the file still readable?
    gauge: {kind: works}
    settings:
      - value: 192.168.90.250:/srv
        gives: yes
        because:
          ko: 주소, fsid, 데이터가 모두 같습니다. 클라이언트는 기다리기만 하면 됩니다.
          en: The address, the fsid and the data are the same. The client only has to wait.
      - value: 192.168.90.250:/opt
        gives: no
        shows: No such file
        because:
          ko: 리소스는 모두 실행 중이지만 파일은 node1의 로컬 디스크에 남았습니다.
          en: All resources are running, but the file stayed on node1's own disk.
      - value: 192.168.90.110:/srv
        gives: no
        because:
          ko: 노드의 고유 주소는 서비스를 따라가지 않습니다.
          en: A node's own address doesn't move with the service.
questions:
  - id: nfs-local
    after: exports
    show: node1# showmount -e 192.168.90.250; df /srv /opt
    ask:
      ko: 페일오버하면 파일이 보이지 않게 되는 내보내기는 어느 것입니까?
      en: Which export loses its files in a failover?
    choices:
      - ko: 노드의 로컬 디스크에 있는 /opt
        en: /opt, because it is on the node's own disk.
      - ko: 논리 볼륨에 있는 /srv
        en: /srv, because it is on a logical volume.
      - ko: 둘 다 가상 IP를 쓰므로 없음
        en: Neither, because both use the virtual IP.
    evidence:
      at: "% /$"
      ko: /opt는 node1의 루트 파일 시스템에 속하며 옮겨 가지 않습니다.
      en: /opt is part of node1's root file system, which doesn't move.
