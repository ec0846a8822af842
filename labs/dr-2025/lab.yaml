# The exercise on page 195 of the 2025 edition.
id: dr-2025
title:
  ko: 재해 복구 사이트로 전환하기
  en: Switching to the recovery site
duration: 30
subject: cluster
difficulty: intermediate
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
  # Page 177 doesn't start the clusters at boot, and a power cut would bring the lost site back.
  - manual-start
  - lost-at-boot

goals:
  - id: clusters
    text:
      ko: 주 사이트 first-cluster-nodes와 복구 사이트 recovery-cluster-nodes가 동작합니다.
      en: The primary site first-cluster-nodes and the recovery site recovery-cluster-nodes run.
    latched: true
    checks:
      - each: &primary [node1, node2]
        holds: machines.$node.cluster.name == 'first-cluster-nodes' && machines.$node.cluster.quorate
        otherwise:
          ko: $node에서 클러스터 first-cluster-nodes가 쿼럼을 갖고 동작하지 않습니다.
          en: $node is not in a cluster first-cluster-nodes with quorum.
      - each: &recovery [node3, node4]
        holds: machines.$node.cluster.name == 'recovery-cluster-nodes' && machines.$node.cluster.quorate
        otherwise:
          ko: $node에서 클러스터 recovery-cluster-nodes가 쿼럼을 갖고 동작하지 않습니다.
          en: $node is not in a cluster recovery-cluster-nodes with quorum.

  - id: roles
    text:
      ko: node3과 node4가 복구 사이트로 등록되어 있습니다.
      en: node3 and node4 are registered as the recovery site.
    checks:
      - each: *recovery
        holds: machines.$node.site.role == 'RECOVERY'
        otherwise:
          ko: $node의 역할이 Recovery가 아닙니다.
          en: $node doesn't have the role Recovery.

  - id: normal
    text:
      ko: 평소에는 주 사이트만 192.168.10.250에서 페이지를 제공합니다.
      en: Normally, only the primary site serves the page at 192.168.10.250.
    latched: true
    checks:
      - holds: cib('node3', "//nvpair[@value='192.168.10.250']")
        otherwise:
          ko: 복구 사이트에 가상 IP가 준비되어 있지 않습니다.
          en: The recovery site has no such virtual IP ready.
      - holds: >-
          machines.filter(m, machines[m].addresses.exists(card, '192.168.10.250' in machines[m].addresses[card]))
          .map(m, machines[m].site.role) == ['PRIMARY']
        otherwise:
          ko: 주소가 주 사이트의 한 노드에만 있어야 합니다.
          en: The address must be on one node, at the primary site.
      - each: [node1, node3]
        holds: cib('$node', "//primitive[@type='apache' or starts-with(@type, 'httpd') or starts-with(@type, 'nginx')]")
        otherwise:
          ko: $node의 클러스터에 웹 서버 리소스가 없습니다.
          en: $node's cluster has no resource for a web server.
      - probe: &page {machine: host, run: curl -fsSm 3 192.168.10.250}
        otherwise:
          ko: host에서 주 사이트의 페이지를 받을 수 없습니다.
          en: host gets no page from the primary site.
      # Resources that were just created at the recovery site may be about to start.
      - holds: idle
        otherwise:
          ko: 클러스터가 아직 변경 사항을 적용하고 있습니다.
          en: A cluster is still applying a change.

  - id: takeover
    text:
      ko: 주 사이트가 멈추었고 복구 사이트가 웹 페이지를 제공합니다.
      en: The primary site is down, and the recovery site serves the web page.
    settling: '!idle'
    checks:
      - each: *primary
        holds: '!machines.$node.running || !machines.$node.cluster.running'
        otherwise:
          ko: $node에서 아직 클러스터가 동작합니다.
          en: The cluster still runs on $node.
      - running: IPaddr2 ip=192.168.10.250
      - probe: *page
        otherwise:
          ko: host에서 192.168.10.250의 페이지를 받을 수 없습니다.
          en: host gets no page from 192.168.10.250.

  - id: order
    guard: true
    text:
      ko: 2단계를 마친 뒤에는 주 사이트가 멈추어 있을 때만 복구 사이트가 서비스를 실행합니다.
      en: After step 2, the recovery site serves only while the primary site is down.
    checks:
      # While the slides create the resources, both sites run them.
      - always: >-
          !reached('normal') ||
          [machines.filter(m, machines[m].running
          && machines[m].addresses.exists(card, '192.168.10.250' in machines[m].addresses[card]))
          .map(m, machines[m].site.role)].all(holders, !('RECOVERY' in holders)
          || !('PRIMARY' in holders) && !['node1', 'node2'].exists(m, machines[m].running && machines[m].cluster.running))
        otherwise:
          ko: 주 사이트가 동작하는 동안 복구 사이트가 192.168.10.250 주소를 가졌습니다. 주 사이트가 먼저 멈추어야 합니다.
          en: The recovery site held 192.168.10.250 while the primary site was up. The primary site must stop first.

