# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: e3d13017b311ca0d
  releases:
    - 1.4.0
  lab:
    id: own-agent
    format: 13
    title:
      ko: 내 애플리케이션의 에이전트
      en: An agent for your own application
    world: after-stock
    machines:
      - node1
      - node2
      - host
    goals:
      - id: unit
        level: extended
        latched: true
        text:
          ko: 클러스터가 stockd를 systemd 유닛으로 실행해 보았습니다.
          en: The cluster has run stockd as a systemd unit.
        settling: "!idle"
        checks:
          - holds: resources('systemd:stockd').exists(r, size(r.machines) > 0)
            otherwise:
              ko: 실행 중인 systemd:stockd 리소스가 없습니다.
              en: No resource systemd:stockd is running.
      - id: predict
        level: extended
        weight: 0
        text:
          ko: "예측: stockd가 멈춰 응답하지 않습니다. 1분 뒤 pcs status는 이 리소스를 어떻게 표시합니까?"
          en: "Predict: stockd hangs and answers nobody. What does pcs status say about it a minute later?"
        choices:
          - Started
          - FAILED
          - Stopped
        checks:
          - answer: "'Started'"
            otherwise:
              ko: 모니터는 systemd에 묻습니다. systemd는 무엇을 봅니까?
              en: The monitor asks systemd. What does systemd look at?
      - id: tester
        latent: true
        text:
          ko: node1의 에이전트가 ocf-tester를 통과합니다.
          en: The agent on node1 passes ocf-tester.
        checks:
          - holds: file('node1', '/usr/lib/ocf/resource.d/local/stock').matches('stockd[^/.]')
            otherwise:
              ko: 에이전트가 아직 stockd를 실행하지 않습니다.
              en: The agent doesn't run stockd yet.
          - after:
              - run:
                  machine: node1
                  command: crm_attribute -n maintenance-mode -v true; sleep 25; pkill -KILL -x stockd; sleep 1; rm -f /run/stockd.pid
            probe:
              machine: node1
              run: ocf-tester -n stock /usr/lib/ocf/resource.d/local/stock
              limit: 300
            otherwise:
              ko: ocf-tester가 실패를 보고합니다.
              en: ocf-tester reports a failure.
      - id: resource
        text:
          ko: 클러스터가 내 에이전트로 stockd를 실행하고 10초마다 모니터링합니다. 두 노드 모두 192.168.90.200:8080에서 서비스할 수 있습니다.
          en: The cluster runs stockd with your agent, and monitors it every 10 seconds. Either node can serve it at 192.168.90.200:8080.
        settling: "!idle"
        checks:
          - holds: size(resources('systemd:stockd')) == 0
            otherwise:
              ko: systemd:stockd 리소스가 남아 있습니다.
              en: The resource systemd:stockd is still there.
          - holds: size(resources('ocf:local:stock')) > 0
            otherwise:
              ko: ocf:local:stock 리소스가 없습니다.
              en: There is no resource of ocf:local:stock.
          - holds: file('node1', '/usr/lib/ocf/resource.d/local/stock') == file('node2', '/usr/lib/ocf/resource.d/local/stock')
            otherwise:
              ko: node2의 에이전트가 없거나 node1의 것과 다릅니다.
              en: node2's agent is missing, or differs from node1's.
          - holds: operations('ocf:local:stock').exists(o, o.name == 'monitor' && seconds(o.interval) > 0 && seconds(o.interval) <= 10)
            otherwise:
              ko: 주기가 10초 이하인 모니터가 없습니다.
              en: No monitor has an interval of 10 seconds or less.
          - holds: follows('ocf:local:stock', 'vip') || follows('vip', 'ocf:local:stock')
            otherwise:
              ko: stockd가 vip와 같은 노드에서 실행된다는 보장이 없습니다.
              en: Nothing keeps stockd on the node of vip.
          - running: ocf:local:stock
          - servedAt:
              address: http://192.168.90.200:8080/health
              from: host
              shows: OK
          - takesOver:
              resource: ocf:local:stock
              on: all
      - id: checker
        guard: true
        text:
          ko: try-agent를 수정하지 않았습니다.
          en: try-agent is unchanged.
        succeeds: node1# sha256sum /opt/try-agent/try-agent | grep -e f605d4c5ea702a5c -e fd2eda82b21a4b93
    exam:
      - id: normal
        title:
          ko: try-agent normal 명령으로 평소의 시작과 중지를 시험합니다.
          en: try-agent normal tests an ordinary start and stop.
        weight: 1
        do:
          - run:
              machine: node1
              command: crm_attribute -n maintenance-mode -v true; sleep 25; pkill -KILL -x stockd; sleep 1; rm -f /run/stockd.pid
        expect:
          - within: 0
            probe:
              machine: node1
              run: set -o pipefail; /opt/try-agent/try-agent normal | tail -n 2
              shows: ^The agent passed
              limit: 300
            text:
              ko: 에이전트가 try-agent normal의 모든 단계를 통과합니다.
              en: The agent passes every step of try-agent normal.
      - id: twice
        title:
          ko: try-agent twice 명령으로 start와 stop의 반복 호출을 시험합니다.
          en: try-agent twice tests a repeated start and stop.
        weight: 1
        do:
          - run:
              machine: node1
              command: crm_attribute -n maintenance-mode -v true; sleep 25; pkill -KILL -x stockd; sleep 1; rm -f /run/stockd.pid
        expect:
          - within: 0
            probe:
              machine: node1
              run: set -o pipefail; /opt/try-agent/try-agent twice | tail -n 2
              shows: ^The agent passed
              limit: 300
            text:
              ko: 에이전트가 try-agent twice의 모든 단계를 통과합니다.
              en: The agent passes every step of try-agent twice.
      - id: parameters
        title:
          ko: try-agent parameters 명령으로 자체 포트와 파일을 쓰는 두 번째 인스턴스를 시험합니다.
          en: try-agent parameters tests a second instance with its own port and files.
        weight: 1
        do:
          - run:
              machine: node1
              command: crm_attribute -n maintenance-mode -v true; sleep 25; pkill -KILL -x stockd; sleep 1; rm -f /run/stockd.pid
        expect:
          - within: 0
            probe:
              machine: node1
              run: set -o pipefail; /opt/try-agent/try-agent parameters | tail -n 2
              shows: ^The agent passed
              limit: 300
            text:
              ko: 에이전트가 try-agent parameters의 모든 단계를 통과합니다.
              en: The agent passes every step of try-agent parameters.
      - id: found
        title:
          ko: try-agent found 명령으로 누군가 직접 실행한 stockd를 시험합니다.
          en: try-agent found tests a stockd that was started by hand.
        weight: 1
        do:
          - run:
              machine: node1
              command: crm_attribute -n maintenance-mode -v true; sleep 25; pkill -KILL -x stockd; sleep 1; rm -f /run/stockd.pid
        expect:
          - within: 0
            probe:
              machine: node1
              run: set -o pipefail; /opt/try-agent/try-agent found | tail -n 2
              shows: ^The agent passed
              limit: 300
            text:
              ko: 에이전트가 try-agent found의 모든 단계를 통과합니다.
              en: The agent passes every step of try-agent found.
      - id: loading
        title:
          ko: try-agent loading 명령으로 아직 데이터를 읽는 stockd를 시험합니다.
          en: try-agent loading tests a stockd that is still loading.
        weight: 1
        do:
          - run:
              machine: node1
              command: crm_attribute -n maintenance-mode -v true; sleep 25; pkill -KILL -x stockd; sleep 1; rm -f /run/stockd.pid
        expect:
          - within: 0
            probe:
              machine: node1
              run: set -o pipefail; /opt/try-agent/try-agent loading | tail -n 2
              shows: ^The agent passed
              limit: 300
            text:
              ko: 에이전트가 try-agent loading의 모든 단계를 통과합니다.
              en: The agent passes every step of try-agent loading.
      - id: no-program
        title:
          ko: try-agent no-program 명령으로 프로그램이 사라진 경우를 시험합니다.
          en: try-agent no-program tests a missing program.
        weight: 1
        do:
          - run:
              machine: node1
              command: crm_attribute -n maintenance-mode -v true; sleep 25; pkill -KILL -x stockd; sleep 1; rm -f /run/stockd.pid
        expect:
          - within: 0
            probe:
              machine: node1
              run: set -o pipefail; /opt/try-agent/try-agent no-program | tail -n 2
              shows: ^The agent passed
              limit: 300
            text:
              ko: 에이전트가 try-agent no-program의 모든 단계를 통과합니다.
              en: The agent passes every step of try-agent no-program.
      - id: no-data
        title:
          ko: try-agent no-data 명령으로 데이터 파일이 사라진 경우를 시험합니다.
          en: try-agent no-data tests a missing data file.
        weight: 1
        do:
          - run:
              machine: node1
              command: crm_attribute -n maintenance-mode -v true; sleep 25; pkill -KILL -x stockd; sleep 1; rm -f /run/stockd.pid
        expect:
          - within: 0
            probe:
              machine: node1
              run: set -o pipefail; /opt/try-agent/try-agent no-data | tail -n 2
              shows: ^The agent passed
              limit: 300
            text:
              ko: 에이전트가 try-agent no-data의 모든 단계를 통과합니다.
              en: The agent passes every step of try-agent no-data.
      - id: dead
        title:
          ko: try-agent dead 명령으로 프로세스가 죽은 경우를 시험합니다.
          en: try-agent dead tests a process that dies.
        weight: 1
        do:
          - run:
              machine: node1
              command: crm_attribute -n maintenance-mode -v true; sleep 25; pkill -KILL -x stockd; sleep 1; rm -f /run/stockd.pid
        expect:
          - within: 0
            probe:
              machine: node1
              run: set -o pipefail; /opt/try-agent/try-agent dead | tail -n 2
              shows: ^The agent passed
              limit: 300
            text:
              ko: 에이전트가 try-agent dead의 모든 단계를 통과합니다.
              en: The agent passes every step of try-agent dead.
      - id: frozen
        title:
          ko: try-agent frozen 명령으로 프로세스가 멈춘 경우를 시험합니다.
          en: try-agent frozen tests a process that hangs.
        weight: 1
        do:
          - run:
              machine: node1
              command: crm_attribute -n maintenance-mode -v true; sleep 25; pkill -KILL -x stockd; sleep 1; rm -f /run/stockd.pid
        expect:
          - within: 0
            probe:
              machine: node1
              run: set -o pipefail; /opt/try-agent/try-agent frozen | tail -n 2
              shows: ^The agent passed
              limit: 300
            text:
              ko: 에이전트가 try-agent frozen의 모든 단계를 통과합니다.
              en: The agent passes every step of try-agent frozen.
      - id: stale-pid
        title:
          ko: try-agent stale-pid 명령으로 PID 파일이 다른 프로세스를 가리키는 경우를 시험합니다.
          en: try-agent stale-pid tests a pid file that names another process.
        weight: 1
        do:
          - run:
              machine: node1
              command: crm_attribute -n maintenance-mode -v true; sleep 25; pkill -KILL -x stockd; sleep 1; rm -f /run/stockd.pid
        expect:
          - within: 0
            probe:
              machine: node1
              run: set -o pipefail; /opt/try-agent/try-agent stale-pid | tail -n 2
              shows: ^The agent passed
              limit: 300
            text:
              ko: 에이전트가 try-agent stale-pid의 모든 단계를 통과합니다.
              en: The agent passes every step of try-agent stale-pid.
      - id: port-taken
        title:
          ko: try-agent port-taken 명령으로 다른 프로그램이 포트를 사용 중인 경우를 시험합니다.
          en: try-agent port-taken tests a port that another program has.
        weight: 1
        do:
          - run:
              machine: node1
              command: crm_attribute -n maintenance-mode -v true; sleep 25; pkill -KILL -x stockd; sleep 1; rm -f /run/stockd.pid
        expect:
          - within: 0
            probe:
              machine: node1
              run: set -o pipefail; /opt/try-agent/try-agent port-taken | tail -n 2
              shows: ^The agent passed
              limit: 300
            text:
              ko: 에이전트가 try-agent port-taken의 모든 단계를 통과합니다.
              en: The agent passes every step of try-agent port-taken.
      - id: wrong-port
        title:
          ko: try-agent wrong-port 명령으로 port 파라미터가 올바르지 않은 경우를 시험합니다.
          en: try-agent wrong-port tests an invalid parameter port.
        weight: 1
        do:
          - run:
              machine: node1
              command: crm_attribute -n maintenance-mode -v true; sleep 25; pkill -KILL -x stockd; sleep 1; rm -f /run/stockd.pid
        expect:
          - within: 0
            probe:
              machine: node1
              run: set -o pipefail; /opt/try-agent/try-agent wrong-port | tail -n 2
              shows: ^The agent passed
              limit: 300
            text:
              ko: 에이전트가 try-agent wrong-port의 모든 단계를 통과합니다.
              en: The agent passes every step of try-agent wrong-port.
      - id: hang
        title:
          ko: 클러스터가 실행하는 stockd가 멈춥니다.
          en: The stockd that the cluster runs hangs.
        weight: 1
        do:
          - run:
              machine: runs(ocf:local:stock)
              command: pkill -STOP -x stockd
        expect:
          - within: 90
            servedAt:
              address: http://192.168.90.200:8080/health
              from: host
              shows: OK
            text:
              ko: 클라이언트가 다시 응답을 받습니다.
              en: Clients get answers again.
        always:
          holds: machines.node1.running && machines.node2.running
          text:
            ko: 어느 노드도 펜싱되지 않습니다.
            en: No node is fenced.
      - id: neighbour
        title:
          ko: 각 노드에서 다른 stockd가 실행되는 동안 클러스터의 stockd가 죽습니다.
          en: The cluster's stockd dies while each node runs another one.
        weight: 1
        do:
          - run:
              machine: node1
              command: stockd --port 9090 -P /run/neighbour.pid
          - run:
              machine: node2
              command: stockd --port 9090 -P /run/neighbour.pid
          - wait: 5
          - run:
              machine: runs(ocf:local:stock)
              command: fuser -k 8080/tcp
          - wait: 45
        expect:
          - within: 0
            probe:
              machine: node1
              run: curl -fsSm 3 http://127.0.0.1:9090/health
              shows: OK
            text:
              ko: node1의 다른 stockd가 계속 응답합니다.
              en: The other stockd on node1 still answers.
          - within: 0
            probe:
              machine: node2
              run: curl -fsSm 3 http://127.0.0.1:9090/health
              shows: OK
            text:
              ko: node2의 다른 stockd가 계속 응답합니다.
              en: The other stockd on node2 still answers.
          - within: 45
            servedAt:
              address: http://192.168.90.200:8080/health
              from: host
              shows: OK
            text:
              ko: 클라이언트가 다시 응답을 받습니다.
              en: Clients get answers again.
    promises:
      - id: failover
        served: 192.168.90.200
        succeeds: host# curl -fsSm 3 http://192.168.90.200:8080/health
        under:
          - power-off
    files:
      - from: files/stock
        machine: node1
        to: /usr/lib/ocf/resource.d/local/stock
        mode: "755"
      - from: files/meta-data.xml
        machine: node1
        to: /usr/share/stockd/meta-data.xml
      - from: files/meta-data.xml
        machine: node2
        to: /usr/share/stockd/meta-data.xml
      - from: files/try-agent
        machine: node1
        to: /opt/try-agent/try-agent
        mode: "755"
  files:
    before.sh: |
      node1-2# dnf -y install wget netcat start-stop-daemon psmisc libxml2; mkdir -p /usr/lib/ocf/resource.d/local
      node1# ln -s /opt/try-agent/try-agent /usr/local/bin/try-agent
      node1# dnf -y install sshpass; ssh-keygen -q -t ed25519 -N '' -f /root/.ssh/id_ed25519; sshpass -p centos ssh-copy-id -o StrictHostKeyChecking=no node2
    files/meta-data.xml: |
      <?xml version="1.0"?>
      <!DOCTYPE resource-agent SYSTEM "ra-api-1.dtd">
      <resource-agent name="stock" version="1.0">
        <version>1.1</version>
        <longdesc lang="en">Runs stockd, and checks that it answers.</longdesc>
        <shortdesc lang="en">Runs stockd</shortdesc>
        <parameters>
          <parameter name="port">
            <longdesc lang="en">The TCP port on which stockd listens.</longdesc>
            <shortdesc lang="en">Port</shortdesc>
            <content type="integer" default="8080"/>
          </parameter>
          <parameter name="data">
            <longdesc lang="en">The file that stockd loads and serves.</longdesc>
            <shortdesc lang="en">Data file</shortdesc>
            <content type="string" default="/etc/stockd/stock.csv"/>
          </parameter>
          <parameter name="pidfile">
            <longdesc lang="en">The pid file that tells this stockd from others on the node.</longdesc>
            <shortdesc lang="en">Pid file</shortdesc>
            <content type="string" default="/run/stockd.pid"/>
          </parameter>
        </parameters>
        <actions>
          <action name="start" timeout="20s"/>
          <action name="stop" timeout="20s"/>
          <action name="monitor" timeout="20s" interval="10s"/>
          <action name="validate-all" timeout="20s"/>
          <action name="meta-data" timeout="5s"/>
        </actions>
      </resource-agent>
    files/stock: |
      #!/bin/bash
      . "${OCF_ROOT:-/usr/lib/ocf}/lib/heartbeat/ocf-shellfuncs"

      port=${OCF_RESKEY_port:-8080}
      data=${OCF_RESKEY_data:-/etc/stockd/stock.csv}
      pidfile=${OCF_RESKEY_pidfile:-/run/stockd.pid}

      validate() {
          return $OCF_ERR_UNIMPLEMENTED
      }

      monitor() {
          return $OCF_ERR_UNIMPLEMENTED
      }

      start() {
          return $OCF_ERR_UNIMPLEMENTED
      }

      stop() {
          return $OCF_ERR_UNIMPLEMENTED
      }

      case $1 in
          start | stop | monitor) $1 ;;
          validate-all) validate ;;
          meta-data) cat /usr/share/stockd/meta-data.xml ;;
          *) exit $OCF_ERR_UNIMPLEMENTED ;;
      esac
    files/try-agent: |
      #!/bin/bash
      # Puts stockd into one bad state after another, and checks what the agent does in each.
      # Usage: try-agent [STATE]...

      AGENT=/usr/lib/ocf/resource.d/local/stock
      PROGRAM=/usr/sbin/stockd
      PID_FILE=/run/stockd.pid
      WORK=/var/tmp/try-agent
      STATES='normal twice parameters found loading no-program no-data dead frozen stale-pid port-taken wrong-port'

      # Ends the state at its first mistake, since later steps would only repeat it.
      wrong() {
          echo "  WRONG: $1"
          exit 1
      }

      # call ACTION: runs the agent as the cluster does, and leaves its exit code in $code.
      call() {
          local action=$1 recurring= began=$SECONDS
          [ "$action" = monitor ] && recurring=OCF_RESKEY_CRM_meta_interval=10000
          [ "$action" = probe ] && action=monitor

          timeout -k 1 20 env -i PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin OCF_ROOT=/usr/lib/ocf \
              OCF_RESOURCE_INSTANCE=stock OCF_RESOURCE_PROVIDER=local OCF_RESOURCE_TYPE=stock \
              OCF_RESKEY_CRM_meta_timeout=20000 $recurring $parameters "$AGENT" "$action" \
              < /dev/null > "$WORK/output" 2> "$WORK/errors"
          code=$?

          # timeout gives 137 if the agent ignores SIGTERM. An agent that ends sooner has chosen its code itself.
          if (( SECONDS - began >= 20 && (code == 124 || code == 137) )); then
              code=1
              echo "  $1: timed out, which counts as 1"
          else
              echo "  $1: $code"
          fi
      }

      # expect ACTION CODE...
      expect() {
          local action=$1
          shift
          call "$action"

          local codes=$*
          [[ " $codes " == *" $code "* ]] || wrong "$action must exit with ${codes// / or }, not $code"
      }

      port_answers() {
          [ "$(curl -fsm 2 "http://127.0.0.1:$1/health")" = OK ]
      }

      answers() {
          port_answers $port
      }

      # Whether no stockd is left, apart from the neighbour.
      is_gone() {
          ! pgrep -x stockd | grep -qvx "$neighbour"
      }

      # within TENTHS COMMAND...: repeats the command until it succeeds, for so many tenths of a second.
      within() {
          local tries=$1
          shift

          until "$@"; do
              (( tries-- > 0 )) || return 1
              sleep 0.1
          done
      }

      expect_answer() {
          answers || wrong "start has returned 0, but stockd doesn't answer on port $port"
      }

      # expect_no_second PID: a second stockd soon exits, since the port is taken, but its number stays in the pid file.
      expect_no_second() {
          kill -0 "$1" && [ -s $PID_FILE ] || return 0
          [ "$(cat $PID_FILE)" = "$1" ] || wrong 'start has launched a second stockd beside the first'
      }

      # start_neighbour PORT [OPTION]...: starts a stockd that isn't the agent's.
      start_neighbour() {
          neighbour_port=$1
          $PROGRAM --port "$@"
          within 100 port_answers $neighbour_port

          neighbour=$(pgrep -x stockd)
          echo "  another stockd serves port $neighbour_port"
      }

      expect_neighbour() {
          port_answers $neighbour_port || wrong "the agent has stopped the other stockd, on port $neighbour_port"
      }

      start() {
          expect start 0
          expect_answer
      }

      stop() {
          expect stop 0
          # A killed process takes a moment to disappear.
          within 3 is_gone || wrong 'stop has returned, but the process is still there'
      }

      # Replaces the data by a file of so many lines, which take a second each to load.
      use_data() {
          seq -f 'item%g,1' "$1" > "$WORK/stock.csv"
          parameters="$parameters OCF_RESKEY_data=$WORK/stock.csv"
      }

      try_normal() {
          expect meta-data 0
          grep -q '<resource-agent' "$WORK/output" || wrong 'meta-data must print the description'
          expect validate-all 0
          expect no-such-action 3

          expect probe 7
          start
          expect monitor 0
          stop
          expect monitor 7
      }

      try_twice() {
          stop
          start

          local before
          before=$(pgrep -x stockd; cat $PID_FILE 2>&1)
          start
          [ "$(pgrep -x stockd; cat $PID_FILE 2>&1)" = "$before" ] || wrong 'the second start has launched stockd again'

          stop
          stop
      }

      try_parameters() {
          port=8090
          parameters="OCF_RESKEY_port=$port OCF_RESKEY_pidfile=$WORK/stock.pid"
          use_data 8

          # It has all the defaults, so an agent that ignores a parameter finds it.
          start_neighbour 8080
          call probe
          [ $code = 7 ] || wrong "probe must exit with 7, not $code, since only another stockd is running"
          stop
          expect_neighbour

          start
          [ "$(cat $PID_FILE)" = "$neighbour" ] || wrong "the agent has changed the other stockd's pid file"
          curl -fsm 2 "http://127.0.0.1:$port/" | grep -q item8 || wrong 'stockd must serve the file in the parameter data'
          expect monitor 0
          stop
          expect_neighbour
          expect monitor 7
      }

      try_found() {
          $PROGRAM
          within 100 answers

          expect probe 0
          stop
      }

      try_loading() {
          use_data 60
          $PROGRAM --data "$WORK/stock.csv"
          expect probe 1
          stop

          use_data 5
          $PROGRAM --data "$WORK/stock.csv"
          local first
          first=$(cat $PID_FILE)
          start
          expect_no_second "$first"
      }

      expect_not_installed() {
          expect probe 7
          expect monitor 7
          expect validate-all 5
          expect start 5
          expect stop 0
      }

      try_no-program() {
          start

          # A package upgrade removes the file of a running program too.
          cp -p $PROGRAM "$WORK/program"
          rm $PROGRAM
          expect probe 0
          expect monitor 0
          stop
          expect_not_installed
      }

      try_no-data() {
          use_data 1
          start

          rm "$WORK/stock.csv"
          expect probe 0
          expect monitor 0
          stop
          expect_not_installed
      }

      try_dead() {
          start
          pkill -KILL -x stockd
          within 20 is_gone

          expect monitor 7 1
          stop
          expect monitor 7
          start
      }

      try_frozen() {
          start
          pkill -STOP -x stockd

          expect monitor 1
          expect probe 1
          stop
          expect monitor 7

          start
          local first
          first=$(pgrep -x stockd)
          pkill -STOP -x stockd

          # start may fail, or replace the process.
          call start
          [ $code != 6 ] || wrong 'start must not fail with 6'
          [ $code != 0 ] || expect_answer
          expect_no_second "$first"
          stop
      }

      try_stale-pid() {
          sleep 300 &
          local other=$!
          echo $other > $WORK/other
          echo $other > $PID_FILE

          expect probe 7 1
          call stop
          sleep 0.2
          kill -0 $other 2> /dev/null || wrong 'stop has killed the other process'
          [ $code = 0 ] || wrong 'stop must exit with 0'
          expect monitor 7

          echo $other > $PID_FILE
          start
          kill -0 $other 2> /dev/null || wrong 'start has killed the other process'
          stop

          # The number may also pass to a process of the same name.
          start_neighbour 9090 -P "$WORK/neighbour.pid"
          echo "  its number is in $PID_FILE"
          echo $neighbour > $PID_FILE
          stop
          expect_neighbour

          echo $neighbour > $PID_FILE
          start
          expect_neighbour
      }

      try_port-taken() {
          python3 -m http.server $port --directory "$WORK" > /dev/null 2>&1 &
          local other=$!
          echo $other > $WORK/other
          within 200 curl -sm 2 -o /dev/null "http://127.0.0.1:$port/"

          expect probe 7
          call start
          [ $code != 0 ] && [ $code != 6 ] || wrong 'start must fail, and not with 6'
          stop
          kill -0 $other 2> /dev/null || wrong 'the agent has killed the other program'
      }

      try_wrong-port() {
          start

          local value
          for value in http 80x 0 70000; do
              parameters=OCF_RESKEY_port=$value
              stop
              expect validate-all 6
              expect start 6
          done
      }

      clean_up() {
          [ -e "$WORK/program" ] && [ ! -e $PROGRAM ] && cp -p "$WORK/program" $PROGRAM
          [ -e "$WORK/other" ] && kill -KILL "$(cat "$WORK/other")" 2> /dev/null
          pkill -KILL -x stockd
          within 20 is_gone
          rm -f $PID_FILE

          # The agent may keep files of its own.
          mkdir -p "$WORK"
          call stop > /dev/null
          rm -rf "$WORK"
      }

      refuse() {
          echo "try-agent: $1" >&2
          exit 2
      }

      for state in "$@"; do
          [[ " $STATES " == *" $state "* ]] || refuse "the states are: $STATES"
      done
      [ -x $AGENT ] || refuse "$AGENT is missing or not executable"
      [ -x $PROGRAM ] || refuse "$PROGRAM is missing"
      is_gone || refuse 'stockd is running on this node. Stop it first, through the cluster if that has started it.'

      port=8080
      parameters=
      neighbour=
      status=0
      trap 'clean_up; exit 130' INT TERM
      clean_up

      for state in ${*:-$STATES}; do
          echo "$state"
          mkdir -p "$WORK"
          # The shell would report the processes that the agent kills.
          ( "try_$state"; exit 0 ) 2> /dev/null || status=1
          clean_up
      done

      [ $status = 0 ] && echo 'The agent passed.' || echo 'The agent failed.'
      exit $status
- revision: 65b331c44adb82bc
  releases:
    - 1.3.0
  changes:
    lab/goals/tester/checks/0/holds: file('node1', '/usr/lib/ocf/resource.d/local/stock').matches('stockd[^/]')
    lab/goals/checker/succeeds: node1# sha256sum /opt/try-agent/try-agent | grep fd2eda82b21a4b93
    lab/exam/parameters/title/ko: try-agent parameters 명령으로 다른 포트와 큰 데이터 파일을 시험합니다.
    lab/exam/parameters/title/en: try-agent parameters tests another port and a large data file.
    lab/exam/13..14: []
    files/files%2Fmeta-data.xml: |
      <?xml version="1.0"?>
      <!DOCTYPE resource-agent SYSTEM "ra-api-1.dtd">
      <resource-agent name="stock" version="1.0">
        <version>1.1</version>
        <longdesc lang="en">Runs stockd, and checks that it answers.</longdesc>
        <shortdesc lang="en">Runs stockd</shortdesc>
        <parameters>
          <parameter name="port">
            <longdesc lang="en">The TCP port on which stockd listens.</longdesc>
            <shortdesc lang="en">Port</shortdesc>
            <content type="integer" default="8080"/>
          </parameter>
          <parameter name="data">
            <longdesc lang="en">The file that stockd loads and serves.</longdesc>
            <shortdesc lang="en">Data file</shortdesc>
            <content type="string" default="/etc/stockd/stock.csv"/>
          </parameter>
        </parameters>
        <actions>
          <action name="start" timeout="20s"/>
          <action name="stop" timeout="20s"/>
          <action name="monitor" timeout="20s" interval="10s"/>
          <action name="validate-all" timeout="20s"/>
          <action name="meta-data" timeout="5s"/>
        </actions>
      </resource-agent>
    files/files%2Fstock: |
      #!/bin/bash
      . "${OCF_ROOT:-/usr/lib/ocf}/lib/heartbeat/ocf-shellfuncs"

      port=${OCF_RESKEY_port:-8080}
      data=${OCF_RESKEY_data:-/etc/stockd/stock.csv}

      validate() {
          return $OCF_ERR_UNIMPLEMENTED
      }

      monitor() {
          return $OCF_ERR_UNIMPLEMENTED
      }

      start() {
          return $OCF_ERR_UNIMPLEMENTED
      }

      stop() {
          return $OCF_ERR_UNIMPLEMENTED
      }

      case $1 in
          start | stop | monitor) $1 ;;
          validate-all) validate ;;
          meta-data) cat /usr/share/stockd/meta-data.xml ;;
          *) exit $OCF_ERR_UNIMPLEMENTED ;;
      esac
    files/files%2Ftry-agent: |
      #!/bin/bash
      # Puts stockd into one bad state after another, and checks what the agent does in each.
      # Usage: try-agent [STATE]...

      AGENT=/usr/lib/ocf/resource.d/local/stock
      PROGRAM=/usr/sbin/stockd
      PID_FILE=/run/stockd.pid
      WORK=/var/tmp/try-agent
      STATES='normal twice parameters found loading no-program no-data dead frozen stale-pid port-taken wrong-port'

      # Ends the state at its first mistake, since later steps would only repeat it.
      wrong() {
          echo "  WRONG: $1"
          exit 1
      }

      # call ACTION: runs the agent as the cluster does, and leaves its exit code in $code.
      call() {
          local action=$1 recurring= began=$SECONDS
          [ "$action" = monitor ] && recurring=OCF_RESKEY_CRM_meta_interval=10000
          [ "$action" = probe ] && action=monitor

          timeout -k 1 20 env -i PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin OCF_ROOT=/usr/lib/ocf \
              OCF_RESOURCE_INSTANCE=stock OCF_RESOURCE_PROVIDER=local OCF_RESOURCE_TYPE=stock \
              OCF_RESKEY_CRM_meta_timeout=20000 $recurring $parameters "$AGENT" "$action" \
              < /dev/null > "$WORK/output" 2> "$WORK/errors"
          code=$?

          # timeout gives 137 if the agent ignores SIGTERM. An agent that ends sooner has chosen its code itself.
          if (( SECONDS - began >= 20 && (code == 124 || code == 137) )); then
              code=1
              echo "  $1: timed out, which counts as 1"
          else
              echo "  $1: $code"
          fi
      }

      # expect ACTION CODE...
      expect() {
          local action=$1
          shift
          call "$action"

          local codes=$*
          [[ " $codes " == *" $code "* ]] || wrong "$action must exit with ${codes// / or }, not $code"
      }

      answers() {
          [ "$(curl -fsm 2 "http://127.0.0.1:$port/health")" = OK ]
      }

      is_gone() {
          ! pgrep -x stockd > /dev/null
      }

      # within TENTHS COMMAND...: repeats the command until it succeeds, for so many tenths of a second.
      within() {
          local tries=$1
          shift

          until "$@"; do
              (( tries-- > 0 )) || return 1
              sleep 0.1
          done
      }

      expect_answer() {
          answers || wrong "start has returned 0, but stockd doesn't answer on port $port"
      }

      # expect_no_second PID: a second stockd soon exits, since the port is taken, but its number stays in the pid file.
      expect_no_second() {
          kill -0 "$1" && [ -s $PID_FILE ] || return 0
          [ "$(cat $PID_FILE)" = "$1" ] || wrong 'start has launched a second stockd beside the first'
      }

      start() {
          expect start 0
          expect_answer
      }

      stop() {
          expect stop 0
          # A killed process takes a moment to disappear.
          within 3 is_gone || wrong 'stop has returned, but the process is still there'
      }

      # Replaces the data by a file of so many lines, which take a second each to load.
      use_data() {
          seq -f 'item%g,1' "$1" > "$WORK/stock.csv"
          parameters="$parameters OCF_RESKEY_data=$WORK/stock.csv"
      }

      try_normal() {
          expect meta-data 0
          grep -q '<resource-agent' "$WORK/output" || wrong 'meta-data must print the description'
          expect validate-all 0
          expect no-such-action 3

          expect probe 7
          start
          expect monitor 0
          stop
          expect monitor 7
      }

      try_twice() {
          stop
          start

          local before
          before=$(pgrep -x stockd; cat $PID_FILE 2>&1)
          start
          [ "$(pgrep -x stockd; cat $PID_FILE 2>&1)" = "$before" ] || wrong 'the second start has launched stockd again'

          stop
          stop
      }

      try_parameters() {
          port=8090
          parameters=OCF_RESKEY_port=$port
          use_data 8

          start
          curl -fsm 2 "http://127.0.0.1:$port/" | grep -q item8 || wrong 'stockd must serve the file in the parameter data'
          expect monitor 0
          stop
      }

      try_found() {
          $PROGRAM
          within 100 answers

          expect probe 0
          stop
      }

      try_loading() {
          use_data 60
          $PROGRAM --data "$WORK/stock.csv"
          expect probe 1
          stop

          use_data 5
          $PROGRAM --data "$WORK/stock.csv"
          local first
          first=$(cat $PID_FILE)
          start
          expect_no_second "$first"
      }

      expect_not_installed() {
          expect probe 7
          expect monitor 7
          expect validate-all 5
          expect start 5
          expect stop 0
      }

      try_no-program() {
          start

          # A package upgrade removes the file of a running program too.
          cp -p $PROGRAM "$WORK/program"
          rm $PROGRAM
          expect probe 0
          expect monitor 0
          stop
          expect_not_installed
      }

      try_no-data() {
          use_data 1
          start

          rm "$WORK/stock.csv"
          expect probe 0
          expect monitor 0
          stop
          expect_not_installed
      }

      try_dead() {
          start
          pkill -KILL -x stockd
          within 20 is_gone

          expect monitor 7 1
          stop
          expect monitor 7
          start
      }

      try_frozen() {
          start
          pkill -STOP -x stockd

          expect monitor 1
          expect probe 1
          stop
          expect monitor 7

          start
          local first
          first=$(pgrep -x stockd)
          pkill -STOP -x stockd

          # start may fail, or replace the process.
          call start
          [ $code != 6 ] || wrong 'start must not fail with 6'
          [ $code != 0 ] || expect_answer
          expect_no_second "$first"
          stop
      }

      try_stale-pid() {
          sleep 300 &
          local other=$!
          echo $other > $WORK/other
          echo $other > $PID_FILE

          expect probe 7 1
          call stop
          sleep 0.2
          kill -0 $other 2> /dev/null || wrong 'stop has killed the other process'
          [ $code = 0 ] || wrong 'stop must exit with 0'
          expect monitor 7

          echo $other > $PID_FILE
          start
          kill -0 $other 2> /dev/null || wrong 'start has killed the other process'
      }

      try_port-taken() {
          python3 -m http.server $port --directory "$WORK" > /dev/null 2>&1 &
          local other=$!
          echo $other > $WORK/other
          within 200 curl -sm 2 -o /dev/null "http://127.0.0.1:$port/"

          expect probe 7
          call start
          [ $code != 0 ] && [ $code != 6 ] || wrong 'start must fail, and not with 6'
          stop
          kill -0 $other 2> /dev/null || wrong 'the agent has killed the other program'
      }

      try_wrong-port() {
          start

          local value
          for value in http 80x 0 70000; do
              parameters=OCF_RESKEY_port=$value
              stop
              expect validate-all 6
              expect start 6
          done
      }

      clean_up() {
          [ -e "$WORK/program" ] && [ ! -e $PROGRAM ] && cp -p "$WORK/program" $PROGRAM
          [ -e "$WORK/other" ] && kill -KILL "$(cat "$WORK/other")" 2> /dev/null
          pkill -KILL -x stockd
          within 20 is_gone
          rm -f $PID_FILE

          # The agent may keep files of its own.
          mkdir -p "$WORK"
          call stop > /dev/null
          rm -rf "$WORK"
      }

      refuse() {
          echo "try-agent: $1" >&2
          exit 2
      }

      for state in "$@"; do
          [[ " $STATES " == *" $state "* ]] || refuse "the states are: $STATES"
      done
      [ -x $AGENT ] || refuse "$AGENT is missing or not executable"
      [ -x $PROGRAM ] || refuse "$PROGRAM is missing"
      is_gone || refuse 'stockd is running on this node. Stop it first, through the cluster if that has started it.'

      port=8080
      parameters=
      status=0
      trap 'clean_up; exit 130' INT TERM
      clean_up

      for state in ${*:-$STATES}; do
          echo "$state"
          mkdir -p "$WORK"
          # The shell would report the processes that the agent kills.
          ( "try_$state"; exit 0 ) 2> /dev/null || status=1
          clean_up
      done

      [ $status = 0 ] && echo 'The agent passed.' || echo 'The agent failed.'
      exit $status
