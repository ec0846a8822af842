# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: e36b9404e61583e6
  releases:
    - 1.1.0
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: lvm
    format: 12
    enforcesLabels: false
    title:
      ko: 클러스터의 LVM2
      en: LVM2 in a cluster
    world: san
    machines:
      - node3
      - node1
      - node2
    tolerated:
      - weakness: leftover-move
        on:
          - node3
    goals:
      - id: identity
        text:
          ko: 세 노드 모두 호스트 이름을 LVM 시스템 ID로 씁니다.
          en: All three nodes have their host name as LVM's system ID.
        checks:
          - each:
              - node1
              - node2
              - node3
            holds: lvm('$node').systemId == machines.$node.hostname
            otherwise:
              ko: $node의 시스템 ID가 호스트 이름이 아닙니다.
              en: The system ID of $node is not its host name.
      - id: volume
        text:
          ko: /dev/sdc의 ha_lvm_vg_sdc에 소유자가 있고, ha_lvm_lv_sdc가 모든 공간을 씁니다.
          en: ha_lvm_vg_sdc on /dev/sdc has an owner, and ha_lvm_lv_sdc uses all its space.
        checks:
          - holds: has(lvm('node3').vgs.ha_lvm_vg_sdc) && lvm('node3').vgs.ha_lvm_vg_sdc.pvs.all(pv, pv.startsWith('/dev/sdc'))
            otherwise:
              ko: node3의 /dev/sdc에 ha_lvm_vg_sdc가 없습니다.
              en: node3 does not see ha_lvm_vg_sdc on /dev/sdc.
          - holds: lvm('node3').vgs.ha_lvm_vg_sdc.systemId != ''
            otherwise:
              ko: VG에 시스템 ID가 없습니다.
              en: The VG has no system ID.
          - holds: has(lvm('node3').vgs.ha_lvm_vg_sdc.lvs.ha_lvm_lv_sdc)
            otherwise:
              ko: ha_lvm_lv_sdc가 없습니다.
              en: There is no ha_lvm_lv_sdc.
          - holds: lvm('node3').vgs.ha_lvm_vg_sdc.free == 0
            otherwise:
              ko: VG에 남은 공간이 있습니다.
              en: The VG has space left.
      - id: seen
        text:
          ko: node1과 node2에서도 VG가 보입니다.
          en: node1 and node2 see the VG too.
        checks:
          - each:
              - node1
              - node2
            holds: has(lvm('$node').vgs.ha_lvm_vg_sdc)
            otherwise:
              ko: $node에서 VG가 보이지 않아 넘겨받을 수 없습니다.
              en: $node does not see the VG, so it could not take it over.
      - id: group
        text:
          ko: ha_sdc_group이 node3에서 볼륨을 활성화하고 /ha_sdc에 마운트합니다. 어느 노드든 이 그룹을 넘겨받을 수 있습니다.
          en: ha_sdc_group activates the volume on node3 and mounts it on /ha_sdc. Any node can take it over.
        settling: "!idle"
        checks:
          - running: LVM-activate vgname=ha_lvm_vg_sdc
          - running: Filesystem directory=/ha_sdc
          - holds: "['LVM-activate vgname=ha_lvm_vg_sdc', 'Filesystem directory=/ha_sdc'].all(r, 'ha_sdc_group' in resource(r).parents)"
            otherwise:
              ko: 두 리소스가 모두 ha_sdc_group에 있어야 합니다.
              en: Both resources must be in ha_sdc_group.
          - startsBefore:
              - LVM-activate vgname=ha_lvm_vg_sdc
              - Filesystem directory=/ha_sdc
          - holds: "['node1', 'node2'].all(n, preference('node3', 'ha_sdc_group') > preference(n, 'ha_sdc_group'))"
            otherwise:
              ko: 그룹이 node3을 선호하지 않습니다.
              en: The group doesn't prefer node3.
          - running:
              resource: Filesystem directory=/ha_sdc
              on: node3
          - probe:
              machine: node3
              run: df -m /ha_sdc
              shows: "ha_lvm_lv_sdc +(19|20)\\d\\d "
            otherwise:
              ko: /ha_sdc의 파일 시스템이 ha_lvm_lv_sdc 전체를 쓰지 않습니다.
              en: The file system on /ha_sdc doesn't fill ha_lvm_lv_sdc.
          - holds: lvm('node3').vgs.ha_lvm_vg_sdc.lvs.ha_lvm_lv_sdc.filesystem == 'xfs'
            otherwise:
              ko: 볼륨이 XFS로 포맷되어 있지 않습니다.
              en: The volume is not formatted with XFS.
          - each:
              - node1
              - node2
              - node3
            takesOver:
              resource: ha_sdc_group
              on: $node
      - id: fencing
        guard: true
        text:
          ko: 모든 노드를 계속 펜싱할 수 있습니다. 펜싱 없이 VG를 넘겨받는 것은 위험합니다.
          en: Every node can still be fenced. Without that, taking over the VG is unsafe.
        checks:
          - fenceable: all
    exam:
      - id: boot
        title:
          ko: 그룹이 다른 노드에 있는 동안 node3을 재부팅합니다.
          en: node3 reboots while the group runs elsewhere.
        weight: 1
        do:
          - run:
              machine: node1
              command: pcs node standby node3.example.com --wait=60
          - reboot: node3
          - wait: 90
        expect:
          - within: 60
            running: Filesystem directory=/ha_sdc
            text:
              ko: 그룹은 계속 실행됩니다.
              en: The group keeps running.
          - within: 60
            holds: "!lvm('node3').vgs.ha_lvm_vg_sdc.lvs.ha_lvm_lv_sdc.active"
            text:
              ko: node3은 부팅할 때 볼륨을 활성화하지 않습니다.
              en: node3 doesn't activate the volume at boot.
        always:
          holds: size(['node1', 'node2', 'node3'].filter(n, has(lvm(n).vgs.ha_lvm_vg_sdc) && lvm(n).vgs.ha_lvm_vg_sdc.lvs.ha_lvm_lv_sdc.active)) <= 1
          text:
            ko: 볼륨이 두 노드에서 동시에 활성화되지 않습니다.
            en: The volume is never active on two nodes.
    promises:
      - id: power
        weight: 2
        served: ha_sdc_group
        oneHolder: ha_sdc_group
        keepsWrites: ha_sdc_group
        under:
          - power-off
        within: 60
  files:
    before.sh: |
      # Three nodes that can fence each other. node4 has the disks, and stays outside so that nobody fences it.
      node1# dnf install -y fence-agents-virsh
      node2# dnf install -y fence-agents-virsh
      node3# dnf install -y fence-agents-virsh
      node1# pcs host auth -u hacluster -p centos node1.example.com node2.example.com node3.example.com
      node1# pcs cluster setup ha_cluster_lab node1.example.com node2.example.com node3.example.com --enable --start --wait=120
      node1# pcs stonith create kvm fence_virsh ip=192.168.122.1 username=root password=centos 'pcmk_host_map=node1.example.com:node1;node2.example.com:node2;node3.example.com:node3' --wait=30
