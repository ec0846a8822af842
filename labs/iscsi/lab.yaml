# One target whose three disks reach four nodes, and come back after a reboot.
id: iscsi
exercise: ex03
title: {ko: iSCSI로 디스크 함께 쓰기, en: Share disks over iSCSI}
duration: 45
subject: storage
difficulty: intermediate
world: ready
machines: [node4, node1, node2, node3]

goals:
  - id: luns
    text:
      ko: node4가 2 GiB 디스크 세 개를 LUN으로 내보냅니다.
      en: node4 exports three 2 GiB disks as LUNs.
    checks:
      - holds: size(machines.node4.target.backstores.filter(b, b.gib == 2.0)) >= 3
        otherwise: {ko: 2 GiB 백스토어가 세 개보다 적습니다., en: There are fewer than three 2 GiB backstores.}
      - holds: size(machines.node4.target.backstores.filter(b, b.gib == 2.0 && b.exported)) >= 3
        otherwise: {ko: LUN으로 등록하지 않은 백스토어가 있습니다., en: A backstore is not exported as a LUN.}

  - id: acls
    text:
      ko: 노드마다 고유한 이니시에이터 이름이 있고, 그 이름의 ACL이 읽기와 쓰기를 허용합니다. ACL이 없는 이니시에이터는 로그인할 수 없습니다.
      en: Every node has a unique initiator name, with an ACL that allows reading and writing. No initiator is admitted without an ACL.
    checks:
      - each: &nodes [node1, node2, node3, node4]
        holds: "'iscsi-initiator-utils' in machines.$node.packages"
        otherwise: {ko: $node에 iscsi-initiator-utils가 설치되어 있지 않습니다., en: iscsi-initiator-utils is not installed on $node.}
      - each: *nodes
        holds: machines.$node.initiator.name != '' && machines.exists_one(m, machines[m].initiator.name == machines.$node.initiator.name)
        otherwise: {ko: $node의 이니시에이터 이름이 없거나 다른 노드와 같습니다., en: The initiator name of $node is missing or not unique.}
      - each: *nodes
        holds: machines.$node.initiator.name in machines.node4.target.acls
        otherwise: {ko: 타깃에 $node의 이니시에이터 이름으로 된 ACL이 없습니다., en: The target has no ACL for the initiator name of $node.}
      - each: *nodes
        holds: machines.node4.target.writable[machines.$node.initiator.name] >= 3
        otherwise: {ko: $node의 ACL에 쓰기 가능한 LUN이 세 개보다 적습니다., en: The ACL of $node has fewer than three writable LUNs.}
      - reviewed: [open-target]
      # The review accepts a target that lets strangers only read.
      - holds: "!file('node4', '/etc/target/saveconfig.json').contains('\"generate_node_acls\": 1')"
        otherwise:
          ko: 저장된 설정에 generate_node_acls가 켜져 있어 ACL이 없는 이니시에이터도 로그인할 수 있습니다.
          en: The saved configuration has generate_node_acls on, which admits initiators without an ACL.

  - id: disks
    text:
      ko: 네 노드에 같은 디스크 세 개가 보입니다.
      en: All four nodes see the same three disks.
    checks:
      - each: *nodes
        holds: machines.$node.initiator.name in machines.$node.initiator.sessions
        otherwise: {ko: $node에 현재 이니시에이터 이름으로 정상 동작하는 세션이 없습니다., en: $node has no working session under its current initiator name.}
      - each: *nodes
        holds: size(machines.$node.initiator.disks) >= 3
        otherwise: {ko: $node에 보이는 iSCSI 디스크가 세 개보다 적습니다., en: $node sees fewer than three iSCSI disks.}
      - each: [node2, node3, node4]
        holds: size(machines.$node.initiator.disks.filter(d, d in machines.node1.initiator.disks)) >= 3
        otherwise: {ko: $node에 보이는 디스크가 node1과 다릅니다., en: $node and node1 see different disks.}

  - id: purpose
    text:
      ko: 백스토어나 파일의 이름으로 NFS용 디스크와 GFS2용 디스크를 구별할 수 있습니다.
      en: The backstore or file names show which disk is for NFS and which is for GFS2.
    checks:
      - holds: machines.node4.target.backstores.exists(b, b.exported && (b.name + b.file).matches('(?i)nfs'))
        otherwise: {ko: 이름에 nfs가 들어간 LUN이 없습니다., en: No LUN has nfs in its name.}
      - holds: machines.node4.target.backstores.exists(b, b.exported && (b.name + b.file).matches('(?i)gfs'))
        otherwise: {ko: 이름에 gfs2가 들어간 LUN이 없습니다., en: No LUN has gfs2 in its name.}
      - holds: >-
          size(machines.node4.target.backstores.filter(b, b.exported && (b.name + b.file).matches('(?i)[ng]fs'))) > 1
        otherwise:
          ko: NFS와 GFS2에는 서로 다른 LUN이 필요합니다.
          en: NFS and GFS2 each need a LUN of their own.

  - id: boot
    text:
      ko: 재부팅한 뒤에도 타깃과 데이터, 세션이 자동으로 복구됩니다.
      en: The target, its data and the sessions come back automatically after a reboot.
    checks:
      - reviewed: [volatile-storage]
      - holds: machines.node4.target.saved
        otherwise: {ko: 현재 타깃 설정이 저장되어 있지 않습니다., en: The current target configuration is not saved.}
      - holds: machines.node4.units.target.enabled
        otherwise: {ko: node4에서 target.service가 부팅할 때 시작하지 않습니다., en: target.service is not enabled on node4.}
      - admits: {machine: node4, from: 192.168.90.110, port: 3260}
        otherwise: {ko: node4의 방화벽이 지금 또는 재부팅 뒤에 iSCSI를 막습니다., en: 'The firewall of node4 blocks iSCSI, now or after a reboot.'}
      - each: *nodes
        holds: machines.$node.initiator.automatic && machines.$node.units.iscsi.enabled
        otherwise: {ko: $node에서 부팅할 때 로그인하지 않습니다., en: $node does not log in at boot.}

