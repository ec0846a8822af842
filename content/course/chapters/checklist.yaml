after: web
text:
  - ko: |
      모든 리소스가 `Started`인 클러스터는 아무 문제가 없을 때 동작한다는 것만 증명한 셈입니다. 엉뚱한 머신을 가리키는 펜스 장치나 한 노드에만 빠진 방화벽 규칙 같은 실수는 실제 장애가 날 때까지 드러나지 않습니다. 클러스터를 믿고 맡기기 전에 장애를 직접 일으켜 보아야 합니다.

      ### 설정 점검

      서비스에 영향 없이 확인할 수 있는 것부터 시작합니다. `crm_verify`는 CIB를 검사하며 문제를 찾지 못하면 아무것도 출력하지 않습니다.
    en: |
      A cluster in which everything is `Started` has proved only that it works when nothing is wrong. Many mistakes, such as a fence device that points at the wrong machine or a firewall rule missing on one node, stay invisible until the first real failure. Before you rely on a cluster, cause those failures yourself.

      ### Check the configuration

      Start with what you can check without disturbing anything. `crm_verify` checks the CIB, and prints nothing if it finds no problem.
  - type: |
      node1# crm_verify -LV
  - show: node1# pcs property config --all | grep -E 'stonith-enabled|no-quorum|maintenance'; pcs status | grep 'corosync:'
    notes:
      - at: maintenance
        ko: 유지보수 모드가 켜진 채로 남아 있지 않습니다.
        en: Nobody has left maintenance mode on.
      - at: no-quorum
        ko: 쿼럼을 잃은 파티션이 서비스를 계속하지 않습니다.
        en: A partition without quorum won't keep serving.
      - at: stonith-enabled
        ko: 펜싱이 켜져 있습니다.
        en: Fencing is on.
      - at: corosync
        ko: 이 노드는 재부팅하면 스스로 합류하지 않습니다. 의도한 것인지 확인하십시오.
        en: This node won't rejoin by itself after a reboot. Make sure that is what you want.
  - ko: |
      작업의 흔적도 찾아봅니다. `pcs constraint`에 남은 ban, 스탠바이인 노드, 오래된 실패 횟수가 그런 것입니다.

      ### 장애 일으키기

      가벼운 시험에서 가혹한 시험으로 나아갑니다. 시험 전에는 예상 결과를 적어 두고, 시험 중에는 클라이언트에서 서비스를 사용하면서 중단 시간을 잽니다. 이 시험들은 서비스를 중단시키고 저장되지 않은 데이터를 잃게 할 수 있으므로, 운영을 시작하기 전에 하거나 백업을 해 두고 작업 시간을 정해서 하십시오.
    en: |
      Also look for leftovers: bans in `pcs constraint`, nodes in standby, and old fail counts.

      ### Cause failures

      Go from gentle tests to harsh ones. Before each, write down what you expect. During each, use the service from a client, and measure the outage. These tests interrupt the service and can lose unsaved data, so run them before going live, or in a maintenance window with a backup.
  - diagram:
      ko: 각 시험은 앞의 시험으로는 알 수 없는 것을 확인합니다.
      en: Each test proves something that the previous one doesn't.
    rows:
      - - {id: a, text: {ko: 1. 스탠바이, en: 1. Standby}, tone: accent}
        - {id: b, text: {ko: 모든 노드에서 서비스가 뜨는가, en: Every node can run the service}}
      - - {id: c, text: {ko: 2. 프로세스 강제 종료, en: 2. Kill the process}, tone: accent}
        - {id: d, text: {ko: 모니터가 감지하는가, en: The monitor notices}}
      - - {id: e, text: {ko: 3. 전원 차단, en: 3. Cut the power}, tone: accent}
        - {id: f, text: {ko: 펜싱과 페일오버가 되는가, en: Fencing and failover work}}
      - - {id: g, text: {ko: 4. 네트워크 차단, en: 4. Cut the network}, tone: accent}
        - {id: h, text: {ko: 스플릿 브레인이 없는가, en: No split brain}}
      - - {id: i, text: {ko: 5. 전체 재부팅, en: 5. Reboot everything}, tone: accent}
        - {id: j, text: {ko: 설정이 모두 유지되는가, en: All settings are permanent}}
    links:
      - {from: a, to: b}
      - {from: c, to: d}
      - {from: e, to: f}
      - {from: g, to: h}
      - {from: i, to: j}
  - type: |
      node2# pcs node standby node1 --wait; pcs resource status; pcs node unstandby node1 --wait
      node1# pcs resource debug-stop web; sleep 15; pcs resource status; pcs resource cleanup web
      node1# ip link set eth1 down
      node2# sleep 30; pcs stonith history; pcs resource status
  - ko: |
      네트워크 시험에서는 토큰 타임아웃, 다수 쪽의 node1 펜싱, node2에서의 web 시작이 이 순서로 일어나야 합니다. 펜싱 이력 없이 web이 시작되었다면 펜싱이 꺼져 있는 것이고, web이 아예 시작되지 않고 node1이 `UNCLEAN`으로 남는다면 펜싱이 실패하고 있는 것입니다.

      마지막 시험에서는 모든 노드를 재부팅하고 아무것도 건드리지 않습니다. 주소, 방화벽 규칙, 스토리지 세션이 저절로 돌아와야 하고, 자동 시작으로 설정했다면 클러스터도 마찬가지입니다. 런타임에만 적용한 설정은 이 시험에서 드러납니다.
    en: |
      For the network test, expect this sequence: the token times out, the majority fences node1, and only then does web start on node2. If web starts without a fencing event in the history, fencing is off. If it doesn't start and node1 stays `UNCLEAN`, fencing is failing.

      For the last test, reboot all nodes and touch nothing. The addresses, the firewall rules, the storage sessions and, if it starts at boot, the cluster must come back by themselves. This test exposes settings that you made only at runtime.
  - ko: |
      정상 종료로는 가혹한 시험을 대신할 수 없습니다. 정상 종료를 마친 노드는 펜싱되지 않으므로 펜싱은 시험되지 않습니다.

      시험이 끝날 때마다 노드를 복귀시키고 실패 기록을 정리한 뒤 `pcs status`가 정상인지 확인하고 다음으로 넘어갑니다. 큰 변경이 있을 때마다 시험을 반복합니다.

      ### 시험에 실패하면

      `pcs status`를 쿼럼, 노드, 리소스, 실패 기록의 순서로 읽습니다. `UNCLEAN`으로 계속 남는 노드가 있으면 펜싱을 고칩니다. 리소스가 실패했으면 에이전트가 남긴 이유를 읽습니다. 실패 없이 중지되어 있으면 제약 조건과 점수를 봅니다. 클러스터가 무엇을 왜 결정했는지는 DC의 로그에 있습니다.
    en: |
      A clean shutdown is no substitute for the harsh tests. A node that shuts down cleanly isn't fenced, so fencing remains untested.

      After each test, bring the node back, clean up the failures, and confirm that `pcs status` is healthy before you go on. Repeat the tests after every significant change.

      ### When a test fails

      Read `pcs status` from the top: quorum, nodes, resources, failed actions. If a node stays `UNCLEAN`, repair fencing. If a resource has failed, read the agent's reason. If it is stopped without a failure, look at its constraints and scores. The logs on the DC tell you what the cluster decided, and why.
