# A systemd unit only tells whether a process exists. An agent of one's own can ask the service, and must get every bad state right.
id: own-agent
title:
  ko: 내 애플리케이션의 에이전트
  en: An agent for your own application
duration: 50
difficulty: advanced
world: after-stock
machines: [node1, node2, host]

files:
  - {from: files/stock, machine: node1, to: /usr/lib/ocf/resource.d/local/stock, mode: '755'}
  - {from: files/meta-data.xml, machine: node1, to: /usr/share/stockd/meta-data.xml}
  - {from: files/meta-data.xml, machine: node2, to: /usr/share/stockd/meta-data.xml}
  - {from: files/try-agent, machine: node1, to: /opt/try-agent/try-agent, mode: '755'}

goals:
  - id: unit
    level: extended
    latched: true
    text:
      ko: 클러스터가 stockd를 systemd 유닛으로 실행해 보았습니다.
      en: The cluster has run stockd as a systemd unit.
    settling: '!idle'
    checks:
      - holds: resources('systemd:stockd').exists(r, size(r.machines) > 0)
        otherwise: {ko: 실행 중인 systemd:stockd 리소스가 없습니다., en: No resource systemd:stockd is running.}

  - id: predict
    level: extended
    weight: 0
    text:
      ko: "예측: stockd가 멈춰 응답하지 않습니다. 1분 뒤 pcs status는 이 리소스를 어떻게 표시합니까?"
      en: "Predict: stockd hangs and answers nobody. What does pcs status say about it a minute later?"
    choices: [Started, FAILED, Stopped]
    checks:
      - answer: "'Started'"
        otherwise: {ko: 모니터는 systemd에 묻습니다. systemd는 무엇을 봅니까?, en: The monitor asks systemd. What does systemd look at?}

  - id: tester
    latent: true
    text:
      ko: node1의 에이전트가 ocf-tester를 통과합니다.
      en: The agent on node1 passes ocf-tester.
    checks:
      - holds: file('node1', '/usr/lib/ocf/resource.d/local/stock').matches('stockd[^/.]')
        otherwise: {ko: 에이전트가 아직 stockd를 실행하지 않습니다., en: The agent doesn't run stockd yet.}
      - after:
          # The cluster must not react to what is done to stockd by hand.
          - &hands-off {run: {machine: node1, command: 'crm_attribute -n maintenance-mode -v true; sleep 25; pkill -KILL -x stockd; sleep 1; rm -f /run/stockd.pid'}}
        probe: {machine: node1, run: ocf-tester -n stock /usr/lib/ocf/resource.d/local/stock, limit: 300}
        otherwise: {ko: ocf-tester가 실패를 보고합니다., en: ocf-tester reports a failure.}

  - id: resource
    text:
      ko: 클러스터가 내 에이전트로 stockd를 실행하고 10초마다 모니터링합니다. 두 노드 모두 192.168.90.200:8080에서 서비스할 수 있습니다.
      en: The cluster runs stockd with your agent, and monitors it every 10 seconds. Either node can serve it at 192.168.90.200:8080.
    settling: '!idle'
    checks:
      - holds: size(resources('systemd:stockd')) == 0
        otherwise: {ko: systemd:stockd 리소스가 남아 있습니다., en: The resource systemd:stockd is still there.}
      - holds: size(resources('ocf:local:stock')) > 0
        otherwise: {ko: ocf:local:stock 리소스가 없습니다., en: There is no resource of ocf:local:stock.}
      - holds: file('node1', '/usr/lib/ocf/resource.d/local/stock') == file('node2', '/usr/lib/ocf/resource.d/local/stock')
        otherwise: {ko: node2의 에이전트가 없거나 node1의 것과 다릅니다., en: "node2's agent is missing, or differs from node1's."}
      - holds: operations('ocf:local:stock').exists(o, o.name == 'monitor' && seconds(o.interval) > 0 && seconds(o.interval) <= 10)
        otherwise: {ko: 주기가 10초 이하인 모니터가 없습니다., en: No monitor has an interval of 10 seconds or less.}
      - holds: follows('ocf:local:stock', 'vip') || follows('vip', 'ocf:local:stock')
        otherwise: {ko: stockd가 vip와 같은 노드에서 실행된다는 보장이 없습니다., en: Nothing keeps stockd on the node of vip.}
      - running: ocf:local:stock
      - servedAt: {address: 'http://192.168.90.200:8080/health', from: host, shows: OK}
      - takesOver: {resource: 'ocf:local:stock', on: all}

  - id: checker
    guard: true
    text: {ko: try-agent를 수정하지 않았습니다., en: try-agent is unchanged.}
    # The second is the script of 1.3.0, which work that began then still has.
    succeeds: node1# sha256sum /opt/try-agent/try-agent | grep -e f605d4c5ea702a5c -e fd2eda82b21a4b93

hints:
  - goal: unit
    when: size(resources('ocf:local:stock')) > 0
    nudge: {ko: pcs status에서 지금 stockd를 실행하는 리소스를 확인합니다., en: Check in pcs status which resource runs stockd now.}
    diagnosis: {ko: 유닛을 시험하려면 내 에이전트의 리소스를 먼저 삭제합니다. 에이전트 파일은 그대로 남습니다., en: "To try the unit, delete your agent's resource first. The agent's file stays."}
    command: {machine: node1, type: 'pcs resource delete resource(ocf:local:stock); pcs resource create stock systemd:stockd --group shop --wait'}
  - goal: unit
    nudge: {ko: pcs resource list systemd에서 stockd를 찾아봅니다., en: Look for stockd in pcs resource list systemd.}
    diagnosis: {ko: 유닛이 있는 서비스는 에이전트 없이도 리소스가 될 수 있습니다., en: A service that has a unit can be a resource without an agent.}
    command: {machine: node1, type: pcs resource create stock systemd:stockd op monitor interval=10s --group shop --wait}
  - goal: predict
    nudge: {ko: 멈춘 프로세스도 여전히 존재합니다., en: A process that hangs still exists.}
    diagnosis: {ko: systemd는 프로세스가 있으면 유닛이 active라고 답합니다., en: systemd calls a unit active as long as its process exists.}
    command: {machine: node1, type: lab answer predict Started}
  - goal: tester
    nudge:
      ko: monitor부터 작성하고, start와 stop에서 그것을 이용합니다. try-agent가 처음으로 틀린 호출을 알려 줍니다.
      en: Write monitor first, and let start and stop build on it. try-agent names the first call that is wrong.
    diagnosis:
      ko: monitor는 PID 파일의 프로세스를 확인한 뒤 /health를 요청합니다. start는 응답이 올 때까지, stop은 프로세스가 사라질 때까지 기다립니다.
      en: monitor checks the process in its pid file, and then asks /health. start waits for an answer, and stop until the process is gone.
    command:
      machine: node1
      type: |
        cat > /usr/lib/ocf/resource.d/local/stock <<'EOF'
        #!/bin/bash
        . "${OCF_ROOT:-/usr/lib/ocf}/lib/heartbeat/ocf-shellfuncs"

        port=${OCF_RESKEY_port:-8080}
        data=${OCF_RESKEY_data:-/etc/stockd/stock.csv}
        pidfile=${OCF_RESKEY_pidfile:-/run/stockd.pid}

        # Prints the pid file that a stockd was started with.
        pidfile_of() {
            ps -ww -o args= -p "$1" | grep -oP ' -P \K\S+' || echo /run/stockd.pid
        }

        # Sets $pid. After a crash, the number may belong to another program or instance.
        exists() {
            pid=$(pgrep -F "$pidfile" -x stockd 2> /dev/null) && [ "$(pidfile_of "$pid")" = "$pidfile" ]
        }

        validate() {
            ocf_is_decimal "$port" && (( port >= 1 && port <= 65535 )) || return $OCF_ERR_CONFIGURED
            have_binary stockd && [ -r "$data" ] || return $OCF_ERR_INSTALLED
        }

        monitor() {
            exists || return $OCF_NOT_RUNNING
            curl -fsm 3 "http://127.0.0.1:$port/health" > /dev/null || return $OCF_ERR_GENERIC
        }

        start() {
            validate || return
            exists || stockd --port "$port" --data "$data" -P "$pidfile"
            until monitor; do
                exists || return $OCF_ERR_GENERIC
                sleep 1
            done
        }

        stop() {
            exists || return $OCF_SUCCESS
            kill "$pid"
            for second in 1 2 3 4 5; do exists && sleep 1; done
            exists && kill -KILL "$pid"
            while exists; do sleep 1; done
            return $OCF_SUCCESS
        }

        case $1 in
            start | stop | monitor) $1 ;;
            validate-all) validate ;;
            meta-data) cat /usr/share/stockd/meta-data.xml ;;
            *) exit $OCF_ERR_UNIMPLEMENTED ;;
        esac
        EOF
  - goal: resource
    each: [node1, node2]
    when: '!machines.$node.running'
    nudge: {ko: host에서 virsh list --all을 확인합니다., en: Check virsh list --all on host.}
    diagnosis: {ko: $node 노드가 꺼져 있습니다. 에이전트의 stop이 실패하면 노드가 펜싱됩니다., en: "$node is off. A node is fenced when an agent's stop fails."}
    command: {machine: host, type: virsh start $node; sleep 60}
  - goal: resource
    when: >-
      ['node1', 'node2'].exists(n, !machines[n].cluster.running)
      && file('node1', '/usr/lib/ocf/resource.d/local/stock').matches('stockd[^/.]')
      && file('node1', '/usr/lib/ocf/resource.d/local/stock') == file('node2', '/usr/lib/ocf/resource.d/local/stock')
    nudge: {ko: 두 노드에서 pcs status를 확인합니다., en: Check pcs status on both nodes.}
    diagnosis:
      ko: 클러스터가 실행되지 않는 노드가 있습니다. stop이 실패하면 노드가 펜싱되고, 이 실습에서는 부팅한 뒤 클러스터가 자동으로 시작되지 않습니다.
      en: A node isn't running the cluster. A failed stop gets a node fenced, and here the cluster doesn't start at boot.
    command: {machine: node1, type: pcs cluster start --all --wait=120}
  - goal: resource
    when: size(resources('systemd:stockd')) > 0
    nudge: {ko: pcs status에서 stock의 에이전트를 확인합니다., en: Check in pcs status which agent stock has.}
    diagnosis: {ko: 두 리소스가 같은 프로세스를 관리하면 서로 방해합니다., en: Two resources that manage one process get in each other's way.}
    command: {machine: node1, type: 'pcs resource delete resource(systemd:stockd)'}
  - goal: resource
    when: file('node1', '/usr/lib/ocf/resource.d/local/stock') != file('node2', '/usr/lib/ocf/resource.d/local/stock')
    nudge: {ko: 두 노드의 /usr/lib/ocf/resource.d/local을 비교합니다., en: Compare /usr/lib/ocf/resource.d/local on both nodes.}
    diagnosis: {ko: 클러스터는 설정만 복제하고 에이전트 파일은 복제하지 않습니다., en: "The cluster replicates its configuration, but not an agent's file."}
    command: {machine: node1, type: 'scp -p /usr/lib/ocf/resource.d/local/stock node2:/usr/lib/ocf/resource.d/local/; pcs resource refresh'}
  - goal: resource
    when: size(resources('ocf:local:stock')) == 0
    nudge: {ko: pcs resource describe ocf:local:stock을 읽어 봅니다., en: 'Read pcs resource describe ocf:local:stock.'}
    diagnosis: {ko: 에이전트의 이름은 디렉터리와 파일 이름에서 나옵니다., en: An agent is named after its directory and its file.}
    command: {machine: node1, type: pcs resource create stock ocf:local:stock op monitor interval=10s --group shop}
  - goal: resource
    when: size(resources('ocf:local:stock')) > 0 && !follows('ocf:local:stock', 'vip') && !follows('vip', 'ocf:local:stock')
    nudge: {ko: pcs status에서 shop 그룹의 리소스를 확인합니다., en: Check the members of the group shop in pcs status.}
    diagnosis: {ko: 클라이언트는 vip가 있는 노드에 접속합니다., en: Clients come to the node that has vip.}
    command: {machine: node1, type: 'pcs resource group add shop resource(ocf:local:stock)'}
  - goal: resource
    nudge: {ko: 'pcs resource config에서 모니터를, pcs status에서 실패 기록을 확인합니다.', en: 'Check the monitor in pcs resource config, and the failures in pcs status.'}
    diagnosis: {ko: 모니터가 자주 실행되어야 멈춘 서비스를 빨리 발견합니다. 원인을 고친 뒤에는 실패 기록을 지웁니다., en: 'Only a frequent monitor notices a hang soon. After a repair, clear the failures.'}
    command: {machine: node1, type: 'pcs resource update resource(ocf:local:stock) op monitor interval=10s; pcs resource refresh'}

  - goal: checker
    nudge: {ko: try-agent를 수정했습니까?, en: Have you edited try-agent?}
    diagnosis:
      ko: 고칠 것은 에이전트이므로, 검사 스크립트를 수정하기 전으로 되돌립니다.
      en: The agent is what needs changing, so go back to before that edit.
    command: {machine: node1, type: ls -l /opt/try-agent}
  - goal: [normal, twice, loading]
    nudge: {ko: start와 stop은 언제 성공을 반환해야 합니까?, en: When may start and stop return success?}
    diagnosis:
      ko: start는 /health가 응답할 때, stop은 프로세스가 없을 때이며, 이미 그 상태여도 성공입니다.
      en: start once /health answers, and stop once the process is gone, even if that was already so.
    command: {machine: node1, type: cat /usr/lib/ocf/resource.d/local/stock}
  - goal: [parameters, neighbour, stale-pid, found]
    nudge: {ko: 에이전트는 자기 stockd를 어떻게 알아봅니까?, en: How does the agent recognize its own stockd?}
    diagnosis:
      ko: 파라미터로 받은 pid 파일의 번호가 그 파일로 시작한 stockd인지 확인해야 합니다.
      en: The agent must check that its own pid file names a stockd that was started with that file.
    command: {machine: node1, type: cat /usr/lib/ocf/resource.d/local/stock}
  - goal: [no-program, no-data, wrong-port]
    nudge: {ko: 설치 상태와 파라미터는 어느 작업에서 검사합니까?, en: Which action checks the installation and the parameters?}
    diagnosis:
      ko: start가 파일이 없으면 5를, 값이 틀리면 6을 반환하고, monitor와 stop은 그대로 작동해야 합니다.
      en: start returns 5 for a missing file and 6 for a wrong value, while monitor and stop still work.
    command: {machine: node1, type: cat /usr/lib/ocf/resource.d/local/stock}
  - goal: [dead, frozen, hang]
    nudge: {ko: 죽은 프로세스와 멈춘 프로세스를 어떻게 구별합니까?, en: How do you tell a dead process from one that hangs?}
    diagnosis:
      ko: monitor는 시간 제한을 두고 /health를 요청하고, stop은 필요하면 SIGKILL까지 보내야 합니다.
      en: monitor must request /health with a time limit, and stop must go on to SIGKILL.
    command: {machine: node1, type: cat /usr/lib/ocf/resource.d/local/stock}
  - goal: port-taken
    nudge: {ko: 포트에서 응답하는 것이 정말 이 stockd입니까?, en: Is it really this stockd that answers on the port?}
    diagnosis:
      ko: start는 자기 프로세스가 종료되면 더 기다리지 말고 실패해야 합니다.
      en: start must fail, and stop waiting, once its own process has exited.
    command: {machine: node1, type: cat /usr/lib/ocf/resource.d/local/stock}
  - goal: failover
    nudge: {ko: 다른 노드가 넘겨받으려면 무엇이 필요합니까?, en: What does another node need in order to take over?}
    diagnosis:
      ko: 실행 가능한 같은 에이전트와 데이터 파일, 열린 포트가 모든 노드에 있어야 합니다.
      en: Every node needs the same executable agent, the data file and an open port.
    command: {machine: node2, type: pcs status --full}

# The student is shown a probe's first line, so each keeps only the mistake and the verdict.
# A state can fail at any step, even at its first start, so the texts name the command and no single rule.
exam:
  - id: normal
    title:
      ko: try-agent normal 명령으로 평소의 시작과 중지를 시험합니다.
      en: try-agent normal tests an ordinary start and stop.
    weight: 1
    do: [*hands-off]
    expect:
      - within: 0
        probe: {machine: node1, run: set -o pipefail; /opt/try-agent/try-agent normal | tail -n 2, shows: ^The agent passed, limit: 300}
        text:
          ko: 에이전트가 try-agent normal의 모든 단계를 통과합니다.
          en: The agent passes every step of try-agent normal.
  - id: twice
    title:
      ko: try-agent twice 명령으로 start와 stop의 반복 호출을 시험합니다.
      en: try-agent twice tests a repeated start and stop.
    weight: 1
    do: [*hands-off]
    expect:
      - within: 0
        probe: {machine: node1, run: set -o pipefail; /opt/try-agent/try-agent twice | tail -n 2, shows: ^The agent passed, limit: 300}
        text:
          ko: 에이전트가 try-agent twice의 모든 단계를 통과합니다.
          en: The agent passes every step of try-agent twice.
  - id: parameters
    title:
      ko: try-agent parameters 명령으로 자체 포트와 파일을 쓰는 두 번째 인스턴스를 시험합니다.
      en: try-agent parameters tests a second instance with its own port and files.
    weight: 1
    do: [*hands-off]
    expect:
      - within: 0
        probe: {machine: node1, run: set -o pipefail; /opt/try-agent/try-agent parameters | tail -n 2, shows: ^The agent passed, limit: 300}
        text:
          ko: 에이전트가 try-agent parameters의 모든 단계를 통과합니다.
          en: The agent passes every step of try-agent parameters.
  - id: found
    title:
      ko: try-agent found 명령으로 누군가 직접 실행한 stockd를 시험합니다.
      en: try-agent found tests a stockd that was started by hand.
    weight: 1
    do: [*hands-off]
    expect:
      - within: 0
        probe: {machine: node1, run: set -o pipefail; /opt/try-agent/try-agent found | tail -n 2, shows: ^The agent passed, limit: 300}
        text:
          ko: 에이전트가 try-agent found의 모든 단계를 통과합니다.
          en: The agent passes every step of try-agent found.
  - id: loading
    title:
      ko: try-agent loading 명령으로 아직 데이터를 읽는 stockd를 시험합니다.
      en: try-agent loading tests a stockd that is still loading.
    weight: 1
    do: [*hands-off]
    expect:
      - within: 0
        probe: {machine: node1, run: set -o pipefail; /opt/try-agent/try-agent loading | tail -n 2, shows: ^The agent passed, limit: 300}
        text:
          ko: 에이전트가 try-agent loading의 모든 단계를 통과합니다.
          en: The agent passes every step of try-agent loading.
  - id: no-program
    title:
      ko: try-agent no-program 명령으로 프로그램이 사라진 경우를 시험합니다.
      en: try-agent no-program tests a missing program.
    weight: 1
    do: [*hands-off]
    expect:
      - within: 0
        probe: {machine: node1, run: set -o pipefail; /opt/try-agent/try-agent no-program | tail -n 2, shows: ^The agent passed, limit: 300}
        text:
          ko: 에이전트가 try-agent no-program의 모든 단계를 통과합니다.
          en: The agent passes every step of try-agent no-program.
  - id: no-data
    title:
      ko: try-agent no-data 명령으로 데이터 파일이 사라진 경우를 시험합니다.
      en: try-agent no-data tests a missing data file.
    weight: 1
    do: [*hands-off]
    expect:
      - within: 0
        probe: {machine: node1, run: set -o pipefail; /opt/try-agent/try-agent no-data | tail -n 2, shows: ^The agent passed, limit: 300}
        text:
          ko: 에이전트가 try-agent no-data의 모든 단계를 통과합니다.
          en: The agent passes every step of try-agent no-data.
  - id: dead
    title:
      ko: try-agent dead 명령으로 프로세스가 죽은 경우를 시험합니다.
      en: try-agent dead tests a process that dies.
    weight: 1
    do: [*hands-off]
    expect:
      - within: 0
        probe: {machine: node1, run: set -o pipefail; /opt/try-agent/try-agent dead | tail -n 2, shows: ^The agent passed, limit: 300}
        text:
          ko: 에이전트가 try-agent dead의 모든 단계를 통과합니다.
          en: The agent passes every step of try-agent dead.
  - id: frozen
    title:
      ko: try-agent frozen 명령으로 프로세스가 멈춘 경우를 시험합니다.
      en: try-agent frozen tests a process that hangs.
    weight: 1
    do: [*hands-off]
    expect:
      - within: 0
        probe: {machine: node1, run: set -o pipefail; /opt/try-agent/try-agent frozen | tail -n 2, shows: ^The agent passed, limit: 300}
        text:
          ko: 에이전트가 try-agent frozen의 모든 단계를 통과합니다.
          en: The agent passes every step of try-agent frozen.
  - id: stale-pid
    title:
      ko: try-agent stale-pid 명령으로 PID 파일이 다른 프로세스를 가리키는 경우를 시험합니다.
      en: try-agent stale-pid tests a pid file that names another process.
    weight: 1
    do: [*hands-off]
    expect:
      - within: 0
        probe: {machine: node1, run: set -o pipefail; /opt/try-agent/try-agent stale-pid | tail -n 2, shows: ^The agent passed, limit: 300}
        text:
          ko: 에이전트가 try-agent stale-pid의 모든 단계를 통과합니다.
          en: The agent passes every step of try-agent stale-pid.
  - id: port-taken
    title:
      ko: try-agent port-taken 명령으로 다른 프로그램이 포트를 사용 중인 경우를 시험합니다.
      en: try-agent port-taken tests a port that another program has.
    weight: 1
    do: [*hands-off]
    expect:
      - within: 0
        probe: {machine: node1, run: set -o pipefail; /opt/try-agent/try-agent port-taken | tail -n 2, shows: ^The agent passed, limit: 300}
        text:
          ko: 에이전트가 try-agent port-taken의 모든 단계를 통과합니다.
          en: The agent passes every step of try-agent port-taken.
  - id: wrong-port
    title:
      ko: try-agent wrong-port 명령으로 port 파라미터가 올바르지 않은 경우를 시험합니다.
      en: try-agent wrong-port tests an invalid parameter port.
    weight: 1
    do: [*hands-off]
    expect:
      - within: 0
        probe: {machine: node1, run: set -o pipefail; /opt/try-agent/try-agent wrong-port | tail -n 2, shows: ^The agent passed, limit: 300}
        text:
          ko: 에이전트가 try-agent wrong-port의 모든 단계를 통과합니다.
          en: The agent passes every step of try-agent wrong-port.
  - id: hang
    title: {ko: 클러스터가 실행하는 stockd가 멈춥니다., en: The stockd that the cluster runs hangs.}
    weight: 1
    do: [{run: {machine: runs(ocf:local:stock), command: pkill -STOP -x stockd}}]
    expect:
      - within: 90
        servedAt: {address: 'http://192.168.90.200:8080/health', from: host, shows: OK}
        text: {ko: 클라이언트가 다시 응답을 받습니다., en: Clients get answers again.}
    always:
      holds: machines.node1.running && machines.node2.running
      text: {ko: 어느 노드도 펜싱되지 않습니다., en: No node is fenced.}
  - id: neighbour
    title:
      ko: 각 노드에서 다른 stockd가 실행되는 동안 클러스터의 stockd가 죽습니다.
      en: The cluster's stockd dies while each node runs another one.
    weight: 1
    do:
      - run: {machine: node1, command: &neighbour stockd --port 9090 -P /run/neighbour.pid}
      - run: {machine: node2, command: *neighbour}
      - wait: 5
      - run: {machine: runs(ocf:local:stock), command: fuser -k 8080/tcp}
      - wait: 45
    expect:
      - within: 0
        probe: {machine: node1, run: &neighbour-answers 'curl -fsSm 3 http://127.0.0.1:9090/health', shows: OK}
        text: {ko: node1의 다른 stockd가 계속 응답합니다., en: The other stockd on node1 still answers.}
      - within: 0
        probe: {machine: node2, run: *neighbour-answers, shows: OK}
        text: {ko: node2의 다른 stockd가 계속 응답합니다., en: The other stockd on node2 still answers.}
      - within: 45
        servedAt: {address: 'http://192.168.90.200:8080/health', from: host, shows: OK}
        text: {ko: 클라이언트가 다시 응답을 받습니다., en: Clients get answers again.}

promises:
  - id: failover
    served: 192.168.90.200
    succeeds: host# curl -fsSm 3 http://192.168.90.200:8080/health
    under: [power-off]
