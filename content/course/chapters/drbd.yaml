after: mirror
text:
  - ko: |
      공유 스토리지를 쓰면 모든 노드가 데이터에 접근할 수 있지만 스토리지 서버가 단일 장애점이 되고, 이중화하려면 비용이 큽니다. 대안은 노드마다 자기 디스크를 두고 그 내용을 똑같이 유지하는 것입니다.

      ### 네트워크 미러링

      **DRBD**(Distributed Replicated Block Device)가 이 일을 하는 커널 드라이버입니다. `/dev/drbd0` 같은 장치를 제공하고 모든 쓰기를 로컬 디스크와 상대 노드에 함께 보냅니다. 일반적으로 쓰는 프로토콜 C에서는 두 노드가 연결되어 있는 동안 양쪽 디스크에 모두 기록되어야 쓰기가 완료되므로 그 쓰기는 페일오버해도 잃지 않습니다. 대신 모든 쓰기가 네트워크를 기다립니다.

      노드마다 역할이 있습니다. 장치는 **Primary**만 사용할 수 있고, **Secondary**는 변경 내용을 받기만 하며 마운트도 할 수 없습니다. Primary가 없을 때는 DRBD 9 드라이버가 기본적으로 장치를 먼저 마운트하는 노드를 자동으로 승격합니다.
    en: |
      Shared storage lets every node reach the data, but the storage server is a single point of failure, and a redundant one is expensive. The alternative is to give each node its own disk and keep the disks identical.

      ### Mirroring over the network

      **DRBD** (Distributed Replicated Block Device) is a kernel driver that does this. It provides a device such as `/dev/drbd0`, and sends every write both to the local disk and to the peer. With the usual protocol C, and while the nodes are connected, a write completes only when both disks have it, so a failover doesn't lose it. In return, every write waits for the network.

      Each node has a role. Only the **Primary** may use the device. The **Secondary** just receives changes, and can't even mount it. If no node is Primary, DRBD 9 by default promotes the first one that mounts the device.
  - diagram:
      ko: 연결되어 있는 동안 Primary의 모든 쓰기가 양쪽 디스크에 기록됩니다. 공유하는 디스크는 없습니다.
      en: While the nodes are connected, every write on the Primary reaches both disks. No disk is shared.
    rows:
      - - {id: a, text: {ko: "node1: Primary\ndrbd0 마운트", en: "node1: Primary\ndrbd0 mounted"}, tone: good}
        - {id: b, text: {ko: "node2: Secondary\n마운트하지 않음", en: "node2: Secondary\nnot mounted"}, tone: accent}
      - - {id: c, text: {ko: 로컬 디스크, en: Local disk}}
        - {id: d, text: {ko: 로컬 디스크, en: Local disk}}
    links:
      - {from: a, to: b, text: {ko: 복제, en: replicates}}
      - {from: a, to: c}
      - {from: b, to: d}
  - ko: |
      ### 수동으로 역할 바꾸기

      이 장의 머신에는 ELRepo 저장소에서 설치한 DRBD와 r0이라는 미러가 준비되어 있습니다. 설정 파일에는 각 노드의 디스크와 주소가 들어 있습니다. node1을 Primary로 만들고 파일을 써 봅니다.
    en: |
      ### Switch roles by hand

      This chapter's machines already have a mirror named r0, with DRBD installed from the ELRepo repository. Its configuration lists each node's disk and address. Make node1 the Primary and write a file.
  - type: |
      node1# cat /etc/drbd.d/r0.res
      node1# drbdadm primary r0; mount /dev/drbd0 /mnt; echo hello > /mnt/note
  - show: node1# drbdadm status
    notes:
      - at: role:Primary
        ko: 이 노드의 역할입니다.
        en: This node's role.
      - at: "^ *disk:"
        ko: 로컬 디스크의 데이터가 최신입니다.
        en: The local disk has current data.
      - at: role:Secondary
        ko: 상대 노드와 연결되어 있습니다. 여기에 `Connecting`이나 `StandAlone`이 보이면 복제되지 않는 상태입니다.
        en: The peer is connected. `Connecting` or `StandAlone` here would mean that nothing is being replicated.
      - at: peer-disk
        ko: 상대의 사본도 최신이므로 페일오버해도 안전합니다.
        en: The peer's copy is current too, so a failover is safe.
  - ko: |
      이제 디스크를 넘깁니다. 기존 Primary가 먼저 내려놓아야 합니다.
    en: |
      Now hand the disk over. The old Primary must let go first.
  - type: |
      node1# umount /mnt; drbdadm secondary r0
      node2# drbdadm primary r0; mount /dev/drbd0 /mnt; cat /mnt/note
  - ko: |
      상대와 연결이 끊긴 동안 Primary는 기본적으로 계속 동작하면서 바뀐 블록을 기억해 두었다가 다시 연결되면 그 블록만 복사합니다. 이 재동기화가 끝날 때까지 상대의 디스크는 `Inconsistent` 상태이며 쓸 수 있는 사본은 하나뿐입니다.

      디스크가 고장 나면 DRBD는 기본적으로 그 디스크를 떼어 내고 `Diskless`로 표시합니다. Primary는 상대의 사본을 네트워크로 읽고 쓰므로 서비스는 계속되지만, 이때도 사본은 하나뿐입니다.
    en: |
      While the peer is unreachable, the Primary by default keeps working and remembers which blocks have changed. After they reconnect, only those blocks are copied. Until that resynchronization finishes, the peer's disk is `Inconsistent`, and you have only one usable copy.

      If a disk fails, DRBD by default detaches it and shows `Diskless`. A Primary then reads and writes its peer's copy over the network, so the service goes on, again with only one copy.
  - figure: mirror
  - ko: |
      ### Pacemaker와 함께 쓰기

      Pacemaker는 바로 이 절차를 자동화합니다. `ocf:linbit:drbd` 에이전트를 승격 가능 클론으로 실행하면 Promoted가 곧 Primary입니다. Filesystem 리소스는 승격된 인스턴스와 코로케이션으로 묶고 승격 다음에 시작하도록 순서를 겁니다.

      링크가 끊긴 채 두 노드가 모두 Primary가 되면 두 사본에 서로 다른 내용이 기록됩니다. DRBD는 다시 연결될 때 이 스플릿 브레인을 감지하지만 합치지는 못하므로 한쪽의 변경을 버려야 합니다.

      노드 펜싱만으로는 이를 막지 못합니다. 복제 링크만 끊기면 Corosync는 아무 이상도 보지 못하기 때문입니다. DRBD의 `fencing` 정책과 `crm-fence-peer.9.sh` 핸들러로 낡은 사본의 승격을 막거나, 노드가 셋이면 DRBD 쿼럼을 씁니다.
    en: |
      ### With Pacemaker

      Pacemaker automates exactly these steps. The agent `ocf:linbit:drbd` runs as a promotable clone, in which Promoted means Primary. A Filesystem resource is colocated with the promoted instance, and ordered after the promotion.

      If the link fails and both nodes become Primary, each copy receives different writes. DRBD detects this split brain when they reconnect, but can't merge them: you must discard one node's changes.

      Node fencing alone doesn't prevent this, because Corosync notices nothing when only the replication link breaks. Set DRBD's own `fencing` policy with the handler `crm-fence-peer.9.sh`, which keeps the outdated copy from being promoted. With three nodes, you can use DRBD quorum instead.
  - figure: lag
  - slides:
      ko: DRBD는 Pacemaker의 일부가 아니며 Corosync도 필요 없습니다. 빠른 네트워크로 연결된 두세 노드에 적합합니다. 많은 노드에 데이터를 분산하려면 Ceph 같은 시스템을 씁니다.
      en: DRBD isn't part of Pacemaker and doesn't need Corosync. It suits two or three nodes on a fast network. To spread data over many nodes, use a system such as Ceph.
  - ko: |
      ### 새 미러 만들기

      모든 노드에서 `dnf install elrepo-release`와 `dnf install kmod-drbd9x drbd9x-utils`로 DRBD를 설치하고, `/etc/drbd.d/r0.res`에 같은 설정을 둡니다. `on` 뒤에는 `uname -n`이 출력하는 이름을 적습니다.

      ```
      resource r0 {
        device /dev/drbd0;
        disk /dev/sdb;
        meta-disk internal;
        on node1 { address 10.1.0.11:7788; }
        on node2 { address 10.1.0.12:7788; }
      }
      ```
    en: |
      ### Make a new mirror

      On every node, run `dnf install elrepo-release` and `dnf install kmod-drbd9x drbd9x-utils`, and write the same `/etc/drbd.d/r0.res`. Each name after `on` is what `uname -n` prints there.

      ```
      resource r0 {
        device /dev/drbd0;
        disk /dev/sdb;
        meta-disk internal;
        on node1 { address 10.1.0.11:7788; }
        on node2 { address 10.1.0.12:7788; }
      }
      ```
  - ko: |
      `firewall-cmd --permanent --add-port=7788/tcp`와 `firewall-cmd --reload`로 그 포트를 엽니다. 닫혀 있으면 미러가 `Connecting`에 머뭅니다.

      그런 다음 노드마다 `drbdadm create-md`로 메타데이터를 만든 뒤 `drbdadm up`으로 미러를 올립니다. 한 노드에서 `drbdadm primary --force`를 실행하면 첫 동기화가 시작되고 `drbdadm wait-sync`는 끝날 때까지 기다립니다. 미러는 `drbdadm down`으로 내립니다. `create-md`는 디스크에 쓰고 `primary --force`는 다른 사본을 덮어쓰므로, 강제 승격은 데이터를 남길 노드에서 한 번만 합니다.

      실제 머신에서는 준비할 것이 더 있습니다. ELRepo의 DRBD 모듈은 CentOS Stream 커널을 지원하지 않으므로 RHEL, AlmaLinux, Rocky Linux를 쓰십시오. SELinux가 DRBD의 핸들러를 막을 수 있으므로 DRBD용 정책을 설치하거나 `semanage permissive -a drbd_t`를 실행하십시오. DRBD 펜싱 정책에는 Corosync 링크가 두 개 필요합니다. 핸들러가 실패하면 쓰기가 멈춘 채 남을 수 있으므로 운영 전에 복제를 끊어 핸들러를 시험하십시오.
    en: |
      Open that port with `firewall-cmd --permanent --add-port=7788/tcp` and `firewall-cmd --reload`, or the mirror stays `Connecting`.

      Then, on each node, write the metadata with `drbdadm create-md`, and start the mirror with `drbdadm up`. `drbdadm primary --force` on one node begins the first synchronization, and `drbdadm wait-sync` waits for its end. `drbdadm down` stops the mirror. `create-md` writes to the disk, and `primary --force` overwrites the other copies, so force only once, on the node whose data you keep.

      Real machines need more. ELRepo's DRBD module doesn't support CentOS Stream's kernels, so use RHEL, AlmaLinux or Rocky Linux. SELinux can block DRBD's handlers: install a policy for DRBD, or run `semanage permissive -a drbd_t`. A DRBD fencing policy needs two Corosync links. A handler that fails can leave writes frozen, so cut the replication and test it before production.