mistakes:
  ko: |
    - **한 방향만 시험하는 것.** 서비스는 모든 노드에서 실행될 수 있어야 하고 모든 노드가 펜싱될 수 있어야 합니다.
    - **서비스가 아니라 상태 출력만 확인하는 것.** 서비스가 동작하고 데이터가 온전한지는 클라이언트에서만 알 수 있습니다.
  en: |
    - **Testing in one direction only.** The service must be able to run on every node, and every node must be fenceable.
    - **Checking the status instead of the service.** Only a client can tell you that the service works and its data is intact.
summary:
  ko: |
    - 설정을 점검한 다음 실제 장애로 시험합니다.
    - 전원 차단, 네트워크 차단, 전체 재부팅을 반드시 포함합니다.
  en: |
    - Check the configuration, then test with real failures.
    - Include a power cut, a network cut and a full reboot.
questions:
  - id: checklist-hidden
    prepare: |
      node1# pcs node maintenance node1 --wait
    show: node1# pcs status | sed -n '/Node List/,/web/p'
    ask:
      ko: 지금 web의 프로세스가 죽으면 어떻게 됩니까?
      en: What happens if the process behind web crashes now?
    choices:
      - ko: 누군가 알아차릴 때까지 멈춘 채로 있습니다.
        en: "Nothing: it stays down until someone notices."
      - ko: 다음 모니터 작업이 감지해 node1에서 재시작합니다.
        en: The next monitor operation notices, and restarts it on node1.
      - ko: node2로 페일오버합니다.
        en: It fails over to node2.
    evidence:
      at: web
      ko: node1이 유지보수 모드로 남아 있어 web은 감시되지도 복구되지도 않습니다.
      en: node1 was left in maintenance mode, so web is neither monitored nor recovered.
