# Fencing was set up well, and then a password was changed.
id: broken-fence
exercise: quorum5
title:
  ko: 고장 난 펜스 장치
  en: A broken fence device
duration: 15
difficulty: intermediate
world: ready
machines: [node1, node2, node3]

goals:
  - id: device
    text:
      ko: 클러스터가 모든 노드를 펜싱할 수 있습니다.
      en: The cluster can fence every node.
    checks:
      - fenceable: all

  - id: fenced
    text:
      ko: node3이 펜싱되어 다시 멤버가 되었습니다.
      en: node3 was fenced and is a member again.
    settling: '!idle || machines.node3.booting || (machines.node3.running && size(machines.node1.cluster.online) < 3)'
    checks:
      # First, because the cluster is never idle while its fencing fails.
      - fenceable: node3
      - each: [node1, node2, node3]
        holds: "'$node.example.com' in machines.node1.cluster.online"
        otherwise:
          ko: $node 노드가 온라인이 아닙니다.
          en: $node isn't online.

  - id: service
    text:
      ko: web이 다시 실행되고, 어느 노드든 안전하게 넘겨받을 수 있습니다.
      en: web is running again, and any node can take it over safely.
    settling: '!idle'
    checks:
      - fenceable: node3
      - running: web
      - each: [node1, node2, node3]
        takesOver: {resource: web, on: $node}

# The diagnosis covers the other mistakes. It can't know the password, or what a deleted device looked like.
hints:
  - goal: device
    when: size(resources('stonith')) == 0
    nudge: {ko: pcs stonith를 봅니다., en: Look at pcs stonith.}
    diagnosis:
      ko: 펜스 장치가 없으므로, 호스트의 새 암호로 다시 만듭니다.
      en: There is no fence device, so create one with the host's new password.
    command:
      machine: node1
      type: >-
        pcs stonith create kvm fence_virsh ip=192.168.122.1 username=root password=lighthouse
        'pcmk_host_map=node1.example.com:node1;node2.example.com:node2;node3.example.com:node3'
  - goal: device
    when: >-
      size(resources('fence_virsh')) > 0 && size(resources('fence_virsh password=lighthouse')) == 0
      && !has(resource('fence_virsh').parameters.password_script)
    nudge: {ko: fence_virsh를 직접 실행하면 무엇을 출력합니까?, en: What does fence_virsh print when you run it manually?}
    diagnosis: {ko: '펜스 장치가 로그인하지 못합니다. 호스트의 root 암호는 이제 lighthouse입니다.', en: "The fence device can't log in. The host's root password is lighthouse now."}
    command: {machine: node1, type: pcs stonith update resource(fence_virsh) password=lighthouse}
  - goal: fenced
    when: size(resources('fence_virsh password=lighthouse')) > 0 && !machines.node3.running && !machines.node3.booting
    nudge: {ko: node3의 전원이 켜져 있습니까?, en: Is node3 powered on?}
    diagnosis:
      ko: 수동으로 확인(confirm)한 노드는 클러스터가 다시 켜지 않습니다. 이제 펜스 장치로 켤 수 있습니다.
      en: The cluster does not restart a node whose fencing was confirmed manually. Fencing it now powers it on.
    command: {machine: node1, type: pcs stonith fence node3.example.com}

  - goal: [device, again]
    when: same(option('stonith-enabled'), 'false') && size(resources('stonith')) > 0
    nudge: {ko: pcs property 출력을 확인합니다., en: Check pcs property.}
    diagnosis:
      ko: stonith-enabled가 false이면 클러스터는 응답 없는 노드를 펜싱하지 않고 죽었다고 가정합니다.
      en: While stonith-enabled is false, the cluster takes a silent node for dead without fencing it.
    command: {machine: node1, type: pcs property set stonith-enabled=true}
  - goal: service
    when: size(machines.node1.cluster.standby) > 0
    nudge: {ko: pcs status에서 노드의 상태를 확인합니다., en: Check the nodes in pcs status.}
    diagnosis: {ko: 스탠바이 상태인 노드는 web을 넘겨받지 못합니다., en: A node in standby can't take web over.}
    command: {machine: node1, type: pcs node unstandby --all}
  - goal: service
    nudge: {ko: web의 복구는 무엇을 기다립니까?, en: What does the recovery of web wait for?}
    diagnosis:
      ko: 펜싱이 성공해야 복구가 시작되며, 금지나 실패 기록이 있는 노드는 넘겨받지 못합니다.
      en: Recovery begins only after fencing, and never on a node with a ban or a recorded failure.
    command: {machine: node1, type: pcs status --full}
  - goal: [again, reboot]
    when: parameter('fence_virsh', 'password_script').matches('^/(run|dev/shm)/')
    nudge: {ko: pcs stonith config 출력을 확인합니다., en: Check pcs stonith config.}
    diagnosis: {ko: 암호 스크립트가 메모리에 있어 재부팅하면 사라집니다., en: "The password script is in memory, so a reboot loses it."}
    command: {machine: node1, type: pcs stonith update resource(fence_virsh) password_script= password=lighthouse}
  - goal: [again, reboot]
    nudge: {ko: 어느 노드든 재부팅한 뒤에도 펜싱할 수 있습니까?, en: Can any node still fence after a reboot?}
    diagnosis:
      ko: 장치가 세 노드를 모두 맡아야 하고, 장치가 쓰는 파일이 모든 노드에 남아 있어야 합니다.
      en: The device must cover all three nodes, and any file that it uses must last on each.
    command: {machine: node1, type: pcs stonith config}

promises:
  - id: again
    weight: 2
    served: web
    oneHolder: web
    fencedBy: stonith
    under: [split, freeze]
    within: 60
  - id: reboot
    keepsGoals: [device]
    under: [restart]

symptoms:
  - {at: start, machine: node1, run: crm_mon -1, shows: 'node3.example.com: UNCLEAN \(offline\)'}
  - {at: start, machine: node1, run: fence_virsh --ip=192.168.122.1 --username=root --password=centos --action=list, shows: 'Unable to connect/login'}
  - {at: end, machine: node1, run: pcs stonith history, shows: 'reboot of node3.example.com successful'}
