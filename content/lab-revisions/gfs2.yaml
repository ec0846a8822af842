# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: b4bffea85ac1f7ed
  releases:
    - 1.1.0
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: gfs2
    format: 12
    enforcesLabels: false
    title:
      ko: 모든 노드가 함께 쓰는 GFS2
      en: GFS2 on all nodes at once
    world: san
    machines:
      - node1
      - node2
      - node3
    goals:
      - id: freeze
        text:
          ko: 쿼럼을 잃은 노드는 리소스를 중지하지 않고 그대로 둡니다.
          en: A node that loses quorum leaves its resources as they are.
        checks:
          - holds: same(option('no-quorum-policy'), 'freeze')
            otherwise:
              ko: no-quorum-policy가 freeze가 아닙니다.
              en: no-quorum-policy is not freeze.
      - id: locking
        text:
          ko: 클러스터가 세 노드에서 DLM과 lvmlockd를 실행합니다.
          en: The cluster runs the DLM and lvmlockd on all three nodes.
        settling: "!idle"
        checks:
          - startsBefore:
              - controld
              - heartbeat:lvmlockd
          - each:
              - node1
              - node2
              - node3
            running:
              resource: controld
              on: $node
          - each:
              - node1
              - node2
              - node3
            running:
              resource: heartbeat:lvmlockd
              on: $node
      - id: filesystem
        text:
          ko: 공유 볼륨 vg_gfs2/lv_gfs2에 이 클러스터용 GFS2가 있습니다.
          en: The shared volume vg_gfs2/lv_gfs2 holds a GFS2 for this cluster.
        checks:
          - holds: has(lvm('node1').vgs.vg_gfs2)
            otherwise:
              ko: node1에서 vg_gfs2가 보이지 않습니다.
              en: node1 does not see vg_gfs2.
          - holds: lvm('node1').vgs.vg_gfs2.pvs.all(pv, pv.startsWith('/dev/sdd'))
            otherwise:
              ko: vg_gfs2가 /dev/sdd가 아닌 디스크를 사용합니다.
              en: vg_gfs2 uses a disk other than /dev/sdd.
          - holds: lvm('node1').vgs.vg_gfs2.shared
            otherwise:
              ko: vg_gfs2가 공유 볼륨 그룹이 아닙니다.
              en: vg_gfs2 is not a shared volume group.
          - holds: has(lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2)
            otherwise:
              ko: lv_gfs2가 없습니다.
              en: lv_gfs2 does not exist.
          - holds: lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2.filesystem == 'gfs2'
            otherwise:
              ko: lv_gfs2에 GFS2가 없습니다.
              en: lv_gfs2 holds no GFS2.
          - holds: lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2.superblock.lockproto == 'lock_dlm' && lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2.superblock.locktable.startsWith('ha_cluster_lab:')
            otherwise:
              ko: 파일 시스템이 이 클러스터의 DLM을 사용하지 않습니다.
              en: The file system does not use this cluster's DLM.
          - holds: lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2.superblock.journals >= 3
            otherwise:
              ko: 저널이 노드 수보다 적습니다.
              en: It has fewer journals than there are nodes.
      - id: mounted
        text:
          ko: 클러스터가 잠금 서비스를 시작한 뒤 세 노드의 /gfs2-share에 마운트합니다.
          en: The cluster starts the lock services, then mounts it on /gfs2-share on all three nodes.
        settling: "!idle"
        checks:
          - startsBefore:
              - heartbeat:lvmlockd
              - LVM-activate vgname=vg_gfs2
          - holds: "['controld', 'heartbeat:lvmlockd'].exists(locks, follows('LVM-activate vgname=vg_gfs2', locks))"
            otherwise:
              ko: 잠금 서비스가 없는 노드에도 볼륨이 배치될 수 있습니다.
              en: The volume could be placed on a node without the lock services.
          - each:
              - node1
              - node2
              - node3
            running:
              resource: LVM-activate vgname=vg_gfs2
              on: $node
          - startsBefore:
              - LVM-activate vgname=vg_gfs2
              - Filesystem directory=/gfs2-share
          - each:
              - node1
              - node2
              - node3
            running:
              resource: Filesystem directory=/gfs2-share
              on: $node
          - each:
              - node1
              - node2
              - node3
            holds: file('$node', '/proc/mounts').matches('/vg_gfs2[-/]lv_gfs2 /gfs2-share gfs2 rw') && !file('$node', '/proc/mounts').contains('lock_nolock')
            otherwise:
              ko: $node에서 GFS2가 쓰기 가능한 공유 파일 시스템으로 마운트되어 있지 않습니다.
              en: $node has not mounted the GFS2 for shared writing.
      - id: fencing
        guard: true
        text:
          ko: 모든 노드를 펜싱할 수 있습니다. DLM은 펜싱이 끝나야 잠금을 복구합니다.
          en: Every node can still be fenced. The DLM recovers locks only after fencing.
        checks:
          - fenceable: all
    exam:
      - id: frozen
        title:
          ko: node2의 커널이 멈춥니다.
          en: The kernel of node2 hangs.
        weight: 1
        do:
          - fault:
              kind: power
              machine: node2
              action: freeze
          - wait: 10
          - run:
              machine: node1
              command: echo meanwhile > /gfs2-share/exam
        expect:
          - within: 240
            holds: file('node2', '/gfs2-share/exam') == 'meanwhile\n'
            text:
              ko: node2가 펜싱된 뒤 자동으로 다시 마운트합니다.
              en: node2 is fenced and mounts it again automatically.
        always:
          holds: size(machines.node1.mounted) > 0 && size(machines.node3.mounted) > 0
          text:
            ko: 다른 노드는 마운트를 유지합니다(interleave=true).
            en: The other nodes keep it mounted (interleave=true).
      - id: unfenced
        title:
          ko: node3을 고립시키고 펜싱을 실패하게 합니다.
          en: node3 is isolated, and its fencing fails.
        weight: 1
        do:
          - fault:
              kind: fence
              machine: node3
              state: fails
          - unplug: node3 eth1
        expect:
          - within: 30
            probe:
              machine: node1
              run: dlm_tool ls
              shows: wait fencing
            text:
              ko: DLM이 잠금을 복구하지 않고 펜싱을 기다립니다.
              en: The DLM waits for the fencing instead of recovering its locks.
    promises:
      - id: split
        served: Filesystem directory=/gfs2-share
        keepsWrites: Filesystem directory=/gfs2-share
        under:
          - isolate
        within: 70
  files:
    before.sh: |
      # Three nodes that can fence each other. node4 has the disks, and stays outside so that nobody fences it.
      node1# dnf install -y --enablerepo=resilientstorage fence-agents-virsh dlm lvm2-lockd gfs2-utils
      node2# dnf install -y --enablerepo=resilientstorage fence-agents-virsh dlm lvm2-lockd gfs2-utils
      node3# dnf install -y --enablerepo=resilientstorage fence-agents-virsh dlm lvm2-lockd gfs2-utils
      node1# pcs host auth -u hacluster -p centos node1.example.com node2.example.com node3.example.com
      node1# pcs cluster setup ha_cluster_lab node1.example.com node2.example.com node3.example.com --enable --start --wait=120
      node1# pcs stonith create kvm fence_virsh ip=192.168.122.1 username=root password=centos 'pcmk_host_map=node1.example.com:node1;node2.example.com:node2;node3.example.com:node3' --wait=30
