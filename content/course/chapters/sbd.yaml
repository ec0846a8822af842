after: sbd-pair
text:
  - ko: |
      SBD는 노드가 스스로 리셋하게 하는 펜싱입니다. 전원 장치와 달리 리셋되었다는 응답이 없으므로, 다른 노드는 정해진 시간을 기다린 뒤 그렇다고 간주합니다. 따라서 SBD는 워치독과 타임아웃이 올바를 때만 안전합니다.

      ### 공유 디스크를 쓰는 SBD

      작은 공유 디스크에 노드마다 슬롯이 하나씩 있습니다. `fence_sbd` 에이전트가 대상의 슬롯에 메시지를 쓰면 그 노드의 `sbd` 데몬이 이를 읽고 리셋합니다. 노드가 멈춰서 읽지 못하면 워치독이 리셋합니다. 리셋이 쿼럼에 의존하지 않으므로 2노드에서도 쓸 수 있지만, 펜스 레이스를 막을 지연은 필요합니다.
    en: |
      SBD fences a node by making it reset itself. Unlike a power device, it gives no confirmation: the other nodes wait for a set time, and then assume that the reset has happened. SBD is therefore only as safe as its watchdog and its timeouts.

      ### SBD with a shared disk

      A small shared disk has a slot for each node. The agent `fence_sbd` writes a message into the target's slot, and that node's `sbd` daemon reads it and resets. If the node hangs and can't read it, the watchdog resets it. The reset doesn't depend on quorum, so it suits two nodes, but they still need a delay against the fence race.
  - diagram:
      ko: 메시지는 끊어진 네트워크가 아니라 디스크를 거쳐 전달됩니다.
      en: The message travels through the disk, not through the failed network.
    rows:
      - - {id: a, text: "node1\nfence_sbd", tone: good}
        - {id: b, text: {ko: "node2\nsbd와 워치독", en: "node2\nsbd and watchdog"}, tone: bad}
      - - {id: d, text: {ko: "공유 디스크\n노드마다 슬롯 하나", en: "Shared disk\none slot per node"}, tone: accent}
    links:
      - {from: a, to: b, style: cut, text: {ko: 응답 없음, en: no answer}}
      - {from: a, to: d, text: {ko: 1. 메시지 쓰기, en: 1. writes}}
      - {from: d, to: b, text: {ko: 2. 읽고 리셋, en: '2. reads, resets'}}
  - ko: |
      워치독은 `sbd`가 1초마다 갱신하는 타이머입니다. 하드웨어 워치독은 운영체제와 따로 동작하므로 `sbd`나 커널이 멈춰도 계속 줄어들고, 0이 되면 머신을 리셋합니다.
    en: |
      The watchdog is a timer that `sbd` restarts every second. A hardware watchdog is independent of the operating system, so it keeps running down when `sbd` or the kernel hangs, and resets the machine at zero.
  - figure: watchdog
  - ko: |
      실제 타이머는 마지막 갱신부터 줄어들고 있으므로, 실제 노드는 그림보다 최대 1초 일찍 리셋됩니다.

      `device setup`은 디스크의 앞부분을 덮어쓰고, `--force`를 붙이면 묻지도 않습니다. 빈 디스크가 맞는지 `lsblk -f`로 먼저 확인하십시오. pcs는 워치독을 열어서 검사하는데 드라이버에 `nowayout`이 설정된 머신은 이때 리셋되므로, 실제 서비스는 먼저 다른 곳으로 옮기십시오.
    en: |
      A real timer has been running down since its last restart, so a real node resets up to a second earlier than here.

      `device setup` overwrites the start of the disk, and with `--force` it doesn't ask. Check with `lsblk -f` first that you have named an empty one. pcs opens the watchdog to check it, which resets a machine whose driver has `nowayout` set, so move real services away first.
  - type: |
      node1# pcs stonith sbd device setup device=/dev/vdc --force; pcs stonith sbd enable device=/dev/vdc SBD_DELAY_START=yes
      node1# pcs cluster stop --all; pcs cluster start --all --wait=120
      node1# pcs stonith create disk fence_sbd devices=/dev/vdc pcmk_delay_base='node1:5s;node2:0s'
  - show: node2# sbd -d /dev/vdc dump
    notes:
      - at: Header version
        ko: node1이 쓴 헤더를 node2가 읽었으므로 두 노드가 같은 디스크를 보고 있습니다.
        en: node2 reads the header that node1 wrote, so the disk really is shared.
      - at: \(watchdog\)
        ko: 멈춘 노드가 리셋될 때까지의 시간(초)입니다.
        en: The seconds until a node that hangs is reset.
      - at: \(msgwait\)
        ko: 메시지를 쓴 노드가 성공을 보고하기 전에 기다리는 시간입니다. 워치독 타임아웃의 두 배로 잡습니다.
        en: How long the sender waits before it reports success. Keep it at twice the watchdog's timeout.
  - ko: |
      디스크를 잃은 노드는 클러스터가 정상인 동안 계속 동작합니다. 그래서 디스크가 단일 장애점이 되지는 않지만, 그동안에는 다음 장애를 견디지 못합니다. 디스크를 세 개 두면 그중 하나를 잃어도 펜싱할 수 있습니다.
    en: |
      A node that loses the disk keeps running while the cluster is healthy. The disk is therefore no single point of failure, but the cluster won't survive a second fault meanwhile. With three disks, fencing still works after the loss of one.
  - figure: sbd-disk
  - ko: |
      ### 디스크 없는 SBD와 쿼럼 장치

      디스크가 없으면 노드는 쿼럼을 잃었을 때 리셋하고, 나머지 노드는 `stonith-watchdog-timeout`만큼 기다립니다. 2노드에서 어느 노드의 장애든 견디려면 쿼럼 장치가 필요합니다. 노드는 장치의 표를 `sync_timeout`까지 기다릴 수 있으므로 타임아웃은 다음 순서로 길어져야 합니다.

      1. 쿼럼 장치의 `sync_timeout`: 기본값은 30초입니다.
      2. `SBD_WATCHDOG_TIMEOUT`: 기본값은 5초이므로 두 기본값은 함께 쓸 수 없습니다.
      3. `stonith-watchdog-timeout`: 보통 앞의 값의 두 배입니다.

      빨리 부팅하는 노드는 그 시간이 지나기 전에 돌아올 수 있고, 그러면 자신이 펜싱되었다는 통지를 받고 클러스터를 떠납니다. `SBD_DELAY_START`에 충분한 시간(초)을 지정해 그때까지 합류를 늦춥니다.

      ### 실제 머신에서는

      - **미러링되지 않는 디스크를 씁니다.** DRBD, MD, 스토리지 자체의 미러가 갈라지면 노드마다 다른 사본을 읽어 메시지를 놓칩니다.
      - **`/dev/disk/by-id` 아래의 이름을 씁니다.** `/dev/vdc`는 재부팅한 뒤에 다른 디스크를 가리킬 수 있습니다.
      - **워치독을 시험합니다.** sbd를 켜기 전에 한 노드씩 `pcs stonith sbd watchdog test`를 실행합니다. 그 노드가 종료 절차 없이 리셋되어야 정상이므로, 먼저 그 노드의 클러스터를 중지하십시오. `softdog`은 감시 대상인 커널 안에서 동작하므로 하드웨어 워치독이 없을 때만 씁니다.
      - **타임아웃을 스토리지에 맞춥니다.** iSCSI나 멀티패스에서는 워치독 타임아웃이 경로 장애를 감지하는 시간보다 길어야 합니다. 그만큼 `msgwait`도 늘어나므로 `stonith-timeout`은 그보다 넉넉히 길게 잡습니다. 그렇지 않으면 펜싱이 끝나기 전에 실패로 처리됩니다.
      - **systemd가 기다리게 합니다.** `SBD_DELAY_START`가 유닛의 `TimeoutStartSec`(기본값 90초)을 넘으면 sbd가 실패하고 Pacemaker도 시작되지 않습니다.

      예를 들어 `msgwait`과 시작 지연이 120초라면 다음과 같이 설정합니다.
    en: |
      ### Diskless SBD with a quorum device

      Without a disk, a node resets when it loses quorum, and the others wait for `stonith-watchdog-timeout`. Two nodes need a quorum device to survive the loss of either. A node may wait for the device's vote as long as `sync_timeout`, so each of these timeouts must be longer than the one before:

      1. The quorum device's `sync_timeout`, 30 seconds by default.
      2. `SBD_WATCHDOG_TIMEOUT`, 5 seconds by default. The two defaults don't work together.
      3. `stonith-watchdog-timeout`, usually twice the previous one.

      A node that boots quickly can be back before that time is up. It is then told that it has been fenced, and leaves the cluster. Give `SBD_DELAY_START` enough seconds to keep it away until then.

      ### On real machines

      - **Use a disk that isn't mirrored,** by DRBD, MD or the array. If a mirror splits, each node reads its own copy, and misses the message.
      - **Use its name under `/dev/disk/by-id`.** After a reboot, `/dev/vdc` may be another disk.
      - **Test the watchdog.** Before you enable sbd, run `pcs stonith sbd watchdog test` on one node at a time. It must reset the node without a shutdown, so stop the cluster there first. `softdog` runs in the kernel that it watches, so use it only if there is no hardware watchdog.
      - **Fit the timeouts to the storage.** On iSCSI or multipath, the watchdog's timeout must outlast the detection of a failed path. `msgwait` grows with it, so keep `stonith-timeout` well above that, or fencing times out before it is done.
      - **Let systemd wait.** If `SBD_DELAY_START` exceeds the unit's `TimeoutStartSec`, 90 seconds by default, sbd fails and Pacemaker doesn't start.

      For example, if `msgwait` and the start delay are 120 seconds:
  - type: |
      node1# pcs property set stonith-timeout=180
      node1-2# mkdir -p /etc/systemd/system/sbd.service.d; printf '[Service]\nTimeoutStartSec=180\n' > /etc/systemd/system/sbd.service.d/timeout.conf; systemctl daemon-reload