hints:
  - goal: luns
    when: "!('targetcli' in machines.node4.packages)"
    nudge: &tree {ko: node4에서 targetcli ls를 실행해 봅니다., en: Run targetcli ls on node4.}
    diagnosis: {ko: 타깃을 설정하는 targetcli가 설치되어 있지 않습니다., en: 'targetcli, which configures the target, is not installed.'}
    command: {machine: node4, type: dnf -y install targetcli}
  - goal: luns
    when: machines.node4.target.backstores.exists(b, b.gib != 2.0 && b.name in ['data', 'nfs', 'gfs2'])
    nudge: {ko: targetcli ls backstores에서 크기를 확인합니다., en: Check the sizes in targetcli ls backstores.}
    diagnosis:
      ko: 2 GiB가 아닌 백스토어가 있고 파일의 크기는 그대로 남으므로, 데이터와 함께 파일까지 삭제합니다.
      en: A backstore isn't 2 GiB and its file keeps that size, so delete both, with their data.
    command:
      machine: node4
      type: |-
        targetcli backstores/fileio delete fact(machines.node4.target.backstores.filter(b, b.gib != 2.0)[0].name)
        rm -f fact(machines.node4.target.backstores.filter(b, b.gib != 2.0)[0].path)
  - goal: luns
    when: size(machines.node4.target.backstores.filter(b, b.gib == 2.0)) < 3
    nudge: *tree
    diagnosis:
      ko: 2 GiB 백스토어가 세 개 필요하며, 파일을 둘 디렉터리가 먼저 있어야 합니다.
      en: Three 2 GiB backstores are needed, in a directory that exists.
    command:
      machine: node4
      type: |-
        mkdir -p /var/lib/iscsi_disks
        for b in data nfs gfs2; do targetcli backstores/fileio create $b /var/lib/iscsi_disks/$b.img 2G; done
  - goal: luns
    when: size(machines.node4.target.names) == 0
    nudge: *tree
    diagnosis: {ko: 디스크를 내보낼 타깃이 없습니다. 타깃의 이름은 IQN 형식입니다., en: There is no target to export the disks. Its name is an IQN.}
    command: {machine: node4, type: 'targetcli iscsi/ create iqn.2023-02.com.example:blocks'}
  - goal: luns
    when: &unexported-if machines.node4.target.backstores.exists(b, !b.exported && b.gib == 2.0)
    nudge: &unexported-look {ko: targetcli ls에서 deactivated를 찾아봅니다., en: Look for "deactivated" in targetcli ls.}
    diagnosis: &unexported-why
      ko: LUN으로 등록하지 않은 백스토어는 이니시에이터에 보이지 않습니다.
      en: Initiators do not see a backstore until it is exported as a LUN.
    command: &export
      machine: node4
      type: >-
        targetcli iscsi/fact(machines.node4.target.names[0])/tpg1/luns create
        /backstores/fileio/fact(machines.node4.target.backstores.filter(b, !b.exported && b.gib == 2.0)[0].name)

  - goal: acls
    each: *nodes
    when: "!('iscsi-initiator-utils' in machines.$node.packages)"
    nudge: {ko: $node에 iscsiadm 명령이 있습니까?, en: Does $node have the iscsiadm command?}
    diagnosis: {ko: 이니시에이터는 iscsi-initiator-utils 패키지에 들어 있습니다., en: The initiator is in the iscsi-initiator-utils package.}
    command: {machine: $node, type: dnf -y install iscsi-initiator-utils}
  - goal: acls
    when: >-
      size(machines.node4.target.names) > 0 && ['node1', 'node2', 'node3', 'node4'].all(n, machines[n].running
      && machines[n].initiator.automatic && machines[n].initiator.name == machines.node1.initiator.name)
    nudge:
      ko: 노드들의 /etc/iscsi/initiatorname.iscsi를 비교합니다.
      en: Compare /etc/iscsi/initiatorname.iscsi on the nodes.
    diagnosis:
      ko: 모든 노드의 이름이 같으므로, 로그아웃하고 노드마다 이름과 ACL을 만든 뒤 다시 로그인합니다.
      en: All nodes have one name, so log out, give each a name and an ACL, and log in again.
    command:
      machine: node4
      type: |-
        on() { sshpass -p centos ssh -o StrictHostKeyChecking=no "$@"; }
        for i in 1 2 3 4; do
          on node$i "iscsiadm -m node --logout; echo InitiatorName=iqn.2023-02.com.example:node$i.init > /etc/iscsi/initiatorname.iscsi"
          targetcli iscsi/fact(machines.node4.target.names[0])/tpg1/acls create iqn.2023-02.com.example:node$i.init
        done
        targetcli saveconfig
        for i in 1 2 3 4; do on node$i "systemctl restart iscsid; iscsiadm -m node --login"; done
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
      || machines.$node.initiator.name.startsWith('iqn.1994-05.com.redhat') && !(machines.$node.initiator.name in machines.node4.target.acls)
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
      'iqn.2023-02.com.example:$node.init' in machines.node4.target.acls && !(machines.$node.initiator.name in machines.node4.target.acls)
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
    when: size(machines.node4.target.names) > 0 && !(machines.$node.initiator.name in machines.node4.target.acls)
    nudge: *acl-look
    diagnosis: {ko: 이름이 정확히 같은 ACL이 없으면 로그인이 오류 24로 실패합니다., en: 'Without an ACL of exactly that name, the login fails with error 24.'}
    command:
      machine: node4
      type: |-
        targetcli iscsi/fact(machines.node4.target.names[0])/tpg1/acls create fact(machines.$node.initiator.name)
        targetcli saveconfig
  - goal: acls
    each: *nodes
    when: >-
      size(machines.node4.target.backstores.filter(b, b.exported)) >= 3 && machines.$node.initiator.name in machines.node4.target.acls
      && machines.node4.target.writable[machines.$node.initiator.name] < 3
    nudge: {ko: targetcli ls에서 $node의 Mapped LUNs를 확인합니다., en: Check the Mapped LUNs of $node in targetcli ls.}
    diagnosis:
      ko: 매핑된 LUN이 빠졌거나 읽기 전용이므로, ACL을 다시 만들어 모두 rw로 매핑합니다.
      en: Mapped LUNs are missing or read-only, and a new ACL maps them all as rw.
    command:
      machine: node4
      type: |-
        targetcli iscsi/fact(machines.node4.target.names[0])/tpg1/acls delete fact(machines.$node.initiator.name)
        targetcli iscsi/fact(machines.node4.target.names[0])/tpg1/acls create fact(machines.$node.initiator.name) add_mapped_luns=true
        targetcli saveconfig

  - goal: acls
    when: >-
      size(machines.node4.target.names) > 0
      && file('node4', '/etc/target/saveconfig.json').contains('"generate_node_acls": 1')
    nudge: {ko: targetcli ls에서 tpg1 옆의 표시를 확인합니다., en: Read what targetcli ls shows beside tpg1.}
    diagnosis:
      ko: generate_node_acls가 켜져 있으면 ACL이 없는 이니시에이터도 로그인할 수 있습니다.
      en: With generate_node_acls on, an initiator needs no ACL to log in.
    command:
      machine: node4
      type: |-
        targetcli iscsi/fact(machines.node4.target.names[0])/tpg1 set attribute generate_node_acls=0
        targetcli saveconfig
  - goal: disks
    when: &firewall-if "!allows('node4', '192.168.90.110', 3260)"
    nudge: &firewall-look
      ko: node4에서 firewall-cmd --list-all의 출력을 --permanent가 있을 때와 없을 때 비교합니다.
      en: On node4, compare firewall-cmd --list-all with and without --permanent.
    diagnosis: &firewall-why
      ko: 3260/tcp 포트는 현재 규칙과 영구 규칙 모두에서 열려 있어야 합니다.
      en: Port 3260/tcp must be open in both the runtime and the permanent rules.
    command: &firewall {machine: node4, type: firewall-cmd --permanent --add-service=iscsi-target && firewall-cmd --reload}
  - goal: disks
    each: *nodes
    when: >-
      machines.$node.initiator.name in machines.node4.target.acls && size(machines.$node.initiator.sessions) == 0
      && machines.exists_one(m, machines[m].initiator.name == machines.$node.initiator.name)
    nudge: &session {ko: $node에서 iscsiadm -m session -P 1을 실행합니다., en: Run iscsiadm -m session -P 1 on $node.}
    diagnosis:
      ko: 작동하는 세션이 없으므로, iscsid가 현재 이름을 읽게 한 뒤 로그인합니다.
      en: No session works, so have iscsid read the current name, and log in.
    command: &login
      machine: $node
      type: |-
        iscsiadm -m node --logout
        systemctl restart iscsid
        iscsiadm -m discovery -t sendtargets -p 192.168.90.140 --login
  - goal: disks
    each: *nodes
    when: machines.$node.initiator.name in machines.node4.target.acls && machines.$node.initiator.sessions.exists(s, s != machines.$node.initiator.name)
    nudge: *session
    diagnosis: {ko: 세션이 아직 예전 이니시에이터 이름을 사용합니다., en: The session still uses an earlier initiator name.}
    command: *login
  - goal: disks
    each: *nodes
    when: >-
      machines.$node.initiator.name in machines.node4.target.acls
      && size(machines.$node.initiator.disks) < machines.node4.target.acls[machines.$node.initiator.name]
    nudge: {ko: $node에서 lsblk --scsi를 실행합니다., en: Run lsblk --scsi on $node.}
    diagnosis: {ko: 로그인한 뒤에 추가한 LUN은 세션을 다시 스캔해야 보입니다., en: A LUN that was added after the login appears only after a rescan.}
    command: {machine: $node, type: iscsiadm -m session --rescan}

  - {goal: purpose, when: *unexported-if, nudge: *unexported-look, diagnosis: *unexported-why, command: *export}
  - goal: purpose
    when: size(machines.node4.target.backstores.filter(b, b.gib == 2.0)) >= 3
    nudge: {ko: lsblk --scsi의 MODEL 열이 백스토어의 이름입니다., en: The MODEL column of lsblk --scsi shows the backstore names.}
    diagnosis: {ko: 백스토어의 이름은 바꿀 수 없으므로 새로 추가합니다., en: 'A backstore cannot be renamed, so add new ones.'}
    command:
      machine: node4
      type: |-
        mkdir -p /var/lib/iscsi_disks
        for b in nfs gfs2; do targetcli backstores/fileio create $b /var/lib/iscsi_disks/$b.img 2G; done

  - goal: boot
    when: machines.node4.target.backstores.exists(b, b.path == '')
    nudge: {ko: targetcli ls backstores로 백스토어의 종류를 확인합니다., en: Check the kind of each backstore with targetcli ls backstores.}
    diagnosis:
      ko: 램디스크의 데이터는 재부팅하면 사라지므로, 데이터와 함께 삭제하고 파일을 씁니다.
      en: A ramdisk loses its data at a reboot, so delete it, with its data, and use a file.
    command: {machine: node4, type: "targetcli backstores/ramdisk delete fact(machines.node4.target.backstores.filter(b, b.path == '')[0].name)"}
  - goal: boot
    when: size(machines.node4.target.acls) > 0 && !machines.node4.target.saved
    nudge: {ko: /etc/target/saveconfig.json의 수정 시각을 확인합니다., en: When was /etc/target/saveconfig.json last written?}
    diagnosis:
      ko: 한 줄로 실행한 targetcli 명령은 커널의 설정만 바꾸고 저장하지 않습니다.
      en: A one-line targetcli command changes the running target but does not save it.
    command: {machine: node4, type: targetcli saveconfig}
  - goal: boot
    when: "'targetcli' in machines.node4.packages && !machines.node4.units.target.enabled"
    nudge: {ko: node4에서 systemctl is-enabled target을 실행합니다., en: Run systemctl is-enabled target on node4.}
    diagnosis: {ko: 저장된 설정은 부팅할 때 target.service가 복원합니다., en: target.service restores the saved configuration at boot.}
    command: {machine: node4, type: systemctl enable target}
  - {goal: boot, when: *firewall-if, nudge: *firewall-look, diagnosis: *firewall-why, command: *firewall}
  - goal: boot
    each: *nodes
    when: size(machines.$node.initiator.sessions) > 0 && !(machines.$node.initiator.automatic && machines.$node.units.iscsi.enabled)
    nudge: {ko: $node에서 iscsiadm -m node -o show의 node.startup을 확인합니다., en: Look for node.startup in iscsiadm -m node -o show on $node.}
    diagnosis:
      ko: 부팅할 때 iscsi.service가 node.startup이 automatic인 타깃에만 로그인합니다.
      en: At boot, iscsi.service logs in only to targets whose node.startup is automatic.
    command: {machine: $node, type: iscsiadm -m node -o update -n node.startup -v automatic; systemctl enable iscsi}

  - goal: [storage-reboot, reset, weaknesses]
    each: [node4]
    when: >-
      machines.$node.firewall.runtime.exists(service, !(service in machines.$node.firewall.permanent))
      || machines.$node.firewall.runtimePorts.exists(port, !(port in machines.$node.firewall.permanentPorts))
    nudge:
      ko: $node에서 firewall-cmd --list-all의 출력을 --permanent가 있을 때와 없을 때 비교합니다.
      en: On $node, compare firewall-cmd --list-all with and without --permanent.
    diagnosis: {ko: 영구 설정에 없는 규칙이 있어 재부팅하면 사라집니다., en: "A rule isn't permanent, so a reboot loses it."}
    command: {machine: $node, type: firewall-cmd --runtime-to-permanent}
  - goal: [storage-reboot, reset]
    nudge: {ko: node4는 부팅할 때 무엇으로 타깃을 복원합니까?, en: What does node4 restore its target from at boot?}
    diagnosis:
      ko: 마지막으로 저장한 설정만 돌아오며, 백스토어 파일은 메모리가 아닌 디스크에 있어야 합니다.
      en: Only the last saved configuration returns, and its files must be on a disk, not in memory.
    command: {machine: node4, type: targetcli ls}
  - goal: cut
    nudge: {ko: 네트워크가 돌아오면 세션은 어떻게 됩니까?, en: What happens to a session when its network returns?}
    diagnosis:
      ko: 세션은 같은 이름으로 같은 포털에 다시 로그인하므로, ACL과 방화벽이 여전히 허용해야 합니다.
      en: A session logs in again under the same name, which the ACL and the firewall must still admit.
    command: {machine: node2, type: iscsiadm -m session -P 1}

