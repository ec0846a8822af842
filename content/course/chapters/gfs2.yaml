after: fencing
text:
  - ko: |
      HA-LVM은 파일 시스템을 한 번에 한 노드에만 줍니다. 그런데 모든 노드가 같은 파일을 동시에 써야 하는 **액티브/액티브**(active/active) 서비스도 있습니다. XFS는 각 노드가 다른 노드와 상관없이 디스크를 캐시하고 고치므로 이렇게 쓸 수 없습니다.

      ### 클러스터 전체의 잠금을 쓰는 파일 시스템

      **GFS2**는 여러 노드가 함께 마운트하도록 설계된 파일 시스템입니다. 노드는 무언가를 읽거나 고치기 전에 **DLM**(Distributed Lock Manager)에서 잠금을 얻습니다. 다른 노드가 그 잠금을 쓰기용으로 가지고 있으면 그 노드가 변경 내용을 디스크에 먼저 기록합니다. lvmlockd도 같은 방식으로 DLM을 이용해 LVM의 메타데이터를 보호합니다.

      노드에 장애가 나면 그 노드가 쓰기를 멈추었다는 것이 확실해질 때까지 잠금을 풀 수 없습니다. 그래서 새 잠금이 필요한 노드는 모두 펜싱이 성공할 때까지 기다립니다. 펜싱 없이는 GFS2를 안전하게 쓸 수 없습니다.
    en: |
      HA-LVM gives a file system to one node at a time. Some services need the same files on all nodes at once, in an **active/active** design. XFS can't do that, because each node would cache and change the disk without regard for the others.

      ### A file system with cluster-wide locks

      **GFS2** is a file system designed to be mounted by many nodes. Before a node reads or changes anything, it takes a lock from the **DLM** (Distributed Lock Manager). If another node holds that lock for writing, it first writes out its changes. lvmlockd uses the DLM in the same way to protect LVM's metadata.

      When a node fails, its locks can't be released until it is certain that the node has stopped writing. Until fencing succeeds, every node that needs a new lock therefore waits. GFS2 can't be used safely without fencing.
  - ko: |
      ### 같은 계층을 함께 쓰기

      디스크를 물리 볼륨으로 만들고, 볼륨 그룹으로 묶고, 논리 볼륨을 할당하는 것은 같습니다. 달라지는 것은 각 계층을 누가 쓸 수 있느냐입니다.

      | 계층 | HA-LVM | GFS2 |
      |---|---|---|
      | 물리 볼륨 | 모든 노드에 보임 | 모든 노드에 보임 |
      | 볼륨 그룹 | 소유자가 하나 | 소유자 없음, 변경할 때 잠금 필요 |
      | 논리 볼륨 | 한 노드에서 활성 | 모든 노드에서 활성 |
      | 파일 시스템 | 한 노드에서 마운트 | 모든 노드에서 마운트, 파일에 접근할 때 잠금 필요 |

      주로 쓰는 잠금은 여러 노드가 함께 읽을 수 있는 **공유 잠금**과 한 노드만 쓸 수 있는 **배타 잠금**입니다. node1이 쓴 파일을 node2가 읽으려 한다고 합시다. DLM이 node1에 배타 잠금을 내놓으라고 요청하면 node1은 캐시에 있던 변경을 디스크에 기록한 뒤 잠금을 내놓습니다. 그제야 node2가 잠금을 얻어 디스크를 읽습니다. 노드 사이에는 잠금만 오가고 데이터는 디스크를 거칩니다.
    en: |
      ### The same layers, shared

      The disk is still a physical volume, pooled in a volume group, from which you allocate a logical volume. What changes is who may use each layer.

      | Layer | HA-LVM | GFS2 |
      |---|---|---|
      | Physical volume | seen by all nodes | seen by all nodes |
      | Volume group | has one owner | has no owner; changing it takes a lock |
      | Logical volume | active on one node | active on all |
      | File system | mounted on one node | mounted on all; using a file takes a lock |

      The two main kinds of lock are **shared**, so that many nodes can read, and **exclusive**, so that one can write. Say that node1 has written to a file, and node2 wants to read it. The DLM asks node1 to give up its exclusive lock. node1 writes its cached changes to the disk and does so. Only then does node2 get its lock and read the disk. Locks travel between the nodes, while the data goes through the disk.
  - diagram:
      ko: 클론으로 만든 그룹 두 개가 모든 노드에서 실행됩니다. 잠금 계층이 가장 먼저 시작되고 가장 늦게 중지됩니다.
      en: Two cloned groups run on every node. Locking starts first and stops last.
    rows:
      - - {id: a, text: "gfs2_locking-clone\n1. dlm, 2. lvmlockd", tone: accent}
      - - {id: b, text: "gfs2_vg-clone\n3. LVM-activate, 4. Filesystem", tone: accent}
      - - {id: x, text: {ko: "node1\n마운트됨", en: "node1\nmounted"}, tone: good}
        - {id: y, text: {ko: "node2\n마운트됨", en: "node2\nmounted"}, tone: good}
        - {id: z, text: {ko: "node3\n마운트됨", en: "node3\nmounted"}, tone: good}
    links:
      - {from: a, to: b, text: {ko: 순서와 코로케이션, en: order and colocation}}
      - {from: b, to: x}
      - {from: b, to: y}
      - {from: b, to: z}
  - ko: |
      ### 잠금 구성

      볼륨 그룹을 만들 때부터 잠금이 필요하므로 잠금을 먼저 구성합니다. 패키지를 설치하고 LVM이 lvmlockd를 쓰게 합니다. 패키지는 `resilientstorage` 저장소에 있습니다. CentOS Stream 10에는 이 저장소가 없으므로 GFS2를 쓰려면 배포판이 제공하는지 먼저 확인해야 합니다.
    en: |
      ### Set up locking

      Locking comes first, because even creating the volume group needs it. Install the packages, and tell LVM to use lvmlockd. They are in the repository `resilientstorage`. CentOS Stream 10 has no such repository, so check that your distribution offers GFS2 before you plan with it.
  - type: |
      node1-4# dnf -y --enablerepo=resilientstorage install gfs2-utils dlm lvm2-lockd; sed -i 's/^.*use_lvmlockd = .*/use_lvmlockd = 1/' /etc/lvm/lvm.conf
  - ko: |
      쿼럼이 없는 파티션은 잠금을 얻지 못해 마운트 해제조차 할 수 없습니다. `no-quorum-policy=freeze`는 중지를 시도하지 않고 기다리게 합니다.
    en: |
      A partition without quorum gets no locks, so it can't even unmount. `no-quorum-policy=freeze` makes it wait instead of trying.
  - type: |
      node1# pcs property set no-quorum-policy=freeze
  - ko: |
      `controld` 에이전트는 DLM 데몬을 실행합니다. lvmlockd와 그룹으로 묶고, 모든 노드에서 실행되도록 클론으로 만듭니다. 잠금 계층이 고장 난 노드는 다른 노드까지 멈추게 하므로 `on-fail=fence`로 펜싱합니다. `interleave=true`는 각 노드가 자기 인스턴스만 준비되면 다음 단계로 넘어가게 합니다.
    en: |
      The agent `controld` runs the DLM's daemon. Group it with lvmlockd, and clone the group so that every node runs a copy. `on-fail=fence` fences a node whose locking fails, since it would hold up all the others. `interleave=true` lets each node proceed as soon as its own instances are ready.
  - type: |
      node1# pcs resource create dlm ocf:pacemaker:controld op monitor interval=30s on-fail=fence --group gfs2_locking
      node1# pcs resource create lvmlockd lvmlockd op monitor interval=30s on-fail=fence --group gfs2_locking
      node1# pcs resource clone gfs2_locking meta interleave=true --wait
  - ko: |
      Red Hat은 Corosync 링크가 하나일 때만 DLM을 지원하므로 네트워크 이중화에는 본딩을 씁니다.

      ### 공유 볼륨 만들기

      한 노드에서 디스크 전체를 물리 볼륨으로 삼아 `--shared` 볼륨 그룹을 만듭니다. `--activate sy`는 새 논리 볼륨을 공유 잠금으로 활성화합니다. 기본값인 배타 잠금으로는 다른 노드가 쓸 수 없습니다. `vgcreate` 명령은 디스크를 덮어쓰므로, 의도한 디스크이고 비어 있는지 모든 노드에서 `lsblk -o +WWN,FSTYPE` 결과로 먼저 확인하십시오.
    en: |
      Red Hat supports the DLM only with a single Corosync link, so use a bond for a redundant network.

      ### Build the shared volume

      On one node, create a `--shared` volume group. `vgcreate` makes the whole disk a physical volume on the way. `--activate sy` activates the new logical volume with a shared lock. The default, an exclusive one, would keep the other nodes out. `vgcreate` overwrites the disk, so check with `lsblk -o +WWN,FSTYPE` on all nodes that it is the one you mean, and unused.
  - type: |
      node1# vgcreate --shared vg_gfs2 /dev/sdd
      node1# lvcreate --activate sy -l 100%FREE -n lv_gfs2 vg_gfs2
  - show: node1# vgs -o pv_name,vg_name,lock_type,systemid
    notes:
      - at: vg_gfs2
        ko: 이 볼륨 그룹은 DLM으로 잠그며 시스템 ID가 없습니다.
        en: The group is locked through the DLM, and has no system ID.
  - ko: |
      DLM은 볼륨 그룹과 파일 시스템마다 **잠금 공간**(lockspace)을 따로 둡니다. 다른 노드에서는 디스크를 LVM의 장치 목록에 추가하고 이 볼륨 그룹의 잠금 공간에 참여합니다.
    en: |
      The DLM keeps the locks of each volume group and each file system apart, in a **lockspace**. The other nodes add the disk to LVM's list of devices, and join the group's lockspace.
  - type: |
      node2-4# lvmdevices --adddev /dev/sdd; vgchange --lock-start vg_gfs2
  - question: gfs2-hang
  - ko: |
      ### 파일 시스템 만들기

      노드는 변경할 메타데이터를 **저널**(journal)에 먼저 적어 둡니다. 도중에 죽더라도 다른 노드가 마무리할 수 있게 하기 위해서입니다. 저널은 마운트하는 노드마다 하나씩 필요합니다.

      - `-j4`는 저널을 네 개 만듭니다. 나중에 `gfs2_jadd`에 마운트 지점을 주어 추가할 수 있으며, `-j 1`은 추가할 개수이고 `-J 8`은 크기(MB)입니다.
      - `-p lock_dlm`은 DLM의 잠금을 쓰게 합니다.
      - `-t`에는 클러스터 이름과 잠금 공간의 이름을 콜론으로 이어 적습니다. 이름이 다른 클러스터에서는 마운트 옵션 `locktable` 없이는 마운트할 수 없습니다.
      - `-O`는 볼륨에 데이터가 있어도 확인 질문을 생략합니다.
    en: |
      ### Create the file system

      A node notes the metadata that it is about to change in a **journal**, so that another can finish the job if it crashes. Each node that mounts the file system needs its own.

      - `-j4` creates four journals. `gfs2_jadd` can add more later, given the mount point: `-j 1` is the number to add, and `-J 8` their size in MB.
      - `-p lock_dlm` takes the locks from the DLM.
      - `-t` is the cluster's name, a colon and a name for the lockspace. A cluster of another name can mount it only with the option `locktable`.
      - `-O` skips the confirmation, even if the volume already holds data.
  - figure: journals
  - ko: |
      이 장의 클러스터는 노드가 넷이고 이름은 ha_cluster_lab입니다.
    en: |
      This chapter's cluster has four nodes, and is named ha_cluster_lab.
  - type: |
      node1# mkfs.gfs2 -O -j4 -p lock_dlm -t ha_cluster_lab:gfs2disk /dev/vg_gfs2/lv_gfs2
  - show: node1# tunegfs2 -l /dev/vg_gfs2/lv_gfs2 | grep -i ^lock
    notes:
      - at: gfs2disk
        ko: 디스크에 기록된 값입니다. 어느 노드에서도 마운트되지 않으면 이것부터 확인합니다.
        en: This is stored on the disk. Check it first when no node can mount the file system.
  - ko: |
      ### 모든 노드에 마운트

      리소스는 HA-LVM과 같지만 클론으로 만듭니다. 이번에는 LVM-activate가 소유자를 바꾸는 대신 공유 잠금을 얻습니다. 제약 조건 두 개로 잠금 서비스가 실행 중인 노드에서만, 그보다 나중에 시작하게 합니다.
    en: |
      ### Mount it on every node

      The resources are those of HA-LVM, but cloned. LVM-activate now takes a shared lock instead of changing an owner. Two constraints make it start after the lock services, and only where they run.
  - type: |
      node1# pcs resource create gfs2_lv LVM-activate vgname=vg_gfs2 lvname=lv_gfs2 activation_mode=shared vg_access_mode=lvmlockd --group gfs2_vg; pcs resource clone gfs2_vg meta interleave=true
      node1# pcs constraint order gfs2_locking-clone then gfs2_vg-clone; pcs constraint colocation add gfs2_vg-clone with gfs2_locking-clone
  - ko: |
      클론 그룹에 마운트를 추가합니다. 그런 다음 한 노드에서 쓰고 다른 노드에서 읽어 봅니다.
    en: |
      Add the mount to the cloned group. Then write on one node, and read on another.
  - type: |
      node1# pcs resource create gfs2_fs Filesystem device=/dev/vg_gfs2/lv_gfs2 directory=/gfs2-share fstype=gfs2 op monitor interval=10s on-fail=fence --group gfs2_vg --wait
      node1# echo hello > /gfs2-share/note
  - show: node3# cat /gfs2-share/note; dlm_tool ls gfs2disk
    notes:
      - at: hello
        ko: node1이 쓴 내용이 node3에서 바로 보입니다.
        en: node3 immediately sees what node1 wrote.
      - at: ^name
        ko: 파일 시스템마다 DLM에 잠금 공간이 하나씩 생깁니다.
        en: The file system has its own lockspace in the DLM.
      - at: ^members
        ko: 이 파일 시스템을 마운트한 노드의 ID입니다.
        en: The IDs of the nodes that have mounted it.
  - ko: |
      ### 노드에 장애가 나면

      멤버십이 바뀌는 즉시 DLM은 잠금 발급을 멈춥니다. 새 잠금이 필요한 프로세스는 `D` 상태로 기다리지만, 노드가 이미 잠금을 가진 파일은 계속 쓸 수 있습니다. 고립된 노드도 마찬가지여서 펜싱될 때까지 디스크에 계속 씁니다.

      장애 노드가 펜싱되면 남은 노드 중 하나가 그 노드의 저널을 재생해 끝나지 않은 변경을 마무리하거나 버립니다. 그 노드의 캐시에만 있던 내용은 사라집니다. 그런 다음 잠금이 풀리고 작업이 이어집니다. 애플리케이션은 잠시 멈추지만 파일 시스템을 옮길 필요는 없습니다.
    en: |
      ### What happens when a node fails

      The DLM stops granting locks as soon as the membership changes. A process that needs a new one waits in state `D`, but each node goes on using the files whose locks it holds. So does a node that is cut off: it writes to the disk until it is fenced.

      Once the failed node has been fenced, a survivor replays its journal, which completes or discards its unfinished changes. What was only in its cache is lost. Then its locks are released and work continues. Applications see a pause, but the file system doesn't have to move.
  - figure: locks
  - ko: |
      GFS2가 지켜 주는 것은 파일 시스템의 일관성이지 파일 내용의 일관성이 아닙니다. 여러 노드의 프로그램이 같은 파일에 쓴다면 여전히 파일 잠금으로 조율해야 합니다. 일반적인 데이터베이스를 한 데이터 디렉터리에서 두 개 실행할 수는 없습니다.
    en: |
      GFS2 keeps the file system consistent, but not the contents of your files. Programs on different nodes that write to the same file must still coordinate through file locks. An ordinary database can't be run twice on one data directory.
  - slides:
      ko: GFS2는 다른 파일 시스템 위에 얹는 계층이 아니라 독립된 파일 시스템입니다.
      en: GFS2 is a file system in its own right, not a layer on top of another one.
