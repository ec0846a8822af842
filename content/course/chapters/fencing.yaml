after: ha-rebuild
text:
  - ko: |
      펜싱의 목적은 연락이 끊긴 노드가 공유 데이터를 망가뜨리지 못하게 하는 것입니다. 그래서 클러스터는 펜스 장치의 보고를 받은 뒤에 그 노드의 리소스를 복구합니다.
    en: |
      The purpose of fencing is to keep a lost node from damaging shared data. The cluster therefore waits for the report of a fence device before it recovers that node's resources.
  - figure: fence-first
  - ko: |
      전원을 끊는 것은 펜싱의 한 방법일 뿐입니다. 노드의 전원을 제어할 수 없더라도 SCSI 디스크를 공유한다면 디스크가 그 노드의 쓰기를 거부하게 할 수 있습니다.

      ### SCSI 예약

      `fence_scsi` 에이전트는 영구 예약(persistent reservation) 기능을 이용합니다. 각 노드가 디스크에 키를 등록하고, 디스크는 키가 등록된 노드의 쓰기만 받습니다. 노드를 펜싱할 때는 다른 노드가 그 노드의 키를 지웁니다. 스토리지가 강제하는 것이므로 펜싱되는 노드의 협조는 필요 없습니다.

      따라서 노드는 클러스터에 합류할 때마다 리소스를 시작하기 전에 키를 등록해야 합니다. 이 단계를 **언펜싱**(unfencing)이라고 합니다.
    en: |
      Cutting the power is only one way to fence. If you can't control the nodes' power but they share a SCSI disk, there is another: make the disk refuse the node's writes.

      ### SCSI reservations

      The agent `fence_scsi` uses a feature called persistent reservations. Each node registers a key with the disk, and the disk accepts writes only from nodes with a registered key. To fence a node, another node removes its key. The storage enforces this, so the fenced node needn't cooperate.

      A node therefore has to register its key whenever it joins the cluster, before it starts any resource. This step is called **unfencing**.
  - figure: keys
  - ko: |
      ### 장치 만들기

      `devices`에는 데이터가 있는 공유 디스크를 모두 적어야 하며, 모든 노드에서 똑같은 WWN 경로를 씁니다. `meta provides=unfencing`은 Pacemaker가 키를 등록하게 합니다. 이 에이전트는 접근을 끊고 허용하는 것만 할 수 있어서 `pcmk_reboot_action=off`를 명시하기도 합니다. 실제 클러스터에서는 처음부터 `key_value=hash`도 지정합니다. 키를 노드 목록의 순서 대신 노드 이름에서 만들므로, 클러스터를 다시 시작하지 않고도 노드를 제거할 수 있습니다. 실제 서버에서는 아래의 `ls`가 서버 자체의 디스크까지 고르므로 공유 디스크를 직접 적습니다.
    en: |
      ### Create the device

      `devices` must list every shared disk that holds data. Use the WWN paths, which are the same on all nodes. `meta provides=unfencing` tells Pacemaker to register the keys. This agent can only turn access off and on, so some configurations also set `pcmk_reboot_action=off` explicitly. On a real cluster, also set `key_value=hash` from the start. Keys then come from the nodes' names instead of their order, so you can remove a node without restarting the cluster. The `ls` below would also pick a real server's own disks, so there name the shared ones by hand.
  - type: |
      node1-4# dnf --enablerepo=highavailability -y install fence-agents-scsi
      node4# pcs stonith create scsi-shooter fence_scsi pcmk_host_list="$(echo node{1..4}.example.com)" devices=$(ls /dev/disk/by-id/wwn-* | paste -sd,) meta provides=unfencing --wait
  - show: node4# sg_persist -n -k /dev/sdb
    notes:
      - at: registered
        ko: 네 노드 모두 언펜싱되어 키를 하나씩 등록했습니다.
        en: All four nodes have been unfenced, and each has registered a key.
  - ko: |
      ### 펜싱과 복귀

      node2를 펜싱해 장치를 시험합니다.
    en: |
      ### Fence a node and bring it back

      Test the device by fencing node2.
  - type: |
      node4# pcs stonith fence node2.example.com
  - show: node4# sg_persist -n -k /dev/sdb
    notes:
      - at: registered
        ko: node2의 키가 사라졌습니다.
        en: node2's key is gone.
  - ko: |
      전원 펜싱과 달리 노드가 재부팅되지는 않습니다. 가상 IP를 계속 가지고 있거나 메모리에 오래된 데이터가 남아 있을 수 있으므로 직접 재부팅합니다. 다시 합류하면 언펜싱되어 키를 되찾습니다.
    en: |
      Unlike power fencing, this doesn't reboot the node. It may still hold a virtual IP or have stale data in memory. Reboot it yourself. When it rejoins, it is unfenced and gets its key back.
  - type: |
      host# virsh reset node2
      node4# sleep 60; pcs status; sg_persist -n -k /dev/sdb
  - ko: |
      ### 스토리지 펜싱과 전원 펜싱 중 무엇을 쓸까

      스토리지 펜싱은 지정한 디스크만 보호합니다. 펜싱된 노드도 네트워크에서는 계속 응답할 수 있으므로 공유하는 상태가 그 디스크뿐인 서비스에 알맞습니다. 스토리지가 영구 예약을 지원해야 한다는 조건도 있습니다. 대신 별도의 하드웨어나 암호가 필요 없고, 노드의 전원이 완전히 나가 BMC까지 꺼진 경우에도 동작합니다.

      전원 펜싱은 노드가 하던 일을 모두 멈추고, 재부팅으로 문제가 해결되는 경우도 많습니다. 고를 수 있다면 전원 펜싱을 권합니다.
    en: |
      ### Storage fencing or power fencing?

      Storage fencing protects only the listed disks. A fenced node can still answer on the network, so it suits services whose only shared state is on those disks. It also requires storage that supports persistent reservations. In return, it needs no extra hardware or passwords, and it works even when a node has lost all power, which would take its BMC down too.

      Power fencing stops everything that the node does, and the reboot often repairs it. Prefer it when you have the choice.
