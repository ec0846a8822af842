# The course's last exercise: a blog and its database on a shared volume.
id: wordpress
format: 2
exercise: ex14
title:
  ko: "종합문제: WordPress와 MariaDB"
  en: "Final exercise: WordPress and MariaDB"
world: san
machines: [node1, node2, node3, node4, host]

goals:
  - id: cluster
    level: required
    text:
      ko: "node1~3이 부팅할 때 시작하는 클러스터 wordpress-srv이고 펜싱이 됩니다."
      en: "node1 to node3 are the cluster wordpress-srv, which starts at boot and can fence."
    settling: '!idle'
    checks:
      - holds: >-
          ['node1', 'node2', 'node3'].all(n, machines[n].running || machines[n].booting)
        otherwise:
          ko: "꺼져 있는 노드가 있습니다."
          en: "A node is switched off."
      - holds: >-
          machines.node1.cluster.name in ['', 'wordpress-srv']
        otherwise:
          ko: "클러스터 이름이 wordpress-srv가 아닙니다."
          en: "The cluster's name isn't wordpress-srv."
      - holds: >-
          machines.node1.cluster.configured
        otherwise:
          ko: "클러스터가 없습니다."
          en: "There is no cluster."
      - holds: >-
          ['node1', 'node2', 'node3'].all(n, machines[n].hostname in machines.node1.cluster.online && machines[n].units.pacemaker.enabled)
        otherwise:
          ko: "온라인이 아니거나 부팅할 때 시작하지 않는 노드가 있습니다."
          en: "A node isn't online, or wouldn't be after a boot."
      - holds: >-
          ['node1', 'node2', 'node3'].exists(n, cib(n, "//primitive[@class='stonith']"))
        otherwise:
          ko: "펜스 장치가 없습니다."
          en: "There is no fence device."
      - holds: >-
          !cib('node1', "//nvpair[@name='stonith-enabled' and @value='false']") && machines.node1.cluster.resources.exists(r, machines.node1.cluster.resources[r].agent.startsWith('stonith') && machines.node1.cluster.resources[r].running != [])
        otherwise:
          ko: "펜싱이 꺼져 있거나 장치가 실행 중이 아닙니다."
          en: "Fencing is off, or its device doesn't run."

  - id: operator
    level: required
    text:
      ko: "operator가 ACL에 따라 클러스터를 관리할 수 있습니다."
      en: "operator may manage the cluster, by an ACL."
    checks:
      - holds: >-
          ['node1', 'node2', 'node3'].all(n, file(n, '/etc/group').matches('haclient:.*operator') && file(n, '/etc/shadow').contains('operator:$'))
        otherwise:
          ko: "operator가 haclient 그룹이 아니거나 암호가 없는 노드가 있습니다."
          en: "On some node operator isn't in haclient, or has no password."
      - holds: >-
          ['node1', 'node2', 'node3'].exists(n, cib(n, "//acl_role[@id=//acl_target[@id='operator']/role/@id]/acl_permission[@kind='write']"))
        otherwise:
          ko: "operator에게 쓰기 권한이 있는 역할이 없습니다."
          en: "operator has no role that may write."
      - holds: >-
          ['node1', 'node2', 'node3'].exists(n, cib(n, "//nvpair[@name='enable-acl' and @value='true']"))
        otherwise:
          ko: "ACL이 꺼져 있습니다."
          en: "ACLs are disabled."

  - id: alert
    level: required
    text:
      ko: "pcs-alert가 모든 노드에서 /var/log/pcs-alert.log에 이벤트를 기록합니다."
      en: "pcs-alert writes events to /var/log/pcs-alert.log on every node."
    checks:
      - holds: >-
          ['node1', 'node2', 'node3'].exists(n, cib(n, "//alert[@id='pcs-alert' and @path='/var/lib/pacemaker/alert_file.sh']/recipient[@value='/var/log/pcs-alert.log']"))
        otherwise:
          ko: "그 스크립트와 수신자를 가진 pcs-alert가 없습니다."
          en: "There is no pcs-alert with that script and that recipient."
      - probe:
          machine: "node1"
          run: "test -x /var/lib/pacemaker/alert_file.sh -a -w /var/log/pcs-alert.log"
          user: "hacluster"
        otherwise:
          ko: "node1에서 hacluster가 스크립트를 실행하거나 로그에 쓰지 못합니다."
          en: "On node1, hacluster can't run the script or write the log."
      - probe:
          machine: "node2"
          run: "test -x /var/lib/pacemaker/alert_file.sh -a -w /var/log/pcs-alert.log"
          user: "hacluster"
        otherwise:
          ko: "node2에서 hacluster가 스크립트를 실행하거나 로그에 쓰지 못합니다."
          en: "On node2, hacluster can't run the script or write the log."
      - probe:
          machine: "node3"
          run: "test -x /var/lib/pacemaker/alert_file.sh -a -w /var/log/pcs-alert.log"
          user: "hacluster"
        otherwise:
          ko: "node3에서 hacluster가 스크립트를 실행하거나 로그에 쓰지 못합니다."
          en: "On node3, hacluster can't run the script or write the log."

  - id: servers
    level: required
    text:
      ko: "어느 노드든 /wp에 있는 웹 사이트와 데이터베이스를 실행할 수 있습니다."
      en: "Any node can run a web site and a database that lie in /wp."
    checks:
      - holds: >-
          ['node1', 'node2', 'node3'].all(n, ['httpd', 'php-fpm', 'php-mysqlnd', 'mariadb-server'].all(p, p in machines[n].packages))
        otherwise:
          ko: "httpd, php-fpm, php-mysqlnd, mariadb-server 중 빠진 것이 있는 노드가 있습니다."
          en: "A node lacks httpd, php-fpm, php-mysqlnd or mariadb-server."
      - holds: >-
          ['node1', 'node2', 'node3'].all(n, machines[n].units['php-fpm'].enabled && machines[n].units['php-fpm'].active)
        otherwise:
          ko: "php-fpm이 지금 또는 재부팅 뒤에 실행되지 않는 노드가 있습니다."
          en: "On some node php-fpm doesn't run, now or after a boot."
      - holds: >-
          ['node1', 'node2', 'node3'].all(n, !machines[n].units.httpd.enabled && !machines[n].units.mariadb.enabled)
        otherwise:
          ko: "httpd나 mariadb가 부팅할 때 스스로 시작하는 노드가 있습니다."
          en: "A node starts httpd or mariadb by itself at boot."
      - holds: >-
          ['node1', 'node2', 'node3'].all(n, 'http' in machines[n].firewall.permanent && 'http' in machines[n].firewall.runtime)
        otherwise:
          ko: "방화벽이 HTTP를 막는 노드가 있습니다."
          en: "A node's firewall bars HTTP."
      - holds: >-
          ['node1', 'node2', 'node3'].all(n, file(n, '/etc/httpd/conf/httpd.conf').matches('(?m)^DocumentRoot "?/wp/html') && file(n, '/etc/httpd/conf.d/server-status.conf').contains('SetHandler'))
        otherwise:
          ko: "DocumentRoot가 /wp/html이 아니거나 server-status.conf가 없는 노드가 있습니다."
          en: "A node's DocumentRoot isn't /wp/html, or it has no server-status.conf."
      - holds: >-
          ['node1', 'node2', 'node3'].all(n, ['mariadb-server', 'wordpress'].exists(f, file(n, '/etc/my.cnf.d/' + f + '.cnf').matches('(?m)^datadir *= */wp/mysql')))
        otherwise:
          ko: "MariaDB의 datadir이 /wp/mysql이 아닌 노드가 있습니다."
          en: "On some node MariaDB's datadir isn't /wp/mysql."

  - id: volume
    level: required
    text:
      ko: "공유 디스크의 wp-vg/wp-lv를 어느 노드든 넘겨받아 /wp에 마운트할 수 있습니다."
      en: "Any node can take over wp-vg/wp-lv on the shared disk, and mount it on /wp."
    settling: '!idle'
    checks:
      - holds: >-
          ['node1', 'node2', 'node3'].all(n, lvm(n).systemId != '')
        otherwise:
          ko: "LVM system ID가 없는 노드가 있습니다."
          en: "A node has no LVM system ID."
      - holds: >-
          ['node1', 'node2', 'node3'].all(n, 'wp-vg' in lvm(n).vgs)
        otherwise:
          ko: "wp-vg가 보이지 않는 노드가 있습니다."
          en: "Not every node finds wp-vg."
      - holds: >-
          lvm('node1').vgs['wp-vg'].systemId != ''
        otherwise:
          ko: "wp-vg에 system ID가 없습니다."
          en: "wp-vg has no system ID."
      - holds: >-
          ['node1', 'node2', 'node3'].exists(n, 'wp-lv' in lvm(n).vgs['wp-vg'].lvs && lvm(n).vgs['wp-vg'].lvs['wp-lv'].filesystem != '')
        otherwise:
          ko: "파일 시스템이 있는 wp-lv가 없습니다."
          en: "There is no wp-lv with a file system."
      - holds: >-
          ['node1', 'node2', 'node3'].exists(n, has(machines[n].cluster.resources.wp_lvm)) && ['node1', 'node2', 'node3'].exists(n, has(machines[n].cluster.resources.wp_fs))
        otherwise:
          ko: "wp_lvm과 wp_fs 리소스가 필요합니다."
          en: "The resources wp_lvm and wp_fs are needed."
      - holds: >-
          ['node1', 'node2', 'node3'].exists(n, has(machines[n].cluster.resources.wp_fs) && machines[n].hostname in machines[n].cluster.resources.wp_fs.running)
        otherwise:
          ko: "wp_fs가 실행 중이 아닙니다."
          en: "wp_fs doesn't run."

  - id: group
    level: required
    text:
      ko: "볼륨, 주소, 데이터베이스, 웹 서버가 wp_group으로 함께 실행되고 제자리에 머뭅니다."
      en: "Volume, address, database and web server run together as wp_group, and stay where they are."
    settling: '!idle'
    checks:
      - holds: >-
          ['node1', 'node2', 'node3'].exists(n, file(n, '/wp/html/wp-load.php') != '')
        otherwise:
          ko: "/wp/html에 WordPress가 없습니다."
          en: "WordPress isn't in /wp/html."
      - holds: >-
          ['node1', 'node2', 'node3'].exists(n, ['wp_vip', 'wp_db', 'wp_web'].all(r, r in machines[n].cluster.resources))
        otherwise:
          ko: "wp_vip, wp_db, wp_web 리소스가 필요합니다."
          en: "The resources wp_vip, wp_db and wp_web are needed."
      - holds: >-
          ['node1', 'node2', 'node3'].exists(n, cib(n, "//group[@id='wp_group'][*/@id='wp_vip']/*[@id='wp_lvm']/following-sibling::*[@id='wp_fs']/following-sibling::*[@id='wp_db']/following-sibling::*[@id='wp_web']"))
        otherwise:
          ko: "wp_group에 wp_vip가 있고 wp_lvm, wp_fs, wp_db, wp_web이 이 순서여야 합니다."
          en: "wp_group needs wp_vip, and wp_lvm, wp_fs, wp_db, wp_web in this order."
      - holds: >-
          ['node1', 'node2', 'node3'].exists(n, has(machines[n].cluster.resources.wp_web) && machines[n].hostname in machines[n].cluster.resources.wp_web.running) && !cib('node1', "//nvpair[starts-with(@name, 'fail-count-') and @value='INFINITY']")
        otherwise:
          ko: "그룹 전체가 실행 중이 아니거나 실패 기록이 노드를 막고 있습니다."
          en: "Not all of the group runs, or a failure bars a node."
      - holds: >-
          ['node1', 'node2', 'node3'].exists(n, cib(n, "//nvpair[@name='resource-stickiness' and (@value > 1 or @value='INFINITY')]"))
        otherwise:
          ko: "resource-stickiness를 정하지 않았습니다."
          en: "No resource-stickiness was set."

  - id: site
    level: required
    text:
      ko: "설치된 WordPress가 http://192.168.90.250/에서 응답합니다."
      en: "WordPress is installed, and answers at http://192.168.90.250/."
    settling: '!idle'
    checks:
      - holds: >-
          ['node1', 'node2', 'node3'].exists(n, has(machines[n].cluster.resources.wp_web) && machines[n].hostname in machines[n].cluster.resources.wp_web.running) && ['node1', 'node2', 'node3'].exists(n, file(n, '/wp/html/wp-config.php') != '')
        otherwise:
          ko: "웹 서버가 실행 중이 아니거나 wp-config.php가 없습니다."
          en: "The web server doesn't run, or there is no wp-config.php."
      - probe:
          machine: "node4"
          run: "curl -fsm 3 http://192.168.90.250/"
        otherwise:
          ko: "node4가 오류를 받습니다. 브라우저에서 확인합니다."
          en: "node4 gets an error. Look at it in the browser."
      - probe:
          machine: "node4"
          run: "curl -fsm 3 http://192.168.90.250/"
          shows: "wp-login"
        otherwise:
          ko: "설치를 아직 마치지 않았습니다."
          en: "The installation isn't done yet."

  - id: post
    level: extended
    text:
      ko: "직접 쓴 글이 첫 페이지에 있고 링크가 VIP를 가리킵니다."
      en: "A post of your own is on the first page, linked by the VIP."
    settling: '!idle'
    checks:
      - holds: >-
          ['node1', 'node2', 'node3'].exists(n, has(machines[n].cluster.resources.wp_web) && machines[n].hostname in machines[n].cluster.resources.wp_web.running)
        otherwise:
          ko: "웹 서버가 실행 중이 아닙니다."
          en: "The web server doesn't run."
      - probe:
          machine: "node4"
          run: "curl -fsm 3 http://192.168.90.250/"
          shows: "90\\.250/\\?p=([2-9]|1[0-9])"
        otherwise:
          ko: "VIP로 연결되는 새 글이 없습니다."
          en: "No new post is linked by the VIP."