- revision: bbd8eca8486db146
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: c1e8a8eb846a1331
  releases:
    - 0.13.0
  changes:
    lab/format: 10
- revision: 0e4f5d0139b23f5c
  releases:
    - 0.10.0
    - 0.11.0
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/exam/0..0:
      - id: split
        title:
          ko: node3이 고립된 동안 node1이 파일을 씁니다.
          en: node1 writes while node3 is isolated.
        weight: 1
        do:
          - run:
              machine: node3
              command: echo three > /gfs2-share/exam
          - unplug: node3 eth1
          - wait: 10
          - run:
              machine: node1
              command: echo one >> /gfs2-share/exam
        expect:
          - within: 60
            holds: file('node2', '/gfs2-share/exam') == 'three\none\n'
            text:
              ko: 펜싱이 끝나면 node2가 두 노드가 쓴 내용을 모두 읽습니다.
              en: After the fencing, node2 reads what both nodes wrote.
    lab/promises: null
- revision: f775fceb3c781554
  releases:
    - 0.9.0
  changes:
    lab/format: 8
    lab/goals/filesystem/checks/1..2: []
    lab/goals/mounted/checks/5/holds: file('$node', '/proc/mounts').matches(' /gfs2-share gfs2 rw') && !file('$node', '/proc/mounts').contains('lock_nolock')
- revision: 77b82bdd6e3cfb04
  releases:
    - 0.5.0
    - 0.6.0
    - 0.7.0
    - 0.8.0
    - 0.8.1
  changes:
    lab/format: 5
    lab/enforcesLabels: null
    lab/goals/freeze/checks/0/holds: property('no-quorum-policy') == 'freeze'
    lab/goals/mounted/checks/1/holds: resource('LVM-activate').parents == resource('heartbeat:lvmlockd').parents || cib('node1', "//rsc_colocation[@score='INFINITY' or @score='+INFINITY' or @score>=1000000]")
    lab/goals/fencing/checks/1..1:
      - reviewed:
          - fencing-not-required
          - startup-fencing-off
          - dlm-fencing-off
    lab/goals/5..5:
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
- revision: d6fa4998ea0fdd2c
  releases:
    - 0.4.0
  changes:
    lab/format: 2
    lab/goals/fencing/checks/1..2: []
    lab/goals/5..6: []
    lab/exam/2..3: []
- revision: 28167b76e87fe29d
  releases:
    - 0.3.0
    - 0.4.0
  changes:
    lab/goals/mounted/checks/1/holds: resource('LVM-activate').parents == resource('heartbeat:lvmlockd').parents || cib('node1', "//rsc_colocation[not(starts-with(@score, '-'))]")
