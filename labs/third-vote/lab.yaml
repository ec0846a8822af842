# Two nodes can't tell a dead partner from a cut cable. A third machine, which runs no resources, decides for them.
id: third-vote
format: 2
exercise: quorum2
title:
  ko: 세 번째 표
  en: The third vote
world: qdevice
machines: [node1, node2, qdevice, host]

goals:
  - id: provider
    level: required
    text:
      ko: qdevice에서 corosync-qnetd가 돌아가고, 켤 때마다 시작됩니다.
      en: corosync-qnetd runs on qdevice, and starts whenever it boots.
    checks:
      - holds: machines.qdevice.running
        otherwise:
          ko: qdevice가 꺼져 있습니다.
          en: qdevice is off.
      - holds: machines.qdevice.units['corosync-qnetd'].active
        otherwise:
          ko: qdevice에서 아직 아무도 표를 주지 않습니다.
          en: Nobody on qdevice gives votes yet.
      - holds: machines.qdevice.units['corosync-qnetd'].enabled
        otherwise:
          ko: qdevice를 다시 켜면 corosync-qnetd가 시작되지 않습니다.
          en: When qdevice boots, corosync-qnetd doesn't start.

  - id: vote
    level: required
    text:
      ko: 두 노드의 클러스터가 표 셋을 기다리고, 셋이 다 있습니다.
      en: The cluster of two nodes expects three votes, and has them.
    settling: '!idle'
    checks:
      - holds: machines.node1.cluster.expectedVotes == 3 && machines.node2.cluster.expectedVotes == 3
        otherwise:
          ko: 클러스터는 아직 세 번째 표를 모릅니다.
          en: The cluster doesn't know of a third vote yet.
      - holds: machines.node1.cluster.votes == 3 && machines.node2.cluster.votes == 3
        otherwise:
          ko: 세 표 가운데 하나가 빠져 있습니다.
          en: One of the three votes is missing.
      - holds: "['node1', 'node2'].all(n, machines[n].units['corosync-qdevice'].enabled)"
        otherwise:
          ko: 노드를 다시 켜면 corosync-qdevice가 시작되지 않습니다.
          en: When a node boots, corosync-qdevice doesn't start.

