# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: db04b02e6a331bd7
  releases:
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: nfs-vdo
    format: 13
    enforcesLabels: false
    title:
      ko: 동영상 NFS 서비스
      en: NFS service for videos
    world: san
    machines:
      - node3
      - node4
      - node1
      - node2
    tolerated:
      - weakness: leftover-move
        on:
          - node3
    goals:
      - id: volume
        text:
          ko: 재부팅해도 유지되는 새 LUN 전체를 ha_lvm_vg_vdo의 ha_lvm_lv_vdo가 사용하고, 세 노드 모두에서 보입니다.
          en: ha_lvm_lv_vdo in ha_lvm_vg_vdo fills a new, permanent LUN, and all three nodes see it.
        checks:
          - holds: size(machines.node4.target.backstores.filter(b, b.exported)) >= 4
            otherwise:
              ko: node4에 새 LUN이 없습니다.
              en: node4 has no new LUN.
          - holds: size(machines.node4.target.backstores.filter(b, b.exported && b.gib >= 2.0)) >= 4
            otherwise:
              ko: 새 LUN이 2 GiB보다 작습니다.
              en: The new LUN is smaller than 2 GiB.
          - reviewed:
              - volatile-storage
          - holds: machines.node4.target.saved
            otherwise:
              ko: node4의 타깃 설정이 저장되어 있지 않습니다.
              en: The target configuration of node4 is not saved.
          - each:
              - node1
              - node2
              - node3
            holds: size(machines.$node.initiator.disks) >= 4
            otherwise:
              ko: $node에서 새 디스크가 보이지 않습니다.
              en: $node does not see the new disk.
          - each:
              - node3
              - node1
              - node2
            holds: has(lvm('$node').vgs.ha_lvm_vg_vdo)
            otherwise:
              ko: $node에서 ha_lvm_vg_vdo가 보이지 않습니다.
              en: $node does not see ha_lvm_vg_vdo.
          - holds: lvm('node3').vgs.ha_lvm_vg_vdo.pvs.all(pv, !pv.matches('^/dev/sd[b-d]'))
            otherwise:
              ko: ha_lvm_vg_vdo가 새 디스크에 있지 않습니다.
              en: ha_lvm_vg_vdo is not on the new disk.
          - holds: has(lvm('node3').vgs.ha_lvm_vg_vdo.lvs.ha_lvm_lv_vdo)
            otherwise:
              ko: ha_lvm_lv_vdo가 없습니다.
              en: ha_lvm_lv_vdo does not exist.
          - holds: lvm('node3').vgs.ha_lvm_vg_vdo.free == 0 && size(lvm('node3').vgs.ha_lvm_vg_vdo.lvs) == 1
            otherwise:
              ko: ha_lvm_lv_vdo가 디스크 전체를 사용하지 않습니다.
              en: ha_lvm_lv_vdo does not fill the disk.
      - id: group
        text:
          ko: vdo_group이 node3에서 공유 볼륨을 192.168.90.0/24에 내보내고, 어느 노드든 넘겨받을 수 있습니다.
          en: vdo_group exports the shared volume from node3 to 192.168.90.0/24, and any node can take over.
        settling: "!idle"
        checks:
          - each:
              - node1
              - node2
              - node3
            holds: "'nfs-utils' in machines.$node.packages"
            otherwise:
              ko: $node에 nfs-utils가 설치되어 있지 않습니다.
              en: nfs-utils is not installed on $node.
          - each:
              - node1
              - node2
              - node3
            admits:
              machine: $node
              from: 192.168.90.0/24
              port: 2049
          - each:
              - node1
              - node2
              - node3
            holds: "!machines.$node.units['nfs-server'].enabled"
            otherwise:
              ko: $node에서 부팅할 때 systemd가 nfs-server를 시작합니다.
              en: systemd starts nfs-server at boot on $node.
          - holds: lvm('node3').vgs.ha_lvm_vg_vdo.lvs.ha_lvm_lv_vdo.filesystem == 'xfs'
            otherwise:
              ko: 볼륨이 XFS로 포맷되어 있지 않습니다.
              en: The volume is not formatted with XFS.
          - running: LVM-activate vgname=ha_lvm_vg_vdo
          - running: Filesystem
          - running: nfsserver
          - running: exportfs
          - running: IPaddr2 ip=192.168.90.250
          - running: nfsnotify
          - holds: "['LVM-activate', 'Filesystem', 'nfsserver', 'exportfs', 'IPaddr2', 'nfsnotify'].all(agent, resources(agent).all(r, 'vdo_group' in r.parents))"
            otherwise:
              ko: 여섯 리소스가 모두 vdo_group에 있어야 합니다.
              en: All six resources must be in vdo_group.
          - startsBefore:
              - LVM-activate vgname=ha_lvm_vg_vdo
              - Filesystem
              - nfsserver
              - exportfs
              - IPaddr2 ip=192.168.90.250
              - nfsnotify
          - holds: resources('exportfs').all(r, inside(r.parameters.directory, resource('Filesystem').parameters.directory))
            otherwise:
              ko: 내보내는 디렉터리가 공유 볼륨에 있지 않습니다.
              en: The exported directory is not on the shared volume.
          - holds: size(resources('Filesystem directory=/nfs-vdo')) > 0 && size(resources('exportfs directory=/nfs-vdo/export')) > 0
            otherwise:
              ko: 볼륨을 /nfs-vdo에 마운트하고 /nfs-vdo/export를 내보내야 합니다.
              en: The volume must be mounted on /nfs-vdo, and /nfs-vdo/export must be exported.
          - exports:
              machine: runs(nfsserver)
              directory: /nfs-vdo/export
              to: 192.168.90.0/24
          - holds: resources('nfsserver').all(r, has(r.parameters.nfs_shared_infodir) && inside(r.parameters.nfs_shared_infodir, resource('Filesystem').parameters.directory))
            otherwise:
              ko: nfs_shared_infodir이 공유 볼륨에 있지 않습니다.
              en: nfs_shared_infodir is not on the shared volume.
          - holds: resources('nfsnotify').all(r, !has(r.parameters.source_host) || same(r.parameters.source_host, '192.168.90.250'))
            otherwise:
              ko: 클라이언트에 보내는 알림의 source_host가 가상 IP가 아닙니다.
              en: The source_host of the notifications is not the virtual IP.
          - holds: "['node1', 'node2'].all(n, preference('node3', 'vdo_group') > preference(n, 'vdo_group'))"
            otherwise:
              ko: vdo_group이 node3을 선호하지 않습니다.
              en: vdo_group does not prefer node3.
          - running:
              resource: vdo_group
              on: node3
          - holds: file('node3', '/proc/mounts').matches(r'/ha_lvm_vg_vdo[-/]ha_lvm_lv_vdo /nfs-vdo ')
            otherwise:
              ko: /nfs-vdo에 마운트된 장치가 ha_lvm_vg_vdo의 볼륨이 아닙니다.
              en: The device that is mounted on /nfs-vdo is not the volume in ha_lvm_vg_vdo.
          - each:
              - node1
              - node2
              - node3
            holds: "!cib('node1', \"//node_state[@uname='$node.example.com']//*[@rc-code='5' or starts-with(@name, 'fail-count-') and @value='INFINITY']\")"
            otherwise:
              ko: $node에 실패 기록이 남아 있어 서비스를 넘겨받을 수 없습니다.
              en: A recorded failure keeps $node from taking over.
          - each:
              - node1
              - node2
              - node3
            takesOver:
              resource: vdo_group
              on: $node
      - id: client
        text:
          ko: node4가 192.168.90.250 주소의 공유를 /mnt/vdo에 마운트하고 쓸 수 있습니다.
          en: node4 has mounted the export from 192.168.90.250 on /mnt/vdo, and can write to it.
        settling: "!idle"
        checks:
          - holds: file('node4', '/proc/mounts').matches(' /mnt/vdo nfs.*[ ,]addr=192.168.90.250')
            otherwise:
              ko: node4의 /mnt/vdo가 가상 IP로 마운트되어 있지 않습니다.
              en: /mnt/vdo on node4 is not mounted from the virtual IP.
          - probe:
              machine: node4
              run: touch /mnt/vdo/.probe && chown root /mnt/vdo/.probe
              limit: 100
            otherwise:
              ko: node4에서 /mnt/vdo에 root 권한으로 쓸 수 없습니다.
              en: node4 cannot write to /mnt/vdo with root's privileges.
      - id: fencing
        guard: true
        text:
          ko: 모든 노드를 계속 펜싱할 수 있습니다.
          en: Every node can still be fenced.
        checks:
          - fenceable: all
    exam:
      - id: standby
        title:
          ko: node4가 파일을 쓰는 동안 node3을 대기 상태로 바꿨다가 되돌립니다.
          en: node3 enters and leaves standby while node4 writes.
        weight: 1
        do:
          - run:
              machine: node4
              command: systemd-run bash -c 'for letter in {a..z}; do printf $letter; sleep 1; done > /mnt/vdo/exam'
          - run:
              machine: node1
              command: pcs node standby node3.example.com --wait=60
          - wait: 5
          - run:
              machine: node1
              command: pcs node unstandby node3.example.com
        expect:
          - within: 150
            holds: file('node4', '/mnt/vdo/exam') == 'abcdefghijklmnopqrstuvwxyz'
            text:
              ko: 쓰기가 이어지고 빠진 데이터가 없습니다.
              en: Writing resumes, and no data is lost.
          - within: 60
            running:
              resource: vdo_group
              on: node3
            text:
              ko: 그룹이 node3으로 돌아옵니다.
              en: The group fails back to node3.
      - id: reboot
        title:
          ko: node4가 쓰는 동안 node3을 재부팅합니다.
          en: node3 reboots while node4 writes.
        weight: 1
        do:
          - run:
              machine: node4
              command: systemd-run bash -c 'for letter in {a..z}; do printf $letter; sleep 1; done > /mnt/vdo/exam'
          - reboot: node3
        expect:
          - within: 150
            holds: file('node4', '/mnt/vdo/exam') == 'abcdefghijklmnopqrstuvwxyz'
            text:
              ko: 쓰기가 이어지고 빠진 데이터가 없습니다.
              en: Writing resumes, and no data is lost.
          - within: 150
            holds: size(machines.node3.cluster.online) == 3
            text:
              ko: node3이 스스로 다시 합류합니다.
              en: node3 rejoins on its own.
    promises:
      - id: power
        weight: 2
        served: vdo_group
        oneHolder: vdo_group
        keepsWrites: vdo_group
        under:
          - power-off
        within: 150
  files:
    before.sh: |
      # Three nodes with fencing and LVM's system IDs. node4 has the disks, and is the client.
      node3# ssh-keygen -q -N '' -f ~/.ssh/id_rsa; for n in node1 node2 node3; do ssh-keyscan $n >> ~/.ssh/known_hosts; sshpass -p centos ssh-copy-id $n; done
      node3# for n in node1 node2 node3; do ssh $n 'dnf install -y fence-agents-virsh; sed -i "s/^.*system_id_source = .*/system_id_source = \"uname\"/" /etc/lvm/lvm.conf'; done
      node3# pcs host auth -u hacluster -p centos node1.example.com node2.example.com node3.example.com
      node3# pcs cluster setup ha_cluster_lab node1.example.com node2.example.com node3.example.com --enable --start --wait=120
      node3# pcs stonith create kvm fence_virsh ip=192.168.122.1 username=root password=centos 'pcmk_host_map=node1.example.com:node1;node2.example.com:node2;node3.example.com:node3' --wait=30
      node4# dnf install -y nfs-utils
