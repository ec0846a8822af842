# Three nodes can spare one at a time, and only if the other two are fit to take over.
id: rolling-maintenance
title:
  ko: 쿼럼과 서비스를 지키는 롤링 유지보수
  en: Rolling maintenance
duration: 25
difficulty: intermediate
world: after-practice-trio
machines: [node1, node2, node3]

# This cluster is started by hand after a boot.
tolerated: [manual-start]

goals:
  - id: ready
    latched: true
    text:
      ko: 세 노드 모두 web을 넘겨받을 수 있는 상태로 만들었습니다.
      en: All three nodes have been made fit to take over web.
    checks:
      - each: &nodes [node1, node2, node3]
        mayRun: {resource: web, on: $node}

  - id: predict
    level: extended
    weight: 0
    text:
      ko: "예측: node3이 재부팅되었지만 아직 합류하지 않았습니다. 이때 node2를 재부팅하면 node1에 있던 web은 어디에서 실행됩니까? (none: 어디에도 없음)"
      en: "Predict: node3 has rebooted, but hasn't rejoined yet. If you reboot node2 now, where does web run, which was on node1?"
    choices: [node1, node3, none]
    checks:
      - answer: "'none'"
        otherwise: {ko: node1에는 세 표 중 몇 표가 남습니까?, en: How many of the three votes does node1 have left?}

  - id: node3
    text:
      ko: node3 노드가 새 커널로 실행되고 클러스터에 복귀했습니다.
      en: node3 runs the new kernel, and is back in service.
    settling: '!idle'
    checks:
      - holds: file('node3', '/proc/version').contains('5.14.0-299')
        otherwise: {ko: node3 노드의 커널이 5.14.0-299가 아닙니다., en: node3 is not running kernel 5.14.0-299.}
      - holds: "'node3' in machines.node3.cluster.online"
        otherwise: {ko: node3 노드가 온라인이 아닙니다., en: node3 is not online.}
      - takesOver: {resource: web, on: node3}

  - id: node2
    text:
      ko: node2 노드가 새 커널로 실행되고 클러스터에 복귀했습니다.
      en: node2 runs the new kernel, and is back in service.
    settling: '!idle'
    checks:
      - holds: file('node2', '/proc/version').contains('5.14.0-299')
        otherwise: {ko: node2 노드의 커널이 5.14.0-299가 아닙니다., en: node2 is not running kernel 5.14.0-299.}
      - holds: "'node2' in machines.node2.cluster.online"
        otherwise: {ko: node2 노드가 온라인이 아닙니다., en: node2 is not online.}
      - takesOver: {resource: web, on: node2}

  - id: node1
    text:
      ko: node1 노드가 새 커널로 실행되고 클러스터에 복귀했습니다.
      en: node1 runs the new kernel, and is back in service.
    settling: '!idle'
    checks:
      - holds: file('node1', '/proc/version').contains('5.14.0-299')
        otherwise: {ko: node1 노드의 커널이 5.14.0-299가 아닙니다., en: node1 is not running kernel 5.14.0-299.}
      - holds: "'node1' in machines.node1.cluster.online"
        otherwise: {ko: node1 노드가 온라인이 아닙니다., en: node1 is not online.}
      - takesOver: {resource: web, on: node1}

  - id: quorum
    guard: true
    text:
      ko: 적어도 두 노드가 항상 쿼럼을 유지합니다.
      en: At least two nodes have quorum at all times.
    checks:
      - always: machines.exists(n, machines[n].cluster.quorate && size(machines[n].cluster.members) >= 2)
        otherwise: {ko: 두 노드가 동시에 클러스터에서 빠졌습니다., en: Two nodes were out of the cluster at once.}

  - id: service
    guard: true
    text:
      ko: 웹 사이트는 다른 노드로 옮겨지는 동안에만 중단됩니다.
      en: The website is down only while it moves.
    checks:
      - always: "!idle || ['node1', 'node2', 'node3'].exists(n, '192.168.90.200' in machines[n].addresses.eth1 && '*:80' in machines[n].listening)"
        otherwise: {ko: 웹 사이트가 중단되었는데 클러스터가 다른 노드에서 시작하지 않았습니다., en: 'The website was down, and the cluster was not starting it elsewhere.'}

