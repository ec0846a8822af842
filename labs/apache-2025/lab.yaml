# The exercise on page 274 of the 2025 edition.
id: apache-2025
title:
  ko: 두 노드에서 실행하는 Apache
  en: Apache on two of the nodes
duration: 30
subject: cluster
difficulty: intermediate
tools: course
world: after-volume-2025
machines: [node1, node2, node3, node4]
tolerated:
  # The slides let students switch these off.
  - firewall-off
  - {weakness: selinux-not-enforcing, untilReboot: true}
  # The exercise leaves node2 without Apache.
  - {weakness: software-missing, on: [node2]}
  - {weakness: port-closed, on: [node2]}
  - {weakness: leftover-ban, on: [node2]}
  - {weakness: fail-count, on: [node2]}
  - {weakness: takeover-forbidden, on: [node2]}
  - {weakness: takeover-fails, on: [node2]}

goals:
  - id: volume
    text:
      ko: vg_ha_lvm에 /dev/sdd와 논리 볼륨 lv_ha_httpd가 있습니다.
      en: vg_ha_lvm has /dev/sdd and the logical volume lv_ha_httpd.
    checks:
      - each: [node1, node2, node3]
        holds: lvm('$node').vgs.vg_ha_lvm.pvs.exists(pv, pv.startsWith('/dev/sdd'))
        otherwise:
          ko: $node에서 본 vg_ha_lvm에 /dev/sdd가 없습니다.
          en: $node doesn't find /dev/sdd in vg_ha_lvm.
      - holds: has(lvm('node1').vgs.vg_ha_lvm.lvs.lv_ha_httpd)
        otherwise:
          ko: vg_ha_lvm에 lv_ha_httpd가 없습니다.
          en: vg_ha_lvm has no lv_ha_httpd.

  - id: mounted
    text:
      ko: httpd_group이 lv_ha_httpd를 마운트합니다.
      en: httpd_group mounts lv_ha_httpd.
    settling: '!idle'
    checks:
      - running: httpd_group
      # Naming the volume group lets a step refuse a demonstration's volume here too.
      - holds: has(lvm('node1').vgs.vg_ha_lvm) && file(runs('httpd_group'), '/proc/mounts').contains('lv_ha_httpd ')
        otherwise:
          ko: httpd_group이 실행 중인 노드에 lv_ha_httpd가 마운트되어 있지 않습니다.
          en: lv_ha_httpd is not mounted where httpd_group runs.
      - reviewed: [storage-not-ordered, storage-not-colocated]
      - holds: resources('Filesystem').exists(r, 'httpd_group' in r.parents)
        otherwise:
          ko: 마운트 리소스가 httpd_group에 없습니다.
          en: The mount is not in httpd_group.

  - id: page
    text:
      ko: 192.168.90.254의 페이지에 Hello Apache가 나옵니다.
      en: The page at 192.168.90.254 says Hello Apache.
    settling: '!idle'
    checks:
      - running: httpd_group ip=192.168.90.254
      - running: heartbeat:apache|systemd:httpd|service:httpd|httpd.service
      - servedAt: {address: 'http://192.168.90.254/', from: node4, shows: Hello Apache}
      - holds: resources('heartbeat:apache|systemd:httpd|service:httpd|httpd.service').exists(r, 'httpd_group' in r.parents)
        otherwise:
          ko: 웹 서버가 httpd_group에 없습니다.
          en: The web server is not in httpd_group.
      - holds: >-
          httpd(runs('httpd_group'), parameter('heartbeat:apache', 'configfile')).documentRoots.exists(root,
          resources('Filesystem').exists(r, 'httpd_group' in r.parents && inside(root, r.parameters.directory)))
        otherwise:
          ko: Apache의 문서 루트가 볼륨에 있지 않습니다.
          en: Apache's document root is not on the volume.

  - id: nodes
    text:
      ko: 사이트는 node1과 node3에서만 실행될 수 있습니다.
      en: The site can run on node1 and node3, and nowhere else.
    settling: '!idle'
    checks:
      - running: httpd_group ip=192.168.90.254
      - takesOver: {resource: httpd_group, on: [node1, node3], only: true}

  - id: existing
    text:
      ko: 기존 볼륨이 데이터와 함께 /home/lvm_directory에 마운트되어 있습니다.
      en: The existing volume is mounted on /home/lvm_directory, with its data.
    settling: '!idle'
    guard: true
    checks:
      - running: Filesystem directory=/home/lvm_directory
      - holds: file(runs('Filesystem directory=/home/lvm_directory'), '/home/lvm_directory/notes.txt') != ''
        otherwise:
          ko: 기존 볼륨의 notes.txt가 사라졌습니다.
          en: notes.txt is gone from the existing volume.

  - id: safe
    text:
      ko: 펜싱과 쿼럼이 계속 데이터를 보호합니다.
      en: Fencing and quorum still protect the data.
    guard: true
    checks:
      - reviewed: [fencing-disabled, quorum-ignored, no-fence-device]

  - id: review
    text:
      ko: 설정에서 약점이 발견되지 않습니다.
      en: No weakness is found in the configuration.
    settling: '!idle'
    level: extended
    guard: true
    checks:
      # The slides' answer has no ban, and only a missing package keeps Apache off node2. So `nodes` accepts that.
      - holds: >-
          size(resources('httpd_group')) == 0 || same(option('symmetric-cluster'), 'false')
          || ['httpd_group', 'ha_lvm_group'].exists(group, preference('node2', group) <= -1000000)
        otherwise:
          ko: 클러스터가 node2에서 사이트를 시작하려는 것을 막는 제약 조건이 없습니다.
          en: No constraint keeps the cluster from trying to start the site on node2.
      - reviewed: all

