# The move itself is one command. The work is in preparing the passive node, and in leaving nothing behind.
id: replace-array
title: {ko: 서비스 중에 스토리지 교체하기, en: Replace the array under a running service}
duration: 25
difficulty: advanced
subject: storage
world: after-practice-san
machines: [node1, node2, node3, node4, host]

goals:
  - id: connect
    text: {ko: 두 노드가 새 스토리지의 LUN을 봅니다., en: Both nodes see the new array's LUN.}
    checks:
      - each: &nodes [node1, node2]
        probe: {machine: $node, run: 'ls /dev/disk/by-path/*:new-lun-*'}
        otherwise: {ko: $node에 새 스토리지의 디스크가 없습니다., en: $node has no disk of the new array.}

  - id: move
    text: {ko: 볼륨 그룹이 새 LUN에만 있고 두 노드 모두 사용할 수 있습니다., en: 'The volume group lies on the new LUN alone, and both nodes can use it.'}
    settling: '!idle'
    checks:
      - &moved
        probe:
          machine: runs(fs)
          run: |
            disks=$(vgs --noheadings -o pv_name data) || exit
            for disk in $disks; do lsblk -sno MODEL $disk | grep -qw new || exit; done
        otherwise: {ko: 볼륨 그룹에 새 LUN이 아닌 디스크가 남아 있습니다., en: The volume group still has a disk other than the new LUN.}
      - each: *nodes
        takesOver: {resource: web, on: $node}

  - id: forget
    text: {ko: 어느 노드도 예전 스토리지를 찾지 않습니다., en: No node looks for the old array any more.}
    checks:
      - *moved
      - each: *nodes
        probe:
          machine: $node
          run: |
            iscsiadm -m session | grep -F -e :blocks -e 192.168.90.140: && exit 1
            ! iscsiadm -m node -T iqn.2023-02.com.example:blocks -o show | grep -E 'startup = (automatic|onboot)'
        otherwise: {ko: $node에 예전 스토리지의 세션이나 부팅할 때 로그인하는 노드 레코드가 남아 있습니다., en: '$node still has a session with the old array, or a node record that logs in to it at boot.'}
      - each: *nodes
        probe: {machine: $node, run: "! pvs 2>&1 | grep 'last seen on'"}
        otherwise: {ko: $node의 LVM이 없어진 디스크를 계속 찾습니다., en: LVM on $node still looks for a disk that is gone.}

  - id: online
    text: {ko: 웹 사이트가 한 번도 멈추지 않습니다., en: The website never stops.}
    neverStops: website

  - id: data
    guard: true
    text: {ko: 웹 사이트의 페이지를 보존합니다., en: The website keeps its page.}
    succeeds:
      - &page host# curl -fsSm 3 http://192.168.90.200/ | grep 'shared disk'
      # The page may come from the cache, even if its disk is gone.
      - runs(fs)# dd if=/dev/data/www of=/dev/null count=1 iflag=direct
    keeps: [/var/www/html]

hints:
  - goal: connect
    each: *nodes
    when: files('$node', '/var/lib/iscsi/nodes/iqn.2023-02.com.example:new/192.168.90.130,3260,1') == ''
    nudge: {ko: $node에서 iscsiadm -m session을 확인합니다., en: Check iscsiadm -m session on $node.}
    diagnosis: {ko: 새 스토리지는 별개의 타깃이므로 노드마다 따로 로그인해야 합니다., en: 'The new array is another target, so each node must log in to it.'}
    command: {machine: $node, type: iscsiadm -m discovery -t sendtargets -p 192.168.90.130 --login}
  - goal: move
    each: *nodes
    when: runs('fs') == '$node' && size(machines.$node.initiator.disks) > 1 && !file('$node', '/etc/lvm/devices/system.devices').contains('/dev/sdb')
    nudge: {ko: lsblk와 lvmdevices를 비교합니다., en: Compare lsblk with lvmdevices.}
    diagnosis: {ko: 아직 사용 중인 예전 디스크를 장치 파일에서 지웠습니다., en: The old disk was removed from the devices file while it was still in use.}
    command: {machine: $node, type: lvmdevices --adddev /dev/disk/by-path/*:blocks-lun-0}
  - goal: move
    each: *nodes
    when: runs('fs') == '$node' && lvm('$node').vgs.data.pvs == ['/dev/sdb']
    nudge: {ko: pvmove는 한 볼륨 그룹 안에서만 옮깁니다., en: pvmove moves data only within a volume group.}
    diagnosis: {ko: 먼저 새 LUN을 볼륨 그룹에 넣습니다., en: Add the new LUN to the volume group first.}
    command: {machine: $node, type: vgextend data /dev/disk/by-path/*:new-lun-0}
  - goal: move
    each: *nodes
    when: runs('fs') != '$node' && machines.$node.initiator.disks.exists(wwn, !file('$node', '/etc/lvm/devices/system.devices').contains(wwn))
    nudge: {ko: $node에서 vgs --foreign과 lvmdevices를 확인합니다., en: Check vgs --foreign and lvmdevices on $node.}
    diagnosis: {ko: LVM은 그 노드의 장치 파일에 없는 디스크를 무시합니다., en: LVM ignores a disk that is not in that node's devices file.}
    command: {machine: $node, type: lvmdevices --adddev /dev/disk/by-path/*:new-lun-0}
  - goal: move
    each: *nodes
    when: runs('fs') == '$node' && size(lvm('$node').vgs.data.pvs) > 1
    nudge: {ko: pvs -o +pv_used로 데이터가 어디에 있는지 확인합니다., en: See where the data is with pvs -o +pv_used.}
    diagnosis: {ko: 예전 디스크를 비운 뒤 볼륨 그룹에서 뺍니다., en: 'Empty the old disk, and then take it out of the volume group.'}
    command: {machine: $node, type: pvmove $(realpath /dev/disk/by-path/*:blocks-lun-0); vgreduce data /dev/disk/by-path/*:blocks-lun-0}
  - goal: move
    each: *nodes
    when: runs('fs') == '$node' && lvm('$node').vgs.data.pvs == ['/dev/sdc']
    nudge: {ko: pvs의 경고를 읽어 봅니다., en: Read the warnings of pvs.}
    diagnosis: {ko: 예전 디스크를 볼륨 그룹에서 빼기 전에 연결을 끊었습니다., en: The old disk was disconnected before it had left the volume group.}
    command: {machine: $node, type: vgreduce --removemissing data}
  - goal: forget
    each: *nodes
    when: >-
      lvm(runs('fs')).vgs.data.pvs == ['/dev/sdc'] && size(machines.$node.initiator.sessions) == 1
      && file('$node', '/etc/lvm/devices/system.devices').matches('IDNAME.*\\n.*IDNAME')
    nudge: {ko: $node에서 pvs의 경고를 읽어 봅니다., en: Read the warning of pvs on $node.}
    diagnosis:
      ko: 로그아웃한 뒤에는 예전 디스크의 경로가 없으므로, 장치 파일의 항목은 PVID로 지웁니다.
      en: After the logout the old disk has no path, so its entry in the devices file is removed by its PVID.
    command:
      machine: $node
      type: lvmdevices --delpvid $(pvs 2>&1 | sed -n 's/.*PVID \(.*\) last seen.*/\1/p')
  - goal: forget
    each: *nodes
    when: >-
      lvm(runs('fs')).vgs.data.pvs == ['/dev/sdc'] && (size(machines.$node.initiator.sessions) > 1
      || file('$node', '/etc/lvm/devices/system.devices').matches('IDNAME.*\\n.*IDNAME')
      || files('$node', '/var/lib/iscsi/nodes/iqn.2023-02.com.example:blocks/192.168.90.140,3260,1') != '')
    nudge: {ko: $node에서 iscsiadm -m node와 lvmdevices를 확인합니다., en: Check iscsiadm -m node and lvmdevices on $node.}
    diagnosis: {ko: 로그아웃해도 노드 레코드와 장치 파일의 항목은 남습니다., en: A logout leaves the node record and the entry in the devices file behind.}
    command:
      machine: $node
      type: |-
        lvmdevices --deldev /dev/disk/by-path/*:blocks-lun-0
        iscsiadm -m node -p 192.168.90.140 --logout
        iscsiadm -m node -p 192.168.90.140 -o delete

  - goal: online
    nudge: {ko: 작업하는 동안 웹 사이트를 중지하거나 디스크를 끊었습니까?, en: Did you stop the website or disconnect its disk while you worked?}
    diagnosis:
      ko: pvmove는 사용 중인 볼륨도 옮길 수 있으므로, 중단하기 전으로 되돌립니다.
      en: pvmove moves a volume that is in use, so go back to before the break.
    command: {machine: node1, type: pcs status}
  - goal: data
    nudge: {ko: 데이터를 옮기기 전에 기존 디스크를 끊거나 지웠습니까?, en: Did you disconnect or erase the old disk before its data had moved?}
    diagnosis: {ko: 잃은 데이터는 그 명령 전으로 되돌려야만 돌아옵니다., en: Lost data returns only if you go back to before that command.}
    command: {machine: node1, type: pcs status}
  - goal: [power, blackout, weaknesses]
    each: [node1, node2]
    when: >-
      size(machines.$node.initiator.sessions) > 0
      && files('$node', '/var/lib/iscsi/nodes/iqn.2023-02.com.example:new/192.168.90.130,3260,1').matches(r'(?m)^node\.startup = manual')
    nudge:
      ko: $node에서 iscsiadm -m node -o show의 node.startup을 확인합니다.
      en: Look for node.startup in iscsiadm -m node -o show on $node.
    diagnosis:
      ko: node.startup이 manual인 레코드는 부팅할 때 로그인하지 않습니다.
      en: A record whose node.startup is manual doesn't log in at boot.
    command: {machine: $node, type: iscsiadm -m node -T iqn.2023-02.com.example:new -o update -n node.startup -v automatic}
  - goal: [power, blackout]
    nudge: {ko: 재부팅한 뒤에도 두 노드가 새 LUN을 찾습니까?, en: Do both nodes find the new LUN after a reboot?}
    diagnosis:
      ko: 노드마다 자동 로그인과, LVM 장치 파일의 항목이 필요합니다.
      en: Each needs an automatic login, and an entry in its LVM devices file.
    command: {machine: node2, type: iscsiadm -m node; lvmdevices}

promises:
  - id: power
    weight: 2
    served: 192.168.90.200
    keepsWrites: 192.168.90.200
    succeeds: *page
    under: [power-off]
  - id: blackout
    served: 192.168.90.200
    keepsGoals: [connect, forget, data]
    under: [restart]

symptoms:
  - {at: start, machine: node1, run: iscsiadm -m session, shows: '192\.168\.90\.140'}
