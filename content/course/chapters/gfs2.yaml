after: fencing
text:
  - ko: "**GFS2**는 여러 노드가 동시에 마운트하도록 처음부터 따로 설계된 파일 시스템입니다. 노드는 무엇을 건드리기 전에 분산 잠금 관리자(**DLM**)에게 잠금을 받습니다. 그래서 잠금부터 구성합니다.
      정족수 없이는 언마운트도 못 하므로 정책은 `freeze`입니다."
    en: "**GFS2** is a file system of its own, designed to be mounted by many nodes at once. Before a node touches anything,
      it gets a lock from the distributed lock manager (**DLM**), so locking is set up first. Without quorum even
      unmounting is impossible, hence the policy `freeze`."
  - type: |
      node1-4# dnf -y --enablerepo=resilientstorage install gfs2-utils dlm lvm2-lockd; sed -i 's/^.*use_lvmlockd = .*/use_lvmlockd = 1/' /etc/lvm/lvm.conf
      node1# pcs property set no-quorum-policy=freeze
      node1# pcs resource create dlm ocf:pacemaker:controld op monitor interval=30s on-fail=fence --group gfs2_locking
      node1# pcs resource create lvmlockd lvmlockd op monitor interval=30s on-fail=fence --group gfs2_locking
      node1# pcs resource clone gfs2_locking interleave=true --wait
  - ko: 마운트할 노드마다 저널이 하나씩(`-j`) 필요하고, `-t`의 앞부분은 클러스터 이름과 같아야 합니다.
    en: Each node that mounts needs a journal (`-j`), and the first part of `-t` must be the cluster's name.
  - type: |
      node1# vgcreate --shared vg_gfs2 /dev/sdd; lvcreate --activate sy -l 100%FREE -n lv_gfs2 vg_gfs2
      node1# mkfs.gfs2 -O -j4 -p lock_dlm -t ha_cluster_lab:gfs2disk /dev/vg_gfs2/lv_gfs2
      node2-4# lvmdevices --adddev /dev/sdd; vgchange --lock-start vg_gfs2
      node1# pcs resource create gfs2_lv LVM-activate vgname=vg_gfs2 lvname=lv_gfs2 activation_mode=shared vg_access_mode=lvmlockd --group gfs2_vg; pcs resource clone gfs2_vg interleave=true
      node1# pcs constraint order gfs2_locking-clone then gfs2_vg-clone; pcs constraint colocation add gfs2_vg-clone with gfs2_locking-clone
      node1# pcs resource create gfs2_fs Filesystem device=/dev/vg_gfs2/lv_gfs2 directory=/gfs2-share fstype=gfs2 op monitor interval=10s on-fail=fence --group gfs2_vg --wait
      node1# echo hello > /gfs2-share/note
      node3# cat /gfs2-share/note; dlm_tool ls
explainers:
  - id: locks
    title: {ko: 죽은 노드의 잠금, en: The locks of a dead node}
    after: locking
    story:
      ko: 세 노드가 GFS2를 마운트했습니다. node1이 파일을 쓰고 죽은 뒤, node2가 같은 파일에 쓰려고 30초까지 기다립니다.
      en: Three nodes have a GFS2 mounted. node1 writes a file and dies. node2 wants to write the same file, and waits up to
        30 seconds.
    knob: {ko: 펜스 장치의 설정, en: Setting of the fence device}
    prepare: |
      node1# mkfs.gfs2 -O -j3 -p lock_dlm -t trio:data /dev/sdb
      node1-3# mount /dev/sdb /mnt
      node1# pcs stonith update kvm {{knob}}
    play: |
      node1# echo one > /mnt/log
      host# virsh destroy node1
      wait# 9
      node2# dlm_tool ls
      node2# timeout -s KILL 30 sh -c 'echo two >> /mnt/log'
    question:
      ko: node2의 쓰기가 제때 끝납니까?
      en: Does the write of node2 end in time?
    gauge: {kind: works}
    settings:
      - value: password=centos
        gives: yes
        because:
          ko: 펜싱이 확인되면 DLM이 node1의 잠금을 풀고 저널이 복구됩니다.
          en: Once the fencing is confirmed, the DLM frees node1's locks and its journal is replayed.
      - value: password=wrong
        gives: no
        shows: wait fencing
        because:
          ko: 펜싱이 실패하면 잠금은 풀리지 않습니다. 멀쩡한 노드까지 멈춥니다.
          en: While fencing fails, the locks stay taken, and the healthy nodes hang too.
      - value: pcmk_delay_base=50s
        gives: no
        shows: wait fencing
        because:
          ko: 펜싱이 늦어지는 만큼 파일 시스템도 서 있습니다.
          en: The file system stands still for as long as the fencing is put off.
  - id: journals
    title: {ko: 저널과 잠금 테이블, en: Journals and the lock table}
    after: locking
    story:
      ko: 클러스터 trio의 세 노드가 차례로 마운트합니다.
      en: The three nodes of the cluster trio mount, one after the other.
    knob: {ko: mkfs.gfs2의 옵션, en: Options of mkfs.gfs2}
    prepare: |
      node1# mkfs.gfs2 -O -p lock_dlm {{knob}} /dev/sdb
    play: |
      node1# mount /dev/sdb /mnt
      node2# mount /dev/sdb /mnt
      node3# mount /dev/sdb /mnt
    question:
      ko: node3도 마운트할 수 있습니까?
      en: Can node3 mount too?
    gauge: {kind: works}
    settings:
      - value: -j3 -t trio:data
        gives: yes
        because:
          ko: 노드마다 저널이 하나씩 돌아갑니다.
          en: There is a journal for each.
      - value: -j2 -t trio:data
        gives: no
        shows: Too many users
        because:
          ko: 남은 저널이 없습니다. gfs2_jadd로 늘릴 수 있습니다.
          en: No journal is left. gfs2_jadd would add one.
      - value: -j4 -t data:trio
        gives: no
        shows: Invalid request
        because:
          ko: 저널은 넉넉하지만 data라는 다른 클러스터의 것으로 표시되었습니다.
          en: Journals are plenty, but it is marked as belonging to a cluster named data.
