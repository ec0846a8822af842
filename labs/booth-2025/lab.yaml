# The exercise on page 170 of the 2025 edition.
id: booth-2025
title:
  ko: 클러스터 세 개로 구성하는 Booth
  en: Booth with three clusters
duration: 45
subject: cluster
difficulty: advanced
tools: course
world: ready
topology:
  networks:
    - {name: internal, subnet: 192.168.90.0/24}
    - {name: service, subnet: 192.168.10.0/24}
  machines:
    - {name: node1, number: 110}
    - {name: node2, number: 120}
    - {name: node3, number: 130}
    - {name: node4, number: 140}
    - {name: node5, number: 150}
    - {name: node6, number: 160}
machines: [node1, node3, node5, node2, node4, node6, host]
tolerated:
  # The slides let students switch these off.
  - firewall-off
  - {weakness: selinux-not-enforcing, untilReboot: true}
  # The slides run these sites without fencing.
  - fencing-disabled
  - {weakness: no-fence-device, on: [node5, node6]}
  - {weakness: not-fenceable, on: [node5, node6]}
  # Page 160's arbitrator is a service, which stops Pacemaker on its node.
  - {weakness: node-offline, on: [node5, node6]}
  # No site has the ticket after a power cut at all of them. The promise checks the rest.
  - lost-at-boot

goals:
  - id: clusters
    text:
      ko: 2노드 클러스터가 세 개 있습니다.
      en: There are three clusters of two nodes.
    settling: '!idle'
    checks:
      - holds: >-
          [['node1', 'node2'], ['node3', 'node4'], ['node5', 'node6']].all(pair,
          size(machines[pair[0]].cluster.nodes) == 2 && machines[pair[0]].cluster.nodes.exists(name, name.startsWith(pair[1])))
        otherwise:
          ko: node1과 node2, node3과 node4, node5와 node6이 각각 클러스터를 이루어야 합니다.
          en: The pairs must be node1 and node2, node3 and node4, and node5 and node6.
      - each: &sites [node1, node3]
        holds: size(machines.$node.cluster.online) == 2
        otherwise:
          ko: $node의 클러스터에 온라인이 아닌 노드가 있습니다.
          en: A node of $node's cluster is not online.
      - each: [node1, node2, node3, node4, node5, node6]
        holds: machines.$node.units.pacemaker.enabled
        otherwise:
          ko: $node에서 부팅할 때 클러스터가 시작되지 않습니다.
          en: $node doesn't start the cluster at boot.

  - id: booth
    text:
      ko: 세 클러스터 모두 같은 설정으로 Booth를 실행합니다.
      en: All three clusters run Booth with the same configuration.
    settling: '!idle'
    checks:
      - holds: machines.node1.site.booth + machines.node2.site.booth != ''
        otherwise:
          ko: node1과 node2의 사이트에서 Booth가 실행되고 있지 않습니다.
          en: Booth doesn't run at the site of node1 and node2.
      - holds: machines.node3.site.booth + machines.node4.site.booth != ''
        otherwise:
          ko: node3과 node4의 사이트에서 Booth가 실행되고 있지 않습니다.
          en: Booth doesn't run at the site of node3 and node4.
      - holds: machines.node5.site.booth + machines.node6.site.booth != ''
        otherwise:
          ko: node5와 node6 어디에서도 중재자가 실행되고 있지 않습니다.
          en: The arbitrator runs on neither node5 nor node6.
      - each: [node2, node3, node4]
        holds: machines.$node.site.boothFiles == machines.node1.site.boothFiles
        otherwise:
          ko: $node의 Booth 설정이나 키가 node1과 다릅니다.
          en: Booth's configuration or key on $node differs from node1's.
      - each: [node5, node6]
        holds: >-
          machines.$node.site.boothFiles == machines.node1.site.boothFiles
          || machines.$node.site.booth == '' && !cib('$node', "//primitive[@type='booth-site']")
        otherwise:
          ko: $node의 Booth 설정이나 키가 node1과 다릅니다.
          en: $node's Booth configuration or key differs from node1's.

  - id: service
    text:
      ko: 티켓을 가진 사이트만 192.168.10.250에서 웹 페이지를 제공합니다.
      en: Only the site with the ticket serves a web page at 192.168.10.250.
    settling: '!idle'
    checks:
      - each: *sites
        holds: cib('$node', '//rsc_ticket')
        otherwise:
          ko: $node의 클러스터에 티켓 제약 조건이 없습니다.
          en: $node's cluster has no ticket constraint.
      - state:
          node1-4: {package httpd: true}
      - each: [node1, node2, node3, node4]
        holds: allows('$node', '192.168.10.1', 80)
        otherwise:
          ko: $node의 방화벽이 지금 또는 재부팅 후에 80 포트를 막습니다.
          en: $node's firewall blocks port 80, now or after a reboot.
      - holds: size(machines.node1.site.tickets + machines.node3.site.tickets) > 0
        otherwise:
          ko: 티켓을 받은 사이트가 없습니다.
          en: Neither site holds a ticket.
      - holds: machines.exists_one(m, machines[m].addresses.exists(card, '192.168.10.250' in machines[m].addresses[card]))
        otherwise:
          ko: 192.168.10.250은 정확히 한 노드에만 있어야 합니다.
          en: Exactly one node must hold 192.168.10.250.
      - probe: &page {machine: host, run: curl -fsSm 3 192.168.10.250}
        otherwise:
          ko: host에서 192.168.10.250의 페이지를 받을 수 없습니다.
          en: host gets no page from 192.168.10.250.
      - reviewed: [failure-ignored, stop-not-fenced, no-monitor, unmanaged, unit-enabled]
      - each: [node1, node3]
        holds: >-
          ['IPaddr2|IPaddr ip=192.168.10.250', 'heartbeat:apache|systemd:httpd|service:httpd|httpd.service'].all(part,
          lossPolicy('$node', part, cibValue('$node', '//rsc_ticket', 'ticket')) in ['stop', 'fence', 'demote'])
        otherwise:
          ko: $node의 사이트가 티켓을 잃어도 가상 IP나 웹 서버가 중지되지 않습니다.
          en: If $node's site loses the ticket, the cluster doesn't stop both the virtual IP and the web server.
      # The trials reach only one node of the site that has no ticket.
      - each: [node1, node2, node3, node4]
        holds: >-
          httpd('$node', cibValue('$node', "//nvpair[@name='configfile']", 'value'))
          .documentRoots.exists(root, files('$node', root) != '')
        otherwise:
          ko: $node의 문서 루트에 페이지가 없습니다.
          en: $node's document root has no page.

  - id: once
    guard: true
    text:
      ko: 티켓이 부여된 동안에는 두 사이트가 동시에 가상 IP를 갖지 않습니다.
      en: While the ticket is granted, the two sites never hold the virtual IP at once.
    checks:
      # While the slides create the resources, both sites run them.
      - always: >-
          machines.all(m, size(machines[m].site.tickets) == 0) ||
          ![['node1', 'node2'], ['node3', 'node4']].all(site, site.exists(m, machines[m].running
          && machines[m].addresses.exists(card, '192.168.10.250' in machines[m].addresses[card])))
        otherwise:
          ko: 두 사이트가 모두 192.168.10.250 주소를 가졌습니다. 티켓을 부여하기 전에 두 사이트에서 서비스를 티켓에 묶어야 합니다.
          en: Both sites held 192.168.10.250. Tie the service to the ticket at both sites before you grant it.