mistakes:
  ko: |
    - **이름만 같은 로컬 디스크를 지정하기.** 그 디스크에는 상대 노드의 슬롯이 없어 메시지를 쓸 수 없으므로 펜싱이 실패합니다.
    - **클러스터를 다시 시작하지 않기.** sbd는 시작할 때만 설정을 읽습니다.
  en: |
    - **Giving each node a local disk of the same name.** That disk has no slot for the other node, so no message can be written, and fencing fails.
    - **Not restarting the cluster.** sbd reads its settings only when it starts.
summary:
  ko: |
    - 디스크가 있으면 메시지로, 없으면 쿼럼으로 리셋할 노드를 정합니다.
    - 클러스터는 워치독의 타임아웃보다 오래 기다린 뒤에 노드가 펜싱되었다고 판단해야 합니다.
  en: |
    - With a disk, a message decides which node resets. Without one, quorum does.
    - The cluster must wait longer than the watchdog's timeout before it counts a node as fenced.
explainers:
  - id: sbd-disk
    title: {ko: SBD 디스크를 잃으면, en: Losing the SBD disk}
    after: sbd-disk
    story:
      ko: 두 노드가 공유 디스크 vdc로 서로를 펜싱합니다. 사이트는 node1에서 실행 중입니다.
      en: Two nodes fence each other through the shared disk vdc. node1 runs the site.
    knob: {ko: 잃는 것, en: Lost}
    stops:
      - {value: "virsh destroy node1", label: "node1"}
      - {value: "virsh detach-disk node2 vdc", label: {ko: "node2의 디스크", en: "node2’s disk"}}
      - {value: "virsh detach-disk node2 vdc; virsh destroy node1", label: {ko: "둘 다", en: "both"}}
    draws: [watchdog, lanes]
    play: |
      host# {{knob}}
      wait# 30
    question:
      ko: 마지막에 사이트는 어디에서 실행됩니까?
      en: Where does the site run afterwards?
    gauge: {kind: runs, resource: website, nodes: 2}
    settings:
      - value: virsh destroy node1
        gives: node2
        because:
          ko: node2가 메시지를 쓰고 msgwait만큼 기다린 뒤 이어받았습니다. node1이 메시지를 읽을 필요는 없습니다.
          en: node2 wrote the message, waited for msgwait and took over. node1 needn't read it.
      - value: virsh detach-disk node2 vdc
        gives: node1
        because:
          ko: 클러스터가 정상이므로 sbd는 디스크 없이도 워치독을 계속 갱신했습니다.
          en: The cluster was healthy, so sbd kept feeding the watchdog without the disk.
      - value: virsh detach-disk node2 vdc; virsh destroy node1
        gives: ""
        because:
          ko: 디스크와 상대를 모두 잃은 node2는 자신이 펜싱 대상인지 알 수 없어서 스스로 리셋했습니다.
          en: With neither the disk nor its peer, node2 couldn't tell whether it was being fenced, and reset itself.
  - id: watchdog
    title: {ko: 워치독, en: The watchdog}
    after: sbd-disk
    story:
      ko: 워치독의 타임아웃은 5초입니다. node1의 sbd가 잠시 멈춰 워치독을 갱신하지 못합니다. node1이 얼마나 버티는지 찾아보십시오.
      en: Each node's watchdog has a timeout of five seconds. sbd on node1 hangs for a while, and can't restart it. Find out how long a hang node1 survives.
    knob: {ko: 멈추는 시간, en: Hang}
    control: slider
    stops:
      - {value: "1", label: {ko: 1초, en: 1 s}}
      - {value: "2", label: {ko: 2초, en: 2 s}}
      - {value: "3", label: {ko: 3초, en: 3 s}}
      - {value: "4", label: {ko: 4초, en: 4 s}}
      - {value: "4.5", label: {ko: 4.5초, en: 4.5 s}}
      - {value: "4.9", label: {ko: 4.9초, en: 4.9 s}}
      - {value: "5.1", label: {ko: 5.1초, en: 5.1 s}}
      - {value: "5.5", label: {ko: 5.5초, en: 5.5 s}}
      - {value: "6", label: {ko: 6초, en: 6 s}}
      - {value: "8", label: {ko: 8초, en: 8 s}}
      - {value: "10", label: {ko: 10초, en: 10 s}}
    draws: [watchdog, lanes]
    play: |
      wait# 1
      node1# pkill -STOP sbd; sleep {{knob}}; pkill -CONT sbd
      wait# 22
    question:
      ko: 마지막에 사이트는 어디에서 실행됩니까?
      en: Where does the site run afterwards?
    gauge: {kind: runs, resource: website, nodes: 2}
    settings:
      - value: "3"
        gives: node1
        because:
          ko: 타이머가 끝나기 전에 sbd가 다시 갱신했으므로 아무 일도 일어나지 않습니다.
          en: sbd restarts the timer before it has run down, so nothing happens.
      - value: "10"
        gives: node2
        because:
          ko: 타임아웃을 얼마나 넘겨 멈추든 리셋되는 시점은 같습니다. 다른 노드가 정해진 시간만 기다리면 되는 이유입니다.
          en: However far a hang exceeds the timeout, the reset comes at the same moment. That is why the other node need only wait for a set time.
      - value: "6"
        gives: node2
        because:
          ko: 워치독이 node1을 리셋합니다. node2는 그 사실을 알 수 없으므로 메시지를 쓰고 msgwait만큼 기다린 뒤에 넘겨받습니다.
          en: The watchdog resets node1. node2 can't know that, so it writes its message and waits for msgwait before it takes over.
