after: web
text:
  - ko: |
      "서비스는 항상 살아 있어야 한다"는 요구는 누구도 지킬 수 없습니다. 클러스터를 설계하려면 숫자가 필요합니다. 중단을 얼마나 허용할 수 있는지, 그 시간은 무엇으로 이루어지는지 알아야 합니다.

      ### 9의 개수

      **가용성**(availability)은 전체 시간 중 서비스를 쓸 수 있었던 시간의 비율이며, 흔히 9가 몇 개인지로 말합니다. 9가 하나 늘 때마다 허용되는 중단 시간은 10분의 1로 줄어듭니다.
    en: |
      "The service must always be available" isn't a requirement that anyone can meet. To design a cluster, you need a number: how much downtime is acceptable, and what contributes to it?

      ### Counting nines

      **Availability** is the share of time during which a service is usable. It is usually quoted in "nines". Each additional nine allows one tenth of the downtime.
  - ko: |
      | 가용성 | 연간 중단 시간 |
      |---|---|
      | 99% | 3.65일 |
      | 99.9% | 8.8시간 |
      | 99.99% | 53분 |
      | 99.999% | 5.3분 |

      담당자가 잠에서 깨어 로그인하고 원인을 찾다 보면 99.99%의 1년 치 허용량을 장애 한 번에 다 쓰기 쉽습니다. 99.9%를 넘어서려면 대개 복구가 자동이어야 합니다.

      ### 중단 시간의 구성

      클러스터는 장애의 빈도가 아니라 한 번의 중단 시간을 줄입니다. 중단은 세 단계로 이루어지고 단계마다 관련된 설정이 다릅니다.
    en: |
      | Availability | Downtime per year |
      |---|---|
      | 99% | 3.65 days |
      | 99.9% | 8.8 hours |
      | 99.99% | 53 minutes |
      | 99.999% | 5.3 minutes |

      A person who is woken up, logs in and investigates can easily use a year's allowance for four nines in one incident. Beyond three nines, recovery usually has to be automatic.

      ### What an outage consists of

      A cluster doesn't make failures rarer. It makes each outage shorter. An outage has three phases, and each has its own settings.
  - diagram:
      ko: 장애가 난 순간부터 세 번째 단계가 끝날 때까지가 중단 시간입니다.
      en: The outage lasts from the failure until the end of the third phase.
    rows:
      - - {id: a, text: {ko: "1. 감지\n모니터 실패 또는 노드 유실", en: "1. Detect\nmonitor fails or node is lost"}, tone: bad}
        - {id: b, text: {ko: "2. 정리\n리소스 중지 또는 노드 펜싱", en: "2. Clean up\nstop resource or fence node"}, tone: warn}
        - {id: c, text: {ko: "3. 시작\n디스크, 주소, 애플리케이션", en: "3. Start\ndisk, address, application"}, tone: good}
    links:
      - {from: a, to: b}
      - {from: b, to: c}
  - ko: |
      프로세스가 죽으면 다음 모니터 작업까지는 아무 일도 일어나지 않으므로 감지에 최대 모니터 주기만큼 걸립니다. 노드 전체가 죽은 경우에는 이 주기와 관계없이 Corosync가 감지합니다. 마지막 단계는 애플리케이션에 달려 있습니다. IP 주소는 즉시 올라오지만 큰 데이터베이스는 복구에 몇 분이 걸리기도 합니다.
    en: |
      When a process crashes, nothing happens until the next monitor operation, so detection can take up to one monitor interval. When a whole node fails, Corosync detects it, regardless of that interval. The last phase depends on the application: an IP address is ready at once, but a large database may need minutes to recover.
  - figure: nines
  - ko: |
      `pcs resource config`는 작업마다 주기(`interval`)와 타임아웃(`timeout`)을 보여 줍니다. `grep -A2`는 찾은 줄과 그 뒤의 두 줄을 남깁니다.
    en: |
      `pcs resource config` shows the `interval` and the `timeout` of each operation. `grep -A2` keeps each matching line and the two after it.
  - show: node1# pcs resource config web | grep -A2 -E '(monitor|stop):'
    notes:
      - at: interval=10s
        ko: 프로세스가 죽어도 최대 10초, 평균 5초 동안은 알지 못합니다.
        en: A crash goes unnoticed for up to ten seconds, five on average.
      - at: timeout=20s
        ko: 검사가 응답 없이 멈춘 경우에는 이 시간이 더 지나야 실패로 판정합니다.
        en: A check that hangs counts as failed only after this additional time.
  - ko: |
      예를 들어 모니터 주기가 60초, 중지에 5초, 시작에 25초가 걸린다면 최악의 경우 90초 동안 중단됩니다. 이런 장애가 1년에 열두 번이면 18분이므로 99.99%는 만족하지만 99.999%에는 못 미칩니다. 계획된 작업도 포함됩니다. 수동으로 옮길 때도 보통 중지와 시작 시간만큼 중단됩니다.
    en: |
      For example, with a 60-second interval, a 5-second stop and a 25-second start, the worst case is 90 seconds. Twelve such failures a year add up to 18 minutes, which fits four nines but not five. Planned work counts too: a manual move normally costs the stop and the start.
  - ko: |
      작업 설정은 리소스가 실행 중일 때도 바꿀 수 있습니다. 주기를 줄이면 장애를 더 빨리 감지하지만 그만큼 검사가 잦아집니다. `op monitor` 뒤에 적은 값이 그 작업의 설정을 통째로 대신하므로 타임아웃도 함께 적습니다. 리소스는 재시작되지 않습니다.
    en: |
      You can change an operation while the resource is running. A shorter interval detects failures sooner, but runs the check more often. The values after `op monitor` replace all of that operation's settings, so give the timeout too. The resource is not restarted.
  - type: |
      node1# pcs resource update web op monitor interval=5s timeout=20s
  - ko: |
      모니터 작업이 없는 리소스는 죽어도 계속 `Started`로 표시됩니다. 빠진 작업은 `pcs resource op add web monitor interval=10s`처럼 추가합니다.
    en: |
      A resource without a monitor operation stays `Started` even after a crash. To add a missing operation, run `pcs resource op add web monitor interval=10s`.
  - ko: |
      ### 멈춘 서비스

      멈춘 프로세스는 응답하지 않아도 살아는 있습니다. `systemd:` 리소스는 유닛이 활성 상태인지만 보므로 주기를 아무리 줄여도 이를 감지하지 못합니다. 서비스에 직접 요청을 보내는 에이전트가 필요합니다. `ocf:heartbeat:apache`는 `statusurl`의 페이지를 요청하고, 타임아웃 안에 응답이 없으면 실패합니다.

      에이전트를 바꾸려면 리소스를 `pcs resource delete`로 삭제하고 다시 만듭니다. 예를 들면 `pcs resource create web apache statusurl=http://127.0.0.1/server-status op monitor interval=10s timeout=10s --group shop`입니다.
    en: |
      ### A service that hangs

      A hung process answers nobody, but it is still there. A `systemd:` resource checks only that its unit is active, so no interval helps. You need an agent that sends the service a request. `ocf:heartbeat:apache` fetches the page at `statusurl`, and fails if no answer comes within the timeout.

      To change a resource's agent, remove it with `pcs resource delete` and create it again, as in `pcs resource create web apache statusurl=http://127.0.0.1/server-status op monitor interval=10s timeout=10s --group shop`.
  - ko: |
      ### HA와 재해 복구

      고가용성은 한 사이트 안에서 일어나는 구성 요소의 장애를 다룹니다. 재해 복구(DR)는 사이트 전체를 잃은 경우를 다루며, 보통 사람의 판단과 별도의 데이터 사본이 필요합니다. 재해 복구의 목표는 복구에 허용되는 시간인 RTO와, 잃어도 되는 최근 데이터의 범위인 RPO로 정합니다.
    en: |
      ### HA and disaster recovery

      High availability handles the failure of a component within one site. Disaster recovery (DR) handles the loss of the whole site, usually with a manual decision and a second copy of the data. Its targets are the RTO (recovery time objective: how long recovery may take) and the RPO (recovery point objective: how much recent data may be lost).