mistakes:
  ko: |
    - **`provides=unfencing`을 빠뜨리는 것.** 리소스가 시작되기 전에 키가 등록되도록 명시하십시오.
    - **`devices`에서 디스크를 빠뜨리는 것.** 펜싱된 노드도 그 디스크에는 쓸 수 있습니다.
    - **펜싱된 노드가 저절로 돌아오기를 기다리는 것.** `fence_scsi`는 노드를 재부팅하지 않으므로, 워치독에 맡겨 두지 않았다면 직접 재부팅합니다.
  en: |
    - **Omitting `provides=unfencing`.** State it, so that keys are registered before any resource starts.
    - **Leaving a disk out of `devices`.** A fenced node can still write to that disk.
    - **Waiting for the fenced node to return by itself.** `fence_scsi` doesn't reboot it. Unless you have set up a watchdog for that, it is your job.
summary:
  ko: |
    - `fence_scsi`는 노드의 전원이 아니라 디스크 접근을 끊습니다.
    - 언펜싱은 노드가 합류할 때 키를 등록하는 단계입니다.
    - 다른 펜싱과 마찬가지로 성공한 뒤에야 복구가 시작됩니다.
  en: |
    - `fence_scsi` removes a node's access to the disks, not its power.
    - Unfencing registers the node's key when it joins.
    - As with any fencing, recovery starts only after it has succeeded.
explainers:
  - id: fence-first
    title: {ko: 복구보다 펜싱이 먼저, en: Fencing comes before recovery}
    after: web
    story:
      ko: 노드가 정말로 꺼졌을 때도 그런지 확인해 봅니다. web을 실행 중인 node1의 전원이 나갑니다. 다음 후보는 node2입니다. 전원을 제어하는 펜스 장치의 설정을 바꾸어 보십시오. 여기서 장치의 타임아웃은 5초입니다.
      en: Does that hold even if the node really is off? node1 runs web and loses power; the second choice is node2. Change the settings of the fence device that controls its power. Its timeout here is five seconds.
    knob: {ko: 펜스 장치, en: Fence device}
    stops:
      - {value: password=centos, label: {ko: 정상, en: Working}}
      - {value: password=wrong, label: {ko: 틀린 암호, en: Wrong password}}
      - {value: "pcmk_host_list=node2,node3", label: {ko: node1 누락, en: node1 unlisted}}
    draws: [fencing, lanes]
    prepare: |
      node1# pcs stonith update kvm pcmk_reboot_timeout=5s
      node1# pcs stonith update kvm {{knob}}
    play: |
      host# virsh destroy node1
      wait# 40
    question:
      ko: web은 어디에서 실행됩니까?
      en: Where does web run?
    gauge: {kind: runs, resource: web, nodes: 3}
    settings:
      - value: password=centos
        gives: node2
        because:
          ko: 순서에 주목하십시오. 펜싱이 확인된 뒤에야 web이 시작됩니다.
          en: "Note the sequence: web starts only after fencing has been confirmed."
      - value: password=wrong
        gives: ""
        because:
          ko: node1은 꺼졌지만 클러스터는 확인할 수 없습니다. 데이터를 위험에 빠뜨리는 대신 기다립니다.
          en: node1 is off, but the cluster can't confirm it. It waits rather than risk the data.
      - value: pcmk_host_list=node2,node3
        gives: ""
        because:
          ko: 장치는 정상이지만 node1을 담당하지 않습니다. 펜싱하지 못하면 복구도 없습니다.
          en: The device works, but isn't configured for node1. Without fencing there is no recovery.
  - id: keys
    title: {ko: 예약 키, en: Reservation keys}
    after: fencing
    story:
      ko: 네 노드가 모두 키를 등록했습니다. 노드 하나를 클러스터에서 뺀 뒤 node2가 디스크에 직접 쓰게 해 보십시오. 이 `dd` 명령은 디스크의 첫 블록을 지우므로 데이터가 있는 디스크에서는 절대 실행하면 안 됩니다.
      en: Four nodes have registered their keys. Take one out of the cluster, and then let node2 write directly to the disk. This `dd` command erases the disk's first block, so never try it on a disk that holds data.
    knob: {ko: 먼저 할 일, en: First}
    stops:
      - {value: pcs stonith fence node2.example.com, label: {ko: node2 펜싱, en: Fence node2}}
      - {value: pcs stonith fence node3.example.com, label: {ko: node3 펜싱, en: Fence node3}}
      - {value: pcs cluster stop node2.example.com, label: {ko: node2 중지, en: Stop node2}}
    draws: [storage]
    play: |
      node1# {{knob}}
      wait# 10
      node2# dd if=/dev/zero of=/dev/sdb bs=4k count=1 oflag=direct status=none
    question:
      ko: node2가 쓸 수 있습니까?
      en: Can node2 write?
    gauge: {kind: works}
    settings:
      - value: pcs stonith fence node2.example.com
        gives: no
        shows: Invalid exchange
        because:
          ko: node2는 켜져 있지만 키가 없어 디스크가 쓰기를 거부합니다.
          en: node2 is still running, but the disk refuses writes without its key.
      - value: pcs stonith fence node3.example.com
        gives: yes
        because:
          ko: node3의 키만 삭제되었습니다.
          en: Only node3's key was removed.
      - value: pcs cluster stop node2.example.com
        gives: yes
        because:
          ko: 정상적으로 떠난 노드는 펜싱되지 않으므로 키가 그대로 남습니다.
          en: A node that leaves cleanly isn't fenced, and keeps its key.
