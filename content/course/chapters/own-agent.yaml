after: stock
text:
  - ko: |
      직접 만든 애플리케이션에는 전용 에이전트가 없습니다. 가장 빠른 방법은 systemd 유닛을 그대로 리소스로 쓰는 것입니다. 여기서는 작은 웹 서비스 `stockd`를 등록한 뒤 `pkill -STOP`으로 멈춰 봅니다.
    en: |
      No agent exists for an application of your own. The quickest way is to use its systemd unit as the resource. Here we cluster the small web service `stockd`, and then make it hang with `pkill -STOP`.
  - type: |
      node1# pcs resource create stock systemd:stockd --group shop --wait
      node1# sleep 5; pkill -STOP stockd; sleep 90
  - show: node1# pcs resource status; curl -sm 3 http://192.168.90.200:8080/health || echo No answer
    notes:
      - at: systemd:stockd
        ko: 프로세스가 있으므로 systemd는 정상이라고 답합니다.
        en: The process exists, so systemd says that all is well.
      - at: No answer
        ko: 그러나 클라이언트는 응답을 받지 못합니다.
        en: But no client is served.
  - ko: |
      ### 에이전트는 스크립트입니다

      OCF 에이전트는 서비스에 직접 물어볼 수 있습니다. 모든 노드의 `/usr/lib/ocf/resource.d/local/stock`에 스크립트를 두면 `ocf:local:stock`이 됩니다. 클러스터는 `start`, `stop`, `monitor`를 인수로 주어 호출하고, 파라미터는 `OCF_RESKEY_port` 같은 변수로 넘깁니다.

      복구 방법은 종료 코드가 결정합니다. 0은 성공이고, 7은 중지된 상태입니다. 그 밖의 코드는 문제가 어디까지 미치는지 알려 줍니다. 예를 들어 `[ -r FILE ]`로 확인한 파일이 그 노드에 없으면 `start`는 5를 반환합니다.
    en: |
      ### An agent is a script

      An OCF agent can ask the service itself. A script at `/usr/lib/ocf/resource.d/local/stock` on every node is the agent `ocf:local:stock`. The cluster calls it with `start`, `stop` or `monitor`, and passes parameters in variables such as `OCF_RESKEY_port`.

      Its exit code decides the recovery. 0 is success, and 7 means stopped. The others say how far a problem reaches. For example, `start` returns 5 if `[ -r FILE ]` shows that this node lacks a file.
  - figure: exit-code
  - ko: |
      ### 네 가지 규칙

      | 동작 | 규칙 | 어기면 |
      |---|---|---|
      | `monitor` | 자신의 프로세스를 찾은 뒤 `curl`로 요청도 보냅니다 | 멈춘 서비스를 놓칩니다 |
      | `start` | 프로세스가 없을 때만 실행하고, 응답이 온 뒤에만 0을 반환합니다 | 첫 모니터가 실패합니다 |
      | `stop` | 멈춘 프로세스도 `kill`로 끝내고, 이미 중지되어 있어도 0을 반환합니다 | 노드가 펜싱됩니다 |
      | 프로브 | 파일이 없어도 실행 중이 아니면 7을 반환합니다 | 그 노드에서 실행할 수 없게 됩니다 |

      한 노드에서 같은 프로그램이 여러 개 실행될 수 있으므로 인스턴스마다 PID 파일을 따로 둡니다. 그 파일의 프로세스는 확인한 뒤에 믿습니다. `pgrep -F PIDFILE -x stockd`로 이름을, `ps -o args= -p PID`로 명령줄을 확인합니다.

      클러스터에 맡기기 전에 `ocf-tester`로 시험합니다. 이 도구는 동작을 차례로 호출할 뿐이므로, 서비스를 죽이거나 멈추는 시험은 직접 해야 합니다. 이 도구는 서비스를 실제로 중지하므로 사용 중인 인스턴스에는 실행하지 마십시오.
    en: |
      ### Four rules

      | action | rule | or else |
      |---|---|---|
      | `monitor` | Find its own process, then send a request with `curl` | A hang goes unnoticed |
      | `start` | Launch only if no process exists, and return 0 only once it answers | The first monitor fails |
      | `stop` | End even a hung process with `kill`, and return 0 if there is none | The node is fenced |
      | a probe | Return 7 if nothing runs, even if files are missing | The node can't run the resource |

      A node may run the same program more than once, so give each instance its own pid file. Check the process in that file before you trust it: its name with `pgrep -F PIDFILE -x stockd`, and its command line with `ps -o args= -p PID`.

      Try an agent with `ocf-tester` before the cluster depends on it. That only calls the actions in turn, so kill and suspend the service yourself as well. It really stops the service, so never point it at an instance that is in use.
