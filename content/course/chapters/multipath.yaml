after: portals
text:
  - ko: |
      스토리지로 가는 연결이 하나뿐이면 케이블, 스위치, 네트워크 인터페이스 중 하나만 고장 나도 노드가 데이터에 접근하지 못합니다. Corosync가 다른 네트워크를 쓴다면 노드는 클러스터에 남아 있는데 서비스만 멈춥니다. 해결책은 같은 디스크로 가는 독립된 경로를 하나 더 두는 것입니다.

      ### 경로는 둘, 디스크는 하나

      iSCSI 타깃은 포털이라고 부르는 여러 주소에서 접속을 받을 수 있습니다. 포털 두 곳으로 로그인한 노드에는 LUN 하나가 서로 다른 장치 이름으로 두 번 보입니다. **멀티패스**(multipath)는 디스크가 보고하는 식별자인 WWID로 중복을 알아내 `/dev/mapper`의 장치 하나로 묶습니다. 한 경로가 끊기면 다른 경로로 I/O를 보내므로 서비스는 잠깐 멈출 뿐입니다.
    en: |
      With one connection to the storage, a single cable, switch or network interface can cut a node off from its data. If Corosync uses another network, the node stays in the cluster, but its services hang. The remedy is a second, independent path to the same disks.

      ### Two paths, one disk

      An iSCSI target can listen on several addresses, called portals. A node that logs in through two of them sees every LUN twice, under different device names. **Multipath** recognizes the duplicates by their WWID, the identifier that each disk reports, and combines them into one device in `/dev/mapper`. When a path fails, it sends the I/O over the other, and the service sees only a pause.
  - diagram:
      ko: sdb와 sdc는 같은 LUN으로 가는 두 경로입니다. 묶인 장치만 사용해야 합니다.
      en: sdb and sdc are two paths to the same LUN. Use only the combined device.
    rows:
      - - {id: m, text: /dev/mapper/data, tone: good}
      - - {id: a, text: {ko: "sdb\n첫 번째 네트워크", en: "sdb\nfirst network"}}
        - {id: b, text: {ko: "sdc\n두 번째 네트워크", en: "sdc\nsecond network"}}
      - - {id: l, text: {ko: 타깃의 LUN 하나, en: One LUN on the target}, tone: accent}
    links:
      - {from: m, to: a}
      - {from: m, to: b}
      - {from: a, to: l}
      - {from: b, to: l}
  - ko: |
      ### 구성

      여기서는 node4가 LUN 하나를 포털 두 곳으로 제공합니다. 어느 쪽으로 검색해도 두 포털이 모두 나오며 `--login`은 찾은 곳에 모두 로그인합니다. 이 작업은 모든 노드에서 해야 합니다.
    en: |
      ### Set it up

      Here node4 offers one LUN through two portals. Discovery through either returns both, and `--login` logs in to everything that it finds. Do all of this on every node.
  - type: |
      node1# dnf -y install iscsi-initiator-utils device-mapper-multipath; echo InitiatorName=iqn.2023-02.com.example:node1.init > /etc/iscsi/initiatorname.iscsi
      node1# iscsiadm -m discovery -t sendtargets -p 192.168.90.140 --login
  - show: node1# for d in sdb sdc; do /usr/lib/udev/scsi_id -g -u /dev/$d; done
    notes:
      - at: ^3
        ko: 두 장치가 같은 WWID를 보고하므로 같은 디스크입니다.
        en: Both devices report this WWID, so they are the same disk.
  - ko: |
      `mpathconf --enable`은 `/etc/multipath.conf`를 만듭니다. 이 파일은 `user_friendly_names`를 켜는데, 그러면 노드마다 발견한 순서대로 mpatha, mpathb 같은 이름을 붙이므로 노드에 따라 이름이 다를 수 있습니다. 그러므로 디스크마다 별칭을 정하고 모든 노드에서 같은 파일을 씁니다.
    en: |
      `mpathconf --enable` creates `/etc/multipath.conf`. That file turns on `user_friendly_names`, with which each node names its devices mpatha, mpathb and so on, in the order in which it finds them, so the names can differ between nodes. Give each disk an alias instead, and use the same file on all nodes.
  - type: |
      node1# mpathconf --enable
      node1# cat >> /etc/multipath.conf <<END
      multipaths {
        multipath {
          wwid $(/usr/lib/udev/scsi_id -g -u /dev/sdb)
          alias data
        }
      }
      END
      node1# systemctl enable --now multipathd; sleep 3
  - show: node1# multipath -ll
    notes:
      - at: ^data
        ko: 별칭과 WWID입니다. 볼륨 그룹은 `/dev/mapper/data`에 만듭니다.
        en: The alias and the WWID. Create volume groups on `/dev/mapper/data`.
      - at: status=active
        ko: 지금 I/O가 지나가는 경로입니다.
        en: This path carries the I/O now.
      - at: sdc
        ko: 두 번째 경로가 대기 중입니다. 끊긴 경로는 `failed faulty`로 표시됩니다.
        en: The second path is ready. A broken path reads `failed faulty`.
  - ko: |
      나중에 파일을 고치면 `systemctl reload multipathd`를 실행합니다. 멀티패스는 클러스터 리소스가 아니라 각 노드의 서비스입니다.
    en: |
      After a later change to the file, run `systemctl reload multipathd`. Multipath is a service of each node, not a cluster resource.
  - ko: |
      ### 모든 경로가 끊기면

      경로 전환에는 몇 초가 걸리고 그동안 I/O는 대기하므로 리소스의 타임아웃은 그보다 길어야 합니다. 남은 경로가 없을 때의 동작은 `no_path_retry` 설정이 정합니다. `fail`은 곧바로 오류를 돌려주고, 숫자는 그 횟수만큼 재시도하며, `queue`는 무한정 기다립니다. 클러스터에서 무한정 기다리는 것은 대개 좋지 않습니다. 마운트를 해제할 수 없으므로 리소스를 중지하려 하면 타임아웃되고 노드가 펜싱됩니다.
    en: |
      ### When every path fails

      Switching paths takes a few seconds, during which I/O waits. Resource timeouts must be longer than that. If no path is left, the setting `no_path_retry` decides what happens: `fail` returns errors at once, a number limits the retries, and `queue` waits indefinitely. In a cluster, indefinite waiting is usually wrong. The file system can't be unmounted then, so a stop times out and the node is fenced.
  - figure: paths
  - ko: |
      ### 이미 사용 중인 디스크

      멀티패스는 마운트되었거나 파티션이 사용 중인 디스크를 가져오지 못합니다. 서비스를 다른 노드로 옮긴 뒤 `multipath`를 실행합니다. 디스크 전체에 LVM 볼륨이 있으면 장치는 만들어지지만, 활성 볼륨은 여전히 경로 하나를 쓰고 LVM은 볼륨 그룹을 찾지 못합니다. 노드마다 `lvmdevices --update`를 실행하고, 활성 볼륨에는 `lvchange --refresh`를 실행합니다. 이 과정은 HA-LVM 장의 실습에서 해 봅니다.
    en: |
      ### A disk that is already in use

      Multipath can't take a disk that is mounted, or has a partition in use. Move the service to another node, and run `multipath`. With LVM on the whole disk it makes its device, but an active volume stays on one path, and LVM loses sight of the group. Run `lvmdevices --update` on each node, and `lvchange --refresh` on the active volume. A lab of the chapter on HA-LVM practises this.
