# One target, and its three disks on four nodes: built so that it comes back by itself.
id: iscsi
format: 2
exercise: ex03
title: {ko: 'iSCSI로 디스크 함께 쓰기', en: 'Share disks over iSCSI'}
world: ready
machines: [node4, node1, node2, node3]

goals:
  - id: luns
    level: required
    text:
      ko: 'node4가 2 GiB 디스크 세 개를 LUN으로 내보냅니다.'
      en: 'node4 exports three disks of 2 GiB as LUNs.'
    checks:
      - holds: 'size(machines.node4.target.backstores.filter(b, b.gib == 2.0)) >= 3'
        otherwise: {ko: '2 GiB 백스토어가 아직 세 개가 안 됩니다.', en: "There aren't three backstores of 2 GiB yet."}
      - holds: 'size(machines.node4.target.backstores.filter(b, b.gib == 2.0 && b.exported)) >= 3'
        otherwise: {ko: 'LUN이 되지 않은 백스토어가 있습니다.', en: "Some backstore isn't a LUN."}

  - id: acls
    level: required
    text:
      ko: '노드마다 자기만의 이니시에이터 이름과 그 이름의 ACL이 있습니다.'
      en: 'Every node has an initiator name of its own, and an ACL of that name.'
    checks:
      - holds: "['node1', 'node2', 'node3', 'node4'].all(n, 'iscsi-initiator-utils' in machines[n].packages)"
        otherwise: {ko: 'iscsi-initiator-utils가 없는 노드가 있습니다.', en: 'Some node lacks iscsi-initiator-utils.'}
      - holds: "['node1', 'node2', 'node3', 'node4'].all(n, machines[n].initiator.name != '' && ['node1', 'node2', 'node3', 'node4'].all(m, m == n || machines[m].initiator.name != machines[n].initiator.name))"
        otherwise: {ko: '이름이 없거나 다른 노드와 같은 노드가 있습니다.', en: "Some node has no name, or another node's."}
      - holds: "['node1', 'node2', 'node3', 'node4'].all(n, machines[n].initiator.name in machines.node4.target.acls)"
        otherwise: {ko: '타깃의 ACL에 이름이 없는 노드가 있습니다.', en: "Some node's name is in no ACL of the target."}
      - holds: "['node1', 'node2', 'node3', 'node4'].all(n, machines[n].initiator.name in machines.node4.target.acls && machines.node4.target.acls[machines[n].initiator.name] >= 3)"
        otherwise: {ko: 'LUN이 세 개가 안 되는 ACL이 있습니다.', en: 'Some ACL has fewer than three LUNs.'}

  - id: disks
    level: required
    text:
      ko: '네 노드가 같은 디스크 세 개를 봅니다.'
      en: 'All four nodes see the same three disks.'
    checks:
      - holds: "['node1', 'node2', 'node3', 'node4'].all(n, machines[n].initiator.name in machines[n].initiator.sessions)"
        otherwise: {ko: '자기 이름으로 로그인하지 않은 노드가 있습니다.', en: "Some node isn't logged in under its own name."}
      - holds: "['node1', 'node2', 'node3', 'node4'].all(n, size(machines[n].initiator.disks) >= 3 && machines[n].initiator.disks == machines.node1.initiator.disks)"
        otherwise: {ko: '디스크가 모자라거나 다른 노드가 있습니다.', en: 'Some node has fewer disks, or other ones.'}

  - id: purpose
    level: extended
    text:
      ko: '어느 디스크가 NFS용이고 GFS2용인지 이름으로 알 수 있습니다.'
      en: 'The names tell which disk is for NFS and which for GFS2.'
    checks:
      - holds: "['nfs', 'gfs'].all(use, machines.node4.target.backstores.exists(b, b.exported && (b.name + b.file).contains(use)))"
        otherwise: {ko: '이름에 nfs나 gfs2가 든 LUN이 모자랍니다.', en: 'A LUN with nfs or gfs2 in its name is missing.'}

  - id: boot
    level: required
    text:
      ko: '재부팅한 뒤에도 모두 저절로 돌아옵니다.'
      en: 'After a reboot everything comes back by itself.'
    checks:
      - holds: 'machines.node4.target.saved'
        otherwise: {ko: '지금의 타깃 설정이 저장되어 있지 않습니다.', en: "The target's present configuration isn't saved."}
      - holds: 'machines.node4.units.target.enabled'
        otherwise: {ko: 'target.service가 부팅할 때 시작하지 않습니다.', en: "target.service doesn't start at boot."}
      - holds: "'iscsi-target' in machines.node4.firewall.permanent || file('node4', '/etc/firewalld/zones/public.xml').contains('3260')"
        otherwise: {ko: '영구 방화벽 규칙에 iscsi-target이 없습니다.', en: 'The permanent firewall rules lack iscsi-target.'}
      - holds: "['node1', 'node2', 'node3', 'node4'].all(n, machines[n].initiator.automatic && machines[n].units.iscsi.enabled)"
        otherwise: {ko: '부팅할 때 로그인하지 않는 노드가 있습니다.', en: "Some node doesn't log in at boot."}