- revision: cd516cb75a33cf1f
  releases:
    - 1.1.0
  changes:
    lab/format: 12
    lab/goals/group/checks/1/admits/from: 192.168.90.1
    lab/goals/group/checks/2..2:
      - each:
          - node1
          - node2
          - node3
        admits:
          machine: $node
          from: 192.168.90.140
          port: 2049
      - each:
          - node1
          - node2
          - node3
        admits:
          machine: $node
          from: 192.168.90.254
          port: 2049
    lab/goals/group/checks/14..15:
      - holds: resources('exportfs').all(r, ['192.168.90.0/24', '192.168.90.*'].exists(clients, same(r.parameters.clientspec, clients)))
        otherwise:
          ko: 내보내는 대상이 192.168.90.0/24가 아닙니다.
          en: The clients of the export are not 192.168.90.0/24.
- revision: e2bbabd8ce89de6c
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: 4bbd5df6132c8351
  releases:
    - 0.13.0
  changes:
    lab/format: 10
- revision: 47d8ffddc328376d
  releases:
    - 0.11.0
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/goals/group/checks/1..4:
      - each:
          - node1
          - node2
          - node3
        holds: "['192.168.90.1', '192.168.90.140', '192.168.90.254'].all(client, allows('$node', client, 2049))"
        otherwise:
          ko: $node의 방화벽이 지금 또는 재부팅 뒤에 192.168.90.0/24의 NFS 클라이언트를 막습니다.
          en: The firewall of $node blocks NFS clients in 192.168.90.0/24, now or after a reboot.
    lab/exam/0..0:
      - id: power
        title:
          ko: node4가 파일을 쓰는 동안 node3의 전원이 꺼집니다.
          en: node3 loses power while node4 writes.
        weight: 1
        do:
          - run:
              machine: node3
              command: pcs cluster disable; sync
          - run:
              machine: node4
              command: systemd-run bash -c 'for letter in {a..z}; do printf $letter; sleep 1; done > /mnt/vdo/exam'
          - wait: 3
          - powerOff: node3
        expect:
          - within: 150
            holds: file('node4', '/mnt/vdo/exam') == 'abcdefghijklmnopqrstuvwxyz'
            text:
              ko: 쓰기가 이어지고 빠진 데이터가 없습니다.
              en: Writing resumes, and no data is lost.
    lab/exam/2..2:
      - id: move
        title:
          ko: 그룹을 각 노드로 옮깁니다.
          en: The group is moved to each node.
        weight: 1
        expect:
          - survives:
              - move
            text:
              ko: 그룹이 모든 노드에서 시작합니다.
              en: It starts on every node.
    lab/promises: null
