# A condition can only read the agent's text. Each explanation is shown only when what it explains has failed.
- when: >-
    file('node1', '/usr/lib/ocf/resource.d/local/stock').matches('stockd[^/.]')
    && !file('node1', '/usr/lib/ocf/resource.d/local/stock').matches('curl|wget|nc |netcat|/dev/tcp')
  ko: >-
    프로세스가 있으면 서비스도 동작할 것 같습니다.
    그러나 멈춘 프로세스도 여전히 존재하므로, 이 모니터는 systemd보다 나을 것이 없습니다.
    `/health`를 요청해 보십시오.
  en: >-
    A process that exists seems to be a service that works.
    But one that hangs exists too, so this monitor sees no more than systemd does.
    Request `/health` as well.
  explains: [frozen, loading, hang]
  attempts:
    - replace:
        'curl -fsm 3 "http://127.0.0.1:$port/health" > /dev/null || return $OCF_ERR_GENERIC': return $OCF_SUCCESS
        '-P "$pidfile"': '-P "$pidfile" && sleep 9'

- when: >-
    file('node1', '/usr/lib/ocf/resource.d/local/stock').matches(r'stop\w*\(\) *\{(\n[^}\n].*|\n)*(return|exit) +(\$OCF_NOT_RUNNING|7)')
  ko: >-
    중지할 것이 없으면 "실행 중이 아님"이라고 답해야 할 것 같습니다.
    그러나 클러스터는 0이 아닌 코드를 모두 중지 실패로 보고 노드를 펜싱합니다.
    이미 중지되어 있어도 0을 반환하십시오.
  en: >-
    With nothing to stop, "not running" seems the honest answer.
    But to the cluster, any code but 0 is a failed stop, for which it fences the node.
    Return 0 when the service is already stopped.
  explains: [twice, tester]
  attempts:
    - replace: {'exists || return $OCF_SUCCESS': 'exists || return $OCF_NOT_RUNNING'}

- when: >-
    file('node1', '/usr/lib/ocf/resource.d/local/stock').matches('kill')
    && !file('node1', '/usr/lib/ocf/resource.d/local/stock').matches('KILL|CONT|-9|-s 9|--retry')
  ko: >-
    `SIGTERM`이면 어떤 프로세스든 끝낼 수 있을 것 같습니다.
    그러나 멈춘 프로세스는 그 시그널을 처리하지 못하고, 중지가 실패하면 노드가 펜싱됩니다.
    몇 초 기다린 뒤 `SIGKILL`을 보내십시오.
  en: >-
    `SIGTERM` seems to end any process.
    But one that hangs never handles it, and a failed stop gets the node fenced.
    Wait a few seconds, and then send `SIGKILL`.
  explains: [hang, frozen]
  attempts:
    - replace: {"    exists && kill -KILL \"$pid\"\n": ''}

- when: >-
    file('node1', '/usr/lib/ocf/resource.d/local/stock').matches(r'start\w*\(\) *\{(\n[^}\n].*|\n)*stockd')
    && !file('node1', '/usr/lib/ocf/resource.d/local/stock').matches(r'start\w*\(\) *\{(\n[^}\n].*|\n)*(until|while|for|wait|sleep)')
  ko: >-
    stockd 명령이 성공하면 서비스가 시작된 것 같습니다.
    그러나 stockd는 아직 데이터를 읽는 중이므로 바로 이어지는 모니터가 실패합니다.
    응답이 올 때까지 `start`에서 기다리십시오.
  en: >-
    The service seems to be up once the command stockd has succeeded.
    But it is still loading its data, so the monitor that follows fails.
    Let `start` wait until it answers.
  explains: [parameters, tester, normal, loading]
  attempts:
    - replace: {"    until monitor; do\n        exists || return $OCF_ERR_GENERIC\n        sleep 1\n    done\n": ''}

