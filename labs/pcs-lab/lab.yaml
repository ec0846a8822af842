# A three-node cluster with the fourth machine as its storage, built to survive reboots.
id: pcs-lab
exercise: ex04
title: {ko: 'pcs-lab: 스토리지가 있는 클러스터', en: 'pcs-lab: a cluster with its storage'}
duration: 35
subject: cluster
difficulty: beginner
world: ready
machines: [node1, node2, node3, node4]

# Fencing comes later in the course.
tolerated: [no-fence-device, not-fenceable, fencing-disabled]

goals:
  - id: luns
    text:
      ko: node2가 2 GiB 파일 file-block.raw, nfs-block.raw, gfs2-block.raw를 LUN으로 내보냅니다.
      en: node2 exports the 2 GiB files file-block.raw, nfs-block.raw and gfs2-block.raw as LUNs.
    checks:
      - holds: "['file-block.raw', 'nfs-block.raw', 'gfs2-block.raw'].all(f, machines.node2.target.backstores.exists(b, b.file == f && b.gib == 2.0))"
        otherwise: {ko: 백스토어가 없거나 파일의 이름 또는 크기가 다릅니다., en: 'A backstore is missing, or its file has a different name or size.'}
      - holds: "['file-block.raw', 'nfs-block.raw', 'gfs2-block.raw'].all(f, machines.node2.target.backstores.exists(b, b.file == f && b.gib == 2.0 && b.exported))"
        otherwise: {ko: LUN으로 등록하지 않은 백스토어가 있습니다., en: A backstore is not exported as a LUN.}

  - id: acls
    text:
      ko: 노드마다 고유한 이니시에이터 이름이 있고, 그 이름의 ACL이 읽기와 쓰기를 허용합니다. ACL이 없는 이니시에이터는 로그인할 수 없습니다.
      en: Every node has a unique initiator name, with an ACL that allows reading and writing. No initiator is admitted without an ACL.
    checks:
      - each: &nodes [node1, node3, node4]
        holds: "'iscsi-initiator-utils' in machines.$node.packages"
        otherwise: {ko: $node에 iscsi-initiator-utils가 설치되어 있지 않습니다., en: iscsi-initiator-utils is not installed on $node.}
      - each: *nodes
        holds: machines.$node.initiator.name != '' && machines.exists_one(m, machines[m].initiator.name == machines.$node.initiator.name)
        otherwise: {ko: $node의 이니시에이터 이름이 없거나 다른 노드와 같습니다., en: The initiator name of $node is missing or not unique.}
      - each: *nodes
        holds: machines.$node.initiator.name in machines.node2.target.acls
        otherwise: {ko: 타깃에 $node의 이니시에이터 이름으로 된 ACL이 없습니다., en: The target has no ACL for the initiator name of $node.}
      - each: *nodes
        holds: machines.node2.target.writable[machines.$node.initiator.name] >= 3
        otherwise: {ko: $node의 ACL에 쓰기 가능한 LUN이 세 개보다 적습니다., en: The ACL of $node has fewer than three writable LUNs.}
      - reviewed: [open-target]
      # The review accepts a target that lets strangers only read.
      - holds: "!file('node2', '/etc/target/saveconfig.json').contains('\"generate_node_acls\": 1')"
        otherwise:
          ko: 저장된 설정에 generate_node_acls가 켜져 있어 ACL이 없는 이니시에이터도 로그인할 수 있습니다.
          en: The saved configuration has generate_node_acls on, which admits initiators without an ACL.

  - id: disks
    text:
      ko: node1, node3, node4에 같은 디스크 세 개가 보입니다.
      en: node1, node3 and node4 see the same three disks.
    checks:
      - each: *nodes
        holds: machines.$node.initiator.name in machines.$node.initiator.sessions
        otherwise: {ko: $node에 현재 이니시에이터 이름으로 정상 동작하는 세션이 없습니다., en: $node has no working session under its current initiator name.}
      - each: *nodes
        holds: size(machines.$node.initiator.disks) >= 3
        otherwise: {ko: $node에 보이는 iSCSI 디스크가 세 개보다 적습니다., en: $node sees fewer than three iSCSI disks.}
      - each: [node3, node4]
        holds: size(machines.$node.initiator.disks.filter(d, d in machines.node1.initiator.disks)) >= 3
        otherwise: {ko: $node에 보이는 디스크가 node1과 다릅니다., en: $node and node1 see different disks.}

  - id: cluster
    text:
      ko: node1, node3, node4가 pcs-lab 클러스터에서 Online입니다.
      en: node1, node3 and node4 are online in the cluster pcs-lab.
    settling: >-
      machines.node1.cluster.name == 'pcs-lab' && size(machines.node1.cluster.nodes) == 3
      && ['node1', 'node3', 'node4'].all(n, machines.node1.cluster.nodes.exists(name, name.startsWith(n)))
      && ['node1', 'node3', 'node4'].all(n, machines[n].units.pacemaker.active)
    checks:
      - holds: >-
          machines.node1.cluster.name == 'pcs-lab' && size(machines.node1.cluster.nodes) == 3
          && ['node1', 'node3', 'node4'].all(n, machines.node1.cluster.nodes.exists(name, name.startsWith(n)))
        otherwise: {ko: 이 세 노드만으로 구성된 pcs-lab 클러스터가 없습니다., en: There is no cluster pcs-lab of exactly these three nodes.}
      - each: *nodes
        holds: machines.node1.cluster.quorate && machines.node1.cluster.online.exists(name, name.startsWith('$node'))
        otherwise: {ko: $node 노드가 아직 Online이 아닙니다., en: $node is not online yet.}

  - id: boot
    text:
      ko: 재부팅한 뒤에도 타깃과 데이터, 세션, 클러스터가 자동으로 복구됩니다.
      en: The target, its data, the sessions and the cluster come back automatically after a reboot.
    checks:
      - reviewed: [volatile-storage]
      - holds: machines.node2.target.saved
        otherwise: {ko: 현재 타깃 설정이 저장되어 있지 않습니다., en: The current target configuration is not saved.}
      - holds: machines.node2.units.target.enabled
        otherwise: {ko: node2에서 target.service가 부팅할 때 시작하지 않습니다., en: target.service is not enabled on node2.}
      - admits: {machine: node2, from: 192.168.90.110, port: 3260}
        otherwise: {ko: node2의 방화벽이 지금 또는 재부팅 뒤에 iSCSI를 막습니다., en: 'The firewall of node2 blocks iSCSI, now or after a reboot.'}
      - each: *nodes
        holds: machines.$node.initiator.automatic && machines.$node.units.iscsi.enabled
        otherwise: {ko: $node에서 부팅할 때 로그인하지 않습니다., en: $node does not log in at boot.}
      - each: *nodes
        holds: machines.$node.units.pacemaker.enabled
        otherwise: {ko: $node 노드가 부팅할 때 클러스터가 시작되지 않습니다., en: The cluster does not start at boot on $node.}

