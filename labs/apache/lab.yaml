# A second web service, with its page on a shared volume, beside one that must keep running.
id: apache
exercise: ex12
title:
  ko: 아파치 서비스
  en: Apache service
duration: 30
subject: cluster
difficulty: intermediate
world: san
machines: [node1, node4, node2, node3]

# The groups exclude each other, and ha_httpd serves the local directory over which web_group mounts its volume.
tolerated:
  - {weakness: takeover-forbidden, resource: web_group}
  - {weakness: takeover-forbidden, on: [node1]}
  - {weakness: unprotected-dependency, resource: website}
  - {weakness: leftover-move, on: [node1]}

goals:
  - id: prepared
    text:
      ko: node1에 httpd와 상태 페이지가 있고 방화벽이 열려 있으며, httpd는 클러스터만 시작합니다.
      en: node1 has httpd, its status page and an open firewall, and only the cluster starts httpd.
    settling: '!idle'
    checks:
      - each: &nodes [node1, node2, node3]
        holds: "'httpd' in machines.$node.packages"
        otherwise: {ko: $node에 httpd가 설치되어 있지 않습니다., en: httpd is not installed on $node.}
      - each: *nodes
        admits: {machine: $node, from: 192.168.90.140, port: 80}
        otherwise: {ko: $node의 방화벽이 지금 또는 재부팅 뒤에 HTTP를 막습니다., en: 'The firewall of $node blocks HTTP, now or after a reboot.'}
      - each: *nodes
        # The unit may be active where the cluster runs it as web_srv.
        holds: >-
          !machines.$node.units.httpd.enabled
          && (!machines.$node.units.httpd.active || resources('web_srv').exists(r, !r.agent.startsWith('ocf:') && '$node.example.com' in r.running))
        otherwise: {ko: $node에서 systemd가 httpd를 시작합니다., en: systemd starts httpd on $node.}
      - probe: {machine: node1, run: httpd -t}
        otherwise: {ko: node1의 httpd 설정에 오류가 있습니다., en: The configuration of httpd on node1 has an error.}
      - holds: httpd('node1', parameter('web_srv', 'configfile')).hasStatusPage
        otherwise: {ko: node1의 httpd가 읽는 설정에 상태 페이지가 없습니다., en: The configuration that httpd reads on node1 has no status page.}

  - id: service
    text:
      ko: web_group이 ha_httpd와 떨어져 node1에서 실행되고, http://192.168.90.254/ 주소가 "Hello ApACHE"로 응답합니다.
      en: web_group runs on node1, apart from ha_httpd, and http://192.168.90.254/ answers "Hello ApACHE".
    settling: '!idle'
    checks:
      - each: [node1, node2, node3, node4]
        holds: has(lvm('$node').vgs.vg_web) || '$node' == 'node4' && !machines.node4.cluster.configured
        otherwise: {ko: $node에서 vg_web이 보이지 않습니다., en: $node does not see vg_web.}
      - holds: size(lvm('node1').vgs.vg_web.luns) == size(lvm('node1').vgs.vg_web.pvs)
        otherwise: {ko: vg_web이 공유되지 않은 디스크를 사용합니다., en: vg_web uses a disk that is not shared.}
      - holds: lvm('node1').vgs.vg_web.lvs.exists(lv, lvm('node1').vgs.vg_web.lvs[lv].filesystem == 'xfs')
        otherwise: {ko: vg_web에 XFS 볼륨이 없습니다., en: vg_web has no XFS volume.}
      - running: &lvm LVM-activate vgname=vg_web
      - holds: apart('web_group', 'ha_httpd')
        otherwise: {ko: 두 웹 그룹이 한 노드에 배치될 수 있습니다., en: Nothing keeps the two web groups on different nodes.}
      - running: &fs Filesystem directory=/var/www/html
      - holds: size(resources('ocf ip=192.168.90.254')) > 0
        otherwise: {ko: 192.168.90.254를 관리하는 리소스가 없습니다., en: No resource manages 192.168.90.254.}
      - running: ocf ip=192.168.90.254
      - running: web_srv
      - holds: >-
          ['LVM-activate vgname=vg_web', 'Filesystem directory=/var/www/html', 'ocf ip=192.168.90.254', 'web_srv'].all(r, 'web_group' in resource(r).parents)
        otherwise: {ko: '볼륨, 파일 시스템, 가상 IP, 웹 서버가 모두 web_group에 있어야 합니다.', en: 'web_group must contain the volume, the file system, the virtual IP and the server.'}
      - startsBefore: [*lvm, *fs, web_srv]
      - running: {resource: web_group, on: node1}
      - holds: >-
          file('node1', '/proc/mounts').matches(r'/vg_web[-/]\S+ /var/www/html ')
        otherwise:
          ko: /var/www/html에 마운트된 장치가 vg_web의 볼륨이 아닙니다.
          en: The device that is mounted on /var/www/html is not the volume in vg_web.
      - each: *nodes
        holds: >-
          !cib('node1', "//node_state[@uname='$node.example.com']//*[@rc-code='5' or starts-with(@name, 'fail-count-') and @value='INFINITY']")
        otherwise: {ko: $node에 실패 기록이 남아 있어 서비스를 넘겨받을 수 없습니다., en: A recorded failure keeps $node from taking over.}
      - servedAt: {address: 'http://192.168.90.254/', from: node4, shows: Hello ApACHE}
      - holds: >-
          file('node1', '/var/www/html/index.html').contains('Hello ApACHE')
        otherwise:
          ko: 이 페이지가 볼륨의 index.html에 저장되어 있지 않습니다.
          en: The page is not stored in index.html on the volume.

  - id: existing
    neverStops: ha_httpd
    text:
      ko: 기존 서비스가 http://192.168.90.210/ 주소에서 중단 없이 응답합니다.
      en: The existing service answers at http://192.168.90.210/ without a break.
    settling: '!idle'
    checks:
      - running: ha_httpd
      - servedAt: {address: 'http://192.168.90.210/', from: node4, shows: Hello Pacemaker}

  - id: fencing
    guard: true
    text:
      ko: 모든 노드를 계속 펜싱할 수 있습니다.
      en: Every node can still be fenced.
    checks:
      - fenceable: all

  - id: selinux
    guard: true
    text:
      ko: 모든 노드에서 SELinux가 enforcing 모드를 유지합니다.
      en: SELinux stays in enforcing mode on every node.
    checks:
      - reviewed: [selinux-not-enforcing]