hints:
  - goal: volume
    when: >-
      runs('LVM-activate vgname=vg_ha_lvm') != ''
      && lvm(runs('LVM-activate vgname=vg_ha_lvm')).unused.exists(disk, disk.startsWith('/dev/sdd'))
      && !lvm(runs('LVM-activate vgname=vg_ha_lvm')).vgs.vg_ha_lvm.pvs.exists(pv, pv.startsWith('/dev/sdd'))
    nudge: {ko: 볼륨 그룹은 그것을 소유한 노드에서만 바꿀 수 있습니다., en: Only the node that owns a volume group can change it.}
    diagnosis: {ko: vg_ha_lvm에 /dev/sdd 디스크가 아직 없습니다., en: /dev/sdd is not in vg_ha_lvm yet.}
    command:
      machine: runs(LVM-activate vgname=vg_ha_lvm)
      type: vgextend vg_ha_lvm fact(lvm(runs('LVM-activate vgname=vg_ha_lvm')).unused.filter(disk, disk.startsWith('/dev/sdd'))[0])
  - goal: [volume, power]
    each: [node1, node2, node3]
    when: >-
      runs('LVM-activate vgname=vg_ha_lvm') != ''
      && size(lvm('$node').vgs.vg_ha_lvm.pvs) < size(lvm(runs('LVM-activate vgname=vg_ha_lvm')).vgs.vg_ha_lvm.pvs)
    nudge: {ko: $node에서 pvs --foreign 출력을 확인합니다., en: Check pvs --foreign on $node.}
    diagnosis:
      ko: $node에서 vg_ha_lvm의 디스크 하나가 보이지 않습니다. LVM은 그 노드의 devices 파일에 있는 디스크만 사용합니다.
      en: "$node misses a disk of vg_ha_lvm: LVM uses only those in that node's devices file."
    command:
      machine: $node
      type: >-
        partprobe; lvmdevices --adddev fact(lvm(runs('LVM-activate vgname=vg_ha_lvm')).vgs.vg_ha_lvm.pvs.filter(pv,
        lvm('$node').vgs.vg_ha_lvm.pvs.all(seen, seen != pv))[0])
  - goal: volume
    when: >-
      runs('LVM-activate vgname=vg_ha_lvm') != '' && !has(lvm(runs('LVM-activate vgname=vg_ha_lvm')).vgs.vg_ha_lvm.lvs.lv_ha_httpd)
      && lvm(runs('LVM-activate vgname=vg_ha_lvm')).vgs.vg_ha_lvm.free > 0
    nudge: &lvs {ko: 'vgs, lvs 출력을 확인합니다.', en: Check vgs and lvs.}
    diagnosis: {ko: vg_ha_lvm에 논리 볼륨 lv_ha_httpd가 없습니다., en: vg_ha_lvm has no logical volume lv_ha_httpd.}
    command: {machine: runs(LVM-activate vgname=vg_ha_lvm), type: lvcreate -l 100%FREE -n lv_ha_httpd vg_ha_lvm}
  - goal: volume
    when: >-
      runs('LVM-activate vgname=vg_ha_lvm') != '' && !has(lvm(runs('LVM-activate vgname=vg_ha_lvm')).vgs.vg_ha_lvm.lvs.lv_ha_httpd)
      && lvm(runs('LVM-activate vgname=vg_ha_lvm')).vgs.vg_ha_lvm.lvs.exists(lv, !(lv in ['lv_ha_lvm', 'lv_ha_nfs', 'lv_ha_httpd']))
    nudge: *lvs
    diagnosis: {ko: 새 논리 볼륨의 이름이 다릅니다., en: The new logical volume has another name.}
    command:
      machine: runs(LVM-activate vgname=vg_ha_lvm)
      type: >-
        lvrename vg_ha_lvm
        fact(lvm(runs('LVM-activate vgname=vg_ha_lvm')).vgs.vg_ha_lvm.lvs.filter(lv, !lv.matches('^lv_ha_lvm$|^lv_ha_nfs$|^lv_ha_httpd$'))[0]) lv_ha_httpd
  - goal: volume
    nudge: *lvs
    diagnosis:
      ko: 모든 노드에서 vg_ha_lvm의 새 디스크와 lv_ha_httpd가 보여야 합니다.
      en: Every node must see the new disk of vg_ha_lvm, and lv_ha_httpd.
    command: {machine: node1, type: pvs --foreign}

  - goal: [mounted, page, nodes, power]
    each: [node1, node3]
    when: "!('httpd' in machines.$node.packages)"
    nudge: {ko: 소프트웨어는 노드마다 직접 설치해야 합니다., en: Each node needs its own copy of the software.}
    diagnosis: {ko: $node에 httpd 패키지가 없습니다., en: httpd is not installed on $node.}
    command: {machine: $node, type: dnf -y install httpd}
  - goal: mounted
    when: >-
      runs('LVM-activate vgname=vg_ha_lvm') != '' && 'vg_ha_lvm' in lvm('node1').vgs && 'lv_ha_httpd' in lvm('node1').vgs.vg_ha_lvm.lvs
      && lvm('node1').vgs.vg_ha_lvm.lvs.lv_ha_httpd.filesystem == ''
    nudge: &lsblk {ko: 볼륨이 활성화된 노드에서 lsblk -f를 실행합니다., en: Run lsblk -f where the volume is active.}
    diagnosis: {ko: 볼륨에 아직 파일 시스템이 없습니다., en: The volume has no file system yet.}
    command: {machine: runs(LVM-activate vgname=vg_ha_lvm), type: mkfs.xfs /dev/vg_ha_lvm/lv_ha_httpd}
  - goal: mounted
    when: >-
      !resources('Filesystem').exists(r, 'httpd_group' in r.parents)
      && size(resources('Filesystem').filter(r, r.parameters.device.endsWith('lv_ha_httpd') || r.parameters.directory == '/var/www/html')) > 0
    nudge: &status {ko: pcs status 출력을 확인합니다., en: Check pcs status.}
    diagnosis: {ko: 마운트 리소스가 httpd_group에 없습니다., en: The mount is not in httpd_group.}
    command:
      machine: node1
      type: >-
        pcs resource group add httpd_group
        fact(resources('Filesystem').filter(r, r.parameters.device.endsWith('lv_ha_httpd') || r.parameters.directory == '/var/www/html')[0].id)
  - goal: mounted
    when: >-
      !resources('Filesystem').exists(r, 'httpd_group' in r.parents) && 'vg_ha_lvm' in lvm('node1').vgs
      && 'lv_ha_httpd' in lvm('node1').vgs.vg_ha_lvm.lvs && lvm('node1').vgs.vg_ha_lvm.lvs.lv_ha_httpd.filesystem != ''
    nudge: *status
    diagnosis:
      ko: 볼륨을 마운트하는 리소스가 없습니다. 제약 조건을 만들 때까지 비활성화해 둡니다.
      en: No resource mounts the volume. Keep it disabled until its constraints exist.
    command:
      machine: node1
      type: >-
        pcs resource create httpd_fs Filesystem device=/dev/vg_ha_lvm/lv_ha_httpd directory=/var/www/html fstype=fact(lvm('node1').vgs.vg_ha_lvm.lvs.lv_ha_httpd.filesystem)
        --group httpd_group --disabled
  - goal: mounted
    when: >-
      resources('Filesystem').exists(r, 'httpd_group' in r.parents) && 'vg_ha_lvm' in lvm('node1').vgs
      && 'lv_ha_httpd' in lvm('node1').vgs.vg_ha_lvm.lvs
      && !parameter('Filesystem for~httpd_group', 'device').matches('^(/dev/vg_ha_lvm/lv_ha_httpd$|/dev/mapper/vg_ha_lvm-lv_ha_httpd$|/dev/d(isk|m)|UUID=|LABEL=|-)')
    nudge: &config {ko: pcs resource config 출력을 확인합니다., en: Check pcs resource config.}
    diagnosis: {ko: 마운트 리소스의 device가 lv_ha_httpd 볼륨의 경로가 아닙니다., en: The mount's device isn't the path of lv_ha_httpd.}
    command:
      machine: node1
      type: pcs resource update resource(Filesystem for~httpd_group) device=/dev/vg_ha_lvm/lv_ha_httpd; pcs resource cleanup
  - goal: mounted
    when: >-
      resources('Filesystem').exists(r, 'httpd_group' in r.parents) && 'vg_ha_lvm' in lvm('node1').vgs
      && 'lv_ha_httpd' in lvm('node1').vgs.vg_ha_lvm.lvs && lvm('node1').vgs.vg_ha_lvm.lvs.lv_ha_httpd.filesystem != ''
      && parameter('Filesystem for~httpd_group', 'fstype') != lvm('node1').vgs.vg_ha_lvm.lvs.lv_ha_httpd.filesystem
    nudge: *lsblk
    diagnosis:
      ko: fstype이 볼륨의 파일 시스템과 다릅니다. 이 값은 볼륨을 포맷하지 않습니다.
      en: fstype differs from the volume's file system. It describes the volume, and formats nothing.
    command:
      machine: node1
      type: >-
        pcs resource update resource(Filesystem for~httpd_group) fstype=fact(lvm('node1').vgs.vg_ha_lvm.lvs.lv_ha_httpd.filesystem);
        pcs resource cleanup
  - goal: mounted
    when: cib('node1', "//rsc_colocation[@rsc='httpd_group' and @score<1000000] | //rsc_order[@then='httpd_group' and @kind='Optional']")
    nudge: &constraints {ko: pcs constraint --full 출력을 확인합니다., en: Check pcs constraint --full.}
    diagnosis: {ko: httpd_group의 제약 조건 하나가 필수가 아닌 권고입니다., en: 'A constraint of httpd_group is only advisory, not mandatory.'}
    command:
      machine: node1
      type: >-
        pcs constraint delete
        fact(cibValue('node1', "//rsc_colocation[@rsc='httpd_group' and @score<1000000] | //rsc_order[@then='httpd_group' and @kind='Optional']", 'id'))
  - goal: mounted
    when: cib('node1', "//rsc_order[@first='httpd_group' and @then='ha_lvm_group']")
    nudge: *constraints
    diagnosis: {ko: 순서가 반대입니다. ha_lvm_group이 먼저 시작해야 합니다., en: 'The order is reversed: ha_lvm_group must start first.'}
    command:
      machine: node1
      type: pcs constraint delete fact(cibValue('node1', "//rsc_order[@first='httpd_group' and @then='ha_lvm_group']", 'id'))
  - goal: mounted
    when: >-
      resources('Filesystem').exists(r, 'httpd_group' in r.parents) && !follows('httpd_group', 'LVM-activate vgname=vg_ha_lvm')
      && !follows('LVM-activate vgname=vg_ha_lvm', 'httpd_group')
    nudge: {ko: 볼륨은 볼륨 그룹이 활성화된 노드에만 있습니다., en: A volume exists only where its volume group is active.}
    diagnosis:
      ko: httpd_group을 ha_lvm_group과 같은 노드에 두는 코로케이션이 없습니다.
      en: No colocation keeps httpd_group with ha_lvm_group.
    command: {machine: node1, type: pcs constraint colocation add httpd_group with ha_lvm_group}
  - goal: mounted
    when: >-
      resources('Filesystem').exists(r, 'httpd_group' in r.parents)
      && !waitsFor(resource('Filesystem for~httpd_group').id, 'LVM-activate vgname=vg_ha_lvm')
    nudge: {ko: 코로케이션은 노드를 정할 뿐 순서는 정하지 않습니다., en: 'A colocation chooses the node, but not the order.'}
    diagnosis: {ko: 마운트가 볼륨 그룹의 활성화를 기다리지 않습니다., en: The mount doesn't wait for the volume group's activation.}
    command: {machine: node1, type: pcs constraint order ha_lvm_group then httpd_group}
  - goal: mounted
    when: >-
      resources('Filesystem').exists(r, 'httpd_group' in r.parents)
      && resources('httpd_group').exists(r, !r.agent.matches('Filesystem|IPaddr')
      && !waitsFor(r.id, resource('Filesystem for~httpd_group').id))
    nudge: &groups {ko: 그룹은 멤버를 한 노드에서 나열된 순서대로 시작합니다., en: 'A group starts its members on one node, in their order.'}
    diagnosis: {ko: httpd_group에서 마운트보다 먼저 시작하는 리소스가 있습니다., en: A member of httpd_group starts before the mount.}
    command: {machine: node1, type: pcs resource group add httpd_group resource(Filesystem for~httpd_group) --before resource(httpd_group)}
  - goal: [mounted, nodes, review]
    when: size(resources('httpd_group')) > 0 && preference('node2', 'httpd_group') > -1000000 && preference('node2', 'ha_lvm_group') > -1000000
    nudge: *constraints
    diagnosis: {ko: httpd_group을 node2에서 금지하는 제약 조건이 없습니다., en: No constraint bans httpd_group from node2.}
    command: {machine: node1, type: pcs constraint location httpd_group avoids node2.example.com}
  - goal: mounted
    when: resources('Filesystem').exists(r, 'httpd_group' in r.parents) && meta('Filesystem for~httpd_group', 'target-role') == 'Stopped'
    nudge: *status
    diagnosis: {ko: 마운트 리소스가 아직 비활성화되어 있습니다., en: The mount is still disabled.}
    command: {machine: node1, type: pcs resource enable httpd_group resource(Filesystem for~httpd_group) --wait}
  - goal: [mounted, page, nodes, power]
    each: [node1, node3]
    when: >-
      'httpd' in machines.$node.packages && (size(resources('heartbeat:apache|systemd:httpd|service:httpd|httpd.service')) == 0
      || parameter('heartbeat:apache', 'statusurl').contains('server-status'))
      && !httpd('$node', parameter('heartbeat:apache', 'configfile')).hasStatusPage
    nudge:
      ko: apache 에이전트는 상태 페이지를 읽어 서버를 감시합니다.
      en: The apache agent monitors the server by fetching its status page.
    diagnosis: {ko: $node의 Apache에 상태 페이지가 없습니다., en: Apache on $node has no status page.}
    command:
      machine: $node
      type: >-
        printf '<Location /server-status>\nSetHandler server-status\nRequire local\n</Location>\n' > /etc/httpd/conf.d/server-status.conf;
        pcs resource cleanup
  - goal: [mounted, page]
    when: >-
      resources('heartbeat:apache').exists(r, r.failed && 'statusurl' in r.parameters
      && !r.parameters.statusurl.matches('^http://(127.0.0.1|localhost)(:80)?/server-status'))
    nudge: *config
    diagnosis: {ko: statusurl이 로컬 상태 페이지의 주소가 아닙니다., en: statusurl isn't the local status page.}
    command: {machine: node1, type: pcs resource update resource(heartbeat:apache) statusurl=http://127.0.0.1/server-status; pcs resource cleanup}
  - goal: [mounted, page, nodes]
    each: [node1, node3]
    when: >-
      machines.$node.units.httpd.active && machines.$node.cluster.running
      && !resources('heartbeat:apache|systemd:httpd|service:httpd|httpd.service').exists(r, !r.agent.startsWith('ocf:'))
    nudge: &only-cluster {ko: 클러스터의 서비스는 클러스터만 시작해야 합니다., en: Only the cluster may start its services.}
    diagnosis: {ko: $node에서 httpd 서비스가 클러스터 밖에서 실행 중입니다., en: httpd runs on $node outside the cluster.}
    command: {machine: $node, type: systemctl disable --now httpd}
  - goal: mounted
    nudge: *status
    diagnosis:
      ko: httpd_group은 ha_lvm_group이 시작한 뒤 같은 노드에서 볼륨을 마운트해야 합니다.
      en: httpd_group must mount the volume after ha_lvm_group, on the same node.
    command: {machine: node1, type: pcs status --full}

  - goal: page
    when: >-
      resources('Filesystem').exists(r, 'httpd_group' in r.parents) && size(resources('Filesystem directory=/var/www/html')) == 0
      && httpd('node1', parameter('heartbeat:apache', 'configfile')).documentRoots .all(root, !inside(root, parameter('Filesystem for~httpd_group', 'directory')))
    nudge: {ko: Apache는 문서 루트에서 페이지를 읽습니다., en: Apache reads its pages from the document root.}
    diagnosis: {ko: 볼륨이 다른 곳에 마운트됩니다., en: The volume is mounted somewhere else.}
    command: {machine: node1, type: pcs resource update resource(Filesystem for~httpd_group) directory=/var/www/html}
  - goal: page
    when: >-
      runs('Filesystem directory=/var/www/html') != ''
      && !file(runs('Filesystem directory=/var/www/html'), '/var/www/html/index.html').contains('Hello Apache')
    nudge: {ko: 페이지는 볼륨이 마운트된 노드에서 써야 볼륨에 저장됩니다., en: A page reaches the volume only on the node that has it mounted.}
    diagnosis:
      ko: 볼륨에 Hello Apache라고 쓴 index.html이 없습니다. 내용이 다른 index.html이 있으면 덮어씁니다.
      en: The volume has no index.html that says Hello Apache. Writing it replaces one with another text.
    command: {machine: runs(Filesystem directory=/var/www/html), type: echo 'Hello Apache' > /var/www/html/index.html; sync}
  - goal: [page, power]
    when: >-
      enforcesLabels && runs('Filesystem directory=/var/www/html') != ''
      && [label(runs('Filesystem directory=/var/www/html'), '/var/www/html')].exists(type, type != '' && !type.startsWith('httpd_'))
    nudge:
      ko: 볼륨이 마운트된 노드에서 ls -ldZ로 마운트 지점을 확인합니다.
      en: Run ls -ldZ on the mount point, where the volume is mounted.
    diagnosis: {ko: 볼륨에 서버가 사용할 수 있는 SELinux 레이블이 없습니다., en: The volume lacks the SELinux label that the server needs.}
    command: {machine: runs(Filesystem directory=/var/www/html), type: restorecon -R /var/www/html; pcs resource cleanup}
  - goal: page
    when: size(resources('IPaddr2|IPaddr ip=192.168.90.254')) == 0 && resources('IPaddr2|IPaddr').exists(r, 'httpd_group' in r.parents)
    nudge: *config
    diagnosis: {ko: 그룹의 가상 IP가 192.168.90.254가 아닙니다., en: The group's virtual IP isn't 192.168.90.254.}
    command: {machine: node1, type: pcs resource update resource(IPaddr2|IPaddr for~httpd_group) ip=192.168.90.254}
  - goal: page
    when: resources('Filesystem').exists(r, 'httpd_group' in r.parents) && size(resources('IPaddr2|IPaddr ip=192.168.90.254')) == 0
    nudge: *status
    diagnosis: {ko: 192.168.90.254 주소를 관리하는 리소스가 없습니다., en: No resource manages 192.168.90.254.}
    command: {machine: node1, type: pcs resource create httpd_vip IPaddr2 ip=192.168.90.254 --group httpd_group}
  - goal: page
    when: >-
      resources('Filesystem').exists(r, 'httpd_group' in r.parents)
      && resources('IPaddr2|IPaddr ip=192.168.90.254').exists(r, !('httpd_group' in r.parents))
    nudge: *groups
    diagnosis: {ko: 가상 IP가 httpd_group에 없습니다., en: The virtual IP is not in httpd_group.}
    command: {machine: node1, type: pcs resource group add httpd_group resource(IPaddr2|IPaddr ip=192.168.90.254)}
  - goal: page
    when: >-
      resources('Filesystem').exists(r, 'httpd_group' in r.parents)
      && size(resources('heartbeat:apache|systemd:httpd|service:httpd|httpd.service for~httpd_group')) == 0
    nudge: *status
    diagnosis: {ko: 웹 서버를 실행하는 리소스가 없습니다., en: No resource runs the web server.}
    command: {machine: node1, type: pcs resource create website apache statusurl=http://127.0.0.1/server-status --group httpd_group --wait}
  - goal: page
    when: >-
      resources('Filesystem').exists(r, 'httpd_group' in r.parents)
      && size(resources('heartbeat:apache|systemd:httpd|service:httpd|httpd.service for~httpd_group')) > 0
      && !resources('heartbeat:apache|systemd:httpd|service:httpd|httpd.service').exists(r, 'httpd_group' in r.parents)
    nudge: *groups
    diagnosis: {ko: 웹 서버가 httpd_group에 없습니다., en: The web server is not in httpd_group.}
    command:
      machine: node1
      type: pcs resource group add httpd_group resource(heartbeat:apache|systemd:httpd|service:httpd|httpd.service for~httpd_group)
  - goal: [page, nodes, power, review, weaknesses]
    each: [node1, node3]
    when: machines.$node.running && !allows('$node', '192.168.90.1', 80)
    nudge:
      ko: $node에서 firewall-cmd --list-all을 --permanent가 있을 때와 없을 때 비교합니다.
      en: On $node, compare firewall-cmd --list-all with and without --permanent.
    diagnosis:
      ko: $node의 방화벽이 지금 또는 재부팅 뒤에 80 포트를 막습니다.
      en: The firewall of $node blocks port 80, now or after a reboot.
    command: {machine: $node, type: firewall-cmd --permanent --add-service=http; firewall-cmd --reload}
  - goal: page
    nudge: *status
    diagnosis:
      ko: httpd_group에는 페이지가 있는 볼륨, 가상 IP, 웹 서버가 필요합니다.
      en: httpd_group needs the volume with the page, the virtual IP and the web server.
    command: {machine: node1, type: pcs status --full}

  - goal: [nodes, power, review, weaknesses]
    when: size(machines.node1.cluster.standby) > 0
    nudge: *status
    diagnosis: {ko: 대기 상태인 노드는 아무것도 넘겨받지 않습니다., en: 'A node is in standby, so it takes nothing over.'}
    command: {machine: node1, type: pcs node unstandby --all}
  - goal: [nodes, power, review, weaknesses]
    when: cib('node1', "//rsc_location[@score='-INFINITY' and @node!='node2.example.com'][not(@rsc=//primitive[@class='stonith']/@id)]")
    nudge: *constraints
    diagnosis: {ko: 위치 제약 조건이 한 노드에서 리소스의 실행을 금지합니다., en: A location constraint bans a resource from a node.}
    command:
      machine: node1
      type: >-
        pcs constraint delete
        fact(cibValue('node1', "//rsc_location[@score='-INFINITY' and @node!='node2.example.com'][not(@rsc=//primitive[@class='stonith']/@id)]", 'id'))
  - goal: [nodes, power, review, weaknesses]
    when: cib('node1', "//node_state[@uname!='node2.example.com']//nvpair[starts-with(@name, 'fail-count-') and @value='INFINITY']")
    nudge: {ko: pcs resource failcount show 출력을 확인합니다., en: Check pcs resource failcount show.}
    diagnosis:
      ko: 기록된 실패는 원인을 고친 뒤에도 지울 때까지 그 노드를 막습니다.
      en: A recorded failure bars its node until you clean it up, even after the cause is fixed.
    command: {machine: node1, type: pcs resource cleanup; crm_resource --wait}
  - goal: nodes
    nudge: *constraints
    diagnosis:
      ko: node1과 node3에는 같은 Apache 설정이, node2에는 금지 제약 조건이 필요합니다.
      en: node1 and node3 need the same Apache setup, and node2 needs a ban.
    command: {machine: node1, type: pcs config}

  - goal: existing
    when: size(resources('LVM-activate vgname=vg_ha_lvm')) == 0
    nudge: *status
    diagnosis: {ko: vg_ha_lvm을 활성화하는 리소스가 없습니다., en: No resource activates vg_ha_lvm.}
    command: {machine: node1, type: pcs resource create lvm_ha_iscsi LVM-activate vgname=vg_ha_lvm vg_access_mode=system_id --group ha_lvm_group}
  - goal: existing
    when: size(resources('Filesystem directory=/home/lvm_directory')) == 0
    nudge: *status
    diagnosis: {ko: /home/lvm_directory를 마운트하는 리소스가 없습니다., en: No resource mounts /home/lvm_directory.}
    command:
      machine: node1
      type: >-
        pcs resource create lvm_ha_mount Filesystem device=/dev/vg_ha_lvm/lv_ha_lvm directory=/home/lvm_directory fstype=xfs
        --group ha_lvm_group
  - goal: existing
    when: meta('Filesystem directory=/home/lvm_directory', 'target-role') == 'Stopped'
    nudge: *status
    diagnosis: {ko: 기존 볼륨의 마운트가 비활성화되어 있습니다., en: The existing volume's mount is disabled.}
    command: {machine: node1, type: pcs resource enable ha_lvm_group resource(Filesystem directory=/home/lvm_directory) --wait}
  - goal: existing
    nudge: *status
    diagnosis:
      ko: ha_lvm_group은 계속 실행되어야 합니다. 파일을 지웠다면 그 전으로 되돌리십시오.
      en: ha_lvm_group must keep running. If its file was deleted, go back to before that.
    command: {machine: node1, type: pcs status}
  - goal: safe
    when: machines.node1.cluster.running && size(resources('stonith')) == 0
    nudge: {ko: pcs stonith config 출력을 확인합니다., en: Check pcs stonith config.}
    diagnosis: {ko: 펜스 장치가 없습니다., en: There is no fence device.}
    command:
      machine: node1
      type: >-
        pcs stonith create kvm fence_virsh ip=192.168.122.1 username=root password=centos
        pcmk_host_map='node1.example.com:node1;node2.example.com:node2;node3.example.com:node3'
  - goal: safe
    when: size(resources('stonith')) > 0 && same(option('stonith-enabled'), 'false')
    nudge: &property {ko: pcs property 출력을 확인합니다., en: Check pcs property.}
    diagnosis: {ko: '펜싱이 꺼져 있어, 응답 없는 노드가 계속 데이터를 쓸 수 있습니다.', en: 'Fencing is off, so a silent node could go on writing.'}
    command: {machine: node1, type: pcs property set stonith-enabled=true}
  - goal: safe
    when: option('no-quorum-policy') == 'ignore'
    nudge: *property
    diagnosis:
      ko: 쿼럼을 무시하므로, 갈라진 클러스터의 양쪽이 모두 서비스를 실행할 수 있습니다.
      en: Quorum is ignored, so both halves of a split cluster could run the services.
    command: {machine: node1, type: "pcs property set no-quorum-policy=fact(size(resources('controld')) > 0 ? 'freeze' : 'stop')"}
  - goal: safe
    nudge: *property
    diagnosis:
      ko: 펜스 장치가 있고 펜싱이 켜져 있어야 하며, 쿼럼을 무시하면 안 됩니다.
      en: Fencing needs a device and must be on, and quorum must not be ignored.
    command: {machine: node1, type: pcs config}

  - goal: [power, review, weaknesses]
    each: [node1, node3]
    when: machines.$node.units.httpd.enabled
    nudge: *only-cluster
    diagnosis: {ko: $node에서는 systemd도 부팅할 때 httpd 서비스를 시작합니다., en: 'On $node, systemd also starts httpd at boot.'}
    command: {machine: $node, type: systemctl disable httpd}
  - goal: [power, review, weaknesses]
    each: [node1, node2, node3]
    when: file('$node', '/etc/fstab').matches(r'(?m)^[^#\n]*\s/var/www/html/?\s')
    nudge: {ko: 클러스터의 볼륨은 클러스터만 마운트해야 합니다., en: Only the cluster may mount its volumes.}
    diagnosis: {ko: $node의 /etc/fstab에도 /var/www/html 항목이 있습니다., en: /etc/fstab on $node also lists /var/www/html.}
    command: {machine: $node, type: sed -i '\|/var/www/html|d' /etc/fstab}
  - goal: [power, review, weaknesses]
    each: [node1, node2, node3]
    when: machines.$node.cluster.configured && !machines.$node.units.pacemaker.enabled
    nudge:
      ko: $node에서 systemctl is-enabled pacemaker 출력을 확인합니다.
      en: Check systemctl is-enabled pacemaker on $node.
    diagnosis: {ko: $node에서는 부팅할 때 클러스터가 시작되지 않습니다., en: $node doesn't start the cluster at boot.}
    command: {machine: $node, type: pcs cluster enable}
  - goal: power
    nudge: {ko: 서비스를 넘겨받을 노드도 준비되어 있어야 합니다., en: The node that takes over must be ready too.}
    diagnosis:
      ko: node1과 node3 모두에 볼륨의 디스크와 Apache가 있고 포트가 열려 있어야 합니다.
      en: Both node1 and node3 need the volume's disks, Apache and its open port.
    command: {machine: node1, type: pcs status --full}
  - goal: review
    nudge: {ko: 지금 동작하는 설정도 장애나 재부팅 뒤에는 실패할 수 있습니다., en: What works now can still fail after a fault or a reboot.}
    diagnosis: {ko: 보고된 약점을 설정에서 찾아봅니다., en: Look for the reported weakness in the configuration.}
    command: {machine: node1, type: pcs config}

promises:
  - id: power
    # With served, the test would force the site onto node2, where the task doesn't install Apache.
    title:
      ko: 어느 노드의 전원이 꺼져도 페이지가 복구됩니다.
      en: The page returns whichever node loses power.
    succeeds: node4# curl -fsSm 3 192.168.90.254 | grep 'Hello Apache'
    keepsGoals: [page]
    under: [power-off]