hints:
  - goal: provider
    when: "!machines.qdevice.running"
    nudge: {ko: '그림에서 어두운 기계를 찾습니다.', en: 'Find the dark machine in the picture.'}
    diagnosis: {ko: 전원을 켭니다., en: Switch it on.}
    command: {machine: host, type: virsh start qdevice}
  - goal: provider
    when: "!('corosync-qnetd' in machines.qdevice.packages)"
    nudge: {ko: qdevice에는 아직 필요한 꾸러미가 없습니다., en: 'qdevice lacks a package.'}
    diagnosis: {ko: 'corosync-qnetd가 표를 줍니다. 저장소 highavailability에 있습니다.', en: 'corosync-qnetd gives the vote. It is in the repository highavailability.'}
    command: {machine: qdevice, type: dnf -y --enablerepo=highavailability install corosync-qnetd}
  - goal: provider
    when: machines.qdevice.units['corosync-qnetd'].active
    nudge: &boot {ko: 지금 도는 것과 켤 때 시작되는 것은 다릅니다., en: To run now and to start at boot are two things.}
    diagnosis: {ko: pcs qdevice enable이 켤 때 시작되게 합니다., en: pcs qdevice enable has it start at boot.}
    command: {machine: qdevice, type: pcs qdevice enable net}
  - goal: provider
    nudge: {ko: pcs qdevice status net이 무엇이라고 합니까?, en: What does pcs qdevice status net say?}
    diagnosis: {ko: 'pcs qdevice setup이 인증서를 만듭니다. --start가 바로 시작합니다.', en: pcs qdevice setup makes its certificates; --start starts it at once.}
    command: {machine: qdevice, type: pcs qdevice setup model net --enable --start || pcs qdevice start net}
  - goal: vote
    when: "!machines.qdevice.units['corosync-qnetd'].active"
    nudge: {ko: 표를 줄 기계가 먼저입니다., en: The machine that gives the vote comes first.}
    diagnosis: {ko: qdevice에 corosync-qnetd를 설치하고 pcs qdevice setup으로 시작합니다., en: Install corosync-qnetd on qdevice and start it with pcs qdevice setup.}
    command: {machine: qdevice, type: dnf -y --enablerepo=highavailability install corosync-qnetd; pcs qdevice setup model net --enable --start || pcs qdevice start net}
  - goal: vote
    when: "!('corosync-qdevice' in machines.node1.packages)"
    nudge: &package {ko: 노드에도 꾸러미 하나가 더 필요합니다., en: The nodes need a package too.}
    diagnosis: &client {ko: corosync-qdevice가 노드마다 qnetd에게 묻습니다., en: 'On each node, corosync-qdevice asks qnetd.'}
    command: {machine: node1, type: dnf -y --enablerepo=highavailability install corosync-qdevice}
  - goal: vote
    when: "!('corosync-qdevice' in machines.node2.packages)"
    nudge: *package
    diagnosis: *client
    command: {machine: node2, type: dnf -y --enablerepo=highavailability install corosync-qdevice}
  - goal: vote
    when: machines.node1.cluster.expectedVotes == 3 && machines.node1.cluster.votes != 3
    nudge: {ko: pcs quorum device status의 State를 봅니다., en: Look at State in pcs quorum device status.}
    diagnosis: {ko: 노드가 qnetd에 닿지 못합니다. 장치를 빼고 다시 넣습니다., en: The nodes don't reach qnetd. Remove the device and add it again.}
    command: {machine: node1, type: pcs quorum device remove; pcs host auth -u hacluster -p centos qdevice.example.com && pcs quorum device add model net host=qdevice.example.com algorithm=ffsplit}
  - goal: vote
    when: machines.node1.cluster.expectedVotes != 3
    nudge: {ko: pcs quorum config에 Device가 있습니까?, en: Does pcs quorum config show a device?}
    diagnosis: {ko: node1이 qdevice의 pcsd에 로그인한 다음 pcs quorum device add로 넣습니다., en: 'node1 logs in to the pcsd of qdevice; then pcs quorum device add adds it.'}
    command: {machine: node1, type: pcs host auth -u hacluster -p centos qdevice.example.com && pcs quorum device add model net host=qdevice.example.com algorithm=ffsplit}
  - goal: vote
    when: "!machines.node1.units['corosync-qdevice'].enabled"
    nudge: *boot
    diagnosis: &unit {ko: 노드의 corosync-qdevice를 켤 때 시작되게 합니다., en: Have corosync-qdevice start when the node boots.}
    command: {machine: node1, type: systemctl enable corosync-qdevice}
  - goal: vote
    nudge: *boot
    diagnosis: *unit
    command: {machine: node2, type: systemctl enable corosync-qdevice}

exam:
  - id: cut
    title: {ko: 두 노드 사이가 끊깁니다., en: The link between the two nodes is cut.}
    do: [{fault: {kind: link, network: internal, from: node1, to: node2, cut: true}}]
    expect:
      - within: 40
        holds: machines.node1.cluster.quorate != machines.node2.cluster.quorate
        text: {ko: 한쪽만 정족수를 가집니다., en: Only one side has quorum.}
      - within: 40
        holds: "['node1', 'node2'].exists(n, machines[n].cluster.quorate && '192.168.90.200' in machines[n].addresses.eth1)"
        text: {ko: 주소는 그쪽에 있습니다., en: The address is on that side.}
    always:
      text: {ko: 주소가 두 노드에 함께 있는 일이 없습니다., en: The address is never on both nodes.}
      holds: "!['node1', 'node2'].all(n, '192.168.90.200' in machines[n].addresses.eth1)"
  - id: node1-off
    title: {ko: node1의 전원이 뽑힙니다., en: The plug of node1 is pulled.}
    do: [{powerOff: node1}]
    expect:
      - within: 40
        holds: "machines.node2.cluster.quorate && '192.168.90.200' in machines.node2.addresses.eth1"
        text: {ko: node2가 혼자 주소를 지킵니다., en: node2 keeps the address alone.}
  - id: device-reboots
    title: {ko: 'qdevice가 다시 켜진 다음, node1의 전원이 뽑힙니다.', en: 'qdevice is booted again, and then the plug of node1 is pulled.'}
    do: [{reboot: qdevice}, {wait: 90}, {powerOff: node1}]
    expect:
      - within: 40
        holds: "machines.node2.cluster.quorate && '192.168.90.200' in machines.node2.addresses.eth1"
        text: {ko: node2가 혼자 주소를 지킵니다., en: node2 keeps the address alone.}

symptoms:
  - {at: start, machine: node1, run: pcs quorum status, shows: 'Flags: +2Node Quorate'}
  - {at: end, machine: node1, run: pcs quorum status, shows: 'Total votes: +3'}
  - {at: end, machine: qdevice, run: pcs qdevice status net, shows: 'Connected clients:\s+2'}