mistakes:
  ko: |
    - **저널을 모자라게 만드는 것.** 남는 노드는 마운트하지 못합니다. `gfs2_jadd`로 추가할 수 있습니다.
    - **한 노드씩만 써도 되는데 GFS2를 고르는 것.** 여러 노드가 같은 파일을 두고 경합하면 잠금 때문에 느려집니다. HA-LVM이 더 단순합니다.
  en: |
    - **Creating too few journals.** The extra nodes can't mount. `gfs2_jadd` adds more.
    - **Choosing GFS2 when one node at a time would do.** Locking is slow when nodes compete for the same files, and HA-LVM is simpler.
summary:
  ko: |
    - GFS2는 DLM의 조정을 받아 모든 노드가 한 파일 시스템을 마운트하게 합니다.
    - 동작하는 펜싱, `no-quorum-policy=freeze`, 노드당 저널 하나가 필요합니다.
  en: |
    - GFS2 lets all nodes mount one file system, coordinated by the DLM.
    - It needs working fencing, `no-quorum-policy=freeze`, and one journal per node.
explainers:
  - id: locks
    title: {ko: 죽은 노드의 잠금, en: The locks of a failed node}
    after: locking
    story:
      ko: 얼마나 오래 멈추는지는 펜스 장치에 달려 있습니다. node1이 파일을 쓴 뒤 전원이 나가고, node2가 같은 파일에 쓰면서 최대 30초를 기다립니다. 여기서 장치의 타임아웃은 5초입니다. 장치의 설정을 바꾸어 보십시오.
      en: How long the pause lasts is up to the fence device. node1 writes a file and loses power. node2 then writes to the same file, and waits up to 30 seconds. Change the settings of the device, whose timeout here is five seconds.
    knob: {ko: 펜스 장치, en: Fence device}
    stops:
      - {value: password=centos, label: {ko: 정상, en: Working}}
      - {value: password=wrong, label: {ko: 틀린 암호, en: Wrong password}}
      - {value: pcmk_delay_base=50s, label: {ko: "50초 지연", en: Delayed}}
    prepare: |
      node1# mkfs.gfs2 -O -j3 -p lock_dlm -t trio:data /dev/sdb
      node1-3# mount /dev/sdb /mnt
      node1# pcs stonith update kvm pcmk_reboot_timeout=5s
      node1# pcs stonith update kvm {{knob}}
    draws: [storage]
    play: |
      node1# echo one > /mnt/log
      host# virsh destroy node1
      wait# 9
      node2# dlm_tool ls
      node2# timeout -s KILL 30 sh -c 'echo two >> /mnt/log'
    question:
      ko: 쓰기가 제시간에 끝납니까?
      en: Does the write finish?
    gauge: {kind: works}
    settings:
      - value: password=centos
        gives: yes
        because:
          ko: 펜싱이 확인되면 node1의 저널을 재생하고 잠금을 풉니다.
          en: Once fencing is confirmed, node1's journal is replayed and its locks are released.
      - value: password=wrong
        gives: no
        shows: wait fencing
        because:
          ko: 펜싱이 실패하는 동안 node1의 잠금이 풀리지 않아, 그 잠금이 필요한 쓰기는 정상 노드에서도 멈춥니다.
          en: While fencing fails, node1's locks stay held, so a write that needs one hangs on a healthy node too.
      - value: pcmk_delay_base=50s
        gives: no
        shows: wait fencing
        because:
          ko: 펜싱이 지연되는 만큼 쓰기도 잠금을 기다립니다.
          en: The write waits for its lock for as long as fencing is delayed.
  - id: journals
    title: {ko: 저널과 잠금 테이블, en: Journals and the lock table}
    after: locking
    story:
      ko: trio라는 3노드 클러스터에서 옵션을 바꾸어 가며 파일 시스템을 만들어 보십시오. 그 뒤에 node1, node2, node3이 차례로 마운트합니다.
      en: Try these options in a three-node cluster named trio. After that, node1, node2 and node3 mount the file system in turn.
    knob: {ko: 옵션, en: Options}
    stops:
      - {value: "-j2 -t trio:data", label: "-j2 trio:data"}
      - {value: "-j3 -t trio:data", label: "-j3 trio:data"}
      - {value: "-j4 -t data:trio", label: "-j4 data:trio"}
    prepare: |
      node1# mkfs.gfs2 -O -p lock_dlm {{knob}} /dev/sdb
    play: |
      node1# mount /dev/sdb /mnt
      node2# mount /dev/sdb /mnt
      node3# mount /dev/sdb /mnt
    question:
      ko: node3이 마운트할 수 있습니까?
      en: Can node3 mount it?
    gauge: {kind: works}
    settings:
      - value: -j3 -t trio:data
        gives: yes
        because:
          ko: 노드마다 저널이 하나씩 있습니다.
          en: There is one journal for each node.
      - value: -j2 -t trio:data
        gives: no
        shows: Too many users
        because:
          ko: 저널 두 개가 모두 사용 중입니다. `gfs2_jadd`로 하나를 더할 수 있습니다.
          en: Both journals are in use. `gfs2_jadd` would add a third.
      - value: -j4 -t data:trio
        gives: no
        shows: Invalid request
        because:
          ko: 저널은 충분하지만 이름의 순서가 바뀌어 data라는 클러스터의 파일 시스템이 되었습니다.
          en: "There are enough journals, but the names are reversed: the file system belongs to a cluster named data."