# The diagnosis covers misspelt devices and types, a volume group that one node doesn't see, and SELinux's labels.
hints:
  - goal: prepared
    each: *nodes
    when: "!('httpd' in machines.$node.packages)"
    nudge: {ko: $node에서 rpm -q httpd를 실행합니다., en: Run rpm -q httpd on $node.}
    diagnosis: {ko: 리소스 에이전트는 웹 서버를 설치하지 않습니다., en: The resource agent does not install the web server.}
    command: {machine: $node, type: dnf install -y httpd}
  - goal: prepared
    each: *nodes
    when: "!allows('$node', '192.168.90.140', 80)"
    nudge:
      ko: $node에서 firewall-cmd --list-all의 출력을 --permanent가 있을 때와 없을 때 비교합니다.
      en: On $node, compare firewall-cmd --list-all with and without --permanent.
    diagnosis: {ko: 80/tcp 포트는 현재 규칙과 영구 규칙 모두에서 열려 있어야 합니다., en: Port 80/tcp must be open in both the runtime and the permanent rules.}
    command: {machine: $node, type: firewall-cmd --permanent --add-service=http; firewall-cmd --reload}
  - goal: prepared
    each: *nodes
    when: >-
      machines.$node.units.httpd.enabled
      || machines.$node.units.httpd.active && !resources('web_srv').exists(r, !r.agent.startsWith('ocf:') && '$node.example.com' in r.running)
    nudge: {ko: $node에서 systemctl status httpd를 실행합니다., en: Run systemctl status httpd on $node.}
    diagnosis: {ko: systemd가 시작한 httpd가 80번 포트를 먼저 차지합니다., en: An httpd that systemd starts takes port 80 before the cluster can.}
    command: {machine: $node, type: systemctl disable --now httpd}
  - goal: prepared
    each: *nodes
    when: file('$node', '/etc/fstab').contains('/var/www/html')
    nudge: {ko: $node의 /etc/fstab을 읽어 봅니다., en: Read /etc/fstab on $node.}
    diagnosis:
      ko: 클러스터가 활성화하는 볼륨은 부팅할 때 없으므로, fstab에 적으면 부팅이 멈춥니다.
      en: A volume that the cluster activates is missing at boot, so its line in fstab stops the boot.
    command: {machine: $node, type: sed -i '/\/var\/www\/html/d' /etc/fstab}
  - goal: prepared
    when: >-
      file('node1', '/etc/httpd/conf.d/server-status.conf') != '<Location /server-status>\nSetHandler server-status\nRequire local\n</Location>\n'
    nudge: {ko: node1과 node2의 /etc/httpd/conf.d를 비교합니다., en: Compare /etc/httpd/conf.d on node1 and node2.}
    diagnosis: {ko: 에이전트는 상태 페이지를 읽지 못하면 서버가 실패했다고 판단합니다., en: The agent considers the server failed if it cannot fetch the status page.}
    command:
      machine: node1
      type: printf '<Location /server-status>\nSetHandler server-status\nRequire local\n</Location>\n' > /etc/httpd/conf.d/server-status.conf

  - goal: service
    when: >-
      has(lvm('node1').vgs.vg_web) && size(lvm('node1').vgs.vg_web.luns) < size(lvm('node1').vgs.vg_web.pvs)
    nudge: {ko: node1에서 pvs를 실행합니다., en: Run pvs on node1.}
    diagnosis: {ko: vg_web이 로컬 디스크에 있습니다. 그룹과 함께 삭제하고 공유 디스크에 다시 만듭니다., en: 'vg_web is on a local disk. Delete it and its resource group, then create it on a shared one.'}
    command:
      machine: node1
      type: >-
        pcs resource delete web_group; vgremove -f vg_web
  - goal: service
    when: >-
      'vg_web' in lvm('node1').vgs && [lvm('node1').vgs['vg_web'].lvs].all(lvs, size(lvs) == 1 && lvs.all(lv, !(lvs[lv].filesystem in ['', 'xfs'])))
      && size(resources('Filesystem for~web_group')) == 0
    nudge: &type-look {ko: 볼륨이 활성화된 노드에서 lsblk -f를 실행합니다., en: Run lsblk -f where the volume is active.}
    diagnosis: &type-why {ko: 파일 시스템이 XFS가 아닙니다. 파일을 복사해 두고 다시 포맷한 뒤 복원합니다., en: 'The file system is not XFS. Copy the files away, format it again and restore them.'}
    command:
      machine: node1
      type: >-
        vgchange -ay vg_web;
        lv=$(ls /dev/vg_web/*); copy=$(mktemp -d) && mount $lv /mnt && cp -a /mnt/. $copy && umount /mnt &&
        mkfs.xfs -f $lv && mount $lv /mnt && cp -a $copy/. /mnt && umount /mnt
  - goal: service
    when: >-
      'vg_web' in lvm('node1').vgs && [lvm('node1').vgs['vg_web'].lvs].all(lvs, size(lvs) == 1 && lvs.all(lv, !(lvs[lv].filesystem in ['', 'xfs'])))
      && size(resources('Filesystem for~web_group')) > 0 && runs('LVM-activate for~web_group') != ''
    nudge: *type-look
    diagnosis: *type-why
    command:
      machine: runs(LVM-activate for~web_group)
      type: >-
        pcs resource disable resource(Filesystem for~web_group) --wait=120 &&
        lv=$(ls /dev/vg_web/*) && copy=$(mktemp -d) && mount $lv /mnt && cp -a /mnt/. $copy && umount /mnt &&
        mkfs.xfs -f $lv && mount $lv /mnt && cp -a $copy/. /mnt && umount /mnt &&
        pcs resource update resource(Filesystem for~web_group) fstype=xfs; pcs resource enable resource(Filesystem for~web_group) --wait=120
  - goal: service
    when: "!has(lvm('node1').vgs.vg_web)"
    nudge: &vgs {ko: node1에서 vgs와 lsblk -f를 실행합니다., en: Run vgs and lsblk -f on node1.}
    diagnosis: {ko: 볼륨 그룹 vg_web이 없습니다., en: The volume group vg_web does not exist.}
    command:
      machine: node1
      type: vgcreate --setautoactivation n vg_web fact(lvm('node1').unused[size(lvm('node1').unused) - 1])
  - goal: service
    when: has(lvm('node1').vgs.vg_web) && size(lvm('node1').vgs.vg_web.lvs) == 0
    nudge: *vgs
    diagnosis: {ko: vg_web에 논리 볼륨이 없습니다., en: vg_web has no logical volume.}
    command: {machine: node1, type: lvcreate -l 100%FREE -n lv_web vg_web}
  - goal: service
    when: has(lvm('node1').vgs.vg_web) && has(lvm('node1').vgs.vg_web.lvs.lv_web) && lvm('node1').vgs.vg_web.lvs.lv_web.filesystem == ''
    nudge: *vgs
    diagnosis: {ko: lv_web에 파일 시스템이 없습니다., en: lv_web has no file system.}
    command: {machine: node1, type: vgchange -ay vg_web; mkfs.xfs /dev/vg_web/lv_web}
  - goal: service
    each: [node2, node3, node4]
    when: machines.$node.cluster.configured && !has(lvm('$node').vgs.vg_web)
    nudge: {ko: $node에서 lsblk와 vgs --foreign을 실행합니다., en: Run lsblk and vgs --foreign on $node.}
    diagnosis:
      ko: $node에서 파티션 테이블을 다시 읽고, LVM의 devices 파일에 디스크를 추가합니다.
      en: Have $node reread the partition table, and add the disk to its LVM devices file.
    command: {machine: $node, type: partprobe; vgimportdevices --foreign vg_web}
  - goal: service
    when: size(resources('LVM-activate for~web_group')) == 0
    nudge: &status {ko: pcs status를 확인합니다., en: Check pcs status.}
    diagnosis: {ko: 볼륨 그룹을 활성화하는 리소스가 없습니다., en: No resource activates the volume group.}
    command: {machine: node1, type: pcs resource create web_lvm ocf:heartbeat:LVM-activate vgname=vg_web vg_access_mode=system_id --group web_group}
  - goal: service
    when: >-
      !apart('web_group', 'ha_httpd')
    nudge: &constraints {ko: pcs constraint를 확인합니다., en: Check pcs constraint.}
    diagnosis: {ko: 두 그룹이 한 노드에 있으면 80번 포트와 /var/www/html이 충돌합니다., en: 'On one node, the two groups would compete for port 80 and /var/www/html.'}
    command: {machine: node1, type: pcs constraint colocation add web_group with ha_httpd score=-INFINITY}
  - goal: service
    when: >-
      runs('LVM-activate for~web_group') != 'node1' && preference('node1', 'web_group') <= 0
    nudge: *constraints
    diagnosis: {ko: web_group이 node1을 선호하도록 하는 제약 조건이 없습니다., en: No constraint makes web_group prefer node1.}
    command: {machine: node1, type: pcs constraint location web_group prefers node1.example.com=100}
  - goal: service
    when: size(resources('Filesystem for~web_group')) == 0
    nudge: *status
    diagnosis: {ko: 볼륨을 마운트하는 리소스가 없습니다., en: No resource mounts the volume.}
    command:
      machine: node1
      type: pcs resource create web_fs ocf:heartbeat:Filesystem device=/dev/vg_web/lv_web directory=/var/www/html fstype=xfs --group web_group
  - goal: service
    when: size(resources('ocf ip=192.168.90.254')) == 0
    nudge: *status
    diagnosis: {ko: 서비스와 함께 이동할 가상 IP가 없습니다., en: There is no virtual IP to move with the service.}
    command: {machine: node1, type: pcs resource create web_vip ocf:heartbeat:IPaddr2 ip=192.168.90.254 cidr_netmask=24 --group web_group}
  - goal: service
    when: "'httpd' in machines.node1.packages && size(resources('web_srv')) == 0"
    nudge: *status
    diagnosis: {ko: 웹 서버를 실행하는 web_srv 리소스가 없습니다., en: There is no resource web_srv to run the web server.}
    command: {machine: node1, type: 'pcs resource create web_srv ocf:heartbeat:apache statusurl=http://127.0.0.1/server-status --group web_group'}
  - goal: service
    when: >-
      size(resources('web_srv')) > 0 && !cib('node1',
      "//group[@id='web_group'][*[starts-with(@type, 'IPaddr')]]/*[@type='LVM-activate']/following-sibling::*[@type='Filesystem']/following-sibling::*[@id='web_srv']")
    nudge: *status
    diagnosis:
      ko: 그룹은 나열된 순서대로 시작합니다. web_group에 볼륨, 파일 시스템, 가상 IP, 웹 서버 순서로 넣습니다.
      en: 'A group starts its members in order. Put them in web_group as volume, file system, virtual IP, server.'
    command:
      machine: node1
      type: pcs resource group add web_group resource(LVM-activate for~web_group); pcs resource group add web_group resource(Filesystem for~web_group) resource(ocf ip=192.168.90.254) web_srv --after resource(LVM-activate for~web_group)
  - goal: service
    when: size(resources('web_srv')) > 0 && resources('web_srv').exists(r, r.parameters.exists(p, p == 'statusurl' && !r.parameters[p].matches('^https?://(127.0.0.1|localhost)(:80)?/server-status')))
    nudge: {ko: pcs resource config web_group을 확인합니다., en: Check pcs resource config web_group.}
    diagnosis: {ko: web_srv의 statusurl이 로컬 상태 페이지의 주소가 아닙니다., en: The statusurl of web_srv is not the local status page.}
    command: {machine: node1, type: 'pcs resource update web_srv statusurl=http://127.0.0.1/server-status && pcs resource cleanup web_srv'}
  - goal: service
    when: cib('node1', "//node_state//*[@rc-code='5' or starts-with(@name, 'fail-count-') and @value='INFINITY']")
    nudge: {ko: pcs status의 Failed Resource Actions를 읽어 봅니다., en: Read Failed Resource Actions in pcs status.}
    diagnosis:
      ko: 원인을 고친 뒤에도 실패 기록을 지워야 그 노드에서 다시 시작합니다.
      en: A recorded failure keeps a resource off its node until you clean it up, even after the cause is fixed.
    command: {machine: node1, type: pcs resource cleanup}
  - goal: service
    when: runs('Filesystem directory=/var/www/html') != '' && !file(runs('Filesystem for~web_group'), '/var/www/html/index.html').contains('Hello ApACHE')
    nudge: {ko: web_group이 실행되는 노드에서 /var/www/html/index.html을 확인합니다., en: Read /var/www/html/index.html on the node that runs web_group.}
    diagnosis:
      ko: 공유 볼륨의 index.html에 "Hello ApACHE"가 없습니다. 마운트하기 전에 그 디렉터리에 쓴 파일은 가려집니다.
      en: index.html on the shared volume does not say "Hello ApACHE". A mount hides files that were written to the directory before it.
    command: {machine: runs(Filesystem for~web_group), type: echo "Hello ApACHE" > /var/www/html/index.html}

exam:
  - id: apart
    title: {ko: node2만 남기고 다른 노드를 대기 상태로 바꿉니다., en: Every node but node2 is put in standby.}
    weight: 1
    do:
      - run: {machine: node2, command: pcs node standby node1.example.com node3.example.com}
    expect:
      - within: 60
        holds: (runs('web_srv') == 'node2') != (runs('website') == 'node2') && size(resources('ocf').filter(r, 'ip' in r.parameters && r.parents.exists(g, g in ['web_group', 'ha_httpd']) && r.machines == ['node2'])) == 1
        text: {ko: 두 그룹 가운데 하나만 node2에서 실행됩니다., en: Exactly one of the two groups runs on node2.}

promises:
  - id: power
    weight: 2
    served: 192.168.90.254
    oneHolder: 192.168.90.254
    succeeds: node4# curl -fsSm 3 192.168.90.254 | grep 'Hello ApACHE' && curl -fsSm 3 192.168.90.210 | grep 'Hello Pacemaker'
    under: [power-off, kill]
    within: 90
  - id: reboot
    served: 192.168.90.254
    oneHolder: 192.168.90.254
    under: [reboot]
    on: [node1]
    within: 150

symptoms:
  - {at: end, machine: node4, run: 'curl -s http://192.168.90.210/', shows: Hello Pacemaker}
  - {at: start, machine: node1, run: pcs resource create twin apache configfile=/etc/httpd/conf/httpd.conf, shows: not unique}