hints:
  - goal: clusters
    when: "['node1', 'node2'].all(n, !machines[n].cluster.configured)"
    nudge: &setup {ko: pcs는 인증을 마친 노드로만 클러스터를 만들 수 있습니다., en: pcs can make a cluster only of nodes that it has authenticated.}
    diagnosis: {ko: 'node1, node2에 아직 클러스터가 없습니다.', en: node1 and node2 have no cluster yet.}
    command:
      machine: node1
      type: >-
        pcs host auth -u hacluster -p centos node{1,2}.example.com &&
        pcs cluster setup first-cluster-nodes node{1,2}.example.com --enable --start --wait=90
  - goal: clusters
    when: "['node3', 'node4'].all(n, !machines[n].cluster.configured)"
    nudge: *setup
    diagnosis: {ko: 'node3, node4에 아직 클러스터가 없습니다.', en: node3 and node4 have no cluster yet.}
    command:
      machine: node3
      type: >-
        pcs host auth -u hacluster -p centos node{3,4}.example.com &&
        pcs cluster setup recovery-cluster-nodes node{3,4}.example.com --enable --start --wait=90
  - goal: clusters
    each: [node1, node2]
    when: machines.$node.cluster.configured && machines.$node.cluster.name != 'first-cluster-nodes'
    nudge: &node-status {ko: $node에서 pcs status 출력을 확인합니다., en: Check pcs status on $node.}
    diagnosis:
      ko: 클러스터의 이름이 다릅니다. 다시 만들려면 삭제해야 하며, 리소스 설정도 함께 사라집니다.
      en: The cluster isn't called first-cluster-nodes. Destroying it, to start again, deletes its resources too.
    command: {machine: $node, type: pcs cluster destroy --all}
  - goal: clusters
    each: [node3, node4]
    when: machines.$node.cluster.configured && machines.$node.cluster.name != 'recovery-cluster-nodes'
    nudge: *node-status
    diagnosis:
      ko: 클러스터의 이름이 다릅니다. 다시 만들려면 삭제해야 하며, 리소스 설정도 함께 사라집니다.
      en: The cluster isn't called recovery-cluster-nodes. Destroying it, to start again, deletes its resources too.
    command: {machine: $node, type: pcs cluster destroy --all}
  - goal: clusters
    each: [node1, node2, node3, node4]
    when: machines.$node.running && machines.$node.cluster.configured && !machines.$node.units.pacemaker.active
    nudge: *node-status
    diagnosis: {ko: $node에서 클러스터가 실행되고 있지 않습니다., en: The cluster isn't running on $node.}
    command: {machine: $node, type: pcs cluster start --wait=90}
  - goal: clusters
    nudge: &status {ko: pcs status 출력을 확인합니다., en: Check pcs status.}
    diagnosis: {ko: 두 사이트는 각각 쿼럼이 있는 별개의 클러스터여야 합니다., en: 'The two sites must be separate clusters, each with quorum.'}
    command: {machine: node1, type: systemctl list-units corosync.service pacemaker.service}

  - goal: roles
    when: machines.node1.cluster.configured && machines.node3.cluster.configured && machines.node3.site.role == 'PRIMARY'
    nudge: &roles {ko: pcs dr config 출력을 확인합니다., en: Check pcs dr config.}
    diagnosis:
      ko: 역할이 반대입니다. 설정을 지우고 주 사이트에서 다시 등록합니다.
      en: The roles are reversed. Remove them, and register the recovery site from the primary one.
    command: {machine: node3, type: pcs dr destroy}
  - goal: roles
    when: machines.node1.cluster.configured && machines.node3.cluster.configured && machines.node1.site.role == ''
    nudge: *roles
    diagnosis: {ko: 주 사이트에 복구 사이트가 등록되어 있지 않습니다., en: The primary site has no recovery site registered.}
    command: {machine: node1, type: 'pcs host auth -u hacluster -p centos node{3,4}.example.com; pcs dr set-recovery-site node3.example.com'}
  - goal: roles
    nudge: *roles
    diagnosis: {ko: 복구 사이트는 주 사이트의 노드에서 등록합니다., en: The recovery site is registered from a node of the primary site.}
    command: {machine: node1, type: pcs dr config}

  - goal: normal
    when: >-
      ['node3', 'node4'].exists(n, machines[n].running && machines[n].addresses.exists(card, '192.168.10.250' in machines[n].addresses[card]))
      && machines.node3.cluster.running
    nudge: &one-site {ko: 한 번에 한 사이트만 가상 IP를 가져야 합니다., en: Only one site at a time may hold the virtual IP.}
    diagnosis: {ko: 복구 사이트가 가상 IP를 가지고 있습니다., en: The recovery site holds the virtual IP.}
    command:
      machine: node3
      type: >-
        pcs resource disable
        fact(cibValue('node3', "//primitive[instance_attributes/nvpair[@name='ip' and @value='192.168.10.250']]", 'id')) --wait
  - goal: normal
    when: >-
      machines.node3.cluster.running && cib('node3', "//primitive[instance_attributes/nvpair[@name='ip' and @value='192.168.10.250']]")
      && !cib('node3', "//*[descendant-or-self::nvpair/@value='192.168.10.250' or descendant-or-self::*/@type='apache' or starts-with(@type, 'httpd')][meta_attributes/nvpair[@name='target-role' and @value='Stopped']]")
      && size(machines.node3.cluster.standby) == 0
    nudge: *one-site
    diagnosis: {ko: 복구 사이트의 서비스가 비활성화되어 있지 않습니다., en: The recovery site's service isn't disabled.}
    command:
      machine: node3
      type: >-
        pcs resource disable
        fact(cibValue('node3', "//primitive[instance_attributes/nvpair[@name='ip' and @value='192.168.10.250']]", 'id')) --wait
  - goal: normal
    each: [node1, node2, node3, node4]
    when: machines.$node.running && machines.$node.cluster.configured && !machines.$node.units.pacemaker.active
    nudge: *node-status
    diagnosis: {ko: $node에서 클러스터가 실행되고 있지 않습니다., en: The cluster isn't running on $node.}
    command: {machine: $node, type: pcs cluster start --wait=90}
  - goal: normal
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
  - goal: [normal, takeover]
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
  - goal: normal
    each: [node1, node2]
    when: machines.$node.running && !cib('$node', "//primitive[starts-with(@type, 'nginx')]") && !('httpd' in machines.$node.packages)
    nudge: &software {ko: 소프트웨어는 노드마다 직접 설치해야 합니다., en: Each node needs its own copy of the software.}
    diagnosis: {ko: $node에 httpd 패키지가 없습니다., en: httpd is not installed on $node.}
    command: {machine: $node, type: dnf -y install httpd}
  - goal: normal
    each: [node1, node2]
    when: >-
      machines.$node.running && !cib('$node', "//primitive[starts-with(@type, 'nginx')]")
      && httpd('$node', cibValue('$node', "//nvpair[@name='configfile']", 'value')).documentRoots == ['/var/www/html']
      && files('$node', '/var/www/html') == ''
    nudge: &check-page {ko: 노드마다 문서 루트가 따로 있습니다., en: Each node has its own document root.}
    diagnosis: {ko: $node에 첫 페이지가 없습니다., en: $node has no home page.}
    command: {machine: $node, type: hostname > /var/www/html/index.html}
  - goal: normal
    each: [node1, node2]
    when: machines.$node.running && !allows('$node', '192.168.10.1', 80)
    nudge: &firewall
      ko: $node에서 firewall-cmd --list-all을 --permanent가 있을 때와 없을 때 비교합니다.
      en: On $node, compare firewall-cmd --list-all with and without --permanent.
    diagnosis:
      ko: $node의 방화벽이 지금 또는 재부팅 뒤에 80 포트를 막습니다.
      en: The firewall of $node blocks port 80, now or after a reboot.
    command: {machine: $node, type: firewall-cmd --permanent --add-service=http; firewall-cmd --reload}
  - goal: [normal, takeover, node-lost, weaknesses]
    each: [node3, node4]
    when: machines.$node.running && !cib('$node', "//primitive[starts-with(@type, 'nginx')]") && !('httpd' in machines.$node.packages)
    nudge: *software
    diagnosis: {ko: $node에 httpd 패키지가 없습니다., en: httpd is not installed on $node.}
    command: {machine: $node, type: dnf -y install httpd}
  - goal: [normal, takeover, node-lost, weaknesses]
    each: [node3, node4]
    when: >-
      machines.$node.running && !cib('$node', "//primitive[starts-with(@type, 'nginx')]")
      && httpd('$node', cibValue('$node', "//nvpair[@name='configfile']", 'value')).documentRoots == ['/var/www/html']
      && files('$node', '/var/www/html') == ''
    nudge: *check-page
    diagnosis: {ko: $node에 첫 페이지가 없습니다., en: $node has no home page.}
    command: {machine: $node, type: hostname > /var/www/html/index.html}
  - goal: [normal, takeover, node-lost, weaknesses]
    each: [node3, node4]
    when: machines.$node.running && !allows('$node', '192.168.10.1', 80)
    nudge: *firewall
    diagnosis:
      ko: $node의 방화벽이 지금 또는 재부팅 뒤에 80 포트를 막습니다.
      en: The firewall of $node blocks port 80, now or after a reboot.
    command: {machine: $node, type: firewall-cmd --permanent --add-service=http; firewall-cmd --reload}
  - goal: normal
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
  - goal: normal
    each: [node1, node3]
    when: machines.$node.cluster.running && !cib('$node', "//primitive[instance_attributes/nvpair[@name='ip' and @value='192.168.10.250']]")
    nudge: *node-status
    diagnosis:
      ko: $node의 클러스터에 가상 IP가 없습니다. 두 사이트에서 함께 시작하지 않도록 비활성화한 채 만듭니다.
      en: The cluster of $node has no virtual IP. Create it disabled, so that both sites don't start it.
    command: {machine: $node, type: pcs resource create web-vip IPaddr2 ip=192.168.10.250 --group web-group --disabled}
  - goal: normal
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
  - goal: normal
    each: [node1, node3]
    when: >-
      machines.$node.cluster.running
      && !cib('$node', "//primitive[@type='apache' or starts-with(@type, 'httpd') or starts-with(@type, 'nginx')]")
    nudge: *node-status
    diagnosis: {ko: $node의 클러스터에 웹 서버 리소스가 없습니다., en: The cluster of $node has no resource for the web server.}
    command:
      machine: $node
      type: pcs resource create web-service systemd:httpd --group fact(cibValue('$node', "//group[.//@value='192.168.10.250']", 'id'))
  - goal: normal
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
  - goal: normal
    when: >-
      cib('node1', "//*[descendant-or-self::nvpair/@value='192.168.10.250' or descendant-or-self::*/@type='apache' or starts-with(@type, 'httpd')][meta_attributes/nvpair[@name='target-role' and @value='Stopped']]")
    nudge: *status
    diagnosis: {ko: 주 사이트의 서비스가 비활성화되어 있습니다., en: The service is disabled at the primary site.}
    command:
      machine: node1
      type: >-
        pcs resource enable
        fact(cibValue('node1', "//*[descendant-or-self::nvpair/@value='192.168.10.250' or descendant-or-self::*/@type='apache' or starts-with(@type, 'httpd')][meta_attributes/nvpair[@name='target-role' and @value='Stopped']]", 'id')) --wait
  - goal: normal
    nudge: *status
    diagnosis:
      ko: 두 사이트 모두에 리소스가 있어야 하고, 주 사이트에서만 실행되어야 합니다.
      en: Both sites need the resources, and only the primary site may run them.
    command: {machine: node1, type: pcs status --full}

  - goal: takeover
    when: >-
      reached('normal') && machines.node1.running && machines.node1.cluster.running
      && !cib('node1', "//*[descendant-or-self::nvpair/@value='192.168.10.250' or descendant-or-self::*/@type='apache' or starts-with(@type, 'httpd')][meta_attributes/nvpair[@name='target-role' and @value='Stopped']]")
    nudge: &manual {ko: pcs dr은 사이트를 자동으로 전환하지 않습니다., en: pcs dr doesn't switch sites by itself.}
    diagnosis:
      ko: 주 사이트가 다시 켜져도 주소를 가져가지 않도록 그곳의 서비스를 먼저 비활성화합니다.
      en: First disable the service at the primary site, so that it doesn't take the address when it returns.
    command:
      machine: node1
      type: >-
        pcs resource disable
        fact(cibValue('node1', "//primitive[instance_attributes/nvpair[@name='ip' and @value='192.168.10.250']]", 'id')) --wait
  - goal: takeover
    each: [node1, node2]
    when: reached('normal') && machines.$node.running && machines.$node.cluster.running
    nudge: *manual
    diagnosis: {ko: $node에서 주 사이트의 클러스터가 아직 실행 중입니다., en: The primary site's cluster still runs on $node.}
    command: {machine: $node, type: pcs cluster stop --all}
  - goal: [takeover, node-lost]
    each: [node3, node4]
    when: >-
      reached('normal') && ['node1', 'node2'].all(n, !machines[n].running || !machines[n].cluster.running) && machines.$node.running
      && machines.$node.cluster.configured && !machines.$node.units.pacemaker.active
    nudge: *node-status
    diagnosis: {ko: $node에서 클러스터가 실행되고 있지 않습니다., en: The cluster isn't running on $node.}
    command: {machine: $node, type: pcs cluster start --wait=90}
  - goal: takeover
    when: >-
      reached('normal') && ['node1', 'node2'].all(n, !machines[n].running || !machines[n].cluster.running)
      && cib('node3', "//*[descendant-or-self::nvpair/@value='192.168.10.250' or descendant-or-self::*/@type='apache' or starts-with(@type, 'httpd')][meta_attributes/nvpair[@name='target-role' and @value='Stopped']]")
    nudge: *manual
    diagnosis: {ko: 복구 사이트의 서비스가 아직 비활성화되어 있습니다., en: The service is still disabled at the recovery site.}
    command:
      machine: node3
      type: >-
        pcs resource enable
        fact(cibValue('node3', "//*[descendant-or-self::nvpair/@value='192.168.10.250' or descendant-or-self::*/@type='apache' or starts-with(@type, 'httpd')][meta_attributes/nvpair[@name='target-role' and @value='Stopped']]", 'id')) --wait
  - goal: [takeover, node-lost, weaknesses]
    when: >-
      reached('normal') && ['node1', 'node2'].all(n, !machines[n].running || !machines[n].cluster.running)
      && size(machines.node3.cluster.standby) > 0
    nudge: *status
    diagnosis: {ko: 대기 상태인 노드는 아무것도 넘겨받지 않습니다., en: 'A node is in standby, so it takes nothing over.'}
    command: {machine: node3, type: pcs node unstandby --all}
  - goal: takeover
    nudge: *manual
    diagnosis:
      ko: 주 사이트를 먼저 중지하고, 그다음에 복구 사이트에서 서비스를 시작합니다.
      en: Stop the primary site first, and then start the service at the recovery site.
    command: {machine: node3, type: pcs status --full}

  - goal: order
    nudge: *one-site
    diagnosis:
      ko: 이미 일어난 일은 고칠 수 없습니다. 복구 사이트에서 서비스를 시작하기 전으로 되돌리십시오.
      en: What has happened can't be repaired. Go back to before the recovery site started the service.
    command: {machine: node3, type: pcs status}

  - goal: [node-lost, weaknesses]
    when: cib('node3', "//rsc_location[@score='-INFINITY' and @node][not(@rsc=//primitive[@class='stonith']/@id)]")
    nudge: {ko: pcs constraint --full 출력을 확인합니다., en: Check pcs constraint --full.}
    diagnosis: {ko: 위치 제약 조건이 한 노드에서 리소스의 실행을 금지합니다., en: A location constraint bans a resource from a node.}
    command:
      machine: node3
      type: >-
        pcs constraint delete
        fact(cibValue('node3', "//rsc_location[@score='-INFINITY' and @node][not(@rsc=//primitive[@class='stonith']/@id)]", 'id'))
  - goal: [node-lost, weaknesses]
    when: cib('node3', "//node_state//nvpair[starts-with(@name, 'fail-count-') and @value='INFINITY']")
    nudge: {ko: pcs resource failcount show 출력을 확인합니다., en: Check pcs resource failcount show.}
    diagnosis:
      ko: 기록된 실패는 원인을 고친 뒤에도 지울 때까지 그 노드를 막습니다.
      en: A recorded failure bars its node until you clean it up, even after the cause is fixed.
    command: {machine: node3, type: pcs resource cleanup; crm_resource --wait}
  - goal: node-lost
    nudge: {ko: 서비스를 넘겨받을 노드도 준비되어 있어야 합니다., en: The node that takes over must be ready too.}
    diagnosis:
      ko: 복구 사이트의 두 노드 모두에 웹 서버와 페이지가 있고 포트가 열려 있어야 합니다.
      en: Both nodes of the recovery site need the web server, the page and the open port.
    command: {machine: node3, type: pcs status --full}

exam:
  # A promise would restart all machines, and with them the site that was lost.
  - id: node-lost
    title:
      ko: 복구 사이트에서 서비스를 실행하는 노드의 전원이 꺼집니다.
      en: The node that serves at the recovery site loses power.
    weight: 1
    do: [{powerOff: runs(IPaddr2 ip=192.168.10.250)}]
    expect:
      - within: 120
        probe: *page
        text:
          ko: 복구 사이트의 다른 노드가 페이지를 제공합니다.
          en: Another node of the recovery site serves the page.
