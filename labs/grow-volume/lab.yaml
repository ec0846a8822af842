# Growing works on the active node long before the other nodes could take the volume over.
id: grow-volume
title: {ko: 서비스 중에 볼륨 늘리기, en: Grow a volume while it serves}
duration: 20
difficulty: intermediate
subject: storage
world: after-practice-san
machines: [node1, node2, node3, node4, host]

goals:
  - id: lun
    text: {ko: node4가 두 번째 LUN을 제공하며 재부팅해도 유지됩니다., en: 'node4 exports a second LUN, also after a reboot.'}
    checks:
      - holds: size(machines.node4.target.backstores.filter(b, b.exported && b.path != '')) >= 2
        otherwise: {ko: 파일이나 디스크에 저장되는 두 번째 LUN이 없습니다., en: There is no second LUN that is stored in a file or on a disk.}
      - holds: size(machines.node4.target.backstores.filter(b, b.exported && b.path != '' && b.gib > 1.8)) >= 2
        otherwise: {ko: 두 번째 LUN이 2 GiB보다 작습니다., en: The second LUN is smaller than 2 GiB.}
      - holds: machines.node4.target.acls.exists(n, machines.node4.target.acls[n] >= 2) || machines.exists(n, size(machines[n].initiator.disks) >= 2)
        otherwise: {ko: 노드가 로그인한 타깃이 두 번째 LUN을 노드에 제공하지 않습니다., en: No target that the nodes are logged in to offers them the second LUN.}
      - holds: machines.node4.target.saved
        otherwise: {ko: 타깃의 설정이 저장되지 않았습니다., en: The target's configuration is not saved.}

  - id: space
    text: {ko: /var/www/html의 파일 시스템이 1 GiB 이상 커졌습니다., en: The file system on /var/www/html has grown by at least 1 GiB.}
    checks:
      - &grown
        probe: {machine: runs(fs), run: "test $(df -m /var/www/html | awk 'END {print $2}') -gt 3000"}
        otherwise: {ko: 파일 시스템이 아직 너무 작습니다., en: The file system is still too small.}

  - id: takeover
    text: {ko: 어느 노드든 커진 볼륨을 넘겨받을 수 있습니다., en: Every node can take over the larger volume.}
    settling: '!idle'
    checks:
      - *grown
      - each: &nodes [node1, node2, node3]
        takesOver: {resource: web, on: $node}

  - id: online
    text: {ko: 웹 사이트가 한 번도 멈추지 않습니다., en: The website never stops.}
    neverStops: website

  - id: data
    text: {ko: 카탈로그와 페이지를 보존합니다., en: The catalogue and the page are kept.}
    succeeds: runs(fs)# test -s /var/www/html/catalogue.tar
    keeps: [/var/www/html]

hints:
  - goal: lun
    when: size(machines.node4.target.backstores.filter(b, b.path != '')) < 2
    nudge: {ko: node4에서 targetcli ls를 확인합니다., en: Look at targetcli ls on node4.}
    diagnosis: {ko: LUN에는 데이터를 담을 백스토어가 필요합니다., en: A LUN needs a backstore that holds its data.}
    command: {machine: node4, type: targetcli backstores/fileio create more /var/lib/iscsi_disks/more.img 2G}
  - goal: lun
    when: machines.node4.target.backstores.exists(b, !b.exported)
    nudge: {ko: targetcli ls에서 deactivated인 백스토어를 찾습니다., en: Find the deactivated backstore in targetcli ls.}
    diagnosis: {ko: 백스토어는 LUN으로 등록해야 이니시에이터에 보입니다., en: Initiators see a backstore only once it is a LUN.}
    command:
      machine: node4
      type: targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/fact(machines.node4.target.backstores.filter(b, !b.exported)[0].name)
  - goal: lun
    when: machines.node4.target.backstores.exists(b, b.path != '' && b.gib <= 1.8)
    nudge: {ko: targetcli ls에서 백스토어의 크기를 확인합니다., en: Read the backstores' sizes in targetcli ls.}
    diagnosis: {ko: 기존 파일은 크기가 유지되므로 새 파일로 백스토어를 만듭니다., en: 'An existing file keeps its size, so make the backstore with a new one.'}
    command:
      machine: node4
      type: |-
        targetcli backstores/fileio delete fact(machines.node4.target.backstores.filter(b, b.path != '' && b.gib <= 1.8)[0].name)
        targetcli backstores/fileio create larger /var/lib/iscsi_disks/larger.img 2G
  - goal: lun
    when: size(machines.node4.target.names) > 1 && machines.all(n, size(machines[n].initiator.targets) < 2)
    nudge: {ko: 새 LUN이 어느 타깃에 있습니까?, en: Which target has the new LUN?}
    diagnosis: {ko: 노드가 로그인하지 않은 타깃이 하나 더 있습니다., en: 'There is a second target, which no node is logged in to.'}
    command:
      machine: node4
      type: targetcli iscsi/ delete fact(machines.node4.target.names.filter(n, !n.endsWith('2023-02.com.example:blocks'))[0])
  - goal: lun
    nudge: {ko: 타깃은 부팅할 때 무엇을 읽습니까?, en: What does the target read at boot?}
    diagnosis: {ko: 저장하지 않으면 재부팅한 뒤에 볼륨의 절반이 없어집니다., en: 'Unless you save, half of the volume is missing after a reboot.'}
    command: {machine: node4, type: targetcli saveconfig}
  - goal: space
    each: *nodes
    when: runs('fs') == '$node' && size(machines.$node.initiator.disks) < 2
    nudge: {ko: $node의 lsblk에 새 디스크가 보입니까?, en: Does lsblk on $node show the new disk?}
    diagnosis: {ko: 이미 열려 있는 세션은 다시 스캔해야 새 LUN을 찾습니다., en: An open session finds a new LUN only in a rescan.}
    command: {machine: $node, type: iscsiadm -m session --rescan}
  - goal: space
    each: *nodes
    when: runs('fs') == '$node' && size(lvm('$node').vgs.data.pvs) < 2
    nudge: {ko: vgs의 VFree를 확인합니다., en: Check VFree in vgs.}
    diagnosis: {ko: 새 디스크가 아직 볼륨 그룹에 속하지 않습니다., en: The new disk is not in the volume group yet.}
    command: {machine: $node, type: vgextend data /dev/sdc}
  - goal: space
    each: *nodes
    when: runs('fs') == '$node'
    nudge: {ko: lvs와 df가 보여 주는 크기를 비교합니다., en: Compare the sizes in lvs and df.}
    diagnosis: {ko: 논리 볼륨과 그 안의 파일 시스템을 모두 늘려야 합니다. XFS에는 resize2fs가 아니라 xfs_growfs를 씁니다., en: 'Both the logical volume and its file system must grow. XFS needs xfs_growfs, not resize2fs.'}
    command: {machine: $node, type: lvextend -l +100%FREE data/www; xfs_growfs /var/www/html}
  - goal: takeover
    each: *nodes
    when: size(machines.$node.initiator.disks) < 2
    nudge: {ko: $node의 lsblk에 새 디스크가 보입니까?, en: Does lsblk on $node show the new disk?}
    diagnosis: {ko: 이미 열려 있는 세션은 다시 스캔해야 새 LUN을 찾습니다., en: An open session finds a new LUN only in a rescan.}
    command: {machine: $node, type: iscsiadm -m session --rescan}
  - goal: takeover
    each: *nodes
    when: "!('/dev/sdc' in lvm('$node').vgs.data.pvs)"
    nudge: {ko: $node에서 vgs --foreign과 lvmdevices를 확인합니다., en: Check vgs --foreign and lvmdevices on $node.}
    diagnosis: {ko: LVM은 그 노드의 장치 파일에 없는 디스크를 무시합니다., en: LVM ignores a disk that is not in that node's devices file.}
    command: {machine: $node, type: lvmdevices --adddev /dev/sdc}

  - goal: online
    nudge: {ko: 작업하는 동안 웹 사이트를 중지하거나 마운트를 해제했습니까?, en: Did you stop or unmount the website while you worked?}
    diagnosis:
      ko: 볼륨과 XFS는 사용 중에도 늘릴 수 있으므로, 중단하기 전으로 되돌립니다.
      en: The volume and XFS can grow while in use, so go back to before the break.
    command: {machine: node1, type: pcs status}
  - goal: data
    nudge: {ko: 공간을 만들려고 파일을 지우거나 다시 포맷했습니까?, en: Did you delete files or format the volume to make room?}
    diagnosis: {ko: 잃은 파일은 그 명령 전으로 되돌려야만 돌아옵니다., en: Lost files return only if you go back to before that command.}
    command: {machine: runs(fs), type: ls -l /var/www/html}
  - goal: [power, blackout]
    nudge: {ko: 재부팅한 뒤에도 모든 노드가 두 디스크를 다 봅니까?, en: Does every node still see both disks after a reboot?}
    diagnosis:
      ko: 새 LUN이 저장된 타깃 설정과 모든 노드의 LVM 장치 파일에 있어야 합니다.
      en: The new LUN must be in the target's saved configuration, and in every node's devices file.
    command: {machine: node2, type: lvmdevices; pvs --foreign}

promises:
  - id: power
    weight: 2
    served: 192.168.90.200
    keepsWrites: 192.168.90.200
    under: [power-off]
  - id: blackout
    served: 192.168.90.200
    keepsGoals: [space, data]
    under: [restart]

symptoms:
  - {at: start, machine: node1, run: df /var/www/html, shows: '9\d%'}