# Each begins with what its goal builds on: while that is missing, an earlier goal's hint is given.
hints:
  - goal: cluster
    when: >-
      !(['node1', 'node2', 'node3'].all(n, machines[n].running || machines[n].booting))
    nudge:
      ko: "pcs status의 출력을 봅니다."
      en: "Look at pcs status."
    diagnosis:
      ko: "fence_scsi는 노드를 다시 켜 주지 않습니다."
      en: "fence_scsi doesn't switch a node on again."
    command:
      machine: host
      type: >-
        for n in node{1..3}; do virsh start $n; done
  - goal: cluster
    when: >-
      !(machines.node1.cluster.name in ['', 'wordpress-srv'])
    nudge:
      ko: "pcs status의 출력을 봅니다."
      en: "Look at pcs status."
    diagnosis:
      ko: "이름은 클러스터를 만들 때 정합니다."
      en: "A cluster gets its name when it is set up."
    command:
      machine: node1
      type: >-
        pcs cluster destroy --all
  - goal: cluster
    when: >-
      !(machines.node1.cluster.configured)
    nudge:
      ko: "pcs status의 출력을 봅니다."
      en: "Look at pcs status."
    diagnosis:
      ko: "노드를 인증한 뒤 클러스터를 만듭니다."
      en: "The nodes have to be authenticated and set up."
    command:
      machine: node1
      type: >-
        pcs host auth -u hacluster -p centos node{1..3}.example.com; pcs cluster setup wordpress-srv node{1..3}.example.com --enable --start --wait=90
  - goal: cluster
    when: >-
      !(['node1', 'node2', 'node3'].all(n, machines[n].hostname in machines.node1.cluster.online && machines[n].units.pacemaker.enabled))
    nudge:
      ko: "pcs status의 출력을 봅니다."
      en: "Look at pcs status."
    diagnosis:
      ko: "start와 enable은 별개입니다."
      en: "Starting and enabling are two things."
    command:
      machine: node1
      type: >-
        pcs cluster enable --all; pcs cluster start --all --wait=90
  - goal: cluster
    when: >-
      !(['node1', 'node2', 'node3'].exists(n, cib(n, "//primitive[@class='stonith']")))
    nudge:
      ko: "pcs stonith의 출력을 봅니다."
      en: "Look at pcs stonith."
    diagnosis:
      ko: "사라진 노드가 디스크에 쓰지 못하게 해야 다른 노드가 마운트할 수 있습니다."
      en: "A lost node must be kept from the disk before another one mounts it."
    command:
      machine: node1
      type: >-
        for n in node{1..3}; do ssh $n 'dnf -y --enablerepo=highavailability install fence-agents-scsi'; done; pcs stonith create scsi-shooter fence_scsi pcmk_host_list="$(echo node{1..3}.example.com)" pcmk_reboot_action=off devices=/dev/disk/by-id/wwn-$(lsblk -dno WWN /dev/sdb) meta provides=unfencing --wait=60
  - goal: cluster
    when: >-
      !(!cib('node1', "//nvpair[@name='stonith-enabled' and @value='false']") && machines.node1.cluster.resources.exists(r, machines.node1.cluster.resources[r].agent.startsWith('stonith') && machines.node1.cluster.resources[r].running != []))
    nudge:
      ko: "pcs status의 출력을 봅니다."
      en: "Look at pcs status."
    diagnosis:
      ko: "모든 노드에 에이전트가 있고 stonith-enabled가 켜져 있어야 합니다."
      en: "Every node needs the agent, and stonith-enabled must be on."
    command:
      machine: node1
      type: >-
        for n in node{1..3}; do ssh $n 'dnf -y --enablerepo=highavailability install fence-agents-scsi'; done; pcs property set stonith-enabled=true; pcs stonith cleanup
  - goal: operator
    when: >-
      ['node1', 'node2', 'node3'].all(n, machines[n].running) && size(machines.node1.cluster.online) >= 3
      && !(['node1', 'node2', 'node3'].all(n, file(n, '/etc/group').matches('haclient:.*operator') && file(n, '/etc/shadow').contains('operator:$')))
    nudge:
      ko: "id operator의 출력을 봅니다."
      en: "Look at id operator."
    diagnosis:
      ko: "operator는 CentOS에 이미 있는 계정입니다. 노드마다 그룹과 암호를 줍니다."
      en: "CentOS has this account already. It needs the group and a password on each node."
    command:
      machine: node1
      type: >-
        for n in node{1..3}; do ssh $n 'usermod -aG haclient operator; echo centos | passwd --stdin operator'; done
  - goal: operator
    when: >-
      ['node1', 'node2', 'node3'].all(n, machines[n].running) && size(machines.node1.cluster.online) >= 3
      && !(['node1', 'node2', 'node3'].exists(n, cib(n, "//acl_role[@id=//acl_target[@id='operator']/role/@id]/acl_permission[@kind='write']")))
    nudge:
      ko: "pcs acl의 출력을 봅니다."
      en: "Look at pcs acl."
    diagnosis:
      ko: "권한은 역할에, 역할은 사용자에게 줍니다."
      en: "Permissions go to a role, and the role to the user."
    command:
      machine: node1
      type: >-
        pcs acl role create operator-role write xpath /cib; pcs acl user create operator operator-role || pcs acl role assign operator-role to operator
  - goal: operator
    when: >-
      ['node1', 'node2', 'node3'].all(n, machines[n].running) && size(machines.node1.cluster.online) >= 3
      && !(['node1', 'node2', 'node3'].exists(n, cib(n, "//nvpair[@name='enable-acl' and @value='true']")))
    nudge:
      ko: "pcs acl의 출력을 봅니다."
      en: "Look at pcs acl."
    diagnosis:
      ko: "켜기 전에는 haclient의 모든 사용자가 무엇이든 할 수 있습니다."
      en: "Until they are enabled, everybody in haclient may do everything."
    command:
      machine: node1
      type: >-
        pcs acl enable
  - goal: alert
    when: >-
      ['node1', 'node2', 'node3'].all(n, machines[n].running) && size(machines.node1.cluster.online) >= 3
      && !(['node1', 'node2', 'node3'].exists(n, cib(n, "//alert[@id='pcs-alert' and @path='/var/lib/pacemaker/alert_file.sh']/recipient[@value='/var/log/pcs-alert.log']")))
    nudge:
      ko: "pcs alert의 출력을 봅니다."
      en: "Look at pcs alert."
    diagnosis:
      ko: "alert는 스크립트를, 수신자는 파일을 지정합니다."
      en: "The alert names the script, its recipient the file."
    command:
      machine: node1
      type: >-
        pcs alert remove pcs-alert 2> /dev/null; pcs alert create id=pcs-alert path=/var/lib/pacemaker/alert_file.sh; pcs alert recipient add pcs-alert value=/var/log/pcs-alert.log
  - goal: alert
    when: >-
      ['node1', 'node2', 'node3'].all(n, machines[n].running) && size(machines.node1.cluster.online) >= 3
    nudge:
      ko: "ls -l /var/log/pcs-alert.log의 출력을 봅니다."
      en: "Look at ls -l /var/log/pcs-alert.log."
    diagnosis:
      ko: "스크립트는 각 노드에서 hacluster로 실행되며 /var/log에 파일을 만들지 못합니다."
      en: "The script runs on each node as hacluster, who can't make files in /var/log."
    command:
      machine: node1
      type: >-
        for n in node{1..3}; do ssh $n 'install -m 755 /usr/share/pacemaker/alerts/alert_file.sh.sample /var/lib/pacemaker/alert_file.sh; touch /var/log/pcs-alert.log; chown hacluster:haclient /var/log/pcs-alert.log'; done
  - goal: servers
    when: >-
      ['node1', 'node2', 'node3'].all(n, machines[n].running)
      && !(['node1', 'node2', 'node3'].all(n, ['httpd', 'php-fpm', 'php-mysqlnd', 'mariadb-server'].all(p, p in machines[n].packages)))
    nudge:
      ko: "rpm -q httpd php-fpm php-mysqlnd mariadb-server의 출력을 봅니다."
      en: "Look at rpm -q httpd php-fpm php-mysqlnd mariadb-server."
    diagnosis:
      ko: "패키지는 그룹을 따라 옮겨 가지 않습니다."
      en: "Packages don't move with a group."
    command:
      machine: node1
      type: >-
        for n in node{1..3}; do ssh $n 'dnf -y install httpd php php-fpm php-mysqlnd mariadb-server tar'; done
  - goal: servers
    when: >-
      ['node1', 'node2', 'node3'].all(n, machines[n].running)
      && !(['node1', 'node2', 'node3'].all(n, machines[n].units['php-fpm'].enabled && machines[n].units['php-fpm'].active))
    nudge:
      ko: "systemctl status php-fpm의 출력을 봅니다."
      en: "Look at systemctl status php-fpm."
    diagnosis:
      ko: "apache 에이전트는 php-fpm을 시작하지 않습니다. 없으면 503이 나옵니다."
      en: "The apache agent doesn't start php-fpm. Without it, pages give 503."
    command:
      machine: node1
      type: >-
        for n in node{1..3}; do ssh $n 'systemctl enable --now php-fpm'; done
  - goal: servers
    when: >-
      ['node1', 'node2', 'node3'].all(n, machines[n].running)
      && !(['node1', 'node2', 'node3'].all(n, !machines[n].units.httpd.enabled && !machines[n].units.mariadb.enabled))
    nudge:
      ko: "systemctl is-enabled httpd mariadb의 출력을 봅니다."
      en: "Look at systemctl is-enabled httpd mariadb."
    diagnosis:
      ko: "이 둘은 클러스터만 시작해야 합니다."
      en: "Only the cluster may start these two."
    command:
      machine: node1
      type: >-
        for n in node{1..3}; do ssh $n 'systemctl disable --now httpd mariadb'; done
  - goal: servers
    when: >-
      ['node1', 'node2', 'node3'].all(n, machines[n].running)
      && !(['node1', 'node2', 'node3'].all(n, 'http' in machines[n].firewall.permanent && 'http' in machines[n].firewall.runtime))
    nudge:
      ko: "firewall-cmd --list-services의 출력을 봅니다."
      en: "Look at firewall-cmd --list-services."
    diagnosis:
      ko: "넘겨받을 노드에서도 포트가 열려 있어야 합니다."
      en: "The port must be open on whichever node takes over."
    command:
      machine: node1
      type: >-
        for n in node{1..3}; do ssh $n 'firewall-cmd --permanent --add-service=http; firewall-cmd --reload'; done
  - goal: servers
    when: >-
      ['node1', 'node2', 'node3'].all(n, machines[n].running)
      && !(['node1', 'node2', 'node3'].all(n, file(n, '/etc/httpd/conf/httpd.conf').matches('(?m)^DocumentRoot "?/wp/html') && file(n, '/etc/httpd/conf.d/server-status.conf').contains('SetHandler')))
    nudge:
      ko: "grep -r -e DocumentRoot -e server-status /etc/httpd/conf*의 출력을 봅니다."
      en: "Look at grep -r -e DocumentRoot -e server-status /etc/httpd/conf*."
    diagnosis:
      ko: "페이지는 공유 볼륨에 두고, 에이전트는 상태 페이지로 서버를 감시합니다."
      en: "Pages belong on the shared volume, and the agent watches the status page."
    command:
      machine: node1
      type: >-
        for n in node{1..3}; do ssh $n 'sed -i s#/var/www#/wp# /etc/httpd/conf/httpd.conf'; done; for n in node{1..3}; do ssh $n 'printf "<Location /server-status>\nSetHandler server-status\nRequire local\n</Location>\n" > /etc/httpd/conf.d/server-status.conf'; done
  - goal: servers
    when: >-
      ['node1', 'node2', 'node3'].all(n, machines[n].running)
      && !(['node1', 'node2', 'node3'].all(n, ['mariadb-server', 'wordpress'].exists(f, file(n, '/etc/my.cnf.d/' + f + '.cnf').matches('(?m)^datadir *= */wp/mysql'))))
    nudge:
      ko: "grep -r datadir /etc/my.cnf.d의 출력을 봅니다."
      en: "Look at grep -r datadir /etc/my.cnf.d."
    diagnosis:
      ko: "파일은 이름 순서로 읽히고 마지막 값이 적용됩니다. 노드 자신의 디스크에 쓴 글은 페일오버 때 따라가지 않습니다."
      en: "The files are read in the order of their names, and the last wins. Posts on a node's own disk stay behind in a failover."
    command:
      machine: node1
      type: >-
        for n in node{1..3}; do ssh $n 'sed -i "s#^datadir=.*#datadir=/wp/mysql#" /etc/my.cnf.d/mariadb-server.cnf'; done; pcs resource restart wp_db 2> /dev/null
  - goal: volume
    when: >-
      ['node1', 'node2', 'node3'].all(n, machines[n].running) && size(machines.node1.cluster.online) >= 3
      && !(['node1', 'node2', 'node3'].all(n, lvm(n).systemId != ''))
    nudge:
      ko: "lvm systemid의 출력을 봅니다."
      en: "Look at lvm systemid."
    diagnosis:
      ko: "system ID가 VG를 한 번에 한 노드의 것으로 만듭니다."
      en: "The system ID makes a VG belong to one node at a time."
    command:
      machine: node1
      type: >-
        for n in node{1..3}; do ssh $n 'sed -i "s/^.*system_id_source = .*/system_id_source = \"uname\"/" /etc/lvm/lvm.conf'; done
  - goal: volume
    when: >-
      ['node1', 'node2', 'node3'].all(n, machines[n].running) && size(machines.node1.cluster.online) >= 3
      && !(['node1', 'node2', 'node3'].all(n, 'wp-vg' in lvm(n).vgs))
    nudge:
      ko: "vgs --foreign의 출력을 봅니다."
      en: "Look at vgs --foreign."
    diagnosis:
      ko: "VG가 없거나, 다른 노드가 예전 파티션 테이블을 보고 있습니다."
      en: "There is no such VG, or a node goes by an old partition table."
    command:
      machine: node1
      type: >-
        vgcreate --setautoactivation n wp-vg /dev/sdb || for n in node{1..3}; do ssh $n 'partprobe; vgimportdevices --foreign wp-vg'; done
  - goal: volume
    when: >-
      ['node1', 'node2', 'node3'].all(n, machines[n].running) && size(machines.node1.cluster.online) >= 3
      && !(lvm('node1').vgs['wp-vg'].systemId != '')
    nudge:
      ko: "vgs -o+systemid의 출력을 봅니다."
      en: "Look at vgs -o+systemid."
    diagnosis:
      ko: "lvm.conf를 고치기 전에 만든 VG입니다."
      en: "It was made before lvm.conf was changed."
    command:
      machine: node1
      type: >-
        vgchange -y --systemid $(uname -n) wp-vg
  - goal: volume
    when: >-
      ['node1', 'node2', 'node3'].all(n, machines[n].running) && size(machines.node1.cluster.online) >= 3
      && !(['node1', 'node2', 'node3'].exists(n, 'wp-lv' in lvm(n).vgs['wp-vg'].lvs && lvm(n).vgs['wp-vg'].lvs['wp-lv'].filesystem != ''))
    nudge:
      ko: "lsblk -f의 출력을 봅니다."
      en: "Look at lsblk -f."
    diagnosis:
      ko: "볼륨을 만들고 포맷한 뒤 클러스터가 쓰도록 비활성화합니다."
      en: "Make and format the volume, then let go of it for the cluster."
    command:
      machine: node1
      type: >-
        lvcreate -l 100%FREE -n wp-lv wp-vg; vgchange -ay wp-vg; mkfs.xfs /dev/wp-vg/wp-lv; vgchange -an wp-vg
  - goal: volume
    when: >-
      ['node1', 'node2', 'node3'].all(n, machines[n].running) && size(machines.node1.cluster.online) >= 3
      && !(['node1', 'node2', 'node3'].exists(n, has(machines[n].cluster.resources.wp_lvm)) && ['node1', 'node2', 'node3'].exists(n, has(machines[n].cluster.resources.wp_fs)))
    nudge:
      ko: "pcs status의 출력을 봅니다."
      en: "Look at pcs status."
    diagnosis:
      ko: "활성화와 마운트를 클러스터에 맡깁니다."
      en: "Activating and mounting are for the cluster to do."
    command:
      machine: node1
      type: >-
        pcs resource create wp_lvm ocf:heartbeat:LVM-activate vgname=wp-vg vg_access_mode=system_id --group wp_group; pcs resource create wp_fs ocf:heartbeat:Filesystem device=/dev/wp-vg/wp-lv directory=/wp fstype=xfs --group wp_group
  - goal: volume
    when: >-
      ['node1', 'node2', 'node3'].all(n, machines[n].running) && size(machines.node1.cluster.online) >= 3
      && !(['node1', 'node2', 'node3'].exists(n, has(machines[n].cluster.resources.wp_fs) && machines[n].hostname in machines[n].cluster.resources.wp_fs.running))
    nudge:
      ko: "pcs status의 출력을 봅니다."
      en: "Look at pcs status."
    diagnosis:
      ko: "원인을 고친 뒤에는 실패 기록을 지워야 합니다."
      en: "A failed start has to be cleaned up when its cause is gone."
    command:
      machine: node1
      type: >-
        pcs resource enable wp_lvm wp_fs; pcs resource cleanup
  - goal: group
    when: >-
      ['node1', 'node2', 'node3'].exists(n, has(machines[n].cluster.resources.wp_fs) && machines[n].hostname in machines[n].cluster.resources.wp_fs.running) && ['node1', 'node2', 'node3'].all(n, ['mariadb-server', 'wordpress'].exists(f, file(n, '/etc/my.cnf.d/' + f + '.cnf').matches('(?m)^datadir *= */wp/mysql')))
      && !(['node1', 'node2', 'node3'].exists(n, file(n, '/wp/html/wp-load.php') != ''))
    nudge:
      ko: "ls -l /wp/html의 출력을 봅니다."
      en: "Look at ls -l /wp/html."
    diagnosis:
      ko: "파일은 볼륨을 마운트한 노드에서 풀어야 합니다."
      en: "Unpack it on the node that has mounted the volume."
    command:
      machine: node1
      type: >-
        ssh $(crm_resource -WQ -r wp_fs) "mkdir -p /wp/html /wp/mysql; curl -sL https://wordpress.org/latest.tar.gz | tar xz --strip-components=1 -C /wp/html; chown -R apache:apache /wp/html; chown mysql:mysql /wp/mysql"
  - goal: group
    when: >-
      ['node1', 'node2', 'node3'].exists(n, has(machines[n].cluster.resources.wp_fs) && machines[n].hostname in machines[n].cluster.resources.wp_fs.running) && ['node1', 'node2', 'node3'].all(n, ['mariadb-server', 'wordpress'].exists(f, file(n, '/etc/my.cnf.d/' + f + '.cnf').matches('(?m)^datadir *= */wp/mysql')))
      && !(['node1', 'node2', 'node3'].exists(n, ['wp_vip', 'wp_db', 'wp_web'].all(r, r in machines[n].cluster.resources)))
    nudge:
      ko: "pcs status의 출력을 봅니다."
      en: "Look at pcs status."
    diagnosis:
      ko: "주소와 두 서버가 볼륨을 따라다녀야 합니다."
      en: "The address and both servers have to follow the volume."
    command:
      machine: node1
      type: >-
        pcs resource create wp_vip ocf:heartbeat:IPaddr2 ip=192.168.90.250 cidr_netmask=24 --group wp_group; pcs resource create wp_db systemd:mariadb op monitor interval=20s --group wp_group; pcs resource create wp_web ocf:heartbeat:apache statusurl=http://127.0.0.1/server-status --group wp_group
  - goal: group
    when: >-
      ['node1', 'node2', 'node3'].exists(n, has(machines[n].cluster.resources.wp_fs) && machines[n].hostname in machines[n].cluster.resources.wp_fs.running) && ['node1', 'node2', 'node3'].all(n, ['mariadb-server', 'wordpress'].exists(f, file(n, '/etc/my.cnf.d/' + f + '.cnf').matches('(?m)^datadir *= */wp/mysql')))
      && !(['node1', 'node2', 'node3'].exists(n, cib(n, "//group[@id='wp_group'][*/@id='wp_vip']/*[@id='wp_lvm']/following-sibling::*[@id='wp_fs']/following-sibling::*[@id='wp_db']/following-sibling::*[@id='wp_web']")))
    nudge:
      ko: "pcs resource의 출력을 봅니다."
      en: "Look at pcs resource."
    diagnosis:
      ko: "그룹 밖의 리소스는 데이터가 없는 노드에서 시작할 수 있습니다."
      en: "A resource outside the group may start where its data isn't."
    command:
      machine: node1
      type: >-
        pcs resource group add wp_group wp_lvm wp_fs wp_vip wp_db wp_web
  - goal: group
    when: >-
      ['node1', 'node2', 'node3'].exists(n, has(machines[n].cluster.resources.wp_fs) && machines[n].hostname in machines[n].cluster.resources.wp_fs.running) && ['node1', 'node2', 'node3'].all(n, ['mariadb-server', 'wordpress'].exists(f, file(n, '/etc/my.cnf.d/' + f + '.cnf').matches('(?m)^datadir *= */wp/mysql')))
      && !(['node1', 'node2', 'node3'].exists(n, has(machines[n].cluster.resources.wp_web) && machines[n].hostname in machines[n].cluster.resources.wp_web.running) && !cib('node1', "//nvpair[starts-with(@name, 'fail-count-') and @value='INFINITY']"))
    nudge:
      ko: "pcs status의 출력을 봅니다."
      en: "Look at pcs status."
    diagnosis:
      ko: "mysql이 /wp/mysql에 쓸 수 있어야 하고, 실패 기록은 지워야 합니다."
      en: "mysql must own /wp/mysql, and failed starts have to be cleaned up."
    command:
      machine: node1
      type: >-
        ssh $(crm_resource -WQ -r wp_fs) "mkdir -p /wp/html /wp/mysql; chown -R apache:apache /wp/html; chown mysql:mysql /wp/mysql"; pcs resource cleanup
  - goal: group
    when: >-
      ['node1', 'node2', 'node3'].exists(n, has(machines[n].cluster.resources.wp_fs) && machines[n].hostname in machines[n].cluster.resources.wp_fs.running) && ['node1', 'node2', 'node3'].all(n, ['mariadb-server', 'wordpress'].exists(f, file(n, '/etc/my.cnf.d/' + f + '.cnf').matches('(?m)^datadir *= */wp/mysql')))
      && !(['node1', 'node2', 'node3'].exists(n, cib(n, "//nvpair[@name='resource-stickiness' and (@value > 1 or @value='INFINITY')]")))
    nudge:
      ko: "pcs resource defaults의 출력을 봅니다."
      en: "Look at pcs resource defaults."
    diagnosis:
      ko: "돌아온 노드로 그룹이 되돌아가면 서비스가 한 번 더 끊깁니다."
      en: "A group that moves back to a returning node is away a second time."
    command:
      machine: node1
      type: >-
        pcs resource defaults update resource-stickiness=100
  - goal: site
    when: >-
      ['node1', 'node2', 'node3'].exists(n, has(machines[n].cluster.resources.wp_web) && machines[n].hostname in machines[n].cluster.resources.wp_web.running) && ['node1', 'node2', 'node3'].all(n, ['mariadb-server', 'wordpress'].exists(f, file(n, '/etc/my.cnf.d/' + f + '.cnf').matches('(?m)^datadir *= */wp/mysql'))) && ['node1', 'node2', 'node3'].all(n, machines[n].units['php-fpm'].enabled && 'http' in machines[n].firewall.runtime && file(n, '/etc/httpd/conf/httpd.conf').contains('/wp/html'))
      && !(['node1', 'node2', 'node3'].exists(n, has(machines[n].cluster.resources.wp_web) && machines[n].hostname in machines[n].cluster.resources.wp_web.running) && ['node1', 'node2', 'node3'].exists(n, file(n, '/wp/html/wp-config.php') != ''))
    nudge:
      ko: "curl -I http://192.168.90.250/의 출력을 봅니다."
      en: "Look at curl -I http://192.168.90.250/."
    diagnosis:
      ko: "wp-config.php에 데이터베이스 이름과 계정을 적습니다."
      en: "wp-config.php names the database and its account."
    command:
      machine: node1
      type: >-
        ssh $(crm_resource -WQ -r wp_fs) "sed 's/database_name_here/wordpress/; s/username_here/wp/; s/password_here/centos/' /wp/html/wp-config-sample.php > /wp/html/wp-config.php"
  - goal: site
    when: >-
      ['node1', 'node2', 'node3'].exists(n, has(machines[n].cluster.resources.wp_web) && machines[n].hostname in machines[n].cluster.resources.wp_web.running) && ['node1', 'node2', 'node3'].all(n, ['mariadb-server', 'wordpress'].exists(f, file(n, '/etc/my.cnf.d/' + f + '.cnf').matches('(?m)^datadir *= */wp/mysql'))) && ['node1', 'node2', 'node3'].all(n, machines[n].units['php-fpm'].enabled && 'http' in machines[n].firewall.runtime && file(n, '/etc/httpd/conf/httpd.conf').contains('/wp/html'))
    nudge:
      ko: "curl -L http://192.168.90.250/의 출력을 봅니다."
      en: "Look at curl -L http://192.168.90.250/."
    diagnosis:
      ko: "데이터베이스 오류가 보이면 wp-config.php와 MariaDB의 계정이 맞지 않는 것입니다. Welcome이 보이면 양식을 채웁니다."
      en: "With a database error, wp-config.php and MariaDB's account don't agree. With Welcome, fill in the form."
    command:
      machine: node1
      type: >-
        ssh $(crm_resource -WQ -r wp_fs) "sed 's/database_name_here/wordpress/; s/username_here/wp/; s/password_here/centos/' /wp/html/wp-config-sample.php > /wp/html/wp-config.php; mysql -e \"create database if not exists wordpress; grant all on wordpress.* to wp@localhost identified by 'centos'\""; curl -so /dev/null -d 'weblog_title=Blog&user_name=admin&admin_password=centos&admin_email=admin@example.com' 'http://192.168.90.250/wp-admin/install.php?step=2'
  - goal: post
    when: >-
      ['node1', 'node2', 'node3'].exists(n, has(machines[n].cluster.resources.wp_web) && machines[n].hostname in machines[n].cluster.resources.wp_web.running) && ['node1', 'node2', 'node3'].all(n, machines[n].units['php-fpm'].enabled && 'http' in machines[n].firewall.runtime && file(n, '/etc/httpd/conf/httpd.conf').contains('/wp/html')) && ['node1', 'node2', 'node3'].exists(n, file(n, '/wp/mysql/wordpress/wp_options.ibd') != '')
      && !(['node1', 'node2', 'node3'].exists(n, file(n, '/wp/mysql/wordpress/wp_options.ibd').contains('http://192.168.90.250')))
    nudge:
      ko: "curl -s http://192.168.90.250/ | grep href의 출력을 봅니다."
      en: "Look at curl -s http://192.168.90.250/ | grep href."
    diagnosis:
      ko: "WordPress는 설치할 때의 주소를 기억합니다. 노드의 주소는 그 노드와 함께 사라집니다."
      en: "WordPress keeps the address by which it was installed. A node's own address goes with that node."
    command:
      machine: node1
      type: >-
        ssh $(crm_resource -WQ -r wp_fs) "mysql wordpress -e \"update wp_options set option_value='http://192.168.90.250' where option_name in ('siteurl', 'home')\""
  - goal: post
    when: >-
      ['node1', 'node2', 'node3'].exists(n, has(machines[n].cluster.resources.wp_web) && machines[n].hostname in machines[n].cluster.resources.wp_web.running) && ['node1', 'node2', 'node3'].all(n, machines[n].units['php-fpm'].enabled && 'http' in machines[n].firewall.runtime && file(n, '/etc/httpd/conf/httpd.conf').contains('/wp/html')) && ['node1', 'node2', 'node3'].exists(n, file(n, '/wp/mysql/wordpress/wp_options.ibd') != '')
    nudge:
      ko: "curl http://192.168.90.250/의 출력을 봅니다."
      en: "Look at curl http://192.168.90.250/."
    diagnosis:
      ko: "브라우저에서 Log In, Add New Post를 차례로 누릅니다. admin / centos로 설치했다면 curl로도 됩니다."
      en: "In the browser: Log In, then Add New Post. If you installed as admin / centos, curl can do it too."
    command:
      machine: node4
      type: >-
        curl -sc jar -d 'log=admin&pwd=centos' http://192.168.90.250/wp-login.php; curl -sb jar -d 'post_title=Still+here&content=Written+before+the+failover' http://192.168.90.250/wp-admin/post-new.php

