id: whole-course
title: {ko: 내 클러스터로 과정 전체 따라 하기, en: The whole course on your own cluster}
world: empty
machines: [node1, node2, node3, node4, host]

steps:
  - id: machines
    title: {ko: 머신 네 대, en: Four machines}
    exercise:
      lab: building
      # So that a machine that a hint builds suits the later steps.
      replace: {bus=virtio: bus=scsi, --size 10G: --size 30G}
      ends: all
      goals:
        - id: disks
          text:
            ko: 모든 노드의 시스템 디스크가 sda이고, node4의 디스크는 30 GiB입니다.
            en: The system disk of every node is sda, and that of node4 has 30 GiB.
          checks:
            - each: &nodes [node1, node2, node3, node4]
              probe: {machine: $node, run: findmnt -no SOURCE /, shows: ^/dev/sda}
              otherwise:
                ko: $node 머신이 실행 중이 아니거나 시스템 디스크가 scsi 버스에 있지 않습니다.
                en: $node is not running, or its system disk is not on the scsi bus.
            - holds: machines.node4.diskGib >= 30
              otherwise: {ko: node4의 디스크가 30 GiB보다 작습니다., en: The disk of node4 is smaller than 30 GiB.}
        - id: snapshots
          text:
            ko: 노드마다 클러스터 소프트웨어를 설치하기 전의 스냅샷 nodeN-pcs-setup이 있습니다.
            en: Each node has a snapshot nodeN-pcs-setup from before any cluster software.
          checks:
            - each: *nodes
              probe: {machine: host, run: virsh snapshot-info $node $node-pcs-setup}
              otherwise: {ko: $node에 $node-pcs-setup 스냅샷이 없습니다., en: $node has no snapshot $node-pcs-setup.}
            - after:
                - run:
                    machine: host
                    command: for n in node{1..4}; do virsh snapshot-revert $n $n-pcs-setup --running || exit; done
                - wait: 30
              holds: >-
                ['node1', 'node2', 'node3', 'node4'].all(n, machines[n].running && !('pcs' in machines[n].packages)
                && machines[n].networks.eth1 == 'internal' && password(n, 'root', 'centos'))
              otherwise:
                ko: 스냅샷으로 되돌리면 pcs가 설치되어 있거나, eth1이 없거나, root 암호가 다른 노드가 있습니다. 머신을 고친 뒤 스냅샷을 다시 만듭니다.
                en: After a rollback, a node has pcs, lacks eth1 or has another root password. Put the machine right, and take its snapshot again.
      hints:
        - goal: disks
          each: *nodes
          when: >-
            '$node' in machines && file('host', '/etc/libvirt/qemu/$node.xml').contains("dev='vda'")
            && ('$node' != 'node4' || machines.node4.diskGib >= 30)
          nudge: {ko: virsh domblklist $node 출력을 확인합니다., en: Check virsh domblklist $node.}
          diagnosis:
            ko: virtio 버스의 디스크는 vda가 됩니다. 정의만 삭제하고 같은 이미지를 bus=scsi로 다시 가져옵니다.
            en: A disk on the virtio bus is vda. Remove only the definition, then import the same image with bus=scsi.
          command: {machine: host, type: virsh destroy $node; virsh undefine $node --snapshots-metadata}
        - goal: disks
          when: "'node4' in machines && machines.node4.running && machines.node4.diskGib < 30"
          nudge: {ko: node4에서 lsblk를 확인합니다., en: Check lsblk on node4.}
          diagnosis:
            ko: 디스크의 크기는 이미지를 만들 때 정합니다. node4를 삭제하고 더 큰 이미지로 다시 만듭니다.
            en: The size is set when the image is built. Remove node4, then create it from a larger image.
          command: {machine: host, type: virsh destroy node4; virsh undefine node4 --snapshots-metadata --remove-all-storage}
        - goal: snapshots
          when: "['node1', 'node2', 'node3', 'node4'].all(n, n in machines && machines[n].running)"
          nudge: {ko: 노드마다 virsh snapshot-list를 확인합니다., en: Check virsh snapshot-list for each node.}
          diagnosis:
            ko: 스냅샷은 머신마다 따로 만듭니다. 같은 이름의 스냅샷이 있으면 먼저 삭제합니다.
            en: Each machine needs its own snapshot. Delete any earlier one of that name first.
          command:
            machine: host
            type: for n in node{1..4}; do virsh snapshot-delete $n $n-pcs-setup; virsh snapshot-create-as $n $n-pcs-setup; done

  - id: cluster
    title: {ko: 첫 클러스터, en: The first cluster}
    slides:
      goals:
        - id: prepared
          level: extended
          latched: true
          text: {ko: 노드에서 pcsd를 시작했습니다., en: You have started pcsd on the nodes.}
          checks:
            - holds: size(machines.filter(n, machines[n].units.pcsd.active)) >= 2
              otherwise: {ko: pcsd가 실행 중인 노드가 두 대보다 적습니다., en: pcsd is running on fewer than two nodes.}
        - id: formed
          level: extended
          latched: true
          text: {ko: 클러스터를 만들고 시작했습니다., en: You have set up and started a cluster.}
          checks:
            - holds: machines.exists(n, machines[n].cluster.quorate && size(machines[n].cluster.online) >= 2)
              otherwise: {ko: 두 노드 이상이 온라인인 클러스터가 없습니다., en: No cluster has two or more nodes online.}
        - id: changed
          level: extended
          latched: true
          text: {ko: node4는 멤버이고 node3은 빠진 클러스터를 만들었습니다., en: You have had a cluster with node4 and without node3.}
          checks:
            - holds: machines.node4.cluster.quorate && !machines.node4.cluster.nodes.exists(name, name.startsWith('node3'))
              otherwise: {ko: node4가 멤버가 아니거나 node3이 아직 클러스터에 있습니다., en: 'node4 is not a member, or node3 still is.'}
        - id: rolled-back
          text: {ko: 스냅샷을 만들 때처럼 네 머신에 클러스터 소프트웨어가 없습니다., en: 'All four machines are without cluster software, as at their snapshots.'}
          checks:
            - &running
              each: *nodes
              holds: machines.$node.running
              otherwise: {ko: $node 머신이 실행 중이 아닙니다., en: $node is not running.}
            - each: *nodes
              holds: "!('pcs' in machines.$node.packages)"
              otherwise: {ko: $node에 아직 pcs가 설치되어 있습니다., en: pcs is still installed on $node.}
            - &no-cluster
              each: *nodes
              holds: '!machines.$node.cluster.configured'
              otherwise: {ko: $node에 아직 클러스터 설정이 있습니다., en: $node still has a cluster configuration.}
      hints:
        - goal: prepared
          nudge:
            ko: pcs는 각 노드의 pcsd를 통해 그 노드를 관리합니다.
            en: pcs manages each node through its pcsd.
          diagnosis:
            ko: 1절의 명령으로 모든 노드에 pcs를 설치하고 pcsd를 시작합니다. 설치되지 않은 서비스는 목록에 없습니다.
            en: Install pcs and start pcsd on every node, as in section 1. A service that isn't installed is missing from this list.
          command: {machine: node4, type: systemctl list-unit-files 'pcs*' 'firewalld*' 'sshd*'}
        - goal: formed
          nudge:
            ko: 클러스터는 인증, 구성, 시작의 순서로 만듭니다.
            en: 'A cluster is made in three steps: authenticate, set up and start.'
          diagnosis:
            ko: 2절을 따릅니다. pcs cluster setup은 설정 파일만 만들므로, pcs cluster start --all까지 실행해야 세 서비스가 모두 active가 됩니다.
            en: Follow section 2. pcs cluster setup only writes the configuration, so all three services are active only after pcs cluster start --all.
          command: {machine: node4, type: systemctl list-units --all 'pcsd*' 'corosync*' 'pacemaker*'}
        - goal: changed
          nudge:
            ko: 노드를 추가하거나 제거하는 명령은 이미 멤버인 노드에서 실행합니다.
            en: Nodes are added and removed from a node that is a member already.
          diagnosis:
            ko: 3절처럼 node1과 node2로 클러스터를 만들고 node4를 추가합니다. node3은 추가했다가 다시 제거합니다.
            en: As in section 3, set up a cluster of node1 and node2, and add node4. Add node3 too, and remove it again.
          command: {machine: node1, type: pcs status nodes || echo No cluster runs on node1.}
        - goal: rolled-back
          nudge:
            ko: 연습문제는 클러스터 소프트웨어가 없는 머신에서 시작합니다.
            en: The exercise begins on machines without cluster software.
          diagnosis:
            ko: 4절처럼 네 머신을 모두 nodeN-pcs-setup으로 되돌립니다. 스냅샷이 없으면 노드마다 클러스터를 삭제하고 pcs를 제거합니다.
            en: Return all four to nodeN-pcs-setup, as in section 4. Without those snapshots, destroy the cluster and remove pcs on each node.
          command: {machine: host, type: 'for n in node{1..4}; do virsh snapshot-list $n; done'}
    exercise:
      lab: cluster-lab
      # A snapshot may have them, and the first exercise has given points for them.
      unscored: [network, names]
      rebuilds: [pcs, cluster]
      ends: all

  - id: members
    title: {ko: 노드 추가와 제거, en: Adding and removing nodes}
    exercise:
      lab: node-add-remove
      # Whoever prepared all four nodes for the last exercise has done this.
      unscored: [node4-ready]
      # The first cluster's slides add and remove nodes too.
      rebuilds: [cluster]

  - id: iscsi
    title: {ko: iSCSI 공유 디스크, en: Shared disks over iSCSI}
    slides:
      machines: &from-node4 [node4, node1, node2, node3, host]
      subject: storage
      goals:
        - id: target
          level: extended
          latched: true
          text: {ko: node4에서 디스크를 내보냈습니다., en: You have exported disks from node4.}
          checks:
            - holds: machines.node4.target.backstores.exists(b, b.exported)
              otherwise: {ko: node4에 LUN이 없습니다., en: node4 has no LUN.}
        - id: disks
          level: extended
          latched: true
          text: {ko: 네 노드 모두에 디스크를 연결했습니다., en: You have connected all four nodes to the disks.}
          checks:
            - &connected
              each: *nodes
              holds: size(machines.$node.initiator.disks) >= 3
              otherwise: {ko: $node에 보이는 iSCSI 디스크가 세 개보다 적습니다., en: $node sees fewer than three iSCSI disks.}
        - id: restored
          text: {ko: 시연하기 전처럼 node4에 타깃이 없습니다., en: 'node4 is without a target, as before the demonstration.'}
          checks:
            - *running
            - &no-target
              holds: size(machines.node4.target.backstores) == 0
              otherwise: {ko: node4에 아직 백스토어가 있습니다., en: node4 still has backstores.}
            # A target that is only stopped comes back from this file.
            - &no-saved-target
              holds: "!file('node4', '/etc/target/saveconfig.json').contains('plugin')"
              otherwise:
                ko: node4의 /etc/target/saveconfig.json에 아직 백스토어가 있습니다.
                en: /etc/target/saveconfig.json on node4 still has backstores.
      hints:
        - goal: target
          nudge:
            ko: 백스토어는 LUN으로 연결해야 내보내집니다.
            en: A backstore is exported only once it is a LUN.
          diagnosis:
            ko: 2절처럼 node4에 targetcli를 설치하고 백스토어, 타깃, LUN을 차례로 만듭니다.
            en: Install targetcli on node4, and create the backstores, the target and the LUNs, as in section 2.
          command: {machine: node4, type: targetcli ls || dnf list targetcli}
        - goal: disks
          nudge:
            ko: 타깃은 ACL에 이름이 있는 이니시에이터만 받아들입니다.
            en: The target admits only the initiators that its ACLs name.
          diagnosis:
            ko: 3절처럼 노드마다 ACL과 같은 이니시에이터 이름을 쓰고 iscsid를 재시작한 뒤, 타깃을 검색하고 로그인합니다.
            en: On each node, set the name that its ACL has, restart iscsid, discover the target and log in, as in section 3.
          command: {machine: node4, type: lsblk --scsi}
        - goal: restored
          nudge:
            ko: 타깃을 중지해도 저장된 설정에서 다시 살아납니다.
            en: A target that is only stopped comes back from its saved configuration.
          diagnosis:
            ko: 4절처럼 로그아웃한 뒤 node4를 되돌립니다. 스냅샷이 없으면 node4에서 targetcli clearconfig confirm=true와 targetcli saveconfig를 실행합니다.
            en: Log out and restore node4, as in section 4. Without a snapshot, run targetcli clearconfig confirm=true and targetcli saveconfig there.
          command: {machine: host, type: virsh snapshot-list node4}
    exercise:
      lab: iscsi
      rebuilds: [backstores]
      machines: *from-node4
      hints:
        - goal: disks
          each: [node1, node2, node3]
          when: size(machines.node4.initiator.disks) >= 3 && machines.$node.initiator.disks.exists(d, !(d in machines.node4.initiator.disks))
          nudge:
            ko: $node 노드와 node4에서 lsblk --scsi -o NAME,MODEL,WWN의 출력을 비교합니다.
            en: Compare lsblk --scsi -o NAME,MODEL,WWN on $node and on node4.
          diagnosis:
            ko: $node에 예전 타깃의 세션이 남아 있어 예전 디스크가 그대로 보입니다. 로그아웃한 뒤 다시 로그인합니다.
            en: $node has kept its session from the earlier target, and still lists the old disks. Log out, and log in again.
          command: {machine: $node, type: iscsiadm -m node --logout; iscsiadm -m discovery -t sendtargets -p 192.168.90.140 --login}

  - id: fencing
    title: {ko: 펜싱과 pcs-lab, en: Fencing and pcs-lab}
    slides:
      machines: *from-node4
      subject: fencing
      goals:
        - id: device
          level: extended
          latched: true
          text: {ko: fence_scsi 장치를 시작했습니다., en: You have started a fence_scsi device.}
          settling: '!idle'
          checks:
            - running: fence_scsi
        - id: fenced
          level: extended
          latched: true
          text: {ko: 노드 하나를 펜싱하여 디스크에서 그 키를 없앴습니다., en: 'You have fenced a node, which removed its key from the disk.'}
          checks:
            - holds: >-
                reached('device') && size(machines.node4.cluster.online) < size(machines.node4.cluster.nodes)
                && machines.node4.target.backstores.exists(b, size(b.keys) > 0 && size(b.keys) < size(machines.node4.cluster.nodes))
              otherwise: {ko: 아직 키를 잃은 노드가 없습니다., en: No node has lost its key yet.}
        - id: rolled-back
          text: {ko: 클러스터와 타깃이 남아 있지 않습니다., en: Neither the cluster nor the target is left.}
          checks:
            - *running
            - *no-cluster
            - *no-target
            - *no-saved-target
        - id: ready
          text: {ko: '롤백한 네 노드에 주소, 이름, pcsd가 다시 준비되어 있습니다.', en: 'After the rollback, all four nodes have their addresses, names and pcsd again.'}
          checks:
            - each: *nodes
              holds: '!machines.$node.cluster.configured'
              otherwise: {ko: $node 노드를 아직 롤백하지 않았습니다., en: $node has not been rolled back yet.}
            - each: *nodes
              holds: machines.$node.hostname == '$node.example.com'
              otherwise: {ko: $node의 호스트 이름이 $node.example.com이 아닙니다., en: The host name of $node is not $node.example.com.}
            - each: *nodes
              holds: "['1', '2', '3', '4'].all(i, resolves('$node', 'node' + i + '.example.com', '192.168.90.1' + i + '0'))"
              otherwise: {ko: $node에서 internal 주소로 해석되지 않는 노드 이름이 있습니다., en: 'On $node, not all four names resolve to their internal addresses.'}
            - each: *nodes
              holds: password('$node', 'hacluster', 'centos')
              otherwise: {ko: $node에서 hacluster의 암호가 centos가 아닙니다., en: 'On $node, the password of hacluster is not centos.'}
            - each: *nodes
              holds: machines.$node.units.pcsd.active && machines.$node.units.firewalld.active
              otherwise: {ko: $node에서 pcsd 또는 firewalld가 실행되고 있지 않습니다., en: pcsd or firewalld is not running on $node.}
            - each: [node2, node3, node4]
              servedAt: {address: '$node.example.com:2224', from: node1}
            - servedAt: {address: 'node1.example.com:2224', from: node4}
      hints:
        - goal: device
          nudge:
            ko: fence_scsi에는 모든 노드의 에이전트와 모든 노드에 보이는 디스크가 필요합니다.
            en: fence_scsi needs its agent on every node, and a disk that they all see.
          diagnosis:
            ko: 2절처럼 fence-agents-scsi를 설치하고 장치를 만듭니다. 시작하지 못했다면 Failed Resource Actions에 이유가 있습니다.
            en: Install fence-agents-scsi and create the device, as in section 2. If it didn't start, Failed Resource Actions says why.
          command: {machine: node4, type: pcs status}
        - goal: fenced
          nudge:
            ko: fence_scsi는 노드의 전원을 끄지 않고 디스크에서 그 노드의 키를 지웁니다.
            en: fence_scsi removes a node's key from the disk, and leaves its power on.
          diagnosis:
            ko: 장치가 시작된 뒤 3절처럼 node4가 아닌 노드를 펜싱합니다. Fencing History에 성공 여부가 나옵니다.
            en: Once the device has started, fence a node other than node4, as in section 3. Fencing History says whether that succeeded.
          command: {machine: node4, type: pcs status --full}
        - goal: rolled-back
          nudge:
            ko: 연습문제에서는 클러스터와 타깃을 처음부터 다시 만듭니다.
            en: The exercise builds the cluster and the target from the beginning.
          diagnosis:
            ko: 4절처럼 네 머신을 모두 nodeN-pcs-setup으로 되돌립니다. 스냅샷이 없으면 클러스터를 삭제하고, 타깃의 설정을 비운 뒤 저장합니다.
            en: Return all four machines to nodeN-pcs-setup, as in section 4. Without those snapshots, destroy the cluster, and clear and save the target's configuration.
          command: {machine: host, type: 'for n in node{1..4}; do virsh snapshot-list $n; done'}
        - goal: ready
          nudge:
            ko: 롤백하면 스냅샷 뒤에 설정한 주소, 이름, 패키지가 모두 사라집니다.
            en: A rollback discards the addresses, names and packages that came after the snapshot.
          diagnosis:
            ko: 롤백한 뒤 4절의 나머지 명령을 네 노드 모두에서 실행합니다. 무엇이 빠졌는지는 목표 아래에 나옵니다.
            en: After the rollback, run the rest of section 4 on all four nodes. The line under the goal names what is missing.
          command: {machine: node1, type: hostname; ip -brief address; cat /etc/hosts}
    exercise:
      lab: pcs-lab
      rebuilds: [cluster, backstores]
      # Later slides need the target on node4. Where node2 is meant as the node that stays out, it is kept.
      replace:
        node2: node4
        192.168.90.120: 192.168.90.140
        node2.example.com: node2.example.com
        Leave out node2: Leave out node2
        node2는 포함하지: node2는 포함하지
        The storage server stays outside: node2 stays outside
      ends: all

  - id: acl
    title: {ko: 접근 제어 목록(ACL), en: Access control lists}
    slides:
      machines: *from-node4
      goals:
        - &members
          id: members
          text: {ko: 네 노드가 모두 클러스터에서 온라인입니다., en: All four nodes are online in the cluster.}
          settling: "['node1', 'node2', 'node3', 'node4'].all(n, machines[n].units.pacemaker.active) && size(machines.node4.cluster.online) < size(machines.node4.cluster.nodes)"
          checks:
            - each: *nodes
              holds: "'$node.example.com' in machines.node4.cluster.nodes"
              otherwise: {ko: node4의 클러스터에 이름이 $node.example.com인 노드가 없습니다., en: The cluster of node4 has no node named $node.example.com.}
            - each: *nodes
              holds: "'$node.example.com' in machines.node4.cluster.online"
              otherwise: {ko: $node 노드가 온라인이 아닙니다., en: $node is not online.}
            - holds: size(machines.node4.cluster.standby) == 0 && size(machines.node4.cluster.maintenance) == 0
              otherwise: {ko: 스탠바이 또는 유지보수 모드인 노드가 있습니다., en: A node is in standby or in maintenance.}
        - id: disks
          level: extended
          text: {ko: node2에도 공유 디스크가 보입니다., en: node2 sees the shared disks too.}
          checks: [*connected]
        - id: reader
          level: extended
          text: {ko: ACL이 켜져 있고 읽기 역할을 가진 사용자가 있습니다., en: 'ACLs are enabled, and a user has a role that reads.'}
          checks:
            - holds: same(option('enable-acl'), 'true')
              otherwise: {ko: ACL이 꺼져 있습니다., en: ACLs are disabled.}
            - holds: cib('node4', "//acl_role[acl_permission/@kind='read'][@id=//acl_target/role/@id]")
              otherwise: {ko: 읽기 역할을 가진 사용자가 없습니다., en: No user has a role with a read permission.}
      hints:
        - &members-hint
          goal: members
          nudge:
            ko: 이후의 단계에는 리소스를 실행할 수 있는 노드 네 대가 필요합니다.
            en: The later steps need four nodes that can run resources.
          diagnosis:
            ko: 클러스터에 없는 노드는 전체 이름으로 pcs cluster node add를 실행해 추가합니다. 오프라인인 노드는 시작하고, 스탠바이와 유지보수 모드는 해제합니다.
            en: Add a missing node by its full name, with pcs cluster node add. Start a node that is offline, and end any standby or maintenance.
          command: {machine: node4, type: pcs status nodes}
        - goal: disks
          nudge:
            ko: 클러스터에 노드를 추가해도 디스크는 연결되지 않습니다.
            en: Adding a node to the cluster doesn't connect it to the disks.
          diagnosis:
            ko: 1절처럼 node2의 ACL을 만들고 node2에서 로그인합니다. 타깃의 이름은 직접 정한 것을 씁니다.
            en: Give node2 an ACL and log in from there, as in section 1. Use your own target's name.
          command: {machine: node4, type: targetcli ls /iscsi}
        - goal: reader
          nudge:
            ko: ACL은 켜야 적용되고, 역할은 사용자에게 주어야 적용됩니다.
            en: ACLs apply only once they are enabled, and a role only once a user has it.
          diagnosis:
            ko: 2절처럼 ACL을 켜고 읽기 역할을 만든 뒤 사용자에게 줍니다.
            en: Enable ACLs, create a role that reads, and give it to a user, as in section 2.
          command: {machine: node4, type: pcs acl}
    exercise:
      lab: acl
      # The slides have enabled ACLs, so an attempt must disable them to be without.
      replace:
        'node4# pcs acl enable': "# Precaution: the slides have enabled ACLs already.\nnode4# pcs acl enable"
        'without: acl enable': 'append: node4# pcs acl disable'
      # These need the resource web.
      without: [service, wrong/second-role.sh]
      # The lab's own are recorded on real nodes, where web runs.
      exam:
        - id: standby
          title: {ko: cluster-monitor가 node1을 standby로 전환하고 리소스를 중지하려 합니다., en: cluster-monitor tries to put node1 into standby and to stop a resource.}
          weight: 1
          do:
            - run: {machine: node4, command: pcs resource create trial ocf:pacemaker:Dummy}
            - run:
                machine: node4
                command: su - cluster-monitor -c "pcs client local-auth -u cluster-monitor -p readworld; pcs node standby node1.example.com; pcs resource disable trial"
          expect:
            - within: 15
              holds: >-
                !('node1.example.com' in machines.node4.cluster.standby)
                && cib('node4', "//primitive[@id='trial'][not(meta_attributes/nvpair[@name='target-role'])]")
              text: {ko: 아무것도 바뀌지 않습니다., en: Nothing changes.}
      promises:
        - id: node4-off
          succeeds:
            - cluster-monitor@node1-3$ crm_mon -1 | grep Online
            - node1-3# test "$(su - cluster-monitor -c 'crm_mon -1' | grep Started)" = "$(crm_mon -1 | grep Started)"
          under: [power-off]
          on: [node4]

  - id: alerts
    title: {ko: 알림, en: Alerts}
    slides:
      machines: *from-node4
      goals:
        - id: alert
          level: extended
          text: {ko: 모든 노드에 있는 스크립트가 수신자와 함께 알림으로 등록되어 있습니다., en: 'A script that every node has is registered as an alert, with a recipient.'}
          checks:
            - holds: cib('node4', '//alert/recipient')
              otherwise: {ko: 수신자가 있는 알림이 없습니다., en: There is no alert with a recipient.}
            - each: *nodes
              holds: machines.node4.alerts.paths.exists(path, file('$node', path) != '')
              otherwise: {ko: $node에 알림의 스크립트가 없습니다., en: $node lacks the alert's script.}
        - *members
      hints:
        - goal: alert
          nudge:
            ko: 알림 설정은 모든 노드에 전달되지만 스크립트는 전달되지 않습니다.
            en: The cluster copies an alert's configuration to every node, but not its script.
          diagnosis:
            ko: 1절처럼 네 노드 모두에 스크립트를 설치한 뒤, 알림을 만들고 수신자를 추가합니다.
            en: Install the script on all four nodes, then create the alert and add its recipient, as in section 1.
          command: {machine: node4, type: pcs alert; ls -l /var/lib/pacemaker}
        - *members-hint
    exercise:
      lab: alert-smtp

  - id: scores
    title: {ko: 기본 명령과 점수, en: Everyday commands and scores}
    slides:
      machines: *from-node4
      goals:
        - id: can-run
          text: {ko: 클러스터가 리소스를 시작할 수 있습니다., en: The cluster can start resources.}
          checks:
            - holds: same(option('stonith-enabled'), 'false') || size(fenceDevices('node1')) > 0
              otherwise: {ko: 펜싱이 켜져 있는데 펜스 장치가 없습니다., en: 'Fencing is enabled, and there is no fence device.'}
            - holds: "!same(option('maintenance-mode'), 'true')"
              otherwise: {ko: 클러스터가 유지보수 모드입니다., en: The cluster is in maintenance mode.}
        - id: placed
          level: extended
          latched: true
          text: {ko: 리소스를 선호하는 노드에서 실행해 보았습니다., en: You have run a resource on the node that it prefers.}
          settling: '!idle'
          checks:
            - holds: machines.node4.cluster.resources.exists(id, runs(id) != '' && preference(runs(id), id) > 0)
              otherwise: {ko: 위치 제약 조건이 선호하는 노드에서 실행 중인 리소스가 없습니다., en: No resource is running on a node that a location constraint prefers.}
        - *members
      hints:
        - goal: can-run
          nudge:
            ko: 펜싱이 켜져 있는데 펜스 장치가 없으면 클러스터는 리소스를 시작하지 않습니다.
            en: While fencing is enabled and has no device, the cluster starts no resource.
          diagnosis:
            ko: 3절처럼 stonith-enabled=false를 설정하거나 펜스 장치를 만듭니다. maintenance-mode도 꺼져 있어야 합니다.
            en: Set stonith-enabled=false, as in section 3, or create a fence device. maintenance-mode must be off too.
          command: {machine: node4, type: pcs property}
        - goal: placed
          nudge:
            ko: 리소스는 점수가 가장 높은 노드에서 실행됩니다.
            en: A resource runs on the node with the highest score.
          diagnosis:
            ko: 3절처럼 리소스와 위치 제약 조건을 만들고, 리소스가 시작된 뒤에 삭제합니다.
            en: Create a resource and its location constraint, as in section 3, and let it start before you delete it.
          command: {machine: node4, type: crm_simulate -sL}
        - *members-hint
    exercise:
      lab: score

  - id: recovery-site
    title: {ko: 재해 복구 사이트, en: A recovery site}
    exercise:
      lab: dr
      replace:
        'node1# pcs host auth': "# Precaution: the earlier steps may have authenticated the nodes already.\nnode1# pcs host auth"
        'node3# pcs host auth': "# Precaution: the earlier steps may have authenticated the nodes already.\nnode3# pcs host auth"
        'node1# pcs cluster setup': "node1# pcs cluster destroy --all\nnode1# pcs cluster setup"
      ends: all

  - id: lvm
    title: {ko: 클러스터의 LVM2, en: LVM2 in a cluster}
    slides:
      subject: storage
      goals:
        - id: cluster
          text:
            ko: 네 노드가 모두 한 클러스터에서 리소스를 실행할 수 있고, 부팅할 때 클러스터를 시작합니다.
            en: All four nodes are in one cluster, can run resources, and start the cluster at boot.
          settling: '!idle'
          checks:
            - each: &all-four [node1, node2, node3, node4]
              holds: size(machines.$node.cluster.online) == 4
              otherwise: {ko: $node에서 온라인인 노드가 네 대가 아닙니다., en: $node does not see four nodes online.}
            - each: *all-four
              holds: machines.$node.units.pacemaker.enabled
              otherwise: {ko: $node에서 부팅할 때 클러스터가 시작하지 않습니다., en: The cluster does not start at boot on $node.}
            - holds: size(machines.node1.cluster.standby + machines.node1.cluster.maintenance) == 0 && !same(option('maintenance-mode'), 'true')
              otherwise: {ko: 스탠바이나 유지보수 모드가 아직 켜져 있습니다., en: Standby or maintenance is still on.}
        - id: fencing
          text: {ko: 모든 노드를 펜싱할 수 있습니다., en: Every node can be fenced.}
          settling: '!idle'
          checks:
            - running: stonith
            - fenceable: all
        - id: identity
          text:
            ko: 모든 노드에 iSCSI 디스크 세 개와 LVM 시스템 ID가 있습니다.
            en: Every node has the three iSCSI disks and an LVM system ID.
          checks:
            - each: *all-four
              holds: size(machines.$node.initiator.disks) >= 3 && machines.$node.initiator.automatic
              otherwise:
                ko: $node에서 iSCSI 디스크 세 개가 지금 또는 재부팅 뒤에 보이지 않습니다. iSCSI 슬라이드처럼 타깃에 로그인합니다.
                en: $node lacks the three iSCSI disks, now or after a reboot. Log in to the target, as on the iSCSI slides.
            - each: *all-four
              holds: lvm('$node').systemId == machines.$node.hostname
              otherwise: {ko: $node의 시스템 ID가 호스트 이름이 아닙니다., en: The system ID of $node is not its host name.}
        - id: volume
          level: extended
          text:
            ko: 클러스터가 공유 볼륨을 마운트하고, 어느 노드든 넘겨받을 수 있습니다.
            en: The cluster mounts a shared volume, and any node can take it over.
          settling: '!idle'
          checks:
            - running: LVM-activate
            - running: Filesystem
            - takesOver: {resource: Filesystem, on: all}
      hints:
        - goal: cluster
          nudge:
            ko: 노드는 한 클러스터에만 속할 수 있습니다.
            en: A node can belong to only one cluster.
          diagnosis:
            ko: 1절처럼 두 사이트의 클러스터를 삭제하고 네 노드로 하나를 만듭니다. --enable을 쓰고, 스탠바이와 유지보수 모드는 다시 해제합니다.
            en: Destroy both sites' clusters, and set up one of all four nodes with --enable, as in section 1. End the standby and the maintenance again.
          command: {machine: node1, type: pcs status}
        - goal: fencing
          nudge:
            ko: 클러스터는 노드를 펜싱한 뒤에야 그 노드의 볼륨을 넘겨받습니다.
            en: The cluster takes over a node's volume only after it has fenced that node.
          diagnosis:
            ko: 3절처럼 모든 노드에 에이전트를 설치하고, 네 노드가 모두 pcmk_host_list에 있는 펜스 장치를 만듭니다.
            en: Install the agents on every node, and create a fence device whose pcmk_host_list has all four, as in section 3.
          command: {machine: node1, type: pcs stonith config; pcs stonith status}
        - goal: identity
          nudge:
            ko: LVM은 시스템 ID로 볼륨 그룹을 어느 노드가 소유하는지 구별합니다.
            en: LVM tells by the system ID which node owns a volume group.
          diagnosis:
            ko: 4절처럼 네 노드 모두에서 system_id_source를 uname으로 설정합니다. 디스크가 보이지 않는 노드는 타깃에 로그인해야 합니다.
            en: Set system_id_source to uname on all four nodes, as in section 4. A node that doesn't list the disks must log in to the target.
          command: {machine: node1, type: lsblk --scsi; lvm systemid}
        - goal: volume
          nudge:
            ko: 노드는 자신의 장치 파일에 있는 디스크의 볼륨만 넘겨받을 수 있습니다.
            en: A node can take over only a volume whose disk is in its devices file.
          diagnosis:
            ko: 4절처럼 한 노드에서 볼륨을 만들고 다른 노드에서 lvmdevices --adddev를 실행합니다. 그룹에서는 LVM-activate가 Filesystem보다 앞에 옵니다.
            en: Create the volume on one node and run lvmdevices --adddev on the others, as in section 4. In the group, LVM-activate comes before Filesystem.
          command: {machine: node1, type: vgs --foreign -o+systemid; pcs resource status}
    exercise:
      lab: lvm
      unscored: [identity]
      # node4 is a member, and LVM has a devices file.
      replace:
        'node1# partprobe /dev/sdc': |-
          node4# partprobe /dev/sdc && lvmdevices --adddev /dev/sdc1
          node1# partprobe /dev/sdc && lvmdevices --adddev /dev/sdc1
        'node2# partprobe /dev/sdc': 'node2# partprobe /dev/sdc && lvmdevices --adddev /dev/sdc1'
        'without: node2# sed': 'append: node2# sed -i /^system_id_source/d /etc/lvm/lvm.conf'
        'node3# parted --script /dev/sdc mklabel gpt mkpart primary 0% 100% set 1 lvm on; vgcreate --setautoactivation n ha_lvm_vg_sdc /dev/sdc1; lvcreate -l 100%FREE': >-
          node3# parted --script /dev/sdc mklabel gpt mkpart primary 0% 100% set 1 lvm on;
          vgcreate --systemid "" --setautoactivation n ha_lvm_vg_sdc /dev/sdc1; lvcreate -l 100%FREE
      # It is reasonable to keep services off the node that serves the disks.
      tolerated: &off-node4
        - {weakness: takeover-forbidden, on: [node4]}
        - {weakness: leftover-ban, on: [node4]}

  - id: nfs
    title: {ko: NFS 서비스, en: NFS service}
    slides:
      subject: storage
      goals:
        - id: volume
          level: extended
          text: {ko: 모든 노드가 NFS를 제공할 준비가 되어 있습니다., en: Every node is ready to serve NFS.}
          checks:
            - each: *all-four
              holds: "'nfs-utils' in machines.$node.packages"
              otherwise: {ko: $node에 nfs-utils가 설치되어 있지 않습니다., en: nfs-utils is not installed on $node.}
            - each: *all-four
              admits: {machine: $node, from: 192.168.90.0/24, port: 2049}
        - id: share
          level: extended
          latched: true
          text:
            ko: 클러스터가 공유 볼륨의 디렉터리를 가상 IP로 내보냅니다.
            en: The cluster exports a directory of a shared volume at a virtual IP.
          settling: '!idle'
          checks:
            - running: nfsserver
            - running: exportfs
            - holds: resources('exportfs').all(e, resources('Filesystem').exists(fs, inside(e.parameters.directory, fs.parameters.directory)))
              otherwise: {ko: 내보내는 디렉터리가 공유 볼륨에 있지 않습니다., en: An exported directory is not on a shared volume.}
            - running: IPaddr2
        - id: cleared
          text:
            ko: 클러스터가 동작하고, NFS 서버와 192.168.90.250 주소를 쓰는 리소스가 남아 있지 않습니다.
            en: The cluster runs, and no resource is left that has the NFS server or 192.168.90.250.
          settling: '!idle'
          checks:
            - &cluster-runs
              each: *all-four
              holds: size(machines.$node.cluster.online) == 4 && lvm('$node').systemId != ''
              otherwise:
                ko: LVM 슬라이드에서 만든 클러스터가 필요합니다. $node에서 온라인인 노드가 네 대가 아니거나 LVM 시스템 ID가 없습니다.
                en: This needs the cluster from the LVM slides. $node does not see four nodes online, or has no LVM system ID.
            - holds: size(resources('nfsserver|exportfs|nfsnotify') + resources('IPaddr2 ip=192.168.90.250')) == 0
              otherwise: {ko: 시연에서 만든 리소스가 아직 있습니다., en: Resources of the demonstration are still there.}
            - each: *all-four
              holds: "'nfs-utils' in machines.$node.packages"
              otherwise: {ko: $node에 nfs-utils가 설치되어 있지 않습니다., en: nfs-utils is not installed on $node.}
      hints:
        - goal: volume
          nudge:
            ko: NFS 서버는 어느 노드로든 이동할 수 있습니다.
            en: The NFS server may move to any node.
          diagnosis:
            ko: 1절처럼 네 노드 모두에 nfs-utils를 설치하고, 방화벽에서 nfs를 영구 허용한 뒤 다시 읽습니다.
            en: On all four nodes, install nfs-utils, allow nfs permanently and reload the firewall, as in section 1.
          command: {machine: node1, type: rpm -q nfs-utils; firewall-cmd --list-services}
        - goal: share
          nudge:
            ko: 그룹은 순서대로 시작하므로, 시작하지 못한 첫 멤버가 나머지를 막습니다.
            en: A group starts in order, so the first member that can't start holds back the rest.
          diagnosis:
            ko: 2절의 순서대로 볼륨, 파일 시스템, 서버, 내보내기, 주소를 만듭니다. 내보내는 디렉터리는 그 파일 시스템 안에 있어야 합니다.
            en: Create the volume, file system, server, exports and address in the order of section 2. The exported directories must be on that file system.
          command: {machine: node1, type: pcs status}
        - goal: cleared
          nudge:
            ko: 노드에는 NFS 서버가 하나뿐이고, 연습문제에서 그 서버가 필요합니다.
            en: A node has only one NFS server, and the exercise needs it.
          diagnosis:
            ko: 3절처럼 시연의 그룹을 삭제합니다. 1절의 패키지와 LVM 단계의 클러스터는 그대로 있어야 합니다.
            en: Delete the demonstration's group, as in section 3. The package of section 1 and the cluster of the LVM step must stay.
          command: {machine: node1, type: pcs status}
    exercise:
      lab: nfs-vdo
      # node4 is a member, LVM has a devices file, and the fence device lists its disks.
      replace:
        for n in node1 node2 node3: for n in node{1..4}
        "node3# for n in node1 node2 node3; do ssh $n 'firewall-cmd": |-
          # Precaution: the slides have opened the firewalls already.
          node3# for n in node{1..4}; do ssh $n 'firewall-cmd
        'node3# lvcreate': |-
          node1-2# lvmdevices --adddev /dev/sde
          node4# lvmdevices --adddev /dev/sde
          node3# pcs stonith update-scsi-devices iscsi-shooter add /dev/disk/by-id/wwn-$(lsblk -dno WWN /dev/sde)
          node3# lvcreate
        '; lvcreate': |-

          node1-2# lvmdevices --adddev /dev/sde
          node4# lvmdevices --adddev /dev/sde
          node3# pcs stonith update-scsi-devices iscsi-shooter add /dev/disk/by-id/wwn-$(lsblk -dno WWN /dev/sde)
          node3# lvcreate
        'from: wrong/only-node4-admitted.sh': 'append: node2# firewall-cmd --permanent --remove-service={nfs,nfs3}'
      # The slides have opened the firewalls.
      without: [wrong/only-node4-admitted.sh]
      goals:
        - id: fenced-disk
          text: &fenced-disk {ko: 펜싱이 새 디스크도 보호합니다., en: Fencing protects the new disk too.}
          checks:
            - holds: has(lvm('node3').vgs.ha_lvm_vg_vdo)
              otherwise: {ko: node3에서 ha_lvm_vg_vdo가 보이지 않습니다., en: node3 does not see ha_lvm_vg_vdo.}
            - probe:
                machine: node3
                run: >-
                  pcs stonith config | grep -q type=fence_scsi || exit 0;
                  for pv in $(vgs --foreign --noheadings -o pv_name ha_lvm_vg_vdo);
                  do fence_scsi --action=status --plug=$(crm_node -n) --devices=${pv%%[0-9]*} || exit; done
              otherwise: &unfenced-disk
                ko: fence_scsi의 devices에 이 볼륨의 디스크가 없어서, 펜싱된 노드가 계속 쓸 수 있습니다.
                en: The volume's disk is not among the devices of fence_scsi, so a fenced node could still write to it.
      hints:
        - goal: fenced-disk
          when: has(lvm('node3').vgs.ha_lvm_vg_vdo)
          nudge: &fence-look {ko: 'pcs stonith config와 lsblk -o NAME,WWN의 출력을 비교합니다.', en: 'Compare pcs stonith config with lsblk -o NAME,WWN.'}
          diagnosis: &fence-why
            ko: update-scsi-devices는 다른 리소스를 재시작하지 않고 디스크를 추가합니다.
            en: update-scsi-devices adds a disk without restarting the other resources.
          command:
            machine: node3
            type: >-
              pcs stonith update-scsi-devices resource(fence_scsi)
              add /dev/disk/by-id/wwn-$(lsblk -dno WWN fact(lvm('node3').vgs.ha_lvm_vg_vdo.pvs[0]))
      tolerated: *off-node4

  - id: apache
    title: {ko: 아파치 서비스, en: Apache service}
    slides:
      goals:
        - id: prepared
          text: {ko: 클러스터의 모든 노드가 아파치를 실행할 준비가 되어 있습니다., en: Every node of the cluster is ready to run Apache.}
          checks:
            - *cluster-runs
            - each: *all-four
              holds: "'httpd' in machines.$node.packages && httpd('$node', '').hasStatusPage"
              otherwise: {ko: $node에 httpd나 상태 페이지가 없습니다., en: $node lacks httpd or its status page.}
            - each: *all-four
              admits: {machine: $node, from: 192.168.90.0/24, port: 80}
        - id: site
          text:
            ko: ha_httpd 그룹이 http://192.168.90.210/ 주소에서 응답합니다.
            en: The group ha_httpd answers at http://192.168.90.210/.
          settling: '!idle'
          checks:
            - running: ha_httpd
            - holds: resources('ha_httpd').exists(r, r.agent.matches('apache|httpd'))
              otherwise: {ko: ha_httpd에 웹 서버 리소스가 없습니다., en: ha_httpd has no web server.}
            - servedAt: {address: 'http://192.168.90.210/index.html', from: node4}
        - id: room
          text:
            ko: 두 번째 사이트가 쓸 node1과 마운트 지점 /var/www/html이 비어 있습니다.
            en: node1 and the mount point /var/www/html are free for a second site.
          settling: '!idle'
          checks:
            - holds: "!(runs('ha_httpd') in ['', 'node1'])"
              otherwise: {ko: ha_httpd가 node1이 아닌 노드에서 실행되어야 합니다., en: ha_httpd must run on a node other than node1.}
            - holds: size(resources('Filesystem directory=/var/www/html')) == 0
              otherwise: {ko: /var/www/html에 마운트하는 리소스가 이미 있습니다., en: A resource already mounts /var/www/html.}
      hints:
        - goal: prepared
          nudge:
            ko: 에이전트는 상태 페이지로 아파치를 감시합니다.
            en: The agent monitors Apache through its status page.
          diagnosis:
            ko: 1절처럼 네 노드 모두에 httpd를 설치하고, 상태 페이지를 설정하고, 방화벽에서 http를 허용합니다.
            en: On all four nodes, install httpd, configure the status page and allow http, as in section 1.
          command: {machine: node1, type: rpm -q httpd; grep -rs server-status /etc/httpd; firewall-cmd --list-services}
        - goal: site
          nudge:
            ko: 연습문제는 이 사이트를 그룹 이름과 주소로 가리킵니다.
            en: The exercise knows this site by its group's name and its address.
          diagnosis:
            ko: 2절처럼 볼륨에 페이지를 만들고, 3절처럼 ha_httpd 그룹에 볼륨, 파일 시스템, 192.168.90.210, 서버를 넣습니다.
            en: Put a page on a volume, as in section 2. Then give the group ha_httpd that volume, its file system, 192.168.90.210 and the server, as in section 3.
          command: {machine: node1, type: pcs status}
        - goal: room
          nudge:
            ko: 두 웹 사이트는 한 노드의 80번 포트를 함께 쓸 수 없습니다.
            en: Two web sites can't share port 80 of one node.
          diagnosis:
            ko: 3절처럼 ha_httpd가 node1을 피하게 하고, 볼륨은 /var/www에 마운트합니다.
            en: Let ha_httpd avoid node1 and mount its volume on /var/www, as in section 3.
          command: {machine: node1, type: pcs resource status; pcs constraint}
    exercise:
      lab: apache
      unscored: [prepared]
      # No disk is left, and the first site may have any page and any ids.
      replace:
        # node4 may be a member too.
        'command: pcs node standby node1.example.com node3.example.com}': >-
          command: "pcs node standby $(crm_node -l | awk '$2 !~ /^node2/ {print $2}')"}
        'node1# vgcreate --setautoactivation n vg_web /dev/sdd': |-
          node4# targetcli backstores/fileio create web /var/lib/iscsi_disks/web.img 1G
          node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/web
          node4# targetcli saveconfig
          node1-4# iscsiadm -m session --rescan
          node1# pcs stonith update-scsi-devices iscsi-shooter add /dev/disk/by-id/wwn-$(lsblk -dno WWN /dev/sdf)
          node1# vgcreate --setautoactivation n vg_web /dev/sdf
          node2-4# lvmdevices --adddev /dev/sdf
        'node1# pcs constraint location web_group prefers': |-
          # Precaution: the cluster may choose node1 by itself, but needn't.
          node1# pcs constraint location web_group prefers
        runs('website'): runs('ha_httpd')
        'from: node4, shows: Hello Pacemaker': 'from: node4'
        grep 'Hello Pacemaker': grep -v 'Hello ApACHE'
        'from: wrong/unread-status-page.sh': 'append: node1# rm /etc/httpd/conf.d/server-status.conf'
      without: [wrong/unread-status-page.sh]
      goals:
        - id: fenced-disk
          text: *fenced-disk
          checks:
            - holds: has(lvm('node1').vgs.vg_web)
              otherwise: {ko: node1에서 vg_web이 보이지 않습니다., en: node1 does not see vg_web.}
            - probe:
                machine: node1
                run: >-
                  pcs stonith config | grep -q type=fence_scsi || exit 0;
                  for pv in $(vgs --foreign --noheadings -o pv_name vg_web);
                  do fence_scsi --action=status --plug=$(crm_node -n) --devices=${pv%%[0-9]*} || exit; done
              otherwise: *unfenced-disk
      hints:
        - goal: service
          when: "!has(lvm('node1').vgs.vg_web) && size(machines.node1.initiator.disks) == size(machines.node4.target.backstores) && size(lvm('node1').unused) == 0"
          nudge: {ko: node1에서 lsblk -f를 실행합니다., en: Run lsblk -f on node1.}
          diagnosis: {ko: 모든 디스크를 다른 서비스가 쓰고 있습니다. 타깃에 LUN을 추가합니다., en: Other services use all the disks. Add a LUN to the target.}
          command:
            machine: node4
            type: >-
              targetcli backstores/fileio create web /var/lib/iscsi_disks/web.img 1G;
              targetcli iscsi/fact(machines.node4.target.names[0])/tpg1/luns create /backstores/fileio/web; targetcli saveconfig
        - goal: service
          each: *all-four
          when: size(machines.$node.initiator.disks) < size(machines.node4.target.backstores.filter(b, b.exported))
          nudge: {ko: $node에서 lsblk를 실행합니다., en: Run lsblk on $node.}
          diagnosis: {ko: 새 LUN은 세션을 다시 스캔한 노드에만 보입니다., en: A node sees a new LUN only after it rescans its session.}
          command: {machine: $node, type: iscsiadm -m session --rescan}
        - goal: fenced-disk
          when: has(lvm('node1').vgs.vg_web)
          nudge: *fence-look
          diagnosis: *fence-why
          command:
            machine: node1
            type: >-
              pcs stonith update-scsi-devices resource(fence_scsi)
              add /dev/disk/by-id/wwn-$(lsblk -dno WWN fact(lvm('node1').vgs.vg_web.pvs[0]))
      tolerated: *off-node4

  - id: mysql
    title: {ko: GFS2와 MySQL, en: GFS2 and MySQL}
    slides:
      subject: storage
      goals:
        - id: locking
          level: extended
          text: {ko: 클러스터가 모든 노드에서 잠금 관리자를 실행합니다., en: The cluster runs the lock managers on every node.}
          settling: '!idle'
          checks:
            - holds: "['controld', 'lvmlockd'].all(agent, resources(agent).exists(r, size(r.machines) == 4))"
              otherwise: {ko: controld나 lvmlockd가 실행되지 않는 노드가 있습니다., en: Some node does not run controld or lvmlockd.}
        - id: mounted
          level: extended
          text: {ko: 모든 노드가 GFS2 파일 시스템 하나를 동시에 마운트합니다., en: All nodes mount one GFS2 file system at the same time.}
          settling: '!idle'
          checks:
            - running: Filesystem fstype=gfs2
            - each: *all-four
              running: {resource: Filesystem fstype=gfs2, on: $node}
        - id: options
          level: extended
          text: {ko: 클러스터가 반으로 갈라져도 한쪽이 쿼럼을 유지합니다., en: One half of the cluster keeps quorum in an even split.}
          checks:
            - holds: "'auto_tie_breaker' in machines.node4.cluster.quorumOptions"
              otherwise: {ko: 실행 중인 corosync에 auto_tie_breaker가 꺼져 있습니다., en: auto_tie_breaker is off in the running corosync.}
        - id: running
          text: {ko: 네 노드가 모두 온라인입니다., en: All four nodes are online.}
          settling: '!idle'
          checks:
            - each: *all-four
              holds: size(machines.$node.cluster.online) == 4
              otherwise: {ko: $node에서 온라인인 노드가 네 대가 아닙니다., en: $node does not see four nodes online.}
      hints:
        - goal: locking
          nudge:
            ko: GFS2를 마운트하는 노드마다 잠금 관리자가 필요합니다.
            en: Every node that mounts GFS2 needs the lock managers.
          diagnosis:
            ko: 2절처럼 모든 노드에 패키지를 설치하고 use_lvmlockd를 켠 뒤, controld와 lvmlockd의 그룹을 클론으로 만듭니다.
            en: Install the packages and switch use_lvmlockd on, on every node. Then clone a group of controld and lvmlockd, as in section 2.
          command: {machine: node4, type: pcs status}
        - goal: mounted
          nudge:
            ko: GFS2는 잠금 테이블에 이름이 적힌 클러스터에서만, 저널 수만큼의 노드에 마운트됩니다.
            en: GFS2 mounts only in the cluster that its lock table names, and on as many nodes as it has journals.
          diagnosis:
            ko: 3절처럼 공유 볼륨 그룹에 저널이 네 개인 파일 시스템을 만들고, 그 그룹을 클론으로 만듭니다.
            en: Create a file system with four journals in a shared volume group, and clone its group, as in section 3.
          command: {machine: node4, type: pcs status}
        - goal: options
          nudge:
            ko: 네 노드가 둘씩 갈라지면 어느 쪽도 과반수가 아닙니다.
            en: If four nodes split in two, neither half has a majority.
          diagnosis:
            ko: 쿼럼 옵션은 클러스터가 중지된 동안에만 바꿀 수 있습니다. 4절처럼 중지하고 auto_tie_breaker=1을 설정한 뒤 다시 시작합니다.
            en: Quorum options change only while the cluster is stopped. Stop it, set auto_tie_breaker=1 and start it, as in section 4.
          command: {machine: node4, type: pcs quorum config}
        - goal: running
          nudge:
            ko: 연습문제는 실행 중인 클러스터에서 시작합니다.
            en: The exercise begins on a running cluster.
          diagnosis:
            ko: 꺼진 머신을 켜고, 4절처럼 pcs cluster start --all로 모든 노드를 시작합니다.
            en: Switch on any machine that is off, and start every node with pcs cluster start --all, as in section 4.
          command: {machine: node4, type: pcs status nodes}
    exercise:
      lab: mysql
      # The slide's address is the web site's.
      replace:
        192.168.90.210: 192.168.90.220
        192\.168\.90\.210: 192\.168\.90\.220
        "node3# pcs resource delete httpd_vip\n": ''
        'pcs resource delete httpd_vip; ': ''
      without: [wrong/address-twice.sh]
      # Each web site is barred from whichever node the other has come to run on.
      tolerated:
        - {weakness: takeover-forbidden, resource: web_group}
        - {weakness: takeover-forbidden, resource: ha_httpd}

  - id: wordpress
    title: {ko: '종합문제: WordPress와 MariaDB', en: 'Final exercise: WordPress and MariaDB'}
    slides:
      goals:
        - id: destroyed
          text: {ko: 어느 노드에도 클러스터가 없습니다., en: No node is in a cluster.}
          checks:
            - each: *all-four
              holds: machines.$node.running && !machines.$node.cluster.configured
              otherwise: {ko: $node의 전원이 꺼져 있거나 클러스터 구성이 남아 있습니다., en: '$node is powered off, or still has a cluster configuration.'}
        - id: leftovers
          text: {ko: MySQL과 공유 잠금 설정이 남아 있지 않습니다., en: MySQL and the setting for shared locking are gone.}
          checks:
            - each: [node1, node2, node3]
              holds: "!('mysql-server' in machines.$node.packages) && !allows('$node', '192.168.90.140', 3306)"
              otherwise: {ko: $node에 mysql-server가 있거나 3306번 포트가 열려 있습니다., en: '$node still has mysql-server, or port 3306 is open.'}
            - each: [node1, node2, node3]
              holds: "!file('$node', '/etc/lvm/lvm.conf').matches(r'(?m)^\\s*use_lvmlockd *= *1')"
              otherwise: {ko: $node에서 use_lvmlockd가 아직 켜져 있습니다., en: use_lvmlockd is still on on $node.}
        - id: disk
          text: {ko: 세 노드에 비어 있는 공유 디스크가 있습니다., en: The three nodes have an empty shared disk.}
          checks:
            - each: [node1, node2, node3]
              holds: size(lvm('$node').unused) > 0
              otherwise: {ko: $node에 비어 있는 iSCSI 디스크가 없습니다., en: $node has no empty iSCSI disk.}
      hints:
        - goal: destroyed
          nudge:
            ko: 종합문제에서는 클러스터를 새로 만듭니다.
            en: The final exercise builds a new cluster.
          diagnosis:
            ko: 1절처럼 클러스터를 중지하고 삭제합니다. 그때 꺼져 있던 노드에는 설정이 남으므로, 켠 뒤 그 노드에서 pcs cluster destroy --force를 실행합니다.
            en: 'Stop and destroy the cluster, as in section 1. A node that was off keeps its configuration: switch it on, and run pcs cluster destroy --force there.'
          command: {machine: host, type: virsh list --all}
        - goal: leftovers
          nudge:
            ko: 클러스터를 삭제해도 노드의 패키지와 설정은 남습니다.
            en: Destroying a cluster leaves the nodes' packages and settings.
          diagnosis:
            ko: 2절처럼 MySQL과 그 방화벽 규칙을 제거하고 use_lvmlockd를 끕니다. 3306번 포트를 번호로 열었다면 --remove-port로 닫습니다.
            en: Remove MySQL and its firewall rule, and switch use_lvmlockd off, as in section 2. If you opened port 3306 by number, close it with --remove-port.
          command: {machine: node3, type: rpm -q mysql-server; firewall-cmd --list-all; grep 'use_lvmlockd =' /etc/lvm/lvm.conf}
        - goal: disk
          nudge:
            ko: 삭제한 클러스터의 예약이 디스크에 남아 쓰기를 거부할 수 있습니다.
            en: The old cluster's reservation stays on the disk, and may refuse your writes.
          diagnosis:
            ko: 3절처럼 예약을 해제하고 디스크를 지운 뒤, 모든 노드에서 파티션 테이블을 다시 읽습니다.
            en: Clear the reservation, wipe the disk, and have every node read its partition table again, as in section 3.
          command: {machine: node1, type: lsblk -f}
    exercise:
      lab: wordpress
      ends: all
      # LVM has a devices file.
      replace:
        'node1# pcs host auth': |-
          # Precaution: the earlier steps may have authenticated the nodes already.
          node1# pcs host auth
        'node1# lvcreate': |-
          node2-3# lvmdevices --adddev /dev/sdb
          node1# lvcreate
        '/dev/sdb; lvcreate': |-
          /dev/sdb
          node2-3# lvmdevices --adddev /dev/sdb
          node1# lvcreate
        "node1# for n in node{1..3}; do ssh $n 'dnf -y --enablerepo": |-
          # Precaution: the LVM step has installed the agent already.
          node1# for n in node{1..3}; do ssh $n 'dnf -y --enablerepo
        "node1# for n in node{1..3}; do ssh $n 'install -m": |-
          # Precaution: the step on alerts has installed the script already.
          node1# for n in node{1..3}; do ssh $n 'install -m
        "node1# for n in node{1..3}; do ssh $n 'firewall-cmd": |-
          # Precaution: the Apache step has opened the firewalls already.
          node1# for n in node{1..3}; do ssh $n 'firewall-cmd
        "node1# for n in node{1..3}; do ssh $n 'printf": |-
          # Precaution: the Apache step has added the status page already.
          node1# for n in node{1..3}; do ssh $n 'printf
        "node1# for n in node{1..3}; do ssh $n 'sed -i \"s/^.*system_id": |-
          # Precaution: the LVM step has set the system IDs already.
          node1# for n in node{1..3}; do ssh $n 'sed -i "s/^.*system_id
