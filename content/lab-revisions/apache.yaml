# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: 9d0cff165ea54e03
  releases:
    - 1.1.0
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: apache
    format: 12
    title:
      ko: 아파치 서비스
      en: Apache service
    world: san
    machines:
      - node1
      - node4
      - node2
      - node3
    tolerated:
      - weakness: takeover-forbidden
        resource: web_group
      - weakness: takeover-forbidden
        on:
          - node1
      - weakness: unprotected-dependency
        resource: website
      - weakness: leftover-move
        on:
          - node1
    goals:
      - id: prepared
        text:
          ko: node1에 httpd와 상태 페이지가 있고 방화벽이 열려 있으며, httpd는 클러스터만 시작합니다.
          en: node1 has httpd, its status page and an open firewall, and only the cluster starts httpd.
        settling: "!idle"
        checks:
          - each:
              - node1
              - node2
              - node3
            holds: "'httpd' in machines.$node.packages"
            otherwise:
              ko: $node에 httpd가 설치되어 있지 않습니다.
              en: httpd is not installed on $node.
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
            holds: "!machines.$node.units.httpd.enabled && (!machines.$node.units.httpd.active || resources('web_srv').exists(r, !r.agent.startsWith('ocf:') && '$node.example.com' in r.running))"
            otherwise:
              ko: $node에서 systemd가 httpd를 시작합니다.
              en: systemd starts httpd on $node.
          - probe:
              machine: node1
              run: httpd -t
            otherwise:
              ko: node1의 httpd 설정에 오류가 있습니다.
              en: The configuration of httpd on node1 has an error.
          - holds: httpd('node1', parameter('web_srv', 'configfile')).hasStatusPage
            otherwise:
              ko: node1의 httpd가 읽는 설정에 상태 페이지가 없습니다.
              en: The configuration that httpd reads on node1 has no status page.
      - id: service
        text:
          ko: web_group이 ha_httpd와 떨어져 node1에서 실행되고, http://192.168.90.254/ 주소가 "Hello ApACHE"로 응답합니다.
          en: web_group runs on node1, apart from ha_httpd, and http://192.168.90.254/ answers "Hello ApACHE".
        settling: "!idle"
        checks:
          - each:
              - node1
              - node2
              - node3
            holds: has(lvm('$node').vgs.vg_web)
            otherwise:
              ko: $node에서 vg_web이 보이지 않습니다.
              en: $node does not see vg_web.
          - holds: lvm('node1').vgs.vg_web.pvs.all(pv, pv.startsWith('/dev/sdd'))
            otherwise:
              ko: vg_web이 /dev/sdd가 아닌 디스크를 사용합니다.
              en: vg_web uses a disk other than /dev/sdd.
          - holds: lvm('node1').vgs.vg_web.lvs.exists(lv, lvm('node1').vgs.vg_web.lvs[lv].filesystem == 'xfs')
            otherwise:
              ko: vg_web에 XFS 볼륨이 없습니다.
              en: vg_web has no XFS volume.
          - running: LVM-activate vgname=vg_web
          - holds: apart('web_group', 'ha_httpd')
            otherwise:
              ko: 두 웹 그룹이 한 노드에 배치될 수 있습니다.
              en: Nothing keeps the two web groups on different nodes.
          - running: Filesystem directory=/var/www/html
          - holds: size(resources('ocf ip=192.168.90.254')) > 0
            otherwise:
              ko: 192.168.90.254를 관리하는 리소스가 없습니다.
              en: No resource manages 192.168.90.254.
          - running: ocf ip=192.168.90.254
          - running: web_srv
          - holds: "['LVM-activate vgname=vg_web', 'Filesystem directory=/var/www/html', 'ocf ip=192.168.90.254', 'web_srv'].all(r, 'web_group' in resource(r).parents)"
            otherwise:
              ko: 볼륨, 파일 시스템, 가상 IP, 웹 서버가 모두 web_group에 있어야 합니다.
              en: web_group must contain the volume, the file system, the virtual IP and the server.
          - startsBefore:
              - LVM-activate vgname=vg_web
              - Filesystem directory=/var/www/html
              - web_srv
          - running:
              resource: web_group
              on: node1
          - holds: file('node1', '/proc/mounts').matches(r'/vg_web[-/]\S+ /var/www/html ')
            otherwise:
              ko: /var/www/html에 마운트된 장치가 vg_web의 볼륨이 아닙니다.
              en: The device that is mounted on /var/www/html is not the volume in vg_web.
          - each:
              - node1
              - node2
              - node3
            holds: "!cib('node1', \"//node_state[@uname='$node.example.com']//*[@rc-code='5' or starts-with(@name, 'fail-count-') and @value='INFINITY']\")"
            otherwise:
              ko: $node에 실패 기록이 남아 있어 서비스를 넘겨받을 수 없습니다.
              en: A recorded failure keeps $node from taking over.
          - servedAt:
              address: http://192.168.90.254/
              from: node4
              shows: Hello ApACHE
          - holds: file('node1', '/var/www/html/index.html').contains('Hello ApACHE')
            otherwise:
              ko: 이 페이지가 볼륨의 index.html에 저장되어 있지 않습니다.
              en: The page is not stored in index.html on the volume.
      - id: existing
        neverStops: ha_httpd
        text:
          ko: 기존 서비스가 http://192.168.90.210/ 주소에서 중단 없이 응답합니다.
          en: The existing service answers at http://192.168.90.210/ without a break.
        settling: "!idle"
        checks:
          - running: ha_httpd
          - servedAt:
              address: http://192.168.90.210/
              from: node4
              shows: Hello Pacemaker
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
          - reviewed:
              - selinux-not-enforcing
    exam:
      - id: apart
        title:
          ko: node2만 남기고 다른 노드를 대기 상태로 바꿉니다.
          en: Every node but node2 is put in standby.
        weight: 1
        do:
          - run:
              machine: node2
              command: pcs node standby node1.example.com node3.example.com
        expect:
          - within: 60
            holds: (runs('web_srv') == 'node2') != (runs('website') == 'node2') && size(resources('ocf').filter(r, 'ip' in r.parameters && r.machines == ['node2'])) == 1
            text:
              ko: 두 그룹 가운데 하나만 node2에서 실행됩니다.
              en: Exactly one of the two groups runs on node2.
    promises:
      - id: power
        weight: 2
        served: 192.168.90.254
        oneHolder: 192.168.90.254
        succeeds: node4# curl -fsSm 3 192.168.90.254 | grep 'Hello ApACHE' && curl -fsSm 3 192.168.90.210 | grep 'Hello Pacemaker'
        under:
          - power-off
          - kill
        within: 90
      - id: reboot
        served: 192.168.90.254
        oneHolder: 192.168.90.254
        under:
          - reboot
        on:
          - node1
        within: 150
  files:
    before.sh: |
      # Three nodes with fencing and LVM's system IDs. node4 has the disks, and is the client.
      node1# ssh-keygen -q -N '' -f ~/.ssh/id_rsa; for n in node1 node2 node3; do ssh-keyscan $n >> ~/.ssh/known_hosts; sshpass -p centos ssh-copy-id $n; done
      node1# for n in node1 node2 node3; do ssh $n 'dnf install -y fence-agents-virsh; sed -i "s/^.*system_id_source = .*/system_id_source = \"uname\"/" /etc/lvm/lvm.conf'; done
      node1# pcs host auth -u hacluster -p centos node1.example.com node2.example.com node3.example.com
      node1# pcs cluster setup ha_cluster_lab node1.example.com node2.example.com node3.example.com --enable --start --wait=120
      node1# pcs stonith create kvm fence_virsh ip=192.168.122.1 username=root password=centos 'pcmk_host_map=node1.example.com:node1;node2.example.com:node2;node3.example.com:node3' --wait=30
      # The web service that is there already.
      node2# dnf install -y httpd; printf '<Location /server-status>\nSetHandler server-status\nRequire local\n</Location>\n' > /etc/httpd/conf.d/server-status.conf; firewall-cmd --permanent --add-service=http; firewall-cmd --reload; echo Hello Pacemaker > /var/www/html/index.html
      node3# dnf install -y httpd; printf '<Location /server-status>\nSetHandler server-status\nRequire local\n</Location>\n' > /etc/httpd/conf.d/server-status.conf; firewall-cmd --permanent --add-service=http; firewall-cmd --reload; echo Hello Pacemaker > /var/www/html/index.html
      node1# pcs resource create httpd_vip ocf:heartbeat:IPaddr2 ip=192.168.90.210 cidr_netmask=24 --group ha_httpd
      node1# pcs constraint location ha_httpd avoids node1.example.com
      node1# pcs resource create website ocf:heartbeat:apache configfile=/etc/httpd/conf/httpd.conf statusurl=http://127.0.0.1/server-status --group ha_httpd --wait=60