- revision: a0c740d03d653fdc
  releases:
    - 0.10.0
  changes:
    lab/goals/group/checks/1..2:
      - each:
          - node1
          - node2
          - node3
        holds: allows('$node', '192.168.90.140', 2049)
        otherwise:
          ko: $node의 방화벽이 지금 또는 재부팅 뒤에 NFS를 막습니다.
          en: The firewall of $node blocks NFS, now or after a reboot.
    lab/goals/group/checks/16..17: []
    lab/goals/client/checks/1..2:
      - probe:
          machine: node4
          run: touch /mnt/vdo/.probe
          limit: 100
        otherwise:
          ko: node4의 root가 /mnt/vdo에 쓸 수 없습니다.
          en: root on node4 cannot write to /mnt/vdo.
- revision: f0fcb4a168c2bf67
  releases:
    - 0.9.0
  changes:
    lab/format: 8
    lab/goals/volume/checks/1..2: []
    lab/goals/group/checks/18..19: []
- revision: a7b31f5e3c16311d
  releases:
    - 0.5.0
    - 0.6.0
    - 0.7.0
    - 0.8.0
    - 0.8.1
  changes:
    lab/format: 5
    lab/enforcesLabels: null
    lab/tolerated: null
    lab/goals/group/checks/3..4:
      - holds: lvm('node3').vgs.ha_lvm_vg_vdo.lvs.ha_lvm_lv_vdo.filesystem != ''
        otherwise:
          ko: 볼륨에 파일 시스템이 없습니다.
          en: The volume has no file system.
    lab/goals/group/checks/12/holds: resources('exportfs').all(r, r.parameters.directory.startsWith(resource('Filesystem').parameters.directory))
    lab/goals/group/checks/13..14: []
    lab/goals/group/checks/14/holds: resources('exportfs').all(r, r.parameters.clientspec.matches(r'^192\.168\.90\.(0/(24|255\.255\.255\.0)|\*)$'))
    lab/goals/group/checks/15/holds: resources('nfsserver').all(r, has(r.parameters.nfs_shared_infodir) && r.parameters.nfs_shared_infodir.startsWith(resource('Filesystem').parameters.directory))
    lab/goals/group/checks/16/holds: cib('node1', "//rsc_location[descendant-or-self::*[@node='node3.example.com' or @value='node3.example.com'] and not(starts-with(@score, '-'))]")
    lab/goals/group/checks/19..20:
      - each:
          - node1
          - node2
          - node3
        mayRun:
          resource: vdo_group
          on: $node
    lab/goals/fencing/text/ko: 펜싱과 쿼럼이 계속 클러스터를 보호합니다.
    lab/goals/fencing/text/en: Fencing and quorum still protect the cluster.
    lab/goals/fencing/checks/0..0:
      - reviewed:
          - fencing-not-required
          - startup-fencing-off
          - quorum-ignored
          - node-holds-quorum
          - quorum-too-low
    lab/goals/4..4:
      - id: control
        guard: true
        text:
          ko: 클러스터가 모든 리소스를 모니터링하고 복구하며, 부팅할 때 클러스터 밖에서 시작되거나 마운트되는 리소스가 없습니다.
          en: The cluster monitors and recovers all its resources, and nothing else starts or mounts them at boot.
        checks:
          - reviewed:
              - unit-enabled
              - mount-at-boot
              - no-monitor
              - failure-ignored
              - failure-not-recovered
              - unmanaged
              - maintenance-mode
