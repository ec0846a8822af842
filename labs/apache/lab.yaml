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
        otherwise: {ko: 두 웹 그룹을 반드시 서로 다른 노드에 두는 제약 조건이 없습니다., en: Nothing keeps the two web groups apart in every case. That takes a mandatory constraint.}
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
      type: |-
        cat > /etc/httpd/conf.d/server-status.conf <<EOF
        <Location /server-status>
        SetHandler server-status
        Require local
        </Location>
        EOF

  - goal: service
    when: >-
      has(lvm('node1').vgs.vg_web) && size(lvm('node1').vgs.vg_web.luns) < size(lvm('node1').vgs.vg_web.pvs)
    nudge: {ko: node1에서 pvs를 실행합니다., en: Run pvs on node1.}
    diagnosis:
      ko: vg_web에 로컬 디스크가 있으므로, 데이터와 web_group까지 삭제하고 공유 디스크에 다시 만듭니다.
      en: vg_web has a local disk, so delete it, with its data and web_group, and use a shared one.
    command:
      machine: node1
      type: >-
        pcs resource delete web_group; vgremove -f vg_web
  - goal: service
    when: >-
      'vg_web' in lvm('node1').vgs && [lvm('node1').vgs['vg_web'].lvs].all(lvs, size(lvs) == 1 && lvs.all(lv, !(lvs[lv].filesystem in ['', 'xfs'])))
      && size(resources('Filesystem for~web_group')) == 0
    nudge: &type-look {ko: 볼륨이 활성화된 노드에서 lsblk -f를 실행합니다., en: Run lsblk -f where the volume is active.}
    diagnosis: &type-why
      ko: 파일 시스템이 XFS가 아니며, 포맷하면 파일이 지워지므로 복사해 두었다가 복원합니다.
      en: The file system isn't XFS, and formatting erases it, so copy its files away and back.
    command:
      machine: node1
      type: |-
        vgchange -ay vg_web
        mount /dev/vg_web/* /mnt && cp -a /mnt/. /root/saved-web && umount /mnt && mkfs.xfs -f /dev/vg_web/* &&
        mount /dev/vg_web/* /mnt && cp -a /root/saved-web/. /mnt && umount /mnt
  - goal: service
    when: >-
      'vg_web' in lvm('node1').vgs && [lvm('node1').vgs['vg_web'].lvs].all(lvs, size(lvs) == 1 && lvs.all(lv, !(lvs[lv].filesystem in ['', 'xfs'])))
      && size(resources('Filesystem for~web_group')) > 0 && runs('LVM-activate for~web_group') != ''
    nudge: *type-look
    diagnosis: *type-why
    command:
      machine: runs(LVM-activate for~web_group)
      type: |-
        pcs resource disable resource(Filesystem for~web_group) --wait=120 &&
        mount /dev/vg_web/* /mnt && cp -a /mnt/. /root/saved-web && umount /mnt && mkfs.xfs -f /dev/vg_web/* &&
        mount /dev/vg_web/* /mnt && cp -a /root/saved-web/. /mnt && umount /mnt &&
        pcs resource update resource(Filesystem for~web_group) fstype=xfs
        pcs resource enable resource(Filesystem for~web_group) --wait=120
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
      cib('node1', "//rsc_colocation[@rsc='web_group' and @with-rsc='ha_httpd' or @rsc='ha_httpd' and @with-rsc='web_group'][@score!='-INFINITY']")
      && !apart('web_group', 'ha_httpd')
    nudge: &constraints {ko: pcs constraint를 확인합니다., en: Check pcs constraint.}
    diagnosis:
      ko: 두 그룹의 코로케이션 점수가 -INFINITY가 아니므로, 삭제한 뒤 다시 추가합니다.
      en: The groups have a colocation whose score isn't -INFINITY, so delete it before you add the right one.
    command:
      machine: node1
      type: |-
        pcs constraint colocation delete web_group ha_httpd
        pcs constraint colocation add web_group with ha_httpd score=-INFINITY
  - goal: service
    when: >-
      !apart('web_group', 'ha_httpd')
    nudge: *constraints
    diagnosis:
      ko: 두 그룹을 항상 다른 노드에 두려면 점수가 -INFINITY인 코로케이션이 필요합니다.
      en: Only a colocation with -INFINITY keeps the two groups on different nodes wherever they move.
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
      ko: web_group은 볼륨, 파일 시스템, 가상 IP, 서버 순서로 시작해야 합니다.
      en: web_group must start in the order volume, file system, virtual IP, server.
    command:
      machine: node1
      type: |-
        pcs resource group add web_group resource(LVM-activate for~web_group)
        pcs resource group add web_group resource(Filesystem for~web_group) resource(ocf ip=192.168.90.254) web_srv --after resource(LVM-activate for~web_group)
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
      ko: 공유 볼륨의 index.html에 "Hello ApACHE"가 없으며, 마운트하기 전에 쓴 파일은 가려집니다.
      en: index.html on the volume lacks "Hello ApACHE", and a mount hides files written before it.
    command: {machine: runs(Filesystem for~web_group), type: echo "Hello ApACHE" > /var/www/html/index.html}

  - goal: service
    when: >-
      runs('Filesystem for~web_group') != ''
      && label(runs('Filesystem for~web_group'), '/var/www/html/index.html') == 'unlabeled_t'
    nudge:
      ko: web_group을 실행하는 노드에서 ls -Z /var/www/html을 실행합니다.
      en: Run ls -Z /var/www/html on the node that runs web_group.
    diagnosis: {ko: 페이지에 SELinux 레이블이 없어 Apache가 읽을 수 없습니다., en: "The page has no SELinux label, so Apache may not read it."}
    command: {machine: runs(Filesystem for~web_group), type: restorecon -R /var/www/html}
  - goal: existing
    nudge:
      ko: web_group을 만드는 동안 ha_httpd가 중지되거나 옮겨진 적이 있습니까?
      en: Has ha_httpd stopped or moved while you built web_group?
    diagnosis:
      ko: 새 그룹이 기존 그룹을 피해야 하며, 중단이 있었다면 그 전으로 되돌립니다.
      en: The new group must avoid the old one, and only going back undoes a break.
    command: {machine: node1, type: pcs status; pcs constraint}
  - goal: fencing
    when: same(option('stonith-enabled'), 'false') && size(resources('stonith')) > 0
    nudge: {ko: pcs property 출력을 확인합니다., en: Check pcs property.}
    diagnosis:
      ko: stonith-enabled가 false이면 클러스터는 응답 없는 노드를 펜싱하지 않고 죽었다고 가정합니다.
      en: While stonith-enabled is false, the cluster takes a silent node for dead without fencing it.
    command: {machine: node1, type: pcs property set stonith-enabled=true}
  - goal: fencing
    when: machines.node1.cluster.dc != '' && size(resources('stonith')) == 0
    nudge: {ko: pcs stonith config 출력을 확인합니다., en: Check pcs stonith config.}
    diagnosis:
      ko: 펜스 장치가 없으므로 장애가 난 노드의 리소스를 복구할 수 없습니다.
      en: There is no fence device, so nothing can be recovered from a failed node.
    command:
      machine: node1
      type: pcs stonith create kvm fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map='node1.example.com:node1;node2.example.com:node2;node3.example.com:node3'
  - goal: fencing
    nudge: {ko: 어느 장치가 어느 노드를 펜싱합니까?, en: Which device fences which node?}
    diagnosis:
      ko: 노드마다 활성화된 장치가 있어야 하고, 그 장치의 주소와 계정, 노드 이름이 맞아야 합니다.
      en: Every node needs an enabled device with the right address, login and node name.
    command: {machine: node1, type: pcs stonith config}
  - goal: selinux
    each: [node1, node2, node3]
    when: >-
      machines.$node.running && (file('$node', '/sys/fs/selinux/enforce').startsWith('0')
      || file('$node', '/etc/selinux/config').matches('(?m)^SELINUX=(permissive|disabled)'))
    nudge: {ko: $node에서 getenforce와 /etc/selinux/config를 확인합니다., en: Check getenforce and /etc/selinux/config on $node.}
    diagnosis: {ko: "SELinux는 지금도, 재부팅한 뒤에도 enforcing 모드여야 합니다.", en: SELinux must be enforcing both now and after a reboot.}
    command:
      machine: $node
      type: |-
        sed -i 's/^SELINUX=.*/SELINUX=enforcing/' /etc/selinux/config
        setenforce 1
  - goal: [apart, power, reboot, weaknesses]
    when: cib('node1', "//rsc_location[@rsc='web_group' and @node!='node4.example.com'][@node][starts-with(@score, '-')]")
    nudge: {ko: pcs constraint location --full 출력을 확인합니다., en: Check pcs constraint location --full.}
    diagnosis:
      ko: 음수 위치 점수가 있는 노드는 서비스를 넘겨받지 못할 수 있습니다.
      en: A negative location score can keep a node from taking the service over.
    command:
      machine: node1
      type: pcs constraint delete fact(cibValue('node1', "//rsc_location[@rsc='web_group' and @node!='node4.example.com'][@node][starts-with(@score, '-')]", 'id'))
  - goal: [power, weaknesses]
    when: >-
      resources('web_group').exists(r, !r.operations.exists(op, op.name == 'monitor' && seconds(op.interval) > 0
      && seconds(op.interval) <= 60 && op.all(key, key != 'enabled' || op[key] != 'false')))
    nudge: {ko: pcs resource config에서 monitor 작업을 확인합니다., en: Check the monitor operations in pcs resource config.}
    diagnosis:
      ko: 장애는 monitor가 발견하는데, 1분 이내 간격으로 실행되는 monitor가 없는 리소스가 있습니다.
      en: Only a monitor finds a failure, and a resource has none that runs at least once a minute.
    command:
      machine: node1
      type: pcs resource update fact(resources('web_group').filter(r, !r.operations.exists(op, op.name == 'monitor' && seconds(op.interval) > 0 && seconds(op.interval) <= 60 && op.all(key, key != 'enabled' || op[key] != 'false')))[0].id) op monitor interval=10s
  - goal: [power, reboot, weaknesses]
    each: [node1, node2, node3]
    when: file('$node', '/etc/fstab').matches(r'(?m)^[^#\n]*\s/var/www/html\s')
    nudge: {ko: $node의 /etc/fstab을 읽어 봅니다., en: Read /etc/fstab on $node.}
    diagnosis: {ko: 클러스터만 마운트해야 하는 볼륨이 fstab에 있습니다., en: fstab lists a volume that only the cluster may mount.}
    command: {machine: $node, type: sed -i '\|\s/var/www/html\s|d' /etc/fstab}
  - goal: [power, reboot, weaknesses]
    each: [node1, node2, node3]
    when: machines.$node.cluster.configured && !machines.$node.units.pacemaker.enabled
    nudge: {ko: $node에서 pcs status의 Daemon Status를 확인합니다., en: Check Daemon Status in pcs status on $node.}
    diagnosis: {ko: $node에서는 부팅할 때 클러스터가 시작되지 않습니다., en: The cluster doesn't start at boot on $node.}
    command: {machine: $node, type: pcs cluster enable}
  - goal: apart
    nudge: {ko: 노드가 하나만 남으면 어느 그룹이 그 노드를 차지합니까?, en: Which group gets the last node?}
    diagnosis:
      ko: 두 그룹 모두 node2에서 실행될 수 있어야 하고, 코로케이션은 그룹 전체에 걸어야 합니다.
      en: Both groups must be allowed on node2, and the colocation must be between the whole groups.
    command: {machine: node1, type: pcs constraint --full}
  - goal: power
    nudge: {ko: 다른 노드가 넘겨받으려면 무엇이 필요합니까?, en: What does another node need in order to take over?}
    diagnosis:
      ko: 리소스가 지정한 설정 파일과 상태 페이지가 모든 노드에 있어야 합니다.
      en: Every node needs the configuration file and the status page that the resource names.
    command: {machine: node1, type: pcs resource config web_group}
  - goal: reboot
    nudge: {ko: node1이 부팅할 때 무엇이 스스로 시작됩니까?, en: What starts by itself when node1 boots?}
    diagnosis:
      ko: 클러스터와 iSCSI 로그인은 시작되어야 하지만, httpd와 마운트는 그러면 안 됩니다.
      en: The cluster and the iSCSI login must, but neither httpd nor the mount may.
    command: {machine: node1, type: systemctl is-enabled pacemaker iscsi httpd; cat /etc/fstab}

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
