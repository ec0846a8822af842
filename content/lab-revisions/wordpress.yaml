# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: 1dce6203104f6059
  releases:
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: wordpress
    format: 12
    title:
      ko: "종합문제: WordPress와 MariaDB"
      en: "Final exercise: WordPress and MariaDB"
    world: san
    machines:
      - node1
      - node2
      - node3
      - node4
      - host
    goals:
      - id: cluster
        text:
          ko: node1~3으로 구성한 클러스터 wordpress-srv가 부팅할 때 시작하고, 모든 노드를 펜싱할 수 있습니다.
          en: node1 to node3 form the cluster wordpress-srv, which starts at boot and can fence every node.
        settling: "!idle"
        checks:
          - each:
              - node1
              - node2
              - node3
            holds: machines.$node.running || machines.$node.booting
            otherwise:
              ko: $node의 전원이 꺼져 있습니다.
              en: $node is powered off.
          - holds: machines.node1.cluster.configured
            otherwise:
              ko: 클러스터가 없습니다.
              en: There is no cluster.
          - holds: machines.node1.cluster.name == 'wordpress-srv'
            otherwise:
              ko: 클러스터 이름이 wordpress-srv가 아닙니다.
              en: The cluster is not named wordpress-srv.
          - each:
              - node1
              - node2
              - node3
            holds: machines.$node.cluster.online.exists(n, n.startsWith('$node'))
            otherwise:
              ko: $node 노드가 온라인 상태가 아닙니다.
              en: $node is not online.
          - each:
              - node1
              - node2
              - node3
            holds: machines.$node.units.pacemaker.enabled
            otherwise:
              ko: $node에서 부팅할 때 클러스터가 시작하지 않습니다.
              en: The cluster does not start at boot on $node.
          - running: fence_scsi
          - running: stonith
          - fenceable: all
          - probe:
              machine: node1
              run: fence_scsi --action=status --plug=$(crm_node -n) --devices=/dev/sdb
            otherwise:
              ko: /dev/sdb에 node1의 키가 등록되어 있지 않아 펜싱이 이 디스크를 보호하지 못합니다.
              en: node1's key is not registered on /dev/sdb, so fencing doesn't protect that disk.
      - id: operator
        text:
          ko: operator가 ACL에 따라 클러스터를 관리할 수 있습니다.
          en: An ACL allows operator to manage the cluster.
        checks:
          - each:
              - node1
              - node2
              - node3
            holds: inGroup('$node', 'operator', 'haclient') && password('$node', 'operator', 'centos')
            otherwise:
              ko: $node에서 operator가 haclient 그룹에 없거나 암호가 centos가 아닙니다.
              en: On $node, operator is not in haclient, or its password is not centos.
          - holds: property('enable-acl').matches('(?i)^(true|yes|on|y|1)$')
            otherwise:
              ko: ACL이 꺼져 있습니다.
              en: ACLs are disabled.
          - probe:
              machine: node1
              user: operator
              run: /usr/sbin/cibadmin -C -o resources -X '<template id="acl-probe" class="ocf" provider="pacemaker" type="Dummy"/>' && /usr/sbin/crm_attribute -t nodes -n standby -v on
            otherwise:
              ko: operator에게 리소스나 노드를 관리할 권한이 없습니다.
              en: operator is not allowed to manage both resources and nodes.
      - id: alert
        text:
          ko: pcs-alert가 모든 노드에서 /var/log/pcs-alert.log에 이벤트를 기록합니다.
          en: pcs-alert logs events to /var/log/pcs-alert.log on every node.
        checks:
          - holds: "['node1', 'node2', 'node3'].exists(n, cib(n, \"//alert[@id='pcs-alert' and @path='/var/lib/pacemaker/alert_file.sh']/recipient[@value='/var/log/pcs-alert.log']\"))"
            otherwise:
              ko: 본문의 스크립트와 수신자를 지정한 pcs-alert가 없습니다.
              en: There is no pcs-alert with the script and recipient from the text.
          - each:
              - node1
              - node2
              - node3
            probe:
              machine: $node
              user: hacluster
              run: test -x /var/lib/pacemaker/alert_file.sh -a -s /var/lib/pacemaker/alert_file.sh -a -w /var/log/pcs-alert.log
            otherwise:
              ko: $node에서 hacluster가 스크립트를 실행하거나 로그에 쓸 수 없습니다.
              en: On $node, hacluster cannot run the script or write the log.
          - each:
              - node1
              - node2
              - node3
            holds: file('$node', '/var/lib/pacemaker/alert_file.sh').contains('CRM_alert_recipient')
            otherwise:
              ko: $node의 alert_file.sh가 파일용 예제 에이전트가 아닙니다.
              en: alert_file.sh on $node is not the sample agent for files.
      - id: servers
        text:
          ko: 어느 노드든 /wp에 있는 웹 사이트와 데이터베이스를 실행할 수 있습니다.
          en: Any node can run a web site and a database from /wp.
        checks:
          - each:
              - node1
              - node2
              - node3
            holds: "['httpd', 'php-fpm', 'php-mysqlnd', 'mariadb-server'].all(p, p in machines.$node.packages)"
            otherwise:
              ko: $node에 httpd, php-fpm, php-mysqlnd, mariadb-server가 모두 있어야 합니다.
              en: $node needs httpd, php-fpm, php-mysqlnd and mariadb-server.
          - each:
              - node1
              - node2
              - node3
            holds: machines.$node.units['php-fpm'].enabled && machines.$node.units['php-fpm'].active || size(resources('php-fpm') + resources('php-fpm.service')) > 0
            otherwise:
              ko: $node에서 php-fpm이 지금 또는 재부팅 뒤에 실행되지 않습니다.
              en: php-fpm does not run on $node, now or after a reboot.
          - each:
              - node1
              - node2
              - node3
            holds: "!machines.$node.units.httpd.enabled && !machines.$node.units.mariadb.enabled"
            otherwise:
              ko: $node에서 부팅할 때 systemd가 httpd나 mariadb를 시작합니다.
              en: systemd starts httpd or mariadb at boot on $node.
          - each:
              - node1
              - node2
              - node3
            admits:
              machine: $node
              from: 192.168.90.140
              port: 80
            otherwise:
              ko: $node의 방화벽이 지금 또는 재부팅 뒤에 HTTP를 막습니다.
              en: The firewall of $node blocks HTTP, now or after a reboot.
          - each:
              - node1
              - node2
              - node3
            holds: "[parameter('wp_web', 'configfile')].map(conf, httpd(inside(conf, '/wp') ? runs('Filesystem directory=/wp') : '$node', conf)) .all(server, server.hasStatusPage && server.documentRoots.exists(dir, same(dir, '/wp/html')))"
            otherwise:
              ko: $node의 httpd 설정에 오류가 있거나, DocumentRoot /wp/html 또는 상태 페이지가 빠져 있습니다.
              en: The configuration of httpd on $node has an error, or lacks DocumentRoot /wp/html or a status page.
          - each:
              - node1
              - node2
              - node3
            probe:
              machine: $node
              run: options=$(/usr/libexec/mysqld --print-defaults); last=${options##*--datadir=}; [[ $(readlink -m "${last%% *}")/ == /wp/mysql/* || $(crm_resource -r wp_db -g datadir)/ == /wp/mysql/* ]]
            otherwise:
              ko: $node에서 MariaDB의 datadir이 /wp/mysql이 아닙니다.
              en: The MariaDB datadir on $node is not /wp/mysql.
          - holds: resources('wp_db').all(r, !r.agent.endsWith('heartbeat:mysql') || inside(parameter(r.id, 'datadir'), '/wp/mysql'))
            otherwise:
              ko: wp_db의 datadir 파라미터가 /wp/mysql이 아닙니다. 이 에이전트는 my.cnf의 값을 쓰지 않습니다.
              en: The parameter datadir of wp_db is not /wp/mysql. This agent overrides the value in my.cnf.
          - each:
              - node1
              - node2
              - node3
            holds: "!enforcesLabels || ['', '/any/file'].all(below, defaultLabel('$node', '/wp/html' + below).matches('^(httpd_sys|public).*_content') && defaultLabel('$node', '/wp/mysql' + below) == 'mysqld_db_t')"
            otherwise:
              ko: $node의 SELinux에 /wp/html과 /wp/mysql의 레이블 규칙이 없습니다. 그 노드에서 레이블을 복원하면 서비스가 중단됩니다.
              en: SELinux on $node lacks the label rules for /wp/html and /wp/mysql. Restoring labels there would break the service.
      - id: volume
        text:
          ko: 공유 디스크의 wp-vg/wp-lv를 어느 노드든 넘겨받아 /wp에 마운트할 수 있습니다.
          en: Any node can take over wp-vg/wp-lv on the shared disk and mount it on /wp.
        settling: "!idle"
        checks:
          - each:
              - node1
              - node2
              - node3
            holds: lvm('$node').systemId != ''
            otherwise:
              ko: $node에 LVM 시스템 ID가 없습니다.
              en: $node has no LVM system ID.
          - each:
              - node1
              - node2
              - node3
            holds: "'wp-vg' in lvm('$node').vgs"
            otherwise:
              ko: $node에서 wp-vg가 보이지 않습니다.
              en: $node does not see wp-vg.
          - holds: lvm('node1').vgs['wp-vg'].systemId != ''
            otherwise:
              ko: wp-vg에 시스템 ID가 없습니다.
              en: wp-vg has no system ID.
          - holds: "['node1', 'node2', 'node3'].exists(n, 'wp-lv' in lvm(n).vgs['wp-vg'].lvs && lvm(n).vgs['wp-vg'].lvs['wp-lv'].filesystem == 'xfs')"
            otherwise:
              ko: XFS로 포맷한 wp-lv가 없습니다.
              en: There is no wp-lv that is formatted with XFS.
          - running: LVM-activate vgname=wp-vg
          - running: Filesystem directory=/wp
          - holds: file(runs('Filesystem directory=/wp'), '/proc/mounts').matches(r'/wp-+vg[-/]wp-+lv /wp ')
            otherwise:
              ko: /wp에 마운트된 장치가 wp-vg의 볼륨이 아닙니다.
              en: The device that is mounted on /wp is not the volume in wp-vg.
      - id: group
        text:
          ko: 볼륨, 가상 IP, 데이터베이스, 웹 서버가 wp_group으로 함께 실행되고, 클러스터만 이를 제어하며, 불필요하게 이동하지 않습니다.
          en: The volume, virtual IP, database and web server run together as wp_group, under the cluster's control alone, and do not move without need.
        settling: "!idle"
        checks:
          - holds: file(runs('Filesystem'), '/wp/html/wp-load.php') != ''
            otherwise:
              ko: 공유 볼륨의 /wp/html에 WordPress가 없습니다.
              en: WordPress is not in /wp/html on the shared volume.
          - running: IPaddr2 ip=192.168.90.250
          - running: wp_db
          - running: wp_web
          - holds: "['LVM-activate vgname=wp-vg', 'Filesystem directory=/wp', 'IPaddr2 ip=192.168.90.250', 'wp_db', 'wp_web'].all(r, 'wp_group' in resource(r).parents)"
            otherwise:
              ko: 다섯 리소스가 모두 wp_group에 있어야 합니다.
              en: All five resources must be in wp_group.
          - startsBefore:
              - LVM-activate vgname=wp-vg
              - Filesystem directory=/wp
              - wp_db
          - startsBefore:
              - Filesystem directory=/wp
              - wp_web
          - each:
              - node1
              - node2
              - node3
            holds: "!cib('node1', \"//node_state[starts-with(@uname, '$node')]//*[@rc-code='5' or starts-with(@name, 'fail-count-') and @value='INFINITY']\")"
            otherwise:
              ko: $node에 실패 기록이 남아 있어 서비스를 넘겨받을 수 없습니다.
              en: A recorded failure keeps $node from taking over.
          - holds: resources('wp_group').exists(r, score(meta(r.id, 'resource-stickiness')) > 0)
            otherwise:
              ko: wp_group에 resource-stickiness가 없습니다.
              en: wp_group has no resource-stickiness.
          - each:
              - node1
              - node2
              - node3
            takesOver:
              resource: wp_group
              on: $node
          - reviewed:
              - mount-at-boot
              - unmanaged
              - maintenance-mode
          - each:
              - node1
              - node2
              - node3
            holds: "['node1', 'node2', 'node3'].all(other, preference('$node', 'wp_group') - preference(other, 'wp_group') <= sum(resources('wp_group').map(r, score(meta(r.id, 'resource-stickiness')))))"
            otherwise:
              ko: $node의 위치 점수가 스티키니스보다 커서 wp_group이 페일백합니다.
              en: wp_group would fail back to $node, whose location score outweighs the stickiness.
      - id: database
        text:
          ko: WordPress가 데이터베이스에 접속할 수 있습니다.
          en: WordPress can connect to its database.
        settling: "!idle"
        checks:
          - holds: file(runs('wp_web'), '/wp/html/wp-config.php') != ''
            otherwise:
              ko: 웹 서버가 실행 중이 아니거나 wp-config.php가 없습니다.
              en: The web server is not running, or there is no wp-config.php.
          - servedAt:
              address: http://192.168.90.250/
              from: node4
      - id: site
        text:
          ko: 설치를 마친 WordPress가 http://192.168.90.250/ 주소에서 응답합니다.
          en: WordPress is installed, and answers at http://192.168.90.250/.
        settling: "!idle"
        checks:
          - holds: runs('wp_web') != ''
            otherwise:
              ko: 웹 서버가 실행 중이 아닙니다.
              en: The web server is not running.
          - probe:
              machine: node4
              run: curl -fsm 3 http://192.168.90.250/
              shows: wp-login
            otherwise:
              ko: 블로그의 첫 페이지가 나오지 않습니다. 브라우저에서 확인하십시오.
              en: The blog's front page does not appear. Check it in the browser.
      - id: post
        text:
          ko: 직접 쓴 글이 첫 페이지에 있고, 링크가 가상 IP를 가리킵니다.
          en: A post of your own is on the front page, and its link uses the virtual IP.
        settling: "!idle"
        checks:
          - holds: runs('wp_web') != ''
            otherwise:
              ko: 웹 서버가 실행 중이 아닙니다.
              en: The web server is not running.
          - probe:
              machine: node4
              run: curl -fsm 3 http://192.168.90.250/
              shows: 90\.250/\?p=([2-9]|1[0-9])
            otherwise:
              ko: 새 글이 없거나 글의 링크가 가상 IP를 가리키지 않습니다.
              en: There is no new post, or its link does not use the virtual IP.
    exam:
      - id: return
        title:
          ko: 전원이 꺼졌던 노드가 다시 켜집니다.
          en: A node that lost power comes back.
        weight: 1
        do:
          - run:
              machine: node1
              command: pcs resource move-with-constraint wp_group $(crm_node -n) --wait=120; pcs resource clear wp_group; sync
          - powerOff: node1
          - wait: 60
          - run:
              machine: host
              command: virsh start node1
        expect:
          - within: 90
            holds: size(machines.node2.cluster.online) >= 3 && runs('wp_web') in ['node2', 'node3']
            text:
              ko: 노드는 클러스터에 합류하고 그룹은 페일백하지 않습니다.
              en: It rejoins, and the group does not fail back.
      - id: database
        title:
          ko: MariaDB 프로세스를 강제 종료합니다.
          en: MariaDB is killed.
        weight: 1
        do:
          - run:
              machine: node4
              command: curl -fs http://192.168.90.250/ > /tmp/before
          - run:
              machine: runs(wp_web)
              command: true > /var/log/pcs-alert.log; pkill -9 'mariadbd|mysqld'
          - run:
              machine: node4
              command: rm -f /tmp/after; systemd-run bash -c 'until curl -fsm 2 -o /tmp/after http://192.168.90.250/; do sleep 2; done'
        expect:
          - within: 90
            holds: file('node4', '/tmp/after') != '' && file('node4', '/tmp/after') == file('node4', '/tmp/before')
            text:
              ko: 같은 글을 다시 읽을 수 있습니다.
              en: The same posts can be read again.
          - within: 90
            holds: file(runs('wp_db'), '/var/log/pcs-alert.log').contains('wp_db')
            text:
              ko: pcs-alert.log에 장애가 기록됩니다.
              en: The failure is logged in pcs-alert.log.
    promises:
      - id: power
        weight: 2
        served: 192.168.90.250
        keepsWrites: 192.168.90.250
        succeeds: node4# curl -fsSm 3 192.168.90.250 | grep -E 'p=([2-9]|1[0-9])'
        under:
          - power-off
          - uplink
        within: 90
  files:
    before.sh: |
      # node1 gets into all three nodes without a password.
      node1# ssh-keygen -q -N '' -f ~/.ssh/id_rsa; for n in node{1..3}; do ssh-keyscan $n $n.example.com >> ~/.ssh/known_hosts; sshpass -p centos ssh-copy-id $n; done
- revision: 67e80356b1783f9a
  releases:
    - 1.1.0
  changes:
    lab/goals/cluster/checks/8..9: []
    lab/goals/group/checks/11..12: []
- revision: 79bda49bac10ea98
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: b75ea697f1cf19a3
  releases:
    - 0.13.0
  changes:
    lab/format: 10
- revision: e33dc66077c20076
  releases:
    - 0.10.0
    - 0.11.0
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/goals/servers/checks/3/admits: null
    lab/goals/servers/checks/3/holds: allows('$node', '192.168.90.140', 80)
    lab/exam/0..0:
      - id: power
        title:
          ko: 그룹이 실행되는 노드의 전원이 꺼집니다.
          en: The node that runs the group loses power.
        weight: 1
        do:
          - run:
              machine: node4
              command: curl -fs http://192.168.90.250/ > /tmp/before
          - run:
              machine: runs(wp_web)
              command: sync
          - powerOff: runs(wp_web)
          - run:
              machine: node4
              command: rm -f /tmp/after; systemd-run bash -c 'until curl -fsm 2 -o /tmp/after http://192.168.90.250/; do sleep 2; done'
        expect:
          - within: 90
            holds: file('node4', '/tmp/after') != '' && file('node4', '/tmp/after') == file('node4', '/tmp/before')
            text:
              ko: 같은 글을 다시 읽을 수 있습니다.
              en: The same posts can be read again.
    lab/exam/1..1:
      - id: cable
        title:
          ko: 그룹이 실행되는 노드의 eth1이 끊어집니다.
          en: The node that runs the group loses eth1.
        weight: 1
        do:
          - run:
              machine: node4
              command: curl -fs http://192.168.90.250/ > /tmp/before
          - run:
              machine: runs(wp_web)
              command: sync
          - unplug: runs(wp_web) eth1
          - run:
              machine: node4
              command: rm -f /tmp/after; systemd-run bash -c 'until curl -fsm 2 -o /tmp/after http://192.168.90.250/; do sleep 2; done'
        expect:
          - within: 90
            holds: file('node4', '/tmp/after') != '' && file('node4', '/tmp/after') == file('node4', '/tmp/before')
            text:
              ko: 같은 글을 다시 읽을 수 있습니다.
              en: The same posts can be read again.
    lab/promises: null
- revision: 436c93ea4fe480fa
  releases:
    - 0.9.0
  changes:
    lab/format: 8
    lab/goals/operator/checks/2..3:
      - probe:
          machine: node1
          user: operator
          run: /usr/sbin/crm_attribute --type rsc_defaults --name priority --update 1
        otherwise:
          ko: operator에게 설정을 바꿀 권한이 없습니다.
          en: operator is not allowed to change the configuration.
    lab/goals/alert/checks/2..3: []
    lab/goals/servers/checks/4..5:
      - each:
          - node1
          - node2
          - node3
        probe:
          machine: $node
          run: grep -rqiE '^[^#]*DocumentRoot +.?/wp/html' /etc/httpd && grep -rqiE '^[^#]*SetHandler +.?server-status' /etc/httpd
        otherwise:
          ko: $node의 DocumentRoot가 /wp/html이 아니거나 상태 페이지 설정이 없습니다.
          en: On $node, DocumentRoot is not /wp/html or there is no status page.
    lab/goals/servers/checks/5/probe/run: crm_resource -r wp_db -g datadir | grep ^/ || cat /etc/my.cnf /etc/my.cnf.d/*.cnf | grep '^ *datadir' | tail -1
    lab/goals/servers/checks/5/probe/shows: (^|= *"?)/wp/mysql
    lab/goals/servers/checks/6..7: []
    lab/goals/servers/checks/7/holds: "!enforcesLabels || ['/wp.*httpd_sys_(rw_)?content_t', '/wp/mysql.*mysqld_db_t'].all(rule, file('$node', '/etc/selinux/targeted/contexts/files/file_contexts.local').matches(rule))"
    lab/goals/volume/checks/6..7: []
    lab/goals/post/checks/1..2:
      - probe:
          machine: node4
          run: curl -fsm 3 http://192.168.90.250/
          shows: \?p=([2-9]|1[0-9])
        otherwise:
          ko: 새 글이 없습니다.
          en: There is no new post.
      - probe:
          machine: node4
          run: curl -fsm 3 http://192.168.90.250/
          shows: 90\.250/\?p=
        otherwise:
          ko: 글의 링크가 가상 IP를 가리키지 않습니다.
          en: The links to the posts do not use the virtual IP.
- revision: e51c79d02308d6b1
  releases:
    - 0.6.0
    - 0.7.0
    - 0.8.0
    - 0.8.1
  changes:
    lab/format: 6
    lab/goals/cluster/checks/5..6:
      - reviewed:
          - fencing-not-required
          - startup-fencing-off
          - quorum-ignored
          - node-holds-quorum
          - quorum-too-low
    lab/goals/operator/checks/0..1:
      - each:
          - node1
          - node2
          - node3
        holds: file('$node', '/etc/group').matches('haclient:.*operator') && file('$node', '/etc/shadow').contains('operator:$')
        otherwise:
          ko: $node에서 operator가 haclient 그룹에 없거나 암호가 없습니다.
          en: On $node, operator is not in haclient or has no password.
    lab/goals/alert/checks/1/probe/run: test -x /var/lib/pacemaker/alert_file.sh -a -w /var/log/pcs-alert.log
    lab/goals/servers/checks/4/probe/run: cd /etc/httpd; grep -rqiE '^[^#]*DocumentRoot +.?/wp/html' conf conf.d && grep -rqiE '^[^#]*SetHandler +.?server-status' conf conf.d
    lab/goals/servers/checks/5/probe/run: cat /etc/my.cnf /etc/my.cnf.d/*.cnf | grep '^ *datadir' | tail -1
    lab/goals/servers/checks/5/probe/shows: = *"?/wp/mysql
    lab/goals/volume/checks/3..4:
      - holds: "['node1', 'node2', 'node3'].exists(n, 'wp-lv' in lvm(n).vgs['wp-vg'].lvs && lvm(n).vgs['wp-vg'].lvs['wp-lv'].filesystem != '')"
        otherwise:
          ko: 파일 시스템을 만든 wp-lv가 없습니다.
          en: There is no wp-lv with a file system.
    lab/goals/group/checks/4/holds: "['LVM-activate', 'Filesystem', 'IPaddr2', 'wp_db', 'wp_web'].all(r, 'wp_group' in resource(r).parents)"
    lab/goals/group/checks/8/holds: resources('wp_group').exists(r, 'resource-stickiness' in r.meta && !r.meta['resource-stickiness'].matches('^[-0]'))
    lab/goals/group/checks/9..11:
      - each:
          - node1
          - node2
          - node3
        mayRun:
          resource: wp_group
          on: $node
      - reviewed:
          - mount-at-boot
          - no-monitor
          - failure-ignored
          - failure-not-recovered
          - unmanaged
          - maintenance-mode
          - selinux-not-enforcing
- revision: 7faed6366b4ced12
  releases:
    - 0.6.0
  changes:
    lab/goals/servers/checks/6/holds: null
    lab/goals/servers/checks/6/probe:
      machine: $node
      run: matchpathcon -n /wp/html/index.php /wp/mysql/ibdata1
      shows: httpd_sys_(rw_)?content_t:s0\n.*mysqld_db_t
- revision: a1da700690fbecb2
  releases:
    - 0.5.0
    - 0.6.0
  changes:
    lab/format: 5
    lab/goals/servers/checks/6..7: []
    lab/goals/group/checks/10/reviewed/6..7: []
- revision: 5d3d207693163159
  releases:
    - 0.4.0
  changes:
    lab/format: 2
    lab/goals/cluster/checks/5..6:
      - holds: property('no-quorum-policy') != 'ignore'
        otherwise:
          ko: no-quorum-policy가 ignore입니다.
          en: no-quorum-policy is ignore.
    lab/goals/servers/checks/1/holds: machines.$node.units['php-fpm'].enabled && machines.$node.units['php-fpm'].active || size(resources('systemd:php-fpm')) > 0
    lab/goals/group/text/ko: 볼륨, 가상 IP, 데이터베이스, 웹 서버가 wp_group으로 함께 실행되고 불필요하게 이동하지 않습니다.
    lab/goals/group/text/en: The volume, virtual IP, database and web server run together as wp_group, and do not move without need.
    lab/goals/group/checks/10..11: []
- revision: 6da276498d905ea0
  releases:
    - 0.3.0
    - 0.4.0
  changes:
    lab/goals/group/checks/9..10: []
- revision: ebac83fa357280cb
  releases:
    - 0.1.0
    - 0.2.0
  print: 21971c33afb7486e
  changes:
    lab/format: null
    lab/goals/cluster/text/ko: node1~3이 부팅할 때 시작하는 클러스터 wordpress-srv이고 펜싱이 됩니다.
    lab/goals/cluster/text/en: node1 to node3 are the cluster wordpress-srv, which starts at boot and can fence.
    lab/goals/cluster/checks/0..1:
      - holds: "['node1', 'node2', 'node3'].all(n, machines[n].running || machines[n].booting)"
        otherwise:
          ko: 꺼져 있는 노드가 있습니다.
          en: A node is switched off.
      - holds: machines.node1.cluster.name in ['', 'wordpress-srv']
        otherwise:
          ko: 클러스터 이름이 wordpress-srv가 아닙니다.
          en: The cluster's name isn't wordpress-srv.
    lab/goals/cluster/checks/2..8:
      - holds: "['node1', 'node2', 'node3'].all(n, machines[n].hostname in machines.node1.cluster.online && machines[n].units.pacemaker.enabled)"
        otherwise:
          ko: 온라인이 아니거나 부팅할 때 시작하지 않는 노드가 있습니다.
          en: A node isn't online, or wouldn't be after a boot.
      - holds: "['node1', 'node2', 'node3'].exists(n, cib(n, \"//primitive[@class='stonith']\"))"
        otherwise:
          ko: 펜스 장치가 없습니다.
          en: There is no fence device.
      - holds: "!cib('node1', \"//nvpair[@name='stonith-enabled' and @value='false']\") && machines.node1.cluster.resources.exists(r, machines.node1.cluster.resources[r].agent.startsWith('stonith') && machines.node1.cluster.resources[r].running != [])"
        otherwise:
          ko: 펜싱이 꺼져 있거나 장치가 실행 중이 아닙니다.
          en: Fencing is off, or its device doesn't run.
    lab/goals/cluster/level: required
    lab/goals/operator/text/en: operator may manage the cluster, by an ACL.
    lab/goals/operator/checks/0..1:
      - holds: "['node1', 'node2', 'node3'].all(n, file(n, '/etc/group').matches('haclient:.*operator') && file(n, '/etc/shadow').contains('operator:$'))"
        otherwise:
          ko: operator가 haclient 그룹이 아니거나 암호가 없는 노드가 있습니다.
          en: On some node operator isn't in haclient, or has no password.
      - holds: "['node1', 'node2', 'node3'].exists(n, cib(n, \"//acl_role[@id=//acl_target[@id='operator']/role/@id]/acl_permission[@kind='write']\"))"
        otherwise:
          ko: operator에게 쓰기 권한이 있는 역할이 없습니다.
          en: operator has no role that may write.
    lab/goals/operator/checks/1/holds: "['node1', 'node2', 'node3'].exists(n, cib(n, \"//nvpair[@name='enable-acl' and @value='true']\"))"
    lab/goals/operator/checks/2..3: []
    lab/goals/operator/level: required
    lab/goals/alert/text/en: pcs-alert writes events to /var/log/pcs-alert.log on every node.
    lab/goals/alert/checks/0/otherwise/ko: 그 스크립트와 수신자를 가진 pcs-alert가 없습니다.
    lab/goals/alert/checks/0/otherwise/en: There is no pcs-alert with that script and that recipient.
    lab/goals/alert/checks/1..2:
      - probe:
          machine: node1
          run: test -x /var/lib/pacemaker/alert_file.sh -a -w /var/log/pcs-alert.log
          user: hacluster
        otherwise:
          ko: node1에서 hacluster가 스크립트를 실행하거나 로그에 쓰지 못합니다.
          en: On node1, hacluster can't run the script or write the log.
      - probe:
          machine: node2
          run: test -x /var/lib/pacemaker/alert_file.sh -a -w /var/log/pcs-alert.log
          user: hacluster
        otherwise:
          ko: node2에서 hacluster가 스크립트를 실행하거나 로그에 쓰지 못합니다.
          en: On node2, hacluster can't run the script or write the log.
      - probe:
          machine: node3
          run: test -x /var/lib/pacemaker/alert_file.sh -a -w /var/log/pcs-alert.log
          user: hacluster
        otherwise:
          ko: node3에서 hacluster가 스크립트를 실행하거나 로그에 쓰지 못합니다.
          en: On node3, hacluster can't run the script or write the log.
    lab/goals/alert/level: required
    lab/goals/servers/text/en: Any node can run a web site and a database that lie in /wp.
    lab/goals/servers/checks/0..6:
      - holds: "['node1', 'node2', 'node3'].all(n, ['httpd', 'php-fpm', 'php-mysqlnd', 'mariadb-server'].all(p, p in machines[n].packages))"
        otherwise:
          ko: httpd, php-fpm, php-mysqlnd, mariadb-server 중 빠진 것이 있는 노드가 있습니다.
          en: A node lacks httpd, php-fpm, php-mysqlnd or mariadb-server.
      - holds: "['node1', 'node2', 'node3'].all(n, machines[n].units['php-fpm'].enabled && machines[n].units['php-fpm'].active)"
        otherwise:
          ko: php-fpm이 지금 또는 재부팅 뒤에 실행되지 않는 노드가 있습니다.
          en: On some node php-fpm doesn't run, now or after a boot.
      - holds: "['node1', 'node2', 'node3'].all(n, !machines[n].units.httpd.enabled && !machines[n].units.mariadb.enabled)"
        otherwise:
          ko: httpd나 mariadb가 부팅할 때 스스로 시작하는 노드가 있습니다.
          en: A node starts httpd or mariadb by itself at boot.
      - holds: "['node1', 'node2', 'node3'].all(n, 'http' in machines[n].firewall.permanent && 'http' in machines[n].firewall.runtime)"
        otherwise:
          ko: 방화벽이 HTTP를 막는 노드가 있습니다.
          en: A node's firewall bars HTTP.
      - holds: "['node1', 'node2', 'node3'].all(n, file(n, '/etc/httpd/conf/httpd.conf').matches('(?m)^DocumentRoot \"?/wp/html') && file(n, '/etc/httpd/conf.d/server-status.conf').contains('SetHandler'))"
        otherwise:
          ko: DocumentRoot가 /wp/html이 아니거나 server-status.conf가 없는 노드가 있습니다.
          en: A node's DocumentRoot isn't /wp/html, or it has no server-status.conf.
      - holds: "['node1', 'node2', 'node3'].all(n, ['mariadb-server', 'wordpress'].exists(f, file(n, '/etc/my.cnf.d/' + f + '.cnf').matches('(?m)^datadir *= */wp/mysql')))"
        otherwise:
          ko: MariaDB의 datadir이 /wp/mysql이 아닌 노드가 있습니다.
          en: On some node MariaDB's datadir isn't /wp/mysql.
    lab/goals/servers/level: required
    lab/goals/volume/text/en: Any node can take over wp-vg/wp-lv on the shared disk, and mount it on /wp.
    lab/goals/volume/checks/0..2:
      - holds: "['node1', 'node2', 'node3'].all(n, lvm(n).systemId != '')"
        otherwise:
          ko: LVM system ID가 없는 노드가 있습니다.
          en: A node has no LVM system ID.
      - holds: "['node1', 'node2', 'node3'].all(n, 'wp-vg' in lvm(n).vgs)"
        otherwise:
          ko: wp-vg가 보이지 않는 노드가 있습니다.
          en: Not every node finds wp-vg.
    lab/goals/volume/checks/2/otherwise/ko: wp-vg에 system ID가 없습니다.
    lab/goals/volume/checks/3/otherwise/ko: 파일 시스템이 있는 wp-lv가 없습니다.
    lab/goals/volume/checks/4..6:
      - holds: "['node1', 'node2', 'node3'].exists(n, has(machines[n].cluster.resources.wp_lvm)) && ['node1', 'node2', 'node3'].exists(n, has(machines[n].cluster.resources.wp_fs))"
        otherwise:
          ko: wp_lvm과 wp_fs 리소스가 필요합니다.
          en: The resources wp_lvm and wp_fs are needed.
      - holds: "['node1', 'node2', 'node3'].exists(n, has(machines[n].cluster.resources.wp_fs) && machines[n].hostname in machines[n].cluster.resources.wp_fs.running)"
        otherwise:
          ko: wp_fs가 실행 중이 아닙니다.
          en: wp_fs doesn't run.
    lab/goals/volume/level: required
    lab/goals/group/text/ko: 볼륨, 주소, 데이터베이스, 웹 서버가 wp_group으로 함께 실행되고 제자리에 머뭅니다.
    lab/goals/group/text/en: Volume, address, database and web server run together as wp_group, and stay where they are.
    lab/goals/group/checks/0..9:
      - holds: "['node1', 'node2', 'node3'].exists(n, file(n, '/wp/html/wp-load.php') != '')"
        otherwise:
          ko: /wp/html에 WordPress가 없습니다.
          en: WordPress isn't in /wp/html.
      - holds: "['node1', 'node2', 'node3'].exists(n, ['wp_vip', 'wp_db', 'wp_web'].all(r, r in machines[n].cluster.resources))"
        otherwise:
          ko: wp_vip, wp_db, wp_web 리소스가 필요합니다.
          en: The resources wp_vip, wp_db and wp_web are needed.
      - holds: "['node1', 'node2', 'node3'].exists(n, cib(n, \"//group[@id='wp_group'][*/@id='wp_vip']/*[@id='wp_lvm']/following-sibling::*[@id='wp_fs']/following-sibling::*[@id='wp_db']/following-sibling::*[@id='wp_web']\"))"
        otherwise:
          ko: wp_group에 wp_vip가 있고 wp_lvm, wp_fs, wp_db, wp_web이 이 순서여야 합니다.
          en: wp_group needs wp_vip, and wp_lvm, wp_fs, wp_db, wp_web in this order.
      - holds: "['node1', 'node2', 'node3'].exists(n, has(machines[n].cluster.resources.wp_web) && machines[n].hostname in machines[n].cluster.resources.wp_web.running) && !cib('node1', \"//nvpair[starts-with(@name, 'fail-count-') and @value='INFINITY']\")"
        otherwise:
          ko: 그룹 전체가 실행 중이 아니거나 실패 기록이 노드를 막고 있습니다.
          en: Not all of the group runs, or a failure bars a node.
      - holds: "['node1', 'node2', 'node3'].exists(n, cib(n, \"//nvpair[@name='resource-stickiness' and (@value > 1 or @value='INFINITY')]\"))"
        otherwise:
          ko: resource-stickiness를 정하지 않았습니다.
          en: No resource-stickiness was set.
    lab/goals/group/level: required
    lab/goals/6..7: []
    lab/goals/site/text/ko: 설치된 WordPress가 http://192.168.90.250/에서 응답합니다.
    lab/goals/site/checks/0..1:
      - holds: "['node1', 'node2', 'node3'].exists(n, has(machines[n].cluster.resources.wp_web) && machines[n].hostname in machines[n].cluster.resources.wp_web.running) && ['node1', 'node2', 'node3'].exists(n, file(n, '/wp/html/wp-config.php') != '')"
        otherwise:
          ko: 웹 서버가 실행 중이 아니거나 wp-config.php가 없습니다.
          en: The web server doesn't run, or there is no wp-config.php.
      - probe:
          machine: node4
          run: curl -fsm 3 http://192.168.90.250/
        otherwise:
          ko: node4가 오류를 받습니다. 브라우저에서 확인합니다.
          en: node4 gets an error. Look at it in the browser.
    lab/goals/site/checks/1/otherwise/ko: 설치를 아직 마치지 않았습니다.
    lab/goals/site/checks/1/otherwise/en: The installation isn't done yet.
    lab/goals/site/level: required
    lab/goals/post/text/ko: 직접 쓴 글이 첫 페이지에 있고 링크가 VIP를 가리킵니다.
    lab/goals/post/text/en: A post of your own is on the first page, linked by the VIP.
    lab/goals/post/checks/0..3:
      - holds: "['node1', 'node2', 'node3'].exists(n, has(machines[n].cluster.resources.wp_web) && machines[n].hostname in machines[n].cluster.resources.wp_web.running)"
        otherwise:
          ko: 웹 서버가 실행 중이 아닙니다.
          en: The web server doesn't run.
      - probe:
          machine: node4
          run: curl -fsm 3 http://192.168.90.250/
          shows: 90\.250/\?p=([2-9]|1[0-9])
        otherwise:
          ko: VIP로 연결되는 새 글이 없습니다.
          en: No new post is linked by the VIP.
    lab/goals/post/level: extended
    lab/exam/power/title/ko: 그룹이 있는 노드의 전원이 나갑니다.
    lab/exam/power/title/en: The node with the group loses its power.
    lab/exam/power/weight: null
    lab/exam/power/do/0..0:
      - run:
          machine: node1
          command: pcs resource move-with-constraint wp_group node1.example.com --wait=120; pcs resource clear wp_group; sync
    lab/exam/power/do/1..3:
      - powerOff: node1
    lab/exam/return/title/ko: 전원이 나갔던 노드가 다시 켜집니다.
    lab/exam/return/title/en: The node that lost its power comes back.
    lab/exam/return/weight: null
    lab/exam/return/do/0/run/command: pcs resource move-with-constraint wp_group node1.example.com --wait=120; pcs resource clear wp_group; sync
    lab/exam/return/expect/0..1:
      - within: 90
        holds: "'node1.example.com' in machines.node2.cluster.online && machines.node2.cluster.resources.wp_web.running.exists(n, n != 'node1.example.com')"
        text:
          ko: 노드는 합류하고 그룹은 그대로 있습니다.
          en: It joins, and the group stays where it is.
    lab/exam/cable/title/ko: 그룹이 있는 노드의 eth1이 끊깁니다.
    lab/exam/cable/title/en: The node with the group loses eth1.
    lab/exam/cable/weight: null
    lab/exam/cable/do/0..0:
      - run:
          machine: node1
          command: pcs resource move-with-constraint wp_group node1.example.com --wait=120; pcs resource clear wp_group; sync
    lab/exam/cable/do/1..3:
      - unplug: node1 eth1
    lab/exam/database/title/ko: MariaDB 프로세스가 죽습니다.
    lab/exam/database/weight: null
    lab/exam/database/do/0..0:
      - run:
          machine: node1
          command: pcs resource move-with-constraint wp_group node1.example.com --wait=120; pcs resource clear wp_group; sync
    lab/exam/database/do/1/run/machine: node1
    lab/exam/database/expect/1..2:
      - within: 90
        holds: file('node1', '/var/log/pcs-alert.log').contains('wp_db')
        text:
          ko: pcs-alert.log에 기록됩니다.
          en: pcs-alert.log tells of it.
