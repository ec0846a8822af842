# A second web service, with its page on a shared volume, beside one that must go on.
id: apache
format: 2
exercise: ex12
title:
  ko: 아파치 서비스
  en: Apache service
world: san
machines: [node1, node4, node2, node3]

goals:
  - id: prepared
    level: required
    text:
      ko: "node1에 httpd, 상태 페이지, 방화벽이 준비되고 시작은 클러스터에 맡깁니다."
      en: "node1 has httpd, its status page and an open firewall, and leaves the start to the cluster."
    checks:
      - holds: >-
          'httpd' in machines.node1.packages
        otherwise:
          ko: "node1에 httpd가 없습니다."
          en: "node1 has no httpd."
      - holds: >-
          file('node1', '/etc/httpd/conf.d/server-status.conf').contains('SetHandler')
        otherwise:
          ko: "node1의 conf.d/server-status.conf에 상태 페이지가 없습니다."
          en: "node1 has no status page in conf.d/server-status.conf."
      - holds: >-
          ['node1', 'node2', 'node3'].all(n, 'http' in machines[n].firewall.permanent && 'http' in machines[n].firewall.runtime)
        otherwise:
          ko: "방화벽이 지금 또는 재부팅 뒤에 http를 막습니다."
          en: "A firewall bars http, now or after a reboot."
      - holds: >-
          ['node1', 'node2', 'node3'].all(n, !machines[n].units.httpd.enabled && !machines[n].units.httpd.active)
        otherwise:
          ko: "systemd가 httpd를 시작하는 노드가 있습니다."
          en: "On some node systemd starts httpd."

  - id: service
    level: required
    text:
      ko: "web_group이 ha_httpd와 떨어져 node1에서 실행되고 http://192.168.90.254/ 주소가 \"Hello ApACHE\"로 응답합니다."
      en: "web_group runs on node1, apart from ha_httpd, and http://192.168.90.254/ answers \"Hello ApACHE\"."
    settling: '!idle'
    checks:
      - holds: >-
          ['node1', 'node2', 'node3'].all(n, has(lvm(n).vgs.vg_web))
        otherwise:
          ko: "vg_web이 보이지 않는 노드가 있습니다."
          en: "Not every node finds vg_web."
      - holds: >-
          cib('node1', "//group[@id='web_group']/primitive[@id='web_lvm']/following-sibling::primitive[@id='web_fs']/following-sibling::primitive[@id='web_vip']/following-sibling::primitive[@id='web_srv']")
        otherwise:
          ko: "web_group에 web_lvm, web_fs, web_vip, web_srv가 이 순서로 있어야 합니다."
          en: "web_group hasn't web_lvm, web_fs, web_vip, web_srv in this order."
      - holds: >-
          cib('node1', "//rsc_colocation[@score='-INFINITY' and (@rsc='web_group' and @with-rsc='ha_httpd' or @rsc='ha_httpd' and @with-rsc='web_group')]")
        otherwise:
          ko: "두 웹 그룹이 한 노드에 모일 수 있습니다."
          en: "The two web groups may meet on one node."
      - holds: >-
          cib('node1', "//rsc_location[@rsc='web_group' and @node='node1.example.com']") && has(machines.node1.cluster.resources.web_srv) && machines.node1.cluster.resources.web_srv.running == ['node1.example.com']
        otherwise:
          ko: "그룹 전체가 node1을 선호하여 그곳에서 실행되어야 합니다."
          en: "The whole group has to prefer node1, and run there."
      - holds: >-
          size(machines.node1.cluster.resources.website.running) == 1
        otherwise:
          ko: "기존 website가 실행 중이 아닙니다."
          en: "The earlier website doesn't run."
      - holds: >-
          !cib('node1', "//lrm_rsc_op[@rc-code='5']") && !cib('node1', "//nvpair[starts-with(@name, 'fail-count-') and @value='INFINITY']")
        otherwise:
          ko: "실패 기록 때문에 넘겨받지 못하는 노드가 있습니다."
          en: "An earlier failure keeps a node from taking over."
      - probe:
          machine: "node4"
          run: "curl -s http://192.168.90.254/"
          shows: "Hello ApACHE"
        otherwise:
          ko: "node4가 \"Hello ApACHE\"를 받지 못합니다."
          en: "node4 doesn't get \"Hello ApACHE\"."

