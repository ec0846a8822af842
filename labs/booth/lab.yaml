# Two clusters and an arbitrator agree which site may run the service.
id: booth
format: 2
exercise: ex07
title:
  ko: "BOOTH: 두 사이트와 티켓 하나"
  en: "Booth: two sites, one ticket"
world: sites
machines: [node1, node3, arbitrator, node2, node4, host]

goals:
  - id: clusters
    level: required
    text:
      ko: "node1과 node2, node3과 node4가 각각 하나의 클러스터로 동작합니다."
      en: "node1 and node2 run as one cluster, node3 and node4 as another."
    settling: '!idle'
    checks:
      - holds: "machines.node1.cluster.nodes == ['node1.example.com', 'node2.example.com'] && size(machines.node1.cluster.online) == 2"
        otherwise:
          ko: "node1과 node2만으로 이루어진 클러스터가 동작하지 않습니다."
          en: "No cluster of just node1 and node2 is online."
      - holds: "machines.node3.cluster.nodes == ['node3.example.com', 'node4.example.com'] && size(machines.node3.cluster.online) == 2"
        otherwise:
          ko: "node3과 node4만으로 이루어진 클러스터가 동작하지 않습니다."
          en: "No cluster of just node3 and node4 is online."

  - id: fencing
    level: extended
    text:
      ko: "사이트마다 펜스 장치가 있습니다."
      en: "Each site has a fence device."
    checks:
      - holds: "machines.node1.cluster.resources.exists(id, machines.node1.cluster.resources[id].agent.startsWith('stonith:')) && machines.node3.cluster.resources.exists(id, machines.node3.cluster.resources[id].agent.startsWith('stonith:'))"
        otherwise:
          ko: "펜스 장치가 없는 사이트가 있습니다."
          en: "A site has no fence device."

  - id: config
    level: required
    text:
      ko: "다섯 머신의 booth 구성이 같습니다. 사이트 둘, 중재자 하나, 티켓 webticket입니다."
      en: "All five machines have one booth configuration: two sites, an arbitrator, the ticket webticket."
    checks:
      - holds: "['site = 192.168.90.221', 'site = 192.168.90.222', 'arbitrator = 192.168.90.150', 'webticket'].all(line, machines.node1.site.boothConf.contains(line))"
        otherwise:
          ko: "node1의 구성에 사이트 .221과 .222, 중재자 .150, webticket 가운데 빠진 것이 있습니다."
          en: "node1's configuration lacks one of the sites .221 and .222, the arbitrator .150, or webticket."
      - holds: "['node1', 'node2', 'node3', 'node4', 'arbitrator'].all(n, machines[n].site.boothFiles == machines.node1.site.boothFiles)"
        otherwise:
          ko: "구성이나 키가 node1과 다른 머신이 있습니다."
          en: "A machine's configuration or key differs from node1's."

  - id: daemons
    level: required
    text:
      ko: "booth가 각 사이트의 한 노드와 중재자에서 실행됩니다."
      en: "booth runs on one node of each site, and on the arbitrator."
    settling: '!idle'
    checks:
      - holds: "'192.168.90.221' in [machines.node1.site.booth, machines.node2.site.booth]"
        otherwise:
          ko: "node1의 사이트에서 booth가 192.168.90.221 주소로 실행되지 않습니다."
          en: "On the site of node1 no booth runs at 192.168.90.221."
      - holds: "'192.168.90.222' in [machines.node3.site.booth, machines.node4.site.booth]"
        otherwise:
          ko: "node3의 사이트에서 booth가 192.168.90.222 주소로 실행되지 않습니다."
          en: "On the site of node3 no booth runs at 192.168.90.222."
      - holds: "machines.arbitrator.site.booth != ''"
        otherwise:
          ko: "중재자에서 booth가 실행되지 않습니다."
          en: "booth doesn't run on the arbitrator."

  - id: ticket
    level: required
    text:
      ko: "한 사이트만 티켓을 가지고, app은 그곳에서만 실행됩니다."
      en: "One site has the ticket, and app runs only there."
    settling: '!idle'
    checks:
      - holds: "['node1', 'node3'].all(n, 'app' in machines[n].site.needs && machines[n].site.needs.app == 'webticket')"
        otherwise:
          ko: "app이 webticket에 묶이지 않은 사이트가 있습니다."
          en: "On some site app doesn't depend on webticket."
      - probe:
          machine: arbitrator
          run: "booth list"
          shows: "webticket, leader: 192"
        otherwise:
          ko: "booth가 아직 어느 사이트에도 티켓을 주지 않았습니다."
          en: "booth has granted the ticket to no site yet."
      - holds: "('app' in machines.node1.cluster.resources && size(machines.node1.cluster.resources.app.running) > 0) != ('app' in machines.node3.cluster.resources && size(machines.node3.cluster.resources.app.running) > 0)"
        otherwise:
          ko: "app이 정확히 한 사이트에서 실행되고 있지 않습니다."
          en: "app doesn't run on exactly one site."

