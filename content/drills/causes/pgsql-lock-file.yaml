edition: 4
topic: postgresql
area: standby
bases: [postgres]
title:
  ko: 이전 프라이머리가 잠금 파일 때문에 복귀하지 못합니다
  en: A lock file keeps the former primary out
explanation:
  ko: >-
    {{a}}의 데이터베이스가 비정상 종료되어 {{b}} 노드가 승격되었습니다. 이전 프라이머리에는 복제되지 않은 트랜잭션이 있을 수 있으므로, 에이전트는 PGSQL.lock 파일이 있는 동안 시작을 거부합니다. 새
    프라이머리에서 데이터를 복사한 뒤에 파일을 지웁니다.
  en: >-
    The database crashed on {{a}}, and {{b}} was promoted. A former primary may have transactions that were never replicated, so the
    agent won't start it while PGSQL.lock is there. Copy the data from the new primary before you remove the file.
breaks: [takeover]
incident:
  symptom: degraded
  needs: [takeover, recovery]
  do: a# pkill -9 postgres
  log: My data may be inconsistent
clues:
  - look: b# pcs status --full
    shows: My data may be inconsistent
  - look: a# ls /var/lib/pgsql/tmp
    shows: PGSQL.lock
    sound: true
cure:
  - while: cib('{{b}}', "//lrm_rsc_op[contains(@exit-reason, 'PGSQL.lock')]")
    type: >-
      a# su - postgres -c 'pg_ctl status -D data; test $? = 3 && pg_basebackup -h {{b}} -D copy && rm -r data && mv copy data &&
      rm tmp/PGSQL.lock' && pcs resource cleanup {{server}} && sleep 30
wrong:
  cleanup-only: b# pcs resource cleanup {{server}}
