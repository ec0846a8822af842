# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: 86d0b127efd5307e
  releases:
    - 1.1.0
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: replace-array
    format: 12
    title:
      ko: 서비스 중에 스토리지 교체하기
      en: Replace the array under a running service
    world: after-practice-san
    machines:
      - node1
      - node2
      - node3
      - node4
      - host
    goals:
      - id: connect
        text:
          ko: 두 노드가 새 스토리지의 LUN을 봅니다.
          en: Both nodes see the new array's LUN.
        checks:
          - each:
              - node1
              - node2
            probe:
              machine: $node
              run: ls /dev/disk/by-path/*:new-lun-*
            otherwise:
              ko: $node에 새 스토리지의 디스크가 없습니다.
              en: $node has no disk of the new array.
      - id: move
        text:
          ko: 볼륨 그룹이 새 LUN에만 있고 두 노드 모두 사용할 수 있습니다.
          en: The volume group lies on the new LUN alone, and both nodes can use it.
        settling: "!idle"
        checks:
          - probe:
              machine: runs(fs)
              run: |
                disks=$(vgs --noheadings -o pv_name data) || exit
                for disk in $disks; do lsblk -sno MODEL $disk | grep -qw new || exit; done
            otherwise:
              ko: 볼륨 그룹에 새 LUN이 아닌 디스크가 남아 있습니다.
              en: The volume group still has a disk other than the new LUN.
          - each:
              - node1
              - node2
            takesOver:
              resource: web
              on: $node
      - id: forget
        text:
          ko: 어느 노드도 예전 스토리지를 찾지 않습니다.
          en: No node looks for the old array any more.
        checks:
          - probe:
              machine: runs(fs)
              run: |
                disks=$(vgs --noheadings -o pv_name data) || exit
                for disk in $disks; do lsblk -sno MODEL $disk | grep -qw new || exit; done
            otherwise:
              ko: 볼륨 그룹에 새 LUN이 아닌 디스크가 남아 있습니다.
              en: The volume group still has a disk other than the new LUN.
          - each:
              - node1
              - node2
            probe:
              machine: $node
              run: |
                iscsiadm -m session | grep -F -e :blocks -e 192.168.90.140: && exit 1
                ! iscsiadm -m node -T iqn.2023-02.com.example:blocks -o show | grep -E 'startup = (automatic|onboot)'
            otherwise:
              ko: $node에 예전 스토리지의 세션이나 부팅할 때 로그인하는 노드 레코드가 남아 있습니다.
              en: $node still has a session with the old array, or a node record that logs in to it at boot.
          - each:
              - node1
              - node2
            probe:
              machine: $node
              run: "! pvs 2>&1 | grep 'last seen on'"
            otherwise:
              ko: $node의 LVM이 없어진 디스크를 계속 찾습니다.
              en: LVM on $node still looks for a disk that is gone.
      - id: online
        text:
          ko: 웹 사이트가 한 번도 멈추지 않습니다.
          en: The website never stops.
        neverStops: website
      - id: data
        guard: true
        text:
          ko: 웹 사이트의 페이지를 보존합니다.
          en: The website keeps its page.
        succeeds:
          - host# curl -fsSm 3 http://192.168.90.200/ | grep 'shared disk'
          - runs(fs)# dd if=/dev/data/www of=/dev/null count=1 iflag=direct
        keeps:
          - /var/www/html
    promises:
      - id: power
        weight: 2
        served: 192.168.90.200
        keepsWrites: 192.168.90.200
        succeeds: host# curl -fsSm 3 http://192.168.90.200/ | grep 'shared disk'
        under:
          - power-off
      - id: blackout
        served: 192.168.90.200
        keepsGoals:
          - connect
          - forget
          - data
        under:
          - restart
  files:
    before.sh: |
      # node3 leaves the cluster to become the new array.
      node1# pcs constraint remove location-kvm-node3-100; pcs cluster node remove node3
      node1# pcs stonith update kvm pcmk_host_list=node1,node2 pcmk_delay_base='node1:5s;node2:0s'
      node3-4# iscsiadm -m node --logout; iscsiadm -m node -o delete
      node3# dnf -y install targetcli; systemctl enable --now target; firewall-cmd --permanent --add-service=iscsi-target; firewall-cmd --reload
      node3# mkdir /var/lib/iscsi_disks; targetcli backstores/fileio create new /var/lib/iscsi_disks/new.img 3G; targetcli iscsi/ create iqn.2023-02.com.example:new
      node3# targetcli iscsi/iqn.2023-02.com.example:new/tpg1/luns create /backstores/fileio/new
      node3# for node in node1 node2; do targetcli iscsi/iqn.2023-02.com.example:new/tpg1/acls create iqn.2023-02.com.example:$node.init; done; targetcli saveconfig
      # Only the website's LUN remains on the old array, so that the listings are short.
      node1-2# for disk in sdc sdd; do echo 1 > /sys/block/$disk/device/delete; done
      node4# targetcli backstores/fileio delete sdc; targetcli backstores/fileio delete sdd; targetcli saveconfig
- revision: adc7313dafd95545
  releases:
    - 1.0.0
  changes:
    lab/format: 11
    lab/goals/forget/checks/1..2:
      - each:
          - node1
          - node2
        probe:
          machine: $node
          run: "! { iscsiadm -m session; iscsiadm -m node; } | grep -F -e :blocks -e 192.168.90.140:"
        otherwise:
          ko: $node에 예전 스토리지의 세션이나 노드 레코드가 남아 있습니다.
          en: $node still has a session or a node record for the old array.
    lab/goals/data/keeps: null
- revision: fb6f25b92d3b4df0
  releases:
    - 0.13.0
  changes:
    lab/format: 10