mistakes:
  ko: |
    - **이름만으로 프로세스 찾기.** `pkill stockd`는 다른 인스턴스까지 중지합니다.
    - **PID 파일을 확인 없이 믿기.** 비정상 종료 뒤에는 그 번호가 다른 프로세스의 것일 수 있습니다.
    - **프로그램의 경로로 프로세스 찾기.** 업그레이드로 파일이 바뀌면 `/proc/PID/exe` 끝에 `(deleted)`가 붙습니다.
    - **한 노드에서만 에이전트 고치기.** 클러스터는 파일을 복제하지 않으므로 `scp`로 복사합니다.
  en: |
    - **Finding the process by its name alone.** `pkill stockd` stops the other instances too.
    - **Trusting a pid file unchecked.** After a crash, its number may belong to another process.
    - **Finding the process by its program's path.** Once an upgrade has replaced the file, `/proc/PID/exe` ends in `(deleted)`.
    - **Changing the agent on one node.** The cluster doesn't replicate files, so copy it with `scp`.
summary:
  ko: |
    - systemd 리소스는 죽은 프로세스는 발견하지만 멈춘 프로세스는 놓칩니다.
    - 에이전트의 종료 코드가 재시작, 페일오버, 펜싱을 결정합니다.
  en: |
    - A systemd resource notices a process that has died, but not one that hangs.
    - An agent's exit code decides between a restart, a failover and a fencing.
explainers:
  - id: exit-code
    title: {ko: 종료 코드가 정하는 복구, en: The exit code decides}
    after: stock
    story:
      ko: node1에서 stock의 모니터가 한 번 실패합니다. 1은 일반 오류, 5는 설치되지 않음, 6은 설정 오류를 뜻합니다.
      en: The monitor of stock fails once on node1. 1 means a generic error, 5 not installed, and 6 not configured.
    knob: {ko: 종료 코드, en: Exit code}
    stops:
      - {value: "1", label: "1"}
      - {value: "5", label: "5"}
      - {value: "6", label: "6"}
    prepare: |
      node1-2# mkdir -p /usr/lib/ocf/resource.d/local; cd /usr/lib/ocf/resource.d/local; printf '%s\n' '#!/bin/sh' 'case $1 in' 'start) echo 0 > /run/code ;;' 'stop) rm -f /run/code ;;' 'monitor) exit $(cat /run/code || echo 7) ;;' 'meta-data) echo "<resource-agent name=\"stock\"><version>1.1</version><parameters/><actions/></resource-agent>" ;;' 'esac' > stock; chmod 755 stock
      node1# pcs resource create stock ocf:local:stock op monitor interval=5s --group shop --force --wait
    play: |
      node1# echo {{knob}} > /run/code
      wait# 15
      node1# pcs status | grep stock
    picture: false
    question:
      ko: 그 뒤 stock은 어디에서 실행됩니까?
      en: Where does stock run afterwards?
    gauge: {kind: runs, resource: stock, nodes: 2}
    settings:
      - value: "1"
        gives: node1
        because:
          ko: 일시적인 오류일 수 있으므로 같은 노드에서 다시 시작합니다.
          en: The error may pass, so it is restarted in place.
      - value: "5"
        gives: node2
        because:
          ko: 이 노드에 필요한 것이 없으므로 다른 노드로 옮깁니다.
          en: This node lacks something, so it moves to the other.
      - value: "6"
        gives: ""
        because:
          ko: 설정은 모든 노드에서 같으므로 어디에서도 시작하지 않습니다.
          en: Every node has the same configuration, so it starts nowhere.
questions:
  - id: own-agent-hang
    prepare: |
      node1# pcs resource create stock systemd:stockd op monitor interval=10s --group shop --wait
      node1# sleep 5; pkill -STOP stockd; sleep 30
    show: node1# systemctl is-active stockd; curl -sm 3 http://192.168.90.200:8080/health || echo No answer
    ask:
      ko: 클라이언트는 응답을 받지 못하는데 클러스터는 아무 조치도 하지 않습니다. 어떻게 하면 다음에는 복구됩니까?
      en: Clients get no answer, and the cluster does nothing. What would make it recover next time?
    choices:
      - ko: 서비스에 요청을 보내는 모니터를 사용합니다.
        en: A monitor that sends the service a request.
      - ko: 모니터 주기를 줄입니다.
        en: A shorter monitor interval.
      - ko: 유닛에 Restart=always를 추가합니다.
        en: Restart=always in the unit.
    evidence:
      at: ^active
      ko: 프로세스가 끝나지 않았으므로 아무리 자주 물어도 systemd는 active라고 답합니다.
      en: The process has not ended, so systemd says active, however often it is asked.