hints:
  - goal: clusters
    when: "['node1', 'node2'].all(n, !machines[n].cluster.configured)"
    nudge: &setup {ko: pcs는 인증을 마친 노드로만 클러스터를 만들 수 있습니다., en: pcs can make a cluster only of nodes that it has authenticated.}
    diagnosis: {ko: 'node1, node2에 아직 클러스터가 없습니다.', en: node1 and node2 have no cluster yet.}
    command:
      machine: node1
      type: >-
        pcs host auth -u hacluster -p centos node{1,2}.example.com &&
        pcs cluster setup site-a-cluster node{1,2}.example.com --enable --start --wait=90
  - goal: clusters
    when: "['node3', 'node4'].all(n, !machines[n].cluster.configured)"
    nudge: *setup
    diagnosis: {ko: 'node3, node4에 아직 클러스터가 없습니다.', en: node3 and node4 have no cluster yet.}
    command:
      machine: node3
      type: >-
        pcs host auth -u hacluster -p centos node{3,4}.example.com &&
        pcs cluster setup site-b-cluster node{3,4}.example.com --enable --start --wait=90
  - goal: clusters
    when: "['node5', 'node6'].all(n, !machines[n].cluster.configured)"
    nudge: *setup
    diagnosis: {ko: 'node5, node6에 아직 클러스터가 없습니다.', en: node5 and node6 have no cluster yet.}
    command:
      machine: node5
      type: >-
        pcs host auth -u hacluster -p centos node{5,6}.example.com &&
        pcs cluster setup site-c-cluster node{5,6}.example.com --enable --start --wait=90
  - goal: clusters
    each: [node1, node2, node3, node4]
    when: machines.$node.running && machines.$node.cluster.configured && !machines.$node.units.pacemaker.active
    nudge: &node-status {ko: $node에서 pcs status 출력을 확인합니다., en: Check pcs status on $node.}
    diagnosis: {ko: $node에서 클러스터가 실행되고 있지 않습니다., en: The cluster isn't running on $node.}
    command: {machine: $node, type: pcs cluster start --wait=90}
  - goal: [clusters, restart]
    each: [node1, node2, node3, node4, node5, node6]
    when: machines.$node.cluster.configured && !machines.$node.units.pacemaker.enabled
    nudge:
      ko: $node에서 systemctl is-enabled pacemaker 출력을 확인합니다.
      en: Check systemctl is-enabled pacemaker on $node.
    diagnosis: {ko: $node에서는 부팅할 때 클러스터가 시작되지 않습니다., en: $node doesn't start the cluster at boot.}
    command: {machine: $node, type: pcs cluster enable}
  - goal: clusters
    nudge: &status {ko: pcs status 출력을 확인합니다., en: Check pcs status.}
    diagnosis:
      ko: 세 쌍이 각각 별개의 클러스터이고 부팅할 때 시작해야 합니다.
      en: Each of the three pairs must be a cluster of its own, and start at boot.
    command: {machine: node1, type: systemctl list-units corosync.service pacemaker.service}

  - goal: [booth, service]
    when: >-
      machines.node1.cluster.running
      && !cib('node1', "//primitive[@class='stonith'] | //nvpair[@name='stonith-enabled' and (@value='false' or @value='no' or @value='off' or @value='0')]")
    nudge: &fencing
      ko: 펜싱이 켜져 있는데 펜스 장치가 없으면 클러스터는 아무것도 시작하지 않습니다.
      en: With fencing on and no fence device, a cluster starts nothing.
    diagnosis:
      ko: node1의 클러스터에 펜스 장치가 없습니다. 이 실습에서는 펜싱을 꺼도 됩니다.
      en: The cluster of node1 has no fence device. This lab also lets you disable fencing.
    command:
      machine: node1
      type: >-
        for n in node1 node2; do ssh $n dnf -y --enablerepo=highavailability install fence-agents-virsh; done;
        pcs stonith create kvm fence_virsh ip=192.168.122.1 username=root password=centos
        pcmk_host_map='node1.example.com:node1;node2.example.com:node2' pcmk_delay_base='node1.example.com:5s;node2.example.com:0s'
  - goal: [booth, service]
    when: >-
      machines.node3.cluster.running
      && !cib('node3', "//primitive[@class='stonith'] | //nvpair[@name='stonith-enabled' and (@value='false' or @value='no' or @value='off' or @value='0')]")
    nudge: *fencing
    diagnosis:
      ko: node3의 클러스터에 펜스 장치가 없습니다. 이 실습에서는 펜싱을 꺼도 됩니다.
      en: The cluster of node3 has no fence device. This lab also lets you disable fencing.
    command:
      machine: node1
      type: >-
        for n in node3 node4; do ssh $n dnf -y --enablerepo=highavailability install fence-agents-virsh; done;
        ssh node3 "pcs stonith create kvm fence_virsh ip=192.168.122.1 username=root password=centos
        pcmk_host_map='node3.example.com:node3;node4.example.com:node4' pcmk_delay_base='node3.example.com:5s;node4.example.com:0s'"
  - goal: [booth, service]
    when: >-
      machines.node5.cluster.running
      && !cib('node5', "//primitive[@class='stonith'] | //nvpair[@name='stonith-enabled' and (@value='false' or @value='no' or @value='off' or @value='0')]")
    nudge: *fencing
    diagnosis:
      ko: node5의 클러스터에 펜스 장치가 없습니다. 이 실습에서는 펜싱을 꺼도 됩니다.
      en: The cluster of node5 has no fence device. This lab also lets you disable fencing.
    command:
      machine: node1
      type: >-
        for n in node5 node6; do ssh $n dnf -y --enablerepo=highavailability install fence-agents-virsh; done;
        ssh node5 "pcs stonith create kvm fence_virsh ip=192.168.122.1 username=root password=centos
        pcmk_host_map='node5.example.com:node5;node6.example.com:node6' pcmk_delay_base='node5.example.com:5s;node6.example.com:0s'"
  - goal: [booth, service]
    each: [node1, node2, node3, node4, node5, node6]
    when: >-
      (!('$node' in ['node5', 'node6']) || machines.node5.site.booth + machines.node6.site.booth == ''
      || cib('$node', "//primitive[@type='booth-site']")) && !('booth-site' in machines.$node.packages)
    nudge: &software {ko: 소프트웨어는 노드마다 직접 설치해야 합니다., en: Each node needs its own copy of the software.}
    diagnosis: {ko: $node에 booth-site 패키지가 없습니다., en: booth-site is not installed on $node.}
    command: {machine: $node, type: dnf -y --enablerepo=highavailability install booth-site}
  - goal: [booth, service]
    when: machines.node1.site.boothConf == '' && machines.node1.cluster.configured
    nudge: &conf {ko: node1에서 pcs booth config 출력을 확인합니다., en: Check pcs booth config on node1.}
    diagnosis: {ko: node1에 Booth 설정이 없습니다., en: node1 has no Booth configuration.}
    command: {machine: node1, type: pcs booth setup sites 192.168.90.221 192.168.90.222 arbitrators 192.168.90.223 --force}
  - goal: [booth, service]
    when: machines.node1.site.boothConf != '' && !machines.node1.site.boothConf.matches(r'(?m)^\s*ticket')
    nudge: *conf
    diagnosis: {ko: Booth 설정에 티켓이 없습니다., en: Booth's configuration has no ticket.}
    command: {machine: node1, type: pcs booth ticket add service-ticket expire=120}
  - goal: [booth, service]
    each: [node3, node5]
    when: machines.node1.site.boothConf != '' && machines.$node.site.boothFiles != machines.node1.site.boothFiles
    nudge: &same {ko: 모든 노드에 같은 Booth 설정과 키가 있어야 합니다., en: Every node needs the same Booth configuration and key.}
    diagnosis: {ko: $node의 파일이 node1과 다릅니다., en: The files on $node differ from node1's.}
    command: {machine: $node, type: pcs host auth -u hacluster -p centos node1.example.com; pcs booth pull node1.example.com}
  - goal: [booth, service]
    when: machines.node1.site.boothFiles != '' && machines.node2.site.boothFiles != machines.node1.site.boothFiles
    nudge: *same
    diagnosis: {ko: node2의 파일이 node1의 파일과 다릅니다., en: The files on node2 differ from node1's.}
    command: {machine: node1, type: pcs booth sync}
  - goal: [booth, service]
    when: machines.node3.site.boothFiles != '' && machines.node4.site.boothFiles != machines.node3.site.boothFiles
    nudge: *same
    diagnosis: {ko: node4의 파일이 node3의 파일과 다릅니다., en: The files on node4 differ from node3's.}
    command: {machine: node3, type: pcs booth sync}
  - goal: [booth, service]
    when: machines.node5.site.boothFiles != '' && machines.node6.site.boothFiles != machines.node5.site.boothFiles
    nudge: *same
    diagnosis: {ko: node6의 파일이 node5의 파일과 다릅니다., en: The files on node6 differ from node5's.}
    command: {machine: node5, type: pcs booth sync}
  - goal: [booth, service]
    when: >-
      machines.node1.site.boothConf != '' && machines.node1.site.booth + machines.node2.site.booth == ''
      && !cib('node1', "//primitive[@type='booth-site']") && machines.node1.site.boothConf.matches(r'(?s)90\.221.*90\.222.*90\.223')
    nudge: &resource {ko: 클러스터에서는 Booth를 가상 IP가 있는 리소스로 실행합니다., en: 'In a cluster, Booth runs as a resource with a virtual IP.'}
    diagnosis: {ko: node1의 클러스터에 Booth 리소스가 없습니다., en: The cluster of node1 has no Booth resource.}
    command: {machine: node1, type: pcs booth create ip 192.168.90.221}
  - goal: [booth, service]
    when: >-
      machines.node1.site.boothConf != '' && machines.node1.site.booth + machines.node2.site.booth == ''
      && !cib('node1', "//primitive[@type='booth-site']")
    nudge: *resource
    diagnosis: {ko: node1의 클러스터에 Booth 리소스가 없습니다., en: The cluster of node1 has no Booth resource.}
    command: {machine: node1, type: pcs booth create ip "$(grep ^site /etc/booth/booth.conf | head -1 | tr -dc 0-9.)"}
  - goal: [booth, service]
    when: >-
      machines.node3.site.boothConf != '' && machines.node3.site.booth + machines.node4.site.booth == ''
      && !cib('node3', "//primitive[@type='booth-site']") && machines.node1.site.boothConf.matches(r'(?s)90\.221.*90\.222.*90\.223')
    nudge: *resource
    diagnosis: {ko: node3의 클러스터에 Booth 리소스가 없습니다., en: The cluster of node3 has no Booth resource.}
    command: {machine: node3, type: pcs booth create ip 192.168.90.222}
  - goal: [booth, service]
    when: >-
      machines.node3.site.boothConf != '' && machines.node3.site.booth + machines.node4.site.booth == ''
      && !cib('node3', "//primitive[@type='booth-site']")
    nudge: *resource
    diagnosis: {ko: node3의 클러스터에 Booth 리소스가 없습니다., en: The cluster of node3 has no Booth resource.}
    command: {machine: node3, type: pcs booth create ip "$(grep ^site /etc/booth/booth.conf | tail -1 | tr -dc 0-9.)"}
  - goal: [booth, service]
    when: >-
      machines.node5.site.boothConf != '' && machines.node5.site.booth + machines.node6.site.booth == ''
      && !cib('node5', "//primitive[@type='booth-site']") && machines.node1.site.boothConf.matches(r'(?s)90\.221.*90\.222.*90\.223')
    nudge: *resource
    diagnosis: {ko: node5의 클러스터에 Booth 리소스가 없습니다., en: The cluster of node5 has no Booth resource.}
    command: {machine: node5, type: pcs booth create ip 192.168.90.223}
  - goal: [booth, service]
    when: >-
      machines.node5.site.boothConf != '' && machines.node5.site.booth + machines.node6.site.booth == ''
      && !cib('node5', "//primitive[@type='booth-site']")
    nudge: *resource
    diagnosis: {ko: node5의 클러스터에 Booth 리소스가 없습니다., en: The cluster of node5 has no Booth resource.}
    command: {machine: node5, type: pcs booth create ip "$(grep ^arbitrator /etc/booth/booth.conf | tr -dc 0-9.)"}
  - goal: [booth, service, first-site, second-site]
    each: [node1, node2, node3, node4, node5, node6]
    when: machines.$node.site.boothStale && cib('$node', "//primitive[@type='booth-site']")
    nudge: {ko: Booth는 시작할 때만 설정을 읽습니다., en: Booth reads its configuration only when it starts.}
    diagnosis: {ko: $node의 Booth가 예전 설정으로 실행 중입니다., en: Booth on $node still runs with the old one.}
    command: {machine: $node, type: pcs booth restart}
  - goal: [booth, service]
    each: [node1, node3, node5]
    when: >-
      cib('$node', "//primitive[@type='booth-site']")
      && cib('$node', "//node_state//nvpair[starts-with(@name, 'fail-count-booth') and @value='INFINITY']")
    nudge: *node-status
    diagnosis:
      ko: Booth의 시작 실패가 기록되어 있어, 지울 때까지 그 노드에서 다시 시도하지 않습니다.
      en: A start of Booth has failed, and isn't tried there again until you clean it up.
    command: {machine: $node, type: pcs resource cleanup}
  - goal: booth
    nudge: *same
    diagnosis:
      ko: 세 클러스터가 각각 설정에 적힌 자기 주소에서 Booth를 실행해야 합니다.
      en: Each cluster must run Booth at its own address from that configuration.
    command: {machine: node1, type: pcs status --full}

  - goal: service
    each: [node1, node2, node3, node4]
    when: machines.$node.running && !cib('$node', "//primitive[starts-with(@type, 'nginx')]") && !('httpd' in machines.$node.packages)
    nudge: *software
    diagnosis: {ko: $node에 httpd 패키지가 없습니다., en: httpd is not installed on $node.}
    command: {machine: $node, type: dnf -y install httpd}
  - goal: service
    each: [node1, node2, node3, node4]
    when: >-
      machines.$node.running && !cib('$node', "//primitive[starts-with(@type, 'nginx')]")
      && httpd('$node', cibValue('$node', "//nvpair[@name='configfile']", 'value')).documentRoots == ['/var/www/html']
      && files('$node', '/var/www/html') == ''
    nudge: {ko: 노드마다 문서 루트가 따로 있습니다., en: Each node has its own document root.}
    diagnosis: {ko: $node에 첫 페이지가 없습니다., en: $node has no home page.}
    command: {machine: $node, type: hostname > /var/www/html/index.html}
  - goal: service
    each: [node1, node2, node3, node4]
    when: machines.$node.running && !allows('$node', '192.168.10.1', 80)
    nudge:
      ko: $node에서 firewall-cmd --list-all을 --permanent가 있을 때와 없을 때 비교합니다.
      en: On $node, compare firewall-cmd --list-all with and without --permanent.
    diagnosis:
      ko: $node의 방화벽이 지금 또는 재부팅 뒤에 80 포트를 막습니다.
      en: The firewall of $node blocks port 80, now or after a reboot.
    command: {machine: $node, type: firewall-cmd --permanent --add-service=http; firewall-cmd --reload}
  - goal: service
    each: [node1, node3]
    when: >-
      machines.$node.cluster.running && !cib('$node', "//primitive[instance_attributes/nvpair[@name='ip' and @value='192.168.10.250']]")
      && cib('$node', "//group[@id='web-group']/primitive[@type='IPaddr2']")
    nudge: *node-status
    diagnosis:
      ko: $node의 클러스터에서 web-group의 가상 IP가 192.168.10.250이 아닙니다.
      en: In the cluster of $node, the virtual IP of web-group isn't 192.168.10.250.
    command:
      machine: $node
      type: pcs resource update fact(cibValue('$node', "//group[@id='web-group']/primitive[@type='IPaddr2']", 'id')) ip=192.168.10.250
  - goal: service
    each: [node1, node3]
    when: machines.$node.cluster.running && !cib('$node', "//primitive[instance_attributes/nvpair[@name='ip' and @value='192.168.10.250']]")
    nudge: *node-status
    diagnosis:
      ko: $node의 클러스터에 가상 IP가 없습니다. 티켓에 묶을 때까지 비활성화해 둡니다.
      en: The cluster of $node has no virtual IP. Keep it disabled until it is tied to the ticket.
    command: {machine: $node, type: pcs resource create web-vip IPaddr2 ip=192.168.10.250 --group web-group --disabled}
  - goal: service
    each: [node1, node3]
    when: >-
      machines.$node.cluster.running && !cib('$node', "//group/primitive[instance_attributes/nvpair[@name='ip' and @value='192.168.10.250']]")
      && !cib('$node', '//rsc_colocation')
    nudge: &groups {ko: 그룹은 멤버를 한 노드에서 나열된 순서대로 시작합니다., en: 'A group starts its members on one node, in their order.'}
    diagnosis: {ko: $node의 클러스터에서 가상 IP가 그룹에 속해 있지 않습니다., en: 'In the cluster of $node, the virtual IP is in no group.'}
    command:
      machine: $node
      type: >-
        pcs resource group add web-group
        fact(cibValue('$node', "//primitive[instance_attributes/nvpair[@name='ip' and @value='192.168.10.250']]", 'id'))
  - goal: service
    each: [node1, node3]
    when: >-
      machines.$node.cluster.running
      && !cib('$node', "//primitive[@type='apache' or starts-with(@type, 'httpd') or starts-with(@type, 'nginx')]")
    nudge: *node-status
    diagnosis: {ko: $node의 클러스터에 웹 서버 리소스가 없습니다., en: The cluster of $node has no resource for the web server.}
    command:
      machine: $node
      type: pcs resource create web-service systemd:httpd --group fact(cibValue('$node', "//group[.//@value='192.168.10.250']", 'id'))
  # Moving the server would empty its group, to which a ticket constraint may refer.
  - goal: service
    each: [node1, node3]
    when: >-
      cib('$node', "//group[.//@value='192.168.10.250']") && !cib('$node', '//rsc_colocation | //clone')
      && cib('$node', "//group[not(.//@value='192.168.10.250')]/primitive[@type='apache' or starts-with(@type, 'httpd') or starts-with(@type, 'nginx')]")
    nudge: {ko: 서로 다른 그룹은 colocation이 있어야 한 노드에서 실행됩니다., en: Only a colocation keeps two groups on one node.}
    diagnosis:
      ko: $node의 클러스터에서 웹 서버와 가상 IP가 서로 다른 노드에 놓일 수 있습니다.
      en: In the cluster of $node, the web server and the virtual IP can run on different nodes.
    command:
      machine: $node
      type: >-
        pcs constraint colocation add
        fact(cibValue('$node', "//group[primitive[@type='apache' or starts-with(@type, 'httpd') or starts-with(@type, 'nginx')]]", 'id')) with
        fact(cibValue('$node', "//group[.//@value='192.168.10.250']", 'id'))
  - goal: service
    each: [node1, node3]
    when: >-
      machines.$node.cluster.running
      && !cib('$node', "//rsc_colocation | //clone | //group[.//@value='192.168.10.250']/primitive[@type='apache' or starts-with(@type, 'httpd') or starts-with(@type, 'nginx')]")
    nudge: *groups
    diagnosis:
      ko: $node의 클러스터에서 웹 서버와 가상 IP가 서로 다른 노드에 놓일 수 있습니다.
      en: In the cluster of $node, the web server and the virtual IP can run on different nodes.
    command:
      machine: $node
      type: >-
        pcs resource group add fact(cibValue('$node', "//group[.//@value='192.168.10.250']", 'id'))
        fact(cibValue('$node', "//primitive[@type='apache' or starts-with(@type, 'httpd') or starts-with(@type, 'nginx')]", 'id'))
  - goal: service
    each: [node1, node3]
    when: cib('$node', "//rsc_ticket[@loss-policy='freeze']")
    nudge: &ticket {ko: $node에서 pcs constraint --full 출력을 확인합니다., en: Check pcs constraint --full on $node.}
    diagnosis:
      ko: $node의 사이트는 티켓을 잃어도 서비스를 중지하지 않습니다.
      en: The site of $node keeps the service running when it loses the ticket.
    command:
      machine: $node
      type: >-
        pcs constraint ticket add fact(cibValue('$node', "//rsc_ticket[@loss-policy='freeze']", 'ticket'))
        fact(cibValue('$node', "//resources/*[.//@value='192.168.10.250']", 'id')) loss-policy=stop --force; pcs constraint delete
        fact(cibValue('$node', "//rsc_ticket[@loss-policy='freeze']", 'id'))
  - goal: [service, first-site, second-site, first-nodes, second-nodes]
    each: [node1, node3]
    when: >-
      size(machines.filter(m, size(machines[m].site.boothTickets) > 0)) > 0
      && cib('$node', "//primitive[instance_attributes/nvpair[@name='ip' and @value='192.168.10.250']]")
      && lossPolicy('$node', 'IPaddr2|IPaddr ip=192.168.10.250', machines.filter(m, size(machines[m].site.boothTickets) > 0).map(m, machines[m].site.boothTickets[0].name)[0]) == ''
    nudge: *ticket
    diagnosis:
      ko: $node의 클러스터에서 가상 IP가 Booth의 티켓에 묶여 있지 않습니다.
      en: In the cluster of $node, the virtual IP isn't tied to Booth's ticket.
    command:
      machine: $node
      type: >-
        pcs constraint ticket add
        fact(machines.filter(m, size(machines[m].site.boothTickets) > 0).map(m, machines[m].site.boothTickets[0].name)[0])
        fact(cibValue('$node', "//resources/*[.//@value='192.168.10.250']", 'id'))
  - goal: service
    each: [node1, node3]
    when: >-
      size(machines.filter(m, size(machines[m].site.boothTickets) > 0)) > 0
      && cib('$node', "//primitive[@type='apache' or starts-with(@type, 'httpd') or starts-with(@type, 'nginx')]")
      && lossPolicy('$node', 'heartbeat:apache|systemd:httpd|service:httpd|httpd.service', machines.filter(m, size(machines[m].site.boothTickets) > 0).map(m, machines[m].site.boothTickets[0].name)[0]) == ''
    nudge: *ticket
    diagnosis:
      ko: $node의 클러스터에서 웹 서버가 Booth의 티켓에 묶여 있지 않습니다.
      en: In the cluster of $node, the web server isn't tied to Booth's ticket.
    command:
      machine: $node
      type: >-
        pcs constraint ticket add
        fact(machines.filter(m, size(machines[m].site.boothTickets) > 0).map(m, machines[m].site.boothTickets[0].name)[0])
        fact(cibValue('$node', "//primitive[@type='apache' or starts-with(@type, 'httpd') or starts-with(@type, 'nginx')]", 'id'))
  - goal: [service, first-site, second-site, first-nodes, second-nodes]
    each: [node1, node3]
    when: >-
      size(machines.filter(m, size(machines[m].site.boothTickets) > 0)) > 0
      && cib('$node', "//rsc_ticket[@ticket!='" + machines.filter(m, size(machines[m].site.boothTickets) > 0).map(m, machines[m].site.boothTickets[0].name)[0] + "']")
    nudge: *ticket
    diagnosis: {ko: $node의 제약 조건이 Booth에 없는 티켓을 요구합니다., en: A constraint on $node needs another ticket than Booth's.}
    command:
      machine: $node
      type: >-
        pcs constraint delete
        fact(cibValue('$node', "//rsc_ticket[@ticket!='" + machines[machines.$node.site.booth != '' ? '$node' : '$node' == 'node1' ? 'node2' : 'node4'].site.boothTickets[0].name + "']", 'id'))
  - goal: [service, first-site, second-site, first-nodes, second-nodes]
    each: [node1, node3]
    when: >-
      cib('$node', '//rsc_ticket')
      && cib('$node', "//*[descendant-or-self::nvpair/@value='192.168.10.250' or descendant-or-self::*/@type='apache' or starts-with(@type, 'httpd')][meta_attributes/nvpair[@name='target-role' and @value='Stopped']]")
    nudge: *node-status
    diagnosis:
      ko: $node의 클러스터에서 서비스가 비활성화되어 있어, 티켓을 받아도 시작하지 않습니다.
      en: The service is disabled in the cluster of $node, so even the ticket won't start it.
    command:
      machine: $node
      type: >-
        pcs resource enable
        fact(cibValue('$node', "//*[descendant-or-self::nvpair/@value='192.168.10.250' or descendant-or-self::*/@type='apache' or starts-with(@type, 'httpd')][meta_attributes/nvpair[@name='target-role' and @value='Stopped']]", 'id'))
  - goal: service
    when: >-
      size(machines.filter(m, size(machines[m].site.boothTickets) > 0)) > 0 && cib('node1', '//rsc_ticket') && cib('node3', '//rsc_ticket')
      && size(machines.node1.site.tickets + machines.node3.site.tickets) == 0
    nudge: {ko: node1에서 booth list 출력을 확인합니다., en: Check booth list on node1.}
    diagnosis: {ko: 티켓을 받은 사이트가 없습니다., en: Neither site has been granted the ticket.}
    command:
      machine: node1
      type: >-
        pcs booth ticket grant
        fact(machines.filter(m, size(machines[m].site.boothTickets) > 0).map(m, machines[m].site.boothTickets[0].name)[0])
  - goal: service
    each: [node1, node2, node3, node4]
    when: machines.$node.units.httpd.enabled
    nudge: {ko: 클러스터의 서비스는 클러스터만 시작해야 합니다., en: Only the cluster may start its services.}
    diagnosis: {ko: $node에서는 systemd도 부팅할 때 httpd 서비스를 시작합니다., en: 'On $node, systemd also starts httpd at boot.'}
    command: {machine: $node, type: systemctl disable httpd}
  - goal: service
    nudge: *status
    diagnosis:
      ko: 두 사이트 모두 서비스를 티켓에 묶고, 한 사이트에만 티켓을 부여해야 합니다.
      en: Both sites must tie the service to the ticket, and one must be granted it.
    command: {machine: node1, type: pcs status --full}

  - goal: once
    nudge: {ko: 티켓에 묶이지 않은 서비스는 티켓 없이도 시작합니다., en: A service that isn't tied to the ticket starts without it.}
    diagnosis:
      ko: 이미 일어난 일은 고칠 수 없습니다. 티켓을 부여하기 전으로 되돌리십시오.
      en: What has happened can't be repaired. Go back to before the ticket was granted.
    command: {machine: node1, type: pcs constraint --full; pcs status}

  - goal: [first-site, second-site, first-nodes, second-nodes]
    each: [node1, node3]
    when: size(machines.$node.cluster.standby) > 0
    nudge: *status
    diagnosis: {ko: 대기 상태인 노드는 아무것도 넘겨받지 않습니다., en: 'A node is in standby, so it takes nothing over.'}
    command: {machine: $node, type: pcs node unstandby --all}
  - goal: [first-site, second-site, first-nodes, second-nodes]
    each: [node1, node3]
    when: cib('$node', "//rsc_location[@score='-INFINITY' and @node][not(@rsc=//primitive[@class='stonith']/@id)]")
    nudge: {ko: pcs constraint --full 출력을 확인합니다., en: Check pcs constraint --full.}
    diagnosis: {ko: 위치 제약 조건이 한 노드에서 리소스의 실행을 금지합니다., en: A location constraint bans a resource from a node.}
    command:
      machine: $node
      type: >-
        pcs constraint delete
        fact(cibValue('$node', "//rsc_location[@score='-INFINITY' and @node][not(@rsc=//primitive[@class='stonith']/@id)]", 'id'))
  - goal: [first-site, second-site, first-nodes, second-nodes]
    each: [node1, node3]
    when: cib('$node', "//node_state//nvpair[starts-with(@name, 'fail-count-') and @value='INFINITY']")
    nudge: {ko: pcs resource failcount show 출력을 확인합니다., en: Check pcs resource failcount show.}
    diagnosis:
      ko: 기록된 실패는 원인을 고친 뒤에도 지울 때까지 그 노드를 막습니다.
      en: A recorded failure bars its node until you clean it up, even after the cause is fixed.
    command: {machine: $node, type: pcs resource cleanup; crm_resource --wait}
  - goal: [first-site, second-site]
    nudge: {ko: 남은 사이트가 티켓을 받으려면 중재자의 표가 필요합니다., en: The remaining site needs the arbitrator's vote to get the ticket.}
    diagnosis:
      ko: Booth의 세 멤버가 서로 통신하고, 두 사이트 모두 서비스를 시작할 수 있어야 합니다.
      en: Booth's three members must reach each other, and both sites must be able to start the service.
    command: {machine: node1, type: pcs status --full; pcs booth config}
  - goal: [first-nodes, second-nodes]
    nudge: {ko: 서비스를 넘겨받을 노드도 준비되어 있어야 합니다., en: The node that takes over must be ready too.}
    diagnosis:
      ko: 사이트의 모든 노드가 Booth와 웹 서버를 실행할 수 있어야 합니다.
      en: Every node of a site must be able to run Booth and the web server.
    command: {machine: node1, type: pcs status --full}
  - goal: restart
    nudge: {ko: 재부팅하면 영구 설정만 남습니다., en: Only permanent settings survive a reboot.}
    diagnosis:
      ko: 세 클러스터와 각 클러스터의 Booth가 부팅할 때 스스로 시작해야 합니다.
      en: The three clusters, and Booth in each, must start by themselves at boot.
    command: {machine: node1, type: pcs status --full}

exam:
  # The waits allow for Booth's default lease of ten minutes. The ticket may be at either site.
  - id: first-site
    title:
      ko: node1과 node2의 전원이 꺼집니다.
      en: node1 and node2 lose power.
    weight: 1
    do: [{powerOff: node1}, {powerOff: node2}]
    expect: &served
      - within: 720
        probe: *page
        text:
          ko: 남은 사이트가 페이지를 제공합니다.
          en: The remaining site serves the page.
  - id: second-site
    title:
      ko: node3과 node4의 전원이 꺼집니다.
      en: node3 and node4 lose power.
    weight: 1
    do: [{powerOff: node3}, {powerOff: node4}]
    expect: *served
  - id: first-nodes
    title:
      ko: node1과 node3을 스탠바이로 전환합니다.
      en: node1 and node3 are put in standby.
    weight: 1
    do: [{run: {machine: node1, command: pcs node standby}}, {run: {machine: node3, command: pcs node standby}}]
    expect: &moved
      - within: 60
        probe: *page
        text:
          ko: 페이지가 제공됩니다.
          en: The page is served.
  - id: second-nodes
    title:
      ko: node2와 node4를 스탠바이로 전환합니다.
      en: node2 and node4 are put in standby.
    weight: 1
    do: [{run: {machine: node2, command: pcs node standby}}, {run: {machine: node4, command: pcs node standby}}]
    expect: *moved

promises:
  - id: restart
    keepsGoals: [clusters, booth]
    under: [restart]
