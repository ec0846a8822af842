# A cluster of three, and the fourth machine as its storage: built so that it comes back by itself.
id: pcs-lab
format: 2
exercise: ex04
title: {ko: 'pcs-lab: 스토리지가 있는 클러스터', en: 'pcs-lab: a cluster with its storage'}
world: ready
machines: [node1, node2, node3, node4]

goals:
  - id: luns
    level: required
    text:
      ko: 'node2가 2 GiB 파일 file-block.raw, nfs-block.raw, gfs2-block.raw를 LUN으로 내보냅니다.'
      en: 'node2 exports the files file-block.raw, nfs-block.raw and gfs2-block.raw of 2 GiB as LUNs.'
    checks:
      - holds: "['file-block.raw', 'nfs-block.raw', 'gfs2-block.raw'].all(f, machines.node2.target.backstores.exists(b, b.file == f && b.gib == 2.0))"
        otherwise: {ko: '백스토어가 없거나, 파일 이름이나 크기가 다릅니다.', en: 'A backstore is missing, or its file has another name or size.'}
      - holds: "['file-block.raw', 'nfs-block.raw', 'gfs2-block.raw'].all(f, machines.node2.target.backstores.exists(b, b.file == f && b.gib == 2.0 && b.exported))"
        otherwise: {ko: 'LUN이 되지 않은 백스토어가 있습니다.', en: "Some backstore isn't a LUN."}

  - id: acls
    level: required
    text:
      ko: '노드마다 자기만의 이니시에이터 이름과 그 이름의 ACL이 있습니다.'
      en: 'Every node has an initiator name of its own, and an ACL of that name.'
    checks:
      - holds: "['node1', 'node3', 'node4'].all(n, 'iscsi-initiator-utils' in machines[n].packages)"
        otherwise: {ko: 'iscsi-initiator-utils가 없는 노드가 있습니다.', en: 'Some node lacks iscsi-initiator-utils.'}
      - holds: "['node1', 'node3', 'node4'].all(n, machines[n].initiator.name != '' && ['node1', 'node3', 'node4'].all(m, m == n || machines[m].initiator.name != machines[n].initiator.name))"
        otherwise: {ko: '이름이 없거나 다른 노드와 같은 노드가 있습니다.', en: "Some node has no name, or another node's."}
      - holds: "['node1', 'node3', 'node4'].all(n, machines[n].initiator.name in machines.node2.target.acls)"
        otherwise: {ko: '타깃의 ACL에 이름이 없는 노드가 있습니다.', en: "Some node's name is in no ACL of the target."}
      - holds: "['node1', 'node3', 'node4'].all(n, machines[n].initiator.name in machines.node2.target.acls && machines.node2.target.acls[machines[n].initiator.name] >= 3)"
        otherwise: {ko: 'LUN이 세 개가 안 되는 ACL이 있습니다.', en: 'Some ACL has fewer than three LUNs.'}

  - id: disks
    level: required
    text:
      ko: 'node1, node3, node4가 같은 디스크 세 개를 봅니다.'
      en: 'node1, node3 and node4 see the same three disks.'
    checks:
      - holds: "['node1', 'node3', 'node4'].all(n, machines[n].initiator.name in machines[n].initiator.sessions)"
        otherwise: {ko: '자기 이름으로 로그인하지 않은 노드가 있습니다.', en: "Some node isn't logged in under its own name."}
      - holds: "['node1', 'node3', 'node4'].all(n, size(machines[n].initiator.disks) >= 3 && machines[n].initiator.disks == machines.node1.initiator.disks)"
        otherwise: {ko: '디스크가 모자라거나 다른 노드가 있습니다.', en: 'Some node has fewer disks, or other ones.'}

  - id: cluster
    level: required
    text:
      ko: 'node1, node3, node4가 클러스터 pcs-lab에서 Online입니다.'
      en: 'node1, node3 and node4 are Online in the cluster pcs-lab.'
    settling: "machines.node1.cluster.name == 'pcs-lab' && machines.node1.cluster.nodes == ['node1.example.com', 'node3.example.com', 'node4.example.com'] && ['node1', 'node3', 'node4'].all(n, machines[n].units.pacemaker.active)"
    checks:
      - holds: "machines.node1.cluster.name == 'pcs-lab' && machines.node1.cluster.nodes == ['node1.example.com', 'node3.example.com', 'node4.example.com']"
        otherwise: {ko: '바로 이 세 노드로 된 pcs-lab이 없습니다.', en: 'There is no pcs-lab of exactly these three nodes.'}
      - holds: 'size(machines.node1.cluster.online) == 3'
        otherwise: {ko: '아직 Online이 아닌 노드가 있습니다.', en: "Some node isn't Online yet."}

  - id: boot
    level: required
    text:
      ko: '재부팅한 뒤에도 모두 저절로 돌아옵니다.'
      en: 'After a reboot everything comes back by itself.'
    checks:
      - holds: 'machines.node2.target.saved'
        otherwise: {ko: '지금의 타깃 설정이 저장되어 있지 않습니다.', en: "The target's present configuration isn't saved."}
      - holds: 'machines.node2.units.target.enabled'
        otherwise: {ko: 'target.service가 부팅할 때 시작하지 않습니다.', en: "target.service doesn't start at boot."}
      - holds: "'iscsi-target' in machines.node2.firewall.permanent || file('node2', '/etc/firewalld/zones/public.xml').contains('3260')"
        otherwise: {ko: '영구 방화벽 규칙에 iscsi-target이 없습니다.', en: 'The permanent firewall rules lack iscsi-target.'}
      - holds: "['node1', 'node3', 'node4'].all(n, machines[n].initiator.automatic && machines[n].units.iscsi.enabled)"
        otherwise: {ko: '부팅할 때 로그인하지 않는 노드가 있습니다.', en: "Some node doesn't log in at boot."}
      - holds: "['node1', 'node3', 'node4'].all(n, machines[n].units.corosync.enabled && machines[n].units.pacemaker.enabled)"
        otherwise: {ko: '클러스터가 부팅할 때 시작하지 않는 노드가 있습니다.', en: "On some node the cluster doesn't start at boot."}