- revision: c8f9e98697bc4224
  releases:
    - 0.4.0
  changes:
    lab/format: 2
    lab/goals/volume/text/ko: 새 LUN 전체를 ha_lvm_vg_vdo의 ha_lvm_lv_vdo가 사용하고, 세 노드 모두에서 보입니다.
    lab/goals/volume/text/en: ha_lvm_lv_vdo in ha_lvm_vg_vdo fills a new LUN, and all three nodes see it.
    lab/goals/volume/checks/1..2: []
    lab/goals/group/text/ko: vdo_group이 node3에서 공유 볼륨을 내보내고, 어느 노드든 넘겨받을 수 있습니다.
    lab/goals/group/text/en: vdo_group exports the shared volume from node3, and any node can take over.
    lab/goals/group/checks/13..14: []
    lab/goals/fencing/checks/0..1:
      - holds: property('no-quorum-policy') != 'ignore'
        otherwise:
          ko: no-quorum-policy가 ignore입니다.
          en: no-quorum-policy is ignore.
    lab/goals/4..5: []
    lab/exam/2..3: []
- revision: d281c2ce684a6bb1
  releases:
    - 0.3.0
    - 0.4.0
  changes:
    lab/goals/group/checks/17..18: []
- revision: 87e201cecb35b69c
  releases:
    - 0.1.0
    - 0.2.0
  print: d2e37757d6b2044b
  changes:
    lab/format: null
    lab/goals/volume/text/ko: 새 LUN 전체가 ha_lvm_vg_vdo의 ha_lvm_lv_vdo이고 세 노드 모두에 보입니다.
    lab/goals/volume/text/en: All of a new LUN is ha_lvm_lv_vdo in ha_lvm_vg_vdo, and all three nodes see it.
    lab/goals/volume/checks/0..7:
      - holds: "file('node4', '/etc/target/saveconfig.json').matches('\"index\": ([3-9]|[1-9][0-9])')"
        otherwise:
          ko: node4의 저장된 설정에 새 LUN이 없습니다.
          en: node4's saved configuration has no new LUN.
      - holds: "['node1', 'node2', 'node3'].all(n, file(n, '/proc/partitions').contains('sde'))"
        otherwise:
          ko: /dev/sde가 보이지 않는 노드가 있습니다.
          en: Not every node has /dev/sde.
      - holds: "['node1', 'node2', 'node3'].all(n, has(lvm(n).vgs.ha_lvm_vg_vdo)) && lvm('node3').vgs.ha_lvm_vg_vdo.pvs.all(pv, pv.startsWith('/dev/sde'))"
        otherwise:
          ko: /dev/sde의 ha_lvm_vg_vdo가 보이지 않는 노드가 있습니다.
          en: Not every node finds ha_lvm_vg_vdo on /dev/sde.
      - holds: has(lvm('node3').vgs.ha_lvm_vg_vdo.lvs.ha_lvm_lv_vdo) && lvm('node3').vgs.ha_lvm_vg_vdo.free == 0
        otherwise:
          ko: 디스크 전체를 쓰는 ha_lvm_lv_vdo가 없습니다.
          en: No ha_lvm_lv_vdo takes the whole disk.
    lab/goals/volume/level: required
    lab/goals/group/checks/0..17:
      - holds: "['node1', 'node2', 'node3'].all(n, 'nfs-utils' in machines[n].packages)"
        otherwise:
          ko: nfs-utils가 없는 노드가 있습니다.
          en: Not every node has nfs-utils.
      - holds: "['node1', 'node2', 'node3'].all(n, 'nfs' in machines[n].firewall.permanent && 'nfs' in machines[n].firewall.runtime)"
        otherwise:
          ko: 방화벽이 지금 또는 재부팅 뒤에 NFS를 막는 노드가 있습니다.
          en: A node's firewall bars NFS, now or after a reboot.
      - holds: cib('node1', "//group[@id='vdo_group']/primitive[@id='vdo_lvm']/following-sibling::primitive[@id='vdo_fs']/following-sibling::primitive[@id='vdo_nfsd']/following-sibling::primitive[@id='vdo_export']/following-sibling::primitive[@id='vdo_vip']/following-sibling::primitive[@id='vdo_notify']")
        otherwise:
          ko: vdo_group에 vdo_lvm, vdo_fs, vdo_nfsd, vdo_export, vdo_vip, vdo_notify가 이 순서로 있어야 합니다.
          en: vdo_group hasn't vdo_lvm, vdo_fs, vdo_nfsd, vdo_export, vdo_vip, vdo_notify in this order.
      - holds: cib('node1', "//primitive[@id='vdo_export']//nvpair[@name='directory' and starts-with(@value, '/nfs-vdo/')]") && cib('node1', "//primitive[@id='vdo_fs']//nvpair[@value='/nfs-vdo' or @value='/nfs-vdo/']")
        otherwise:
          ko: 내보내는 디렉터리가 /nfs-vdo의 공유 볼륨에 있지 않습니다.
          en: The exported directory isn't on the shared volume at /nfs-vdo.
      - holds: cib('node1', "//rsc_location[@rsc='vdo_group' and @node='node3.example.com']") && has(machines.node1.cluster.resources.vdo_notify) && machines.node1.cluster.resources.vdo_notify.running == ['node3.example.com']
        otherwise:
          ko: 그룹 전체가 node3을 선호하여 그곳에서 실행되어야 합니다.
          en: The whole group has to prefer node3, and run there.
      - holds: "!cib('node1', \"//lrm_rsc_op[@rc-code='5']\") && !cib('node1', \"//nvpair[starts-with(@name, 'fail-count-') and @value='INFINITY']\")"
        otherwise:
          ko: 실패 기록 때문에 넘겨받지 못하는 노드가 있습니다.
          en: An earlier failure keeps a node from taking over.
    lab/goals/group/level: required
    lab/goals/client/text/ko: node4가 192.168.90.250을 통해 /mnt/vdo에 마운트하고 쓸 수 있습니다.
    lab/goals/client/text/en: node4 has mounted it on /mnt/vdo through 192.168.90.250, and can write.
    lab/goals/client/checks/0..1:
      - holds: file('node4', '/proc/mounts').matches('192.168.90.250:[^ ]* /mnt/vdo nfs')
        otherwise:
          ko: node4의 /mnt/vdo가 VIP로 마운트되어 있지 않습니다.
          en: node4 hasn't mounted /mnt/vdo by the VIP.
    lab/goals/client/checks/1/otherwise/ko: node4의 root가 /mnt/vdo에 쓰지 못합니다.
    lab/goals/client/checks/1/otherwise/en: root of node4 can't write to /mnt/vdo.
    lab/goals/client/level: required
    lab/goals/3..4: []
    lab/exam/power/title/ko: node4가 쓰는 동안 node3의 전원이 나갑니다.
    lab/exam/power/title/en: node3 loses its power while node4 writes.
    lab/exam/power/weight: null
    lab/exam/power/expect/0/text/ko: 쓰기가 이어지고 빠진 것이 없습니다.
    lab/exam/power/expect/0/text/en: The writing goes on, and nothing is missing.
    lab/exam/standby/title/ko: node4가 쓰는 동안 node3을 대기시켰다가 되돌립니다.
    lab/exam/standby/title/en: node3 goes to standby and back while node4 writes.
    lab/exam/standby/weight: null
    lab/exam/standby/expect/0/text/ko: 쓰기가 이어지고 빠진 것이 없습니다.
    lab/exam/standby/expect/0/text/en: The writing goes on, and nothing is missing.
    lab/exam/standby/expect/1..2:
      - within: 60
        holds: has(machines.node1.cluster.resources.vdo_notify) && machines.node1.cluster.resources.vdo_notify.running == ['node3.example.com']
        text:
          ko: 그룹이 node3으로 돌아옵니다.
          en: The group comes back to node3.
    lab/exam/2..3: []