hints:
  - goal: luns
    when: "!('targetcli' in machines.node2.packages)"
    nudge: &tree {ko: node2에서 targetcli ls를 실행해 봅니다., en: Run targetcli ls on node2.}
    diagnosis: {ko: 타깃을 설정하는 targetcli가 설치되어 있지 않습니다., en: 'targetcli, which configures the target, is not installed.'}
    command: {machine: node2, type: dnf -y install targetcli}
  - goal: luns
    when: machines.node2.target.backstores.exists(b, b.gib != 2.0 || !(b.file in ['file-block.raw', 'nfs-block.raw', 'gfs2-block.raw']))
    nudge: {ko: targetcli ls backstores에서 파일 이름과 크기를 확인합니다., en: Check the file names and sizes in targetcli ls backstores.}
    diagnosis:
      ko: 파일 이름이나 크기가 다른 백스토어가 있으므로, 데이터와 함께 파일까지 삭제합니다.
      en: A backstore has another file name or size, so delete it and its file, with their data.
    command:
      machine: node2
      type: |-
        targetcli backstores/fileio delete fact(machines.node2.target.backstores.filter(b, b.gib != 2.0 || !(b.file in ['file-block.raw', 'nfs-block.raw', 'gfs2-block.raw']))[0].name)
        rm -f fact(machines.node2.target.backstores.filter(b, b.gib != 2.0 || !(b.file in ['file-block.raw', 'nfs-block.raw', 'gfs2-block.raw']))[0].path)
  - goal: luns
    when: size(machines.node2.target.backstores) < 3
    nudge: *tree
    diagnosis:
      ko: 파일마다 백스토어가 필요하며, 파일을 둘 디렉터리가 먼저 있어야 합니다.
      en: Each file needs a backstore, in a directory that exists.
    command:
      machine: node2
      type: |-
        mkdir -p /var/lib/iscsi_disks
        for b in file-block nfs-block gfs2-block; do targetcli backstores/fileio create $b /var/lib/iscsi_disks/$b.raw 2G; done
  - goal: luns
    when: size(machines.node2.target.names) == 0
    nudge: *tree
    diagnosis: {ko: 디스크를 내보낼 타깃이 없습니다. 타깃의 이름은 IQN 형식입니다., en: There is no target to export the disks. Its name is an IQN.}
    command: {machine: node2, type: 'targetcli iscsi/ create iqn.2023-02.com.example:blocks'}
  - goal: luns
    when: machines.node2.target.backstores.exists(b, !b.exported && b.gib == 2.0)
    nudge: {ko: targetcli ls에서 deactivated를 찾아봅니다., en: Look for "deactivated" in targetcli ls.}
    diagnosis:
      ko: LUN으로 등록하지 않은 백스토어는 이니시에이터에 보이지 않습니다.
      en: Initiators do not see a backstore until it is exported as a LUN.
    command:
      machine: node2
      type: >-
        targetcli iscsi/fact(machines.node2.target.names[0])/tpg1/luns create
        /backstores/fileio/fact(machines.node2.target.backstores.filter(b, !b.exported && b.gib == 2.0)[0].name)

  - goal: acls
    each: *nodes
    when: "!('iscsi-initiator-utils' in machines.$node.packages)"
    nudge: {ko: $node에 iscsiadm 명령이 있습니까?, en: Does $node have the iscsiadm command?}
    diagnosis: {ko: 이니시에이터는 iscsi-initiator-utils 패키지에 들어 있습니다., en: The initiator is in the iscsi-initiator-utils package.}
    command: {machine: $node, type: dnf -y install iscsi-initiator-utils}
  - goal: acls
    when: >-
      size(machines.node2.target.names) > 0 && ['node1', 'node3', 'node4'].all(n, machines[n].running
      && machines[n].initiator.automatic && machines[n].initiator.name == machines.node1.initiator.name)
    nudge:
      ko: 노드들의 /etc/iscsi/initiatorname.iscsi를 비교합니다.
      en: Compare /etc/iscsi/initiatorname.iscsi on the nodes.
    diagnosis:
      ko: 모든 노드의 이름이 같으므로, 로그아웃하고 노드마다 이름과 ACL을 만든 뒤 다시 로그인합니다.
      en: All nodes have one name, so log out, give each a name and an ACL, and log in again.
    command:
      machine: node2
      type: |-
        on() { sshpass -p centos ssh -o StrictHostKeyChecking=no "$@"; }
        for i in 1 3 4; do
          on node$i "iscsiadm -m node --logout; echo InitiatorName=iqn.2023-02.com.example:node$i.init > /etc/iscsi/initiatorname.iscsi"
          targetcli iscsi/fact(machines.node2.target.names[0])/tpg1/acls create iqn.2023-02.com.example:node$i.init
        done
        targetcli saveconfig
        for i in 1 3 4; do on node$i "systemctl restart iscsid; iscsiadm -m node --login"; done
  - goal: acls
    each: *nodes
    when: >-
      machines.$node.initiator.automatic && machines.$node.initiator.name != 'iqn.2023-02.com.example:$node.init'
      && !machines.exists_one(m, machines[m].initiator.name == machines.$node.initiator.name)
    nudge:
      ko: 노드들의 /etc/iscsi/initiatorname.iscsi를 비교합니다.
      en: Compare /etc/iscsi/initiatorname.iscsi on the nodes.
    diagnosis:
      ko: $node의 이름을 다른 노드도 쓰고 있으므로, 먼저 로그아웃한 뒤 이름을 바꿉니다.
      en: $node shares its name with another node, so log out first and then rename it.
    command:
      machine: $node
      type: |-
        iscsiadm -m node --logout
        echo InitiatorName=iqn.2023-02.com.example:$node.init > /etc/iscsi/initiatorname.iscsi
        systemctl restart iscsid
  - goal: acls
    each: *nodes
    when: >-
      machines.$node.initiator.name != 'iqn.2023-02.com.example:$node.init' && (machines.$node.initiator.name == ''
      || machines.$node.initiator.name.startsWith('iqn.1994-05.com.redhat') && !(machines.$node.initiator.name in machines.node2.target.acls)
      || !machines.exists_one(m, machines[m].initiator.name == machines.$node.initiator.name))
    nudge: {ko: $node의 /etc/iscsi/initiatorname.iscsi를 확인합니다., en: Read /etc/iscsi/initiatorname.iscsi on $node.}
    diagnosis:
      ko: $node에는 고유한 이름이 필요하며, iscsid는 시작할 때만 이름을 읽습니다.
      en: $node needs a name of its own, which iscsid reads only when it starts.
    command:
      machine: $node
      type: echo InitiatorName=iqn.2023-02.com.example:$node.init > /etc/iscsi/initiatorname.iscsi; systemctl restart iscsid
  - goal: acls
    each: *nodes
    when: >-
      'iqn.2023-02.com.example:$node.init' in machines.node2.target.acls && !(machines.$node.initiator.name in machines.node2.target.acls)
      && !machines.exists(m, machines[m].initiator.name == 'iqn.2023-02.com.example:$node.init')
    nudge: &acl-look {ko: targetcli ls의 acls를 $node의 이니시에이터 이름과 비교합니다., en: Compare the acls in targetcli ls with the initiator name of $node.}
    diagnosis:
      ko: $node의 이름이 ACL과 다르므로, 이름을 고치고 iscsid가 다시 읽게 합니다.
      en: The name of $node differs from its ACL, so correct it, and have iscsid read it.
    command:
      machine: $node
      type: echo InitiatorName=iqn.2023-02.com.example:$node.init > /etc/iscsi/initiatorname.iscsi; systemctl restart iscsid
  - goal: acls
    each: *nodes
    when: size(machines.node2.target.names) > 0 && !(machines.$node.initiator.name in machines.node2.target.acls)
    nudge: *acl-look
    diagnosis: {ko: 이름이 정확히 같은 ACL이 없으면 로그인이 오류 24로 실패합니다., en: 'Without an ACL of exactly that name, the login fails with error 24.'}
    command:
      machine: node2
      type: |-
        targetcli iscsi/fact(machines.node2.target.names[0])/tpg1/acls create fact(machines.$node.initiator.name)
        targetcli saveconfig
  - goal: acls
    each: *nodes
    when: >-
      size(machines.node2.target.backstores.filter(b, b.exported)) >= 3 && machines.$node.initiator.name in machines.node2.target.acls
      && machines.node2.target.writable[machines.$node.initiator.name] < 3
    nudge: {ko: targetcli ls에서 $node의 Mapped LUNs를 확인합니다., en: Check the Mapped LUNs of $node in targetcli ls.}
    diagnosis:
      ko: 매핑된 LUN이 빠졌거나 읽기 전용이므로, ACL을 다시 만들어 모두 rw로 매핑합니다.
      en: Mapped LUNs are missing or read-only, and a new ACL maps them all as rw.
    command:
      machine: node2
      type: |-
        targetcli iscsi/fact(machines.node2.target.names[0])/tpg1/acls delete fact(machines.$node.initiator.name)
        targetcli iscsi/fact(machines.node2.target.names[0])/tpg1/acls create fact(machines.$node.initiator.name) add_mapped_luns=true
        targetcli saveconfig

  - goal: acls
    when: >-
      size(machines.node2.target.names) > 0
      && file('node2', '/etc/target/saveconfig.json').contains('"generate_node_acls": 1')
    nudge: {ko: targetcli ls에서 tpg1 옆의 표시를 확인합니다., en: Read what targetcli ls shows beside tpg1.}
    diagnosis:
      ko: generate_node_acls가 켜져 있으면 ACL이 없는 이니시에이터도 로그인할 수 있습니다.
      en: With generate_node_acls on, an initiator needs no ACL to log in.
    command:
      machine: node2
      type: |-
        targetcli iscsi/fact(machines.node2.target.names[0])/tpg1 set attribute generate_node_acls=0
        targetcli saveconfig
  - goal: disks
    when: &firewall-if "!allows('node2', '192.168.90.110', 3260)"
    nudge: &firewall-look
      ko: node2에서 firewall-cmd --list-all의 출력을 --permanent가 있을 때와 없을 때 비교합니다.
      en: On node2, compare firewall-cmd --list-all with and without --permanent.
    diagnosis: &firewall-why
      ko: 3260/tcp 포트는 현재 규칙과 영구 규칙 모두에서 열려 있어야 합니다.
      en: Port 3260/tcp must be open in both the runtime and the permanent rules.
    command: &firewall {machine: node2, type: firewall-cmd --permanent --add-service=iscsi-target && firewall-cmd --reload}
  - goal: disks
    each: *nodes
    when: machines.$node.initiator.name in machines.node2.target.acls && size(machines.$node.initiator.sessions) == 0
    nudge: &session {ko: $node에서 iscsiadm -m session -P 1을 실행합니다., en: Run iscsiadm -m session -P 1 on $node.}
    diagnosis:
      ko: 작동하는 세션이 없으므로, iscsid가 현재 이름을 읽게 한 뒤 로그인합니다.
      en: No session works, so have iscsid read the current name, and log in.
    command: &login
      machine: $node
      type: |-
        iscsiadm -m node --logout
        systemctl restart iscsid
        iscsiadm -m discovery -t sendtargets -p 192.168.90.120 --login
  - goal: disks
    each: *nodes
    when: machines.$node.initiator.name in machines.node2.target.acls && !(machines.$node.initiator.name in machines.$node.initiator.sessions)
    nudge: *session
    diagnosis: {ko: 세션이 아직 예전 이니시에이터 이름을 사용합니다., en: The session still uses an earlier initiator name.}
    command: *login
  - goal: disks
    each: *nodes
    when: >-
      machines.$node.initiator.name in machines.node2.target.acls
      && size(machines.$node.initiator.disks) < machines.node2.target.acls[machines.$node.initiator.name]
    nudge: {ko: $node에서 lsblk --scsi를 실행합니다., en: Run lsblk --scsi on $node.}
    diagnosis: {ko: 로그인한 뒤에 추가한 LUN은 세션을 다시 스캔해야 보입니다., en: A LUN that was added after the login appears only after a rescan.}
    command: {machine: $node, type: iscsiadm -m session --rescan}

  - goal: cluster
    when: >-
      machines.node1.cluster.name == 'pcs-lab' && machines.node1.cluster.quorate
      && size(machines.node1.cluster.nodes) == 4 && 'node2.example.com' in machines.node1.cluster.online
    nudge: {ko: pcs status에 어떤 노드가 나옵니까?, en: Which nodes does pcs status list?}
    diagnosis:
      ko: node2.example.com 노드는 멤버가 아니어야 하므로 클러스터에서 제거합니다.
      en: node2.example.com must not be a member, so remove it from the cluster.
    command: {machine: node1, type: pcs cluster node remove node2.example.com}
  - goal: cluster
    each: *nodes
    when: >-
      machines.$node.cluster.configured && !(machines.node1.cluster.name == 'pcs-lab' && size(machines.node1.cluster.nodes) == 3
      && ['node1', 'node3', 'node4'].all(n, machines.node1.cluster.nodes.exists(name, name.startsWith(n))))
    nudge: {ko: $node의 pcs cluster config에서 클러스터 이름과 노드를 확인합니다., en: Check the cluster name and nodes in pcs cluster config on $node.}
    diagnosis:
      ko: $node의 클러스터는 이름이나 노드 구성이 다르므로, 삭제하고 다시 만듭니다.
      en: The cluster of $node has another name or other nodes, so destroy it and start again.
    command: {machine: $node, type: pcs cluster destroy --all}
  - goal: cluster
    when: '!machines.node1.cluster.configured'
    nudge: {ko: 첫 실습과 방법은 같고 노드만 다릅니다., en: 'It works as in the first lab, with different nodes.'}
    diagnosis: {ko: 인증한 다음 클러스터를 만듭니다. node2는 포함하지 않습니다., en: 'Authenticate, then create the cluster. Leave out node2.'}
    command:
      machine: node1
      type: |-
        pcs host auth -u hacluster -p centos node1.example.com node3.example.com node4.example.com &&
        pcs cluster setup pcs-lab node1.example.com node3.example.com node4.example.com --enable --start --wait=90
  - goal: cluster
    nudge: {ko: pcs cluster status를 확인합니다., en: Check pcs cluster status.}
    diagnosis: {ko: 클러스터는 모든 노드에서 시작되어야 합니다., en: The cluster must be started on all nodes.}
    command: {machine: node1, type: pcs cluster start --all --wait=90}

  - goal: boot
    when: size(machines.node2.target.acls) > 0 && !machines.node2.target.saved
    nudge: {ko: /etc/target/saveconfig.json의 수정 시각을 확인합니다., en: When was /etc/target/saveconfig.json last written?}
    diagnosis:
      ko: 한 줄로 실행한 targetcli 명령은 커널의 설정만 바꾸고 저장하지 않습니다.
      en: A one-line targetcli command changes the running target but does not save it.
    command: {machine: node2, type: targetcli saveconfig}
  - goal: boot
    when: "'targetcli' in machines.node2.packages && !machines.node2.units.target.enabled"
    nudge: {ko: node2에서 systemctl is-enabled target을 실행합니다., en: Run systemctl is-enabled target on node2.}
    diagnosis: {ko: 저장된 설정은 부팅할 때 target.service가 복원합니다., en: target.service restores the saved configuration at boot.}
    command: {machine: node2, type: systemctl enable target}
  - {goal: boot, when: *firewall-if, nudge: *firewall-look, diagnosis: *firewall-why, command: *firewall}
  - goal: boot
    each: *nodes
    when: size(machines.$node.initiator.sessions) > 0 && !(machines.$node.initiator.automatic && machines.$node.units.iscsi.enabled)
    nudge: {ko: $node에서 iscsiadm -m node -o show의 node.startup을 확인합니다., en: Look for node.startup in iscsiadm -m node -o show on $node.}
    diagnosis:
      ko: 부팅할 때 iscsi.service가 node.startup이 automatic인 타깃에만 로그인합니다.
      en: At boot, iscsi.service logs in only to targets whose node.startup is automatic.
    command: {machine: $node, type: iscsiadm -m node -o update -n node.startup -v automatic; systemctl enable iscsi}
  - goal: boot
    when: machines.node1.cluster.configured
    nudge: {ko: pcs status의 Daemon Status를 확인합니다., en: Check the Daemon Status in pcs status.}
    diagnosis: {ko: start는 지금 시작하고 enable은 부팅할 때 시작합니다., en: 'start runs the cluster now, and enable runs it at boot.'}
    command: {machine: node1, type: pcs cluster enable --all}

  - goal: [storage-reboot, cold-restart, weaknesses]
    each: [node1, node2, node3, node4]
    when: >-
      machines.$node.firewall.runtime.exists(service, !(service in machines.$node.firewall.permanent))
      || machines.$node.firewall.runtimePorts.exists(port, !(port in machines.$node.firewall.permanentPorts))
    nudge:
      ko: $node에서 firewall-cmd --list-all의 출력을 --permanent가 있을 때와 없을 때 비교합니다.
      en: On $node, compare firewall-cmd --list-all with and without --permanent.
    diagnosis: {ko: 영구 설정에 없는 규칙이 있어 재부팅하면 사라집니다., en: "A rule isn't permanent, so a reboot loses it."}
    command: {machine: $node, type: firewall-cmd --runtime-to-permanent}
  - goal: [node3-power, weaknesses]
    when: same(option('no-quorum-policy'), 'ignore')
    nudge: {ko: pcs property 출력을 확인합니다., en: Check pcs property.}
    diagnosis:
      ko: no-quorum-policy가 ignore이면 쿼럼을 잃은 쪽도 리소스를 실행합니다.
      en: With no-quorum-policy=ignore, a side without quorum runs resources too.
    command: {machine: node1, type: pcs property set no-quorum-policy=stop}
  - goal: [storage-reboot, cold-restart]
    nudge: {ko: node2는 부팅할 때 무엇으로 타깃을 복원합니까?, en: What does node2 restore its target from at boot?}
    diagnosis:
      ko: 마지막으로 저장한 설정만 돌아오며, 백스토어 파일은 메모리가 아닌 디스크에 있어야 합니다.
      en: Only the last saved configuration returns, and its files must be on a disk, not in memory.
    command: {machine: node2, type: targetcli ls}
  - goal: node3-power
    nudge: {ko: 노드 하나가 빠지면 몇 표가 남습니까?, en: How many votes are left without one node?}
    diagnosis:
      ko: 남은 노드들이 서로 통신하고, Expected votes의 과반을 가져야 합니다.
      en: The remaining nodes must reach each other, and hold more than half of the expected votes.
    command: {machine: node1, type: pcs quorum status}

