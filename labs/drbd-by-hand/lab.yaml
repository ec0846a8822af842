# The exercise on page 134 of the 2025 edition.
id: drbd-by-hand
title:
  ko: DRBD 직접 구성하기
  en: DRBD by hand
duration: 30
subject: storage
difficulty: intermediate
tools: course
world: ready
topology:
  machines:
    - {name: node1, number: 110}
    - {name: node2, number: 120}
  disks:
    - {name: sdb, size: 1G, machines: [node1]}
    - {name: sdb, size: 1G, machines: [node2]}
machines: [node1, node2]
# DRBD connects as long as either node admits the other.
exempt: [--permanent]
tolerated:
  # The slides let students switch these off.
  - firewall-off
  - {weakness: selinux-not-enforcing, untilReboot: true}
  # Page 124 opens 805 ports.
  - firewall-open

goals:
  - id: mirror
    text:
      ko: 두 노드의 DRBD가 연결되어 있고 두 사본 모두 UpToDate 상태입니다.
      en: DRBD connects the two nodes, and both copies are UpToDate.
    latched: true
    checks:
      - each: &nodes [node1, node2]
        holds: size(machines.$node.drbd.replicating) > 0
        otherwise:
          ko: $node에 연결과 동기화가 끝난 DRBD 리소스가 없습니다.
          en: $node has no DRBD resource that is connected and in sync.

  - id: copy
    text:
      ko: node2에 마운트한 미러에 파일이 보입니다.
      en: The mirror is mounted on node2, and shows a file.
    latched: true
    checks:
      - holds: file('node2', '/proc/mounts').contains('/dev/drbd')
        otherwise:
          ko: node2에 DRBD 장치가 마운트되어 있지 않습니다.
          en: No DRBD device is mounted on node2.
      - probe:
          machine: node2
          run: find $(grep ^/dev/drbd /proc/mounts | cut -d ' ' -f 2) -type f
          shows: /
        otherwise:
          ko: 미러에 파일이 없습니다.
          en: The mirror holds no file.
      - probe: {machine: node1, run: dmesg | cat - /var/log/messages, shows: '\(drbd\d+\): [Mm]ount'}
        otherwise:
          ko: node1의 로그에 미러를 마운트한 기록이 없습니다. 파일은 node1에서 씁니다.
          en: node1's log shows no mount of the mirror. Write the file on node1.

  - id: removed
    text:
      ko: 확인을 마친 미러를 두 노드에서 내렸습니다.
      en: After the check, the mirror is down on both nodes.
    checks:
      - &checked
        holds: reached('mirror') && reached('copy')
        otherwise:
          ko: 먼저 미러를 동기화하고 node2에서 파일을 확인하십시오.
          en: First let the mirror synchronize, and find the file on node2.
      - &down
        each: *nodes
        probe: {machine: $node, run: '! lsblk -rno NAME | grep ^drbd[0-9]'}
        otherwise:
          ko: $node에 DRBD 장치가 남아 있습니다.
          en: $node still has a DRBD device.

  # Page 134 is content with unloading the module, although page 126 has enabled the service.
  - id: stays-down
    text:
      ko: 재부팅해도 미러가 다시 올라오지 않습니다.
      en: A reboot doesn't bring the mirror back.
    level: extended
    checks:
      - *checked
      - *down
      - each: *nodes
        probe: {machine: $node, run: '! systemctl is-enabled drbd || ! drbdadm dump all | grep ^resource'}
        otherwise:
          ko: $node에 미러의 설정이 남아 있고 drbd 서비스가 부팅할 때 시작됩니다.
          en: $node still has the mirror's configuration, and starts the service drbd at boot.

