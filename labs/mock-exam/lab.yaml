# A timed exam on the whole course. The storage server is prepared; everything else is the student's work.
# Every check that earns points is false on untouched machines, so partial credit is never given for nothing.
id: mock-exam
title: {ko: 모의시험, en: Mock exam}
duration: 180
difficulty: advanced
world: ready
topology:
  networks:
    - {name: internal, subnet: 192.168.90.0/24}
    - {name: san1, subnet: 192.168.10.0/24}
    - {name: san2, subnet: 192.168.20.0/24}
  machines:
    - {name: node1}
    - {name: node2}
    - {name: node3}
    - {name: storage, number: 99}
machines: [node1, node2, node3, storage]

variables:
  name: {oneOf: [atlas, cedar, hanul]}
  token: {oneOf: [4000, 5000, 6000]}
  size: {oneOf: [400, 600, 800]}
  vip: {oneOf: [201, 215, 230]}
  home: {oneOf: [node1, node2]}
  share: {oneOf: [media, reports, archive]}

minutes: 180
freeWaits: true
gradeAfterRestart: true
passMark: 70
locked: [faults, host, hints, diagnosis, why, causes, stress]

topics:
  - {id: cluster, title: {ko: 클러스터, en: Cluster}}
  - {id: quorum, title: {ko: 쿼럼, en: Quorum}}
  - {id: fencing, title: {ko: 펜싱, en: Fencing}}
  - {id: logging, title: {ko: 로그, en: Logging}}
  - {id: alerts, title: {ko: 알림, en: Alerts}}
  - {id: iscsi, title: {ko: iSCSI, en: iSCSI}}
  - {id: multipath, title: {ko: 멀티패스, en: Multipath}}
  - {id: lvm, title: {ko: HA-LVM, en: HA-LVM}}
  - {id: groups, title: {ko: 그룹과 제약 조건, en: Groups and constraints}}
  - {id: gfs2, title: {ko: GFS2, en: GFS2}}

