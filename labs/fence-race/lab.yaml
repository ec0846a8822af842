# Two nodes that lose each other: both have quorum, and only one may live.
id: fence-race
format: 2
exercise: quorum1
title:
  ko: 두 노드와 펜싱 경쟁
  en: Two nodes and their fence race
world: ready
machines: [node1, node2]

goals:
  - id: devices
    level: required
    text:
      ko: node1과 node2를 각각 펜싱할 수 있는 장치가 실행됩니다.
      en: Devices that can fence node1 and node2 run.
    settling: '!idle'
    checks:
      - probe: {machine: node1, run: stonith_admin --list node1.example.com, shows: '^[1-9]\d* fence devices? found'}
        otherwise:
          ko: node1을 펜싱할 수 있는 장치가 없습니다.
          en: No device can fence node1.
      - probe: {machine: node1, run: stonith_admin --list node2.example.com, shows: '^[1-9]\d* fence devices? found'}
        otherwise:
          ko: node2를 펜싱할 수 있는 장치가 없습니다.
          en: No device can fence node2.
      - probe: {machine: node1, run: '! pcs stonith | grep -v Started'}
        otherwise:
          ko: 펜스 장치가 실행되지 않습니다. pcs stonith와 실패 내용을 봅니다.
          en: A fence device doesn't run. Look at pcs stonith and at what failed.

  - id: enabled
    level: required
    text:
      ko: 클러스터가 펜싱을 사용합니다.
      en: The cluster uses fencing.
    checks:
      - holds: "!cib('node1', \"//nvpair[@name='stonith-enabled' and @value='false']\")"
        otherwise:
          ko: stonith-enabled가 false입니다.
          en: stonith-enabled is false.

  - id: head-start
    level: required
    text:
      ko: 서로를 잃으면 node1이 먼저 쏩니다. node1을 쏘는 쪽이 5초를 기다립니다.
      en: 'When they lose each other node1 shoots first: whoever shoots at node1 waits 5 seconds.'
    checks:
      - holds: cib('node1', "/cib/configuration/resources[count(.//nvpair[@name='pcmk_delay_base']) = 1]")
        otherwise:
          ko: 지연(pcmk_delay_base)이 있는 장치가 정확히 하나여야 합니다. 둘 다 기다리면 경쟁이 늦게 시작될 뿐입니다.
          en: Exactly one device must have a delay (pcmk_delay_base). If both wait, the race only begins later.
      - holds: cib('node1', "//primitive[.//nvpair[@name='pcmk_delay_base' and (@value='5s' or @value='5')] and .//nvpair[@name='pcmk_host_map' and contains(@value, 'node1.example.com')]]")
        otherwise:
          ko: 5초의 지연은 node1을 펜싱하는 장치에 있어야 합니다.
          en: The delay of 5 seconds belongs to the device that fences node1.

hints:
  - goal: devices
    when: "!cib('node1', \"//primitive[@class='stonith']//nvpair[contains(@value, 'node1.example.com')]\")"
    nudge: {ko: node1은 누가 끕니까?, en: Who could switch node1 off?}
    diagnosis: {ko: '호스트의 virsh가 가상 머신의 전원을 끕니다. pcmk_host_map은 노드의 이름을 가상 머신의 이름과 잇습니다.', en: "The host's virsh switches virtual machines off. pcmk_host_map leads from the node's name to the machine's."}
    command: {machine: node1, type: pcs stonith create kill-node1 fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map=node1.example.com:node1 pcmk_delay_base=5s}
  - goal: devices
    when: "!cib('node1', \"//primitive[@class='stonith']//nvpair[contains(@value, 'node2.example.com')]\")"
    nudge: {ko: node2는 누가 끕니까?, en: Who could switch node2 off?}
    diagnosis: {ko: node1과 같은 장치를 지연 없이 만듭니다., en: 'The same kind of device as for node1, without the delay.'}
    command: {machine: node1, type: pcs stonith create kill-node2 fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map=node2.example.com:node2}
  - goal: devices
    nudge: {ko: fence_virsh를 손으로 실행하면 무엇이라고 합니까?, en: What does fence_virsh say when you run it by hand?}
    diagnosis: {ko: '로그인이 안 되면 장치가 시작하지 못합니다. 암호를 고치고 실패 기록을 지웁니다.', en: "A device that can't log in doesn't start. Correct the password and clean the failures up."}
    command: {machine: node1, type: pcs stonith update kill-node1 password=centos; pcs stonith update kill-node2 password=centos; pcs stonith cleanup}
  - goal: enabled
    nudge: {ko: pcs property를 봅니다., en: Look at pcs property.}
    diagnosis: {ko: 장치가 있어도 stonith-enabled가 false이면 아무도 펜싱하지 않습니다., en: 'With stonith-enabled=false nobody is fenced, whatever devices there are.'}
    command: {machine: node1, type: pcs property set stonith-enabled=true}
  - goal: head-start
    when: cib('node1', "//primitive[@id='kill-node1']")
    nudge: {ko: '둘이 동시에 쏘면 누가 남습니까?', en: 'If both shoot at once, who is left?'}
    diagnosis: {ko: 'node1을 쏘는 장치만 기다리게 합니다. 빈 값은 옵션을 지웁니다.', en: 'Only the device that shoots at node1 must wait. An empty value takes an option out.'}
    command: {machine: node1, type: pcs stonith update kill-node2 pcmk_delay_base=; pcs stonith update kill-node1 pcmk_delay_base=5s}
  - goal: head-start
    nudge: {ko: node1은 누가 끕니까?, en: Who could switch node1 off?}
    diagnosis: {ko: 그 장치에 5초의 지연을 줍니다., en: That device gets the delay of 5 seconds.}
    command: {machine: node1, type: pcs stonith create kill-node1 fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map=node1.example.com:node1 pcmk_delay_base=5s}

exam:
  - id: race
    title: {ko: 두 노드가 서로를 잃습니다., en: The nodes lose each other.}
    do: [{fault: {kind: link, network: internal, from: node1, to: node2, cut: true}}]
    expect:
      - within: 30
        holds: machines.node1.cluster.offline == ['node2.example.com']
        text: {ko: node2가 멤버에서 빠집니다., en: node2 is no longer a member.}
      - within: 40
        holds: machines.node1.cluster.resources.web.running == ['node1.example.com']
        text: {ko: 서비스는 node1에서 실행됩니다., en: The service runs on node1.}
    always:
      holds: machines.node1.running
      text: {ko: node1은 꺼지지 않습니다., en: node1 is never switched off.}
  - id: back
    title: {ko: 링크가 돌아옵니다., en: The link comes back.}
    do:
      - fault: {kind: link, network: internal, from: node1, to: node2, cut: true}
      - wait: 60
      - fault: {kind: heal}
    expect:
      - within: 180
        holds: machines.node1.cluster.online == ['node1.example.com', 'node2.example.com'] && machines.node1.cluster.quorate
        text: {ko: node2가 다시 시작하여 클러스터에 들어옵니다., en: node2 has booted and is a member again.}

symptoms:
  - {at: start, machine: node1, run: pcs stonith, shows: 'NO stonith devices configured'}
  - {at: start, machine: node1, run: corosync-quorumtool, shows: '2Node'}
  - {at: end, machine: node1, run: pcs stonith, shows: 'kill-node1.*Started'}
