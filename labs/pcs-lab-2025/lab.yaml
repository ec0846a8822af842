# The exercise on page 114 of the 2025 edition.
id: pcs-lab-2025
title:
  ko: "pcs-lab: 스토리지와 SCSI 펜싱"
  en: "pcs-lab: storage and SCSI fencing"
duration: 40
subject: cluster
difficulty: intermediate
tools: course
world: after-nodes-2025
machines: [node1, node2, node3, node4]
tolerated:
  # The slides let students switch these off.
  - firewall-off
  - {weakness: selinux-not-enforcing, untilReboot: true}
  # The slides' fence_scsi doesn't restart a node.
  - stays-off
  # That trial leaves a member running if it is the target, as in the slides. The promise restarts all machines instead.
  - lost-at-boot

goals:
  - id: luns
    text:
      ko: iSCSI 타깃이 2 GiB 파일 세 개를 LUN으로 제공합니다.
      en: An iSCSI target offers the three files of 2 GiB as LUNs.
    checks:
      - holds: >-
          machines.exists(m, ['file-block.raw', 'nfs-block.raw', 'gfs2-block.raw'].all(name,
          machines[m].target.backstores.exists(b, name in [b.file, b.name] && b.gib == 2.0 && b.exported)))
        otherwise:
          ko: file-block.raw, nfs-block.raw, gfs2-block.raw를 모두 2 GiB LUN으로 제공하는 머신이 없습니다.
          en: No machine offers all of file-block.raw, nfs-block.raw and gfs2-block.raw as LUNs of 2 GiB.

  - id: disks
    text:
      ko: node1, node3, node4에 세 디스크가 연결되어 있습니다.
      en: node1, node3 and node4 have the three disks.
    checks:
      - each: &nodes [node1, node3, node4]
        holds: size(machines.$node.initiator.disks) >= 3
        otherwise:
          ko: $node에 연결된 iSCSI 디스크가 세 개보다 적습니다.
          en: $node has fewer than three iSCSI disks.
      - each: [node1, node3]
        holds: "['node1', 'node3', 'node4'].exists_one(m, machines[m].initiator.name == machines.$node.initiator.name)"
        otherwise:
          ko: $node의 이니시에이터 이름을 다른 노드도 씁니다.
          en: Another node has $node's initiator name.

  - id: cluster
    text:
      ko: node1, node3, node4가 클러스터 pcs-lab에서 온라인입니다.
      en: node1, node3 and node4 are online in the cluster pcs-lab.
    settling: '!idle'
    checks:
      - each: *nodes
        holds: machines.$node.cluster.name == 'pcs-lab' && size(machines.$node.cluster.online) == 3
        otherwise:
          ko: $node에서 노드 세 대가 온라인인 클러스터 pcs-lab이 보이지 않습니다.
          en: $node doesn't see a cluster pcs-lab with three online nodes.

  - id: fencing
    text:
      ko: SCSI 펜스 장치가 /dev/sdb로 모든 노드를 펜싱할 수 있습니다.
      en: The SCSI fence device can fence every node from /dev/sdb.
    settling: '!idle'
    checks:
      - holds: resources('fence_scsi').exists(r, r.id in ['iscsi-fence-device', 'iscsi-fecne-device'])
        otherwise:
          ko: 이름이 iscsi-fence-device인 fence_scsi 장치가 없습니다.
          en: There is no fence_scsi device called iscsi-fence-device.
      - running: fence_scsi
      - probe:
          machine: node1
          run: fence_scsi --action=status --plug=$(crm_node -n) --devices=/dev/sdb
        otherwise:
          ko: /dev/sdb에 node1의 키가 등록되어 있지 않습니다.
          en: node1's key is not registered on /dev/sdb.
      - fenceable: all

  - id: review
    text:
      ko: 클러스터의 설정에서 약점이 발견되지 않습니다.
      en: No weakness is found in the cluster's configuration.
    settling: '!idle'
    level: extended
    checks:
      - running: fence_scsi
      - reviewed: all

