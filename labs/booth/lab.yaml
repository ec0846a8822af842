# Two clusters and an arbitrator agree on which site may run the service.
id: booth
exercise: ex07
title:
  ko: 'Booth: 두 사이트와 티켓 하나'
  en: 'Booth: two sites, one ticket'
duration: 45
subject: cluster
difficulty: advanced
world: sites
machines: [node1, node3, arbitrator, node2, node4, host]

# The task asks for no fencing delay.
tolerated: [fence-race]

goals:
  - id: clusters
    text:
      ko: node1과 node2, node3과 node4가 각각 하나의 클러스터로 동작하고, 부팅할 때 시작됩니다.
      en: node1 and node2 run as one cluster, and node3 and node4 as another. Both start at boot.
    settling: '!idle'
    checks:
      - holds: size(machines.node1.cluster.nodes) == 2 && machines.node1.cluster.nodes[1].startsWith('node2')
        otherwise: {ko: node1과 node2로만 구성된 클러스터가 없습니다., en: There is no cluster of just node1 and node2.}
      - holds: size(machines.node3.cluster.nodes) == 2 && machines.node3.cluster.nodes[1].startsWith('node4')
        otherwise: {ko: node3과 node4로만 구성된 클러스터가 없습니다., en: There is no cluster of just node3 and node4.}
      - holds: >-
          machines.node1.cluster.name == 'siteA' && machines.node3.cluster.name == 'siteB'
        otherwise: {ko: 'node1의 클러스터 이름은 siteA, node3의 클러스터 이름은 siteB여야 합니다.', en: 'The cluster of node1 must be named siteA, and that of node3 siteB.'}
      - each: [node1, node2, node3, node4]
        holds: machines.$node.running && machines.$node.cluster.quorate && machines.$node.cluster.online.exists(name, name.startsWith('$node'))
        otherwise: {ko: $node 노드가 온라인이 아닙니다., en: $node is not online.}
      - each: [node1, node2, node3, node4]
        holds: machines.$node.units.pacemaker.enabled
        otherwise: {ko: $node에서 부팅할 때 클러스터가 시작되지 않습니다., en: The cluster does not start at boot on $node.}

  - id: fencing
    text:
      ko: 각 사이트에서 두 노드가 서로를 펜싱할 수 있습니다.
      en: At each site, the two nodes can fence each other.
    settling: '!idle'
    checks:
      - each: &sites [node1, node3]
        holds: cib('$node', "//primitive[@class='stonith']")
        otherwise: {ko: $node의 사이트에 펜스 장치가 없습니다., en: The site of $node has no fence device.}
      - fenceable: all

  - id: config
    text:
      ko: 다섯 머신의 booth 설정이 같고, 두 사이트와 중재자, webticket 티켓이 정의되어 있습니다.
      en: All five machines share one booth configuration with two sites, an arbitrator and the ticket webticket.
    checks:
      - holds: >-
          ['site\\W+192.168.90.221\\b', 'site\\W+192.168.90.222\\b', 'arbitrator\\W+192.168.90.150\\b', 'ticket\\W+webticket\\b']
          .all(line, machines.node1.site.boothConf.matches(line))
        otherwise:
          ko: node1의 설정에 사이트 .221과 .222, 중재자 .150, webticket 중 빠진 것이 있습니다.
          en: The configuration on node1 lacks one of the sites .221 and .222, the arbitrator .150, or webticket.
      - each: [node2, node3, node4, arbitrator]
        holds: machines.$node.site.boothFiles == machines.node1.site.boothFiles
        otherwise: {ko: $node의 booth 설정 또는 키가 node1과 다릅니다., en: The booth configuration or key on $node differs from that on node1.}

  - id: daemons
    text:
      ko: 각 사이트의 노드 하나와 중재자에서 booth가 실행됩니다.
      en: booth is running on one node of each site and on the arbitrator.
    settling: '!idle'
    checks:
      - holds: "'192.168.90.221' in [machines.node1.site.booth, machines.node2.site.booth]"
        otherwise: {ko: node1의 사이트에 192.168.90.221에서 실행되는 booth가 없습니다., en: booth is not running at 192.168.90.221 on the site of node1.}
      - holds: "'192.168.90.222' in [machines.node3.site.booth, machines.node4.site.booth]"
        otherwise: {ko: node3의 사이트에 192.168.90.222에서 실행되는 booth가 없습니다., en: booth is not running at 192.168.90.222 on the site of node3.}
      - holds: machines.arbitrator.site.booth != ''
        otherwise: {ko: arbitrator에서 booth가 실행되고 있지 않습니다., en: booth is not running on the arbitrator.}
      - each: [node1, node2, node3, node4, arbitrator]
        holds: >-
          !machines.$node.site.boothTickets.exists(t, t.name == 'webticket' && (t.expire != 120.0 || t.timeout != 5.0))
        otherwise: {ko: $node의 booth가 webticket에 만료 시간 120초와 타임아웃 5초를 적용하고 있지 않습니다., en: 'On $node, booth does not run webticket with an expiry of 120 seconds and a timeout of 5.'}
      - holds: machines.arbitrator.units['booth@booth'].enabled
        otherwise: {ko: arbitrator가 부팅할 때 booth가 시작되지 않습니다., en: booth is not enabled on the arbitrator.}

  - id: ticket
    text:
      ko: 한 사이트가 티켓을 보유하고, app은 그 사이트에서만 실행됩니다.
      en: One site holds the ticket, and app runs only there.
    settling: '!idle'
    checks:
      - each: *sites
        holds: lossPolicy('$node', 'app', 'webticket') != ''
        otherwise: {ko: $node의 사이트에서 app이 webticket에 의존하지 않습니다., en: 'On the site of $node, app does not depend on webticket.'}
      - each: *sites
        holds: lossPolicy('$node', 'app', 'webticket') != 'freeze'
        otherwise: {ko: $node의 사이트는 티켓을 잃어도 app을 중지하지 않습니다., en: The site of $node would not stop app when it loses the ticket.}
      - each: *sites
        holds: >-
          !cib('$node', "//primitive[@id='app']//nvpair[@name='target-role' and @value='Stopped']")
        otherwise: {ko: $node의 사이트에서 app이 비활성화되어 있습니다., en: app is disabled on the site of $node.}
      - probe: {machine: arbitrator, run: booth list, shows: 'webticket, leader: 192'}
        otherwise: {ko: booth가 아직 어느 사이트에도 티켓을 부여하지 않았습니다., en: booth has not granted the ticket to a site yet.}
      - holds: &once >-
          size(['node1', 'node2', 'node3', 'node4'].filter(n, 'app' in machines[n].cluster.resources && machines[n].cluster.resources.app.running.exists(name, name.startsWith(n)))) == 1
        otherwise: {ko: app이 정확히 한 사이트에서 실행되고 있지 않습니다., en: app is not running on exactly one site.}
      - each: [node1, node3]
        holds: machines.$node.cluster.resources.app.agent.endsWith(':Dummy')
        otherwise:
          ko: $node의 사이트에서 app이 Dummy 리소스가 아닙니다.
          en: At $node's site, app is not a Dummy resource.