hints:
  - goal: prepared
    when: &httpd-if >-
      !('httpd' in machines.node1.packages)
    nudge: &httpd-look
      ko: "node1에서 rpm -q httpd를 봅니다."
      en: "Look at rpm -q httpd on node1."
    diagnosis: &httpd-why
      ko: "에이전트는 웹 서버를 설치해 주지 않습니다."
      en: "The agent doesn't bring the web server along."
    command: &httpd
      machine: node1
      type: >-
        dnf install -y httpd
  - goal: prepared
    when: &status-if >-
      !file('node1', '/etc/httpd/conf.d/server-status.conf').contains('SetHandler')
    nudge: &status-look
      ko: "node1과 node2의 /etc/httpd/conf.d를 비교합니다."
      en: "Compare /etc/httpd/conf.d on node1 and node2."
    diagnosis: &status-why
      ko: "상태 페이지를 받지 못하면 에이전트가 서버를 다시 멈춥니다."
      en: "The agent stops a server whose status page it can't get."
    command: &status
      machine: node1
      type: >-
        printf '<Location /server-status>\nSetHandler server-status\nRequire local\n</Location>\n' > /etc/httpd/conf.d/server-status.conf
  - goal: prepared
    when: &firewall-if >-
      !['node1', 'node2', 'node3'].all(n, 'http' in machines[n].firewall.permanent && 'http' in machines[n].firewall.runtime)
    nudge: &firewall-look
      ko: "각 노드에서 firewall-cmd --list-services를 --permanent와 함께, 또 없이 봅니다."
      en: "On each node, look at firewall-cmd --list-services with and without --permanent."
    diagnosis: &firewall-why
      ko: "--permanent 뒤에는 --reload가 필요합니다. --runtime-to-permanent는 방금 넣은 규칙을 지웁니다."
      en: "--permanent needs --reload. --runtime-to-permanent throws the new rule away."
    command: &firewall
      machine: node1
      type: >-
        for n in node1 node2 node3; do ssh $n 'firewall-cmd --permanent --add-service=http; firewall-cmd --reload'; done
  - goal: prepared
    when: &unit-if >-
      !['node1', 'node2', 'node3'].all(n, !machines[n].units.httpd.enabled && !machines[n].units.httpd.active)
    nudge: &unit-look
      ko: "systemctl status httpd를 봅니다."
      en: "Look at systemctl status httpd."
    diagnosis: &unit-why
      ko: "systemd가 시작한 httpd가 80번 포트를 먼저 차지합니다."
      en: "An httpd that systemd starts takes port 80 first."
    command: &unit
      machine: node1
      type: >-
        for n in node1 node2 node3; do ssh $n 'systemctl disable --now httpd'; done
  - {goal: service, when: *httpd-if, nudge: *httpd-look, diagnosis: *httpd-why, command: *httpd}
  - {goal: service, when: *status-if, nudge: *status-look, diagnosis: *status-why, command: *status}
  - {goal: service, when: *firewall-if, nudge: *firewall-look, diagnosis: *firewall-why, command: *firewall}
  - {goal: service, when: *unit-if, nudge: *unit-look, diagnosis: *unit-why, command: *unit}
  - goal: service
    when: >-
      !has(lvm('node1').vgs.vg_web)
    nudge:
      ko: "node1에서 vgs와 lsblk -f를 봅니다."
      en: "Look at vgs and lsblk -f on node1."
    diagnosis:
      ko: "볼륨 그룹이 없습니다."
      en: "There is no volume group."
    command:
      machine: node1
      type: >-
        vgcreate --setautoactivation n vg_web /dev/sdd
  - goal: service
    when: >-
      has(lvm('node1').vgs.vg_web) && !has(lvm('node1').vgs.vg_web.lvs.lv_web)
    nudge:
      ko: "node1에서 vgs와 lsblk -f를 봅니다."
      en: "Look at vgs and lsblk -f on node1."
    diagnosis:
      ko: "논리 볼륨이 없습니다."
      en: "There is no logical volume."
    command:
      machine: node1
      type: >-
        lvcreate -l 100%FREE -n lv_web vg_web
  - goal: service
    when: >-
      has(lvm('node1').vgs.vg_web) && has(lvm('node1').vgs.vg_web.lvs.lv_web) && lvm('node1').vgs.vg_web.lvs.lv_web.filesystem == ''
    nudge:
      ko: "node1에서 vgs와 lsblk -f를 봅니다."
      en: "Look at vgs and lsblk -f on node1."
    diagnosis:
      ko: "볼륨에 파일 시스템이 없습니다."
      en: "The volume has no file system."
    command:
      machine: node1
      type: >-
        vgchange -ay vg_web; mkfs.xfs /dev/vg_web/lv_web; mount /dev/vg_web/lv_web /mnt && echo "Hello ApACHE" > /mnt/index.html && umount /mnt; vgchange -an vg_web
  - goal: service
    when: >-
      !['node1', 'node2', 'node3'].all(n, has(lvm(n).vgs.vg_web))
    nudge:
      ko: "다른 노드에서 vgs --foreign을 봅니다."
      en: "Look at vgs --foreign on the other nodes."
    diagnosis:
      ko: "다른 노드가 예전 파티션 테이블이나 devices 파일을 보고 있습니다."
      en: "Another node goes by an old partition table, or by its devices file."
    command:
      machine: node1
      type: >-
        for n in node1 node2 node3; do ssh $n 'partprobe; vgimportdevices --foreign vg_web'; done
  - goal: service
    when: >-
      !has(machines.node1.cluster.resources.web_lvm)
    nudge:
      ko: "pcs status를 봅니다."
      en: "Look at pcs status."
    diagnosis:
      ko: "볼륨을 활성화하는 리소스가 없으면 그룹은 다른 노드로 옮겨 갈 수 없습니다."
      en: "Without a resource that activates the volume, the group can't move."
    command:
      machine: node1
      type: >-
        pcs resource create web_lvm ocf:heartbeat:LVM-activate vgname=vg_web vg_access_mode=system_id --group web_group
  - goal: service
    when: >-
      !cib('node1', "//rsc_colocation[@score='-INFINITY' and (@rsc='web_group' and @with-rsc='ha_httpd' or @rsc='ha_httpd' and @with-rsc='web_group')]")
    nudge:
      ko: "pcs constraint를 봅니다."
      en: "Look at pcs constraint."
    diagnosis:
      ko: "두 그룹이 한 노드에 모이면 80번 포트와 /var/www/html이 겹칩니다."
      en: "On one node, the two groups would both want port 80 and /var/www/html."
    command:
      machine: node1
      type: >-
        pcs constraint colocation add web_group with ha_httpd -- -INFINITY
  - goal: service
    when: >-
      !cib('node1', "//rsc_location[@rsc='web_group' and @node='node1.example.com']")
    nudge:
      ko: "pcs constraint를 봅니다."
      en: "Look at pcs constraint."
    diagnosis:
      ko: "그룹이 node1을 선호하지 않습니다."
      en: "The group doesn't prefer node1."
    command:
      machine: node1
      type: >-
        pcs constraint location web_group prefers node1.example.com=100
  - goal: service
    when: >-
      !has(machines.node1.cluster.resources.web_fs)
    nudge:
      ko: "pcs status를 봅니다."
      en: "Look at pcs status."
    diagnosis:
      ko: "볼륨을 마운트하는 리소스가 없습니다."
      en: "No resource mounts the volume."
    command:
      machine: node1
      type: >-
        pcs resource create web_fs ocf:heartbeat:Filesystem device=/dev/vg_web/lv_web directory=/var/www/html fstype=xfs --group web_group
  - goal: service
    when: >-
      !has(machines.node1.cluster.resources.web_vip)
    nudge:
      ko: "pcs status를 봅니다."
      en: "Look at pcs status."
    diagnosis:
      ko: "서비스를 따라다니는 주소가 없습니다."
      en: "No address follows the service."
    command:
      machine: node1
      type: >-
        pcs resource create web_vip ocf:heartbeat:IPaddr2 ip=192.168.90.254 cidr_netmask=24 --group web_group
  - goal: service
    when: >-
      !has(machines.node1.cluster.resources.web_srv)
    nudge:
      ko: "pcs status를 봅니다."
      en: "Look at pcs status."
    diagnosis:
      ko: "웹 서버 리소스가 없습니다."
      en: "No resource runs the web server."
    command:
      machine: node1
      type: >-
        pcs resource create web_srv ocf:heartbeat:apache statusurl=http://127.0.0.1/server-status --group web_group
  - goal: service
    when: >-
      !cib('node1', "//group[@id='web_group']/primitive[@id='web_lvm']/following-sibling::primitive[@id='web_fs']/following-sibling::primitive[@id='web_vip']/following-sibling::primitive[@id='web_srv']")
    nudge:
      ko: "pcs status를 봅니다."
      en: "Look at pcs status."
    diagnosis:
      ko: "볼륨, 마운트, 주소, 서버 순서여야 합니다."
      en: "The order is volume, mount, address, server."
    command:
      machine: node1
      type: >-
        pcs resource group add web_group web_fs web_vip web_srv --after web_lvm
  - goal: service
    when: >-
      !(has(machines.node1.cluster.resources.web_srv) && machines.node1.cluster.resources.web_srv.running == ['node1.example.com'] && size(machines.node1.cluster.resources.website.running) == 1 && !cib('node1', "//lrm_rsc_op[@rc-code='5']") && !cib('node1', "//nvpair[starts-with(@name, 'fail-count-') and @value='INFINITY']"))
    nudge:
      ko: "pcs status의 Failed Resource Actions를 읽습니다."
      en: "Read Failed Resource Actions in pcs status."
    diagnosis:
      ko: "원인을 고친 뒤에도 실패 기록을 지워야 그 노드에서 다시 시작합니다."
      en: "A failed start keeps a resource off its node until it is cleaned up, even after its cause is gone."
    command:
      machine: node1
      type: >-
        pcs resource cleanup
  - goal: service
    when: >-
      !('192.168.90.254' in machines.node1.addresses.eth1)
    nudge:
      ko: "node1에서 ip -4 addr를 봅니다."
      en: "Look at ip -4 addr on node1."
    diagnosis:
      ko: "web_vip의 주소가 다릅니다."
      en: "web_vip has another address."
    command:
      machine: node1
      type: >-
        pcs resource update web_vip ip=192.168.90.254
  - goal: service
    nudge:
      ko: "node1에서 /var/www/html/index.html을 봅니다."
      en: "Look at /var/www/html/index.html on node1."
    diagnosis:
      ko: "마운트하기 전에 쓴 파일은 볼륨에 가려집니다. 대소문자도 확인합니다."
      en: "A file that was written before the mount is hidden by it. Mind the capitals too."
    command:
      machine: node1
      type: >-
        echo "Hello ApACHE" > /var/www/html/index.html