questions:
  - id: sbd-timeouts
    after: practice-qdevice
    prepare: |
      node1-2# dnf -y --enablerepo=highavailability install sbd
      node1# pcs stonith sbd enable
    show: node1# pcs stonith sbd config; pcs quorum config
    ask:
      ko: 다시 시작한 뒤로 클러스터가 올라오지 않습니다. 원인은 무엇입니까?
      en: With these settings, the cluster doesn't come up after its restart. Why?
    choices:
      - ko: 워치독 타임아웃이 쿼럼 장치의 기본 sync_timeout보다 짧습니다.
        en: The watchdog's timeout is shorter than the quorum device's default sync_timeout.
      - ko: 2노드 클러스터의 SBD에는 항상 공유 디스크가 필요합니다.
        en: In a two-node cluster, SBD always needs a shared disk.
      - ko: SBD는 ffsplit 알고리즘과 함께 쓸 수 없습니다.
        en: SBD can't be used with the algorithm ffsplit.
    evidence:
      at: SBD_WATCHDOG_TIMEOUT
      ko: 쿼럼 장치에 sync_timeout이 없으므로 30초가 적용됩니다. 이 값을 그보다 늘리거나 sync_timeout을 줄여야 합니다.
      en: The quorum device sets no sync_timeout, so that is 30 seconds. Raise this value above it, or lower sync_timeout.
  - id: sbd-header
    task:
      ko: /dev/vdc를 SBD 디스크로 초기화하십시오. 워치독 타임아웃은 15초로, msgwait은 그에 맞게 설정합니다.
      en: Initialize /dev/vdc as an SBD disk, with a watchdog timeout of 15 seconds and a msgwait that suits it.
    machine: node1
    solution: pcs stonith sbd device setup device=/dev/vdc watchdog-timeout=15 msgwait-timeout=30 --force
    wrong: pcs stonith sbd device setup device=/dev/vdc watchdog-timeout=15 --force
    check: |
      node2# sbd -d /dev/vdc dump | awk '/watchdog/ {w = $NF} /msgwait/ {m = $NF} END {exit !(w == 15 && m >= 30)}'
    because:
      ko: msgwait이 워치독 타임아웃의 두 배 이상이므로, 멈춘 노드는 펜싱 성공이 보고되기 전에 리셋됩니다.
      en: msgwait is at least twice the watchdog's timeout, so a node that hangs is reset before its fencing is reported.