hints:
  - goal: ready
    when: machines.exists(n, cib(n, "//rsc_location[starts-with(@id, 'cli-')]"))
    nudge: {ko: pcs constraint를 확인합니다., en: Check pcs constraint.}
    diagnosis: {ko: pcs resource ban이 만든 제약 조건은 지울 때까지 남습니다., en: The constraint that pcs resource ban creates stays until you clear it.}
    command: {machine: runs(vip), type: pcs resource clear web}
  - goal: ready
    each: *nodes
    when: &out machines.$node.running && !machines.$node.cluster.running
    nudge: &offline {ko: $node에서 pcs status를 실행해 봅니다., en: Run pcs status on $node.}
    diagnosis: &start
      ko: 이 클러스터는 부팅할 때 시작되지 않습니다. 다음 노드로 넘어가기 전에 $node에서 직접 시작합니다.
      en: This cluster does not start at boot. Start it on $node before you go on to the next node.
    command: &start-it {machine: $node, type: pcs cluster start --wait=120}
  - goal: ready
    each: *nodes
    when: &standby "'$node' in machines.$node.cluster.standby"
    nudge: &look {ko: pcs status에서 $node의 상태를 확인합니다., en: Check the state of $node in pcs status.}
    diagnosis: &end-standby {ko: 스탠바이는 재부팅해도 유지됩니다. 직접 해제해야 합니다., en: Standby survives a reboot. You have to end it yourself.}
    command: &unstandby {machine: $node, type: pcs node unstandby --wait}
  - goal: predict
    nudge: {ko: Corosync가 실행되지 않는 노드에도 표가 있습니까?, en: Does a node vote while Corosync is not running on it?}
    diagnosis: {ko: node1은 세 표 중 한 표만 남아 쿼럼을 잃고 web을 중지합니다., en: 'With one vote of three, node1 loses quorum and stops web.'}
    command: {machine: node1, type: lab answer predict none}
  - {goal: node3, each: *nodes, when: *out, nudge: *offline, diagnosis: *start, command: *start-it}
  - {goal: node3, each: *nodes, when: *standby, nudge: *look, diagnosis: *end-standby, command: *unstandby}
  - {goal: node3, when: "!file('node3', '/proc/version').contains('5.14.0-299') && size(machines.node3.cluster.members) == 3", nudge: &uname {ko: 각 노드에서 uname -r을 확인합니다., en: Check uname -r on each node.}, diagnosis: &update {ko: 새 커널을 설치하고 노드를 비운 다음 재부팅합니다., en: 'Install the new kernel, empty the node, and reboot it.'}, command: {machine: node3, type: dnf -y update kernel && pcs node standby --wait && reboot}}
  - {goal: node2, each: *nodes, when: *out, nudge: *offline, diagnosis: *start, command: *start-it}
  - {goal: node2, each: *nodes, when: *standby, nudge: *look, diagnosis: *end-standby, command: *unstandby}
  - {goal: node2, when: "!file('node2', '/proc/version').contains('5.14.0-299') && size(machines.node2.cluster.members) == 3", nudge: *uname, diagnosis: *update, command: {machine: node2, type: dnf -y update kernel && pcs node standby --wait && reboot}}
  - {goal: node1, each: *nodes, when: *out, nudge: *offline, diagnosis: *start, command: *start-it}
  - {goal: node1, each: *nodes, when: *standby, nudge: *look, diagnosis: *end-standby, command: *unstandby}
  - {goal: node1, when: "!file('node1', '/proc/version').contains('5.14.0-299') && size(machines.node1.cluster.members) == 3", nudge: *uname, diagnosis: *update, command: {machine: node1, type: dnf -y update kernel && pcs node standby --wait && reboot}}

  - goal: quorum
    each: *nodes
    when: &in machines.$node.cluster.running
    nudge: &rejoined {ko: 앞 노드가 합류하기 전에 다음 노드를 재부팅했습니까?, en: Did you reboot a node before the previous one had rejoined?}
    diagnosis: &go-back
      ko: 이 목표는 한 번 어기면 고칠 수 없으므로, 어기기 전으로 되돌려야 합니다.
      en: Once this goal is broken, only going back to before that moment restores it.
    command: &status {machine: $node, type: pcs status}
  - {goal: quorum, nudge: *rejoined, diagnosis: *go-back, command: &uptime {machine: node2, type: uptime}}
  - goal: service
    each: *nodes
    when: *in
    nudge: &emptied {ko: 노드를 비울 때 web을 넘겨받을 노드가 있었습니까?, en: Was there a node to take web over when you emptied its node?}
    diagnosis: *go-back
    command: *status
  - {goal: service, nudge: *emptied, diagnosis: *go-back, command: *uptime}
  - goal: [power, weaknesses]
    each: [node1, node2, node3]
    when: machines.$node.units['httpd'].enabled
    nudge: {ko: $node에서 systemctl is-enabled httpd 출력을 확인합니다., en: Check systemctl is-enabled httpd on $node.}
    diagnosis:
      ko: 부팅할 때 systemd가 클러스터와 상관없이 이 서비스를 시작합니다.
      en: At boot, systemd starts this service whatever the cluster has decided.
    command: {machine: $node, type: systemctl disable httpd}
  - goal: [power, weaknesses]
    when: same(option('stonith-enabled'), 'false') && size(resources('stonith')) > 0
    nudge: {ko: pcs property 출력을 확인합니다., en: Check pcs property.}
    diagnosis:
      ko: stonith-enabled가 false이면 클러스터는 응답 없는 노드를 펜싱하지 않고 죽었다고 가정합니다.
      en: While stonith-enabled is false, the cluster takes a silent node for dead without fencing it.
    command: {machine: node1, type: pcs property set stonith-enabled=true}
  - goal: power
    nudge: {ko: 유지보수를 위해 바꾼 것을 모두 되돌렸습니까?, en: Have you undone everything that you changed for the maintenance?}
    diagnosis:
      ko: 스탠바이나 유지보수 모드, 금지가 남아 있으면 페일오버가 막힙니다.
      en: A leftover standby, maintenance mode or ban blocks a failover.
    command: {machine: node1, type: pcs status --full}

promises:
  - id: power
    weight: 2
    served: 192.168.90.200
    fencedBy: stonith
    under: [power-off]
    within: 60

symptoms:
  - {at: start, machine: node1, run: pcs status, shows: 'node3: standby[\s\S]*website.*Started node1'}
  - {at: start, machine: node1, run: uname -r, shows: 5\.14\.0-239}