- revision: c3c7fcc351da2e70
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: 1456a4948dfc59a1
  releases:
    - 0.13.0
  changes:
    lab/format: 10
- revision: 46bfef0c19b91488
  releases:
    - 0.10.0
    - 0.11.0
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/exam/0..0:
      - id: power
        title:
          ko: 파일을 쓴 뒤 node3의 전원이 나갑니다.
          en: node3 loses power after a file was written.
        weight: 1
        do:
          - run:
              machine: node3
              command: echo kept > /ha_sdc/exam && sync
          - powerOff: node3
          - run:
              machine: node1
              command: pcs node standby node3.example.com
        expect:
          - within: 60
            holds: "['node1', 'node2'].exists(n, file(n, '/ha_sdc/exam').startsWith('kept'))"
            text:
              ko: 다른 노드에 그 파일이 있습니다.
              en: Another node has the file.
        always:
          holds: size(['node1', 'node2', 'node3'].filter(n, has(lvm(n).vgs.ha_lvm_vg_sdc) && lvm(n).vgs.ha_lvm_vg_sdc.lvs.ha_lvm_lv_sdc.active)) <= 1
          text:
            ko: 볼륨이 두 노드에서 동시에 활성화되지 않습니다.
            en: The volume is never active on two nodes.
    lab/exam/1..1:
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
- revision: 0f161d3337c4b958
  releases:
    - 0.9.0
  changes:
    lab/format: 8
- revision: 849db89a472e66de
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
    lab/goals/group/checks/4/holds: cib('node1', "//rsc_location[descendant-or-self::*[@node='node3.example.com' or @value='node3.example.com'] and not(starts-with(@score, '-'))]")
    lab/goals/group/checks/7..9:
      - each:
          - node1
          - node2
          - node3
        mayRun:
          resource: ha_sdc_group
          on: $node
    lab/goals/fencing/text/ko: 펜싱과 쿼럼이 계속 클러스터를 보호합니다. 그래야 VG를 안전하게 넘겨받을 수 있습니다.
    lab/goals/fencing/text/en: Fencing and quorum still protect the cluster. Without them, taking over the VG is unsafe.
    lab/goals/fencing/checks/0..0:
      - reviewed:
          - fencing-not-required
          - startup-fencing-off
          - quorum-ignored
          - node-holds-quorum
          - quorum-too-low
    lab/goals/5..5:
      - id: control
        guard: true
        text:
          ko: 클러스터가 모든 리소스를 모니터링하고 복구하며, 부팅할 때 클러스터 밖에서 활성화되거나 마운트되는 리소스가 없습니다.
          en: The cluster monitors and recovers all its resources, and nothing else activates or mounts them at boot.
        checks:
          - reviewed:
              - unit-enabled
              - mount-at-boot
              - volume-autoactivation
              - no-monitor
              - failure-ignored
              - failure-not-recovered
              - unmanaged
              - maintenance-mode
    lab/exam/power/do/0/run/command: echo kept > /ha_sdc/exam; sync