hints:
  - goal: clusters
    when: &power-if "['node1', 'node2', 'node3', 'node4', 'arbitrator'].exists(n, !machines[n].running && !machines[n].booting)"
    nudge: &power-look {ko: "그림에서 꺼진 머신을 찾습니다.", en: "Find the dark machine in the picture."}
    diagnosis: &power-why {ko: "전원을 켭니다.", en: "Switch it on."}
    command: &power {machine: host, type: "for vm in $(virsh list --name --inactive); do virsh start $vm; done"}
  - goal: clusters
    when: &apart-if "machines.node1.cluster.configured && machines.node1.cluster.nodes != ['node1.example.com', 'node2.example.com']"
    nudge: &apart-look {ko: "pcs status nodes에 어떤 노드가 나옵니까?", en: "Which nodes does pcs status nodes list?"}
    diagnosis: &apart-why {ko: "노드는 한 클러스터에만 속합니다. 이 클러스터를 없애고 둘로 다시 만듭니다.", en: "A node belongs to one cluster only. Destroy this one and make two."}
    command: &apart {machine: node1, type: "pcs cluster destroy --all"}
  - goal: clusters
    when: &setup-node1-if "!machines.node1.cluster.configured"
    nudge: &setup-look {ko: "각 사이트에서 pcs cluster status를 봅니다.", en: "Look at pcs cluster status on each site."}
    diagnosis: &setup-why {ko: "사이트마다 자기 클러스터가 필요합니다.", en: "Each site needs a cluster of its own."}
    command: &setup-node1 {machine: node1, type: "pcs host auth -u hacluster -p centos node1.example.com node2.example.com node3.example.com node4.example.com && pcs cluster setup siteA node1.example.com node2.example.com --enable --start --wait=90"}
  - goal: clusters
    when: &start-node1-if "size(machines.node1.cluster.online) != 2"
    nudge: &start-look {ko: "두 노드가 모두 Online입니까?", en: "Are both nodes online?"}
    diagnosis: &start-why {ko: "클러스터가 구성되었지만 시작되지 않았습니다.", en: "The cluster is set up, but isn't started."}
    command: &start-node1 {machine: node1, type: "pcs cluster start --all --wait=90"}
  - goal: clusters
    when: &setup-node3-if "!machines.node3.cluster.configured"
    nudge: *setup-look
    diagnosis: *setup-why
    command: &setup-node3 {machine: node3, type: "pcs host auth -u hacluster -p centos node1.example.com node2.example.com node3.example.com node4.example.com && pcs cluster setup siteB node3.example.com node4.example.com --enable --start --wait=90"}
  - goal: clusters
    when: &start-node3-if "size(machines.node3.cluster.online) != 2"
    nudge: *start-look
    diagnosis: *start-why
    command: &start-node3 {machine: node3, type: "pcs cluster start --all --wait=90"}
  - {goal: fencing, when: *power-if, nudge: *power-look, diagnosis: *power-why, command: *power}
  - {goal: fencing, when: *apart-if, nudge: *apart-look, diagnosis: *apart-why, command: *apart}
  - {goal: fencing, when: *setup-node1-if, nudge: *setup-look, diagnosis: *setup-why, command: *setup-node1}
  - {goal: fencing, when: *start-node1-if, nudge: *start-look, diagnosis: *start-why, command: *start-node1}
  - {goal: fencing, when: *setup-node3-if, nudge: *setup-look, diagnosis: *setup-why, command: *setup-node3}
  - {goal: fencing, when: *start-node3-if, nudge: *start-look, diagnosis: *start-why, command: *start-node3}
  - goal: fencing
    when: "!machines.node1.cluster.resources.exists(id, machines.node1.cluster.resources[id].agent.startsWith('stonith:'))"
    nudge: &fence-look {ko: "pcs stonith를 봅니다.", en: "Look at pcs stonith."}
    diagnosis: &fence-why {ko: "booth는 사이트 안의 펜싱을 대신하지 않습니다. 펜싱이 켜져 있는데 장치가 없으면 아무것도 시작되지 않습니다.", en: "booth doesn't replace fencing within a site. With fencing on and no device, nothing starts."}
    command: {machine: node1, type: "pcs stonith create fence fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map=\"node1.example.com:node1;node2.example.com:node2\""}
  - goal: fencing
    when: "!machines.node3.cluster.resources.exists(id, machines.node3.cluster.resources[id].agent.startsWith('stonith:'))"
    nudge: *fence-look
    diagnosis: *fence-why
    command: {machine: node3, type: "pcs stonith create fence fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map=\"node3.example.com:node3;node4.example.com:node4\""}
  - {goal: config, when: *power-if, nudge: *power-look, diagnosis: *power-why, command: *power}
  - {goal: config, when: *apart-if, nudge: *apart-look, diagnosis: *apart-why, command: *apart}
  - {goal: config, when: *setup-node1-if, nudge: *setup-look, diagnosis: *setup-why, command: *setup-node1}
  - {goal: config, when: *start-node1-if, nudge: *start-look, diagnosis: *start-why, command: *start-node1}
  - {goal: config, when: *setup-node3-if, nudge: *setup-look, diagnosis: *setup-why, command: *setup-node3}
  - {goal: config, when: *start-node3-if, nudge: *start-look, diagnosis: *start-why, command: *start-node3}
  - goal: config
    when: &conf-if "!['site = 192.168.90.221', 'site = 192.168.90.222', 'arbitrator = 192.168.90.150', 'webticket'].all(line, machines.node1.site.boothConf.contains(line))"
    nudge: &conf-look {ko: "node1에서 pcs booth config를 봅니다.", en: "Look at pcs booth config on node1."}
    diagnosis: &conf-why {ko: "사이트의 유동 주소 둘, 중재자, 티켓이 필요합니다.", en: "It needs the two sites' floating addresses, the arbitrator, and the ticket."}
    command: &conf {machine: node1, type: "pcs booth setup sites 192.168.90.221 192.168.90.222 arbitrators 192.168.90.150 --force && pcs booth ticket add webticket expire=120 timeout=5"}
  - goal: config
    when: &sync-if "!['node2'].all(n, machines[n].site.boothFiles == machines.node1.site.boothFiles)"
    nudge: &copy-look {ko: "머신마다 pcs booth config를 비교합니다.", en: "Compare pcs booth config on the machines."}
    diagnosis: &copy-why {ko: "모두 같은 구성과 키가 필요합니다. sync는 자기 클러스터로 보내고, pull은 다른 곳에서 가져옵니다.", en: "All need the same configuration and key: sync sends them within a cluster, pull fetches them from elsewhere."}
    command: &sync {machine: node1, type: "pcs booth sync"}
  - goal: config
    when: &pull-if "!['node3', 'node4'].all(n, machines[n].site.boothFiles == machines.node1.site.boothFiles)"
    nudge: *copy-look
    diagnosis: *copy-why
    command: &pull {machine: node3, type: "pcs host auth -u hacluster -p centos node1.example.com && pcs booth pull node1.example.com && pcs booth sync"}
  - goal: config
    when: &fetch-if "!['arbitrator'].all(n, machines[n].site.boothFiles == machines.node1.site.boothFiles)"
    nudge: *copy-look
    diagnosis: *copy-why
    command: &fetch {machine: arbitrator, type: "pcs host auth -u hacluster -p centos node1.example.com && pcs booth pull node1.example.com"}
  - {goal: daemons, when: *power-if, nudge: *power-look, diagnosis: *power-why, command: *power}
  - {goal: daemons, when: *apart-if, nudge: *apart-look, diagnosis: *apart-why, command: *apart}
  - {goal: daemons, when: *setup-node1-if, nudge: *setup-look, diagnosis: *setup-why, command: *setup-node1}
  - {goal: daemons, when: *start-node1-if, nudge: *start-look, diagnosis: *start-why, command: *start-node1}
  - {goal: daemons, when: *setup-node3-if, nudge: *setup-look, diagnosis: *setup-why, command: *setup-node3}
  - {goal: daemons, when: *start-node3-if, nudge: *start-look, diagnosis: *start-why, command: *start-node3}
  - {goal: daemons, when: *conf-if, nudge: *conf-look, diagnosis: *conf-why, command: *conf}
  - {goal: daemons, when: *sync-if, nudge: *copy-look, diagnosis: *copy-why, command: *sync}
  - {goal: daemons, when: *pull-if, nudge: *copy-look, diagnosis: *copy-why, command: *pull}
  - {goal: daemons, when: *fetch-if, nudge: *copy-look, diagnosis: *copy-why, command: *fetch}
  - goal: daemons
    when: &arbitrator-if "machines.arbitrator.site.booth == ''"
    nudge: &arbitrator-look {ko: "arbitrator에서 systemctl status booth@booth를 봅니다.", en: "Look at systemctl status booth@booth on arbitrator."}
    diagnosis: &arbitrator-why {ko: "중재자에는 클러스터가 없으므로 systemd가 booth를 시작합니다.", en: "The arbitrator has no cluster: there systemd starts booth."}
    command: &arbitrator {machine: arbitrator, type: "pcs booth enable && pcs booth start"}
  - goal: daemons
    when: &fence-node1-first-if "!machines.node1.cluster.resources.exists(id, machines.node1.cluster.resources[id].agent.startsWith('stonith:')) && !('192.168.90.221' in [machines.node1.site.booth, machines.node2.site.booth])"
    nudge: *fence-look
    diagnosis: *fence-why
    command: &fence-node1-first {machine: node1, type: "pcs stonith create fence fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map=\"node1.example.com:node1;node2.example.com:node2\""}
  - goal: daemons
    when: &fence-node3-first-if "!machines.node3.cluster.resources.exists(id, machines.node3.cluster.resources[id].agent.startsWith('stonith:')) && !('192.168.90.222' in [machines.node3.site.booth, machines.node4.site.booth])"
    nudge: *fence-look
    diagnosis: *fence-why
    command: &fence-node3-first {machine: node3, type: "pcs stonith create fence fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map=\"node3.example.com:node3;node4.example.com:node4\""}
  - goal: daemons
    when: &ip-node1-if "!('192.168.90.221' in [machines.node1.site.booth, machines.node2.site.booth])"
    nudge: &ip-look {ko: "pcs resource와 journalctl -t booth를 봅니다.", en: "Look at pcs resource and journalctl -t booth."}
    diagnosis: &ip-why {ko: "사이트에서는 booth가 그 사이트의 주소와 함께 리소스로 실행됩니다.", en: "On a site booth runs as a resource, together with that site's address."}
    command: &ip-node1 {machine: node1, type: "pcs booth delete 2>/dev/null; pcs booth create ip 192.168.90.221"}
  - goal: daemons
    when: &ip-node3-if "!('192.168.90.222' in [machines.node3.site.booth, machines.node4.site.booth])"
    nudge: *ip-look
    diagnosis: *ip-why
    command: &ip-node3 {machine: node3, type: "pcs booth delete 2>/dev/null; pcs booth create ip 192.168.90.222"}
  - {goal: ticket, when: *power-if, nudge: *power-look, diagnosis: *power-why, command: *power}
  - {goal: ticket, when: *apart-if, nudge: *apart-look, diagnosis: *apart-why, command: *apart}
  - {goal: ticket, when: *setup-node1-if, nudge: *setup-look, diagnosis: *setup-why, command: *setup-node1}
  - {goal: ticket, when: *start-node1-if, nudge: *start-look, diagnosis: *start-why, command: *start-node1}
  - {goal: ticket, when: *setup-node3-if, nudge: *setup-look, diagnosis: *setup-why, command: *setup-node3}
  - {goal: ticket, when: *start-node3-if, nudge: *start-look, diagnosis: *start-why, command: *start-node3}
  - {goal: ticket, when: *conf-if, nudge: *conf-look, diagnosis: *conf-why, command: *conf}
  - {goal: ticket, when: *sync-if, nudge: *copy-look, diagnosis: *copy-why, command: *sync}
  - {goal: ticket, when: *pull-if, nudge: *copy-look, diagnosis: *copy-why, command: *pull}
  - {goal: ticket, when: *fetch-if, nudge: *copy-look, diagnosis: *copy-why, command: *fetch}
  - {goal: ticket, when: *arbitrator-if, nudge: *arbitrator-look, diagnosis: *arbitrator-why, command: *arbitrator}
  - {goal: ticket, when: *fence-node1-first-if, nudge: *fence-look, diagnosis: *fence-why, command: *fence-node1-first}
  - {goal: ticket, when: *fence-node3-first-if, nudge: *fence-look, diagnosis: *fence-why, command: *fence-node3-first}
  - {goal: ticket, when: *ip-node1-if, nudge: *ip-look, diagnosis: *ip-why, command: *ip-node1}
  - {goal: ticket, when: *ip-node3-if, nudge: *ip-look, diagnosis: *ip-why, command: *ip-node3}
  - goal: ticket
    when: "!('app' in machines.node1.site.needs)"
    nudge: &app-look {ko: "두 사이트에서 pcs constraint ticket을 봅니다.", en: "Look at pcs constraint ticket on both sites."}
    diagnosis: &app-why {ko: "제약이 없으면 app은 티켓과 상관없이 실행됩니다.", en: "Without the constraint app runs whoever has the ticket."}
    command: {machine: node1, type: "pcs resource create app ocf:pacemaker:Dummy --disabled; pcs constraint ticket add webticket app loss-policy=stop && pcs resource enable app"}
  - goal: ticket
    when: "!('app' in machines.node3.site.needs)"
    nudge: *app-look
    diagnosis: *app-why
    command: {machine: node3, type: "pcs resource create app ocf:pacemaker:Dummy --disabled; pcs constraint ticket add webticket app loss-policy=stop && pcs resource enable app"}
  - goal: ticket
    when: machines.arbitrator.site.boothStale
    nudge: &stale-look {ko: "booth가 시작된 뒤에 파일이 바뀌었습니까?", en: "Have the files changed since booth started?"}
    diagnosis: &stale-why {ko: "booth는 시작할 때만 구성과 키를 읽습니다. 다시 시작합니다.", en: "booth reads its configuration and key only when it starts. Restart it."}
    command: {machine: arbitrator, type: systemctl restart booth@booth}
  - goal: ticket
    when: machines.node1.site.boothStale || machines.node2.site.boothStale
    nudge: *stale-look
    diagnosis: *stale-why
    command: {machine: node1, type: pcs booth restart}
  - goal: ticket
    when: machines.node3.site.boothStale || machines.node4.site.boothStale
    nudge: *stale-look
    diagnosis: *stale-why
    command: {machine: node3, type: pcs booth restart}
  - goal: ticket
    nudge: {ko: "pcs booth status에서 leader가 누구입니까?", en: "Who is the leader in pcs booth status?"}
    diagnosis: {ko: "처음 한 번은 관리자가 티켓을 줍니다.", en: "The first time, an administrator grants the ticket."}
    command: {machine: node1, type: "pcs resource enable app; pcs booth ticket grant webticket"}

