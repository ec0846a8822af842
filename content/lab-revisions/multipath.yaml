# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: 268680adc73f6f92
  releases:
    - 1.3.0
    - 1.4.0
  lab:
    id: multipath
    format: 12
    title:
      ko: 디스크로 가는 두 번째 경로
      en: A second path to the disk
    world: after-practice-san
    machines:
      - node1
      - node2
      - node3
    goals:
      - id: sessions
        text:
          ko: 모든 노드가 두 네트워크로 타깃에 로그인되어 있습니다.
          en: Every node is logged in to the target over both networks.
        checks:
          - each:
              - node1
              - node2
              - node3
            probe:
              machine: $node
              run: iscsiadm -m session | grep -F 192.168.90.140 && iscsiadm -m session | grep -F 192.168.100.140
            otherwise:
              ko: $node에는 두 포털 중 하나의 세션이 없습니다.
              en: $node lacks a session with one of the two portals.
      - id: daemon
        text:
          ko: 모든 노드에서 multipathd가 실행되고 부팅할 때도 시작됩니다.
          en: multipathd runs on every node, and starts at boot.
        checks:
          - each:
              - node1
              - node2
              - node3
            holds: machines.$node.units.multipathd.active && machines.$node.units.multipathd.enabled
            otherwise:
              ko: $node의 multipathd가 실행 중이 아니거나 부팅할 때 시작되지 않습니다.
              en: On $node, multipathd is not running or not enabled.
      - id: unprotected
        level: extended
        weight: 0
        text:
          ko: "node1이 웹 사이트를 제공하는 동안 모든 노드에서 multipathd를 시작합니다. 여전히 경로 하나에 의존하는 노드는 어느 것입니까? (none: 없음)"
          en: multipathd is started everywhere while node1 serves the website. Which node still depends on one path?
        choices:
          - node1
          - node2
          - node3
          - none
        checks:
          - answer: "'node1'"
            otherwise:
              ko: 노드마다 lsblk의 출력을 비교합니다.
              en: Compare the output of lsblk on the nodes.
      - id: volume
        text:
          ko: 모든 노드가 멀티패스 장치에서 웹 사이트를 제공할 수 있습니다.
          en: Every node can serve the website from the multipath device.
        settling: "!idle"
        checks:
          - each:
              - node1
              - node2
              - node3
            probe:
              machine: $node
              run: pvs --foreign --noheadings -o pv_name,vg_name
              shows: /dev/mapper/\S+ +data\b
            otherwise:
              ko: $node의 LVM은 멀티패스 장치에서 볼륨 그룹 data를 찾지 못합니다.
              en: LVM on $node does not find the volume group data on a multipath device.
          - each:
              - node1
              - node2
              - node3
            probe:
              machine: $node
              run: "! pvs 2>&1 | grep -F 'Device mismatch'"
            otherwise:
              ko: $node의 활성 볼륨은 여전히 경로 하나를 씁니다.
              en: The active volume on $node still uses one path.
          - running: Filesystem directory=/var/www/html
          - servedAt:
              address: http://192.168.90.200/
              from: host
              shows: Served from the shared disk
          - takesOver:
              resource: apache
              on: all
    promises:
      - id: internal
        weight: 3
        served: 192.168.90.200
        keepsWrites: 192.168.90.200
        staysUp:
          - node1
          - node2
          - node3
        under:
          - storage-path
        within: 40
      - id: restart
        weight: 0
        keepsGoals:
          - sessions
          - volume
        under:
          - restart
  files:
    before.sh: |
      # Only the website's LUN remains, so that the listings are short.
      node1-4# for disk in sdc sdd; do echo 1 > /sys/block/$disk/device/delete; done
      node4# targetcli backstores/fileio delete sdc; targetcli backstores/fileio delete sdd; targetcli saveconfig
      # A second network to the storage server, which no session uses yet.
      host# for n in node1 node2 node3 node4; do virsh attach-interface $n network storage --model virtio --live --config; done
      node1-4# nmcli con add type ethernet ifname eth2 con-name storage ipv4.method manual ipv4.addresses 192.168.100.1$(hostname -s | cut -c5)0/24
- revision: b2abfd325f0b3b24
  releases:
    - 1.1.0
    - 1.2.0
  changes:
    lab/goals/volume/checks/1..2: []
- revision: 65b07d3dd9b230f7
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: 6f33abea4f0947c9
  releases:
    - 0.13.0
  changes:
    lab/format: 10
- revision: 5df4337901950321
  releases:
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/promises: null
    lab/exam:
      - id: internal
        title:
          ko: 스토리지 서버의 eth1 케이블이 뽑힙니다.
          en: The cable of the storage server's eth1 is pulled.
        weight: 1
        do:
          - unplug: node4 eth1
        expect:
          - within: 30
            probe:
              machine: runs(Filesystem)
              run: dd if=/dev/zero of=/var/www/html/upload count=1 oflag=direct
              limit: 10
            text:
              ko: 디스크에 계속 쓸 수 있습니다.
              en: The disk still takes writes.
          - within: 30
            takesOver:
              resource: apache
              on: all
            text:
              ko: 모든 노드가 남은 경로로 웹 사이트를 제공할 수 있습니다.
              en: Every node can serve the website over the remaining path.
      - id: reboot-internal
        title:
          ko: 모든 노드를 재부팅한 뒤 같은 케이블이 뽑힙니다.
          en: All nodes reboot, and then the same cable is pulled.
        weight: 1
        do:
          - reset: node1
          - reset: node2
          - reset: node3
          - wait: 120
          - unplug: node4 eth1
        expect:
          - within: 30
            probe:
              machine: runs(Filesystem)
              run: dd if=/dev/zero of=/var/www/html/upload count=1 oflag=direct
              limit: 10
            text:
              ko: 디스크에 계속 쓸 수 있습니다.
              en: The disk still takes writes.
          - within: 30
            takesOver:
              resource: apache
              on: all
            text:
              ko: 모든 노드가 남은 경로로 웹 사이트를 제공할 수 있습니다.
              en: Every node can serve the website over the remaining path.
      - id: reboot-storage
        title:
          ko: 모든 노드를 재부팅한 뒤 스토리지 서버의 eth2 케이블이 뽑힙니다.
          en: All nodes reboot, and then the cable of the storage server's eth2 is pulled.
        weight: 1
        do:
          - reset: node1
          - reset: node2
          - reset: node3
          - wait: 120
          - unplug: node4 eth2
        expect:
          - within: 30
            probe:
              machine: runs(Filesystem)
              run: dd if=/dev/zero of=/var/www/html/upload count=1 oflag=direct
              limit: 10
            text:
              ko: 디스크에 계속 쓸 수 있습니다.
              en: The disk still takes writes.
          - within: 30
            takesOver:
              resource: apache
              on: all
            text:
              ko: 모든 노드가 남은 경로로 웹 사이트를 제공할 수 있습니다.
              en: Every node can serve the website over the remaining path.