mistakes:
  ko: |
    - **페일오버를 빠르게 하려고 타임아웃을 줄이는 것.** 바쁠 뿐 정상인 서비스가 검사에 실패해 클러스터가 오히려 중단을 일으킵니다.
    - **9를 하나 더 얻으려고 구성을 복잡하게 만드는 것.** 중단의 상당수는 설정과 운영의 실수에서 생깁니다. 단순하고 충분히 시험한 클러스터가 대개 더 안정적입니다.
  en: |
    - **Shortening timeouts to speed up failover.** A busy but healthy service then fails its checks, and the cluster itself causes outages.
    - **Adding complexity for another nine.** Many outages come from configuration and operating errors. A simple cluster that has been tested is often the more available one.
summary:
  ko: |
    - 9가 하나 늘면 허용되는 중단 시간은 10분의 1이 됩니다.
    - 중단 시간은 감지, 정리, 시작에 걸리는 시간의 합입니다.
    - 죽은 서비스를 모른 채 지나는 시간은 모니터 주기가 결정합니다.
  en: |
    - Each nine divides the permitted downtime by ten.
    - An outage is the sum of detection, cleanup and start time.
    - The monitor interval limits how long a crashed service goes unnoticed.
explainers:
  - id: nines
    title: {ko: 모니터 주기와 중단 시간, en: Monitor interval and downtime}
    after: website
    story:
      ko: 모니터 작업이 성공하고 약 5초 뒤에 Apache가 죽습니다.
      en: Apache crashes about five seconds after a successful monitor operation.
    knob: {ko: 모니터 주기, en: Monitor interval}
    control: slider
    stops:
      - {value: 10s, label: 10s}
      - {value: 30s, label: 30s}
      - {value: 60s, label: 60s}
      - {value: 120s, label: 120s}
      - {value: 300s, label: 300s}
    draws: [lanes]
    # The first line makes sure that the second restarts the monitor, whatever the knob says.
    prepare: |
      node1# pcs resource update website op monitor interval=1h
      node1# pcs resource update website op monitor interval={{knob}}
    play: |
      node1# pkill -9 httpd
      wait# 310
    question:
      ko: 몇 초 동안 중단됩니까?
      en: For how many seconds is it down?
    gauge: {kind: seconds, yearly: 12}
    settings:
      - value: 300s
        gives: "295"
        because:
          ko: 재시작은 순식간이지만 감지에 5분 가까이 걸립니다. 한 달에 한 번만 일어나도 99.99%를 달성할 수 없습니다.
          en: The restart is instant, but detection takes nearly five minutes. Once a month, that limits you to three nines.
      - value: 10s
        gives: "5"
        because:
          ko: 같은 장애를 훨씬 빨리 감지하므로 99.999%도 가능합니다.
          en: The same failure is detected much sooner, which allows five nines.
      - value: 60s
        gives: "55"
        because:
          ko: 다음 모니터 작업까지 중단됩니다. 60초에서 이미 지난 5초를 뺀 시간입니다.
          en: "The outage lasts until the next monitor operation: 60 seconds minus the five that had passed."