questions:
  - id: fencing-refused
    after: fencing
    prepare: |
      node1# pcs stonith fence node2.example.com
    show: node2# dd if=/dev/zero of=/dev/sdb bs=4k count=1 oflag=direct 2>&1 | head -1; sg_persist -n -k /dev/sdb
    ask:
      ko: 4노드 클러스터의 node2입니다. 쓰기에 실패하는 이유는 무엇입니까?
      en: This is node2 of a four-node cluster. Why can't it write?
    choices:
      - ko: 펜싱되어 키가 삭제되었습니다.
        en: It has been fenced, and its key was removed.
      - ko: 스토리지 서버와의 iSCSI 세션이 끊겼습니다.
        en: It has lost its iSCSI session with the storage server.
      - ko: 디스크가 가득 찼습니다.
        en: The disk is full.
    evidence:
      at: registered
      ko: 디스크가 응답하므로 세션은 살아 있습니다. 그런데 노드는 넷인데 키는 셋뿐입니다.
      en: The disk answers, so the session is up. But there are only three keys for four nodes.
  - id: fencing-unlisted
    after: fencing
    prepare: |
      node4# pcs stonith delete scsi-shooter; for d in /dev/sd[bcd]; do sg_persist -n -o -I -S 1 $d; sg_persist -n -o -C -K 1 $d; done
      node4# pcs stonith create scsi fence_scsi pcmk_host_list="$(echo node{1..4}.example.com)" devices=/dev/disk/by-id/wwn-$(lsblk -dno WWN /dev/sdb) meta provides=unfencing --wait
    show: node1# for d in sdb sdc; do echo $d; sg_persist -n -k /dev/$d | head -1; done
    ask:
      ko: 두 디스크 모두에 데이터가 있습니다. fence_scsi로 노드를 펜싱하면 어떻게 됩니까?
      en: Both disks hold data. What is the effect of fencing a node with fence_scsi?
    choices:
      - ko: 그 노드가 sdc에는 계속 쓸 수 있습니다.
        en: The node can still write to sdc.
      - ko: 그 노드가 두 디스크 모두에 쓸 수 없습니다.
        en: The node can write to neither disk.
      - ko: sdc에 키가 없어서 펜싱이 실패합니다.
        en: Fencing fails, because sdc has no keys.
    evidence:
      at: NO registered
      ko: sdc는 `devices`에 없어서 키도 예약도 없습니다. 펜싱은 성공하지만 이 디스크를 보호하지 못합니다.
      en: sdc is not in `devices`, so it has no keys and no reservation. Fencing succeeds, but does not protect it.
  - id: fencing-test
    after: fencing
    task:
      ko: 펜스 장치를 시험합니다. node3.example.com을 펜싱하십시오.
      en: "Test the fence device: fence node3.example.com."
    machine: node4
    check: |
      node4# sg_persist -n -k /dev/sdb | grep '3 registered' && pcs stonith history | grep node3
    solution: pcs stonith fence node3.example.com
    wrong: pcs cluster stop node3.example.com
    because:
      ko: node3의 키가 디스크에서 지워졌습니다. 정상적으로 중지한 노드는 키를 그대로 가지고 있습니다.
      en: node3's key is gone from the disk. A node that is stopped cleanly keeps its key.
