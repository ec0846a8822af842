skill: operation
minutes: 5
bases: [web, pair]
title:
  ko: 로그 파일 바꾸기
  en: Send a log to another file
hint:
  ko: Corosync와 Pacemaker는 로그 설정을 서로 다른 파일에서 읽고, 그 파일은 노드마다 있습니다.
  en: Corosync and Pacemaker read their log settings from different files, and every node has its own.
explanation:
  ko: 이 파일은 저절로 복제되지 않습니다. /etc/logrotate.d에도 새 이름을 적어야 로그가 계속 순환됩니다.
  en: >-
    That file isn't copied to other nodes by itself. The new name also belongs in /etc/logrotate.d, so that the log is still
    rotated.
source: corosync.conf(5), logfile; Pacemaker Explained, Local Options
values:
  name: ['{{group}}', collected, ha]

requirements:
  - id: corosync
    explanation:
      ko: Corosync의 로그는 corosync.conf의 logging 섹션에서 정합니다.
      en: Corosync's log is set in the logging section of corosync.conf.
    mayChange: [logging.logfile, logging.logfile_priority, logging.timestamp]
    request:
      ko: 로그 수집기가 `/var/log/cluster/{{name}}.log` 파일을 읽습니다. 늦어도 다음 시작부터 모든 노드의 Corosync가 이 파일에 기록하게 하십시오.
      en: >-
        The log collector reads `/var/log/cluster/{{name}}.log`. Make Corosync log to that file on every node, from its next start at
        the latest.
    checks:
      - each: nodes
        probe:
          machine: '{{node}}'
          run: |
            log=/var/log/cluster/{{name}}.log
            corosync-cmapctl | grep -F "= $log" && true > $log && pkill -x corosync && sleep 0.5 && grep -F '[SERV' $log
        otherwise:
          ko: "{{node}}의 Corosync가 /var/log/cluster/{{name}}.log 파일에 기록하지 않습니다."
          en: Corosync on {{node}} doesn't log to /var/log/cluster/{{name}}.log.
    solutions:
      - |
        a# sed -i 's|/corosync.log|/{{name}}.log|' /etc/corosync/corosync.conf
        a# pcs cluster sync
        a# pcs cluster reload corosync # Precaution: shows a mistake now, and not at the next start.
        nodes# sed -i 's|/corosync.log|/{{name}}.log|' /etc/logrotate.d/corosync # Precaution: keeps the log rotated.
      - nodes# sed -i 's|/corosync.log|/{{name}}.log|' /etc/corosync/corosync.conf
    mistake: a# sed -i 's|/corosync.log|/{{name}}.log|' /etc/corosync/corosync.conf

  - id: pacemaker
    explanation:
      ko: Pacemaker의 상세 로그는 /etc/sysconfig/pacemaker의 PCMK_logfile로 정합니다.
      en: Pacemaker's detail log is set by PCMK_logfile in /etc/sysconfig/pacemaker.
    mayChange: [PCMK_logfile, PCMK_logfile_mode]
    request:
      ko: >-
        로그 수집기가 `/var/log/pacemaker/{{name}}.log` 파일을 읽습니다. 늦어도 다음 시작부터 모든 노드의 Pacemaker가 상세
        로그를 이 파일에 기록하게 하십시오.
      en: >-
        The log collector reads `/var/log/pacemaker/{{name}}.log`. Make Pacemaker write its detail log there on every node, from its
        next start at the latest.
    checks:
      - each: nodes
        probe:
          machine: '{{node}}'
          run: true > /var/log/pacemaker/{{name}}.log; crm_attribute -n probe -v 1 && sleep 2 && grep -q pacemaker- /var/log/pacemaker/{{name}}.log
        otherwise:
          ko: "{{node}}의 Pacemaker가 /var/log/pacemaker/{{name}}.log 파일에 기록하지 않습니다."
          en: Pacemaker on {{node}} doesn't log to /var/log/pacemaker/{{name}}.log.
    solutions:
      - |
        nodes# echo PCMK_logfile=/var/log/pacemaker/{{name}}.log >> /etc/sysconfig/pacemaker
        nodes# sed -i 's|^/var/log/pacemaker/pacemaker.log|& /var/log/pacemaker/{{name}}.log|' /etc/logrotate.d/pacemaker # Precaution: keeps the log rotated.
      - nodes# sed -i '1i PCMK_logfile="/var/log/pacemaker/{{name}}.log"' /etc/sysconfig/pacemaker
    mistake: a# echo PCMK_logfile=/var/log/pacemaker/{{name}}.log >> /etc/sysconfig/pacemaker; pcs cluster sync