hints:
  - goal: luns
    when: machines.all(m, !('targetcli' in machines[m].packages))
    nudge: {ko: iSCSI 타깃은 targetcli로 설정합니다., en: An iSCSI target is set up with targetcli.}
    diagnosis: {ko: targetcli가 설치된 노드가 없습니다., en: No node has targetcli.}
    command: {machine: node2, type: dnf -y install targetcli}
  - goal: luns
    each: [node2, node1, node3, node4]
    when: "'targetcli' in machines.$node.packages && machines.all(m, size(machines[m].target.names) == 0)"
    nudge: &target {ko: $node에서 targetcli ls 출력을 확인합니다., en: Check targetcli ls on $node.}
    diagnosis: {ko: iSCSI 타깃이 아직 없습니다., en: There is no iSCSI target yet.}
    command: {machine: $node, type: targetcli iscsi/ create iqn.2023-02.com.example:blocks}
  - goal: luns
    each: [node1, node2, node3, node4]
    when: machines.$node.target.backstores.exists(b, b.file == 'file-block.raw' && b.gib != 2.0)
    nudge: *target
    diagnosis:
      ko: file-block.raw의 크기가 2 GiB가 아닙니다. 다시 만들기 위해 지우면 그 데이터도 사라집니다.
      en: file-block.raw isn't 2 GiB. Deleting it, to make it again, loses its data.
    command:
      machine: $node
      type: >-
        targetcli backstores/fileio delete fact(machines.$node.target.backstores.filter(b, b.file == 'file-block.raw')[0].name) &&
        rm -f fact(machines.$node.target.backstores.filter(b, b.file == 'file-block.raw')[0].path)
  - goal: luns
    each: [node1, node2, node3, node4]
    when: machines.$node.target.backstores.exists(b, b.file == 'nfs-block.raw' && b.gib != 2.0)
    nudge: *target
    diagnosis:
      ko: nfs-block.raw의 크기가 2 GiB가 아닙니다. 다시 만들기 위해 지우면 그 데이터도 사라집니다.
      en: nfs-block.raw isn't 2 GiB. Deleting it, to make it again, loses its data.
    command:
      machine: $node
      type: >-
        targetcli backstores/fileio delete fact(machines.$node.target.backstores.filter(b, b.file == 'nfs-block.raw')[0].name) &&
        rm -f fact(machines.$node.target.backstores.filter(b, b.file == 'nfs-block.raw')[0].path)
  - goal: luns
    each: [node1, node2, node3, node4]
    when: machines.$node.target.backstores.exists(b, b.file == 'gfs2-block.raw' && b.gib != 2.0)
    nudge: *target
    diagnosis:
      ko: gfs2-block.raw의 크기가 2 GiB가 아닙니다. 다시 만들기 위해 지우면 그 데이터도 사라집니다.
      en: gfs2-block.raw isn't 2 GiB. Deleting it, to make it again, loses its data.
    command:
      machine: $node
      type: >-
        targetcli backstores/fileio delete fact(machines.$node.target.backstores.filter(b, b.file == 'gfs2-block.raw')[0].name) &&
        rm -f fact(machines.$node.target.backstores.filter(b, b.file == 'gfs2-block.raw')[0].path)
  - goal: luns
    each: [node1, node2, node3, node4]
    when: size(machines.$node.target.names) > 0 && !machines.$node.target.backstores.exists(b, 'file-block.raw' in [b.file, b.name])
    nudge: *target
    diagnosis: {ko: file-block.raw의 백스토어가 없습니다., en: file-block.raw has no backstore.}
    command:
      machine: $node
      type: mkdir -p /var/lib/iscsi_disks; targetcli backstores/fileio create file-block.raw /var/lib/iscsi_disks/file-block.raw 2G
  - goal: luns
    each: [node1, node2, node3, node4]
    when: size(machines.$node.target.names) > 0 && !machines.$node.target.backstores.exists(b, 'nfs-block.raw' in [b.file, b.name])
    nudge: *target
    diagnosis: {ko: nfs-block.raw의 백스토어가 없습니다., en: nfs-block.raw has no backstore.}
    command:
      machine: $node
      type: mkdir -p /var/lib/iscsi_disks; targetcli backstores/fileio create nfs-block.raw /var/lib/iscsi_disks/nfs-block.raw 2G
  - goal: luns
    each: [node1, node2, node3, node4]
    when: size(machines.$node.target.names) > 0 && !machines.$node.target.backstores.exists(b, 'gfs2-block.raw' in [b.file, b.name])
    nudge: *target
    diagnosis: {ko: gfs2-block.raw의 백스토어가 없습니다., en: gfs2-block.raw has no backstore.}
    command:
      machine: $node
      type: mkdir -p /var/lib/iscsi_disks; targetcli backstores/fileio create gfs2-block.raw /var/lib/iscsi_disks/gfs2-block.raw 2G
  - goal: luns
    each: [node1, node2, node3, node4]
    when: size(machines.$node.target.names) > 0 && machines.$node.target.backstores.exists(b, 'file-block.raw' in [b.file, b.name] && !b.exported)
    nudge: *target
    diagnosis: {ko: file-block.raw의 백스토어가 LUN으로 매핑되지 않았습니다., en: The backstore of file-block.raw isn't mapped as a LUN.}
    command:
      machine: $node
      type: >-
        targetcli iscsi/fact(machines.$node.target.names[0])/tpg1/luns create
        /backstores/fileio/fact(machines.$node.target.backstores.filter(b, 'file-block.raw' in [b.file, b.name])[0].name)
  - goal: luns
    each: [node1, node2, node3, node4]
    when: size(machines.$node.target.names) > 0 && machines.$node.target.backstores.exists(b, 'nfs-block.raw' in [b.file, b.name] && !b.exported)
    nudge: *target
    diagnosis: {ko: nfs-block.raw의 백스토어가 LUN으로 매핑되지 않았습니다., en: The backstore of nfs-block.raw isn't mapped as a LUN.}
    command:
      machine: $node
      type: >-
        targetcli iscsi/fact(machines.$node.target.names[0])/tpg1/luns create
        /backstores/fileio/fact(machines.$node.target.backstores.filter(b, 'nfs-block.raw' in [b.file, b.name])[0].name)
  - goal: luns
    each: [node1, node2, node3, node4]
    when: size(machines.$node.target.names) > 0 && machines.$node.target.backstores.exists(b, 'gfs2-block.raw' in [b.file, b.name] && !b.exported)
    nudge: *target
    diagnosis: {ko: gfs2-block.raw의 백스토어가 LUN으로 매핑되지 않았습니다., en: The backstore of gfs2-block.raw isn't mapped as a LUN.}
    command:
      machine: $node
      type: >-
        targetcli iscsi/fact(machines.$node.target.names[0])/tpg1/luns create
        /backstores/fileio/fact(machines.$node.target.backstores.filter(b, 'gfs2-block.raw' in [b.file, b.name])[0].name)
  - goal: luns
    nudge: {ko: 이니시에이터에는 LUN으로 매핑된 백스토어만 보입니다., en: Initiators see only the backstores that are mapped as LUNs.}
    diagnosis: {ko: 한 타깃이 세 파일을 모두 제공해야 합니다., en: One target must offer all three files.}
    command: {machine: node2, type: targetcli ls}

  - goal: disks
    each: [node1, node3, node4]
    when: "!('iscsi-initiator-utils' in machines.$node.packages)"
    nudge: &software {ko: 소프트웨어는 노드마다 직접 설치해야 합니다., en: Each node needs its own copy of the software.}
    diagnosis: {ko: $node에 iscsi-initiator-utils 패키지가 없습니다., en: iscsi-initiator-utils is not installed on $node.}
    command: {machine: $node, type: dnf -y install iscsi-initiator-utils}
  - goal: [disks, restart, review, weaknesses]
    each: [node4, node3, node1]
    when: >-
      'iscsi-initiator-utils' in machines.$node.packages && machines.$node.initiator.name != 'iqn.2023-02.com.example:$node.init'
      && (!['node1', 'node3', 'node4'].exists_one(n, machines[n].initiator.name == machines.$node.initiator.name)
      || machines.exists(m, 'iqn.2023-02.com.example:$node.init' in machines[m].target.acls
      && !(machines.$node.initiator.name in machines[m].target.acls)))
    nudge:
      ko: $node에서 cat /etc/iscsi/initiatorname.iscsi 출력을 확인합니다.
      en: Check cat /etc/iscsi/initiatorname.iscsi on $node.
    diagnosis:
      ko: $node에는 타깃의 ACL과 일치하는 고유한 이니시에이터 이름이 필요합니다.
      en: $node needs an initiator name of its own that matches the target's ACL.
    command:
      machine: $node
      type: echo InitiatorName=iqn.2023-02.com.example:$node.init > /etc/iscsi/initiatorname.iscsi; systemctl restart iscsid
  - goal: [disks, restart, review, weaknesses]
    each: [node1, node2, node3, node4]
    when: size(machines.$node.target.names) > 0 && machines.node1.initiator.name != '' && !(machines.node1.initiator.name in machines.$node.target.acls)
    nudge: *target
    diagnosis: {ko: 타깃에 node1의 이니시에이터 이름에 대한 ACL이 없습니다., en: The target has no ACL for node1's initiator name.}
    command: {machine: $node, type: 'targetcli iscsi/fact(machines.$node.target.names[0])/tpg1/acls create fact(machines.node1.initiator.name); targetcli saveconfig'}
  - goal: [disks, restart, review, weaknesses]
    each: [node1, node2, node3, node4]
    when: size(machines.$node.target.names) > 0 && machines.node3.initiator.name != '' && !(machines.node3.initiator.name in machines.$node.target.acls)
    nudge: *target
    diagnosis: {ko: 타깃에 node3의 이니시에이터 이름에 대한 ACL이 없습니다., en: The target has no ACL for node3's initiator name.}
    command: {machine: $node, type: 'targetcli iscsi/fact(machines.$node.target.names[0])/tpg1/acls create fact(machines.node3.initiator.name); targetcli saveconfig'}
  - goal: [disks, restart, review, weaknesses]
    each: [node1, node2, node3, node4]
    when: size(machines.$node.target.names) > 0 && machines.node4.initiator.name != '' && !(machines.node4.initiator.name in machines.$node.target.acls)
    nudge: *target
    diagnosis: {ko: 타깃에 node4의 이니시에이터 이름에 대한 ACL이 없습니다., en: The target has no ACL for node4's initiator name.}
    command: {machine: $node, type: 'targetcli iscsi/fact(machines.$node.target.names[0])/tpg1/acls create fact(machines.node4.initiator.name); targetcli saveconfig'}
  - goal: [disks, restart, review, weaknesses]
    each: [node1, node2, node3, node4]
    when: size(machines.$node.target.names) > 0 && !allows('$node', '192.168.90.130', 3260)
    nudge:
      ko: $node에서 firewall-cmd --list-all을 --permanent가 있을 때와 없을 때 비교합니다.
      en: On $node, compare firewall-cmd --list-all with and without --permanent.
    diagnosis:
      ko: $node의 방화벽이 지금 또는 재부팅 뒤에 3260 포트를 막습니다.
      en: The firewall of $node blocks port 3260, now or after a reboot.
    command: {machine: $node, type: firewall-cmd --permanent --add-service=iscsi-target; firewall-cmd --reload}
  - goal: disks
    each: [node1, node3, node4]
    when: machines.exists(m, size(machines[m].target.names) > 0) && size(machines.$node.initiator.sessions) == 0
    nudge: {ko: $node에서 iscsiadm -m session 출력을 확인합니다., en: Check iscsiadm -m session on $node.}
    diagnosis: {ko: $node 노드가 타깃에 로그인하지 않았습니다., en: $node is not logged in to the target.}
    command:
      machine: $node
      type: iscsiadm -m discovery -t sendtargets -p fact(machines.filter(m, size(machines[m].target.names) > 0)[0]).example.com --login
  - goal: disks
    each: [node1, node3, node4]
    when: size(machines.$node.initiator.sessions) > 0 && size(machines.$node.initiator.disks) < 3
    nudge: {ko: $node에서 lsblk 출력을 확인합니다., en: Check lsblk on $node.}
    diagnosis:
      ko: $node에 디스크가 세 개보다 적습니다. 로그인 뒤에 추가한 LUN은 다시 검색해야 보입니다.
      en: $node has fewer than three disks. LUNs that were added after the login need a rescan.
    command: {machine: $node, type: iscsiadm -m session --rescan}
  - goal: disks
    nudge: {ko: 타깃은 ACL에 있는 이니시에이터 이름만 받아들입니다., en: A target admits only the initiator names in its ACLs.}
    diagnosis: {ko: '노드마다 고유한 이름과 ACL, 로그인이 필요합니다.', en: 'Each node needs a name of its own, an ACL and a login.'}
    command: {machine: node1, type: lsblk}

  - goal: cluster
    when: "['node1', 'node3', 'node4'].all(n, !machines[n].cluster.configured)"
    nudge: {ko: pcs는 인증을 마친 노드로만 클러스터를 만들 수 있습니다., en: pcs can make a cluster only of nodes that it has authenticated.}
    diagnosis: {ko: 'node1, node3, node4에 아직 클러스터가 없습니다.', en: 'node1, node3 and node4 have no cluster yet.'}
    command:
      machine: node1
      type: >-
        pcs host auth -u hacluster -p centos node{1,3,4}.example.com &&
        pcs cluster setup pcs-lab node{1,3,4}.example.com --enable --start --wait=90
  - goal: cluster
    each: [node1, node3, node4]
    when: machines.$node.cluster.configured && machines.$node.cluster.name != 'pcs-lab'
    nudge: &node-status {ko: $node에서 pcs status 출력을 확인합니다., en: Check pcs status on $node.}
    diagnosis:
      ko: 클러스터의 이름이 다릅니다. 다시 만들려면 삭제해야 하며, 리소스 설정도 함께 사라집니다.
      en: The cluster isn't called pcs-lab. Destroying it, to start again, deletes its resources too.
    command: {machine: $node, type: pcs cluster destroy --all}
  - goal: cluster
    each: [node3, node4]
    when: machines.node1.cluster.running && !machines.$node.cluster.configured
    nudge: {ko: pcs status nodes 출력을 확인합니다., en: Check pcs status nodes.}
    diagnosis: {ko: $node 노드는 클러스터의 멤버가 아닙니다., en: $node is not a member of the cluster.}
    command:
      machine: node1
      type: pcs host auth -u hacluster -p centos $node.example.com && pcs cluster node add $node.example.com --enable --start --wait=90
  - goal: cluster
    each: [node1, node3, node4]
    when: machines.$node.running && machines.$node.cluster.configured && !machines.$node.units.pacemaker.active
    nudge: *node-status
    diagnosis: {ko: $node에서 클러스터가 실행되고 있지 않습니다., en: The cluster isn't running on $node.}
    command: {machine: $node, type: pcs cluster start --wait=90}
  - goal: cluster
    nudge: {ko: pcs status 출력을 확인합니다., en: Check pcs status.}
    diagnosis:
      ko: pcs-lab의 멤버는 node1, node3, node4뿐이고 모두 온라인이어야 합니다.
      en: pcs-lab must have just node1, node3 and node4, all online.
    command: {machine: node1, type: systemctl list-units corosync.service pacemaker.service}

  - goal: [fencing, power]
    each: [node1, node3, node4]
    when: "!('fence-agents-scsi' in machines.$node.packages)"
    nudge: *software
    diagnosis: {ko: $node에 fence-agents-scsi 패키지가 없습니다., en: fence-agents-scsi is not installed on $node.}
    command: {machine: $node, type: dnf -y --enablerepo=highavailability install fence-agents-scsi}
  - goal: fencing
    when: size(resources('fence_scsi')) > 0 && !resources('fence_scsi').exists(r, r.id in ['iscsi-fence-device', 'iscsi-fecne-device'])
    nudge: &stonith {ko: pcs stonith config 출력을 확인합니다., en: Check pcs stonith config.}
    diagnosis:
      ko: 장치의 이름이 다릅니다. 삭제하고 iscsi-fence-device로 다시 만듭니다.
      en: The device has another name. Replace it with one called iscsi-fence-device.
    command:
      machine: node1
      type: >-
        pcs stonith create iscsi-fence-device fence_scsi
        pcmk_host_list="node1.example.com node3.example.com node4.example.com" devices=/dev/disk/by-id/wwn-$(lsblk -dno WWN /dev/sdb)
        meta provides=unfencing && pcs stonith delete resource(fence_scsi)
  - goal: fencing
    when: >-
      size(resources('fence_scsi')) == 0 && size(machines.node1.cluster.online) == 3
      && ['node1', 'node3', 'node4'].all(n, size(machines[n].initiator.disks) >= 3)
    nudge: *stonith
    diagnosis:
      ko: fence_scsi 장치가 없습니다. 디스크 이름은 바뀔 수 있으므로 WWN을 씁니다.
      en: There is no fence_scsi device. Give it the disk's WWN, since a name can change.
    command:
      machine: node1
      type: >-
        pcs stonith create iscsi-fence-device fence_scsi
        pcmk_host_list="node1.example.com node3.example.com node4.example.com" devices=/dev/disk/by-id/wwn-$(lsblk -dno WWN /dev/sdb)
        meta provides=unfencing --wait=60
  - goal: [fencing, power]
    when: >-
      size(resources('fence_scsi')) > 0
      && !['node1.example.com', 'node3.example.com', 'node4.example.com'].all(name, parameter('fence_scsi', 'pcmk_host_list').contains(name))
    nudge: *stonith
    diagnosis:
      ko: pcmk_host_list에 세 노드의 전체 이름이 모두 있지는 않습니다.
      en: pcmk_host_list doesn't have the full names of all three nodes.
    command:
      machine: node1
      type: pcs stonith update resource(fence_scsi) pcmk_host_list="node1.example.com node3.example.com node4.example.com"
  - goal: [fencing, power, restart, review, weaknesses]
    when: size(resources('fence_scsi')) > 0 && meta('fence_scsi', 'provides') != 'unfencing'
    nudge: *stonith
    diagnosis:
      ko: provides=unfencing이 있어야 노드가 합류할 때 키를 등록합니다.
      en: The device lacks provides=unfencing, which makes a joining node register its key.
    command: {machine: node1, type: pcs resource meta resource(fence_scsi) provides=unfencing}
  - goal: [fencing, power, review, weaknesses]
    when: size(resources('stonith')) > 0 && same(option('stonith-enabled'), 'false')
    nudge: &property {ko: pcs property 출력을 확인합니다., en: Check pcs property.}
    diagnosis: {ko: '펜싱이 꺼져 있어, 응답 없는 노드가 계속 데이터를 쓸 수 있습니다.', en: 'Fencing is off, so a silent node could go on writing.'}
    command: {machine: node1, type: pcs property set stonith-enabled=true}
  - goal: fencing
    when: size(resources('fence_scsi')) > 0 && machines.exists(m, machines[m].target.backstores.exists(b, b.lun == 0 && size(b.keys) == 0))
    nudge: {ko: node1에서 sg_persist -k /dev/sdb 출력을 확인합니다., en: Check sg_persist -k /dev/sdb on node1.}
    diagnosis:
      ko: 첫 번째 LUN에 등록된 키가 없습니다. 장치의 devices가 /dev/sdb를 가리켜야 합니다.
      en: The first LUN has no keys. The device's devices must name /dev/sdb.
    command:
      machine: node1
      type: pcs stonith update resource(fence_scsi) devices=/dev/disk/by-id/wwn-$(lsblk -dno WWN /dev/sdb) --force; pcs stonith cleanup
  - goal: fencing
    nudge: *stonith
    diagnosis:
      ko: 장치는 세 노드를 모두 맡고, 각 노드의 키를 /dev/sdb에 등록해야 합니다.
      en: The device must cover all three nodes, and register each one's key on /dev/sdb.
    command: {machine: node1, type: pcs status --full}

  - goal: [restart, review, weaknesses]
    each: [node1, node2, node3, node4]
    when: size(machines.$node.target.names) > 0 && !machines.$node.units.target.enabled
    nudge: {ko: $node에서 systemctl is-enabled target 출력을 확인합니다., en: Check systemctl is-enabled target on $node.}
    diagnosis: {ko: $node에서 부팅할 때 타깃의 설정을 복원하지 않습니다., en: $node doesn't restore the target's configuration at boot.}
    command: {machine: $node, type: systemctl enable target}
  - goal: [restart, review, weaknesses]
    each: [node1, node2, node3, node4]
    when: size(machines.$node.target.names) > 0 && !machines.$node.target.saved
    nudge: {ko: 재부팅 뒤에는 저장한 설정만 복원됩니다., en: Only the saved configuration returns after a reboot.}
    diagnosis: {ko: $node의 타깃에 저장하지 않은 변경이 있습니다., en: The target on $node has unsaved changes.}
    command: {machine: $node, type: targetcli saveconfig}
  - goal: [review, weaknesses]
    each: [node1, node2, node3, node4]
    when: >-
      size(machines.$node.target.names) > 0 && file('$node', '/etc/target/saveconfig.json').matches(r'"generate_node_acls": *1')
    nudge: *target
    diagnosis: {ko: 타깃이 ACL이 없는 머신도 받아들입니다., en: The target also admits machines without an ACL.}
    command:
      machine: $node
      type: targetcli iscsi/fact(machines.$node.target.names[0])/tpg1 set attribute generate_node_acls=0; targetcli saveconfig
  - goal: [restart, review, weaknesses]
    each: [node1, node3, node4]
    when: size(machines.$node.initiator.sessions) > 0 && !machines.$node.initiator.automatic
    nudge: {ko: $node에서 iscsiadm -m node -o show 출력을 확인합니다., en: Check iscsiadm -m node -o show on $node.}
    diagnosis: {ko: $node에서 부팅할 때 타깃에 로그인하지 않습니다., en: $node doesn't log in to the target at boot.}
    command: {machine: $node, type: iscsiadm -m node -o update -n node.startup -v automatic}
  - goal: [power, restart, review, weaknesses]
    each: [node1, node3, node4]
    when: machines.$node.cluster.configured && !machines.$node.units.pacemaker.enabled
    nudge:
      ko: $node에서 systemctl is-enabled pacemaker 출력을 확인합니다.
      en: Check systemctl is-enabled pacemaker on $node.
    diagnosis: {ko: $node에서는 부팅할 때 클러스터가 시작되지 않습니다., en: $node doesn't start the cluster at boot.}
    command: {machine: $node, type: pcs cluster enable}
  - goal: [review, weaknesses]
    when: option('no-quorum-policy') == 'ignore'
    nudge: *property
    diagnosis:
      ko: 쿼럼을 무시하므로, 갈라진 클러스터의 양쪽이 모두 서비스를 실행할 수 있습니다.
      en: Quorum is ignored, so both halves of a split cluster could run the services.
    command: {machine: node1, type: pcs property set no-quorum-policy=stop}
  - goal: power
    nudge:
      ko: 펜싱은 남은 노드가 잃은 노드의 키를 디스크에서 지우는 일입니다.
      en: The remaining nodes fence a lost one by removing its key from the disk.
    diagnosis: {ko: '세 노드 모두에 에이전트와 디스크, 등록된 키가 있어야 합니다.', en: 'All three nodes need the agent, the disk and a registered key.'}
    command: {machine: node1, type: pcs status --full}
  - goal: restart
    nudge: {ko: 재부팅하면 영구 설정만 남습니다., en: Only permanent settings survive a reboot.}
    diagnosis:
      ko: 타깃, 방화벽 규칙, 로그인, 클러스터가 모두 부팅할 때 돌아와야 합니다.
      en: The target, its firewall rule, the logins and the cluster must all return at boot.
    command: {machine: node1, type: pcs status --full}
  - goal: review
    nudge: {ko: 지금 동작하는 설정도 장애나 재부팅 뒤에는 실패할 수 있습니다., en: What works now can still fail after a fault or a reboot.}
    diagnosis: {ko: 보고된 약점을 설정에서 찾아봅니다., en: Look for the reported weakness in the configuration.}
    command: {machine: node1, type: pcs config}

promises:
  - id: power
    keepsQuorum: true
    fencedBy: fence_scsi
    under: [power-off]
  - id: restart
    keepsGoals: [disks, fencing]
    under: [restart]