- when: >-
    file('node1', '/usr/lib/ocf/resource.d/local/stock').matches(r'monitor\w*\(\) *\{\s*\w*validate')
  ko: >-
    모든 동작에서 먼저 설치 상태를 검사하는 것이 꼼꼼해 보입니다.
    그러나 프로브는 파일이 아직 없는 노드에서도 실행되고, 그 노드는 오류 코드 때문에 리소스를 맡지 못하게 됩니다.
    `monitor`는 stockd가 실행 중인지만 보고해야 합니다.
  en: >-
    It seems careful to check the installation before every action.
    But a probe also runs where the files aren't there yet, and its error bars that node from the resource.
    Let `monitor` report only whether stockd runs.
  explains: [no-data, no-program]
  attempts:
    - replace: {'monitor() {': "monitor() {\n    validate || return"}

- when: >-
    file('node1', '/usr/lib/ocf/resource.d/local/stock').matches('kill -0|ocf_pidfile_status')
    && !file('node1', '/usr/lib/ocf/resource.d/local/stock').matches('/comm|/exe|pgrep|pidof|comm=|--name')
  ko: >-
    PID 파일에 적힌 프로세스는 당연히 stockd일 것 같습니다.
    그러나 비정상 종료 뒤에는 파일이 남고, 그 번호를 다른 프로세스가 받을 수 있습니다.
    `/proc/PID/comm` 등으로 프로세스의 이름도 확인하십시오.
  en: >-
    The process in the pid file seems sure to be stockd.
    But the file outlives a crash, and another process may get its number.
    Check the process's name too, as in `/proc/PID/comm`.
  explains: [stale-pid]
  attempts:
    - replace:
        'pid=$(pgrep -F "$pidfile" -x stockd 2> /dev/null)': ocf_pidfile_status "$pidfile" && pid=$(cat "$pidfile")

- when: >-
    file('node1', '/usr/lib/ocf/resource.d/local/stock').matches(r'(pkill|killall|pgrep|pidof)( +-[^FfP ]\w*)* +stockd')
    && !file('node1', '/usr/lib/ocf/resource.d/local/stock').matches('cmdline|args')
  ko: >-
    이름이 stockd인 프로세스는 모두 이 리소스의 것 같습니다.
    그러나 같은 노드에 다른 인스턴스가 있으면 에이전트가 그것을 리소스로 착각하고 함께 중지합니다.
    `pgrep -F`로 이 인스턴스의 PID 파일에 적힌 프로세스만 찾으십시오.
  en: >-
    Any process named stockd seems to be this resource.
    But a node may run another instance, which the agent then takes for its own, and stops.
    Use `pgrep -F` to find only the process in this instance's pid file.
  explains: [neighbour, parameters, stale-pid]
  attempts:
    - from: wrong/every-instance.sh

- when: >-
    file('node1', '/usr/lib/ocf/resource.d/local/stock').matches('/proc/.+/exe')
    && !file('node1', '/usr/lib/ocf/resource.d/local/stock').contains('deleted')
  ko: >-
    `/proc/PID/exe`는 언제나 프로그램의 경로일 것 같습니다.
    그러나 업그레이드 등으로 파일이 지워지면 끝에 `(deleted)`가 붙어, 실행 중인 stockd를 놓칩니다.
    `/proc/PID/comm`의 이름을 비교하십시오.
  en: >-
    `/proc/PID/exe` seems always to be the program's path.
    But it ends in `(deleted)` once an upgrade has removed the file, so a running stockd is missed.
    Compare the name in `/proc/PID/comm`.
  explains: [no-program]
  attempts:
    - replace:
        'pid=$(pgrep -F "$pidfile" -x stockd 2> /dev/null)': 'pid=$(cat "$pidfile" 2> /dev/null) && [ "$(readlink "/proc/$pid/exe")" = /usr/sbin/stockd ]'

- when: >-
    size(resources('ocf:local:stock')) > 0 && file('node1', '/usr/lib/ocf/resource.d/local/stock') != ''
    && file('node2', '/usr/lib/ocf/resource.d/local/stock') == ''
  ko: >-
    클러스터가 리소스 정의와 함께 에이전트도 복제할 것 같습니다.
    그러나 에이전트는 각 노드에 있는 평범한 파일입니다.
    node2에도 복사하십시오.
  en: >-
    The cluster seems to replicate an agent along with the resource's definition.
    But an agent is an ordinary file on each node.
    Copy it to node2 too.
  explains: [resource]
  attempts:
    - without: scp