exam:
  - id: storage-reboot
    title: {ko: 스토리지 서버 node2가 재부팅됩니다., en: The storage server node2 reboots.}
    weight: 1
    do:
      - run:
          machine: node1
          command: for d in /dev/disk/by-id/wwn-0x6001405*; do echo kept | dd of=$d bs=4k conv=sync,fsync oflag=direct; done
      - reboot: node2
      - wait: 5
    expect:
      - within: 180
        holds: "['node1', 'node3', 'node4'].all(n, size(machines[n].initiator.disks) >= 3)"
        text: {ko: 모든 노드의 세션과 디스크가 자동으로 복구됩니다., en: Every node gets its session and disks back automatically.}
      - within: 180
        probe:
          machine: node3
          run: for d in /dev/disk/by-id/wwn-0x6001405*; do dd if=$d bs=4k count=1 iflag=direct | head -1; done
          shows: '(kept\n){3}'
        text: {ko: node1이 재부팅 전에 쓴 내용이 남아 있습니다., en: The disks still hold what node1 wrote before the reboot.}

promises:
  - id: node3-power
    keepsQuorum: true
    under: [power-off]
    within: 30
  - id: cold-restart
    keepsGoals: [luns, acls, disks, cluster]
    under: [restart]

symptoms:
  - {at: start, machine: node2, run: targetcli ls, shows: 'command not found'}
  - {at: end, machine: node1, run: lsblk --scsi, shows: 'LIO-ORG +gfs2'}