goals:
  - id: cluster
    topic: cluster
    weight: 10
    partial: true
    text:
      ko: "세 노드가 {{name}} 클러스터를 구성하고 부팅할 때 합류합니다."
      en: "The three nodes form the cluster {{name}}, and join it at boot."
    checks:
      - holds: >-
          machines.node1.cluster.name == '{{name}}' && size(machines.node1.cluster.nodes) == 3
        otherwise:
          ko: "세 노드로 구성된 {{name}} 클러스터가 없습니다."
          en: "There is no three-node cluster named {{name}}."
      - each: [node1, node2, node3]
        holds: >-
          machines.$node.cluster.online.exists(n, n.startsWith('$node') && !(n in machines.$node.cluster.standby))
        otherwise:
          ko: "재시작한 뒤 $node 노드가 온라인이 아닙니다."
          en: "$node is not online after the restart."

  - id: quorum
    topic: quorum
    weight: 8
    partial: true
    text:
      ko: "모든 노드를 본 뒤에야 쿼럼을 얻고, 토큰 타임아웃은 {{token}} ms입니다."
      en: "Quorum waits for all nodes at first, and the token timeout is {{token}} ms."
    checks:
      - each: [node1, node2, node3]
        holds: >-
          'wait_for_all' in machines.$node.cluster.quorumOptions
        otherwise:
          ko: "$node의 corosync가 wait_for_all로 실행되고 있지 않습니다."
          en: "corosync on $node is not running with wait_for_all."
      - each: [node1, node2, node3]
        probe:
          machine: $node
          run: >-
            corosync-cmapctl -g totem.token
          shows: '= {{token}}$'
        otherwise:
          ko: "$node의 corosync가 이 토큰 타임아웃으로 실행되고 있지 않습니다."
          en: "corosync on $node is not running with this token timeout."

  - id: fencing
    topic: fencing
    weight: 10
    partial: true
    text:
      ko: "클러스터가 모든 노드를 펜싱할 수 있습니다."
      en: "The cluster can fence every node."
    checks:
      - each: [node1, node2, node3]
        fenceable: $node

  - id: delay
    topic: fencing
    weight: 4
    text:
      ko: "node1의 펜싱만 10초 지연됩니다."
      en: "Only the fencing of node1 is delayed, by 10 seconds."
    checks:
      - fenceable: {node: node1, notBefore: 10, within: 11.5}
      - each: [node2, node3]
        fenceable: {node: $node, within: 1.5}

  - id: logging
    topic: logging
    weight: 6
    partial: true
    text:
      ko: "Corosync와 Pacemaker가 지정한 파일에 로그를 기록합니다."
      en: "Corosync and Pacemaker log to the given files."
    checks:
      - each: [node1, node2, node3]
        probe:
          machine: $node
          run: >-
            test "$(corosync-cmapctl -g logging.logfile | cut -d= -f2)" = " /var/log/cluster/{{name}}.log" &&
            grep -q QUORUM /var/log/cluster/{{name}}.log
        otherwise:
          ko: "$node의 Corosync가 /var/log/cluster/{{name}}.log에 기록하지 않습니다."
          en: "Corosync on $node does not log to /var/log/cluster/{{name}}.log."
      - each: [node1, node2, node3]
        probe:
          machine: $node
          run: >-
            : > /var/log/pacemaker/{{name}}.log; crm_attribute -n probe -v 1 && sleep 2 &&
            grep -q pacemaker- /var/log/pacemaker/{{name}}.log
        otherwise:
          ko: "$node의 Pacemaker가 /var/log/pacemaker/{{name}}.log에 기록하지 않습니다."
          en: "Pacemaker on $node does not log to /var/log/pacemaker/{{name}}.log."

  - id: alerts
    topic: alerts
    weight: 6
    partial: true
    text:
      ko: "모든 노드가 클러스터 이벤트를 /var/log/{{name}}-alerts.log에 기록합니다."
      en: "Every node records cluster events in /var/log/{{name}}-alerts.log."
    checks:
      - each: [node1, node2, node3]
        probe:
          machine: $node
          run: >-
            before=$(wc -l < /var/log/{{name}}-alerts.log) &&
            pcs resource create alert-probe-$node ocf:pacemaker:Dummy && pcs constraint location alert-probe-$node prefers $(crm_node -n) &&
            sleep 5 && test $(wc -l < /var/log/{{name}}-alerts.log) -gt $before
        otherwise:
          ko: "$node에서 이벤트가 발생해도 파일에 기록되지 않습니다."
          en: "An event on $node adds nothing to the file."

  - id: iscsi
    topic: iscsi
    weight: 9
    partial: true
    text:
      ko: "모든 노드가 부팅할 때 두 포털로 타깃에 로그인합니다."
      en: "Every node logs in to the target through both portals at boot."
    checks:
      - each: [node1, node2, node3]
        holds: >-
          size(machines.$node.initiator.disks) == 2 && machines.$node.initiator.name.startsWith('iqn.2023-05.com.example:{{name}}-node')
        otherwise:
          ko: "재시작한 뒤 $node에 두 디스크가 보이지 않거나, 이니시에이터 이름이 지정된 것과 다릅니다."
          en: "$node does not have the two disks after the restart, under one of the given initiator names."
      - each: [node1, node2, node3]
        probe:
          machine: $node
          run: >-
            iscsiadm -m session | grep -q 192.168.10.99: && iscsiadm -m session | grep -q 192.168.20.99:
        otherwise:
          ko: "$node에 두 포털의 세션이 모두 있지는 않습니다."
          en: "$node does not have a session through each portal."

  - id: multipath
    topic: multipath
    weight: 9
    partial: true
    text:
      ko: "모든 노드에 경로가 두 개인 멀티패스 장치 webdisk와 sharedisk가 있습니다."
      en: "Every node has the multipath devices webdisk and sharedisk, with two paths each."
    checks:
      - each: [node1, node2, node3]
        probe:
          machine: $node
          run: >-
            multipath -ll
          shows: 'size=[12]\.0G.*\n.*\n.*active ready.*\n(.*policy.*\n)?.*active ready'
        otherwise:
          ko: "$node에 경로가 두 개인 멀티패스 장치가 없습니다."
          en: "$node has no multipath device with two paths."
      - each: [node1, node2, node3]
        probe:
          machine: $node
          run: >-
            multipath -ll webdisk | grep -q size=1.0G && multipath -ll sharedisk | grep -q size=2.0G
        otherwise:
          ko: "$node에서 1 GiB 디스크가 webdisk, 2 GiB 디스크가 sharedisk가 아닙니다."
          en: "On $node, the 1 GiB disk is not webdisk or the 2 GiB disk is not sharedisk."

  - id: volume
    topic: lvm
    weight: 12
    partial: true
    text:
      ko: "클러스터가 vg_{{name}}/web 볼륨을 한 노드에서만 활성화하여 /var/www/html에 마운트합니다."
      en: "The cluster activates vg_{{name}}/web on one node only, and mounts it on /var/www/html."
    checks:
      - holds: >-
          lvm('node1').vgs['vg_{{name}}'].lvs.web.filesystem == 'xfs'
          && lvm('node1').vgs['vg_{{name}}'].pvs.all(pv, !pv.matches('^/dev/(sd|mapper/sharedisk)'))
        otherwise:
          ko: "멀티패스 장치에 XFS 볼륨 vg_{{name}}/web이 없습니다."
          en: "There is no XFS volume vg_{{name}}/web on a multipath device."
      - holds: >-
          (lvm('node1').vgs['vg_{{name}}'].systemId != '' || lvm('node1').vgs['vg_{{name}}'].shared)
          && ['node1', 'node2', 'node3'].exists_one(n, 'vg_{{name}}' in lvm(n).vgs && lvm(n).vgs['vg_{{name}}'].lvs.web.active)
          && runs('LVM-activate vgname=vg_{{name}}') != ''
        otherwise:
          ko: "볼륨이 시스템 ID나 잠금으로 보호되지 않거나, 클러스터가 정확히 한 노드에서 활성화하지 않습니다."
          en: "The volume is not protected by a system ID or a lock, or the cluster does not activate it on exactly one node."
      - probe:
          machine: runs(Filesystem directory=/var/www/html)
          run: >-
            lsblk -bno SIZE $(findmnt -no SOURCE /var/www/html | grep vg_{{name}}) | grep -qx " *$(({{size}} * 1024 * 1024))"
        otherwise:
          ko: "클러스터가 /var/www/html에 {{size}} MiB 볼륨을 마운트하지 않습니다."
          en: "The cluster does not mount a volume of {{size}} MiB on /var/www/html."

  - id: service
    topic: groups
    weight: 8
    partial: true
    text:
      ko: "{{name}}-web 그룹이 http://192.168.90.{{vip}}/ 주소로 페이지를 제공합니다."
      en: "The group {{name}}-web serves the page at http://192.168.90.{{vip}}/."
    checks:
      - holds: runs('ocf ip=192.168.90.{{vip}}') != ''
        otherwise:
          ko: "클러스터가 가상 IP를 실행하고 있지 않습니다."
          en: "The cluster is not running the virtual IP."
      - holds: >-
          ['LVM-activate vgname=vg_{{name}}', 'Filesystem directory=/var/www/html', 'ocf ip=192.168.90.{{vip}}'].all(r, '{{name}}-web' in resource(r).parents)
          && resources('{{name}}-web').exists(r, r.agent.matches(':(apache|httpd)(.service)?$'))
        otherwise:
          ko: "볼륨, 파일 시스템, 가상 IP, 웹 서버가 모두 그룹에 있어야 합니다."
          en: "The group must contain the volume, the file system, the virtual IP and the web server."
      - servedAt: {address: 'http://192.168.90.{{vip}}/', from: storage, shows: 'Welcome to {{name}}'}
      # It needs the web server, so that untouched machines earn nothing.
      - holds: >-
          resources('{{name}}-web').exists(r, r.agent.matches(':(apache|httpd)(.service)?$') && size(r.machines) > 0)
          && ['node1', 'node2', 'node3'].all(n, file(n, '/sys/fs/selinux/enforce').startsWith('1')
          && file(n, '/var/lib/selinux/targeted/active/permissive_types') == '')
        otherwise:
          ko: "웹 서버가 실행 중이고 모든 노드의 SELinux가 enforcing 모드여야 합니다."
          en: "The web server must run, with SELinux enforcing on every node."
      - probe:
          machine: 'runs(ocf ip=192.168.90.{{vip}})'
          run: >-
            pcs node standby --wait=120 && ! ip -o address | grep -F 192.168.90.{{vip}}/ &&
            curl -fsm 10 http://192.168.90.{{vip}}/
          shows: 'Welcome to {{name}}'
          limit: 180
        otherwise:
          ko: "그룹이 다른 노드로 옮겨 가면 페이지가 제공되지 않습니다."
          en: "The page is not served after the group has moved to another node."

  - id: placement
    topic: groups
    weight: 6
    partial: true
    text:
      ko: "그룹은 가능하면 항상 {{home}}에서 실행되고, node3에서는 실행되지 않습니다."
      en: "The group runs on {{home}} whenever it can, and never on node3."
    checks:
      - probe:
          machine: '{{home}}'
          run: >-
            pcs node standby --wait=120 && pcs node unstandby --wait=120 && ip -o address | grep -F 192.168.90.{{vip}}/
          limit: 300
        otherwise:
          ko: "{{home}} 노드가 돌아와도 그룹이 그 노드로 돌아가지 않습니다."
          en: "The group does not return to {{home}} when that node comes back."
      # The other nodes are put into standby in a copy of the CIB, and failures are forgotten, so that only constraints decide.
      - probe:
          machine: node3
          run: >-
            ping -c 1 192.168.90.{{vip}} && export CIB_file=/tmp/cib.xml && env -u CIB_file cibadmin -Q > $CIB_file &&
            cibadmin --delete-all --force --xpath '//transient_attributes | //lrm' &&
            for n in $(env -u CIB_file crm_node -l | grep -v node3 | cut -d' ' -f2); do crm_attribute -N $n -n standby -v on; done &&
            crm_simulate -Sx $CIB_file > /tmp/plan && ! grep -E 'IPaddr.*Started' /tmp/plan
        otherwise:
          ko: "그룹이 실행되고 있지 않거나 node3에서 실행될 수 있습니다."
          en: "The group is not running, or nothing keeps it off node3."

  - id: gfs2
    topic: gfs2
    weight: 12
    partial: true
    text:
      ko: "클러스터가 모든 노드의 /srv/{{share}}에 GFS2를 마운트합니다."
      en: "The cluster mounts a GFS2 on /srv/{{share}} on every node."
    checks:
      - holds: >-
          lvm('node1').vgs.vg_shared.shared && lvm('node1').vgs.vg_shared.lvs['{{share}}'].superblock.journals == 4
          && lvm('node1').vgs.vg_shared.pvs.all(pv, !pv.matches('^/dev/(sd|mapper/webdisk)'))
        otherwise:
          ko: "sharedisk의 공유 볼륨 vg_shared/{{share}}에 저널이 4개인 GFS2가 없습니다."
          en: "sharedisk has no shared volume vg_shared/{{share}} with a GFS2 of four journals."
      - holds: >-
          same(option('no-quorum-policy'), 'freeze') && runs('controld') != ''
        otherwise:
          ko: "DLM이 실행되고 있지 않거나 no-quorum-policy가 freeze가 아닙니다."
          en: "The DLM is not running, or no-quorum-policy is not freeze."
      - startsBefore: [controld, 'heartbeat:lvmlockd', LVM-activate vgname=vg_shared, 'Filesystem directory=/srv/{{share}}']
      - each: [node1, node2, node3]
        holds: >-
          '$node' in resource('Filesystem directory=/srv/{{share}}').machines
          && file('$node', '/proc/mounts').matches('/vg_shared[-/]{{share}} /srv/{{share}} gfs2 rw') && !file('$node', '/proc/mounts').contains('lock_nolock')
        otherwise:
          ko: "클러스터가 $node에 GFS2를 마운트하지 않았습니다."
          en: "The cluster has not mounted the GFS2 on $node."

  - id: storage
    topic: iscsi
    text:
      ko: storage 머신의 설정을 바꾸지 않습니다.
      en: The machine storage keeps its settings.
    keeps: [storage]
    penalty: 50