hints:
  - goal: clusters
    each: [node1, node3]
    when: >-
      machines.$node.running && machines.$node.cluster.configured && machines.$node.cluster.name != {'node1': 'siteA', 'node3': 'siteB'}['$node']
    nudge: {ko: $node에서 pcs cluster config의 클러스터 이름을 확인합니다., en: Check the cluster name in pcs cluster config on $node.}
    diagnosis: {ko: 클러스터 이름이 과제와 다릅니다. 삭제하고 다시 만듭니다., en: 'The name is not the one in the task. Destroy the cluster, then create it again.'}
    command:
      machine: $node
      type: >-
        pcs cluster destroy --all
  - goal: clusters
    each: [node1, node2, node3, node4]
    when: "!machines.$node.running && !machines.$node.booting"
    nudge: &off {ko: 구성도에서 꺼진 머신을 찾습니다., en: Look for a machine that is powered off in the topology.}
    diagnosis: {ko: $node의 전원을 켭니다., en: Power on $node.}
    command: {machine: host, type: virsh start $node}
  - goal: clusters
    each: [node1, node2, node3, node4]
    when: >-
      machines.$node.cluster.configured && !(size(machines.$node.cluster.nodes) == 2
      && [['node1', 'node2'], ['node3', 'node4']].exists(site, site.all(n, machines.$node.cluster.nodes.exists(name, name.startsWith(n)))))
    nudge: {ko: $node에서 pcs cluster config에 어떤 노드가 나옵니까?, en: Which nodes does pcs cluster config list on $node?}
    diagnosis: {ko: 노드는 하나의 클러스터에만 속할 수 있습니다. 이 클러스터를 삭제하고 사이트별로 다시 만듭니다., en: 'A node can belong to only one cluster. Destroy this one, then create one for each site.'}
    command: {machine: $node, type: pcs cluster destroy --all}
  - goal: clusters
    when: "!machines.node1.cluster.configured"
    nudge: &setup-look {ko: 각 사이트에서 pcs cluster status를 확인합니다., en: Check pcs cluster status at each site.}
    diagnosis: &setup-why {ko: 사이트마다 별도의 클러스터가 필요합니다., en: Each site needs its own cluster.}
    command:
      machine: node1
      type: |-
        pcs host auth -u hacluster -p centos node1.example.com node2.example.com node3.example.com node4.example.com &&
        pcs cluster setup siteA node1.example.com node2.example.com --enable --start --wait=90
  - goal: clusters
    when: "!machines.node3.cluster.configured"
    nudge: *setup-look
    diagnosis: *setup-why
    command:
      machine: node3
      type: |-
        pcs host auth -u hacluster -p centos node1.example.com node2.example.com node3.example.com node4.example.com &&
        pcs cluster setup siteB node3.example.com node4.example.com --enable --start --wait=90
  - goal: clusters
    each: [node1, node2, node3, node4]
    when: "!machines.$node.units.pacemaker.active"
    nudge: *setup-look
    diagnosis: {ko: $node에서 클러스터가 시작되지 않았습니다., en: The cluster is not started on $node.}
    command: {machine: $node, type: pcs cluster start --all --wait=90}
  - goal: clusters
    each: [node1, node2, node3, node4]
    when: "!machines.$node.units.pacemaker.enabled"
    nudge: {ko: pcs status의 Daemon Status를 확인합니다., en: Check Daemon Status in pcs status.}
    diagnosis: {ko: 재부팅한 노드는 클러스터가 활성화되어 있어야 스스로 합류합니다., en: A rebooted node rejoins only if the cluster is enabled on it.}
    command: {machine: $node, type: pcs cluster enable --all}

  - goal: fencing
    when: same(option('stonith-enabled'), 'false') && size(resources('stonith')) > 0
    nudge: {ko: pcs property 출력을 확인합니다., en: Check pcs property.}
    diagnosis:
      ko: stonith-enabled가 false이면 클러스터는 응답 없는 노드를 펜싱하지 않고 죽었다고 가정합니다.
      en: While stonith-enabled is false, the cluster takes a silent node for dead without fencing it.
    command: {machine: node1, type: pcs property set stonith-enabled=true}
  - goal: fencing
    when: machines.node1.cluster.quorate && !cib('node1', "//primitive[@class='stonith']//nvpair[contains(@value, 'node')]") && !('fence' in machines.node1.cluster.resources)
    nudge: &fence-look {ko: 각 사이트에서 pcs stonith를 확인합니다., en: Check pcs stonith at each site.}
    diagnosis: &fence-why
      ko: booth는 사이트 안의 펜싱을 대신하지 않으므로, 사이트마다 펜스 장치가 필요합니다.
      en: booth doesn't replace fencing within a site, so each site needs a fence device.
    command:
      machine: node1
      type: pcs stonith create fence fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map="node1.example.com:node1;node2.example.com:node2" pcmk_delay_base="node1.example.com:5s;node2.example.com:0s"
  - goal: fencing
    when: machines.node3.cluster.quorate && !cib('node3', "//primitive[@class='stonith']//nvpair[contains(@value, 'node')]") && !('fence' in machines.node3.cluster.resources)
    nudge: *fence-look
    diagnosis: *fence-why
    command:
      machine: node3
      type: pcs stonith create fence fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map="node3.example.com:node3;node4.example.com:node4" pcmk_delay_base="node3.example.com:5s;node4.example.com:0s"
  - goal: fencing
    each: *sites
    when: cib('$node', "//primitive[@id='fence']//nvpair[@name='password' and @value!='centos']")
    nudge: *fence-look
    diagnosis: {ko: 호스트의 root 암호는 centos입니다., en: The host's root password is centos.}
    command: {machine: $node, type: pcs stonith update fence password=centos && pcs stonith cleanup fence}

  - goal: config
    when: >-
      !['site\\W+192.168.90.221\\b', 'site\\W+192.168.90.222\\b', 'arbitrator\\W+192.168.90.150\\b', 'ticket\\W+webticket\\b']
      .all(line, machines.node1.site.boothConf.matches(line))
    nudge: {ko: node1에서 pcs booth config를 확인합니다., en: Check pcs booth config on node1.}
    diagnosis: {ko: '설정에는 두 사이트의 가상 IP, 중재자의 주소, 티켓이 필요합니다.', en: 'The configuration needs the virtual IPs of both sites, the address of the arbitrator, and the ticket.'}
    command:
      machine: node1
      type: |-
        pcs booth setup sites 192.168.90.221 192.168.90.222 arbitrators 192.168.90.150 --force &&
        pcs booth ticket add webticket expire=120 timeout=5
  - goal: config
    when: machines.node2.site.boothFiles != machines.node1.site.boothFiles
    nudge: &copy-look {ko: 각 머신의 pcs booth config 출력을 비교합니다., en: Compare the output of pcs booth config on the machines.}
    diagnosis: &copy-why
      ko: 모든 머신에 같은 설정과 키가 있어야 하므로, 클러스터 안에서는 sync로, 밖에서는 pull로 복사합니다.
      en: All machines need the same configuration and key, by sync within a cluster and pull elsewhere.
    command: {machine: node1, type: pcs booth sync}
  - goal: config
    each: [node3, arbitrator]
    when: machines.$node.site.boothFiles != machines.node1.site.boothFiles
    nudge: *copy-look
    diagnosis: *copy-why
    command: {machine: $node, type: pcs host auth -u hacluster -p centos node1.example.com && pcs booth pull node1.example.com}
  - goal: config
    when: machines.node4.site.boothFiles != machines.node1.site.boothFiles
    nudge: *copy-look
    diagnosis: *copy-why
    command: {machine: node3, type: pcs booth sync}

  - goal: daemons
    each: [node1, node2, node3, node4, arbitrator]
    when: >-
      machines.$node.site.boothTickets.exists(t, t.name == 'webticket' && (t.expire != 120.0 || t.timeout != 5.0))
      && !machines.node1.site.boothConf.matches(r'webticket\W+expire = 120\s+timeout = 5\s')
    nudge: {ko: pcs booth config에서 티켓의 옵션을 확인합니다., en: Check the ticket's options in pcs booth config.}
    diagnosis:
      ko: 티켓의 expire나 timeout이 과제와 다르므로, 티켓을 다시 정의합니다.
      en: The ticket's expire or timeout isn't the one in the task, so define the ticket again.
    command:
      machine: node1
      type: >-
        pcs booth ticket remove webticket && pcs booth ticket add webticket expire=120 timeout=5
  - goal: daemons
    each: [node1, node2, node3, node4, arbitrator]
    when: >-
      machines.$node.site.boothTickets.exists(t, t.name == 'webticket' && (t.expire != 120.0 || t.timeout != 5.0))
    nudge: {ko: 'booth를 시작한 뒤에 티켓의 시간을 바꾸었습니까?', en: 'Did the ticket''s times change after booth had started?'}
    diagnosis: {ko: booth는 시작할 때만 설정을 읽습니다. 다시 시작합니다., en: booth reads its configuration only when it starts. Restart it.}
    command:
      machine: $node
      type: >-
        fact('$node' == 'arbitrator' ? 'systemctl restart booth@booth' : 'pcs booth restart')
  - goal: daemons
    when: "!machines.arbitrator.running && !machines.arbitrator.booting"
    nudge: *off
    diagnosis: {ko: arbitrator의 전원을 켭니다., en: Power on the arbitrator.}
    command: {machine: host, type: virsh start arbitrator}
  - goal: daemons
    when: machines.arbitrator.site.boothConf != '' && (machines.arbitrator.site.booth == '' || !machines.arbitrator.units['booth@booth'].enabled)
    nudge: {ko: arbitrator에서 systemctl status booth@booth를 확인합니다., en: Check systemctl status booth@booth on the arbitrator.}
    diagnosis: {ko: 중재자에는 클러스터가 없으므로 systemd가 booth를 시작합니다., en: 'The arbitrator has no cluster, so systemd starts booth there.'}
    command: {machine: arbitrator, type: pcs booth enable && pcs booth start}
  - goal: daemons
    when: machines.node1.site.boothConf != '' && !cib('node1', "//primitive[@type='booth-site']")
    nudge: &ip-look {ko: 각 사이트에서 pcs resource를 확인합니다., en: Check pcs resource at each site.}
    diagnosis: &ip-why {ko: 사이트에서는 booth가 그 사이트의 가상 IP와 함께 리소스로 실행됩니다., en: 'At a site, booth runs as a resource together with the virtual IP of that site.'}
    command: {machine: node1, type: pcs booth create ip 192.168.90.221}
  - goal: daemons
    when: machines.node3.site.boothConf != '' && !cib('node3', "//primitive[@type='booth-site']")
    nudge: *ip-look
    diagnosis: *ip-why
    command: {machine: node3, type: pcs booth create ip 192.168.90.222}
  - goal: daemons
    when: cib('node1', "//primitive[@type='booth-site']") && !cib('node1', "//nvpair[@name='ip' and @value='192.168.90.221']")
    nudge: *ip-look
    diagnosis: &other-ip
      ko: booth 리소스의 가상 IP가 사이트의 주소와 다르므로, 삭제하고 다시 만듭니다.
      en: The booth resource lacks its site's address, so delete it and create it again.
    command: {machine: node1, type: pcs booth delete}
  - goal: daemons
    when: cib('node3', "//primitive[@type='booth-site']") && !cib('node3', "//nvpair[@name='ip' and @value='192.168.90.222']")
    nudge: *ip-look
    diagnosis: *other-ip
    command: {machine: node3, type: pcs booth delete}
  - goal: daemons
    each: *sites
    when: cib('$node', "//transient_attributes//nvpair[starts-with(@name, 'fail-count-booth')]")
    nudge: {ko: $node에서 pcs status의 Failed Resource Actions를 읽어 봅니다., en: Read the Failed Resource Actions in pcs status on $node.}
    diagnosis: {ko: 이전 실패 기록이 남아 있으면 booth가 다시 시작되지 않습니다., en: An earlier failure keeps booth from starting again until it is cleared.}
    command: {machine: $node, type: pcs resource cleanup}

  - goal: ticket
    each: *sites
    when: machines.$node.cluster.quorate && !('app' in machines.$node.cluster.resources)
    nudge: {ko: $node의 사이트에는 app이 아직 없습니다., en: The site of $node has no resource app yet.}
    diagnosis: {ko: 제약 조건을 추가하기 전에 시작되지 않도록 비활성화 상태로 만듭니다., en: 'Create it disabled, so that it does not start before it has its constraint.'}
    command: {machine: $node, type: pcs resource create app ocf:pacemaker:Dummy --disabled}
  - goal: ticket
    each: *sites
    when: cib('$node', "//rsc_ticket[@loss-policy='freeze' or @ticket!='webticket']")
    nudge: &constraint {ko: $node에서 pcs constraint ticket을 확인합니다., en: Check pcs constraint ticket on $node.}
    diagnosis:
      ko: 티켓이나 loss-policy가 다른 제약 조건이 있으므로, app을 중지하고 그 제약 조건을 지웁니다.
      en: A constraint has another ticket or loss-policy, so disable app and delete the constraint.
    command: {machine: $node, type: pcs resource disable app --wait; cibadmin --delete-all --force --xpath //rsc_ticket}
  - goal: ticket
    each: *sites
    when: machines.$node.cluster.quorate && lossPolicy('$node', 'app', 'webticket') == ''
    nudge: *constraint
    diagnosis: {ko: 티켓 제약 조건이 없으면 app은 티켓과 관계없이 실행됩니다., en: 'Without a ticket constraint, app runs regardless of the ticket.'}
    command: {machine: $node, type: pcs constraint ticket add webticket app loss-policy=stop}
  - goal: ticket
    each: *sites
    when: cib('$node', "//primitive[@id='app']//nvpair[@name='target-role' and @value='Stopped']")
    nudge: {ko: $node에서 pcs resource를 확인합니다., en: Check pcs resource on $node.}
    diagnosis: {ko: 제약 조건을 추가했으므로 이제 app을 활성화해도 됩니다., en: 'Now that app has its constraint, you can enable it.'}
    command: {machine: $node, type: pcs resource enable app}
  - goal: ticket
    when: machines.arbitrator.site.boothStale
    nudge: &stale-look {ko: booth를 시작한 뒤에 설정 파일을 바꾸었습니까?, en: Did the configuration change after booth had started?}
    diagnosis: &stale-why {ko: booth는 시작할 때만 설정과 키를 읽습니다. 다시 시작합니다., en: booth reads its configuration and key only when it starts. Restart it.}
    command: {machine: arbitrator, type: systemctl restart booth@booth}
  - goal: ticket
    each: [node1, node2, node3, node4]
    when: machines.$node.site.boothStale
    nudge: *stale-look
    diagnosis: *stale-why
    command: {machine: $node, type: pcs booth restart}
  - goal: ticket
    nudge: {ko: pcs booth status 출력을 확인합니다., en: Check pcs booth status.}
    diagnosis: {ko: 처음 한 번은 관리자가 티켓을 부여해야 합니다., en: An administrator has to grant the ticket the first time.}
    command: {machine: node1, type: pcs booth ticket grant webticket}

  - goal: [site-lost, other-site-lost, first-nodes, second-nodes, weaknesses]
    each: [node1, node3]
    when: cib('$node', "//rsc_location[not(@rsc=//primitive[@class='stonith']/@id)][@node][starts-with(@score, '-')]")
    nudge: {ko: $node에서 pcs constraint location --full 출력을 확인합니다., en: Check pcs constraint location --full on $node.}
    diagnosis:
      ko: 음수 위치 점수가 있는 노드는 booth나 app을 넘겨받지 못할 수 있습니다.
      en: A negative location score can keep a node from taking over booth or app.
    command:
      machine: $node
      type: pcs constraint delete fact(cibValue('$node', "//rsc_location[not(@rsc=//primitive[@class='stonith']/@id)][@node][starts-with(@score, '-')]", 'id'))
  - goal: [site-lost, other-site-lost, restart, weaknesses]
    each: [node1, node2, node3, node4, arbitrator]
    when: >-
      machines.$node.firewall.runtime.exists(service, !(service in machines.$node.firewall.permanent))
      || machines.$node.firewall.runtimePorts.exists(port, !(port in machines.$node.firewall.permanentPorts))
    nudge:
      ko: $node에서 firewall-cmd --list-all의 출력을 --permanent가 있을 때와 없을 때 비교합니다.
      en: On $node, compare firewall-cmd --list-all with and without --permanent.
    diagnosis: {ko: 영구 설정에 없는 규칙이 있어 재부팅하면 사라집니다., en: "A rule isn't permanent, so a reboot loses it."}
    command: {machine: $node, type: firewall-cmd --runtime-to-permanent}
  - goal: [site-lost, other-site-lost]
    nudge: {ko: 남은 사이트는 누구의 표로 티켓을 얻습니까?, en: Whose vote gets the remaining site the ticket?}
    diagnosis:
      ko: 남은 사이트와 중재자가 같은 키로 통신해야 하고, 그 사이트에서 app이 실행될 수 있어야 합니다.
      en: The remaining site and the arbitrator must reach each other, and app must be able to run there.
    command: {machine: arbitrator, type: booth peers}
  - goal: site-cut-off
    nudge: {ko: 고립된 사이트는 티켓이 만료되면 무엇을 합니까?, en: What does an isolated site do when its ticket expires?}
    diagnosis:
      ko: booth로 부여한 티켓만 만료되며, 그때 loss-policy가 app을 중지해야 합니다.
      en: Only a ticket from booth expires, and its loss-policy must then stop app.
    command: {machine: node1, type: pcs constraint ticket; pcs booth status}
  - goal: arbitrator-lost
    nudge: {ko: 중재자가 없으면 누가 티켓 갱신에 동의합니까?, en: Who agrees to renew the ticket without the arbitrator?}
    diagnosis:
      ko: 두 사이트의 booth가 서로 통신해야 셋 가운데 둘이 모여 쿼럼을 얻습니다.
      en: The two sites are a majority only if their booth daemons reach each other.
    command: {machine: node1, type: booth peers}
  - goal: [first-nodes, second-nodes]
    nudge: {ko: 사이트의 다른 노드도 booth를 실행할 수 있습니까?, en: Can each site's other node run booth too?}
    diagnosis:
      ko: 각 사이트의 다른 노드에도 같은 설정과 키가 있어야 하고, booth와 app이 금지되어 있지 않아야 합니다.
      en: The other node of each site needs the same configuration and key, and no ban for booth or app.
    command: {machine: node1, type: pcs status; pcs constraint}
  - goal: restart
    nudge: {ko: 재부팅한 뒤에는 누가 booth를 시작합니까?, en: Who starts booth after a reboot?}
    diagnosis:
      ko: 사이트에서는 클러스터가, 중재자에서는 systemd가 시작해야 합니다.
      en: The cluster must start it at the sites, and systemd on the arbitrator.
    command: {machine: arbitrator, type: systemctl is-enabled booth@booth}

# The waits allow for booth's default expiry of ten minutes.
exam:
  - id: site-lost
    title: {ko: node1과 node2의 전원이 꺼집니다., en: node1 and node2 lose power.}
    weight: 1
    do: [{powerOff: node1}, {powerOff: node2}, {wait: 660}]
    expect:
      - within: 10
        holds: size(machines.node3.cluster.resources.app.running) == 1
        text: &on-b {ko: app이 node3의 사이트에서 실행됩니다., en: app runs on the site of node3.}
  # The student may have left the ticket at either site.
  - id: other-site-lost
    title: {ko: node3과 node4의 전원이 꺼집니다., en: node3 and node4 lose power.}
    weight: 1
    do: [{powerOff: node3}, {powerOff: node4}, {wait: 660}]
    expect:
      - within: 10
        holds: size(machines.node1.cluster.resources.app.running) == 1
        text: {ko: app이 node1의 사이트에서 실행됩니다., en: app runs on the site of node1.}
  - id: site-cut-off
    title: {ko: node1과 node2가 나머지 머신과 단절됩니다., en: node1 and node2 are cut off from the other machines.}
    weight: 1
    do: [{fault: {kind: split, island: [node1, node2]}}, {wait: 660}]
    expect:
      - within: 10
        holds: size(machines.node3.cluster.resources.app.running) == 1
        text: *on-b
    always:
      holds: size(machines.node1.cluster.online) == 0 || size(machines.node1.cluster.resources.app.running + machines.node3.cluster.resources.app.running) <= 1
      text: {ko: app이 두 사이트에서 동시에 실행되지 않습니다., en: app never runs on both sites at once.}
  - id: arbitrator-lost
    title: {ko: 중재자의 전원이 꺼집니다., en: The arbitrator loses power.}
    weight: 1
    do: [{powerOff: arbitrator}, {wait: 300}]
    expect:
      - within: 10
        holds: "'webticket' in machines.node1.site.tickets + machines.node3.site.tickets"
        text: {ko: 한 사이트가 티켓을 가지고 있습니다., en: One of the sites holds the ticket.}
    always:
      holds: *once
      text: {ko: app이 중단되지 않습니다., en: app keeps running.}
  - id: first-nodes
    title: {ko: node1과 node3을 스탠바이로 전환합니다., en: node1 and node3 are put in standby.}
    weight: 1
    do: [{run: {machine: node1, command: pcs node standby}}, {run: {machine: node3, command: pcs node standby}}]
    expect:
      - within: 60
        holds: >-
          ['node2', 'node4'].all(n, machines[n].site.booth != '') && ['node2', 'node4'].exists_one(n, size(machines[n].cluster.resources.app.running) == 1)
        text: &moved {ko: booth와 app이 사이트의 다른 노드에서 실행됩니다., en: booth and app run on the other node of their site.}
  - id: second-nodes
    title: {ko: node2와 node4를 스탠바이로 전환합니다., en: node2 and node4 are put in standby.}
    weight: 1
    do: [{run: {machine: node2, command: pcs node standby}}, {run: {machine: node4, command: pcs node standby}}]
    expect:
      - within: 60
        holds: >-
          ['node1', 'node3'].all(n, machines[n].site.booth != '') && ['node1', 'node3'].exists_one(n, size(machines[n].cluster.resources.app.running) == 1)
        text: *moved

promises:
  - id: restart
    weight: 0
    keepsGoals: [clusters, fencing, config, daemons]
    under: [restart]

symptoms:
  - {at: end, machine: node1, run: pcs booth status, shows: 'leader: 192.168.90.221'}