mistakes:
  ko: |
    - **`/dev/sdb`를 직접 쓰는 것.** 멀티패스가 그 경로를 쓰고 있으면 사용 중이라며 마운트가 거부되고, 아니면 이중화되지 않습니다.
    - **두 경로를 같은 스위치에 연결하는 것.** 그 스위치는 여전히 단일 장애점입니다.
    - **경로를 감시하지 않는 것.** 경로 하나가 끊겨도 서비스는 멀쩡하므로 나머지마저 끊길 때까지 방치됩니다.
  en: |
    - **Using `/dev/sdb` directly.** While multipath holds that path, a mount is refused as busy. Otherwise it works, but without redundancy.
    - **Running both paths through one switch.** That switch is still a single point of failure.
    - **Not monitoring the paths.** A failed path causes no outage, so it stays broken until the second one fails.
summary:
  ko: |
    - 멀티패스는 한 디스크로 가는 여러 경로를 묶어 경로 장애를 감춥니다.
    - WWID마다 별칭을 주면 모든 노드에서 같은 이름을 쓸 수 있습니다.
  en: |
    - Multipath combines several paths to one disk, and hides the failure of a path.
    - An alias for each WWID gives the disk the same name on every node.
explainers:
  - id: paths
    title: {ko: 경로가 끊길 때, en: Losing a path}
    after: portals
    story:
      ko: node1이 멀티패스 장치를 마운트했습니다. 타깃의 네트워크 인터페이스를 끊은 뒤 node1이 파일을 쓰고 최대 30초 동안 기다립니다.
      en: node1 has mounted the multipath device. Disconnect the target's network interfaces. node1 then writes a file, and waits up to 30 seconds.
    knob: {ko: 끊을 인터페이스, en: Disconnect}
    stops:
      - {value: eth0, label: eth0}
      - {value: eth1, label: eth1}
      - {value: eth0 eth1, label: {ko: 둘 다, en: both}}
    prepare: |
      node1# dnf -y install iscsi-initiator-utils device-mapper-multipath; echo InitiatorName=iqn.2023-02.com.example:node1.init > /etc/iscsi/initiatorname.iscsi
      node1# iscsiadm -m discovery -t sendtargets -p 192.168.90.140 --login
      node1# mpathconf --enable --with_multipathd y; sleep 3
      node1# mkfs.xfs -q /dev/mapper/mpatha; mount /dev/mapper/mpatha /mnt
    draws: [storage]
    play: |
      node4# nmcli device disconnect {{knob}}
      wait# 2
      node1# timeout -s KILL 30 dd if=/dev/zero of=/mnt/file bs=4k count=1 conv=fsync status=none
    question:
      ko: 쓰기가 끝납니까?
      en: Does the write finish?
    gauge: {kind: works}
    settings:
      - value: eth1
        gives: yes
        because:
          ko: 예비 경로가 끊겼을 뿐이므로 쓰기는 기다리지도 않습니다.
          en: That path was only the spare, so the write doesn't even wait.
      - value: eth0 eth1
        gives: no
        because:
          ko: 남은 경로가 없습니다. I/O가 얼마나 대기할지는 `no_path_retry` 설정이 정합니다.
          en: No path is left. The setting `no_path_retry` decides how long I/O waits.
      - value: eth0
        gives: yes
        because:
          ko: 세션이 타임아웃될 때까지 I/O가 대기한 뒤 다른 경로로 이어집니다.
          en: I/O waits until the session times out, and then goes on over the other path.
questions:
  - id: multipath-twice
    prepare: |
      node1# dnf -y install iscsi-initiator-utils; echo InitiatorName=iqn.2023-02.com.example:node1.init > /etc/iscsi/initiatorname.iscsi; iscsiadm -m discovery -t sendtargets -p 192.168.90.140 --login
    show: node1# lsblk -d -o NAME,SIZE,WWN /dev/sdb /dev/sdc
    ask:
      ko: sdb와 sdc는 무엇입니까?
      en: What are sdb and sdc?
    choices:
      - ko: 같은 디스크로 가는 두 경로
        en: Two paths to the same disk.
      - ko: 서로 미러링하는 디스크 두 개
        en: Two disks that mirror each other.
      - ko: 크기가 같은 별개의 디스크 두 개
        en: Two independent disks of the same size.
    evidence:
      at: ^sdc
      ko: WWN이 같습니다. sdc에 쓰면 sdb도 바뀝니다.
      en: The WWN is the same. Writing to sdc changes sdb.