- revision: 2faf8565a55482e3
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: dcfd2307d871cb8e
  releases:
    - 0.13.0
  changes:
    lab/format: 10
    lab/goals/existing/neverStops: null
    lab/goals/existing/text/ko: 기존 서비스가 http://192.168.90.210/ 주소에서 계속 응답합니다.
    lab/goals/existing/text/en: The existing service still answers at http://192.168.90.210/.
    lab/goals/existing/guard: true
- revision: 303972a5da5dd1dd
  releases:
    - 0.11.0
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/goals/prepared/checks/1/admits: null
    lab/goals/prepared/checks/1/holds: allows('$node', '192.168.90.140', 80)
    lab/exam/0..0:
      - id: power
        title:
          ko: node1의 전원이 꺼집니다.
          en: node1 loses power.
        weight: 1
        do:
          - run:
              machine: node1
              command: pcs cluster disable; sync
          - powerOff: node1
        expect:
          - within: 60
            servedAt:
              address: http://192.168.90.254/
              from: node4
              shows: Hello ApACHE
            text:
              ko: 다른 노드가 같은 주소로 같은 페이지를 제공합니다.
              en: Another node serves the same page at the same address.
          - within: 60
            servedAt:
              address: http://192.168.90.210/
              from: node4
              shows: Hello Pacemaker
            text:
              ko: 기존 서비스도 응답합니다.
              en: The existing service answers too.
      - id: crash
        title:
          ko: node1의 httpd 프로세스를 모두 강제 종료합니다.
          en: Every httpd process on node1 is killed.
        weight: 1
        do:
          - run:
              machine: node1
              command: pkill -9 httpd
        expect:
          - within: 90
            servedAt:
              address: http://192.168.90.254/
              from: node4
              shows: Hello ApACHE
            text:
              ko: 모니터가 장애를 감지하고 서버를 다시 시작합니다.
              en: The monitor detects the failure and the server is restarted.
    lab/exam/1..1:
      - id: reboot
        title:
          ko: node1을 재부팅합니다.
          en: node1 reboots.
        weight: 1
        do:
          - reboot: node1
        expect:
          - within: 150
            holds: size(machines.node1.cluster.online) == 3
            text:
              ko: node1이 스스로 다시 합류합니다.
              en: It rejoins on its own.
          - within: 150
            servedAt:
              address: http://192.168.90.254/
              from: node4
              shows: Hello ApACHE
            text:
              ko: 같은 페이지가 제공됩니다.
              en: The same page is served.
          - each:
              - node2
              - node3
            within: 150
            mayRun:
              resource: web_group
              on: $node
            text:
              ko: $node 노드도 web_group을 실행할 수 있습니다.
              en: $node may run web_group too.
        always:
          holds: size(['node1', 'node2', 'node3'].filter(n, size(machines[n].mounted) > 0)) <= 1
          text:
            ko: 볼륨이 두 노드에 동시에 마운트되지 않습니다.
            en: The volume is never mounted on two nodes.
    lab/promises: null