questions:
  - id: nines-interval
    task:
      ko: 클러스터가 `web`을 3초마다 검사하게 하십시오.
      en: Make the cluster check `web` every 3 seconds.
    machine: node1
    solution: pcs resource update web op monitor interval=3s
    wrong: pcs resource meta web interval=3s
    check: |
      node1# cibadmin -Q --xpath "//primitive[@id='web']//op[@name='monitor']" | grep -E 'interval="(3|3s|3sec|3000ms)"'
    because:
      ko: 주기는 모니터 작업의 설정이므로 `op monitor` 뒤에 적습니다.
      en: The interval belongs to the monitor operation, so it follows `op monitor`.
  - id: nines-worst-case
    prepare: |
      node1# pcs resource update web op monitor interval=60s timeout=30s
    show: "node1# pcs resource config web | grep -A2 monitor:"
    ask:
      ko: web이 멈춰 모니터 작업에도 응답하지 않습니다. 클러스터가 실패로 판정하기까지 최대 얼마나 걸립니까?
      en: web hangs, and so does its monitor operation. At worst, how long until the cluster declares it failed?
    choices:
      - ko: 90초
        en: 90 seconds
      - ko: 60초
        en: 60 seconds
      - ko: 30초
        en: 30 seconds
    evidence:
      at: timeout=30s
      ko: 다음 검사까지 최대 60초가 걸리고, 그 검사가 타임아웃되기까지 30초가 더 걸립니다.
      en: The next check begins within 60 seconds, and then takes 30 more to time out.
  - id: nines-unmonitored
    prepare: |
      node1# pcs resource update web op monitor interval=1h; sleep 10; pcs resource debug-stop web; sleep 120
    show: "node1# pcs resource status; pcs resource config web | grep -A1 monitor:"
    ask:
      ko: web의 프로세스는 2분 전에 죽었습니다. 왜 아직 `Started`입니까?
      en: web's process died two minutes ago. Why is it still shown as `Started`?
    choices:
      - ko: 다음 모니터 작업이 아직 실행되지 않았습니다.
        en: The next monitor operation has not run yet.
      - ko: Corosync가 아직 장애를 보고하지 않았습니다.
        en: Corosync has not reported the failure yet.
      - ko: 모니터 작업의 타임아웃이 너무 짧습니다.
        en: The timeout of the monitor operation is too short.
    evidence:
      at: interval=1h
      ko: "`pcs status`는 마지막 검사 결과를 보여 줍니다. 주기가 한 시간이면 그만큼 모를 수 있습니다."
      en: "`pcs status` shows the result of the last check, which here may be an hour old."