exam:
  - id: storage-reboot
    title: {ko: 스토리지 서버 node4를 재부팅합니다., en: The storage server node4 reboots.}
    weight: 1
    do:
      - run:
          machine: node1
          command: for d in /dev/disk/by-id/wwn-0x6001405*; do echo kept | dd of=$d bs=4k conv=sync,fsync oflag=direct; done
      - reboot: node4
      - wait: 5
    expect:
      - within: 180
        holds: "['node1', 'node2', 'node3', 'node4'].all(n, size(machines[n].initiator.disks) >= 3)"
        text: {ko: 모든 노드의 세션과 디스크가 자동으로 복구됩니다., en: Every node gets its session and disks back automatically.}
      - within: 180
        probe:
          machine: node3
          run: for d in /dev/disk/by-id/wwn-0x6001405*; do dd if=$d bs=4k count=1 iflag=direct | head -1; done
          shows: '(kept\n){3}'
        text: {ko: node1이 재부팅 전에 쓴 내용이 남아 있습니다., en: The disks still hold what node1 wrote before the reboot.}
      - each: *nodes
        within: 180
        probe:
          machine: $node
          run: for d in /dev/disk/by-id/wwn-0x6001405*; do dd if=/dev/zero of=$d bs=4k count=1 oflag=direct && echo ok; done
          shows: '(ok\n){3}'
        text: {ko: $node에서 디스크에 쓸 수 있습니다., en: $node can write to them.}

promises:
  - id: cut
    keepsGoals: [disks]
    under: [isolate]
    on: [node2]
  - id: reset
    keepsGoals: [luns, acls, disks]
    under: [restart]

symptoms:
  - {at: start, machine: node4, run: targetcli ls, shows: command not found}
  - {at: end, machine: node1, run: lsblk --scsi, shows: 'LIO-ORG +gfs2'}