- revision: 001fa511ba124441
  releases:
    - 0.10.0
  changes:
    lab/goals/service/checks/6..8:
      - running: IPaddr2 ip=192.168.90.254
    lab/goals/service/checks/9/holds: "['LVM-activate vgname=vg_web', 'Filesystem directory=/var/www/html', 'IPaddr2 ip=192.168.90.254', 'web_srv'].all(r, 'web_group' in resource(r).parents)"
    lab/exam/apart/expect/0/holds: (runs('web_srv') == 'node2') != (runs('website') == 'node2') && size(resources('IPaddr2').filter(r, r.machines == ['node2'])) == 1
- revision: eb23537cd69f9afc
  releases:
    - 0.9.0
  changes:
    lab/format: 8
    lab/goals/prepared/checks/3..3:
      - probe:
          machine: node1
          run: grep -rqiE "^[^#]*SetHandler +.?server-status" /etc/httpd
        otherwise:
          ko: node1의 httpd에 상태 페이지 설정이 없습니다.
          en: httpd on node1 has no status page.
    lab/goals/prepared/checks/4..5: []
    lab/goals/service/checks/11..12: []
    lab/goals/service/checks/14..15: []
- revision: ab66ab63d5ff74ac
  releases:
    - 0.6.0
    - 0.7.0
    - 0.8.0
    - 0.8.1
  changes:
    lab/format: 6
    lab/tolerated: null
    lab/goals/prepared/checks/3/probe/run: grep -rqiE "^[^#]*SetHandler +.?server-status" /etc/httpd/conf /etc/httpd/conf.d
    lab/goals/service/checks/1..3:
      - holds: size(lvm('node1').vgs.vg_web.lvs.filter(lv, lvm('node1').vgs.vg_web.lvs[lv].filesystem != '')) > 0
        otherwise:
          ko: vg_web에 파일 시스템을 만든 볼륨이 없습니다.
          en: vg_web has no volume with a file system.
    lab/goals/service/checks/4/holds: cib('node1', "//rsc_colocation[descendant-or-self::*[@score='-INFINITY' or @score<=-1000000]]")
    lab/goals/fencing/text/ko: 펜싱과 쿼럼이 계속 클러스터를 보호합니다.
    lab/goals/fencing/text/en: Fencing and quorum still protect the cluster.
    lab/goals/fencing/checks/0..0:
      - reviewed:
          - fencing-not-required
          - startup-fencing-off
          - quorum-ignored
          - node-holds-quorum
          - quorum-too-low
    lab/goals/4..4:
      - id: control
        guard: true
        text:
          ko: 클러스터가 모든 리소스를 모니터링하고 복구하며, 부팅할 때 클러스터 밖에서 시작되거나 마운트되는 리소스가 없습니다.
          en: The cluster monitors and recovers all its resources, and nothing else starts or mounts them at boot.
        checks:
          - reviewed:
              - unit-enabled
              - mount-at-boot
              - no-monitor
              - failure-ignored
              - failure-not-recovered
              - unmanaged
              - maintenance-mode
    lab/exam/reboot/expect/2..3: []
