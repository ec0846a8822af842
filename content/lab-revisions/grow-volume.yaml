# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: 6f06b20314a72b44
  releases:
    - 1.1.0
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: grow-volume
    format: 12
    title:
      ko: 서비스 중에 볼륨 늘리기
      en: Grow a volume while it serves
    world: after-practice-san
    machines:
      - node1
      - node2
      - node3
      - node4
      - host
    goals:
      - id: lun
        text:
          ko: node4가 두 번째 LUN을 제공하며 재부팅해도 유지됩니다.
          en: node4 exports a second LUN, also after a reboot.
        checks:
          - holds: size(machines.node4.target.backstores.filter(b, b.exported && b.path != '')) >= 2
            otherwise:
              ko: 파일이나 디스크에 저장되는 두 번째 LUN이 없습니다.
              en: There is no second LUN that is stored in a file or on a disk.
          - holds: size(machines.node4.target.backstores.filter(b, b.exported && b.path != '' && b.gib > 1.8)) >= 2
            otherwise:
              ko: 두 번째 LUN이 2 GiB보다 작습니다.
              en: The second LUN is smaller than 2 GiB.
          - holds: machines.node4.target.acls.exists(n, machines.node4.target.acls[n] >= 2) || machines.exists(n, size(machines[n].initiator.disks) >= 2)
            otherwise:
              ko: 노드가 로그인한 타깃이 두 번째 LUN을 노드에 제공하지 않습니다.
              en: No target that the nodes are logged in to offers them the second LUN.
          - holds: machines.node4.target.saved
            otherwise:
              ko: 타깃의 설정이 저장되지 않았습니다.
              en: The target's configuration is not saved.
      - id: space
        text:
          ko: /var/www/html의 파일 시스템이 1 GiB 이상 커졌습니다.
          en: The file system on /var/www/html has grown by at least 1 GiB.
        checks:
          - probe:
              machine: runs(fs)
              run: test $(df -m /var/www/html | awk 'END {print $2}') -gt 3000
            otherwise:
              ko: 파일 시스템이 아직 너무 작습니다.
              en: The file system is still too small.
      - id: takeover
        text:
          ko: 어느 노드든 커진 볼륨을 넘겨받을 수 있습니다.
          en: Every node can take over the larger volume.
        settling: "!idle"
        checks:
          - probe:
              machine: runs(fs)
              run: test $(df -m /var/www/html | awk 'END {print $2}') -gt 3000
            otherwise:
              ko: 파일 시스템이 아직 너무 작습니다.
              en: The file system is still too small.
          - each:
              - node1
              - node2
              - node3
            takesOver:
              resource: web
              on: $node
      - id: online
        text:
          ko: 웹 사이트가 한 번도 멈추지 않습니다.
          en: The website never stops.
        neverStops: website
      - id: data
        text:
          ko: 카탈로그와 페이지를 보존합니다.
          en: The catalogue and the page are kept.
        succeeds: runs(fs)# test -s /var/www/html/catalogue.tar
        keeps:
          - /var/www/html
    promises:
      - id: power
        weight: 2
        served: 192.168.90.200
        keepsWrites: 192.168.90.200
        under:
          - power-off
      - id: blackout
        served: 192.168.90.200
        keepsGoals:
          - space
          - data
        under:
          - restart
  files:
    before.sh: |
      # No spare LUN remains, and the storage server is not an initiator itself.
      node4# iscsiadm -m node --logout; iscsiadm -m node -o delete
      node1-3# for disk in sdc sdd; do echo 1 > /sys/block/$disk/device/delete; done
      node4# for disk in sdc sdd; do targetcli backstores/fileio delete $disk; rm /var/lib/iscsi_disks/$disk.img; done; targetcli saveconfig
      node1# fallocate -l 1900M /var/www/html/catalogue.tar; sync
- revision: 3e1bfd85f3ad0263
  releases:
    - 1.0.0
  changes:
    lab/format: 11
    lab/goals/lun/checks/1..3: []
    lab/goals/data/succeeds: runs(fs)# test $(stat -c %s /var/www/html/catalogue.tar) -eq $((1900 * 1024 * 1024)) && grep 'shared disk' /var/www/html/index.html
    lab/goals/data/keeps: null
    lab/goals/data/guard: true
- revision: 87c6ffa10b1fa377
  releases:
    - 0.13.0
  changes:
    lab/format: 10