questions:
  - id: gfs2-hang
    after: locking
    prepare: |
      node1# mkfs.gfs2 -O -j3 -p lock_dlm -t trio:data /dev/sdb; pcs stonith update kvm password=wrong
      node1-3# mount /dev/sdb /mnt
      host# virsh destroy node1
      wait# 12
    task:
      ko: 다른 클러스터에서 node1의 전원이 나간 뒤 어느 노드에서든 GFS2에 파일을 만들면 명령이 멈추고, `dlm_tool ls`에는 `wait fencing`이 나옵니다. 펜스 장치 `kvm`은 암호가 틀려 로그인하지 못합니다(올바른 암호는 `centos`). node1이 꺼진 것은 직접 확인했습니다. 쓰기가 재개되게 하십시오.
      en: In another cluster, node1 has lost power. Creating a file on GFS2 hangs on every node, and `dlm_tool ls` says `wait fencing`. The fence device `kvm` has a wrong password (it should be `centos`). You have checked that node1 is off. Get the writes going again.
    machine: node2
    solution: pcs stonith update kvm password=centos
    wrong: pcs resource cleanup dlm
    check: |
      wait# 150
      node2# grep -q ' /mnt gfs2 ' /proc/mounts
      node2# timeout -s KILL 30 sh -c 'echo two >> /mnt/log'
    because:
      ko: DLM은 node1의 펜싱이 확인될 때까지 잠금을 내주지 않습니다. 확인된 뒤에는 node2가 다시 쓸 수 있었습니다.
      en: The DLM grants no locks until node1 is known to be fenced. Once it was, node2 could write again.