- revision: 2d8db41737d4aae2
  releases:
    - 0.5.0
    - 0.6.0
  changes:
    lab/format: 5
    lab/goals/5..6: []
- revision: eb6ac950e3c591d1
  releases:
    - 0.3.0
    - 0.4.0
  changes:
    lab/format: 2
    lab/goals/prepared/settling: null
    lab/goals/prepared/checks/2/holds: "!machines.$node.units.httpd.enabled && !machines.$node.units.httpd.active"
    lab/goals/prepared/checks/4..5: []
    lab/goals/fencing/checks/0..1:
      - holds: property('no-quorum-policy') != 'ignore'
        otherwise:
          ko: no-quorum-policy가 ignore입니다.
          en: no-quorum-policy is ignore.
    lab/goals/4..5: []
    lab/exam/3..4: []
- revision: c377b32636937132
  releases:
    - 0.1.0
    - 0.2.0
  print: 409e75be6a053050
  changes:
    lab/format: null
    lab/goals/prepared/text/ko: node1에 httpd, 상태 페이지, 방화벽이 준비되고 시작은 클러스터에 맡깁니다.
    lab/goals/prepared/text/en: node1 has httpd, its status page and an open firewall, and leaves the start to the cluster.
    lab/goals/prepared/checks/0..4:
      - holds: "'httpd' in machines.node1.packages"
        otherwise:
          ko: node1에 httpd가 없습니다.
          en: node1 has no httpd.
      - holds: file('node1', '/etc/httpd/conf.d/server-status.conf').contains('SetHandler')
        otherwise:
          ko: node1의 conf.d/server-status.conf에 상태 페이지가 없습니다.
          en: node1 has no status page in conf.d/server-status.conf.
      - holds: "['node1', 'node2', 'node3'].all(n, 'http' in machines[n].firewall.permanent && 'http' in machines[n].firewall.runtime)"
        otherwise:
          ko: 방화벽이 지금 또는 재부팅 뒤에 http를 막습니다.
          en: A firewall bars http, now or after a reboot.
      - holds: "['node1', 'node2', 'node3'].all(n, !machines[n].units.httpd.enabled && !machines[n].units.httpd.active)"
        otherwise:
          ko: systemd가 httpd를 시작하는 노드가 있습니다.
          en: On some node systemd starts httpd.
    lab/goals/prepared/level: required
    lab/goals/service/text/ko: web_group이 ha_httpd와 떨어져 node1에서 실행되고 http://192.168.90.254/ 주소가 "Hello ApACHE"로 응답합니다.
    lab/goals/service/checks/0..12:
      - holds: "['node1', 'node2', 'node3'].all(n, has(lvm(n).vgs.vg_web))"
        otherwise:
          ko: vg_web이 보이지 않는 노드가 있습니다.
          en: Not every node finds vg_web.
      - holds: cib('node1', "//group[@id='web_group']/primitive[@id='web_lvm']/following-sibling::primitive[@id='web_fs']/following-sibling::primitive[@id='web_vip']/following-sibling::primitive[@id='web_srv']")
        otherwise:
          ko: web_group에 web_lvm, web_fs, web_vip, web_srv가 이 순서로 있어야 합니다.
          en: web_group hasn't web_lvm, web_fs, web_vip, web_srv in this order.
      - holds: cib('node1', "//rsc_colocation[@score='-INFINITY' and (@rsc='web_group' and @with-rsc='ha_httpd' or @rsc='ha_httpd' and @with-rsc='web_group')]")
        otherwise:
          ko: 두 웹 그룹이 한 노드에 모일 수 있습니다.
          en: The two web groups may meet on one node.
      - holds: cib('node1', "//rsc_location[@rsc='web_group' and @node='node1.example.com']") && has(machines.node1.cluster.resources.web_srv) && machines.node1.cluster.resources.web_srv.running == ['node1.example.com']
        otherwise:
          ko: 그룹 전체가 node1을 선호하여 그곳에서 실행되어야 합니다.
          en: The whole group has to prefer node1, and run there.
      - holds: size(machines.node1.cluster.resources.website.running) == 1
        otherwise:
          ko: 기존 website가 실행 중이 아닙니다.
          en: The earlier website doesn't run.
      - holds: "!cib('node1', \"//lrm_rsc_op[@rc-code='5']\") && !cib('node1', \"//nvpair[starts-with(@name, 'fail-count-') and @value='INFINITY']\")"
        otherwise:
          ko: 실패 기록 때문에 넘겨받지 못하는 노드가 있습니다.
          en: An earlier failure keeps a node from taking over.
      - probe:
          machine: node4
          run: curl -s http://192.168.90.254/
          shows: Hello ApACHE
        otherwise:
          ko: node4가 "Hello ApACHE"를 받지 못합니다.
          en: node4 doesn't get "Hello ApACHE".
    lab/goals/service/level: required
    lab/goals/2..4: []
    lab/exam/power/title/ko: node1의 전원이 나갑니다.
    lab/exam/power/title/en: node1 loses its power.
    lab/exam/power/weight: null
    lab/exam/power/expect/0/servedAt: null
    lab/exam/power/expect/0/holds: "['node2', 'node3'].exists(n, machines.node2.cluster.resources.web_srv.running == [machines[n].hostname] && '192.168.90.254' in machines[n].addresses.eth1 && file(n, '/var/www/html/index.html').contains('Hello ApACHE'))"
    lab/exam/power/expect/1..2:
      - within: 60
        holds: size(machines.node2.cluster.resources.website.running) == 1
        text:
          ko: 기존 website도 실행 중입니다.
          en: The earlier website runs too.
    lab/exam/crash/title/ko: node1의 httpd가 모두 죽습니다.
    lab/exam/crash/title/en: Every httpd of node1 is killed.
    lab/exam/crash/weight: null
    lab/exam/crash/expect/0..1:
      - within: 30
        holds: has(machines.node1.cluster.resources.web_srv) && machines.node1.cluster.resources.web_srv.running == ['node1.example.com'] && !machines.node1.cluster.resources.web_srv.failed && cib('node1', "//nvpair[starts-with(@name, 'fail-count-web_srv')]")
        text:
          ko: 모니터가 알아채고 같은 노드에서 다시 시작합니다.
          en: The monitor notices, and it is started again on the same node.
    lab/exam/2..3: []
