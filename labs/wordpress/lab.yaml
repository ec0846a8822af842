# The course's last exercise: a blog and its database on a shared volume.
id: wordpress
exercise: ex14
title:
  ko: '종합문제: WordPress와 MariaDB'
  en: 'Final exercise: WordPress and MariaDB'
duration: 60
subject: cluster
difficulty: advanced
world: san
machines: [node1, node2, node3, node4, host]

goals:
  - id: cluster
    text:
      ko: node1~3으로 구성한 클러스터 wordpress-srv가 부팅할 때 시작하고, 모든 노드를 펜싱할 수 있습니다.
      en: node1 to node3 form the cluster wordpress-srv, which starts at boot and can fence every node.
    settling: '!idle'
    checks:
      - each: &nodes [node1, node2, node3]
        holds: machines.$node.running || machines.$node.booting
        otherwise: {ko: $node의 전원이 꺼져 있습니다., en: $node is powered off.}
      - holds: machines.node1.cluster.configured
        otherwise: {ko: 클러스터가 없습니다., en: There is no cluster.}
      - holds: machines.node1.cluster.name == 'wordpress-srv'
        otherwise: {ko: 클러스터 이름이 wordpress-srv가 아닙니다., en: The cluster is not named wordpress-srv.}
      - each: *nodes
        holds: machines.$node.cluster.online.exists(n, n.startsWith('$node'))
        otherwise: {ko: $node 노드가 온라인 상태가 아닙니다., en: $node is not online.}
      - each: *nodes
        holds: machines.$node.units.pacemaker.enabled
        otherwise: {ko: $node에서 부팅할 때 클러스터가 시작하지 않습니다., en: The cluster does not start at boot on $node.}
      - running: fence_scsi
      - running: stonith
      - fenceable: all
      - probe:
          machine: node1
          run: >-
            for pv in $(vgs --foreign --noheadings -o pv_name wp-vg);
            do fence_scsi --action=status --plug=$(crm_node -n) --devices=${pv%%[0-9]*} || exit; done
        otherwise:
          ko: wp-vg의 디스크에 node1의 키가 등록되어 있지 않아 펜싱이 이 디스크를 보호하지 못합니다.
          en: node1's key is not registered on the disk of wp-vg, so fencing doesn't protect that disk.

  - id: operator
    text:
      ko: operator가 ACL에 따라 클러스터를 관리할 수 있습니다.
      en: An ACL allows operator to manage the cluster.
    checks:
      - each: *nodes
        holds: inGroup('$node', 'operator', 'haclient') && password('$node', 'operator', 'centos')
        otherwise: {ko: $node에서 operator가 haclient 그룹에 없거나 암호가 centos가 아닙니다., en: 'On $node, operator is not in haclient, or its password is not centos.'}
      - holds: property('enable-acl').matches('(?i)^(true|yes|on|y|1)$')
        otherwise: {ko: ACL이 꺼져 있습니다., en: ACLs are disabled.}
      - probe:
          machine: node1
          user: operator
          run: >-
            /usr/sbin/cibadmin -C -o resources -X '<template id="acl-probe" class="ocf" provider="pacemaker" type="Dummy"/>'
            && /usr/sbin/crm_attribute -t nodes -n standby -v on
        otherwise: {ko: operator에게 리소스나 노드를 관리할 권한이 없습니다., en: operator is not allowed to manage both resources and nodes.}

  - id: alert
    text:
      ko: pcs-alert가 모든 노드에서 /var/log/pcs-alert.log에 이벤트를 기록합니다.
      en: pcs-alert logs events to /var/log/pcs-alert.log on every node.
    checks:
      - holds: >-
          ['node1', 'node2', 'node3'].exists(n, cib(n, "//alert[@id='pcs-alert' and @path='/var/lib/pacemaker/alert_file.sh']/recipient[@value='/var/log/pcs-alert.log']"))
        otherwise: {ko: 본문의 스크립트와 수신자를 지정한 pcs-alert가 없습니다., en: There is no pcs-alert with the script and recipient from the text.}
      - each: *nodes
        probe: {machine: $node, user: hacluster, run: test -x /var/lib/pacemaker/alert_file.sh -a -s /var/lib/pacemaker/alert_file.sh -a -w /var/log/pcs-alert.log}
        otherwise: {ko: '$node에 스크립트나 로그 파일이 없거나, hacluster에 그 실행 또는 쓰기 권한이 없습니다.', en: 'On $node, the script or the log is missing, or hacluster has no permission to run or write it.'}
      - each: *nodes
        holds: file('$node', '/var/lib/pacemaker/alert_file.sh').contains('CRM_alert_recipient')
        otherwise: {ko: $node의 alert_file.sh가 파일용 예제 에이전트가 아닙니다., en: alert_file.sh on $node is not the sample agent for files.}

  - id: servers
    text:
      ko: 어느 노드든 /wp에 있는 웹 사이트와 데이터베이스를 실행할 수 있습니다.
      en: Any node can run a web site and a database from /wp.
    checks:
      - each: *nodes
        holds: "['httpd', 'php-fpm', 'php-mysqlnd', 'mariadb-server'].all(p, p in machines.$node.packages)"
        otherwise: {ko: '$node에 httpd, php-fpm, php-mysqlnd, mariadb-server가 모두 있어야 합니다.', en: '$node needs httpd, php-fpm, php-mysqlnd and mariadb-server.'}
      - each: *nodes
        holds: machines.$node.units['php-fpm'].enabled && machines.$node.units['php-fpm'].active || size(resources('php-fpm') + resources('php-fpm.service')) > 0
        otherwise: {ko: $node에서 php-fpm이 지금 또는 재부팅 뒤에 실행되지 않습니다., en: 'php-fpm does not run on $node, now or after a reboot.'}
      - each: *nodes
        holds: '!machines.$node.units.httpd.enabled && !machines.$node.units.mariadb.enabled'
        otherwise: {ko: $node에서 부팅할 때 systemd가 httpd나 mariadb를 시작합니다., en: systemd starts httpd or mariadb at boot on $node.}
      - each: *nodes
        admits: {machine: $node, from: 192.168.90.140, port: 80}
        otherwise: {ko: $node의 방화벽이 지금 또는 재부팅 뒤에 HTTP를 막습니다., en: 'The firewall of $node blocks HTTP, now or after a reboot.'}
      - each: *nodes
        # A configuration on the shared volume can be read only where that is mounted.
        holds: >-
          [parameter('wp_web', 'configfile')].map(conf, httpd(inside(conf, '/wp') ? runs('Filesystem directory=/wp') : '$node', conf))
          .all(server, server.hasStatusPage && server.documentRoots.exists(dir, same(dir, '/wp/html')))
        otherwise:
          ko: $node의 httpd 설정에 오류가 있거나, DocumentRoot /wp/html 또는 상태 페이지가 빠져 있습니다.
          en: The configuration of httpd on $node has an error, or lacks DocumentRoot /wp/html or a status page.
      - each: *nodes
        probe:
          machine: $node
          run: >-
            options=$(/usr/libexec/mysqld --print-defaults); last=${options##*--datadir=};
            [[ $(readlink -m "${last%% *}")/ == /wp/mysql/* || $(crm_resource -r wp_db -g datadir)/ == /wp/mysql/* ]]
        otherwise: {ko: $node에서 MariaDB의 datadir이 /wp/mysql이 아닙니다., en: The MariaDB datadir on $node is not /wp/mysql.}
      - holds: >-
          resources('wp_db').all(r, !r.agent.endsWith('heartbeat:mysql') || inside(parameter(r.id, 'datadir'), '/wp/mysql'))
        otherwise:
          ko: wp_db의 datadir 파라미터가 /wp/mysql이 아닙니다. 이 에이전트는 my.cnf의 값을 쓰지 않습니다.
          en: The parameter datadir of wp_db is not /wp/mysql. This agent overrides the value in my.cnf.
      - each: *nodes
        holds: >-
          !enforcesLabels || ['', '/any/file'].all(below,
          defaultLabel('$node', '/wp/html' + below).matches('^(httpd_sys|public).*_content') && defaultLabel('$node', '/wp/mysql' + below) == 'mysqld_db_t')
        otherwise:
          ko: $node의 SELinux에 /wp/html과 /wp/mysql의 레이블 규칙이 없습니다. 그 노드에서 레이블을 복원하면 서비스가 중단됩니다.
          en: SELinux on $node lacks the label rules for /wp/html and /wp/mysql. Restoring labels there would break the service.

  - id: volume
    text:
      ko: 공유 디스크의 wp-vg/wp-lv를 어느 노드든 넘겨받아 /wp에 마운트할 수 있습니다.
      en: Any node can take over wp-vg/wp-lv on the shared disk and mount it on /wp.
    settling: '!idle'
    checks:
      - each: *nodes
        holds: lvm('$node').systemId != ''
        otherwise: {ko: $node에 LVM 시스템 ID가 없습니다., en: $node has no LVM system ID.}
      - each: *nodes
        holds: "'wp-vg' in lvm('$node').vgs"
        otherwise: {ko: $node에서 wp-vg가 보이지 않습니다., en: $node does not see wp-vg.}
      - holds: lvm('node1').vgs['wp-vg'].systemId != ''
        otherwise: {ko: wp-vg에 시스템 ID가 없습니다., en: wp-vg has no system ID.}
      - holds: "['node1', 'node2', 'node3'].exists(n, 'wp-lv' in lvm(n).vgs['wp-vg'].lvs && lvm(n).vgs['wp-vg'].lvs['wp-lv'].filesystem == 'xfs')"
        otherwise: {ko: XFS로 포맷한 wp-lv가 없습니다., en: There is no wp-lv that is formatted with XFS.}
      - running: &lvm LVM-activate vgname=wp-vg
      - running: &fs Filesystem directory=/wp
      - holds: >-
          file(runs('Filesystem directory=/wp'), '/proc/mounts').matches(r'/wp-+vg[-/]wp-+lv /wp ')
        otherwise:
          ko: /wp에 마운트된 장치가 wp-vg의 볼륨이 아닙니다.
          en: The device that is mounted on /wp is not the volume in wp-vg.

  - id: group
    text:
      ko: 볼륨, 가상 IP, 데이터베이스, 웹 서버가 wp_group으로 함께 실행되고, 클러스터만 이를 제어하며, 불필요하게 이동하지 않습니다.
      en: The volume, virtual IP, database and web server run together as wp_group, under the cluster's control alone, and do not move without need.
    settling: '!idle'
    checks:
      - holds: file(runs('Filesystem'), '/wp/html/wp-load.php') != ''
        otherwise: {ko: 공유 볼륨의 /wp/html에 WordPress가 없습니다., en: WordPress is not in /wp/html on the shared volume.}
      - running: IPaddr2 ip=192.168.90.250
      - running: wp_db
      - running: wp_web
      - holds: "['LVM-activate vgname=wp-vg', 'Filesystem directory=/wp', 'IPaddr2 ip=192.168.90.250', 'wp_db', 'wp_web'].all(r, 'wp_group' in resource(r).parents)"
        otherwise: {ko: 다섯 리소스가 모두 wp_group에 있어야 합니다., en: All five resources must be in wp_group.}
      - startsBefore: [*lvm, *fs, wp_db]
      - startsBefore: [*fs, wp_web]
      - each: *nodes
        holds: >-
          !cib('node1', "//node_state[starts-with(@uname, '$node')]//*[@rc-code='5' or starts-with(@name, 'fail-count-') and @value='INFINITY']")
        otherwise: {ko: $node에 실패 기록이 남아 있어 서비스를 넘겨받을 수 없습니다., en: A recorded failure keeps $node from taking over.}
      - holds: resources('wp_group').exists(r, score(meta(r.id, 'resource-stickiness')) > 0)
        otherwise: {ko: wp_group에 resource-stickiness가 없습니다., en: wp_group has no resource-stickiness.}
      - each: *nodes
        takesOver: {resource: wp_group, on: $node}
      - reviewed: [mount-at-boot, unmanaged, maintenance-mode]
      - each: [node1, node2, node3]
        holds: >-
          ['node1', 'node2', 'node3'].all(other, preference('$node', 'wp_group') - preference(other, 'wp_group')
          <= sum(resources('wp_group').map(r, score(meta(r.id, 'resource-stickiness')))))
        otherwise:
          ko: $node의 위치 점수가 스티키니스보다 커서 wp_group이 페일백합니다.
          en: wp_group would fail back to $node, whose location score outweighs the stickiness.

  - id: database
    text:
      ko: WordPress가 데이터베이스에 접속할 수 있습니다.
      en: WordPress can connect to its database.
    settling: '!idle'
    checks:
      - holds: file(runs('wp_web'), '/wp/html/wp-config.php') != ''
        otherwise: {ko: 웹 서버가 실행 중이 아니거나 wp-config.php가 없습니다., en: 'The web server is not running, or there is no wp-config.php.'}
      - servedAt: {address: 'http://192.168.90.250/', from: node4}

  - id: site
    text:
      ko: 설치를 마친 WordPress가 http://192.168.90.250/ 주소에서 응답합니다.
      en: WordPress is installed, and answers at http://192.168.90.250/.
    settling: '!idle'
    checks:
      - holds: runs('wp_web') != ''
        otherwise: &no-server {ko: 웹 서버가 실행 중이 아닙니다., en: The web server is not running.}
      - probe: {machine: node4, run: 'curl -fsm 3 http://192.168.90.250/', shows: wp-login}
        otherwise: {ko: 블로그의 첫 페이지가 나오지 않습니다. 브라우저에서 확인하십시오., en: The blog's front page does not appear. Check it in the browser.}

  - id: post
    text:
      ko: 직접 쓴 글이 첫 페이지에 있고, 링크가 가상 IP를 가리킵니다.
      en: A post of your own is on the front page, and its link uses the virtual IP.
    settling: '!idle'
    checks:
      - holds: runs('wp_web') != ''
        otherwise: *no-server
      - probe: {machine: node4, run: 'curl -fsm 3 http://192.168.90.250/', shows: '90\.250/\?p=([2-9]|1[0-9])'}
        otherwise: {ko: 새 글이 없거나 글의 링크가 가상 IP를 가리키지 않습니다., en: 'There is no new post, or its link does not use the virtual IP.'}

# The diagnosis covers stopped nodes, stonith-enabled, misspelt devices and types, and a volume group that one node doesn't see.
hints:
  - goal: cluster
    each: *nodes
    when: '!machines.$node.running && !machines.$node.booting'
    nudge: &status {ko: pcs status를 확인합니다., en: Check pcs status.}
    diagnosis: {ko: "$node 노드가 꺼져 있으며, 스스로 다시 켜지지 않습니다.", en: "$node is powered off, and doesn't come back by itself."}
    command: {machine: host, type: virsh start $node}
  - goal: cluster
    when: "!(machines.node1.cluster.name in ['', 'wordpress-srv'])"
    nudge: *status
    diagnosis: {ko: 클러스터 이름은 만들 때 정해집니다. 지우고 다시 만듭니다., en: A cluster is named when it is set up. Destroy it and start again.}
    command: {machine: node1, type: pcs cluster destroy --all}
  - goal: cluster
    when: '!machines.node1.cluster.configured'
    nudge: *status
    diagnosis: {ko: 노드를 인증한 뒤 클러스터를 만듭니다., en: 'Authenticate the nodes, then set up the cluster.'}
    command:
      machine: node1
      type: |-
        pcs host auth -u hacluster -p centos node{1..3}.example.com
        pcs cluster setup wordpress-srv node{1..3}.example.com --enable --start --wait=90
  - goal: cluster
    when: "!['node1', 'node2', 'node3'].all(n, machines[n].cluster.running && machines[n].units.pacemaker.enabled)"
    nudge: *status
    diagnosis: {ko: start는 지금 시작하고 enable은 부팅할 때 시작하게 합니다., en: start starts the cluster now. enable starts it at boot.}
    command: {machine: node1, type: pcs cluster enable --all; pcs cluster start --all --wait=90}
  - goal: cluster
    when: >-
      !['node1', 'node2', 'node3'].all(n, 'fence-agents-scsi' in machines[n].packages)
    nudge: {ko: 각 노드에서 pcs stonith list를 실행합니다., en: Run pcs stonith list on each node.}
    diagnosis: {ko: 모든 노드에 펜스 에이전트가 있어야 합니다., en: Every node needs the fence agent.}
    command: {machine: node1, type: "for n in node{1..3}; do ssh $n 'dnf -y --enablerepo=highavailability install fence-agents-scsi'; done"}
  - goal: cluster
    when: size(resources('fence_scsi')) == 0
    nudge: {ko: pcs stonith를 확인합니다., en: Check pcs stonith.}
    diagnosis:
      ko: 응답하지 않는 노드의 디스크 쓰기를 막아야 다른 노드가 마운트할 수 있습니다.
      en: A lost node must be cut off from the disk before another node mounts it.
    command:
      machine: node1
      type: >-
        pcs stonith create scsi-shooter fence_scsi pcmk_host_list="$(echo node{1..3}.example.com)" pcmk_reboot_action=off
        devices=/dev/disk/by-id/wwn-$(lsblk -dno WWN fact(('wp-vg' in lvm('node1').vgs ? lvm('node1').vgs['wp-vg'].pvs : lvm('node1').unused)[0])) meta provides=unfencing --wait=60

  - goal: operator
    when: "!['node1', 'node2', 'node3'].all(n, inGroup(n, 'operator', 'haclient') && password(n, 'operator', 'centos'))"
    nudge: {ko: 각 노드에서 id operator를 실행합니다., en: Run id operator on each node.}
    diagnosis: {ko: operator는 CentOS에 이미 있는 계정입니다. 노드마다 그룹과 암호를 지정합니다., en: CentOS already has the account operator. Give it the group and a password on each node.}
    command: {machine: node1, type: "for n in node{1..3}; do ssh $n 'usermod -aG haclient operator; echo centos | passwd --stdin operator'; done"}
  - goal: operator
    when: >-
      !cib('node1', "//acl_role[@id='operator-role']/acl_permission[@kind='write' and @xpath='/cib']") && cib('node1', "//acl_role[@id='operator-role']")
    nudge: &acl {ko: pcs acl을 확인합니다., en: Check pcs acl.}
    diagnosis: {ko: operator-role에 CIB 전체의 쓰기 권한이 없습니다., en: operator-role does not have write access to the whole CIB.}
    command: {machine: node1, type: pcs acl permission add operator-role write xpath /cib}
  - goal: operator
    when: >-
      !cib('node1', "//acl_role[@id=//acl_target[@id='operator']/role/@id]/acl_permission[@kind='write']")
    nudge: *acl
    diagnosis: {ko: 권한은 역할에 주고 역할은 사용자에게 줍니다., en: 'Permissions are given to a role, and the role to a user.'}
    command:
      machine: node1
      type: |-
        pcs acl role create operator-role write xpath /cib
        pcs acl user create operator
        pcs acl role assign operator-role to user operator
  - goal: operator
    when: property('enable-acl') != 'true'
    nudge: *acl
    diagnosis: {ko: ACL을 켜기 전에는 haclient 그룹의 모든 사용자가 모든 권한을 가집니다., en: 'Until ACLs are enabled, every member of haclient has full access.'}
    command: {machine: node1, type: pcs acl enable}

  - goal: alert
    when: >-
      !cib('node1', "//alert[@id='pcs-alert']/recipient[@value='/var/log/pcs-alert.log']")
    nudge: {ko: pcs alert를 확인합니다., en: Check pcs alert.}
    diagnosis: {ko: 알림에는 스크립트를 지정하고 수신자에는 로그 파일을 지정합니다., en: 'The alert names the script, and its recipient names the log file.'}
    command:
      machine: node1
      type: |-
        pcs alert create id=pcs-alert path=/var/lib/pacemaker/alert_file.sh
        pcs alert recipient add pcs-alert value=/var/log/pcs-alert.log
  - goal: alert
    nudge: {ko: 각 노드에서 ls -l /var/log/pcs-alert.log를 실행합니다., en: Run ls -l /var/log/pcs-alert.log on each node.}
    diagnosis:
      ko: 스크립트는 각 노드에서 hacluster로 실행되며, 이 계정은 /var/log에 파일을 만들 수 없습니다.
      en: The script runs on each node as hacluster, which cannot create files in /var/log.
    command:
      machine: node1
      type: |-
        for n in node{1..3}; do
          ssh $n install -m 755 /usr/share/pacemaker/alerts/alert_file.sh.sample /var/lib/pacemaker/alert_file.sh
          ssh $n touch /var/log/pcs-alert.log
          ssh $n chown hacluster:haclient /var/log/pcs-alert.log
        done

  - goal: servers
    when: "!['node1', 'node2', 'node3'].all(n, ['httpd', 'php-fpm', 'php-mysqlnd', 'mariadb-server'].all(p, p in machines[n].packages))"
    nudge: {ko: 각 노드에서 rpm -q httpd php-fpm php-mysqlnd mariadb-server를 실행합니다., en: Run rpm -q httpd php-fpm php-mysqlnd mariadb-server on each node.}
    diagnosis: {ko: 패키지는 그룹과 함께 이동하지 않습니다., en: Packages do not move with the group.}
    command: {machine: node1, type: "for n in node{1..3}; do ssh $n 'dnf -y install httpd php php-fpm php-mysqlnd mariadb-server tar'; done"}
  - goal: servers
    when: size(resources('php-fpm') + resources('php-fpm.service')) == 0 && !['node1', 'node2', 'node3'].all(n, machines[n].units['php-fpm'].enabled && machines[n].units['php-fpm'].active)
    nudge: {ko: 각 노드에서 systemctl status php-fpm을 실행합니다., en: Run systemctl status php-fpm on each node.}
    diagnosis: {ko: apache 에이전트는 php-fpm을 시작하지 않습니다. php-fpm이 없으면 503 오류가 납니다., en: 'The apache agent does not start php-fpm. Without it, pages fail with 503.'}
    command: {machine: node1, type: "for n in node{1..3}; do ssh $n 'systemctl enable --now php-fpm'; done"}
  - goal: servers
    each: *nodes
    when: machines.$node.units.httpd.enabled || machines.$node.units.mariadb.enabled
    nudge: {ko: $node에서 systemctl is-enabled httpd mariadb를 실행합니다., en: Run systemctl is-enabled httpd mariadb on $node.}
    diagnosis: {ko: httpd와 mariadb는 클러스터만 시작해야 합니다., en: Only the cluster may start httpd and mariadb.}
    command: {machine: $node, type: systemctl disable --now httpd mariadb}
  - goal: servers
    when: "!['node1', 'node2', 'node3'].all(n, allows(n, '192.168.90.140', 80))"
    nudge:
      ko: 각 노드에서 firewall-cmd --list-all의 출력을 --permanent가 있을 때와 없을 때 비교합니다.
      en: On each node, compare firewall-cmd --list-all with and without --permanent.
    diagnosis: {ko: 서비스를 넘겨받을 모든 노드에서 포트가 열려 있어야 합니다., en: The port must be open on every node that may take over.}
    command: {machine: node1, type: "for n in node{1..3}; do ssh $n 'firewall-cmd --permanent --add-service=http; firewall-cmd --reload'; done"}
  - goal: servers
    each: [node1, node2, node3]
    when: "!file('$node', '/etc/httpd/conf.d/server-status.conf').contains('SetHandler server-status')"
    nudge:
      ko: $node의 /etc/httpd/conf.d/server-status.conf를 읽어 봅니다.
      en: Read /etc/httpd/conf.d/server-status.conf on $node.
    diagnosis: {ko: 에이전트는 상태 페이지로 서버를 감시합니다., en: The agent monitors the server through its status page.}
    command:
      machine: $node
      type: |-
        cat > /etc/httpd/conf.d/server-status.conf <<EOF
        <Location /server-status>
        SetHandler server-status
        Require local
        </Location>
        EOF
  - goal: servers
    when: "!['node1', 'node2', 'node3'].all(n, file(n, '/etc/httpd/conf/httpd.conf').matches('(?m)^DocumentRoot .?/wp/html'))"
    nudge: {ko: 각 노드에서 grep DocumentRoot /etc/httpd/conf/httpd.conf를 실행합니다., en: Run grep DocumentRoot /etc/httpd/conf/httpd.conf on each node.}
    diagnosis: {ko: 웹 페이지는 공유 볼륨에 있어야 합니다., en: The pages belong on the shared volume.}
    command: {machine: node1, type: "for n in node{1..3}; do ssh $n 'sed -i s#/var/www#/wp# /etc/httpd/conf/httpd.conf'; done fact(runs('wp_web') != '' ? '&& pcs resource restart wp_web' : '')"}
  - goal: servers
    when: "!['node1', 'node2', 'node3'].all(n, file(n, '/etc/my.cnf.d/mariadb-server.cnf').matches('(?m)^datadir *= */wp/mysql'))"
    nudge: {ko: 각 노드에서 grep -r datadir /etc/my.cnf.d를 실행합니다., en: Run grep -r datadir /etc/my.cnf.d on each node.}
    diagnosis:
      ko: 게시물이 함께 옮겨 가려면 마지막으로 읽히는 datadir가 /wp/mysql이어야 합니다.
      en: The posts move with the group only if the datadir that is read last is /wp/mysql.
    command:
      machine: node1
      type: |-
        for n in node{1..3}; do ssh $n 'sed -i "s#^datadir=.*#datadir=/wp/mysql#" /etc/my.cnf.d/mariadb-server.cnf'; done
        pcs resource restart wp_db
  - goal: servers
    each: [node1, node2, node3]
    when: >-
      enforcesLabels
      && !['/wp/html(/.*)? ', '/wp/mysql(/.*)? '].all(rule, file('$node', '/etc/selinux/targeted/contexts/files/file_contexts.local').contains(rule))
    nudge: {ko: $node에서 matchpathcon /wp/html /wp/mysql 출력을 확인합니다., en: Check matchpathcon /wp/html /wp/mysql on $node.}
    diagnosis:
      ko: 레이블은 볼륨과 함께 옮겨 가지만, 레이블 규칙은 노드마다 필요합니다.
      en: Labels travel with the volume, but each node needs its own rules for them.
    command:
      machine: $node
      type: |-
        dnf -y install policycoreutils-python-utils
        semanage fcontext -a -t httpd_sys_rw_content_t '/wp/html(/.*)?'
        semanage fcontext -a -t mysqld_db_t '/wp/mysql(/.*)?'

  - goal: volume
    when: >-
      'wp-vg' in lvm('node1').vgs && [lvm('node1').vgs['wp-vg'].lvs].all(lvs, size(lvs) == 1 && lvs.all(lv, !(lvs[lv].filesystem in ['', 'xfs'])))
      && size(resources('Filesystem')) == 0
    nudge: &type-look {ko: 볼륨이 활성화된 노드에서 lsblk -f를 실행합니다., en: Run lsblk -f where the volume is active.}
    diagnosis: &type-why
      ko: 파일 시스템이 XFS가 아니며, 포맷하면 파일이 지워지므로 복사해 두었다가 복원합니다.
      en: The file system isn't XFS, and formatting erases it, so copy its files away and back.
    command:
      machine: node1
      type: |-
        vgchange -ay wp-vg
        mount /dev/wp-vg/wp-lv /mnt && cp -a /mnt/. /root/saved-wp && umount /mnt && mkfs.xfs -f /dev/wp-vg/wp-lv &&
        mount /dev/wp-vg/wp-lv /mnt && cp -a /root/saved-wp/. /mnt && umount /mnt
  - goal: volume
    when: >-
      'wp-vg' in lvm('node1').vgs && [lvm('node1').vgs['wp-vg'].lvs].all(lvs, size(lvs) == 1 && lvs.all(lv, !(lvs[lv].filesystem in ['', 'xfs'])))
      && size(resources('Filesystem')) > 0 && runs('LVM-activate') != ''
    nudge: *type-look
    diagnosis: *type-why
    command:
      machine: runs(LVM-activate)
      type: |-
        pcs resource disable resource(Filesystem) --wait=120 &&
        mount /dev/wp-vg/wp-lv /mnt && cp -a /mnt/. /root/saved-wp && umount /mnt && mkfs.xfs -f /dev/wp-vg/wp-lv &&
        mount /dev/wp-vg/wp-lv /mnt && cp -a /root/saved-wp/. /mnt && umount /mnt &&
        pcs resource update resource(Filesystem) fstype=xfs
        pcs resource enable resource(Filesystem) --wait=120
  - goal: volume
    each: [node1, node2, node3]
    when: lvm('$node').systemId == ''
    nudge: {ko: $node에서 lvm systemid 출력을 확인합니다., en: Check lvm systemid on $node.}
    diagnosis: {ko: 시스템 ID가 있어야 볼륨 그룹을 한 번에 한 노드만 소유합니다., en: System IDs make a volume group belong to one node at a time.}
    command: {machine: $node, type: sed -i 's/^.*system_id_source = .*/system_id_source = "uname"/' /etc/lvm/lvm.conf}
  - goal: volume
    when: "!('wp-vg' in lvm('node1').vgs)"
    nudge: &vgs {ko: node1에서 vgs --foreign -o+systemid와 lsblk -f를 실행합니다., en: Run vgs --foreign -o+systemid and lsblk -f on node1.}
    diagnosis: {ko: 볼륨 그룹 wp-vg가 없습니다., en: The volume group wp-vg does not exist.}
    command: {machine: node1, type: "vgcreate --setautoactivation n wp-vg fact(lvm('node1').unused[0])"}
  - goal: volume
    each: [node2, node3]
    when: "!('wp-vg' in lvm('$node').vgs)"
    nudge: {ko: $node에서 lsblk와 vgs --foreign을 실행합니다., en: Run lsblk and vgs --foreign on $node.}
    diagnosis:
      ko: $node에서 파티션 테이블을 다시 읽고, LVM의 devices 파일에 디스크를 추가합니다.
      en: Have $node reread the partition table, and add the disk to its LVM devices file.
    command: {machine: $node, type: partprobe; vgimportdevices --foreign wp-vg}
  - goal: volume
    when: "'wp-vg' in lvm('node1').vgs && lvm('node1').vgs['wp-vg'].systemId == ''"
    nudge: *vgs
    diagnosis: {ko: lvm.conf를 고치기 전에 만든 볼륨 그룹에는 시스템 ID가 없습니다., en: A volume group that was created before lvm.conf was edited has no system ID.}
    command: {machine: node1, type: vgchange -y --systemid $(uname -n) wp-vg}
  - goal: volume
    when: "'wp-vg' in lvm('node1').vgs && !('wp-lv' in lvm('node1').vgs['wp-vg'].lvs && lvm('node1').vgs['wp-vg'].lvs['wp-lv'].filesystem != '')"
    nudge: *vgs
    diagnosis: {ko: 논리 볼륨 wp-lv와 그 위의 파일 시스템이 필요합니다., en: The logical volume wp-lv needs to exist and hold a file system.}
    command:
      machine: node1
      type: |-
        lvcreate -l 100%FREE -n wp-lv wp-vg
        vgchange -ay wp-vg
        mkfs.xfs /dev/wp-vg/wp-lv
        vgchange -an wp-vg
        pcs resource refresh
  - goal: volume
    when: size(resources('LVM-activate')) == 0
    nudge: *status
    diagnosis: {ko: 볼륨 그룹을 활성화하는 리소스가 없습니다., en: No resource activates the volume group.}
    command: {machine: node1, type: pcs resource create wp_lvm ocf:heartbeat:LVM-activate vgname=wp-vg vg_access_mode=system_id --group wp_group}
  - goal: volume
    when: size(resources('Filesystem')) == 0
    nudge: *status
    diagnosis: {ko: 볼륨을 마운트하는 리소스가 없습니다., en: No resource mounts the volume.}
    command: {machine: node1, type: pcs resource create wp_fs ocf:heartbeat:Filesystem device=/dev/wp-vg/wp-lv directory=/wp fstype=xfs --group wp_group}

  - goal: group
    when: runs('Filesystem') != '' && file(runs('Filesystem'), '/wp/html/wp-load.php') == ''
    nudge: {ko: /wp를 마운트한 노드에서 ls -l /wp를 실행합니다., en: Run ls -l /wp on the node that has mounted it.}
    diagnosis: {ko: WordPress는 볼륨을 마운트한 노드에서 풀어야 합니다., en: Unpack WordPress on the node that has mounted the volume.}
    command:
      machine: runs(Filesystem directory=/wp)
      type: |-
        mkdir -p /wp/html /wp/mysql
        curl -sL https://wordpress.org/latest.tar.gz | tar xz --strip-components=1 -C /wp/html
        chown -R apache:apache /wp/html
        chown mysql:mysql /wp/mysql
  - goal: group
    when: &mislabelled >-
      label(runs('Filesystem'), '/wp/html/index.php').matches('^(unlabeled|default)_t') || label(runs('Filesystem'), '/wp/mysql').matches('^(unlabeled|default)_t')
    nudge: &labels {ko: /wp를 마운트한 노드에서 ls -Z /wp와 ausearch -m avc를 실행합니다., en: Run ls -Z /wp and ausearch -m avc on the node that has mounted it.}
    diagnosis: &labels-why
      ko: 볼륨의 파일에 알맞은 SELinux 레이블이 없으며, 규칙은 restorecon을 실행해야 적용됩니다.
      en: Files on the volume lack their SELinux labels, which only restorecon applies.
    command: &relabel {machine: runs(Filesystem directory=/wp), type: restorecon -R /wp}
  - goal: group
    when: size(resources('IPaddr2')) == 0
    nudge: *status
    diagnosis: {ko: 서비스와 함께 이동할 가상 IP가 없습니다., en: There is no virtual IP to move with the service.}
    command: {machine: node1, type: pcs resource create wp_vip ocf:heartbeat:IPaddr2 ip=192.168.90.250 cidr_netmask=24 --group wp_group}
  - goal: group
    when: size(resources('wp_db')) == 0
    nudge: *status
    diagnosis: {ko: MariaDB를 실행하는 wp_db 리소스가 없습니다., en: There is no resource wp_db to run MariaDB.}
    command: {machine: node1, type: 'pcs resource create wp_db systemd:mariadb op monitor interval=20s --group wp_group'}
  - goal: group
    when: size(resources('wp_web')) == 0
    nudge: *status
    diagnosis: {ko: 웹 서버를 실행하는 wp_web 리소스가 없습니다., en: There is no resource wp_web to run the web server.}
    command: {machine: node1, type: 'pcs resource create wp_web ocf:heartbeat:apache statusurl=http://127.0.0.1/server-status --group wp_group'}
  - goal: group
    when: >-
      !cib('node1', "//group[@id='wp_group'][*/@type='IPaddr2']/*[@type='LVM-activate']/following-sibling::*[@type='Filesystem'][following-sibling::*/@id='wp_db'][following-sibling::*/@id='wp_web']")
    nudge: *status
    diagnosis:
      ko: 다섯 리소스가 모두 wp_group에 있어야 하고, 서버는 파일 시스템 다음에 시작해야 합니다.
      en: All five resources belong in wp_group, with the servers after the file system.
    command:
      machine: node1
      type: |-
        pcs resource group add wp_group resource(LVM-activate)
        pcs resource group add wp_group resource(Filesystem) resource(IPaddr2) wp_db wp_web --after resource(LVM-activate)
  - goal: group
    when: cib('node1', "//node_state//*[@rc-code='5' or starts-with(@name, 'fail-count-') and @value='INFINITY']")
    nudge: {ko: pcs status의 Failed Resource Actions를 읽어 봅니다., en: Read Failed Resource Actions in pcs status.}
    diagnosis:
      ko: 기록된 실패는 지워야 하며, 그 전에 /wp/mysql의 소유자가 mysql이어야 합니다.
      en: A recorded failure must be cleaned up, and mysql must own /wp/mysql before that.
    command: {machine: node1, type: "for n in node{1..3}; do ssh $n 'mountpoint -q /wp && install -d -o mysql -g mysql /wp/mysql'; done; pcs resource cleanup"}
  - goal: group
    when: "!resources('wp_group').exists(r, score(meta(r.id, 'resource-stickiness')) > 0)"
    nudge: {ko: pcs resource defaults를 확인합니다., en: Check pcs resource defaults.}
    diagnosis: {ko: 복구된 노드로 그룹이 페일백하면 서비스가 한 번 더 중단됩니다., en: Failing back to a recovered node interrupts the service a second time.}
    command: {machine: node1, type: pcs resource defaults update resource-stickiness=100}

  - goal: database
    when: >-
      label(runs('Filesystem'), '/wp/html/index.php').matches('^(unlabeled|default)_t')
      || label(runs('Filesystem'), '/wp/mysql').matches('^(unlabeled|default)_t')
    nudge:
      ko: /wp를 마운트한 노드에서 ls -Z /wp와 ausearch -m avc를 실행합니다.
      en: Run ls -Z /wp and ausearch -m avc on the node that has mounted it.
    diagnosis:
      ko: 볼륨의 파일에 알맞은 SELinux 레이블이 없으며, 규칙은 restorecon을 실행해야 적용됩니다.
      en: Files on the volume lack their SELinux labels, which only restorecon applies.
    command: {machine: runs(Filesystem directory=/wp), type: restorecon -R /wp}
  - goal: database
    when: >-
      !["'wordpress'", "'wp'", "'centos'"].all(value, file(runs('wp_web'), '/wp/html/wp-config.php').contains(value))
    nudge: {ko: 웹 서버가 실행되는 노드에서 grep DB_ /wp/html/wp-config.php를 실행합니다., en: Run grep DB_ /wp/html/wp-config.php on the node that runs the web server.}
    diagnosis: {ko: wp-config.php에 본문의 데이터베이스 이름과 계정이 적혀 있지 않습니다., en: wp-config.php does not name the database and account from the text.}
    command:
      machine: runs(wp_web)
      type: sed 's/database_name_here/wordpress/; s/username_here/wp/; s/password_here/centos/' /wp/html/wp-config-sample.php > /wp/html/wp-config.php
  # The goal and the trial have one id, so this must precede the hint that always fits.
  - goal: [database, power, weaknesses]
    when: >-
      resources('wp_group').exists(r, !r.operations.exists(op, op.name == 'monitor' && seconds(op.interval) > 0
      && seconds(op.interval) <= 60 && op.all(key, key != 'enabled' || op[key] != 'false')))
    nudge: {ko: pcs resource config에서 monitor 작업을 확인합니다., en: Check the monitor operations in pcs resource config.}
    diagnosis:
      ko: 장애는 monitor가 발견하는데, 1분 이내 간격으로 실행되는 monitor가 없는 리소스가 있습니다.
      en: Only a monitor finds a failure, and a resource has none that runs at least once a minute.
    command:
      machine: node1
      type: pcs resource update fact(resources('wp_group').filter(r, !r.operations.exists(op, op.name == 'monitor' && seconds(op.interval) > 0 && seconds(op.interval) <= 60 && op.all(key, key != 'enabled' || op[key] != 'false')))[0].id) op monitor interval=10s
  - goal: database
    nudge: {ko: 데이터베이스가 실행되는 노드에서 mysql -u wp -pcentos wordpress로 접속해 봅니다., en: Try mysql -u wp -pcentos wordpress on the node that runs the database.}
    diagnosis: {ko: wp-config.php에 적은 데이터베이스와 계정이 MariaDB에 있어야 합니다., en: MariaDB needs the database and the account that wp-config.php names.}
    command:
      machine: runs(wp_db)
      type: mysql -e "create database if not exists wordpress; grant all on wordpress.* to wp@localhost identified by 'centos'"

  - goal: site
    nudge: {ko: '브라우저에서 http://192.168.90.250/ 주소를 엽니다.', en: 'Open http://192.168.90.250/ in the browser.'}
    diagnosis: {ko: Welcome 페이지가 보이면 설치 양식을 채웁니다. curl로도 제출할 수 있습니다., en: 'If the Welcome page appears, fill in the installation form. curl can submit it too.'}
    command:
      machine: node4
      type: curl -so /dev/null -d 'weblog_title=Blog&user_name=admin&admin_password=centos&admin_email=admin@example.com' 'http://192.168.90.250/wp-admin/install.php?step=2'

  - goal: post
    when: >-
      file(runs('wp_db'), '/wp/mysql/wordpress/wp_options.ibd') != '' && !file(runs('wp_db'), '/wp/mysql/wordpress/wp_options.ibd').contains('http://192.168.90.250')
    nudge: {ko: 첫 페이지의 링크가 어느 주소를 가리키는지 확인합니다., en: Check which address the links on the front page use.}
    diagnosis:
      ko: WordPress는 설치할 때의 주소를 기억하므로, 그 주소가 가상 IP여야 합니다.
      en: WordPress remembers the address that it was installed from, which must be the virtual IP.
    command:
      machine: runs(wp_db)
      type: mysql wordpress -e "update wp_options set option_value='http://192.168.90.250' where option_name in ('siteurl', 'home')"
  - goal: post
    nudge: {ko: 브라우저에서 블로그에 로그인합니다., en: Log in to the blog in the browser.}
    diagnosis:
      ko: Log In과 Add New Post를 차례로 누릅니다. admin / centos로 설치했다면 curl로도 글을 쓸 수 있습니다.
      en: Choose Log In, then Add New Post. If you installed as admin / centos, curl can post too.
    command:
      machine: node4
      type: |-
        curl -sc jar -d 'log=admin&pwd=centos' http://192.168.90.250/wp-login.php
        curl -sb jar -d 'post_title=Still+here&content=Written+before+the+failover' http://192.168.90.250/wp-admin/post-new.php

  - goal: [return, power, weaknesses]
    each: [node1, node2, node3]
    when: >-
      machines.$node.firewall.runtime.exists(service, !(service in machines.$node.firewall.permanent))
      || machines.$node.firewall.runtimePorts.exists(port, !(port in machines.$node.firewall.permanentPorts))
    nudge:
      ko: $node에서 firewall-cmd --list-all의 출력을 --permanent가 있을 때와 없을 때 비교합니다.
      en: On $node, compare firewall-cmd --list-all with and without --permanent.
    diagnosis: {ko: 영구 설정에 없는 규칙이 있어 재부팅하면 사라집니다., en: "A rule isn't permanent, so a reboot loses it."}
    command: {machine: $node, type: firewall-cmd --runtime-to-permanent}
  - goal: [power, weaknesses]
    when: same(option('no-quorum-policy'), 'ignore')
    nudge: {ko: pcs property 출력을 확인합니다., en: Check pcs property.}
    diagnosis:
      ko: no-quorum-policy가 ignore이면 쿼럼을 잃은 쪽도 리소스를 실행합니다.
      en: With no-quorum-policy=ignore, a side without quorum runs resources too.
    command: {machine: node1, type: pcs property set no-quorum-policy=stop}
  - goal: weaknesses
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
  - goal: return
    nudge: {ko: 돌아온 노드가 그룹을 다시 가져갈 이유가 있습니까?, en: Has the returning node any reason to take the group back?}
    diagnosis:
      ko: 돌아온 노드는 스스로 합류해야 하고, 그 위치 점수는 그룹의 stickiness보다 작아야 합니다.
      en: A returning node must rejoin by itself, with a location score below the group's stickiness.
    command: {machine: node1, type: crm_simulate -sL}
  - goal: power
    nudge: {ko: 다른 노드가 넘겨받으려면 무엇이 필요합니까?, en: What does another node need in order to take over?}
    diagnosis:
      ko: 페이지와 게시물은 /wp에, 패키지와 설정 파일, php-fpm은 노드마다 있어야 합니다.
      en: Pages and posts must be on /wp, and packages, configuration files and php-fpm on every node.
    command: {machine: node1, type: pcs status --full}

exam:
  - id: return
    title: {ko: 전원이 꺼졌던 노드가 다시 켜집니다., en: A node that lost power comes back.}
    weight: 1
    do:
      - run: {machine: node1, command: pcs resource move-with-constraint wp_group $(crm_node -n) --wait=120; pcs resource clear wp_group; sync}
      - powerOff: node1
      - wait: 60
      - run: {machine: host, command: virsh start node1}
    expect:
      - within: 90
        holds: size(machines.node2.cluster.online) >= 3 && runs('wp_web') in ['node2', 'node3']
        text: {ko: 노드는 클러스터에 합류하고 그룹은 페일백하지 않습니다., en: 'It rejoins, and the group does not fail back.'}
  - id: database
    title: {ko: MariaDB 프로세스를 강제 종료합니다., en: MariaDB is killed.}
    weight: 1
    do:
      - run: {machine: node4, command: curl -fs http://192.168.90.250/ > /tmp/before}
      - run: {machine: "runs(wp_web)", command: "true > /var/log/pcs-alert.log; pkill -9 'mariadbd|mysqld'"}
      - run: {machine: node4, command: rm -f /tmp/after; systemd-run bash -c 'until curl -fsm 2 -o /tmp/after http://192.168.90.250/; do sleep 2; done'}
    expect:
      - within: 90
        holds: file('node4', '/tmp/after') != '' && file('node4', '/tmp/after') == file('node4', '/tmp/before')
        text: {ko: 같은 글을 다시 읽을 수 있습니다., en: The same posts can be read again.}
      - within: 90
        holds: file(runs('wp_db'), '/var/log/pcs-alert.log').contains('wp_db')
        text: {ko: pcs-alert.log에 장애가 기록됩니다., en: The failure is logged in pcs-alert.log.}

promises:
  - id: power
    weight: 2
    served: 192.168.90.250
    keepsWrites: 192.168.90.250
    succeeds: node4# curl -fsSm 3 192.168.90.250 | grep -E 'p=([2-9]|1[0-9])'
    under: [power-off, uplink]
    within: 90

symptoms:
  - {at: start, machine: node1, run: useradd operator, shows: already exists}
  - {at: end, machine: node1, run: "for n in node{1..3}; do ssh $n 'systemctl stop php-fpm'; done; curl -s http://192.168.90.250/", shows: 503 Service Unavailable}
  - {at: end, machine: node1, run: "ssh $(crm_resource -WQ -r wp_fs) \"sed -i s/centos/wrong/ /wp/html/wp-config.php\"; curl -s http://192.168.90.250/", shows: Error establishing a database connection}