hints:
  - goal: mirror
    each: [node1, node2]
    when: >-
      !machines.$node.packages.exists(name, name.matches('^kmod-drbd'))
      || !machines.$node.packages.exists(name, name.matches('^drbd.*-utils'))
    nudge: {ko: DRBD는 ELRepo 저장소에 있습니다., en: DRBD comes from the ELRepo repository.}
    diagnosis: {ko: $node에 DRBD의 커널 모듈이나 도구가 없습니다., en: $node lacks DRBD's kernel module or its tools.}
    command: {machine: $node, type: dnf -y install elrepo-release; dnf -y install kmod-drbd9x drbd9x-utils}
  - goal: [mirror, copy]
    when: >-
      ['node1', 'node2'].all(n, !files(n, '/etc/drbd.d').matches(r'(?m)^\s*resource '))
    nudge: {ko: DRBD는 /etc/drbd.d의 .res 파일을 읽습니다., en: DRBD reads the .res files in /etc/drbd.d.}
    diagnosis: {ko: 미러를 정의한 파일이 없습니다., en: No file there describes a mirror.}
    command:
      machine: node1
      type: |-
        cat > /etc/drbd.d/resource0.res <<END
        resource resource0 {
          device /dev/drbd1;
          disk /dev/sdb;
          meta-disk internal;
          on node1.example.com { address 192.168.90.110:7789; }
          on node2.example.com { address 192.168.90.120:7789; }
        }
        END
  - goal: [mirror, copy]
    when: files('node1', '/etc/drbd.d').matches(r'(?m)^\s*resource ') && !files('node2', '/etc/drbd.d').matches(r'(?m)^\s*resource ')
    nudge: &copy {ko: 미러의 모든 노드에 같은 .res 파일이 있어야 합니다., en: Every node of a mirror needs the same .res file.}
    diagnosis: {ko: node2에 그 파일이 없습니다., en: node2 doesn't have it.}
    command: {machine: node1, type: sshpass -p centos scp -o StrictHostKeyChecking=accept-new /etc/drbd.d/*.res node2:/etc/drbd.d/}
  - goal: [mirror, copy]
    when: files('node2', '/etc/drbd.d').matches(r'(?m)^\s*resource ') && !files('node1', '/etc/drbd.d').matches(r'(?m)^\s*resource ')
    nudge: *copy
    diagnosis: {ko: node1에 그 파일이 없습니다., en: node1 doesn't have it.}
    command: {machine: node2, type: sshpass -p centos scp -o StrictHostKeyChecking=accept-new /etc/drbd.d/*.res node1:/etc/drbd.d/}
  - goal: mirror
    each: [node1, node2]
    when: >-
      files('$node', '/etc/drbd.d').matches(r'(?m)^\s*resource ') && files('$node', '/etc/drbd.d').contains('$node')
      && size(machines.$node.drbd.options) == 0
    nudge: &drbd {ko: $node에서 drbdadm status 출력을 확인합니다., en: Check drbdadm status on $node.}
    diagnosis:
      ko: $node에서 미러가 올라와 있지 않습니다. 먼저 메타데이터가 필요하며, no는 기존 데이터를 덮어쓰지 않게 합니다.
      en: The mirror is not up on $node. It needs metadata first; "no" refuses to overwrite any that exists.
    command: {machine: $node, type: echo no | drbdadm create-md all; drbdadm up all}
  - goal: mirror
    each: [node1, node2]
    when: >-
      size(machines.$node.drbd.replicating) == 0
      && ['7788', '7789', '7790'].filter(port, files('$node', '/etc/drbd.d').contains(':' + port)).exists(port, !allows('$node', '$node' == 'node1' ? '192.168.90.120' : '192.168.90.110', int(port)))
    nudge:
      ko: $node에서 firewall-cmd --list-all을 --permanent가 있을 때와 없을 때 비교합니다.
      en: On $node, compare firewall-cmd --list-all with and without --permanent.
    diagnosis:
      ko: $node의 방화벽이 지금 또는 재부팅 뒤에 .res 파일의 포트를 막습니다.
      en: The firewall of $node blocks the port in the .res file, now or after a reboot.
    command:
      machine: $node
      type: >-
        firewall-cmd --permanent --add-port=fact(['7788', '7789', '7790'].filter(port, files('$node', '/etc/drbd.d').contains(':' + port))[0])/tcp; firewall-cmd --reload
  - goal: mirror
    each: [node1, node2]
    when: size(machines.$node.drbd.standAlone) > 0 && size(machines.$node.drbd.ahead) == 0
    nudge: *drbd
    diagnosis:
      ko: $node의 DRBD가 StandAlone 상태여서 연결을 시도하지 않습니다.
      en: DRBD on $node is StandAlone, so it doesn't try to connect.
    command: {machine: $node, type: drbdadm connect all}
  - goal: mirror
    each: [node1, node2]
    when: size(machines.$node.drbd.options) > 0 && ['node1', 'node2'].all(n, size(machines[n].drbd.upToDate) == 0)
    nudge: *drbd
    diagnosis:
      ko: UpToDate인 사본이 없습니다. 한 노드를 강제로 Primary로 만들면 그 사본이 나머지를 덮어씁니다.
      en: No copy is UpToDate. Forcing one node to be Primary overwrites the other copies with its own.
    command: {machine: $node, type: drbdadm primary --force all}
  - goal: mirror
    each: [node1, node2]
    when: size(machines.$node.drbd.upToDate) > 0 && size(machines.$node.drbd.replicating) == 0
    nudge: *drbd
    diagnosis: {ko: 아직 모든 사본이 연결되어 동기화되지는 않았습니다., en: Not all copies are connected and in sync yet.}
    command: {machine: $node, type: timeout 300 drbdadm wait-sync all}
  - goal: mirror
    nudge: {ko: node1에서 drbdadm status 출력을 확인합니다., en: Check drbdadm status on node1.}
    diagnosis:
      ko: 노드마다 같은 .res 파일과 자기 디스크가 있고, 서로 DRBD 포트에 접속할 수 있어야 합니다.
      en: The nodes need the same .res file, a disk each, and access to each other's DRBD port.
    command: {machine: node1, type: tail /etc/drbd.d/*}

  - goal: copy
    each: [node1, node2]
    when: reached('mirror') && size(machines.$node.drbd.options) == 0 && files('$node', '/etc/drbd.d').matches(r'(?m)^\s*resource ')
    nudge: *drbd
    diagnosis: {ko: $node에서 미러가 내려가 있습니다., en: The mirror is down on $node.}
    command: {machine: $node, type: drbdadm up all}
  - goal: copy
    each: [node1, node2]
    when: reached('mirror') && size(machines.$node.drbd.options) > 0 && size(machines.$node.drbd.replicating) == 0
    nudge: *drbd
    diagnosis: {ko: 아직 모든 사본이 연결되어 동기화되지는 않았습니다., en: Not all copies are connected and in sync yet.}
    command: {machine: $node, type: timeout 300 drbdadm wait-sync all}
  - goal: copy
    when: "['node1', 'node2'].all(n, size(machines[n].drbd.replicating) > 0) && file('node1', '/proc/mounts').contains('/dev/drbd')"
    nudge: &primary
      ko: 미러는 한 번에 한 노드, 곧 Primary에서만 마운트할 수 있습니다.
      en: Only one node at a time, the Primary, can mount the mirror.
    diagnosis:
      ko: node1에 미러가 마운트되어 있습니다. 파일을 쓰고 역할을 내놓습니다.
      en: node1 has the mirror mounted. Write a file, and give up the role.
    command: {machine: node1, type: 'echo hello > $(findmnt -no TARGET /dev/drbd[0-9]*)/note; umount /dev/drbd[0-9]*; drbdadm secondary all'}
  - goal: copy
    when: "['node1', 'node2'].all(n, size(machines[n].drbd.replicating) > 0) && size(machines.node1.drbd.primary) > 0"
    nudge: *primary
    diagnosis:
      ko: node1이 Primary입니다. 파일 시스템이 없으면 만들고, 파일을 쓴 뒤 역할을 내놓습니다.
      en: node1 is Primary. Make a file system if there is none, write a file, and give up the role.
    command:
      machine: node1
      type: >-
        blkid /dev/drbd[0-9]* ||
        mkfs.xfs /dev/drbd[0-9]*; mount /dev/drbd[0-9]* /mnt && echo hello > /mnt/note; umount /mnt; drbdadm secondary all
  - goal: copy
    when: "['node1', 'node2'].all(n, size(machines[n].drbd.replicating) > 0) && file('node2', '/proc/mounts').contains('/dev/drbd')"
    nudge: *primary
    diagnosis:
      ko: 파일은 node1에서 써야 합니다. 미러를 node1에 되돌려 줍니다.
      en: The file has to be written on node1. Hand the mirror back to it.
    command:
      machine: node2
      type: umount /dev/drbd[0-9]*; drbdadm secondary all; sshpass -p centos ssh -o StrictHostKeyChecking=accept-new node1 drbdadm primary all
  - goal: copy
    when: "['node1', 'node2'].all(n, size(machines[n].drbd.replicating) > 0) && size(machines.node2.drbd.primary) == 0"
    nudge: *primary
    diagnosis: {ko: 어느 노드도 Primary가 아닙니다., en: Neither node is Primary.}
    command: {machine: node2, type: drbdadm primary all}
  - goal: copy
    when: "['node1', 'node2'].all(n, size(machines[n].drbd.replicating) > 0)"
    nudge: *primary
    diagnosis:
      ko: node2에 미러가 마운트되어 있지 않습니다. blkid에 파일 시스템이 보이지 않으면 새로 만듭니다.
      en: The mirror isn't mounted on node2. If blkid finds no file system on it, make one.
    command: {machine: node2, type: 'blkid /dev/drbd[0-9]* || mkfs.xfs /dev/drbd[0-9]*; mount /dev/drbd[0-9]* /mnt'}
  - goal: copy
    nudge: *primary
    diagnosis:
      ko: node1에서 파일을 쓰고 Secondary로 바꾼 뒤, node2에서 마운트합니다.
      en: Write a file on node1, make that Secondary, and mount the mirror on node2.
    command: {machine: node1, type: drbdadm status}

  - goal: [removed, stays-down]
    each: [node1, node2]
    when: reached('mirror') && reached('copy') && file('$node', '/proc/mounts').contains('/dev/drbd')
    nudge: {ko: $node에서 findmnt 출력을 확인합니다., en: Check findmnt on $node.}
    diagnosis: {ko: $node에 미러가 마운트되어 있어 내릴 수 없습니다., en: The mirror can't go down while $node has it mounted.}
    command: {machine: $node, type: 'umount /dev/drbd[0-9]*'}
  - goal: [removed, stays-down]
    each: [node1, node2]
    when: reached('mirror') && reached('copy') && size(machines.$node.drbd.options) > 0
    nudge: &check-down {ko: drbdadm은 실행한 노드에만 적용됩니다., en: drbdadm acts only on the node where it runs.}
    diagnosis: {ko: $node에서 미러가 아직 올라와 있습니다., en: The mirror is still up on $node.}
    command:
      machine: $node
      type: >-
        fact(files('$node', '/etc/drbd.d').contains('meta-disk') ? 'drbdadm' : 'drbdsetup') down
        fact(machines.$node.drbd.options.map(name, name)[0])
  - goal: removed
    nudge: *check-down
    diagnosis: {ko: 앞의 목표를 이룬 뒤 두 노드에서 미러를 내립니다., en: 'After the earlier goals, take the mirror down on both nodes.'}
    command: {machine: node1, type: lsblk}
  - goal: stays-down
    each: [node1, node2]
    when: reached('mirror') && reached('copy') && machines.$node.units.drbd.enabled
    nudge: {ko: $node에서 systemctl is-enabled drbd 출력을 확인합니다., en: Check systemctl is-enabled drbd on $node.}
    diagnosis:
      ko: $node에서 drbd 서비스가 부팅할 때 설정된 미러를 모두 올립니다.
      en: At boot, the service drbd brings up every configured mirror on $node.
    command: {machine: $node, type: systemctl disable drbd}
  - goal: stays-down
    nudge:
      ko: drbd 서비스는 부팅할 때 /etc/drbd.d의 미러를 올립니다.
      en: At boot, the service drbd brings up the mirrors in /etc/drbd.d.
    diagnosis: {ko: 미러를 내린 뒤 그 서비스를 끄거나 파일을 지웁니다., en: 'Take the mirror down, and then disable that service or delete the file.'}
    command: {machine: node1, type: ls /etc/drbd.d}
