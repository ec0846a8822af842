id: whole-course-2025
title: {ko: 내 클러스터로 과정 전체 따라 하기(2025년판), en: 'The whole course on your own cluster, 2025 edition'}
world: bare
tools: course
machines: [node1, node2, node3, node4, host]

steps:
  - id: cluster
    title: {ko: 첫 클러스터, en: The first cluster}
    slides:
      machines: [host, node1, node2, node3, node4]
      goals:
        - id: snapshots
          text: {ko: 노드마다 스냅샷 nodeN-pcs-setup이 있습니다., en: Each node has a snapshot nodeN-pcs-setup.}
          checks:
            - each: &nodes [node1, node2, node3, node4]
              probe: {machine: host, run: virsh snapshot-info $node $node-pcs-setup}
              otherwise: {ko: $node에 $node-pcs-setup 스냅샷이 없습니다., en: $node has no snapshot $node-pcs-setup.}
        - id: prepared
          level: extended
          latched: true
          text: {ko: 네 노드에서 pcsd를 시작했습니다., en: You have started pcsd on all four nodes.}
          checks:
            - &pcsd
              each: *nodes
              holds: machines.$node.units.pcsd.active && machines.$node.units.firewalld.active
              otherwise: {ko: $node에서 pcsd 또는 firewalld가 실행되고 있지 않습니다., en: pcsd or firewalld is not running on $node.}
        - id: formed
          level: extended
          latched: true
          text: {ko: 클러스터를 만들고 네 번째 노드를 추가했습니다., en: 'You have set up a cluster, and added the fourth node.'}
          checks:
            - holds: size(machines.node1.cluster.online) == 4
              otherwise: {ko: node1에서 온라인인 노드가 네 대가 아닙니다., en: node1 does not see four nodes online.}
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
        - goal: snapshots
          nudge:
            ko: 스냅샷은 호스트에서 머신마다 따로 만듭니다.
            en: Each machine needs its own snapshot, which is taken on the host.
          diagnosis:
            ko: 1절처럼 아무것도 설치하기 전에 네 머신의 스냅샷을 만듭니다. 이름은 머신마다 다릅니다.
            en: Take a snapshot of all four machines before you install anything, as in section 1. Each has its own name.
          command: {machine: host, type: 'for n in node{1..4}; do virsh snapshot-list $n; done'}
        - goal: prepared
          nudge:
            ko: pcs는 각 노드의 pcsd를 통해 그 노드를 관리합니다.
            en: pcs manages each node through its pcsd.
          diagnosis:
            ko: 3절처럼 네 노드 모두에 pcs와 firewalld를 설치하고 두 서비스를 시작합니다. 설치되지 않은 서비스는 목록에 없습니다.
            en: Install pcs and firewalld on all four nodes and start both services, as in section 3. A service that isn't installed is missing from this list.
          command: {machine: node1, type: systemctl list-unit-files 'pcs*' 'firewalld*' 'sshd*'}
        - goal: formed
          nudge:
            ko: 노드는 인증한 뒤에야 클러스터에 넣을 수 있습니다.
            en: A node can join a cluster only once it is authenticated.
          diagnosis:
            ko: 4절처럼 세 노드로 클러스터를 만들고 node4를 --start와 함께 추가합니다. node4가 온라인이 된 뒤에 제거합니다.
            en: Set up a cluster of three and add node4 with --start, as in section 4. Let node4 come online before you remove it.
          command: {machine: node1, type: pcs status nodes || echo No cluster runs on node1.}
        - goal: rolled-back
          nudge:
            ko: 연습문제는 클러스터 소프트웨어가 없는 머신에서 시작합니다.
            en: The exercise begins on machines without cluster software.
          diagnosis:
            ko: 5절처럼 네 머신을 모두 nodeN-pcs-setup으로 되돌립니다. 스냅샷이 없으면 노드마다 클러스터를 삭제하고 pcs를 제거합니다.
            en: Return all four to nodeN-pcs-setup, as in section 5. Without those snapshots, destroy the cluster and remove pcs on each node.
          command: {machine: host, type: 'for n in node{1..4}; do virsh snapshot-list $n; done'}
    exercise:
      lab: cluster-lab
      # A snapshot that was taken later may have them.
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
            # A target that is only stopped comes back from its file.
            - &no-target
              holds: size(machines.node4.target.backstores) == 0 && !file('node4', '/etc/target/saveconfig.json').contains('plugin')
              otherwise:
                ko: node4 또는 그 /etc/target/saveconfig.json에 아직 백스토어가 있습니다.
                en: node4, or its /etc/target/saveconfig.json, still has backstores.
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
          each: &members [node1, node2, node3]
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
                reached('device')
                && machines.node4.target.backstores.exists(b, size(b.keys) > 0 && size(b.keys) < size(machines.node1.cluster.nodes))
              otherwise: {ko: 아직 키를 잃은 노드가 없습니다., en: No node has lost its key yet.}
        - id: rolled-back
          text: {ko: 클러스터와 타깃이 남아 있지 않습니다., en: Neither the cluster nor the target is left.}
          checks: [*running, *no-cluster, *no-target]
        - id: ready
          text: {ko: '롤백한 네 노드에 이름, pcs 0.11.7, SSH 키가 준비되어 있습니다.', en: 'After the rollback, all four nodes have their names, pcs 0.11.7 and the SSH key.'}
          checks:
            - *no-cluster
            - each: *nodes
              holds: machines.$node.hostname == '$node.example.com'
              otherwise: {ko: $node의 호스트 이름이 $node.example.com이 아닙니다., en: The host name of $node is not $node.example.com.}
            - each: *nodes
              holds: "['1', '2', '3', '4'].all(i, resolves('$node', 'node' + i + '.example.com', '192.168.90.1' + i + '0'))"
              otherwise: {ko: $node에서 internal 주소로 해석되지 않는 노드 이름이 있습니다., en: 'On $node, not all four names resolve to their internal addresses.'}
            - each: *nodes
              holds: password('$node', 'hacluster', 'centos')
              otherwise: {ko: $node에서 hacluster의 암호가 centos가 아닙니다., en: 'On $node, the password of hacluster is not centos.'}
            - *pcsd
            - each: *nodes
              probe: {machine: node1, run: ssh -o BatchMode=yes $node pcs --version, shows: '0\.11\.7'}
              otherwise:
                ko: node1에서 암호 없이 $node에 접속할 수 없거나, 그 노드의 pcs가 0.11.7이 아닙니다.
                en: node1 can't log in to $node without a password, or pcs is not 0.11.7 there.
      hints:
        - goal: device
          nudge:
            ko: fence_scsi에는 모든 노드의 에이전트와 모든 노드에 보이는 디스크가 필요합니다.
            en: fence_scsi needs its agent on every node, and a disk that they all see.
          diagnosis:
            ko: 1절처럼 에이전트를 설치하고 장치를 만듭니다. 시작하지 못했다면 Failed Resource Actions에 이유가 있습니다.
            en: Install the agents and create the device, as in section 1. If it didn't start, Failed Resource Actions says why.
          command: {machine: node1, type: pcs status}
        - goal: fenced
          nudge:
            ko: fence_scsi는 노드의 전원을 끄지 않고 디스크에서 그 노드의 키를 지웁니다.
            en: fence_scsi removes a node's key from the disk, and leaves its power on.
          diagnosis:
            ko: 장치가 시작된 뒤 2절처럼 node2를 펜싱합니다. Fencing History에 성공 여부가 나옵니다.
            en: Once the device has started, fence node2, as in section 2. Fencing History says whether that succeeded.
          command: {machine: node1, type: pcs status --full}
        - goal: rolled-back
          nudge:
            ko: 연습문제에서는 클러스터와 타깃을 처음부터 다시 만듭니다.
            en: The exercise builds the cluster and the target from the beginning.
          diagnosis:
            ko: 3절처럼 네 머신을 모두 nodeN-pcs-setup으로 되돌립니다. 스냅샷이 없으면 클러스터를 삭제하고, 타깃의 설정을 비운 뒤 저장합니다.
            en: Return all four machines to nodeN-pcs-setup, as in section 3. Without those snapshots, destroy the cluster, and clear and save the target's configuration.
          command: {machine: host, type: 'for n in node{1..4}; do virsh snapshot-list $n; done'}
        - goal: ready
          nudge:
            ko: 롤백하면 스냅샷 뒤에 설정한 주소, 이름, 패키지, 키가 모두 사라집니다.
            en: A rollback discards the addresses, names, packages and keys that came after the snapshot.
          diagnosis:
            ko: 롤백한 뒤 3절의 나머지 명령을 실행합니다. pcs는 버전을 지정해 설치합니다. 무엇이 빠졌는지는 목표 아래에 나옵니다.
            en: After the rollback, run the rest of section 3, which installs pcs by its version. The line under the goal names what is missing.
          command: {machine: node1, type: rpm -q pcs; hostname; ip -brief address; cat /etc/hosts}
    exercise:
      lab: pcs-lab-2025
      rebuilds: [cluster, backstores]
      machines: [node1, node4, node2, node3, host]
      # Later slides need the target on node4.
      replace:
        node2: node4
        192.168.90.120: 192.168.90.140
        Any node may be the target.: The target is node4, and its name is `iqn.2023-02.com.example:blocks`.
        타깃은 어느 노드에 두어도 됩니다.: 타깃은 node4에 두고, 이름은 `iqn.2023-02.com.example:blocks`로 하십시오.
      goals:
        - id: luns
          text: {ko: node4의 타깃이 2 GiB 파일 세 개를 LUN으로 제공합니다., en: The target on node4 offers the three files of 2 GiB as LUNs.}
          checks:
            - holds: "'iqn.2023-02.com.example:blocks' in machines.node4.target.names"
              otherwise:
                ko: node4에 타깃 iqn.2023-02.com.example:blocks가 없습니다. 뒤의 슬라이드에서 이 이름을 씁니다.
                en: node4 has no target iqn.2023-02.com.example:blocks. Later slides use that name.
            - holds: >-
                ['file-block.raw', 'nfs-block.raw', 'gfs2-block.raw'].all(name,
                machines.node4.target.backstores.exists(b, name in [b.file, b.name] && b.gib == 2.0 && b.exported))
              otherwise:
                ko: node4가 file-block.raw, nfs-block.raw, gfs2-block.raw를 모두 2 GiB LUN으로 제공하지는 않습니다.
                en: node4 doesn't offer all of file-block.raw, nfs-block.raw and gfs2-block.raw as LUNs of 2 GiB.
      ends: all

  - id: drbd
    title: {ko: DRBD 직접 구성, en: DRBD by hand}
    slides:
      subject: storage
      goals:
        - id: disks
          text: {ko: node1부터 node3까지 로컬 디스크 vdb가 있습니다., en: node1 to node3 each have a local disk vdb.}
          checks:
            - each: *members
              probe: {machine: $node, run: test -b /dev/vdb}
              otherwise: {ko: $node에 /dev/vdb가 없습니다., en: $node has no /dev/vdb.}
        - id: mirror
          level: extended
          latched: true
          text: {ko: 두 사본을 동기화했습니다., en: You have synchronized the two copies.}
          checks:
            - holds: size(machines.node1.drbd.replicating) > 0
              otherwise: {ko: node1에 동기화된 DRBD 리소스가 없습니다., en: node1 has no DRBD resource that is in sync.}
        - id: rolled-back
          text: {ko: node1과 node2에 DRBD가 없고 vdb가 비어 있습니다., en: 'node1 and node2 are without DRBD, and their vdb is empty.'}
          settling: '!idle'
          checks:
            - each: [node1, node2]
              holds: "!('drbd9x-utils' in machines.$node.packages)"
              otherwise: {ko: $node에 아직 DRBD가 설치되어 있습니다., en: DRBD is still installed on $node.}
            - each: [node1, node2]
              probe: {machine: $node, run: test -b /dev/vdb && ! blkid /dev/vdb}
              otherwise: {ko: $node의 /dev/vdb가 없거나 비어 있지 않습니다., en: '/dev/vdb on $node is missing, or not empty.'}
            - holds: machines.node1.cluster.quorate
              otherwise: {ko: node1이 아직 클러스터에 합류하지 않았습니다., en: node1 has not joined the cluster yet.}
      hints:
        - goal: disks
          nudge:
            ko: 미러의 사본은 노드마다 자기 디스크에 있어야 합니다.
            en: Each copy of a mirror needs a disk of the node's own.
          diagnosis:
            ko: 1절처럼 호스트에서 이미지를 만들고 node1, node2, node3에 vdb로 연결합니다.
            en: On the host, create an image for each of node1, node2 and node3, and attach it as vdb, as in section 1.
          command: {machine: host, type: 'for n in node{1..3}; do virsh domblklist $n; done'}
        - goal: mirror
          nudge:
            ko: 두 노드가 연결되고 원본이 정해져야 동기화가 시작됩니다.
            en: The copies synchronize only once the nodes are connected and one is the source.
          diagnosis:
            ko: 2절처럼 두 노드에서 포트를 열고 리소스를 올린 뒤, 한 노드에서 drbdadm primary --force를 실행하고 기다립니다.
            en: Open the port and bring the resource up on both nodes, as in section 2. Then run drbdadm primary --force on one, and wait.
          command: {machine: node1, type: drbdadm status || echo DRBD is not set up on node1.}
        - goal: rolled-back
          nudge:
            ko: 연습문제에서는 빈 디스크에 미러를 다시 만듭니다.
            en: The exercise builds the mirror again, on empty disks.
          diagnosis:
            ko: 4절처럼 node1과 node2를 before-drbd로 되돌리고 node1에서 클러스터를 시작합니다. 스냅샷이 없으면 미러를 내리고, 볼륨 그룹과 패키지를 제거한 뒤 vdb에 wipefs -a를 실행합니다.
            en: Return node1 and node2 to before-drbd and start the cluster on node1, as in section 4. Without those snapshots, take the mirror down, remove its volume group and packages, and run wipefs -a on vdb.
          command: {machine: host, type: for n in node1 node2; do virsh snapshot-list $n; done}
    exercise:
      lab: drbd-by-hand
      rebuilds: [drbd9x-utils]
      machines: [node1, node2, node3, node4, host]
      # sdb is shared.
      replace: {/dev/sdb: /dev/vdb}

  - id: acl
    title: {ko: 접근 제어 목록(ACL), en: Access control lists}
    slides:
      goals:
        - &four-online
          id: members
          text: {ko: 네 노드가 모두 클러스터에서 온라인입니다., en: All four nodes are online in the cluster.}
          settling: '!idle'
          checks:
            - *connected
            - each: *nodes
              holds: "'$node.example.com' in machines.node1.cluster.online"
              otherwise: {ko: node1의 클러스터에서 $node.example.com 노드가 온라인이 아닙니다., en: $node.example.com is not online in the cluster of node1.}
            - &none-resting
              holds: size(machines.node1.cluster.standby + machines.node1.cluster.maintenance) == 0 && !same(option('maintenance-mode'), 'true')
              otherwise: {ko: 스탠바이나 유지보수 모드가 아직 켜져 있습니다., en: Standby or maintenance is still on.}
        - id: web
          text: {ko: web 리소스가 실행 중입니다., en: The resource web runs.}
          settling: '!idle'
          checks:
            - running: web
        - id: reader
          level: extended
          text: {ko: ACL이 켜져 있고 읽기 역할을 가진 사용자가 있습니다., en: 'ACLs are enabled, and a user has a role that reads.'}
          checks:
            - holds: same(option('enable-acl'), 'true')
              otherwise: {ko: ACL이 꺼져 있습니다., en: ACLs are disabled.}
            - holds: cib('node1', "//acl_role[acl_permission/@kind='read'][@id=//acl_target/role/@id]")
              otherwise: {ko: 읽기 역할을 가진 사용자가 없습니다., en: No user has a role with a read permission.}
      hints:
        - &members-hint
          goal: members
          nudge:
            ko: 이 단계에는 공유 디스크에 연결되어 리소스를 실행할 수 있는 노드 네 대가 필요합니다.
            en: This step needs four nodes that see the shared disks and can run resources.
          diagnosis:
            ko: 빠진 노드는 타깃에 로그인한 뒤 전체 이름으로 pcs cluster node add를 실행해 추가합니다. 오프라인인 노드는 시작하고, 스탠바이와 유지보수 모드는 해제합니다.
            en: Log a missing node in to the target, and add it by its full name with pcs cluster node add. Start a node that is offline, and end any standby or maintenance.
          command: {machine: node1, type: pcs status nodes; lsblk --scsi}
        - goal: web
          nudge:
            ko: 연습문제에서는 web이라는 리소스로 권한을 확인합니다.
            en: The exercise tries its permissions on a resource named web.
          diagnosis:
            ko: 2절처럼 web을 만듭니다. 펜스 장치가 동작하지 않으면 클러스터는 리소스를 시작하지 않습니다.
            en: Create web, as in section 2. The cluster doesn't start it unless the fence device works.
          command: {machine: node1, type: pcs status}
        - goal: reader
          nudge:
            ko: ACL은 켜야 적용되고, 역할은 사용자에게 주어야 적용됩니다.
            en: ACLs apply only once they are enabled, and a role only once a user has it.
          diagnosis:
            ko: 2절처럼 ACL을 켜고 읽기 역할을 만든 뒤 사용자에게 줍니다.
            en: Enable ACLs, create a role that reads, and give it to a user, as in section 2.
          command: {machine: node1, type: pcs acl}
    exercise:
      lab: acl
      # The slides have enabled ACLs, so an attempt must disable them to be without.
      replace:
        'node4# pcs acl enable': "# Precaution: the slides have enabled ACLs already.\nnode4# pcs acl enable"
        'without: acl enable': 'append: node4# pcs acl disable'

  - id: alerts
    title: {ko: 알림, en: Alerts}
    slides:
      goals:
        - id: alert
          level: extended
          latched: true
          text: {ko: 수신자가 있는 알림을 만들었습니다., en: You have made an alert with a recipient.}
          checks:
            - holds: cib('node1', '//alert/recipient')
              otherwise: {ko: 수신자가 있는 알림이 없습니다., en: There is no alert with a recipient.}
        - id: mailer
          text: {ko: 모든 노드에서 메일을 보낼 수 있습니다., en: Every node can send mail.}
          checks:
            - each: *nodes
              holds: "'s-nail' in machines.$node.packages && machines.$node.units.postfix.active && machines.$node.units.postfix.enabled"
              otherwise: {ko: $node에 s-nail이 없거나 postfix가 지금 또는 부팅할 때 실행되지 않습니다., en: '$node lacks s-nail, or does not run postfix now and at boot.'}
        - id: cleared
          text: {ko: 클러스터에 알림이 남아 있지 않습니다., en: The cluster has no alert left.}
          checks:
            - holds: "!cib('node1', '//alert')"
              otherwise: {ko: 알림이 아직 있습니다., en: An alert is still there.}
        - *four-online
      hints:
        - goal: alert
          nudge:
            ko: 알림 설정은 모든 노드에 전달되지만 스크립트와 로그 파일은 전달되지 않습니다.
            en: The cluster copies an alert's configuration to every node, but not its script or log file.
          diagnosis:
            ko: 1절처럼 네 노드 모두에 스크립트와 hacluster가 쓸 수 있는 파일을 만든 뒤, 알림을 만들고 수신자를 추가합니다.
            en: On all four nodes, install the script and a file that hacluster may write. Then create the alert and add its recipient, as in section 1.
          command: {machine: node1, type: pcs alert; ls -l /var/lib/pacemaker}
        - goal: mailer
          nudge:
            ko: 알림은 이벤트가 일어난 노드에서 메일을 보냅니다.
            en: An alert sends its mail from the node where the event happened.
          diagnosis:
            ko: 2절처럼 네 노드 모두에 postfix와 s-nail을 설치하고 postfix를 시작합니다.
            en: Install postfix and s-nail on all four nodes, and start postfix, as in section 2.
          command: {machine: node1, type: rpm -q postfix s-nail; systemctl list-units --all 'postfix*'}
        - goal: cleared
          nudge:
            ko: 연습문제에서는 알림을 새로 만듭니다.
            en: The exercise creates its own alerts.
          diagnosis:
            ko: 3절처럼 시연에서 만든 알림을 모두 삭제합니다.
            en: Remove the demonstration's alerts, as in section 3.
          command: {machine: node1, type: pcs alert}
        - *members-hint
    exercise:
      lab: alerts-2025
      # node4 is a member.
      replace:
        node1-3: node1-4
        '[node1, node2, node3]': '[node1, node2, node3, node4]'
        three nodes: four nodes
        세 노드: 네 노드

  - id: recovery-site
    title: {ko: 재해 복구 사이트, en: A recovery site}
    slides:
      goals:
        - id: paired
          level: extended
          latched: true
          text: {ko: 복구 사이트를 등록했습니다., en: You have registered a recovery site.}
          checks:
            - holds: machines.node3.site.role == 'RECOVERY'
              otherwise: {ko: node3의 역할이 Recovery가 아닙니다., en: node3 does not have the role Recovery.}
        - &destroyed
          id: destroyed
          text: {ko: 어느 노드에도 클러스터가 없습니다., en: No node is in a cluster.}
          checks: [*running, *no-cluster]
      hints:
        - goal: paired
          nudge:
            ko: 복구 사이트는 별도의 클러스터이고, 주 사이트에서 등록합니다.
            en: A recovery site is a second cluster, which you register from the primary site.
          diagnosis:
            ko: 2절처럼 기존 클러스터를 삭제하고 두 개를 만든 뒤, node1에서 node3을 복구 사이트로 지정합니다.
            en: Destroy your cluster and set up two, as in section 2. Then, on node1, name node3 as the recovery site.
          command: {machine: node1, type: pcs dr config || pcs status nodes}
        - &destroyed-hint
          goal: destroyed
          nudge:
            ko: 연습문제에서는 클러스터를 새로 만듭니다.
            en: The exercise sets up its own cluster.
          diagnosis:
            ko: 4절처럼 클러스터를 삭제합니다. 설정이 남은 노드에서는 pcs cluster destroy --force를 직접 실행하고, 꺼진 머신은 먼저 켭니다.
            en: Destroy the cluster, as in section 4. On a node that still has its configuration, run pcs cluster destroy --force. Switch it on first if it is off.
          command: {machine: node1, type: pcs cluster config || echo No cluster is set up on node1.}
    exercise:
      lab: dr-2025
      rebuilds: [cluster]
      machines: [node1, node3, node2, node4, host]
      # There are four nodes, and no service network.
      replace:
        192.168.10.: 192.168.90.
        ' node5 and node6 may each join a site, or stay unused.': ''
        ' node5와 node6은 각 사이트의 세 번째 노드로 써도 되고 쓰지 않아도 됩니다.': ''
        'node1# pcs host auth': "# Precaution: the earlier steps may have authenticated the nodes already.\nnode1# pcs host auth"
      ends: all

  - id: resources
    title: {ko: '리소스, 점수, 쿼럼', en: 'Resources, scores and quorum'}
    slides:
      goals:
        - &six-disks
          id: disks
          text: {ko: 노드에 iSCSI 디스크 여섯 개가 보입니다., en: The nodes see six iSCSI disks.}
          checks:
            - each: *members
              holds: size(machines.$node.initiator.disks) >= 6 && machines.$node.initiator.automatic
              otherwise: {ko: $node에서 iSCSI 디스크 여섯 개가 지금 또는 재부팅 뒤에 보이지 않습니다., en: '$node lacks the six iSCSI disks, now or after a reboot.'}
        - id: snapshots
          text: {ko: 노드마다 스냅샷 before-services가 있습니다., en: Each node has a snapshot before-services.}
          checks:
            - each: *nodes
              probe: {machine: host, run: virsh snapshot-info $node before-services}
              otherwise: {ko: $node에 before-services 스냅샷이 없습니다., en: $node has no snapshot before-services.}
        - &cluster
          id: cluster
          text:
            ko: node1, node2, node3이 ha_cluster_lab에서 온라인이고, 부팅할 때 클러스터를 시작합니다.
            en: node1, node2 and node3 are online in ha_cluster_lab, and start it at boot.
          settling: '!idle'
          checks:
            - &three-online
              each: *members
              holds: >-
                machines.$node.cluster.name == 'ha_cluster_lab' && size(machines.$node.cluster.nodes) == 3
                && size(machines.$node.cluster.online) == 3
              otherwise:
                ko: $node에서 세 노드가 모두 온라인인 ha_cluster_lab이 보이지 않습니다.
                en: $node does not see a cluster ha_cluster_lab of three nodes, all online.
            - each: *members
              holds: machines.$node.units.pacemaker.enabled
              otherwise: {ko: $node에서 부팅할 때 클러스터가 시작하지 않습니다., en: The cluster does not start at boot on $node.}
            - *none-resting
        - id: quorum-device
          level: extended
          latched: true
          text: {ko: 쿼럼 장치를 추가해 보았습니다., en: You have added a quorum device.}
          checks:
            - holds: machines.node1.units['corosync-qdevice'].active
              otherwise: {ko: node1에서 corosync-qdevice가 실행되고 있지 않습니다., en: corosync-qdevice is not running on node1.}
        - id: placed
          level: extended
          latched: true
          text: {ko: 리소스를 선호하는 노드에서 실행해 보았습니다., en: You have run a resource on the node that it prefers.}
          settling: '!idle'
          checks:
            - holds: machines.node1.cluster.resources.exists(id, runs(id) != '' && preference(runs(id), id) > 0)
              otherwise: {ko: 위치 제약 조건이 선호하는 노드에서 실행 중인 리소스가 없습니다., en: No resource is running on a node that a location constraint prefers.}
      hints:
        - &disks-hint
          goal: disks
          nudge:
            ko: 새 LUN은 세션을 다시 스캔한 노드에만 보입니다.
            en: A node sees a new LUN only after it rescans its session.
          diagnosis:
            ko: node4의 타깃에 LUN이 여섯 개 있어야 합니다. 부족한 LUN을 추가하고 저장한 뒤, 노드마다 iscsiadm -m session --rescan을 실행합니다. node.startup은 automatic이어야 합니다.
            en: The target on node4 needs six LUNs. Add and save the missing ones, then run iscsiadm -m session --rescan on each node. node.startup must be automatic.
          command: {machine: node1, type: lsblk --scsi}
        - goal: snapshots
          nudge:
            ko: 마지막 두 단계는 이 스냅샷에서 시작합니다.
            en: The last two steps begin from these snapshots.
          diagnosis:
            ko: 2절처럼 디스크를 추가한 뒤, 클러스터를 만들기 전에 네 머신의 스냅샷을 만듭니다.
            en: Take a snapshot of all four machines after you add the disks and before you set up the cluster, as in section 2.
          command: {machine: host, type: 'for n in node{1..4}; do virsh snapshot-list $n; done'}
        - &cluster-hint
          goal: cluster
          nudge:
            ko: 이후의 서비스는 모두 node1, node2, node3의 클러스터 하나에서 실행됩니다.
            en: All later services run in one cluster of node1, node2 and node3.
          diagnosis:
            ko: ha_cluster_lab을 node4 없이 --start --enable로 만듭니다. 이미 있다면 모든 노드에서 시작하고 부팅할 때도 시작하게 한 뒤, 스탠바이와 유지보수 모드를 해제합니다.
            en: Set up ha_cluster_lab without node4, with --start --enable. If it exists, start and enable it on all nodes, and end any standby or maintenance.
          command: {machine: node1, type: pcs status || echo No cluster runs on node1.}
        - goal: quorum-device
          nudge:
            ko: 쿼럼 장치는 클러스터 밖의 서버와 멤버마다의 클라이언트로 이루어집니다.
            en: A quorum device has a server outside the cluster, and a client on every member.
          diagnosis:
            ko: 4절처럼 멤버에는 corosync-qdevice를, node4에는 corosync-qnetd를 설치합니다. node4에서 서버를 설정한 뒤 클러스터에 추가합니다.
            en: Install corosync-qdevice on the members and corosync-qnetd on node4, as in section 4. Set up the server there, then add it to the cluster.
          command: {machine: node1, type: pcs quorum config}
        - goal: placed
          nudge:
            ko: 리소스는 점수가 가장 높은 노드에서 실행됩니다.
            en: A resource runs on the node with the highest score.
          diagnosis:
            ko: 5절처럼 펜싱을 끄고 리소스와 위치 제약 조건을 만듭니다. 리소스가 시작된 뒤에 삭제합니다.
            en: Disable fencing, and create a resource and its location constraint, as in section 5. Let it start before you delete it.
          command: {machine: node1, type: crm_simulate -sL || echo No cluster runs on node1.}

  - id: lvm
    title: {ko: 클러스터의 LVM2, en: LVM2 in a cluster}
    slides:
      subject: storage
      goals:
        - *six-disks
        - *cluster
        - id: fencing
          text: {ko: 모든 노드를 펜싱할 수 있습니다., en: Every node can be fenced.}
          settling: '!idle'
          checks:
            - running: stonith
            - fenceable: all
        - id: identity
          text: {ko: 모든 멤버에 LVM 시스템 ID가 있습니다., en: Every member has an LVM system ID.}
          checks:
            - each: *members
              holds: lvm('$node').systemId == machines.$node.hostname
              otherwise: {ko: $node의 시스템 ID가 호스트 이름이 아닙니다., en: The system ID of $node is not its host name.}
        - id: volume
          text: {ko: ha_lvm_group이 vg_ha_lvm의 볼륨을 마운트합니다., en: ha_lvm_group mounts a volume of vg_ha_lvm.}
          settling: '!idle'
          checks:
            - running: ha_lvm_group vgname=vg_ha_lvm
            - running: ha_lvm_group directory=/home/lvm_directory
      hints:
        - *disks-hint
        - *cluster-hint
        - goal: fencing
          nudge:
            ko: 클러스터는 노드를 펜싱한 뒤에야 그 노드의 볼륨을 넘겨받습니다.
            en: The cluster takes over a node's volume only after it has fenced that node.
          diagnosis:
            ko: 1절처럼 모든 멤버에 에이전트를 설치하고, 세 노드가 모두 pcmk_host_list에 있는 펜스 장치를 만듭니다. stonith-enabled도 켜져 있어야 합니다.
            en: Install the agents on every member, and create a fence device whose pcmk_host_list has all three, as in section 1. stonith-enabled must be on too.
          command: {machine: node1, type: pcs stonith config; pcs stonith status}
        - goal: identity
          nudge:
            ko: LVM은 시스템 ID로 볼륨 그룹을 어느 노드가 소유하는지 구별합니다.
            en: LVM tells by the system ID which node owns a volume group.
          diagnosis:
            ko: 2절처럼 세 멤버 모두에서 system_id_source를 uname으로 설정합니다.
            en: Set system_id_source to uname on all three members, as in section 2.
          command: {machine: node1, type: lvm systemid; grep system_id_source /etc/lvm/lvm.conf}
        - goal: volume
          nudge:
            ko: 이후의 단계는 이 그룹과 볼륨 그룹을 이름으로 가리킵니다.
            en: The later steps know this group and its volume group by their names.
          diagnosis:
            ko: 2절처럼 vg_ha_lvm을 만들고, 3절처럼 ha_lvm_group에 LVM-activate와 /home/lvm_directory의 Filesystem을 차례로 넣습니다.
            en: Create vg_ha_lvm, as in section 2. Then give ha_lvm_group an LVM-activate, followed by a Filesystem on /home/lvm_directory, as in section 3.
          command: {machine: node1, type: vgs --foreign -o+systemid; pcs resource status}
    exercise:
      lab: lvm-2025
      # The guard for all earlier services stands in for it, here and below.
      without: [existing]

  - id: nfs
    title: {ko: NFS 서비스, en: NFS service}
    slides:
      subject: storage
      goals:
        - &base
          id: base
          text:
            ko: LVM 슬라이드에서 만든 클러스터와 ha_lvm_group이 실행 중입니다.
            en: The cluster from the LVM slides runs, with ha_lvm_group.
          settling: '!idle'
          checks:
            - *three-online
            - running: ha_lvm_group vgname=vg_ha_lvm
        - id: built
          level: extended
          latched: true
          text: {ko: 클러스터로 디렉터리를 내보냈습니다., en: You have had the cluster export a directory.}
          settling: '!idle'
          checks:
            - running: exportfs
            - running: IPaddr2 ip=192.168.90.250
        - id: rolled-back
          text: {ko: NFS 서버와 192.168.90.250 주소를 쓰는 리소스가 없습니다., en: No resource has the NFS server or 192.168.90.250.}
          checks:
            - holds: size(resources('nfsserver|exportfs|nfsnotify') + resources('IPaddr2 ip=192.168.90.250')) == 0
              otherwise: &left-over {ko: 시연에서 만든 리소스가 아직 있습니다., en: Resources of the demonstration are still there.}
      hints:
        - &base-hint
          goal: base
          nudge:
            ko: 이 단계는 LVM 단계의 클러스터와 볼륨을 사용합니다.
            en: This step uses the cluster and the volume of the LVM step.
          diagnosis:
            ko: 스냅샷을 만들거나 되돌린 뒤에는 pcs cluster start --all로 클러스터를 다시 시작합니다. ha_lvm_group을 삭제했다면 LVM 슬라이드처럼 다시 만듭니다.
            en: After you take or revert the snapshots, start the cluster again with pcs cluster start --all. If you have deleted ha_lvm_group, create it as on the LVM slides.
          command: {machine: node1, type: pcs status || echo No cluster runs on node1.}
        - goal: built
          nudge:
            ko: 그룹은 순서대로 시작하므로, 시작하지 못한 첫 멤버가 나머지를 막습니다.
            en: A group starts in order, so the first member that can't start holds back the rest.
          diagnosis:
            ko: 2절처럼 모든 멤버에 nfs-utils를 설치하고, 3절의 순서대로 서버, 내보내기, 주소를 ha_lvm_group에 추가합니다.
            en: Install nfs-utils on every member, as in section 2. Then add the server, the exports and the address to ha_lvm_group, in the order of section 3.
          command: {machine: node1, type: pcs status}
        - goal: rolled-back
          nudge:
            ko: 노드에는 NFS 서버가 하나뿐이고, 연습문제에서 그 서버가 필요합니다.
            en: A node has only one NFS server, and the exercise needs it.
          diagnosis:
            ko: 5절처럼 클러스터를 중지하고 네 머신을 모두 before-nfs 스냅샷으로 되돌립니다. 스냅샷이 없으면 3절에서 만든 리소스를 삭제합니다.
            en: Stop the cluster and return all four machines to before-nfs, as in section 5. Without those snapshots, delete the resources of section 3.
          command: {machine: host, type: 'for n in node{1..4}; do virsh snapshot-list $n; done'}
    exercise:
      lab: nfs-2025
      # The last exercise has taken sdc.
      replace: {/dev/sdc: /dev/sdd, /dev/sdd: /dev/sde}
      without: [existing]

  - id: apache
    title: {ko: 아파치 서비스, en: Apache service}
    slides:
      goals:
        - *base
        - id: built
          level: extended
          latched: true
          text: {ko: 클러스터로 192.168.90.210에서 아파치를 실행했습니다., en: You have had the cluster run Apache at 192.168.90.210.}
          settling: '!idle'
          checks:
            - running: heartbeat:apache
            - running: IPaddr2 ip=192.168.90.210
        - id: rolled-back
          text: {ko: 시연하기 전처럼 노드에 아파치가 없습니다., en: 'The nodes are without Apache, as before the demonstration.'}
          checks:
            - holds: size(resources('heartbeat:apache') + resources('Filesystem directory=/var/www/html')) == 0
              otherwise: *left-over
            - each: *members
              holds: "!('httpd' in machines.$node.packages)"
              otherwise: {ko: $node에 아직 httpd가 설치되어 있습니다., en: httpd is still installed on $node.}
      hints:
        - *base-hint
        - goal: built
          nudge:
            ko: 에이전트는 상태 페이지로 아파치를 감시합니다.
            en: The agent monitors Apache through its status page.
          diagnosis:
            ko: 2절처럼 모든 멤버에 httpd와 상태 페이지를 준비하고, 3절처럼 ha_httpd 그룹에 마운트, 192.168.90.210, 서버를 넣습니다.
            en: Give every member httpd and the status page, as in section 2. Then give the group ha_httpd the mount, 192.168.90.210 and the server, as in section 3.
          command: {machine: node1, type: pcs status}
        - goal: rolled-back
          nudge:
            ko: 연습문제의 사이트에는 같은 노드의 80번 포트와 문서 루트가 필요합니다.
            en: The exercise's site needs port 80 and the document root of the same node.
          diagnosis:
            ko: 4절처럼 클러스터를 중지하고 네 머신을 모두 before-apache 스냅샷으로 되돌립니다. 스냅샷이 없으면 ha_httpd 그룹을 삭제하고 모든 멤버에서 httpd를 제거합니다.
            en: Stop the cluster and return all four machines to before-apache, as in section 4. Without those snapshots, delete the group ha_httpd, and remove httpd from every member.
          command: {machine: host, type: 'for n in node{1..4}; do virsh snapshot-list $n; done'}
    exercise:
      lab: apache-2025
      rebuilds: [httpd]
      # The last exercise has taken sdd.
      replace: {/dev/sdd: /dev/sde, /dev/sde: /dev/sdf}
      without: [existing]

  - id: gfs2
    title: {ko: GFS2, en: GFS2}
    slides:
      subject: storage
      goals:
        - *base
        - id: built
          level: extended
          latched: true
          text: {ko: 세 노드에서 GFS2를 동시에 마운트했습니다., en: You have had all three nodes mount GFS2 at once.}
          settling: '!idle'
          checks:
            - each: *members
              running: {resource: Filesystem fstype=gfs2, on: $node}
        - id: rolled-back
          text: {ko: 시연하기 전처럼 잠금 관리자와 vg_gfs2가 없습니다., en: 'The lock managers and vg_gfs2 are gone, as before the demonstration.'}
          checks:
            - holds: size(resources('controld|lvmlockd') + resources('Filesystem fstype=gfs2')) == 0
              otherwise: *left-over
            - each: *members
              holds: "!('dlm' in machines.$node.packages)"
              otherwise: {ko: $node에 아직 dlm이 설치되어 있습니다., en: dlm is still installed on $node.}
            - holds: "!('vg_gfs2' in servedGroups('node4'))"
              otherwise:
                ko: node4가 제공하는 공유 디스크에 아직 vg_gfs2가 있습니다. node4도 되돌리거나 그 디스크를 지우십시오.
                en: vg_gfs2 is still on a shared disk, which node4 holds. Roll back node4 too, or wipe that disk.
            - each: *members
              holds: "!has(lvm('$node').vgs.vg_gfs2)"
              otherwise: {ko: $node에 아직 vg_gfs2가 있습니다., en: $node still has vg_gfs2.}
      hints:
        - *base-hint
        - goal: built
          nudge:
            ko: GFS2에는 노드마다 잠금 관리자와 저널이 필요합니다.
            en: GFS2 needs the lock managers and a journal for each node.
          diagnosis:
            ko: 2절처럼 controld와 lvmlockd의 그룹을 클론으로 만듭니다. 3절처럼 클러스터의 이름과 저널 세 개로 파일 시스템을 만들고, 그 그룹도 클론으로 만듭니다.
            en: Clone a group of controld and lvmlockd, as in section 2. Then make the file system with the cluster's name and three journals, and clone its group, as in section 3.
          command: {machine: node1, type: pcs status}
        - goal: rolled-back
          nudge:
            ko: 연습문제에서는 잠금 관리자부터 다시 만듭니다.
            en: The exercise builds all of this again, beginning with the lock managers.
          diagnosis:
            ko: 4절처럼 클러스터를 중지하고 네 머신을 모두 before-gfs2 스냅샷으로 되돌립니다. 스냅샷이 없으면 gfs2_vg 그룹, vg_gfs2, gfs2_locking 그룹을 차례로 삭제하고 모든 멤버에서 dlm을 제거합니다.
            en: Stop the cluster and return all four machines to before-gfs2, as in section 4. Without those snapshots, delete the group gfs2_vg, then vg_gfs2, then the group gfs2_locking, and remove dlm from every member.
          command: {machine: host, type: 'for n in node{1..4}; do virsh snapshot-list $n; done'}
    exercise:
      lab: gfs2-2025
      rebuilds: [dlm]
      # The last exercise has taken sde.
      replace:
        /dev/sde: /dev/sdf
        Use sde, or add sdf as page 281 does.: Use sdf.
        sde를 써도 되고 281쪽처럼 sdf를 추가해도 됩니다.: sdf를 쓰십시오.
        # Here and below, no hint may lift a ban that keeps the web site off node2.
        "starts-with(@id, 'cli-ban-')": "starts-with(@id, 'cli-ban-') and @node!='node2.example.com'"
        "\n\n# The volume": |-

          # Precaution: an earlier volume may change nodes when all machines restart.
          node1# for volume in $(pcs resource status | awk '/LVM-activate/ {print $2}'); do pcs constraint order start gfs2_locking-clone then $volume kind=Optional; done

          # The volume
      without: [existing]
      hints:
        - &lock-order
          goal: [power, weaknesses]
          when: >-
            cib('node1', "//clone//primitive[@type='lvmlockd']")
            && resources('LVM-activate vg_access_mode=system_id').exists(r, !cib('node1', "//rsc_order[@then='" + r.id + "']"))
          nudge:
            ko: 볼륨이 lvmlockd를 기다리는지 pcs constraint order로 확인합니다.
            en: Check with pcs constraint order whether the volumes wait for lvmlockd.
          diagnosis:
            ko: lvmlockd를 쓰는 노드는 이 데몬이 실행 중일 때만 볼륨 그룹의 시스템 ID를 바꿀 수 있습니다. 활성화가 잠금 관리자를 기다리게 합니다.
            en: A node that uses lvmlockd can change a volume group's system ID only while that runs. Let the activation wait for the lock managers.
          command:
            machine: node1
            type: >-
              pcs constraint order start fact(resource('heartbeat:lvmlockd').parents[0]) then
              fact(resources('LVM-activate vg_access_mode=system_id').filter(r, !cib('node1', "//rsc_order[@then='" + r.id + "']"))[0].id) kind=Optional

  - id: tomcat
    title: {ko: Tomcat 서비스, en: Tomcat service}
    slides:
      goals:
        - id: application
          text: {ko: 모든 멤버에 /root/ROOT.war가 있고 8080번 포트가 열려 있습니다., en: 'Every member has /root/ROOT.war, and port 8080 is open.'}
          checks:
            - each: *members
              probe: {machine: $node, run: test -s /root/ROOT.war}
              otherwise: {ko: $node에 /root/ROOT.war가 없습니다., en: $node has no /root/ROOT.war.}
            - each: *members
              admits: {machine: $node, from: 192.168.90.0/24, port: 8080}
        - *base
        - id: built
          level: extended
          latched: true
          text: {ko: 클러스터로 192.168.90.220에서 Tomcat을 실행했습니다., en: You have had the cluster run Tomcat at 192.168.90.220.}
          settling: '!idle'
          checks:
            - running: systemd:tomcat|heartbeat:tomcat
            - running: IPaddr2 ip=192.168.90.220
        - id: rolled-back
          text: {ko: 시연하기 전처럼 노드에 Tomcat이 없습니다., en: 'The nodes are without Tomcat, as before the demonstration.'}
          checks:
            - holds: size(resources('systemd:tomcat|heartbeat:tomcat') + resources('IPaddr2 ip=192.168.90.220')) == 0
              otherwise: *left-over
            - each: *members
              holds: "!('tomcat' in machines.$node.packages)"
              otherwise: {ko: $node에 아직 tomcat이 설치되어 있습니다., en: tomcat is still installed on $node.}
      hints:
        - goal: application
          nudge:
            ko: 클러스터는 파일과 방화벽 규칙을 다른 노드로 복사하지 않습니다.
            en: The cluster copies neither files nor firewall rules to other nodes.
          diagnosis:
            ko: 1절처럼 세 멤버 모두에서 /root/ROOT.war를 만들고, 8080번 포트를 영구 허용한 뒤 방화벽을 다시 읽습니다.
            en: On all three members, pack /root/ROOT.war, allow port 8080 permanently and reload the firewall, as in section 1.
          command: {machine: node1, type: ls /root; firewall-cmd --list-all}
        - *base-hint
        - goal: built
          nudge:
            ko: 서비스를 넘겨받을 노드마다 Tomcat이 있어야 합니다.
            en: Every node that may take over needs Tomcat.
          diagnosis:
            ko: 3절처럼 모든 멤버에 tomcat을 설치하고, 192.168.90.220과 서비스를 한 그룹에 넣습니다.
            en: Install tomcat on every member, and put 192.168.90.220 and the service into one group, as in section 3.
          command: {machine: node1, type: pcs status}
        - goal: rolled-back
          nudge:
            ko: 연습문제에서는 Tomcat을 설치부터 다시 합니다.
            en: The exercise begins with installing Tomcat.
          diagnosis:
            ko: 4절처럼 클러스터를 중지하고 네 머신을 모두 before-tomcat 스냅샷으로 되돌립니다. 스냅샷이 없으면 tomcat 그룹을 삭제하고 모든 멤버에서 tomcat 패키지를 제거합니다.
            en: Stop the cluster and return all four machines to before-tomcat, as in section 4. Without those snapshots, delete the group tomcat, and remove the package from every member.
          command: {machine: host, type: 'for n in node{1..4}; do virsh snapshot-list $n; done'}
    exercise:
      lab: tomcat
      replace:
        "starts-with(@id, 'cli-ban-')": "starts-with(@id, 'cli-ban-') and @node!='node2.example.com'"
      rebuilds: [tomcat]
      without: [existing]
      # It may follow ha_lvm_group, which the web site keeps off node2.
      tolerated:
        - {weakness: takeover-forbidden, on: [node2]}

  - id: pgsql
    title: {ko: DRBD 위의 PostgreSQL, en: PostgreSQL on DRBD}
    slides:
      subject: storage
      goals:
        - id: prepared
          text: {ko: 모든 멤버에 DRBD와 디스크 vdc가 있고 포트가 열려 있습니다., en: 'Every member has DRBD and a disk vdc, and the ports are open.'}
          checks:
            - each: *members
              probe: {machine: $node, run: test -b /dev/vdc && command -v drbdadm}
              otherwise: {ko: $node에 /dev/vdc나 DRBD가 없습니다., en: $node lacks /dev/vdc or DRBD.}
            - each: *members
              admits: {machine: $node, from: 192.168.90.0/24, port: 7789}
            - each: *members
              admits: {machine: $node, from: 192.168.90.0/24, port: 5432}
        - *base
        - id: built
          level: extended
          latched: true
          text: {ko: 클러스터로 미러 위에서 PostgreSQL을 실행했습니다., en: You have had the cluster run PostgreSQL on a mirror.}
          settling: '!idle'
          checks:
            - running: linbit:drbd
            - running: heartbeat:pgsql
        - id: rolled-back
          text: {ko: 시연하기 전처럼 노드에 PostgreSQL이 없고 vdc가 비어 있습니다., en: 'The nodes are without PostgreSQL, and vdc is empty, as before the demonstration.'}
          checks:
            - holds: size(resources('linbit:drbd|heartbeat:pgsql')) == 0
              otherwise: *left-over
            - each: *members
              probe: {machine: $node, run: '! rpm -q postgresql-server && ! blkid /dev/vdc'}
              otherwise: {ko: $node에 아직 postgresql-server가 있거나 /dev/vdc가 비어 있지 않습니다., en: '$node still has postgresql-server, or /dev/vdc is not empty.'}
            - each: *members
              probe: {machine: $node, run: '! lsblk -rno NAME /dev/vdc | grep ^drbd[0-9]'}
              otherwise: {ko: $node의 /dev/vdc에 아직 미러가 올라와 있습니다., en: $node still has a mirror up on /dev/vdc.}
      hints:
        - goal: prepared
          nudge:
            ko: 미러에는 노드마다 자기 디스크와 열린 포트가 필요합니다.
            en: A mirror needs a separate disk and an open port on each node.
          diagnosis:
            ko: 1절처럼 세 멤버에 vdc를 연결하고 DRBD를 설치한 뒤, 방화벽에서 7789-7790번 포트와 postgresql을 허용합니다.
            en: Attach vdc to the three members and install DRBD, then allow ports 7789-7790 and postgresql, as in section 1.
          command: {machine: node1, type: lsblk; rpm -q drbd9x-utils; firewall-cmd --list-all}
        - *base-hint
        - goal: built
          nudge:
            ko: 데이터베이스는 미러가 승격된 노드에서만 시작할 수 있습니다.
            en: The database can start only on the node where the mirror is promoted.
          diagnosis:
            ko: 3절처럼 미러를 동기화하고 그 위에 데이터베이스를 초기화합니다. 4절처럼 승격 가능한 클론을 만들고 그룹을 승격된 사본에 묶습니다.
            en: Synchronize the mirror and initialize the database on it, as in section 3. Then create the promotable clone, and tie the group to its promoted copy, as in section 4.
          command: {machine: node1, type: pcs status}
        - goal: rolled-back
          nudge:
            ko: 연습문제에서는 빈 디스크에 미러와 데이터베이스를 다시 만듭니다.
            en: The exercise builds the mirror and the database again, on empty disks.
          diagnosis:
            ko: 5절처럼 클러스터를 중지하고 네 머신을 모두 before-pgsql 스냅샷으로 되돌립니다. 스냅샷이 없으면 4절의 리소스를 삭제하고, 모든 멤버에서 postgresql-server를 제거한 뒤 vdc에 wipefs -a를 실행합니다.
            en: Stop the cluster and return all four machines to before-pgsql, as in section 5. Without those snapshots, delete the resources of section 4. On every member, remove postgresql-server and run wipefs -a on vdc.
          command: {machine: host, type: 'for n in node{1..4}; do virsh snapshot-list $n; done'}
    exercise:
      lab: pgsql-drbd
      rebuilds: [postgresql-server]
      # node4 is no member, and all the sd disks are shared.
      replace:
        'node{1..4}': 'node{1..3}'
        'node{2..4}': 'node{2..3}'
        "  on node4.example.com { address 192.168.90.140:7789; node-id 3; }\n": ''
        ' node4.example.com; }': '; }'
        ';node4.example.com:node4': ''
        'each: [node1, node2, node3, node4]': 'each: [node1, node2, node3]'
        /dev/sdb /dev/sdc: /dev/sd[b-g]
        /dev/sdd: /dev/vdc
        # Its attempts leave out node4, or take the empty sdb.
        "'on node4.example.com { address 192.168.90.140:7789; node-id 3; }'": "'on node3.example.com { address 192.168.90.130:7789; node-id 2; }'"
        "' node4.example.com; }'": "' node3.example.com; }'"
        'dnf: node{1..3}': 'dnf: node{1..2}'
        disk /dev/sdb: disk /dev/sdg
      # The lab's own would take the mirror of the step drbd for this one, if its file is left.
      hints:
        - goal: [mirror, mounted]
          each: *members
          when: >-
            files('$node', '/etc/drbd.d').contains('/dev/vdb') && (files('$node', '/etc/drbd.d').contains('/dev/vdc') || !reached('mirror'))
          nudge: {ko: $node에서 /etc/drbd.d를 확인합니다., en: Look in /etc/drbd.d on $node.}
          diagnosis:
            ko: $node에 /dev/vdb를 쓰는 .res 파일이 있지만, 이번 미러는 /dev/vdc에 만듭니다. 그 미러를 내리고 파일을 옮겨 둡니다.
            en: $node has a .res file for /dev/vdb, but this mirror belongs on /dev/vdc. Take that one down, and put its file aside.
          command:
            machine: $node
            type: >-
              old=$(grep -l /dev/vdb /etc/drbd.d/*.res); drbdadm down $(awk '$1 == "resource" {print $2}' $old) && mv $old /root/

  - id: mariadb
    title: {ko: 'MariaDB: DRBD에서 LVM으로', en: 'MariaDB: from DRBD to LVM'}
    slides:
      subject: storage
      goals:
        - id: prepared
          text: {ko: 모든 멤버에 DRBD와 디스크 vdd가 있고 포트가 열려 있습니다., en: 'Every member has DRBD and a disk vdd, and the ports are open.'}
          checks:
            - each: *members
              probe: {machine: $node, run: test -b /dev/vdd && command -v drbdadm}
              otherwise: {ko: $node에 /dev/vdd나 DRBD가 없습니다., en: $node lacks /dev/vdd or DRBD.}
            - each: *members
              admits: {machine: $node, from: 192.168.90.0/24, port: 7790}
            - each: *members
              admits: {machine: $node, from: 192.168.90.0/24, port: 3306}
        - *base
        - id: built
          level: extended
          latched: true
          text: {ko: 클러스터로 192.168.90.230에서 MariaDB를 실행했습니다., en: You have had the cluster run MariaDB at 192.168.90.230.}
          settling: '!idle'
          checks:
            - running: systemd:mariadb|service:mariadb
            - running: IPaddr2 ip=192.168.90.230
        - id: rolled-back
          text: {ko: 시연하기 전처럼 노드에 MariaDB가 없고 vdd가 비어 있습니다., en: 'The nodes are without MariaDB, and vdd is empty, as before the demonstration.'}
          checks:
            - holds: size(resources('systemd:mariadb|service:mariadb')) == 0
              otherwise: *left-over
            - each: *members
              probe: {machine: $node, run: '! rpm -q mariadb-server && ! blkid /dev/vdd'}
              otherwise: {ko: $node에 아직 mariadb-server가 있거나 /dev/vdd가 비어 있지 않습니다., en: '$node still has mariadb-server, or /dev/vdd is not empty.'}
            - each: *members
              probe: {machine: $node, run: '! lsblk -rno NAME /dev/vdd | grep ^drbd[0-9]'}
              otherwise: {ko: $node의 /dev/vdd에 아직 미러가 올라와 있습니다., en: $node still has a mirror up on /dev/vdd.}
      hints:
        - goal: prepared
          nudge:
            ko: 두 번째 미러에는 별도의 디스크와 포트가 필요합니다.
            en: The second mirror needs its own disk and port.
          diagnosis:
            ko: 1절처럼 세 멤버에 vdd를 연결하고 방화벽에서 mysql을 허용합니다. DRBD와 7790번 포트는 PostgreSQL 슬라이드의 1절에서 준비합니다.
            en: Attach vdd to the three members and allow mysql, as in section 1. DRBD and port 7790 come from section 1 of the PostgreSQL slides.
          command: {machine: node1, type: lsblk; rpm -q drbd9x-utils; firewall-cmd --list-all}
        - *base-hint
        - goal: built
          nudge:
            ko: MariaDB는 bind-address의 주소가 노드에 있어야 시작합니다.
            en: MariaDB starts only if its node has the address of bind-address.
          diagnosis:
            ko: 4절처럼 모든 멤버에 mariadb-server를 설치하고, 그룹에 192.168.90.230과 서버를 차례로 넣습니다.
            en: Install mariadb-server on every member, and give the group 192.168.90.230 and then the server, as in section 4.
          command: {machine: node1, type: pcs status}
        - goal: rolled-back
          nudge:
            ko: 연습문제는 이 미러와 서버가 없는 상태에서 시작합니다.
            en: The exercise begins without this mirror and this server.
          diagnosis:
            ko: 5절처럼 클러스터를 중지하고 네 머신을 모두 before-mariadb 스냅샷으로 되돌립니다. 스냅샷이 없으면 mariadb 그룹을 삭제하고, 모든 멤버에서 resource2를 내리고 mariadb-server를 제거한 뒤 vdd에 wipefs -a를 실행합니다.
            en: Stop the cluster and return all four machines to before-mariadb, as in section 5. Without those snapshots, delete the group mariadb. On every member, take resource2 down, remove mariadb-server and run wipefs -a on vdd.
          command: {machine: host, type: 'for n in node{1..4}; do virsh snapshot-list $n; done'}
    exercise:
      lab: mariadb-drbd
      rebuilds: [mariadb-server]
      # PostgreSQL's mirror has the device and the port, and its solution the group's name.
      replace:
        'node{1..4}': 'node{1..3}'
        'node{2..4}': 'node{2..3}'
        "  on node4.example.com { address 192.168.90.140:7789; node-id 3; }\n": ''
        ' node4.example.com; }': '; }'
        ';node4.example.com:node4': ''
        'each: [node1, node2, node3, node4]': 'each: [node1, node2, node3]'
        /dev/sdb /dev/sdc: /dev/sd[b-g]
        node1-4: node1-3
        four nodes: three nodes
        네 노드: 세 노드
        /dev/sdd: /dev/vdd
        "starts-with(@id, 'cli-ban-')": "starts-with(@id, 'cli-ban-') and @node!='node2.example.com'"
        /dev/sdb: /dev/sdg
        disk /dev/sdc: disk /dev/sdg
        'node4# dnf': 'node3# dnf'
        /dev/drbd2: /dev/drbd3
        ':7789': ':7790'
        group database: group mariadb
        move database: move mariadb
        add database: add mariadb
        remove database: remove mariadb
        'node1# lvcreate': "node2-3# lvmdevices --adddev /dev/sdg\nnode1# lvcreate"
        'node1# pcs resource create db_fs': |-
          node1# pcs constraint order start gfs2_locking-clone then db_lvm kind=Optional
          node1# pcs resource create db_fs
      goals:
        # The lab's own would take PostgreSQL's mirror for it.
        - id: mirror
          latched: true
          text: {ko: DRBD 미러 resource2가 연결되어 있고 모든 사본이 UpToDate입니다., en: 'The DRBD mirror resource2 is connected, and all its copies are UpToDate.'}
          checks:
            - holds: size(machines.filter(m, 'resource2' in machines[m].drbd.replicating)) >= 2
              otherwise: {ko: 연결되고 동기화된 DRBD 리소스 resource2가 없습니다., en: No DRBD resource resource2 is connected and in sync.}
            - each: *members
              probe: {machine: $node, run: '! lsblk -rno NAME /dev/sd[b-g] | grep ^drbd[0-9]'}
              otherwise: {ko: $node의 사본이 /dev/vdd가 아닌 공유 디스크에 있습니다., en: "$node's copy is on a shared disk, not on /dev/vdd."}
      # The lab's own take any mirror, address or volume group for this one. Each goal's last hint here replaces them.
      hints:
        - goal: mirror
          each: *members
          when: "!files('$node', '/etc/drbd.d').contains('resource resource2')"
          nudge: {ko: $node에서 /etc/drbd.d를 확인합니다., en: Look in /etc/drbd.d on $node.}
          diagnosis:
            ko: $node에 resource2의 설정이 없습니다. 장치와 포트는 PostgreSQL의 미러와 달라야 합니다.
            en: $node has no configuration for resource2. Its device and port must differ from those of PostgreSQL's mirror.
          command:
            machine: $node
            type: |-
              cat > /etc/drbd.d/resource2.res <<END
              resource resource2 {
                device /dev/drbd3;
                disk /dev/vdd;
                meta-disk internal;
                on node1.example.com { address 192.168.90.110:7790; node-id 0; }
                on node2.example.com { address 192.168.90.120:7790; node-id 1; }
                on node3.example.com { address 192.168.90.130:7790; node-id 2; }
                connection-mesh { hosts node1.example.com node2.example.com node3.example.com; }
              }
              END
        - goal: mirror
          each: *members
          when: "!('resource2' in machines.$node.drbd.options)"
          nudge: {ko: $node에서 drbdadm status resource2를 확인합니다., en: Check drbdadm status resource2 on $node.}
          diagnosis: {ko: 노드마다 메타데이터를 만들고 리소스를 올려야 합니다., en: 'Each node needs its own metadata, and must bring the resource up.'}
          command: {machine: $node, type: echo no | drbdadm create-md resource2; drbdadm up resource2}
        - goal: mirror
          when: "['node1', 'node2', 'node3'].all(n, !('resource2' in machines[n].drbd.upToDate))"
          nudge: &mirror-look {ko: drbdadm status resource2를 확인합니다., en: Check drbdadm status resource2.}
          diagnosis: {ko: 유효한 사본이 아직 없습니다. 하나를 원본으로 정합니다., en: No copy counts as good yet. Make one the source.}
          command: {machine: node1, type: drbdadm primary --force resource2}
        - goal: mirror
          nudge: *mirror-look
          diagnosis: {ko: 노드끼리 연결되고 동기화가 끝나야 합니다., en: 'The nodes must connect, and finish synchronizing.'}
          command: {machine: node1, type: timeout 300 drbdadm wait-sync resource2}
        # The package also makes the user who must own the volume.
        - goal: [service, volume]
          each: *members
          when: "!('mariadb-server' in machines.$node.packages)"
          nudge: {ko: $node에서 rpm -q mariadb-server를 실행합니다., en: Run rpm -q mariadb-server on $node.}
          diagnosis: {ko: 서비스를 넘겨받을 노드마다 서버가 있어야 합니다., en: Every node that may take over needs the server.}
          command: {machine: $node, type: dnf -y install mariadb-server}
        - goal: service
          when: size(resources('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql')) == 0
          nudge: &status-look {ko: pcs status를 확인합니다., en: Check pcs status.}
          diagnosis:
            ko: MariaDB의 리소스가 아직 없습니다. 다른 서비스가 쓰지 않는 주소와 함께 새 그룹에 넣습니다.
            en: MariaDB has no resource yet. Put it into a new group, with an address that no other service has.
          command:
            machine: node1
            type: >-
              pcs resource create db_vip IPaddr2 ip=192.168.90.210 --group mariadb;
              pcs resource create db_server systemd:mariadb --group mariadb --wait
        - goal: service
          nudge: *status-look
          diagnosis:
            ko: MariaDB는 자기 가상 IP와 같은 그룹에서 실행되고, 그 주소로 연결을 받아야 합니다.
            en: MariaDB must run in one group with its own virtual IP, and accept connections there.
          command: {machine: node1, type: pcs status resources}
        - goal: volume
          when: "'/dev/sdg' in lvm('node1').unused"
          nudge: {ko: node1에서 lsblk -f를 실행합니다., en: Run lsblk -f on node1.}
          diagnosis:
            ko: /dev/sdg가 아직 비어 있습니다. 볼륨을 만들고, mysql 사용자가 쓸 수 있게 한 뒤 다른 노드에도 알립니다.
            en: /dev/sdg is still empty. Make the volume, let the user mysql write to it, and tell the other nodes of it.
          command:
            machine: node1
            type: >-
              vgcreate --setautoactivation n vg_db /dev/sdg && lvcreate -l 100%FREE -n lv_db vg_db && mkfs.xfs /dev/vg_db/lv_db
              && mount /dev/vg_db/lv_db /mnt && chown mysql:mysql /mnt && chcon -t mysqld_db_t /mnt; umount /mnt; vgchange -an vg_db;
              for n in node2 node3; do ssh $n lvmdevices --adddev /dev/sdg; done
        - goal: volume
          when: has(lvm('node1').vgs.vg_db) && size(resources('mariadb')) > 0 && size(resources('Filesystem directory=/var/lib/mysql')) == 0
          nudge: *status-look
          diagnosis:
            ko: 클러스터가 아직 볼륨을 마운트하지 않습니다. 활성화와 마운트를 그룹에서 서버 앞에 넣습니다.
            en: The cluster doesn't mount the volume yet. Put the activation and the mount before the server in its group.
          command:
            machine: node1
            type: >-
              pcs resource disable mariadb --wait;
              pcs resource create db_lvm LVM-activate vgname=vg_db vg_access_mode=system_id --group mariadb --before db_server;
              pcs resource create db_fs Filesystem device=/dev/vg_db/lv_db directory=/var/lib/mysql fstype=xfs --group mariadb --before db_server;
              pcs resource enable mariadb --wait
        - goal: volume
          nudge: {ko: pcs resource group list를 확인합니다., en: Check pcs resource group list.}
          diagnosis:
            ko: 새 볼륨 그룹의 활성화, /var/lib/mysql 마운트, MariaDB의 순서로 시작해야 합니다.
            en: The order must be the new volume group's activation, the mount on /var/lib/mysql, and then MariaDB.
          command: {machine: node1, type: pcs resource group list}
        - *lock-order

  - id: two-node
    title: {ko: 2노드 클러스터, en: A cluster of two}
    slides:
      goals:
        - id: reset
          text: {ko: 노드에 웹 서버와 데이터베이스가 없습니다., en: The nodes are without web server and database.}
          checks:
            - &no-servers
              each: *members
              holds: "!['httpd', 'mariadb-server', 'postgresql-server'].exists(name, name in machines.$node.packages)"
              otherwise: {ko: $node에 아직 웹 서버나 데이터베이스가 설치되어 있습니다., en: A web server or a database is still installed on $node.}
        - id: pair
          level: extended
          latched: true
          text: {ko: 두 노드의 클러스터에서 auto_tie_breaker를 켜 보았습니다., en: You have tried auto_tie_breaker in a cluster of two.}
          checks:
            - holds: size(machines.node1.cluster.nodes) == 2 && 'auto_tie_breaker' in machines.node1.cluster.quorumOptions
              otherwise: {ko: auto_tie_breaker를 켠 2노드 클러스터가 실행 중이 아닙니다., en: No cluster of two runs with auto_tie_breaker.}
        - *destroyed
      hints:
        - goal: reset
          nudge:
            ko: 연습문제는 서비스가 없는 노드에서 시작합니다.
            en: The exercise begins on nodes without services.
          diagnosis:
            ko: 2절처럼 클러스터를 중지하고 네 머신을 모두 before-services로 되돌립니다. 스냅샷이 없으면 클러스터를 삭제하고 httpd, mariadb-server, postgresql-server를 제거합니다.
            en: Stop the cluster and return all four machines to before-services, as in section 2. Without those snapshots, destroy the cluster, and remove httpd, mariadb-server and postgresql-server.
          command: {machine: host, type: 'for n in node{1..4}; do virsh snapshot-list $n; done'}
        - goal: pair
          nudge:
            ko: 쿼럼 옵션은 클러스터가 중지된 동안에만 바꿀 수 있습니다.
            en: Quorum options change only while the cluster is stopped.
          diagnosis:
            ko: 3절처럼 node1과 node2로 클러스터를 만듭니다. 중지하고 auto_tie_breaker=1을 설정한 뒤 다시 시작합니다.
            en: Set up a cluster of node1 and node2, as in section 3. Stop it, set auto_tie_breaker=1, and start it again.
          command: {machine: node1, type: pcs quorum config || echo No cluster is set up on node1.}
        - *destroyed-hint
    exercise:
      lab: two-node
      rebuilds: [cluster]
      ends: all

  - id: wordpress
    title: {ko: '종합문제: 웹과 데이터베이스', en: 'Final exercise: web and database'}
    slides:
      subject: storage
      goals:
        - id: built
          level: extended
          latched: true
          text: {ko: 세 노드에서 HAProxy를 동시에 실행했습니다., en: You have had all three nodes run HAProxy at once.}
          settling: '!idle'
          checks:
            - each: *members
              running: {resource: systemd:haproxy, on: $node}
        - id: reset
          text: {ko: 클러스터와 서비스가 없고 공유 디스크 sdb와 sdc가 비어 있습니다., en: 'No cluster or service is left, and the shared disks sdb and sdc are empty.'}
          checks:
            - *running
            - *no-cluster
            - *no-servers
            - each: *members
              holds: "['/dev/sdb', '/dev/sdc'].all(disk, disk in lvm('$node').unused)"
              otherwise:
                ko: $node에서 sdb나 sdc가 없거나 비어 있지 않습니다. 그 내용은 node4에 있으므로 node4도 되돌려야 합니다.
                en: On $node, sdb or sdc is missing, or not empty. node4 holds their contents, so it must be rolled back too.
      hints:
        - goal: built
          nudge:
            ko: 클론은 모든 노드에서 그룹의 멤버를 순서대로 시작합니다.
            en: A clone starts its group's members in order, on every node.
          diagnosis:
            ko: 1절처럼 펜싱이 있는 클러스터를 만들고, 2절처럼 잠금 관리자와 볼륨을 준비합니다. 3절처럼 볼륨, 마운트, HAProxy의 그룹을 클론으로 만듭니다.
            en: Set up a cluster with fencing, then the lock managers and the volume, as in sections 1 and 2. Clone a group of the volume, the mount and HAProxy, as in section 3.
          command: {machine: node1, type: pcs status}
        - goal: reset
          nudge:
            ko: 종합문제는 클러스터가 없고 디스크가 빈 상태에서 시작합니다.
            en: The final exercise begins with no cluster and empty disks.
          diagnosis:
            ko: 4절처럼 클러스터를 중지하고 네 머신을 모두 before-services로 되돌립니다. 공유 디스크의 내용은 node4에 있으므로 node4도 되돌려야 합니다.
            en: Stop the cluster and return all four machines to before-services, as in section 4. That includes node4, which holds the shared disks' contents.
          command: {machine: host, type: 'for n in node{1..4}; do virsh snapshot-list $n; done'}
    exercise:
      lab: wordpress-2025
      rebuilds: [cluster]
      ends: all