exam:
  - id: site-lost
    title:
      ko: "siteA의 전원이 모두 꺼집니다."
      en: "siteA loses its power."
    do: [{powerOff: node1}, {powerOff: node2}]
    expect:
      - within: 300
        holds: "('app' in machines.node3.cluster.resources && size(machines.node3.cluster.resources.app.running) > 0)"
        text:
          ko: "app이 siteB에서 실행됩니다."
          en: "app runs on siteB."
  - id: site-cut-off
    title:
      ko: "siteA가 나머지와 끊깁니다."
      en: "siteA is cut off from the others."
    do: [{fault: {kind: split, island: [node1, node2]}}]
    expect:
      - within: 300
        holds: "('app' in machines.node3.cluster.resources && size(machines.node3.cluster.resources.app.running) > 0)"
        text:
          ko: "app이 siteB에서 실행됩니다."
          en: "app runs on siteB."
    always:
      holds: "!(('app' in machines.node1.cluster.resources && size(machines.node1.cluster.resources.app.running) > 0) && ('app' in machines.node3.cluster.resources && size(machines.node3.cluster.resources.app.running) > 0))"
      text:
        ko: "app이 두 사이트에서 함께 실행되는 일이 없습니다."
        en: "app never runs on both sites."
  - id: arbitrator-lost
    title:
      ko: "중재자의 전원이 뽑힙니다."
      en: "The arbitrator's plug is pulled."
    do: [{powerOff: arbitrator}, {wait: 300}]
    expect:
      - within: 10
        holds: "'webticket' in machines.node1.site.tickets + machines.node3.site.tickets"
        text:
          ko: "두 사이트만으로 티켓을 갱신합니다."
          en: "The two sites renew the ticket by themselves."
    always:
      holds: "('app' in machines.node1.cluster.resources && size(machines.node1.cluster.resources.app.running) > 0) != ('app' in machines.node3.cluster.resources && size(machines.node3.cluster.resources.app.running) > 0)"
      text:
        ko: "app이 멈추지 않습니다."
        en: "app never stops."

symptoms:
  - {at: end, machine: node1, run: "pcs booth status", shows: "leader: 192.168.90.221"}