- revision: 08279f53c6cb1fc0
  releases:
    - 0.4.0
  changes:
    lab/format: 2
    lab/goals/fencing/checks/0..1:
      - holds: property('no-quorum-policy') != 'ignore'
        otherwise:
          ko: no-quorum-policy가 ignore입니다.
          en: no-quorum-policy is ignore.
    lab/goals/5..6: []
- revision: f76f0642d43a8186
  releases:
    - 0.3.0
    - 0.4.0
  changes:
    lab/goals/identity/checks/0/otherwise/en: The system ID of $node isn't its host name.
    lab/goals/volume/text/en: ha_lvm_vg_sdc on /dev/sdc has an owner, and ha_lvm_lv_sdc takes all its space.
    lab/goals/volume/checks/0/otherwise/en: node3 finds no ha_lvm_vg_sdc on /dev/sdc.
    lab/goals/seen/text/en: node1 and node2 find the VG too.
    lab/goals/seen/checks/0/otherwise/en: $node doesn't find the VG, and couldn't take it over.
    lab/goals/group/text/ko: ha_sdc_group이 node3에서 볼륨을 활성화하고 /ha_sdc에 마운트합니다.
    lab/goals/group/text/en: ha_sdc_group activates the volume on node3 and mounts it on /ha_sdc.
    lab/goals/group/checks/7..8: []
    lab/exam/power/title/en: node3 loses its power after a file was written.
- revision: 2da6640e0d82f6b6
  releases:
    - 0.1.0
    - 0.2.0
  print: 0496f3de224f23ca
  changes:
    lab/format: null
    lab/goals/identity/checks/0..1:
      - holds: lvm('node1').systemId == machines.node1.hostname
        otherwise:
          ko: node1의 시스템 ID가 호스트 이름이 아닙니다.
          en: The system ID of node1 isn't its host name.
      - holds: lvm('node2').systemId == machines.node2.hostname
        otherwise:
          ko: node2의 시스템 ID가 호스트 이름이 아닙니다.
          en: The system ID of node2 isn't its host name.
      - holds: lvm('node3').systemId == machines.node3.hostname
        otherwise:
          ko: node3의 시스템 ID가 호스트 이름이 아닙니다.
          en: The system ID of node3 isn't its host name.
    lab/goals/identity/level: required
    lab/goals/volume/level: required
    lab/goals/seen/checks/0..1:
      - holds: has(lvm('node1').vgs.ha_lvm_vg_sdc)
        otherwise:
          ko: node1에서 VG가 보이지 않아 넘겨받을 수 없습니다.
          en: node1 doesn't find the VG, and couldn't take it over.
      - holds: has(lvm('node2').vgs.ha_lvm_vg_sdc)
        otherwise:
          ko: node2에서 VG가 보이지 않아 넘겨받을 수 없습니다.
          en: node2 doesn't find the VG, and couldn't take it over.
    lab/goals/seen/level: extended
    lab/goals/group/checks/0..4:
      - holds: cib('node1', "//group/primitive[@id='ha_lvm_sdc']/following-sibling::primitive[@id='ha_fs_sdc']")
        otherwise:
          ko: 한 그룹에 ha_lvm_sdc, ha_fs_sdc가 이 순서로 있어야 합니다.
          en: No group has ha_lvm_sdc and then ha_fs_sdc.
    lab/goals/group/checks/4/holds: cib('node1', "//rsc_location[@rsc='ha_sdc_group' and @node='node3.example.com']")
    lab/goals/group/checks/5..7:
      - holds: machines.node1.cluster.resources.ha_fs_sdc.running == ['node3.example.com'] && file('node3', '/proc/mounts').contains('ha_lvm_lv_sdc /ha_sdc ')
        otherwise:
          ko: 클러스터가 node3의 /ha_sdc에 볼륨을 마운트하지 않았습니다.
          en: The cluster hasn't mounted the volume on node3's /ha_sdc.
    lab/goals/group/level: extended
    lab/goals/4..5: []
    lab/exam/power/weight: null
    lab/exam/boot/weight: null
    lab/exam/boot/expect/0..1: []
    lab/exam/boot/expect/1/holds: size(machines.node1.cluster.resources.ha_fs_sdc.running) == 1 && !lvm('node3').vgs.ha_lvm_vg_sdc.lvs.ha_lvm_lv_sdc.active
    lab/exam/2..3: []
