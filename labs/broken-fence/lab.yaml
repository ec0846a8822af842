# Fencing was set up well, and then a password was changed.
id: broken-fence
format: 2
exercise: quorum5
title:
  ko: 고장 난 펜스 장치
  en: A broken fence device
world: ready
machines: [node1, node2, node3]

goals:
  - id: device
    level: required
    text:
      ko: 펜스 장치 kvm이 호스트에 로그인할 수 있습니다.
      en: The fence device kvm can log in to its host.
    checks:
      - holds: cib('node1', "//primitive[@class='stonith']//nvpair[(@name='password' or @name='passwd') and @value='lighthouse']")
        otherwise:
          ko: 호스트의 새 암호를 장치가 모릅니다.
          en: The device doesn't know the host's new password.
      - holds: "!cib('node1', \"//nvpair[@name='stonith-enabled' and @value='false']\")"
        otherwise:
          ko: stonith-enabled가 false입니다.
          en: stonith-enabled is false.

  - id: fenced
    level: required
    text:
      ko: node3이 펜싱되어 다시 멤버가 되었습니다.
      en: node3 was fenced and is a member again.
    # Without the password the cluster goes on trying for ever.
    settling: >-
      cib('node1', "//nvpair[@value='lighthouse']")
      && (!idle || machines.node3.booting || (machines.node3.running && size(machines.node1.cluster.online) < 3))
    checks:
      - holds: machines.node1.cluster.online == ['node1.example.com', 'node2.example.com', 'node3.example.com']
        otherwise:
          ko: node3이 온라인이 아닙니다.
          en: node3 isn't online.

  - id: service
    level: required
    text:
      ko: web이 실행되고, 막힌 노드가 없습니다.
      en: web runs, and no node is UNCLEAN.
    settling: cib('node1', "//nvpair[@value='lighthouse']") && !idle
    checks:
      - probe: {machine: node1, run: '! crm_mon -1 | grep UNCLEAN'}
        otherwise:
          ko: 클러스터는 UNCLEAN인 노드가 정말 멈췄는지 모릅니다. 그 노드의 리소스는 움직이지 않습니다.
          en: 'The cluster doesn''t know whether an UNCLEAN node has stopped. What ran there stays there.'
      - holds: size(machines.node1.cluster.resources.web.running) == 1
        otherwise:
          ko: web이 실행되지 않습니다.
          en: web doesn't run.

hints:
  - goal: device
    when: "!cib('node1', \"//nvpair[@name='stonith-enabled' and @value='false']\")"
    nudge: &hand {ko: fence_virsh를 손으로 실행하면 무엇이라고 합니까?, en: What does fence_virsh say when you run it by hand?}
    diagnosis: &login {ko: '로그인이 되지 않습니다. 호스트의 root 암호는 이제 lighthouse입니다.', en: "It can't log in. The host's root password is lighthouse now."}
    command: &password {machine: node1, type: pcs stonith update kvm password=lighthouse}
  - goal: device
    nudge: {ko: pcs property를 봅니다., en: Look at pcs property.}
    diagnosis: {ko: 펜싱을 끄면 장치가 고장 난 것을 아무도 모르게 됩니다., en: With fencing off nobody notices that the device is broken.}
    command: {machine: node1, type: pcs property set stonith-enabled=true; pcs stonith update kvm password=lighthouse}
  - goal: fenced
    when: "!cib('node1', \"//primitive[@class='stonith']//nvpair[@value='lighthouse']\")"
    nudge: *hand
    diagnosis: *login
    command: *password
  - goal: fenced
    nudge: {ko: node3의 전원이 켜져 있습니까?, en: Is node3 switched on?}
    diagnosis: {ko: '손으로 확인한 노드는 아무도 켜지 않습니다. 이제 장치가 켤 수 있습니다.', en: 'Nobody switches a node on that was confirmed by hand. The device can do it now.'}
    command: {machine: node1, type: pcs stonith fence node3.example.com}
  - goal: service
    when: "!cib('node1', \"//primitive[@class='stonith']//nvpair[@value='lighthouse']\")"
    nudge: *hand
    diagnosis: *login
    command: *password
  - goal: service
    nudge: {ko: pcs status를 봅니다., en: Look at pcs status.}
    diagnosis: {ko: 펜싱이 성공해야 리소스가 움직입니다., en: Resources move once fencing has succeeded.}
    command: {machine: node1, type: pcs stonith fence node3.example.com}

exam:
  - id: again
    title: {ko: node2가 고립됩니다., en: node2 is cut off.}
    do: [{fault: {kind: split, network: internal, island: [node2]}}]
    expect:
      - within: 60
        holds: machines.node1.cluster.offline == ['node2.example.com'] && machines.node1.cluster.quorate
        text: {ko: node2는 멤버에서 빠집니다., en: node2 is no longer a member.}
      - within: 60
        holds: size(machines.node1.cluster.resources.web.running) == 1
        text: {ko: 서비스는 계속됩니다., en: The service goes on.}
  - id: dead
    title: {ko: node3의 커널이 멈춥니다., en: node3's kernel stands still.}
    do: [{fault: {kind: power, machine: node3, action: freeze}}]
    expect:
      - within: 180
        holds: size(machines.node1.cluster.online) == 3
        text: {ko: 'node3은 펜싱되고, 다시 시작하여 멤버가 됩니다.', en: 'node3 is fenced, boots, and is a member again.'}

symptoms:
  - {at: start, machine: node1, run: crm_mon -1, shows: 'node3.example.com: UNCLEAN \(offline\)'}
  - {at: start, machine: node1, run: fence_virsh --ip=192.168.122.1 --username=root --password=centos --action=list, shows: 'Unable to connect/login'}
  - {at: end, machine: node1, run: pcs stonith history, shows: 'reboot of node3.example.com successful'}
