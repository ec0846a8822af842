skill: operation
minutes: 7
bases: [web, pair]
title:
  ko: 클러스터 이벤트 기록하기
  en: Record the cluster's events
hint:
  ko: 알림 에이전트는 이벤트가 발생한 노드에서 hacluster 계정으로 실행됩니다.
  en: An alert agent runs on the node where the event happens, as the user hacluster.
explanation:
  ko: 알림 설정은 CIB에 있지만, 에이전트와 hacluster가 쓸 수 있는 파일은 노드마다 있어야 합니다.
  en: The alert is in the CIB, but every node needs the agent, and a file that hacluster can write.
source: Pacemaker Explained, Using the Sample Alert Agents and Alert Meta-Attributes
values:
  log: [/var/log/cluster-events.log, /var/log/ha-audit.log]
  agent: [/var/lib/pacemaker/alert_file.sh]

request:
  ko: >-
    감사를 위해 모든 노드가 알림 에이전트로 자신의 리소스 이벤트를 `{{log}}` 파일에 기록해야 합니다. 예제 에이전트는
    `/usr/share/pacemaker/alerts`에 있습니다.
  en: >-
    For an audit, every node must record its resource events in `{{log}}`, through an alert agent. There are sample agents in
    `/usr/share/pacemaker/alerts`.
checks:
  - each: nodes
    after: &event a# pcs resource create test-{{record}} ocf:pacemaker:Dummy clone; sleep 10
    holds: file('{{node}}', '{{log}}').contains('test-{{record}}')
    otherwise:
      ko: "{{node}}에서 리소스를 시작했지만 {{log}} 파일에 기록되지 않았습니다."
      en: A resource was started on {{node}}, but {{log}} doesn't show it.
  - each: nodes
    after: *event
    probe:
      machine: '{{node}}'
      run: old=$(grep -c test-{{record}} {{log}}); rm /run/Dummy-test-*; sleep 15; test $(grep -c test-{{record}} {{log}}) -ge $((old + 3))
    otherwise:
      ko: "{{node}}에서 리소스가 죽었을 때 실패, 중지, 시작이 모두 기록되지는 않았습니다."
      en: "A resource crashed on {{node}}, but its failure, stop and start weren't all recorded."
  - holds: size(machines.{{a}}.alerts.paths) > 0
    otherwise:
      ko: "클러스터에 알림이 설정되어 있지 않습니다."
      en: "The cluster has no alert."
  - each: nodes
    after: |
      a# pcs node standby --all; sleep 30
      nodes# true > {{log}}
      a# pcs node unstandby {{node}}; sleep 30
    holds: resources('ocf|{{server}}').all(r, !('{{node}}' in r.machines) || file('{{node}}', '{{log}}').contains(r.id))
    otherwise:
      ko: "{{node}}에서 시작된 리소스 중에 기록되지 않은 것이 있습니다."
      en: "Not every resource that started on {{node}} was recorded."
  - holds: size(machines.{{a}}.alerts.paths) <= {{files}}
    otherwise:
      ko: "요청에 필요 없는 알림이 있습니다."
      en: "There are more alerts than the request needs."

prepare: |
  nodes# install -m 755 /usr/share/pacemaker/alerts/alert_file.sh.sample {{agent}}
  nodes# touch {{log}}
  nodes# chown hacluster:haclient {{log}}

requirements:
  - id: with-date
    explanation:
      ko: 시각의 형식은 timestamp-format으로 정합니다.
      en: timestamp-format sets the form of the time.
    values: {files: [1]}
    request:
      ko: 각 줄에는 2023-12-31 형식의 날짜가 있어야 합니다.
      en: Each line must have the date, in the form 2023-12-31.
    checks:
      - part: date
        each: nodes
        after: *event
        probe:
          machine: '{{node}}'
          run: today=$(date +%F); rm /run/Dummy-test-*; sleep 15; ! grep test-{{record}} {{log}} | grep -v -e $today -e $(date +%F)
        otherwise:
          ko: "{{node}}의 {{log}} 파일에 날짜가 YYYY-MM-DD 형식으로 기록되지 않습니다."
          en: The lines in {{log}} on {{node}} don't have the date as YYYY-MM-DD.
      - part: date
        holds: >-
          !cib('{{a}}', "//nvpair[@name='timestamp-format'][not(contains(@value, '%F') or contains(@value, '%Y-%m-%d'))]")
        otherwise: &only-today
          ko: 오늘은 날짜가 맞지만 다른 날에는 그 형식이 되지 않습니다.
          en: The date is right today, but wouldn't have that form on other days.
      - part: date
        each: nodes
        holds: machines.{{a}}.alerts.paths.all(path, !file('{{node}}', path).matches('(?m)^[^#\\n]*(20[0-9][0-9]-[%01]|%Y-%d)'))
        otherwise: *only-today
    solutions:
      - |
        a# pcs alert create id=audit path={{agent}} meta timestamp-format='%Y-%m-%d %H:%M:%S'
        a# pcs alert recipient add audit value={{log}}
      - |
        a# pcs alert create id=events path={{agent}}
        a# pcs alert recipient add events value={{log}} meta timestamp-format=%F
    mistake: a# pcs alert create id=audit path={{agent}}; pcs alert recipient add audit value={{log}}

  - id: two-files
    explanation:
      ko: 알림 에이전트는 수신자마다 한 번 실행됩니다.
      en: An alert's agent runs once for each recipient.
    values: {files: [2]}
    request:
      ko: 운영 팀을 위해 같은 이벤트를 `/var/log/operations.log` 파일에도 기록하십시오.
      en: The operations team needs the same events in `/var/log/operations.log`.
    checks:
      - part: second-file
        each: nodes
        after: *event
        probe:
          machine: '{{node}}'
          run: |
            grep test-{{record}} /var/log/operations.log || exit 1
            truncate -s 0 {{log}} /var/log/operations.log; rm /run/Dummy-test-*; sleep 15
            test $(grep -c test-{{record}} /var/log/operations.log) = $(grep -c test-{{record}} {{log}})
        otherwise:
          ko: "{{node}}의 /var/log/operations.log 파일에는 이벤트가 기록되지 않았습니다."
          en: Events are missing from /var/log/operations.log on {{node}}.
    prepare: |
      a# pcs alert create id=audit path={{agent}}
      a# pcs alert recipient add audit value={{log}}
    solutions:
      - |
        nodes# touch /var/log/operations.log
        nodes# chown hacluster:haclient /var/log/operations.log
        a# pcs alert recipient add audit value=/var/log/operations.log
      - nodes# ln -s {{log}} /var/log/operations.log
    mistake: a# pcs alert recipient add audit value=/var/log/operations.log