hints:
  - goal: luns
    when: "!('targetcli' in machines.node4.packages)"
    nudge: {ko: 'node4에서 targetcli ls를 해 봅니다.', en: 'Try targetcli ls on node4.'}
    diagnosis: {ko: '타깃은 커널에 있고, targetcli로 설정합니다.', en: 'The target is in the kernel; targetcli configures it.'}
    command: {machine: node4, type: 'dnf -y install targetcli'}
  - goal: luns
    when: 'size(machines.node4.target.backstores) == 0'
    nudge: {ko: 'targetcli ls backstores에 무엇이 있습니까?', en: 'What does targetcli ls backstores show?'}
    diagnosis: {ko: '백스토어가 파일을 디스크로 만듭니다. 디렉터리가 먼저 있어야 합니다.', en: 'A backstore makes a disk of a file. Its directory has to be there first.'}
    command: {machine: node4, type: 'mkdir -p /var/lib/iscsi_disks; for b in data nfs gfs2; do targetcli backstores/fileio create $b /var/lib/iscsi_disks/$b.img 2G; done'}
  - goal: luns
    when: '!(size(machines.node4.target.backstores.filter(b, b.gib == 2.0)) >= 3)'
    nudge: {ko: 'targetcli ls backstores에서 개수, 파일 이름, 크기를 봅니다.', en: 'Look at number, file names and sizes in targetcli ls backstores.'}
    diagnosis: {ko: '이미 있는 파일은 원래 크기를 지킵니다. 크기를 맞추고 백스토어를 다시 만듭니다.', en: 'A file that is there keeps its size. Size the files, and make the backstores anew.'}
    command: {machine: node4, type: 'mkdir -p /var/lib/iscsi_disks; for b in data nfs gfs2; do targetcli backstores/fileio delete $b; truncate -s 2G /var/lib/iscsi_disks/$b.img; targetcli backstores/fileio create $b /var/lib/iscsi_disks/$b.img; done'}
  - goal: luns
    when: 'size(machines.node4.target.names) == 0'
    nudge: {ko: 'targetcli ls iscsi는 비어 있습니다.', en: 'targetcli ls iscsi is empty.'}
    diagnosis: {ko: '디스크를 내보낼 타깃이 필요합니다. 그 이름이 IQN입니다.', en: 'Disks are exported by a target. Its name is an IQN.'}
    command: {machine: node4, type: 'targetcli iscsi/ create iqn.2023-02.com.example:blocks'}
  - goal: luns
    when: "'targetcli' in machines.node4.packages"
    nudge: {ko: 'targetcli ls에서 deactivated를 찾아봅니다.', en: 'Look for "deactivated" in targetcli ls.'}
    diagnosis: {ko: 'LUN이 아닌 백스토어는 아무도 보지 못합니다. 로그인은 되어도 디스크가 없습니다.', en: "Nobody sees a backstore that isn't a LUN: the login works, and no disk appears."}
    command: {machine: node4, type: "t=$(targetcli ls iscsi 1 | awk 'NR == 2 {print $2}'); for b in $(targetcli ls backstores/fileio | awk '/deactivated/ {print $2}'); do targetcli iscsi/$t/tpg1/luns create /backstores/fileio/$b; done"}
  - goal: acls
    when: "!['node1', 'node2', 'node3', 'node4'].all(n, 'iscsi-initiator-utils' in machines[n].packages)"
    nudge: {ko: '각 노드에 iscsiadm이 있습니까?', en: 'Does every node have iscsiadm?'}
    diagnosis: {ko: '이니시에이터는 iscsi-initiator-utils 패키지에 있습니다.', en: 'The initiator is in the package iscsi-initiator-utils.'}
    command: {machine: node1, type: 'for i in 1 2 3 4; do sshpass -p centos ssh -o StrictHostKeyChecking=no node$i "dnf -y install iscsi-initiator-utils"; done'}
  - goal: acls
    when: "!(['node1', 'node2', 'node3', 'node4'].all(n, machines[n].initiator.name != '' && ['node1', 'node2', 'node3', 'node4'].all(m, m == n || machines[m].initiator.name != machines[n].initiator.name)) && ['node1', 'node2', 'node3', 'node4'].all(n, machines[n].initiator.name in machines.node4.target.acls)) && !['node1', 'node2', 'node3', 'node4'].all(n, machines[n].initiator.name == 'iqn.2023-02.com.example:' + n + '.init')"
    nudge: {ko: '노드들의 /etc/iscsi/initiatorname.iscsi를 서로, 그리고 ACL과 견주어 봅니다.', en: "Compare the nodes' /etc/iscsi/initiatorname.iscsi with each other, and with the ACLs."}
    diagnosis: {ko: 'ACL에 없는 이름은 오류 24를 받고, 이름이 같은 노드는 서로를 밀어냅니다(1020). iscsid는 시작할 때만 이름을 읽습니다.', en: 'A name without an ACL gets error 24; nodes of one name throw each other out (1020). iscsid reads the name only when it starts.'}
    command: {machine: node1, type: 'for i in 1 2 3 4; do sshpass -p centos ssh -o StrictHostKeyChecking=no node$i "echo InitiatorName=iqn.2023-02.com.example:node$i.init > /etc/iscsi/initiatorname.iscsi; systemctl restart iscsid"; done'}
  - goal: acls
    when: "size(machines.node4.target.backstores.filter(b, b.gib == 2.0 && b.exported)) >= 3 && !['node1', 'node2', 'node3', 'node4'].all(n, machines[n].initiator.name in machines.node4.target.acls)"
    nudge: {ko: 'targetcli ls iscsi의 acls 아래에 누가 있습니까?', en: 'Who stands below acls in targetcli ls iscsi?'}
    diagnosis: {ko: '이니시에이터 이름마다 ACL이 하나씩 필요합니다.', en: 'Every initiator name needs an ACL.'}
    command: {machine: node4, type: "t=$(targetcli ls iscsi 1 | awk 'NR == 2 {print $2}'); for i in 1 2 3 4; do targetcli iscsi/$t/tpg1/acls create iqn.2023-02.com.example:node$i.init; done"}
  - goal: acls
    when: 'size(machines.node4.target.backstores.filter(b, b.gib == 2.0 && b.exported)) >= 3'
    nudge: {ko: '각 ACL의 Mapped LUNs를 봅니다.', en: 'Look at "Mapped LUNs" of each ACL.'}
    diagnosis: {ko: '새로 만든 ACL은 모든 LUN을 받습니다.', en: 'An ACL that is made again gets all LUNs.'}
    command: {machine: node4, type: "t=$(targetcli ls iscsi 1 | awk 'NR == 2 {print $2}'); for a in $(targetcli ls iscsi/$t/tpg1/acls 1 | awk 'NR > 1 {print $2}'); do targetcli iscsi/$t/tpg1/acls delete $a; targetcli iscsi/$t/tpg1/acls create $a true; done"}
  - goal: disks
    when: "['node1', 'node2', 'node3', 'node4'].all(n, machines[n].initiator.name in machines.node4.target.acls && machines.node4.target.acls[machines[n].initiator.name] >= 3) && !['node1', 'node2', 'node3', 'node4'].all(n, machines[n].initiator.name in machines[n].initiator.sessions) && machines.node4.firewall.running && !('iscsi-target' in machines.node4.firewall.runtime)"
    nudge: {ko: 'discovery가 No route to host라고 합니까? ping은 됩니다.', en: 'Does discovery say "No route to host"? ping works.'}
    diagnosis: {ko: 'node4의 방화벽이 3260 포트를 막습니다.', en: 'The firewall of node4 closes port 3260.'}
    command: {machine: node4, type: 'firewall-cmd --permanent --add-service=iscsi-target && firewall-cmd --reload'}
  - goal: disks
    when: "['node1', 'node2', 'node3', 'node4'].all(n, machines[n].initiator.name != '' && ['node1', 'node2', 'node3', 'node4'].all(m, m == n || machines[m].initiator.name != machines[n].initiator.name)) && ['node1', 'node2', 'node3', 'node4'].all(n, machines[n].initiator.name in machines.node4.target.acls && machines.node4.target.acls[machines[n].initiator.name] >= 3) && !['node1', 'node2', 'node3', 'node4'].all(n, machines[n].initiator.name in machines[n].initiator.sessions)"
    nudge: {ko: '각 노드에서 iscsiadm -m session -P 1을 봅니다.', en: 'Look at iscsiadm -m session -P 1 on each node.'}
    diagnosis: {ko: 'discovery는 타깃을 적어 둘 뿐이고, 디스크는 로그인해야 생깁니다. 옛 이름의 세션은 먼저 끝냅니다.', en: 'Discovery only notes the target; disks come with the login. A session under an old name is ended first.'}
    command: {machine: node1, type: 'for i in 1 2 3 4; do sshpass -p centos ssh -o StrictHostKeyChecking=no node$i "iscsiadm -m node --logout; systemctl restart iscsid; iscsiadm -m discovery -t sendtargets -p 192.168.90.140 && iscsiadm -m node --login"; done'}
  - goal: disks
    when: "['node1', 'node2', 'node3', 'node4'].all(n, machines[n].initiator.name != '' && ['node1', 'node2', 'node3', 'node4'].all(m, m == n || machines[m].initiator.name != machines[n].initiator.name)) && ['node1', 'node2', 'node3', 'node4'].all(n, machines[n].initiator.name in machines.node4.target.acls && machines.node4.target.acls[machines[n].initiator.name] >= 3)"
    nudge: {ko: '노드들의 lsblk를 견주어 봅니다.', en: "Compare the nodes' lsblk."}
    diagnosis: {ko: '로그인한 뒤에 생긴 LUN은 다시 검색해야 보입니다.', en: 'A LUN that was made after the login shows only after a rescan.'}
    command: {machine: node1, type: 'for i in 1 2 3 4; do sshpass -p centos ssh -o StrictHostKeyChecking=no node$i "iscsiadm -m session --rescan"; done'}
  - goal: purpose
    when: 'size(machines.node4.target.backstores.filter(b, b.gib == 2.0 && b.exported)) >= 3'
    nudge: {ko: 'lsblk --scsi의 MODEL이 백스토어의 이름입니다.', en: "MODEL in lsblk --scsi is the backstore's name."}
    diagnosis: {ko: '백스토어의 이름은 바꿀 수 없습니다. 디스크 두 개를 더합니다.', en: "A backstore can't be renamed. Add two more disks."}
    command: {machine: node4, type: "t=$(targetcli ls iscsi 1 | awk 'NR == 2 {print $2}'); mkdir -p /var/lib/iscsi_disks; for b in nfs gfs2; do targetcli backstores/fileio create $b /var/lib/iscsi_disks/$b.img 2G; done; for b in nfs gfs2; do targetcli iscsi/$t/tpg1/luns create /backstores/fileio/$b; done"}
  - goal: boot
    when: "['node1', 'node2', 'node3', 'node4'].all(n, machines[n].initiator.name in machines.node4.target.acls && machines.node4.target.acls[machines[n].initiator.name] >= 3) && !machines.node4.target.saved"
    nudge: {ko: '/etc/target/saveconfig.json은 언제 쓰였습니까?', en: 'When was /etc/target/saveconfig.json written?'}
    diagnosis: {ko: '한 줄짜리 targetcli 명령은 커널만 바꾸고 저장하지 않습니다.', en: 'A single targetcli command changes the kernel, and saves nothing.'}
    command: {machine: node4, type: 'targetcli saveconfig'}
  - goal: boot
    when: "'targetcli' in machines.node4.packages && !machines.node4.units.target.enabled"
    nudge: {ko: 'systemctl is-enabled target을 봅니다.', en: 'Look at systemctl is-enabled target.'}
    diagnosis: {ko: '저장된 설정을 부팅할 때 읽는 것이 target.service입니다.', en: 'It is target.service that reads the saved configuration at boot.'}
    command: {machine: node4, type: 'systemctl enable target'}
  - goal: boot
    when: "!('iscsi-target' in machines.node4.firewall.permanent || file('node4', '/etc/firewalld/zones/public.xml').contains('3260'))"
    nudge: {ko: 'firewall-cmd --permanent --list-services를 봅니다.', en: 'Look at firewall-cmd --permanent --list-services.'}
    diagnosis: {ko: '--permanent가 없는 규칙은 다음 reload나 재부팅에서 사라집니다.', en: 'A rule without --permanent is gone after the next reload or reboot.'}
    command: {machine: node4, type: 'firewall-cmd --permanent --add-service=iscsi-target && firewall-cmd --reload'}
  - goal: boot
    when: "['node1', 'node2', 'node3', 'node4'].all(n, machines[n].initiator.name in machines[n].initiator.sessions) && !['node1', 'node2', 'node3', 'node4'].all(n, machines[n].initiator.automatic && machines[n].units.iscsi.enabled)"
    nudge: {ko: 'iscsiadm -m node -o show에서 node.startup을 봅니다.', en: 'Look for node.startup in iscsiadm -m node -o show.'}
    diagnosis: {ko: 'iscsi.service는 automatic인 레코드에만 로그인합니다.', en: 'iscsi.service logs in to those records only that say automatic.'}
    command: {machine: node1, type: 'for i in 1 2 3 4; do sshpass -p centos ssh -o StrictHostKeyChecking=no node$i "iscsiadm -m node -o update -n node.startup -v automatic; systemctl enable iscsi"; done'}