- revision: 5cfcd4456dd534cf
  releases:
    - 0.1.0
    - 0.2.0
  print: e4d0f4d2023cdb9d
  changes:
    lab/format: null
    lab/goals/freeze/text/ko: 쿼럼을 잃은 노드는 리소스를 그대로 둡니다.
    lab/goals/freeze/text/en: A node without quorum leaves its resources as they are.
    lab/goals/freeze/checks/0..1:
      - holds: cib('node1', "//nvpair[@name='no-quorum-policy' and @value='freeze']")
        otherwise:
          ko: no-quorum-policy가 freeze가 아닙니다.
          en: no-quorum-policy isn't freeze.
    lab/goals/freeze/level: required
    lab/goals/locking/text/ko: 리소스 dlm과 lvmlockd가 세 노드에서 실행됩니다.
    lab/goals/locking/text/en: The resources dlm and lvmlockd run on all three nodes.
    lab/goals/locking/checks/0..3:
      - holds: has(machines.node1.cluster.resources.dlm) && size(machines.node1.cluster.resources.dlm.running) == 3
        otherwise:
          ko: dlm 리소스가 실행되지 않는 노드가 있습니다.
          en: dlm doesn't run on every node.
      - holds: has(machines.node1.cluster.resources.lvmlockd) && size(machines.node1.cluster.resources.lvmlockd.running) == 3
        otherwise:
          ko: lvmlockd 리소스가 실행되지 않는 노드가 있습니다.
          en: lvmlockd doesn't run on every node.
    lab/goals/locking/level: required
    lab/goals/filesystem/text/ko: 공유 볼륨 vg_gfs2/lv_gfs2에 이 클러스터의 GFS2가 있습니다.
    lab/goals/filesystem/text/en: The shared volume vg_gfs2/lv_gfs2 has a GFS2 for this cluster.
    lab/goals/filesystem/checks/0..4:
      - holds: has(lvm('node1').vgs.vg_gfs2) && lvm('node1').vgs.vg_gfs2.shared
        otherwise:
          ko: 공유 VG가 없습니다.
          en: There is no shared VG.
      - holds: has(lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2) && lvm('node1').vgs.vg_gfs2.lvs.lv_gfs2.filesystem == 'gfs2'
        otherwise:
          ko: GFS2가 있는 lv_gfs2가 없습니다.
          en: There is no lv_gfs2 with a GFS2.
    lab/goals/filesystem/checks/4/otherwise/ko: 이 클러스터의 잠금을 쓰지 않습니다.
    lab/goals/filesystem/checks/4/otherwise/en: It doesn't take this cluster's locks.
    lab/goals/filesystem/level: required
    lab/goals/mounted/text/ko: 클러스터가 잠금을 시작한 뒤 세 노드의 /gfs2-share에 마운트합니다.
    lab/goals/mounted/text/en: The cluster mounts it on /gfs2-share of all three nodes, after the locking.
    lab/goals/mounted/checks/0..6:
      - holds: has(machines.node1.cluster.resources.gfs2_lv) && size(machines.node1.cluster.resources.gfs2_lv.running) == 3
        otherwise:
          ko: gfs2_lv가 실행되지 않는 노드가 있습니다.
          en: gfs2_lv doesn't run on every node.
      - holds: cib('node1', "//rsc_order[@first='gfs2_locking-clone' and @then='gfs2_vg-clone']")
        otherwise:
          ko: 부팅할 때 볼륨이 잠금 관리자를 기다리지 않습니다.
          en: At boot the volume wouldn't wait for the lock manager.
      - holds: cib('node1', "//rsc_colocation[@rsc='gfs2_vg-clone' and @with-rsc='gfs2_locking-clone']")
        otherwise:
          ko: 잠금 관리자가 없는 노드에도 볼륨이 배치될 수 있습니다.
          en: The volume could be placed on a node without a lock manager.
      - holds: has(machines.node1.cluster.resources.gfs2_fs) && size(machines.node1.cluster.resources.gfs2_fs.running) == 3 && ['node1', 'node2', 'node3'].all(n, file(n, '/proc/mounts').contains(' /gfs2-share gfs2 '))
        otherwise:
          ko: gfs2_fs가 마운트하지 않은 노드가 있습니다.
          en: gfs2_fs hasn't mounted it on every node.
    lab/goals/mounted/level: required
    lab/goals/4..5: []
    lab/exam/split/title/en: node1 writes while node3 is cut off.
    lab/exam/split/weight: null
    lab/exam/split/expect/0/text/ko: 펜싱이 끝나면 node2가 두 노드가 쓴 내용을 읽습니다.
    lab/exam/split/expect/0/text/en: After the fencing node2 reads what both have written.
    lab/exam/frozen/title/en: node2's kernel stands still.
    lab/exam/frozen/weight: null
    lab/exam/frozen/expect/0/text/ko: node2는 펜싱된 뒤 스스로 다시 마운트합니다.
    lab/exam/frozen/expect/0/text/en: node2 is fenced and mounts it again by itself.
    lab/exam/frozen/always: null
