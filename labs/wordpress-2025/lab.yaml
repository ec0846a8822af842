# The exercise on page 356 of the 2025 edition.
id: wordpress-2025
title:
  ko: "종합 실습: 웹과 데이터베이스 분리"
  en: "Final exercise: separate web and database services"
duration: 60
subject: cluster
difficulty: advanced
tools: course
world: after-san-2025
machines: [node1, node2, node3, node4, host]
tolerated:
  # The slides let students switch these off.
  - firewall-off
  - {weakness: selinux-not-enforcing, untilReboot: true}
  # The exercise doesn't mention autoactivation.
  - volume-autoactivation
  # Fencing is optional, and the slides' fence_scsi doesn't restart a node.
  - fencing-disabled
  - stays-off

goals:
  - id: cluster
    text:
      ko: 클러스터 wordpress-srv에서 노드 세 대 이상이 온라인입니다.
      en: At least three nodes are online in the cluster wordpress-srv.
    settling: '!idle'
    checks:
      - each: &nodes [node1, node2, node3]
        holds: machines.$node.cluster.name == 'wordpress-srv' && size(machines.$node.cluster.online) >= 3
        otherwise:
          ko: $node에서 노드 세 대가 온라인인 클러스터 wordpress-srv가 보이지 않습니다.
          en: $node doesn't see a cluster wordpress-srv with three online nodes.

  - id: fencing
    text:
      ko: 모든 노드를 펜싱할 수 있고 쿼럼을 무시하지 않습니다.
      en: Every node can be fenced, and quorum is not ignored.
    settling: '!idle'
    level: extended
    checks:
      - running: stonith
      - reviewed: [quorum-ignored]
      - fenceable: all

  - id: operator
    text:
      ko: node1의 operator 계정으로 클러스터를 관리할 수 있습니다.
      en: The account operator can manage the cluster on node1.
    checks:
      - probe: {machine: node1, user: operator, run: /usr/sbin/crm_attribute --name maintenance-mode --update true}
        otherwise:
          ko: operator가 node1에서 클러스터 설정을 바꿀 수 없습니다.
          en: operator can't change the cluster's configuration on node1.

  - id: alert
    text:
      ko: 알림 pcs-alert가 /var/lib/pacemaker/pcs-alert.log에 기록하도록 설정되어 있습니다.
      en: The alert pcs-alert is set to write to /var/lib/pacemaker/pcs-alert.log.
    checks:
      - holds: cib('node1', "//alert[@id='pcs-alert']/recipient[@value='/var/lib/pacemaker/pcs-alert.log']")
        otherwise:
          ko: 그 파일이 수신자인 알림 pcs-alert가 없습니다.
          en: There is no alert pcs-alert with that file as its recipient.
      - each: *nodes
        holds: file('$node', cibValue('node1', "//alert[@id='pcs-alert']", 'path')) != ''
        otherwise:
          ko: $node에 알림 스크립트가 없습니다.
          en: $node lacks the alert's script.

  - id: database
    text:
      ko: MariaDB가 wp-lv-db의 데이터로 192.168.90.250에서 동작합니다.
      en: MariaDB runs at 192.168.90.250, with its data on wp-lv-db.
    settling: '!idle'
    checks:
      - running: &data Filesystem directory=/var/lib/mysql
      - holds: file(runs('Filesystem directory=/var/lib/mysql'), '/proc/mounts').matches('wp-+vg-+db[-/]wp-+lv-+db /var/lib/mysql ')
        otherwise:
          ko: /var/lib/mysql에 마운트된 장치가 wp-vg-db의 wp-lv-db가 아닙니다.
          en: The device on /var/lib/mysql is not wp-lv-db of wp-vg-db.
      - startsBefore: [LVM-activate vgname=wp-vg-db, *data, 'systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql']
      - servedAt: {address: '192.168.90.250:3306', from: host}

  - id: web
    text:
      ko: 웹 서버가 wp-lv-www의 페이지를 192.168.90.210에서 제공합니다.
      en: The web server serves the pages of wp-lv-www at 192.168.90.210.
    settling: '!idle'
    checks:
      - running: &pages Filesystem directory=/var/www/html
      - holds: file(runs('Filesystem directory=/var/www/html'), '/proc/mounts').matches('wp-+vg-+www[-/]wp-+lv-+www /var/www/html ')
        otherwise:
          ko: /var/www/html에 마운트된 장치가 wp-vg-www의 wp-lv-www가 아닙니다.
          en: The device on /var/www/html is not wp-lv-www of wp-vg-www.
      - startsBefore: [LVM-activate vgname=wp-vg-www, *pages, 'heartbeat:apache|systemd:httpd|service:httpd|httpd.service']
      - servedAt: {address: 'http://192.168.90.210/', from: host}
      - holds: >-
          httpd(runs('Filesystem directory=/var/www/html'), parameter('heartbeat:apache', 'configfile'))
          .documentRoots.exists(root, inside(root, '/var/www/html'))
        otherwise:
          ko: Apache의 문서 루트가 볼륨에 있지 않습니다.
          en: Apache's document root is not on the volume.

  - id: review
    text:
      ko: 클러스터의 설정에서 약점이 발견되지 않습니다.
      en: No weakness is found in the cluster's configuration.
    settling: '!idle'
    level: extended
    checks:
      - running: IPaddr2
      - reviewed: all