exam:
  - id: storage-reboot
    title: {ko: '스토리지 서버 node4가 재부팅합니다.', en: 'The storage server node4 reboots.'}
    do: [{reboot: node4}, {wait: 5}]
    expect:
      - within: 180
        holds: "['node1', 'node2', 'node3', 'node4'].all(n, size(machines[n].initiator.disks) >= 3 && machines[n].initiator.disks == machines.node1.initiator.disks)"
        text: {ko: '명령 없이 모든 노드에 세션과 디스크가 돌아옵니다.', en: 'Without a command, every node has its session and its disks back.'}
  - id: cut
    title: {ko: 'node2의 네트워크가 20초 동안 끊어집니다.', en: 'The network of node2 is cut for 20 seconds.'}
    do: [{unplug: node2 eth1}, {wait: 20}, {plug: node2 eth1}]
    expect:
      - within: 60
        holds: "['node1', 'node2', 'node3', 'node4'].all(n, size(machines[n].initiator.disks) >= 3 && machines[n].initiator.disks == machines.node1.initiator.disks)"
        text: {ko: 'node2의 세션이 저절로 복구됩니다.', en: "node2's session recovers by itself."}
  - id: reset
    title: {ko: 'node1이 리셋됩니다.', en: 'node1 is reset.'}
    do: [{reset: node1}]
    expect:
      - within: 90
        holds: "['node1', 'node2', 'node3', 'node4'].all(n, size(machines[n].initiator.disks) >= 3 && machines[n].initiator.disks == machines.node1.initiator.disks)"
        text: {ko: 'node1이 부팅하면서 로그인합니다.', en: 'node1 logs in as it boots.'}

symptoms:
  - {at: start, machine: node4, run: targetcli ls, shows: 'command not found'}
  - {at: end, machine: node1, run: lsblk --scsi, shows: 'LIO-ORG +gfs2'}