mistakes:
  ko: |
    - **하부 디스크를 직접 마운트하는 것.** 쓰기가 DRBD를 거치지 않아 두 사본이 모르는 사이에 달라집니다.
    - **미러를 백업으로 여기는 것.** 파일을 지우면 양쪽에서 모두 지워집니다.
  en: |
    - **Mounting the underlying disk.** Writes then bypass DRBD, and the copies silently differ.
    - **Treating the mirror as a backup.** A deleted file is deleted on both nodes.
summary:
  ko: |
    - DRBD는 공유 디스크 대신 동기화된 로컬 디스크를 씁니다.
    - 최신 데이터가 있는 노드로만 페일오버해야 합니다. 연결이 끊긴 디스크는 낡았어도 `UpToDate`로 표시될 수 있습니다.
  en: |
    - DRBD replaces a shared disk with synchronized local disks.
    - Fail over only to a node with current data. A disconnected disk can be stale and still show `UpToDate`.
explainers:
  - id: mirror
    title: {ko: 사본은 최신일까, en: Is the copy current?}
    after: mirror
    story:
      ko: node1과 node2가 디스크를 미러링합니다. node1이 파일을 쓴 뒤 전원이 나갑니다.
      en: node1 and node2 mirror a disk. node1 writes a file and then loses power.
    knob: {ko: 먼저 끊기는 노드, en: Cut off first}
    stops:
      - {value: "", label: {ko: "없음", en: "none"}}
      - {value: "node2", label: "node2"}
      - {value: "node3", label: "node3"}
    draws: [storage]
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
          ko: 양쪽 디스크에 기록된 뒤에야 쓰기가 완료되었습니다.
          en: The write completed only after both disks had it.
      - value: node2
        gives: no
        shows: "order: No such file"
        because:
          ko: node1이 혼자 계속 썼으므로 node2의 사본은 낡았습니다. 이런 인계는 DRBD의 `fencing` 정책이나 DRBD 쿼럼으로 막습니다.
          en: node1 continued alone, so node2's copy is out of date. DRBD's `fencing` policy or DRBD quorum prevents a takeover like this.
      - value: node3
        gives: yes
        because:
          ko: 미러는 두 노드 사이의 연결만 사용합니다.
          en: The mirror uses only the connection between its two nodes.
  - id: lag
    title: {ko: 뒤처진 사본, en: A copy that trails}
    after: mirror-service
    customers: true
    story:
      ko: 펜싱 정책이 없는 미러에서 복제만 끊깁니다. node1은 혼자 주문을 받다가 전원이 나가고 node2가 넘겨받습니다. 복제가 끊긴 시간을 늘리며 두 디스크를 비교해 보십시오.
      en: This mirror has no fencing policy, and only its replication stops. node1 takes orders alone until it loses power, and node2 takes over. Lengthen the time without replication, and compare the two disks.
    knob: {ko: 복제가 끊긴 시간, en: Not replicating for}
    control: slider
    stops:
      - {value: "0", label: {ko: 0초, en: 0 s}}
      - {value: "3", label: {ko: 3초, en: 3 s}}
      - {value: "6", label: {ko: 6초, en: 6 s}}
      - {value: "9", label: {ko: 9초, en: 9 s}}
      - {value: "12", label: {ko: 12초, en: 12 s}}
      - {value: "18", label: {ko: 18초, en: 18 s}}
    draws: [orders]
    prepare: |
      node1# rm /var/www/html/orders/1001; sync; pcs property set stonith-action=off; pcs stonith update fence pcmk_delay_base=
    play: |
      wait# 2
      node1# drbdadm disconnect --force r0; sleep {{knob}}
      host# virsh destroy node1
      wait# 12
    question:
      ko: node2에 없는 확정된 주문은 몇 건입니까?
      en: How many confirmed orders does node2 lack?
    gauge: {kind: lacks, machine: node2}
    settings:
      - value: "0"
        gives: "0"
        because:
          ko: 확정된 주문이 모두 양쪽 디스크에 있으므로 페일오버해도 잃는 것이 없습니다.
          en: Every confirmed order is on both disks, so the failover loses none.
      - value: "18"
        gives: "6"
        because:
          ko: 끊긴 시간이 두 배이면 빠지는 주문도 두 배입니다. node2도 새 주문을 받았으므로 node1이 돌아와도 DRBD는 두 사본을 합치지 못합니다.
          en: Twice the time costs twice the orders. node2 has taken new ones since, so DRBD can't merge the copies when node1 returns.
      - value: "9"
        gives: "3"
        because:
          ko: 그동안 node1이 확정한 주문은 node1의 디스크에만 있습니다. node2는 자기 사본이 낡았다는 것을 모른 채 승격됩니다.
          en: The orders that node1 confirmed meanwhile are only on its own disk. node2 is promoted without knowing that its copy is out of date.
questions:
  - id: drbd-alone
    prepare: |
      node1# drbdadm primary r0
      split# node2
      wait# 30
    show: node1# drbdadm status
    ask:
      ko: 이 상태의 위험은 무엇입니까?
      en: What is the risk in this state?
    choices:
      - ko: 새로 쓰는 내용이 node1에만 기록됩니다.
        en: New writes exist only on node1.
      - ko: node1의 디스크가 고장 났습니다.
        en: node1's own disk has failed.
      - ko: 디스크가 UpToDate이므로 위험이 없습니다.
        en: There is none, because the disk is UpToDate.
    evidence:
      at: Connecting
      ko: node1이 상대를 기다리는 중이어서 아무것도 복제되지 않습니다.
      en: node1 is waiting for its peer, so nothing is being replicated.