exam:
  - id: power
    title: {ko: 그룹이 있는 노드의 전원이 나갑니다., en: The node with the group loses its power.}
    do:
      - &on-node1
        run:
          machine: node1
          command: pcs resource move-with-constraint wp_group node1.example.com --wait=120; pcs resource clear wp_group; sync
      - &read
        run: {machine: node4, command: "curl -fs http://192.168.90.250/ > /tmp/before"}
      - powerOff: node1
      - &reading
        run:
          machine: node4
          command: rm -f /tmp/after; systemd-run bash -c 'until curl -fsm 2 -o /tmp/after http://192.168.90.250/; do sleep 2; done'
    expect:
      - &same
        within: 90
        holds: file('node4', '/tmp/after') != '' && file('node4', '/tmp/after') == file('node4', '/tmp/before')
        text: {ko: 같은 글을 다시 읽을 수 있습니다., en: The same posts can be read again.}
  - id: return
    title: {ko: 전원이 나갔던 노드가 다시 켜집니다., en: The node that lost its power comes back.}
    do: [*on-node1, {powerOff: node1}, {wait: 60}, {run: {machine: host, command: virsh start node1}}]
    expect:
      - within: 90
        holds: >-
          'node1.example.com' in machines.node2.cluster.online
          && machines.node2.cluster.resources.wp_web.running.exists(n, n != 'node1.example.com')
        text: {ko: 노드는 합류하고 그룹은 그대로 있습니다., en: "It joins, and the group stays where it is."}
  - id: cable
    title: {ko: 그룹이 있는 노드의 eth1이 끊깁니다., en: The node with the group loses eth1.}
    do: [*on-node1, *read, {unplug: node1 eth1}, *reading]
    expect: [*same]
  - id: database
    title: {ko: MariaDB 프로세스가 죽습니다., en: MariaDB is killed.}
    do:
      - *on-node1
      - *read
      - run: {machine: node1, command: "true > /var/log/pcs-alert.log; pkill -9 'mariadbd|mysqld'"}
      - *reading
    expect:
      - *same
      - within: 90
        holds: file('node1', '/var/log/pcs-alert.log').contains('wp_db')
        text: {ko: pcs-alert.log에 기록됩니다., en: pcs-alert.log tells of it.}

symptoms:
  - {at: start, machine: node1, run: useradd operator, shows: already exists}
  - {at: end, machine: node1, run: "for n in node{1..3}; do ssh $n 'systemctl stop php-fpm'; done; curl -s http://192.168.90.250/", shows: 503 Service Unavailable}
  - {at: end, machine: node1, run: "ssh $(crm_resource -WQ -r wp_fs) \"sed -i s/centos/wrong/ /wp/html/wp-config.php\"; curl -s http://192.168.90.250/", shows: Error establishing a database connection}