hints:
  - goal: luns
    when: "!('targetcli' in machines.node2.packages)"
    nudge: {ko: 'node2에서 targetcli ls를 해 봅니다.', en: 'Try targetcli ls on node2.'}
    diagnosis: {ko: '타깃은 커널에 있고, targetcli로 설정합니다.', en: 'The target is in the kernel; targetcli configures it.'}
    command: {machine: node2, type: 'dnf -y install targetcli'}
  - goal: luns
    when: 'size(machines.node2.target.backstores) == 0'
    nudge: {ko: 'targetcli ls backstores에 무엇이 있습니까?', en: 'What does targetcli ls backstores show?'}
    diagnosis: {ko: '백스토어가 파일을 디스크로 만듭니다. 디렉터리가 먼저 있어야 합니다.', en: 'A backstore makes a disk of a file. Its directory has to be there first.'}
    command: {machine: node2, type: 'mkdir -p /var/lib/iscsi_disks; for b in file-block nfs-block gfs2-block; do targetcli backstores/fileio create $b /var/lib/iscsi_disks/$b.raw 2G; done'}
  - goal: luns
    when: "!(['file-block.raw', 'nfs-block.raw', 'gfs2-block.raw'].all(f, machines.node2.target.backstores.exists(b, b.file == f && b.gib == 2.0)))"
    nudge: {ko: 'targetcli ls backstores에서 개수, 파일 이름, 크기를 봅니다.', en: 'Look at number, file names and sizes in targetcli ls backstores.'}
    diagnosis: {ko: '이미 있는 파일은 원래 크기를 지킵니다. 크기를 맞추고 백스토어를 다시 만듭니다.', en: 'A file that is there keeps its size. Size the files, and make the backstores anew.'}
    command: {machine: node2, type: 'mkdir -p /var/lib/iscsi_disks; for b in file-block nfs-block gfs2-block; do targetcli backstores/fileio delete $b; truncate -s 2G /var/lib/iscsi_disks/$b.raw; targetcli backstores/fileio create $b /var/lib/iscsi_disks/$b.raw; done'}
  - goal: luns
    when: 'size(machines.node2.target.names) == 0'
    nudge: {ko: 'targetcli ls iscsi는 비어 있습니다.', en: 'targetcli ls iscsi is empty.'}
    diagnosis: {ko: '디스크를 내보낼 타깃이 필요합니다. 그 이름이 IQN입니다.', en: 'Disks are exported by a target. Its name is an IQN.'}
    command: {machine: node2, type: 'targetcli iscsi/ create iqn.2023-02.com.example:blocks'}
  - goal: luns
    when: "'targetcli' in machines.node2.packages"
    nudge: {ko: 'targetcli ls에서 deactivated를 찾아봅니다.', en: 'Look for "deactivated" in targetcli ls.'}
    diagnosis: {ko: 'LUN이 아닌 백스토어는 아무도 보지 못합니다. 로그인은 되어도 디스크가 없습니다.', en: "Nobody sees a backstore that isn't a LUN: the login works, and no disk appears."}
    command: {machine: node2, type: "t=$(targetcli ls iscsi 1 | awk 'NR == 2 {print $2}'); for b in $(targetcli ls backstores/fileio | awk '/deactivated/ {print $2}'); do targetcli iscsi/$t/tpg1/luns create /backstores/fileio/$b; done"}
  - goal: acls
    when: "!['node1', 'node3', 'node4'].all(n, 'iscsi-initiator-utils' in machines[n].packages)"
    nudge: {ko: '각 노드에 iscsiadm이 있습니까?', en: 'Does every node have iscsiadm?'}
    diagnosis: {ko: '이니시에이터는 iscsi-initiator-utils 패키지에 있습니다.', en: 'The initiator is in the package iscsi-initiator-utils.'}
    command: {machine: node1, type: 'for i in 1 3 4; do sshpass -p centos ssh -o StrictHostKeyChecking=no node$i "dnf -y install iscsi-initiator-utils"; done'}
  - goal: acls
    when: "!(['node1', 'node3', 'node4'].all(n, machines[n].initiator.name != '' && ['node1', 'node3', 'node4'].all(m, m == n || machines[m].initiator.name != machines[n].initiator.name)) && ['node1', 'node3', 'node4'].all(n, machines[n].initiator.name in machines.node2.target.acls)) && !['node1', 'node3', 'node4'].all(n, machines[n].initiator.name == 'iqn.2023-02.com.example:' + n + '.init')"
    nudge: {ko: '노드들의 /etc/iscsi/initiatorname.iscsi를 서로, 그리고 ACL과 견주어 봅니다.', en: "Compare the nodes' /etc/iscsi/initiatorname.iscsi with each other, and with the ACLs."}
    diagnosis: {ko: 'ACL에 없는 이름은 오류 24를 받고, 이름이 같은 노드는 서로를 밀어냅니다(1020). iscsid는 시작할 때만 이름을 읽습니다.', en: 'A name without an ACL gets error 24; nodes of one name throw each other out (1020). iscsid reads the name only when it starts.'}
    command: {machine: node1, type: 'for i in 1 3 4; do sshpass -p centos ssh -o StrictHostKeyChecking=no node$i "echo InitiatorName=iqn.2023-02.com.example:node$i.init > /etc/iscsi/initiatorname.iscsi; systemctl restart iscsid"; done'}
  - goal: acls
    when: "['file-block.raw', 'nfs-block.raw', 'gfs2-block.raw'].all(f, machines.node2.target.backstores.exists(b, b.file == f && b.gib == 2.0 && b.exported)) && !['node1', 'node3', 'node4'].all(n, machines[n].initiator.name in machines.node2.target.acls)"
    nudge: {ko: 'targetcli ls iscsi의 acls 아래에 누가 있습니까?', en: 'Who stands below acls in targetcli ls iscsi?'}
    diagnosis: {ko: '이니시에이터 이름마다 ACL이 하나씩 필요합니다.', en: 'Every initiator name needs an ACL.'}
    command: {machine: node2, type: "t=$(targetcli ls iscsi 1 | awk 'NR == 2 {print $2}'); for i in 1 3 4; do targetcli iscsi/$t/tpg1/acls create iqn.2023-02.com.example:node$i.init; done"}
  - goal: acls
    when: "['file-block.raw', 'nfs-block.raw', 'gfs2-block.raw'].all(f, machines.node2.target.backstores.exists(b, b.file == f && b.gib == 2.0 && b.exported))"
    nudge: {ko: '각 ACL의 Mapped LUNs를 봅니다.', en: 'Look at "Mapped LUNs" of each ACL.'}
    diagnosis: {ko: '새로 만든 ACL은 모든 LUN을 받습니다.', en: 'An ACL that is made again gets all LUNs.'}
    command: {machine: node2, type: "t=$(targetcli ls iscsi 1 | awk 'NR == 2 {print $2}'); for a in $(targetcli ls iscsi/$t/tpg1/acls 1 | awk 'NR > 1 {print $2}'); do targetcli iscsi/$t/tpg1/acls delete $a; targetcli iscsi/$t/tpg1/acls create $a true; done"}
  - goal: disks
    when: "['node1', 'node3', 'node4'].all(n, machines[n].initiator.name in machines.node2.target.acls && machines.node2.target.acls[machines[n].initiator.name] >= 3) && !['node1', 'node3', 'node4'].all(n, machines[n].initiator.name in machines[n].initiator.sessions) && machines.node2.firewall.running && !('iscsi-target' in machines.node2.firewall.runtime)"
    nudge: {ko: 'discovery가 No route to host라고 합니까? ping은 됩니다.', en: 'Does discovery say "No route to host"? ping works.'}
    diagnosis: {ko: 'node2의 방화벽이 3260 포트를 막습니다.', en: 'The firewall of node2 closes port 3260.'}
    command: {machine: node2, type: 'firewall-cmd --permanent --add-service=iscsi-target && firewall-cmd --reload'}
  - goal: disks
    when: "['node1', 'node3', 'node4'].all(n, machines[n].initiator.name != '' && ['node1', 'node3', 'node4'].all(m, m == n || machines[m].initiator.name != machines[n].initiator.name)) && ['node1', 'node3', 'node4'].all(n, machines[n].initiator.name in machines.node2.target.acls && machines.node2.target.acls[machines[n].initiator.name] >= 3) && !['node1', 'node3', 'node4'].all(n, machines[n].initiator.name in machines[n].initiator.sessions)"
    nudge: {ko: '각 노드에서 iscsiadm -m session -P 1을 봅니다.', en: 'Look at iscsiadm -m session -P 1 on each node.'}
    diagnosis: {ko: 'discovery는 타깃을 적어 둘 뿐이고, 디스크는 로그인해야 생깁니다. 옛 이름의 세션은 먼저 끝냅니다.', en: 'Discovery only notes the target; disks come with the login. A session under an old name is ended first.'}
    command: {machine: node1, type: 'for i in 1 3 4; do sshpass -p centos ssh -o StrictHostKeyChecking=no node$i "iscsiadm -m node --logout; systemctl restart iscsid; iscsiadm -m discovery -t sendtargets -p 192.168.90.120 && iscsiadm -m node --login"; done'}
  - goal: disks
    when: "['node1', 'node3', 'node4'].all(n, machines[n].initiator.name != '' && ['node1', 'node3', 'node4'].all(m, m == n || machines[m].initiator.name != machines[n].initiator.name)) && ['node1', 'node3', 'node4'].all(n, machines[n].initiator.name in machines.node2.target.acls && machines.node2.target.acls[machines[n].initiator.name] >= 3)"
    nudge: {ko: '노드들의 lsblk를 견주어 봅니다.', en: "Compare the nodes' lsblk."}
    diagnosis: {ko: '로그인한 뒤에 생긴 LUN은 다시 검색해야 보입니다.', en: 'A LUN that was made after the login shows only after a rescan.'}
    command: {machine: node1, type: 'for i in 1 3 4; do sshpass -p centos ssh -o StrictHostKeyChecking=no node$i "iscsiadm -m session --rescan"; done'}
  - goal: cluster
    when: "!(machines.node1.cluster.name == 'pcs-lab' && machines.node1.cluster.nodes == ['node1.example.com', 'node3.example.com', 'node4.example.com']) && !['node1', 'node3', 'node4'].all(n, !machines[n].cluster.configured)"
    nudge: {ko: 'pcs cluster config에서 이름과 노드를 봅니다.', en: 'Look at name and nodes in pcs cluster config.'}
    diagnosis: {ko: '노드는 한 클러스터에만 속합니다. 옛 클러스터를 먼저 지웁니다.', en: 'A node is in one cluster only. Destroy the old one first.'}
    command: {machine: node1, type: 'for i in 1 2 3 4; do sshpass -p centos ssh -o StrictHostKeyChecking=no node$i "pcs cluster destroy"; done'}
  - goal: cluster
    when: '!machines.node1.cluster.configured'
    nudge: {ko: '첫 실습과 같고, 노드만 다릅니다.', en: 'As in the first lab, with other nodes.'}
    diagnosis: {ko: '인증한 다음 만듭니다. node2는 넣지 않습니다.', en: 'Authenticate, then set up. node2 stays out.'}
    command: {machine: node1, type: 'pcs host auth -u hacluster -p centos node1.example.com node3.example.com node4.example.com && pcs cluster setup pcs-lab node1.example.com node3.example.com node4.example.com --enable --start --wait=90'}
  - goal: cluster
    when: "machines.node1.cluster.name == 'pcs-lab' && machines.node1.cluster.nodes == ['node1.example.com', 'node3.example.com', 'node4.example.com']"
    nudge: {ko: 'pcs cluster status가 무엇이라고 합니까?', en: 'What does pcs cluster status say?'}
    diagnosis: {ko: '만들기만 하고 시작하지 않았습니다.', en: "It is set up, and isn't started."}
    command: {machine: node1, type: 'pcs cluster start --all --wait=90'}
  - goal: boot
    when: "machines.node1.cluster.name == 'pcs-lab' && machines.node1.cluster.nodes == ['node1.example.com', 'node3.example.com', 'node4.example.com'] && !['node1', 'node3', 'node4'].all(n, machines[n].units.corosync.enabled && machines[n].units.pacemaker.enabled)"
    nudge: {ko: 'pcs status의 Daemon Status를 봅니다.', en: 'Look at "Daemon Status" in pcs status.'}
    diagnosis: {ko: 'start는 지금, enable은 부팅할 때입니다.', en: 'start is for now, enable for the next boot.'}
    command: {machine: node1, type: 'pcs cluster enable --all'}
  - goal: boot
    when: "['node1', 'node3', 'node4'].all(n, machines[n].initiator.name in machines.node2.target.acls && machines.node2.target.acls[machines[n].initiator.name] >= 3) && !machines.node2.target.saved"
    nudge: {ko: '/etc/target/saveconfig.json은 언제 쓰였습니까?', en: 'When was /etc/target/saveconfig.json written?'}
    diagnosis: {ko: '한 줄짜리 targetcli 명령은 커널만 바꾸고 저장하지 않습니다.', en: 'A single targetcli command changes the kernel, and saves nothing.'}
    command: {machine: node2, type: 'targetcli saveconfig'}
  - goal: boot
    when: "'targetcli' in machines.node2.packages && !machines.node2.units.target.enabled"
    nudge: {ko: 'systemctl is-enabled target을 봅니다.', en: 'Look at systemctl is-enabled target.'}
    diagnosis: {ko: '저장된 설정을 부팅할 때 읽는 것이 target.service입니다.', en: 'It is target.service that reads the saved configuration at boot.'}
    command: {machine: node2, type: 'systemctl enable target'}
  - goal: boot
    when: "!('iscsi-target' in machines.node2.firewall.permanent || file('node2', '/etc/firewalld/zones/public.xml').contains('3260'))"
    nudge: {ko: 'firewall-cmd --permanent --list-services를 봅니다.', en: 'Look at firewall-cmd --permanent --list-services.'}
    diagnosis: {ko: '--permanent가 없는 규칙은 다음 reload나 재부팅에서 사라집니다.', en: 'A rule without --permanent is gone after the next reload or reboot.'}
    command: {machine: node2, type: 'firewall-cmd --permanent --add-service=iscsi-target && firewall-cmd --reload'}
  - goal: boot
    when: "['node1', 'node3', 'node4'].all(n, machines[n].initiator.name in machines[n].initiator.sessions) && !['node1', 'node3', 'node4'].all(n, machines[n].initiator.automatic && machines[n].units.iscsi.enabled)"
    nudge: {ko: 'iscsiadm -m node -o show에서 node.startup을 봅니다.', en: 'Look for node.startup in iscsiadm -m node -o show.'}
    diagnosis: {ko: 'iscsi.service는 automatic인 레코드에만 로그인합니다.', en: 'iscsi.service logs in to those records only that say automatic.'}
    command: {machine: node1, type: 'for i in 1 3 4; do sshpass -p centos ssh -o StrictHostKeyChecking=no node$i "iscsiadm -m node -o update -n node.startup -v automatic; systemctl enable iscsi"; done'}