exam:
  - id: power
    title: {ko: node1의 전원이 나갑니다., en: node1 loses its power.}
    do:
      # It doesn't rejoin after its fencing, so that the group stays where it went.
      - run: {machine: node1, command: pcs cluster disable; sync}
      - powerOff: node1
    expect:
      - within: 60
        holds: >-
          ['node2', 'node3'].exists(n, machines.node2.cluster.resources.web_srv.running == [machines[n].hostname]
          && '192.168.90.254' in machines[n].addresses.eth1 && file(n, '/var/www/html/index.html').contains('Hello ApACHE'))
        text: {ko: 다른 노드가 같은 주소로 같은 페이지를 제공합니다., en: Another node serves the same page at the same address.}
      - within: 60
        holds: size(machines.node2.cluster.resources.website.running) == 1
        text: {ko: 기존 website도 실행 중입니다., en: The earlier website runs too.}
  - id: crash
    title: {ko: node1의 httpd가 모두 죽습니다., en: Every httpd of node1 is killed.}
    do:
      - run: {machine: node1, command: pkill -9 httpd}
    expect:
      - within: 30
        holds: >-
          has(machines.node1.cluster.resources.web_srv) && machines.node1.cluster.resources.web_srv.running == ['node1.example.com'] && !machines.node1.cluster.resources.web_srv.failed
          && cib('node1', "//nvpair[starts-with(@name, 'fail-count-web_srv')]")
        text: {ko: 모니터가 알아채고 같은 노드에서 다시 시작합니다., en: "The monitor notices, and it is started again on the same node."}

symptoms:
  - {at: end, machine: node4, run: 'curl -s http://192.168.90.210/', shows: Hello Pacemaker}
  - {at: start, machine: node1, run: pcs resource create twin apache configfile=/etc/httpd/conf/httpd.conf, shows: not unique}