hints:
  - goal: cluster
    when: "['node1', 'node2', 'node3'].all(n, !machines[n].cluster.configured)"
    nudge: {ko: pcs는 인증을 마친 노드로만 클러스터를 만들 수 있습니다., en: pcs can make a cluster only of nodes that it has authenticated.}
    diagnosis: {ko: 'node1, node2, node3에 아직 클러스터가 없습니다.', en: 'node1, node2 and node3 have no cluster yet.'}
    command:
      machine: node1
      type: >-
        pcs host auth -u hacluster -p centos node{1,2,3}.example.com &&
        pcs cluster setup wordpress-srv node{1,2,3}.example.com --enable --start --wait=90
  - goal: cluster
    each: [node1, node2, node3]
    when: machines.$node.cluster.configured && machines.$node.cluster.name != 'wordpress-srv'
    nudge: &node-status {ko: $node에서 pcs status 출력을 확인합니다., en: Check pcs status on $node.}
    diagnosis:
      ko: 클러스터의 이름이 다릅니다. 다시 만들려면 삭제해야 하며, 리소스 설정도 함께 사라집니다.
      en: The cluster isn't called wordpress-srv. Destroying it, to start again, deletes its resources too.
    command: {machine: $node, type: pcs cluster destroy --all}
  - goal: cluster
    each: [node2, node3]
    when: machines.node1.cluster.running && !machines.$node.cluster.configured
    nudge: {ko: pcs status nodes 출력을 확인합니다., en: Check pcs status nodes.}
    diagnosis: {ko: $node 노드는 클러스터의 멤버가 아닙니다., en: $node is not a member of the cluster.}
    command:
      machine: node1
      type: pcs host auth -u hacluster -p centos $node.example.com && pcs cluster node add $node.example.com --enable --start --wait=90
  - goal: cluster
    each: [node1, node2, node3]
    when: machines.$node.running && machines.$node.cluster.configured && !machines.$node.units.pacemaker.active
    nudge: *node-status
    diagnosis: {ko: $node에서 클러스터가 실행되고 있지 않습니다., en: The cluster isn't running on $node.}
    command: {machine: $node, type: pcs cluster start --wait=90}
  - goal: cluster
    nudge: &status {ko: pcs status 출력을 확인합니다., en: Check pcs status.}
    diagnosis:
      ko: node1, node2, node3이 모두 wordpress-srv에서 온라인이어야 합니다.
      en: node1, node2 and node3 must all be online in wordpress-srv.
    command: {machine: node1, type: systemctl list-units corosync.service pacemaker.service}

  - goal: fencing
    each: [node1, node2, node3]
    when: >-
      machines.$node.cluster.configured && resources('stonith').all(r, r.agent == 'stonith:fence_virsh')
      && !('fence-agents-virsh' in machines.$node.packages)
    nudge: &software {ko: 소프트웨어는 노드마다 직접 설치해야 합니다., en: Each node needs its own copy of the software.}
    diagnosis: {ko: $node에 fence-agents-virsh 패키지가 없습니다., en: fence-agents-virsh is not installed on $node.}
    command: {machine: $node, type: dnf -y --enablerepo=highavailability install fence-agents-virsh}
  - goal: fencing
    when: machines.node1.cluster.running && size(resources('stonith')) == 0
    nudge: &stonith {ko: pcs stonith config 출력을 확인합니다., en: Check pcs stonith config.}
    diagnosis: {ko: 펜스 장치가 없습니다., en: There is no fence device.}
    command:
      machine: node1
      type: >-
        pcs stonith create kvm fence_virsh ip=192.168.122.1 username=root password=centos
        pcmk_host_map='node1.example.com:node1;node2.example.com:node2;node3.example.com:node3'
  - goal: fencing
    when: resources('fence_virsh').exists(r, 'password' in r.parameters && r.parameters.password != 'centos')
    nudge: *stonith
    diagnosis: {ko: 펜스 장치의 암호가 하이퍼바이저의 root 암호와 다릅니다., en: A fence device's password isn't root's on the hypervisor.}
    command:
      machine: node1
      type: >-
        pcs stonith update fact(resources('fence_virsh').filter(r, r.parameters.password != 'centos')[0].id) password=centos;
        pcs stonith cleanup
  - goal: fencing
    when: >-
      size(resources('stonith')) == 1 && size(resources('fence_virsh')) > 0
      && !['node1', 'node2', 'node3'].all(n, fenceDevices(n).exists(device, device.plug == n))
    nudge: *stonith
    diagnosis:
      ko: 펜스 장치가 모든 노드 이름을 가상 머신 이름에 대응시키지는 않습니다.
      en: The device doesn't map every node's name to its virtual machine.
    command:
      machine: node1
      type: pcs stonith update resource(fence_virsh) pcmk_host_map='node1.example.com:node1;node2.example.com:node2;node3.example.com:node3'
  - goal: fencing
    when: size(resources('stonith')) > 0 && same(option('stonith-enabled'), 'false')
    nudge: &property {ko: pcs property 출력을 확인합니다., en: Check pcs property.}
    diagnosis: {ko: '펜싱이 꺼져 있어, 응답 없는 노드가 계속 데이터를 쓸 수 있습니다.', en: 'Fencing is off, so a silent node could go on writing.'}
    command: {machine: node1, type: pcs property set stonith-enabled=true}
  - goal: fencing
    when: option('no-quorum-policy') == 'ignore'
    nudge: *property
    diagnosis:
      ko: 쿼럼을 무시하므로, 갈라진 클러스터의 양쪽이 모두 서비스를 실행할 수 있습니다.
      en: Quorum is ignored, so both halves of a split cluster could run the services.
    command: {machine: node1, type: pcs property set no-quorum-policy=stop}
  - goal: fencing
    nudge: *stonith
    diagnosis: {ko: 노드마다 그 노드의 전원을 끌 수 있는 펜스 장치가 있어야 합니다., en: Every node needs a fence device that can power it off.}
    command: {machine: node1, type: pcs status --full}

  - goal: operator
    when: "!inGroup('node1', 'operator', 'haclient')"
    nudge: &id {ko: node1에서 id operator 출력을 확인합니다., en: Check id operator on node1.}
    diagnosis:
      ko: operator가 클러스터를 관리할 수 있는 haclient 그룹에 속해 있지 않습니다.
      en: operator is not in haclient, the group that may manage the cluster.
    command: {machine: node1, type: usermod -aG haclient operator}
  - goal: operator
    when: same(option('enable-acl'), 'true') && !cib('node1', "//acl_target[@id='operator']")
    nudge: {ko: pcs acl 출력을 확인합니다., en: Check pcs acl.}
    diagnosis: {ko: ACL이 켜져 있는데 operator에게 역할이 없습니다., en: 'ACLs are on, and operator has no role.'}
    command:
      machine: node1
      type: pcs acl role create configure read xpath /cib write xpath /cib/configuration; pcs acl user create operator configure
  - goal: operator
    nudge: *id
    diagnosis:
      ko: 실행 중인 클러스터와 haclient 그룹이 필요하고, ACL이 켜져 있으면 쓰기 역할도 필요합니다.
      en: The account needs a running cluster, the group haclient and, with ACLs, a role that may write.
    command: {machine: node1, type: id operator}

  - goal: alert
    when: machines.node1.cluster.running && !cib('node1', "//alert[@id='pcs-alert']")
    nudge: &alerts {ko: pcs alert 출력을 확인합니다., en: Check pcs alert.}
    diagnosis: {ko: id가 pcs-alert인 알림이 없습니다., en: There is no alert with the id pcs-alert.}
    command: {machine: node1, type: pcs alert create id=pcs-alert path=/var/lib/pacemaker/alert_file.sh}
  - goal: alert
    when: cib('node1', "//alert[@id='pcs-alert'][not(recipient/@value='/var/lib/pacemaker/pcs-alert.log')]")
    nudge: *alerts
    diagnosis: {ko: 그 로그 파일이 pcs-alert의 수신자가 아닙니다., en: The log file isn't a recipient of pcs-alert.}
    command: {machine: node1, type: pcs alert recipient add pcs-alert value=/var/lib/pacemaker/pcs-alert.log}
  - goal: [alert, web-failover]
    each: [node1, node2, node3]
    when: cib('node1', "//alert[@id='pcs-alert']") && file('$node', cibValue('node1', "//alert[@id='pcs-alert']", 'path')) == ''
    nudge:
      ko: 클러스터는 알림의 설정만 배포하고 스크립트는 복사하지 않습니다.
      en: The cluster distributes an alert's configuration, but not its script.
    diagnosis: {ko: $node에서 알림의 경로에 스크립트가 없습니다., en: $node has no script at the alert's path.}
    command:
      machine: $node
      type: install -D -m 755 /usr/share/pacemaker/alerts/alert_file.sh.sample fact(cibValue('node1', "//alert[@id='pcs-alert']", 'path'))
  - goal: web-failover
    each: [node1, node2, node3]
    when: >-
      cibValue('node1', "//alert[@id='pcs-alert']", 'path') == '/var/lib/pacemaker/alert_file.sh'
      && !('alert_file.sh' in machines.$node.alerts.agents)
    nudge: {ko: $node에서 ls -l /var/lib/pacemaker 출력을 확인합니다., en: Check ls -l /var/lib/pacemaker on $node.}
    diagnosis: {ko: $node의 알림 스크립트에 실행 권한이 없습니다., en: The alert's script isn't executable on $node.}
    command: {machine: $node, type: chmod 755 /var/lib/pacemaker/alert_file.sh}
  - goal: alert
    nudge: *alerts
    diagnosis: {ko: '알림에는 수신자와, 모든 노드에 있는 스크립트가 필요합니다.', en: 'An alert needs a recipient, and its script on every node.'}
    command: {machine: node1, type: ls -l /var/lib/pacemaker}

  - goal: [database, web, database-failover, web-failover, review, weaknesses]
    each: [node1, node2, node3]
    when: lvm('$node').systemId == ''
    nudge: {ko: $node에서 lvm systemid 출력을 확인합니다., en: Check lvm systemid on $node.}
    diagnosis:
      ko: $node에 시스템 ID가 없어 볼륨 그룹을 넘겨받을 수 없습니다.
      en: $node has no system ID, so it can't take a volume group over.
    command: {machine: $node, type: sed -i 's/^.*system_id_source = .*/system_id_source = "uname"/' /etc/lvm/lvm.conf}
  - goal: [database, database-failover, review, weaknesses]
    each: [node1, node2, node3]
    when: "!('mariadb-server' in machines.$node.packages)"
    nudge: *software
    diagnosis: {ko: $node에 mariadb-server 패키지가 없습니다., en: mariadb-server is not installed on $node.}
    command: {machine: $node, type: dnf -y install mariadb-server}
  - goal: [database, database-failover, review, weaknesses]
    each: [node1, node2, node3]
    when: machines.$node.running && !allows('$node', '192.168.90.1', 3306)
    nudge: &firewall
      ko: $node에서 firewall-cmd --list-all을 --permanent가 있을 때와 없을 때 비교합니다.
      en: On $node, compare firewall-cmd --list-all with and without --permanent.
    diagnosis:
      ko: $node의 방화벽이 지금 또는 재부팅 뒤에 3306 포트를 막습니다.
      en: The firewall of $node blocks port 3306, now or after a reboot.
    command: {machine: $node, type: firewall-cmd --permanent --add-service=mysql; firewall-cmd --reload}
  - goal: database
    each: [node1, node2, node3]
    when: >-
      machines.$node.units.mariadb.active && machines.$node.cluster.running
      && !resources('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql').exists(r, !r.agent.startsWith('ocf:'))
    nudge: &only-cluster {ko: 클러스터의 서비스는 클러스터만 시작해야 합니다., en: Only the cluster may start its services.}
    diagnosis: {ko: $node에서 mariadb 서비스가 클러스터 밖에서 실행 중입니다., en: mariadb runs on $node outside the cluster.}
    command: {machine: $node, type: systemctl disable --now mariadb}
  - goal: database
    when: "['node1', 'node2', 'node3'].all(n, !('wp-vg-db' in lvm(n).vgs)) && size(lvm('node1').unused) > 0"
    nudge: &lvs {ko: 'vgs, lvs 출력을 확인합니다.', en: Check vgs and lvs.}
    diagnosis: {ko: 볼륨 그룹 wp-vg-db가 아직 없습니다., en: There is no volume group wp-vg-db yet.}
    command: {machine: node1, type: "vgcreate --setautoactivation n wp-vg-db fact(lvm('node1').unused[0])"}
  - goal: [database, database-failover, review, weaknesses]
    each: [node1, node2, node3]
    when: "!('wp-vg-db' in lvm('$node').vgs) && ['node1', 'node2', 'node3'].exists(n, 'wp-vg-db' in lvm(n).vgs)"
    nudge: &pvs {ko: $node에서 pvs --foreign 출력을 확인합니다., en: Check pvs --foreign on $node.}
    diagnosis:
      ko: $node에서 wp-vg-db 볼륨 그룹이 보이지 않습니다. LVM은 그 노드의 devices 파일에 있는 디스크만 사용합니다.
      en: "$node doesn't see wp-vg-db: LVM uses only the disks in that node's devices file."
    command:
      machine: $node
      type: >-
        partprobe; lvmdevices --adddev fact(['node1', 'node2', 'node3'].filter(n, 'wp-vg-db' in lvm(n).vgs).map(n,
        lvm(n).vgs['wp-vg-db'].pvs[0])[0])
  - goal: [database, database-failover, review, weaknesses]
    when: "'wp-vg-db' in lvm('node1').vgs && lvm('node1').vgs['wp-vg-db'].systemId == '' && lvm('node1').systemId != ''"
    nudge: &system-id {ko: vgs -o+systemid 출력을 확인합니다., en: Check vgs -o+systemid.}
    diagnosis: {ko: wp-vg-db에 소유자를 나타내는 시스템 ID가 없습니다., en: wp-vg-db has no system ID to name its owner.}
    command: {machine: node1, type: vgchange -y --systemid $(uname -n) wp-vg-db}
  - goal: database
    each: [node1, node2, node3]
    when: >-
      'wp-vg-db' in lvm('$node').vgs && lvm('$node').vgs['wp-vg-db'].systemId in ['', lvm('$node').systemId]
      && size(lvm('$node').vgs['wp-vg-db'].lvs) == 0
    nudge: *lvs
    diagnosis: {ko: wp-vg-db에 논리 볼륨이 없습니다., en: wp-vg-db has no logical volume.}
    command: {machine: $node, type: lvcreate -l 100%FREE -n wp-lv-db wp-vg-db}
  - goal: database
    each: [node1, node2, node3]
    when: >-
      'wp-vg-db' in lvm('$node').vgs && lvm('$node').vgs['wp-vg-db'].systemId in ['', lvm('$node').systemId]
      && !('wp-lv-db' in lvm('$node').vgs['wp-vg-db'].lvs)
    nudge: *lvs
    diagnosis: {ko: 이름이 wp-lv-db인 논리 볼륨이 없습니다., en: No logical volume is called wp-lv-db.}
    command: {machine: $node, type: "lvrename wp-vg-db fact(lvm('$node').vgs['wp-vg-db'].lvs.map(lv, lv)[0]) wp-lv-db"}
  - goal: database
    each: [node1, node2, node3]
    when: >-
      'wp-vg-db' in lvm('$node').vgs && lvm('$node').vgs['wp-vg-db'].systemId in ['', lvm('$node').systemId]
      && 'wp-lv-db' in lvm('$node').vgs['wp-vg-db'].lvs && lvm('$node').vgs['wp-vg-db'].lvs['wp-lv-db'].filesystem == ''
    nudge: &lsblk {ko: 볼륨이 활성화된 노드에서 lsblk -f를 실행합니다., en: Run lsblk -f where the volume is active.}
    diagnosis: {ko: 볼륨에 아직 파일 시스템이 없습니다., en: The volume has no file system yet.}
    command: {machine: $node, type: vgchange -ay wp-vg-db; mkfs.xfs /dev/wp-vg-db/wp-lv-db}
  - goal: database
    when: >-
      'wp-vg-db' in lvm('node1').vgs && 'wp-lv-db' in lvm('node1').vgs['wp-vg-db'].lvs
      && lvm('node1').vgs['wp-vg-db'].lvs['wp-lv-db'].filesystem != '' && size(resources('LVM-activate vgname=wp-vg-db')) == 0
      && resources('LVM-activate').exists(r, !(r.parameters.vgname in lvm('node1').vgs))
    nudge: &config {ko: pcs resource config 출력을 확인합니다., en: Check pcs resource config.}
    diagnosis:
      ko: LVM-activate 리소스의 vgname에 해당하는 볼륨 그룹이 보이지 않습니다.
      en: An LVM-activate resource names a volume group that node1 doesn't see.
    command:
      machine: node1
      type: >-
        pcs resource update fact(resources('LVM-activate').filter(r,
        lvm('node1').vgs.all(vg, vg != r.parameters.vgname))[0].id) vgname=wp-vg-db; pcs resource cleanup
  - goal: database
    when: >-
      'wp-vg-db' in lvm('node1').vgs && 'wp-lv-db' in lvm('node1').vgs['wp-vg-db'].lvs
      && lvm('node1').vgs['wp-vg-db'].lvs['wp-lv-db'].filesystem != '' && size(resources('LVM-activate vgname=wp-vg-db')) == 0
    nudge: *status
    diagnosis: {ko: wp-vg-db 볼륨 그룹을 넘겨받아 활성화하는 리소스가 없습니다., en: No resource takes wp-vg-db over and activates it.}
    command: {machine: node1, type: pcs resource create db_lvm LVM-activate vgname=wp-vg-db vg_access_mode=system_id --group db_group}
  - goal: database
    when: resources('LVM-activate vgname=wp-vg-db').exists(r, r.parameters.vg_access_mode != 'system_id')
    nudge: *config
    diagnosis:
      ko: 한 번에 한 노드가 소유하는 볼륨 그룹에는 vg_access_mode=system_id가 필요합니다.
      en: A volume group that one node owns at a time needs vg_access_mode=system_id.
    command: {machine: node1, type: pcs resource update resource(LVM-activate vgname=wp-vg-db) vg_access_mode=system_id; pcs resource cleanup}
  - goal: database
    when: >-
      size(resources('Filesystem directory=/var/lib/mysql')) == 0
      && size(resources('Filesystem').filter(r, r.parameters.device.matches('wp-+lv-+db$'))) > 0
    nudge: *config
    diagnosis: {ko: 볼륨의 마운트 지점이 /var/lib/mysql 디렉터리가 아닙니다., en: The volume's mount point isn't /var/lib/mysql.}
    command:
      machine: node1
      type: pcs resource update fact(resources('Filesystem').filter(r, r.parameters.device.matches('wp-+lv-+db$'))[0].id) directory=/var/lib/mysql
  - goal: database
    when: >-
      'wp-vg-db' in lvm('node1').vgs && 'wp-lv-db' in lvm('node1').vgs['wp-vg-db'].lvs
      && lvm('node1').vgs['wp-vg-db'].lvs['wp-lv-db'].filesystem != '' && size(resources('LVM-activate vgname=wp-vg-db')) > 0
      && size(resources('Filesystem directory=/var/lib/mysql')) == 0
    nudge: *status
    diagnosis: {ko: 볼륨을 마운트하는 리소스가 없습니다., en: No resource mounts the volume.}
    command:
      machine: node1
      type: >-
        pcs resource create db_fs Filesystem device=/dev/wp-vg-db/wp-lv-db directory=/var/lib/mysql fstype=fact(lvm('node1').vgs['wp-vg-db'].lvs['wp-lv-db'].filesystem)
        --group fact((resource('LVM-activate vgname=wp-vg-db').parents + ['db_group'])[0])
  - goal: database
    when: >-
      resources('LVM-activate vgname=wp-vg-db').exists(r, size(r.parents) == 0) && size(resources('Filesystem directory=/var/lib/mysql')) > 0
      && !(waitsFor('Filesystem directory=/var/lib/mysql', 'LVM-activate vgname=wp-vg-db')
      && follows('Filesystem directory=/var/lib/mysql', 'LVM-activate vgname=wp-vg-db'))
    nudge: &groups {ko: 그룹은 멤버를 한 노드에서 나열된 순서대로 시작합니다., en: 'A group starts its members on one node, in their order.'}
    diagnosis: {ko: LVM-activate 리소스가 그룹에 속해 있지 않습니다., en: The LVM-activate resource is in no group.}
    command: {machine: node1, type: pcs resource group add db_group resource(LVM-activate vgname=wp-vg-db)}
  - goal: database
    when: >-
      resources('LVM-activate vgname=wp-vg-db').exists(r, size(r.parents) > 0) && size(resources('Filesystem directory=/var/lib/mysql')) > 0
      && !(waitsFor('Filesystem directory=/var/lib/mysql', 'LVM-activate vgname=wp-vg-db')
      && follows('Filesystem directory=/var/lib/mysql', 'LVM-activate vgname=wp-vg-db'))
    nudge: *groups
    diagnosis:
      ko: 마운트가 활성화 뒤에 같은 노드에서 시작한다는 보장이 없습니다.
      en: The mount isn't bound to start after the activation, on the same node.
    command:
      machine: node1
      type: >-
        pcs resource group add fact(resource('LVM-activate vgname=wp-vg-db').parents[0]) resource(Filesystem directory=/var/lib/mysql)
        --after resource(LVM-activate vgname=wp-vg-db)
  - goal: database
    when: >-
      size(resources('Filesystem directory=/var/lib/mysql')) > 0 && 'wp-vg-db' in lvm('node1').vgs
      && 'wp-lv-db' in lvm('node1').vgs['wp-vg-db'].lvs
      && !parameter('Filesystem directory=/var/lib/mysql', 'device').matches('^(/dev/wp-vg-db/wp-lv-db$|/dev/mapper/wp--vg--db-wp--lv--db$|/dev/d(isk|m)|UUID=|LABEL=|-)')
    nudge: *config
    diagnosis: {ko: 마운트 리소스의 device가 wp-lv-db 볼륨의 경로가 아닙니다., en: The mount's device isn't the path of wp-lv-db.}
    command:
      machine: node1
      type: pcs resource update resource(Filesystem directory=/var/lib/mysql) device=/dev/wp-vg-db/wp-lv-db; pcs resource cleanup
  - goal: database
    when: >-
      size(resources('Filesystem directory=/var/lib/mysql')) > 0 && 'wp-vg-db' in lvm('node1').vgs
      && 'wp-lv-db' in lvm('node1').vgs['wp-vg-db'].lvs && lvm('node1').vgs['wp-vg-db'].lvs['wp-lv-db'].filesystem != ''
      && parameter('Filesystem directory=/var/lib/mysql', 'fstype') != lvm('node1').vgs['wp-vg-db'].lvs['wp-lv-db'].filesystem
    nudge: *lsblk
    diagnosis:
      ko: fstype이 볼륨의 파일 시스템과 다릅니다. 이 값은 볼륨을 포맷하지 않습니다.
      en: fstype differs from the volume's file system. It describes the volume, and formats nothing.
    command:
      machine: node1
      type: >-
        pcs resource update resource(Filesystem directory=/var/lib/mysql) fstype=fact(lvm('node1').vgs['wp-vg-db'].lvs['wp-lv-db'].filesystem);
        pcs resource cleanup
  - goal: database
    when: >-
      enforcesLabels && runs('Filesystem directory=/var/lib/mysql') != ''
      && [label(runs('Filesystem directory=/var/lib/mysql'), '/var/lib/mysql')].exists(type, type != '' && !type.startsWith('mysqld_'))
    nudge: &labels
      ko: 볼륨이 마운트된 노드에서 ls -ldZ로 마운트 지점을 확인합니다.
      en: Run ls -ldZ on the mount point, where the volume is mounted.
    diagnosis: {ko: 볼륨에 서버가 사용할 수 있는 SELinux 레이블이 없습니다., en: The volume lacks the SELinux label that the server needs.}
    command: {machine: runs(Filesystem directory=/var/lib/mysql), type: restorecon -R /var/lib/mysql; pcs resource cleanup}
  - goal: database
    when: >-
      size(resources('Filesystem directory=/var/lib/mysql')) > 0 && size(resources('IPaddr2|IPaddr ip=192.168.90.250')) == 0
      && resources('IPaddr2|IPaddr').exists(r, size(r.parents) > 0 && r.parents == resource('Filesystem directory=/var/lib/mysql').parents
      && !(r.parameters.ip in ['192.168.90.210', '192.168.90.250']))
    nudge: *config
    diagnosis: {ko: 그룹의 가상 IP가 192.168.90.250 주소가 아닙니다., en: The group's virtual IP isn't 192.168.90.250.}
    command:
      machine: node1
      type: >-
        pcs resource update
        fact(resources('IPaddr2|IPaddr').filter(r, r.parents == resource('Filesystem directory=/var/lib/mysql').parents)[0].id) ip=192.168.90.250
  - goal: database
    when: size(resources('Filesystem directory=/var/lib/mysql')) > 0 && size(resources('IPaddr2|IPaddr ip=192.168.90.250')) == 0
    nudge: *status
    diagnosis: {ko: 192.168.90.250 주소를 관리하는 리소스가 없습니다., en: No resource manages 192.168.90.250.}
    command:
      machine: node1
      type: >-
        pcs resource create db_vip IPaddr2 ip=192.168.90.250
        --group fact((resource('Filesystem directory=/var/lib/mysql').parents + ['db_group'])[0])
  - goal: database
    when: >-
      size(resources('Filesystem directory=/var/lib/mysql')) > 0
      && size(resources('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql')) == 0
    nudge: *status
    diagnosis: {ko: 데이터베이스를 실행하는 리소스가 없습니다., en: No resource runs the database.}
    command:
      machine: node1
      type: >-
        pcs resource create db_server systemd:mariadb
        --group fact((resource('Filesystem directory=/var/lib/mysql').parents + ['db_group'])[0]) --wait
  - goal: [database, database-failover]
    when: >-
      resources('Filesystem directory=/var/lib/mysql').exists(r, size(r.parents) > 0)
      && size(resources('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql')) > 0
      && !(waitsFor('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql', 'Filesystem directory=/var/lib/mysql')
      && follows('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql', 'Filesystem directory=/var/lib/mysql'))
    nudge: *groups
    diagnosis:
      ko: 서버가 마운트 뒤에 같은 노드에서 시작한다는 보장이 없습니다.
      en: The server isn't bound to start after the mount, on the same node.
    command:
      machine: node1
      type: >-
        pcs resource group add
        fact(resource('Filesystem directory=/var/lib/mysql').parents[0]) resource(systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql)
        --after resource(Filesystem directory=/var/lib/mysql)
  - goal: [database, database-failover]
    when: >-
      resources('Filesystem directory=/var/lib/mysql').exists(r, size(r.parents) > 0)
      && size(resources('IPaddr2|IPaddr ip=192.168.90.250')) > 0
      && size(resources('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql')) > 0
      && !follows('IPaddr2|IPaddr ip=192.168.90.250', 'Filesystem directory=/var/lib/mysql')
      && !follows('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql', 'IPaddr2|IPaddr ip=192.168.90.250')
    nudge: *groups
    diagnosis: {ko: 가상 IP가 서버와 다른 노드에서 실행될 수 있습니다., en: The virtual IP can run on another node than the server.}
    command:
      machine: node1
      type: >-
        pcs resource group add fact(resource('Filesystem directory=/var/lib/mysql').parents[0]) resource(IPaddr2|IPaddr ip=192.168.90.250)
        --after resource(Filesystem directory=/var/lib/mysql)
  - goal: database
    when: >-
      runs('Filesystem directory=/var/lib/mysql') != ''
      && size(resources('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql')) > 0
      && runs('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql') == ''
      && meta('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql', 'target-role') != 'Stopped'
    nudge: {ko: 새 파일 시스템의 소유자는 root입니다., en: A new file system belongs to root.}
    diagnosis:
      ko: MariaDB가 중지되어 있습니다. 시작하려면 mysql 계정이 데이터 디렉터리를 소유해야 합니다.
      en: MariaDB is stopped. To start, it needs a data directory that belongs to mysql.
    command: {machine: runs(Filesystem directory=/var/lib/mysql), type: chown -R mysql:mysql /var/lib/mysql; pcs resource cleanup}
  - goal: [database-failover, review, weaknesses]
    each: [node1, node2, node3]
    when: machines.$node.units.mariadb.enabled
    nudge: *only-cluster
    diagnosis: {ko: $node에서는 systemd도 부팅할 때 mariadb 서비스를 시작합니다., en: 'On $node, systemd also starts mariadb at boot.'}
    command: {machine: $node, type: systemctl disable mariadb}
  - goal: [database-failover, review, weaknesses]
    each: [node1, node2, node3]
    when: file('$node', '/etc/fstab').matches(r'(?m)^[^#\n]*\s/var/lib/mysql/?\s')
    nudge: &fstab {ko: 클러스터의 볼륨은 클러스터만 마운트해야 합니다., en: Only the cluster may mount its volumes.}
    diagnosis: {ko: $node의 /etc/fstab에도 /var/lib/mysql 항목이 있습니다., en: /etc/fstab on $node also lists /var/lib/mysql.}
    command: {machine: $node, type: sed -i '\|/var/lib/mysql|d' /etc/fstab}
  - goal: database
    nudge: *status
    diagnosis:
      ko: 활성화, 마운트, 서버가 이 순서로 가상 IP와 같은 노드에서 시작해야 합니다.
      en: The activation, the mount and the server start in that order, on the node with the virtual IP.
    command: {machine: node1, type: pcs status --full}

  - goal: [web, web-failover, review, weaknesses]
    each: [node1, node2, node3]
    when: "!('httpd' in machines.$node.packages)"
    nudge: *software
    diagnosis: {ko: $node에 httpd 패키지가 없습니다., en: httpd is not installed on $node.}
    command: {machine: $node, type: dnf -y install httpd}
  - goal: [web, web-failover, review, weaknesses]
    each: [node1, node2, node3]
    when: machines.$node.running && !allows('$node', '192.168.90.1', 80)
    nudge: *firewall
    diagnosis:
      ko: $node의 방화벽이 지금 또는 재부팅 뒤에 80 포트를 막습니다.
      en: The firewall of $node blocks port 80, now or after a reboot.
    command: {machine: $node, type: firewall-cmd --permanent --add-service=http; firewall-cmd --reload}
  - goal: web
    each: [node1, node2, node3]
    when: >-
      machines.$node.units.httpd.active && machines.$node.cluster.running
      && !resources('heartbeat:apache|systemd:httpd|service:httpd|httpd.service').exists(r, !r.agent.startsWith('ocf:'))
    nudge: *only-cluster
    diagnosis: {ko: $node에서 httpd 서비스가 클러스터 밖에서 실행 중입니다., en: httpd runs on $node outside the cluster.}
    command: {machine: $node, type: systemctl disable --now httpd}
  - goal: web
    when: "['node1', 'node2', 'node3'].all(n, !('wp-vg-www' in lvm(n).vgs)) && size(lvm('node1').unused) > 0"
    nudge: *lvs
    diagnosis: {ko: 볼륨 그룹 wp-vg-www가 아직 없습니다., en: There is no volume group wp-vg-www yet.}
    command: {machine: node1, type: "vgcreate --setautoactivation n wp-vg-www fact(lvm('node1').unused[0])"}
  - goal: [web, web-failover, review, weaknesses]
    each: [node1, node2, node3]
    when: "!('wp-vg-www' in lvm('$node').vgs) && ['node1', 'node2', 'node3'].exists(n, 'wp-vg-www' in lvm(n).vgs)"
    nudge: *pvs
    diagnosis:
      ko: $node에서 wp-vg-www 볼륨 그룹이 보이지 않습니다. LVM은 그 노드의 devices 파일에 있는 디스크만 사용합니다.
      en: "$node doesn't see wp-vg-www: LVM uses only the disks in that node's devices file."
    command:
      machine: $node
      type: >-
        partprobe; lvmdevices --adddev fact(['node1', 'node2', 'node3'].filter(n, 'wp-vg-www' in lvm(n).vgs).map(n,
        lvm(n).vgs['wp-vg-www'].pvs[0])[0])
  - goal: [web, web-failover, review, weaknesses]
    when: "'wp-vg-www' in lvm('node1').vgs && lvm('node1').vgs['wp-vg-www'].systemId == '' && lvm('node1').systemId != ''"
    nudge: *system-id
    diagnosis: {ko: wp-vg-www에 소유자를 나타내는 시스템 ID가 없습니다., en: wp-vg-www has no system ID to name its owner.}
    command: {machine: node1, type: vgchange -y --systemid $(uname -n) wp-vg-www}
  - goal: web
    each: [node1, node2, node3]
    when: >-
      'wp-vg-www' in lvm('$node').vgs && lvm('$node').vgs['wp-vg-www'].systemId in ['', lvm('$node').systemId]
      && size(lvm('$node').vgs['wp-vg-www'].lvs) == 0
    nudge: *lvs
    diagnosis: {ko: wp-vg-www에 논리 볼륨이 없습니다., en: wp-vg-www has no logical volume.}
    command: {machine: $node, type: lvcreate -l 100%FREE -n wp-lv-www wp-vg-www}
  - goal: web
    each: [node1, node2, node3]
    when: >-
      'wp-vg-www' in lvm('$node').vgs && lvm('$node').vgs['wp-vg-www'].systemId in ['', lvm('$node').systemId]
      && !('wp-lv-www' in lvm('$node').vgs['wp-vg-www'].lvs)
    nudge: *lvs
    diagnosis: {ko: 이름이 wp-lv-www인 논리 볼륨이 없습니다., en: No logical volume is called wp-lv-www.}
    command: {machine: $node, type: "lvrename wp-vg-www fact(lvm('$node').vgs['wp-vg-www'].lvs.map(lv, lv)[0]) wp-lv-www"}
  - goal: web
    each: [node1, node2, node3]
    when: >-
      'wp-vg-www' in lvm('$node').vgs && lvm('$node').vgs['wp-vg-www'].systemId in ['', lvm('$node').systemId]
      && 'wp-lv-www' in lvm('$node').vgs['wp-vg-www'].lvs && lvm('$node').vgs['wp-vg-www'].lvs['wp-lv-www'].filesystem == ''
    nudge: *lsblk
    diagnosis: {ko: 볼륨에 아직 파일 시스템이 없습니다., en: The volume has no file system yet.}
    command: {machine: $node, type: vgchange -ay wp-vg-www; mkfs.xfs /dev/wp-vg-www/wp-lv-www}
  - goal: web
    when: >-
      'wp-vg-www' in lvm('node1').vgs && 'wp-lv-www' in lvm('node1').vgs['wp-vg-www'].lvs
      && lvm('node1').vgs['wp-vg-www'].lvs['wp-lv-www'].filesystem != '' && size(resources('LVM-activate vgname=wp-vg-www')) == 0
      && resources('LVM-activate').exists(r, !(r.parameters.vgname in lvm('node1').vgs))
    nudge: *config
    diagnosis:
      ko: LVM-activate 리소스의 vgname에 해당하는 볼륨 그룹이 보이지 않습니다.
      en: An LVM-activate resource names a volume group that node1 doesn't see.
    command:
      machine: node1
      type: >-
        pcs resource update fact(resources('LVM-activate').filter(r,
        lvm('node1').vgs.all(vg, vg != r.parameters.vgname))[0].id) vgname=wp-vg-www; pcs resource cleanup
  - goal: web
    when: >-
      'wp-vg-www' in lvm('node1').vgs && 'wp-lv-www' in lvm('node1').vgs['wp-vg-www'].lvs
      && lvm('node1').vgs['wp-vg-www'].lvs['wp-lv-www'].filesystem != '' && size(resources('LVM-activate vgname=wp-vg-www')) == 0
    nudge: *status
    diagnosis: {ko: wp-vg-www 볼륨 그룹을 넘겨받아 활성화하는 리소스가 없습니다., en: No resource takes wp-vg-www over and activates it.}
    command: {machine: node1, type: pcs resource create www_lvm LVM-activate vgname=wp-vg-www vg_access_mode=system_id --group www_group}
  - goal: web
    when: resources('LVM-activate vgname=wp-vg-www').exists(r, r.parameters.vg_access_mode != 'system_id')
    nudge: *config
    diagnosis:
      ko: 한 번에 한 노드가 소유하는 볼륨 그룹에는 vg_access_mode=system_id가 필요합니다.
      en: A volume group that one node owns at a time needs vg_access_mode=system_id.
    command: {machine: node1, type: pcs resource update resource(LVM-activate vgname=wp-vg-www) vg_access_mode=system_id; pcs resource cleanup}
  - goal: web
    when: >-
      size(resources('Filesystem directory=/var/www/html')) == 0
      && size(resources('Filesystem').filter(r, r.parameters.device.matches('wp-+lv-+www$'))) > 0
    nudge: *config
    diagnosis: {ko: 볼륨의 마운트 지점이 /var/www/html 디렉터리가 아닙니다., en: The volume's mount point isn't /var/www/html.}
    command:
      machine: node1
      type: pcs resource update fact(resources('Filesystem').filter(r, r.parameters.device.matches('wp-+lv-+www$'))[0].id) directory=/var/www/html
  - goal: web
    when: >-
      'wp-vg-www' in lvm('node1').vgs && 'wp-lv-www' in lvm('node1').vgs['wp-vg-www'].lvs
      && lvm('node1').vgs['wp-vg-www'].lvs['wp-lv-www'].filesystem != '' && size(resources('LVM-activate vgname=wp-vg-www')) > 0
      && size(resources('Filesystem directory=/var/www/html')) == 0
    nudge: *status
    diagnosis: {ko: 볼륨을 마운트하는 리소스가 없습니다., en: No resource mounts the volume.}
    command:
      machine: node1
      type: >-
        pcs resource create www_fs Filesystem device=/dev/wp-vg-www/wp-lv-www directory=/var/www/html fstype=fact(lvm('node1').vgs['wp-vg-www'].lvs['wp-lv-www'].filesystem)
        --group fact((resource('LVM-activate vgname=wp-vg-www').parents + ['www_group'])[0])
  - goal: web
    when: >-
      resources('LVM-activate vgname=wp-vg-www').exists(r, size(r.parents) == 0) && size(resources('Filesystem directory=/var/www/html')) > 0
      && !(waitsFor('Filesystem directory=/var/www/html', 'LVM-activate vgname=wp-vg-www')
      && follows('Filesystem directory=/var/www/html', 'LVM-activate vgname=wp-vg-www'))
    nudge: *groups
    diagnosis: {ko: LVM-activate 리소스가 그룹에 속해 있지 않습니다., en: The LVM-activate resource is in no group.}
    command: {machine: node1, type: pcs resource group add www_group resource(LVM-activate vgname=wp-vg-www)}
  - goal: web
    when: >-
      resources('LVM-activate vgname=wp-vg-www').exists(r, size(r.parents) > 0) && size(resources('Filesystem directory=/var/www/html')) > 0
      && !(waitsFor('Filesystem directory=/var/www/html', 'LVM-activate vgname=wp-vg-www')
      && follows('Filesystem directory=/var/www/html', 'LVM-activate vgname=wp-vg-www'))
    nudge: *groups
    diagnosis:
      ko: 마운트가 활성화 뒤에 같은 노드에서 시작한다는 보장이 없습니다.
      en: The mount isn't bound to start after the activation, on the same node.
    command:
      machine: node1
      type: >-
        pcs resource group add fact(resource('LVM-activate vgname=wp-vg-www').parents[0]) resource(Filesystem directory=/var/www/html)
        --after resource(LVM-activate vgname=wp-vg-www)
  - goal: web
    when: >-
      size(resources('Filesystem directory=/var/www/html')) > 0 && 'wp-vg-www' in lvm('node1').vgs
      && 'wp-lv-www' in lvm('node1').vgs['wp-vg-www'].lvs
      && !parameter('Filesystem directory=/var/www/html', 'device').matches('^(/dev/wp-vg-www/wp-lv-www$|/dev/mapper/wp--vg--www-wp--lv--www$|/dev/d(isk|m)|UUID=|LABEL=|-)')
    nudge: *config
    diagnosis: {ko: 마운트 리소스의 device가 wp-lv-www 볼륨의 경로가 아닙니다., en: The mount's device isn't the path of wp-lv-www.}
    command:
      machine: node1
      type: pcs resource update resource(Filesystem directory=/var/www/html) device=/dev/wp-vg-www/wp-lv-www; pcs resource cleanup
  - goal: web
    when: >-
      size(resources('Filesystem directory=/var/www/html')) > 0 && 'wp-vg-www' in lvm('node1').vgs
      && 'wp-lv-www' in lvm('node1').vgs['wp-vg-www'].lvs && lvm('node1').vgs['wp-vg-www'].lvs['wp-lv-www'].filesystem != ''
      && parameter('Filesystem directory=/var/www/html', 'fstype') != lvm('node1').vgs['wp-vg-www'].lvs['wp-lv-www'].filesystem
    nudge: *lsblk
    diagnosis:
      ko: fstype이 볼륨의 파일 시스템과 다릅니다. 이 값은 볼륨을 포맷하지 않습니다.
      en: fstype differs from the volume's file system. It describes the volume, and formats nothing.
    command:
      machine: node1
      type: >-
        pcs resource update resource(Filesystem directory=/var/www/html) fstype=fact(lvm('node1').vgs['wp-vg-www'].lvs['wp-lv-www'].filesystem);
        pcs resource cleanup
  - goal: [web, web-failover]
    when: runs('Filesystem directory=/var/www/html') != '' && files(runs('Filesystem directory=/var/www/html'), '/var/www/html') == ''
    nudge: {ko: 페이지는 볼륨이 마운트된 노드에서 써야 볼륨에 저장됩니다., en: A page reaches the volume only on the node that has it mounted.}
    diagnosis: {ko: 볼륨에 첫 페이지가 없습니다., en: The volume has no home page.}
    command: {machine: runs(Filesystem directory=/var/www/html), type: echo 'Ready for WordPress' > /var/www/html/index.html; sync}
  - goal: web
    when: >-
      enforcesLabels && runs('Filesystem directory=/var/www/html') != ''
      && [label(runs('Filesystem directory=/var/www/html'), '/var/www/html')].exists(type, type != '' && !type.startsWith('httpd_'))
    nudge: *labels
    diagnosis: {ko: 볼륨에 서버가 사용할 수 있는 SELinux 레이블이 없습니다., en: The volume lacks the SELinux label that the server needs.}
    command: {machine: runs(Filesystem directory=/var/www/html), type: restorecon -R /var/www/html; pcs resource cleanup}
  - goal: web
    when: >-
      size(resources('Filesystem directory=/var/www/html')) > 0 && size(resources('IPaddr2|IPaddr ip=192.168.90.210')) == 0
      && resources('IPaddr2|IPaddr').exists(r, size(r.parents) > 0 && r.parents == resource('Filesystem directory=/var/www/html').parents
      && !(r.parameters.ip in ['192.168.90.210', '192.168.90.250']))
    nudge: *config
    diagnosis: {ko: 그룹의 가상 IP가 192.168.90.210 주소가 아닙니다., en: The group's virtual IP isn't 192.168.90.210.}
    command:
      machine: node1
      type: >-
        pcs resource update
        fact(resources('IPaddr2|IPaddr').filter(r, r.parents == resource('Filesystem directory=/var/www/html').parents)[0].id) ip=192.168.90.210
  - goal: web
    when: size(resources('Filesystem directory=/var/www/html')) > 0 && size(resources('IPaddr2|IPaddr ip=192.168.90.210')) == 0
    nudge: *status
    diagnosis: {ko: 192.168.90.210 주소를 관리하는 리소스가 없습니다., en: No resource manages 192.168.90.210.}
    command:
      machine: node1
      type: >-
        pcs resource create www_vip IPaddr2 ip=192.168.90.210
        --group fact((resource('Filesystem directory=/var/www/html').parents + ['www_group'])[0])
  - goal: web
    when: >-
      size(resources('Filesystem directory=/var/www/html')) > 0
      && size(resources('heartbeat:apache|systemd:httpd|service:httpd|httpd.service')) == 0
    nudge: *status
    diagnosis: {ko: 웹 서버를 실행하는 리소스가 없습니다., en: No resource runs the web server.}
    command:
      machine: node1
      type: >-
        pcs resource create www_server systemd:httpd
        --group fact((resource('Filesystem directory=/var/www/html').parents + ['www_group'])[0]) --wait
  - goal: [web, web-failover]
    when: >-
      resources('Filesystem directory=/var/www/html').exists(r, size(r.parents) > 0)
      && size(resources('heartbeat:apache|systemd:httpd|service:httpd|httpd.service')) > 0
      && !(waitsFor('heartbeat:apache|systemd:httpd|service:httpd|httpd.service', 'Filesystem directory=/var/www/html')
      && follows('heartbeat:apache|systemd:httpd|service:httpd|httpd.service', 'Filesystem directory=/var/www/html'))
    nudge: *groups
    diagnosis:
      ko: 서버가 마운트 뒤에 같은 노드에서 시작한다는 보장이 없습니다.
      en: The server isn't bound to start after the mount, on the same node.
    command:
      machine: node1
      type: >-
        pcs resource group add
        fact(resource('Filesystem directory=/var/www/html').parents[0]) resource(heartbeat:apache|systemd:httpd|service:httpd|httpd.service)
        --after resource(Filesystem directory=/var/www/html)
  - goal: [web, web-failover]
    when: >-
      resources('Filesystem directory=/var/www/html').exists(r, size(r.parents) > 0)
      && size(resources('IPaddr2|IPaddr ip=192.168.90.210')) > 0
      && size(resources('heartbeat:apache|systemd:httpd|service:httpd|httpd.service')) > 0
      && !follows('IPaddr2|IPaddr ip=192.168.90.210', 'Filesystem directory=/var/www/html')
      && !follows('heartbeat:apache|systemd:httpd|service:httpd|httpd.service', 'IPaddr2|IPaddr ip=192.168.90.210')
    nudge: *groups
    diagnosis: {ko: 가상 IP가 서버와 다른 노드에서 실행될 수 있습니다., en: The virtual IP can run on another node than the server.}
    command:
      machine: node1
      type: >-
        pcs resource group add fact(resource('Filesystem directory=/var/www/html').parents[0]) resource(IPaddr2|IPaddr ip=192.168.90.210)
        --after resource(Filesystem directory=/var/www/html)
  - goal: [web, web-failover]
    each: [node1, node2, node3]
    when: >-
      'httpd' in machines.$node.packages && parameter('heartbeat:apache', 'statusurl').contains('server-status')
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
  - goal: [web-failover, review, weaknesses]
    each: [node1, node2, node3]
    when: machines.$node.units.httpd.enabled
    nudge: *only-cluster
    diagnosis: {ko: $node에서는 systemd도 부팅할 때 httpd 서비스를 시작합니다., en: 'On $node, systemd also starts httpd at boot.'}
    command: {machine: $node, type: systemctl disable httpd}
  - goal: [web-failover, review, weaknesses]
    each: [node1, node2, node3]
    when: file('$node', '/etc/fstab').matches(r'(?m)^[^#\n]*\s/var/www/html/?\s')
    nudge: *fstab
    diagnosis: {ko: $node의 /etc/fstab에도 /var/www/html 항목이 있습니다., en: /etc/fstab on $node also lists /var/www/html.}
    command: {machine: $node, type: sed -i '\|/var/www/html|d' /etc/fstab}
  - goal: web
    nudge: *status
    diagnosis:
      ko: 활성화, 마운트, 서버가 이 순서로 가상 IP와 같은 노드에서 시작해야 합니다.
      en: The activation, the mount and the server start in that order, on the node with the virtual IP.
    command: {machine: node1, type: pcs status --full}

  - goal: [database-failover, web-failover, review, weaknesses]
    each: [node1, node2, node3]
    when: machines.$node.cluster.configured && !machines.$node.units.pacemaker.enabled
    nudge:
      ko: $node에서 systemctl is-enabled pacemaker 출력을 확인합니다.
      en: Check systemctl is-enabled pacemaker on $node.
    diagnosis: {ko: $node에서는 부팅할 때 클러스터가 시작되지 않습니다., en: $node doesn't start the cluster at boot.}
    command: {machine: $node, type: pcs cluster enable}
  - goal: [database-failover, web-failover, review, weaknesses]
    when: size(machines.node1.cluster.standby) > 0
    nudge: *status
    diagnosis: {ko: 대기 상태인 노드는 아무것도 넘겨받지 않습니다., en: 'A node is in standby, so it takes nothing over.'}
    command: {machine: node1, type: pcs node unstandby --all}
  - goal: [database-failover, web-failover, review, weaknesses]
    when: cib('node1', "//rsc_location[starts-with(@id, 'cli-ban-')]")
    nudge: {ko: pcs constraint --full 출력을 확인합니다., en: Check pcs constraint --full.}
    diagnosis: {ko: pcs resource ban이 만든 금지 제약 조건이 남아 있습니다., en: A ban from pcs resource ban is still in place.}
    command:
      machine: node1
      type: pcs constraint delete fact(cibValue('node1', "//rsc_location[starts-with(@id, 'cli-ban-')]", 'id'))
  - goal: [database-failover, web-failover, review, weaknesses]
    when: cib('node1', "//node_state//nvpair[starts-with(@name, 'fail-count-') and @value='INFINITY']")
    nudge: {ko: pcs resource failcount show 출력을 확인합니다., en: Check pcs resource failcount show.}
    diagnosis:
      ko: 기록된 실패는 원인을 고친 뒤에도 지울 때까지 그 노드를 막습니다.
      en: A recorded failure bars its node until you clean it up, even after the cause is fixed.
    command: {machine: node1, type: pcs resource cleanup; crm_resource --wait}
  - goal: database-failover
    nudge: &takeover {ko: 서비스를 넘겨받을 노드도 준비되어 있어야 합니다., en: The node that takes over must be ready too.}
    diagnosis:
      ko: 모든 노드에 MariaDB와 시스템 ID가 있고 포트가 열려 있어야 합니다.
      en: Every node needs MariaDB, a system ID and the open port.
    command: {machine: node1, type: pcs status --full}
  - goal: web-failover
    nudge: *takeover
    diagnosis:
      ko: 모든 노드에 httpd와 열린 포트, hacluster가 실행할 수 있는 알림 스크립트가 필요합니다.
      en: Every node needs httpd, the open port, and an alert script that hacluster can run.
    command: {machine: node1, type: pcs status --full}
  - goal: review
    nudge: {ko: 지금 동작하는 설정도 장애나 재부팅 뒤에는 실패할 수 있습니다., en: What works now can still fail after a fault or a reboot.}
    diagnosis: {ko: 보고된 약점을 설정에서 찾아봅니다., en: Look for the reported weakness in the configuration.}
    command: {machine: node1, type: pcs config}

promises:
  - id: database-failover
    served: 192.168.90.250
    keepsWrites: 192.168.90.250
    under: [power-off]
  - id: web-failover
    served: 192.168.90.210
    succeeds:
      - host# curl -fsSm 3 192.168.90.210
      - node1-3# grep lost /var/lib/pacemaker/pcs-alert.log
    under: [power-off]