exam:
  - id: storage-reboot
    title: {ko: '스토리지 서버 node2가 재부팅합니다.', en: 'The storage server node2 reboots.'}
    do: [{reboot: node2}, {wait: 5}]
    expect:
      - within: 180
        holds: "['node1', 'node3', 'node4'].all(n, size(machines[n].initiator.disks) >= 3 && machines[n].initiator.disks == machines.node1.initiator.disks)"
        text: {ko: '명령 없이 모든 노드에 세션과 디스크가 돌아옵니다.', en: 'Without a command, every node has its session and its disks back.'}
  - id: node3-power
    title: {ko: 'node3의 전원이 꺼집니다.', en: 'node3 loses its power.'}
    do: [{powerOff: node3}]
    expect:
      - within: 30
        holds: "['node1', 'node4'].all(n, machines[n].cluster.quorate && size(machines[n].cluster.members) == 2 && size(machines[n].initiator.disks) >= 3)"
        text: {ko: 'node1과 node4가 정족수와 디스크를 지킵니다.', en: 'node1 and node4 keep quorum and their disks.'}

symptoms:
  - {at: start, machine: node2, run: targetcli ls, shows: 'command not found'}
  - {at: end, machine: node1, run: lsblk --scsi, shows: 'LIO-ORG +gfs2'}
