after: mirror
text:
  - ko: 서비스를 넘겨받는 노드에는 데이터도 있어야 합니다. 디스크 하나를 함께 쓰거나(이 과정의 iSCSI), 각자의 디스크에 복제합니다. **DRBD**(Distributed Replicated Block
      Device)는 쓰기를 네트워크 너머의 디스크에 그대로 반복하는 커널 드라이버입니다. 노드 두세 대와 짧은 지연에 알맞고, 많은 노드로 넓히려면 Ceph를 씁니다.
    en: The node that takes a service over needs its data too. Either all share one disk (iSCSI, in this course), or each
      keeps a copy. **DRBD**, the Distributed Replicated Block Device, is a kernel driver that repeats every write on a
      disk across the network. It suits two or three nodes and short delays; Ceph is for spreading over many.
  - ko: DRBD는 Pacemaker의 일부가 아니고 Corosync도 쓰지 않습니다. 클러스터는 에이전트로 역할만 바꾸며, 생성과 수리는 `drbdadm`의 일입니다. 이 장의 머신에는 ELRepo에서 설치한 미러가
      이미 있습니다.
    en: DRBD is not part of Pacemaker and needs no Corosync. A cluster only switches its roles, through an agent; making and
      mending it is work for `drbdadm`. This chapter's machines already have a mirror, installed from ELRepo.
  - type: |
      node1# cat /etc/drbd.d/r0.res; drbdadm status
      node1# mount /dev/drbd0 /mnt; echo hello > /mnt/note; umount /mnt
      node2# mount /dev/drbd0 /mnt; cat /mnt/note; umount /mnt
explainers:
  - id: mirror
    title: {ko: 복사본은 얼마나 최신인가, en: How fresh is the copy}
    after: mirror
    story:
      ko: node1과 node2가 디스크를 복제합니다. node1이 파일을 쓴 뒤 전원을 잃습니다.
      en: node1 and node2 mirror a disk. node1 writes a file and then loses power.
    knob: {ko: 쓰기 전에 고립되는 노드, en: Node cut off before the write}
    play: |
      split# {{knob}}
      node1# mount /dev/drbd0 /mnt; echo paid > /mnt/order; sync
      host# virsh destroy node1
      wait# 20
      node2# mount /dev/drbd0 /mnt; cat /mnt/order
    question:
      ko: node2에서 그 파일을 읽을 수 있습니까?
      en: Can node2 read the file?
    gauge: {kind: works}
    settings:
      - value: ""
        gives: yes
        because:
          ko: 두 디스크에 모두 기록된 뒤에야 쓰기가 끝납니다.
          en: A write only ends when both disks have it.
      - value: node2
        gives: no
        shows: "order: No such file"
        because:
          ko: node1은 혼자 계속 썼고 node2의 복사본은 낡았습니다. 복제에도 펜싱이 필요한 이유입니다.
          en: node1 went on alone, and node2's copy is stale. That is why a mirror needs fencing too.
      - value: node3
        gives: yes
        because:
          ko: 복제는 두 노드 사이의 연결만 씁니다. 다른 노드는 상관없습니다.
          en: The mirror uses only the connection between its two ends. No other node matters.
