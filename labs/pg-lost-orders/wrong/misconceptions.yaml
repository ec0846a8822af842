- when: >-
    parameter('pgsql', 'rep_mode') == 'sync'
    && [file('node1', '/var/lib/pgsql/data/postgresql.conf') + '\n' + file('node1', '/var/lib/pgsql/data/postgresql.auto.conf')].all(conf, conf.matches(r'(?m)^synchronous_commit\W+(local|off)')
    && !conf.matches(r'(?ms)^synchronous_commit\W+(local|off).*^synchronous_commit\W+(on|remote)')) != [file('node2', '/var/lib/pgsql/data/postgresql.conf') + '\n' + file('node2', '/var/lib/pgsql/data/postgresql.auto.conf')].all(conf, conf.matches(r'(?m)^synchronous_commit\W+(local|off)')
    && !conf.matches(r'(?ms)^synchronous_commit\W+(local|off).*^synchronous_commit\W+(on|remote)'))
    && ['node1', 'node2'].all(n, machines[n].running) && size(resource('pgsql').running) == 2
  ko: >-
    커밋을 확정하는 것은 프라이머리뿐이므로 그쪽 설정만 중요해 보입니다.
    그러나 설정 파일은 서버마다 따로 있고, 그중 한 서버는 프라이머리일 때 여전히 기다리지 않고 확정합니다.
    두 서버 모두에서 `synchronous_commit`을 고치십시오.
  en: >-
    Only the primary confirms commits, so its setting seems to be all that counts.
    But each server has its own files, and one of them still confirms without waiting whenever it is the primary.
    Correct `synchronous_commit` on both.
  explains: [zero]
  attempts:
    - from: wrong/one-server.sh

- when: >-
    parameter('pgsql', 'rep_mode') == 'sync'
    && ['node1', 'node2'].all(n, [file(n, '/var/lib/pgsql/data/postgresql.conf') + '\n' + file(n, '/var/lib/pgsql/data/postgresql.auto.conf')].all(conf, conf.matches(r'(?m)^synchronous_commit\W+(local|off)')
    && !conf.matches(r'(?ms)^synchronous_commit\W+(local|off).*^synchronous_commit\W+(on|remote)')))
    && size(resource('pgsql').running) == 2
  ko: >-
    `rep_mode=sync`이면 커밋이 스탠바이를 기다릴 것 같습니다.
    그러나 기다릴지는 `synchronous_commit`이 정하며, 지금 값으로는 프라이머리가 혼자 확정합니다.
    두 서버에서 이 설정을 확인하십시오.
  en: >-
    `rep_mode=sync` looks like proof that commits wait for the standby.
    But `synchronous_commit` decides that, and here it still lets the primary confirm alone.
    Check that setting on both servers.
  explains: [zero]
  attempts:
    - without: synchronous_commit

- when: >-
    ['node1', 'node2'].exists(n, file(n, '/var/lib/pgsql/data/postgresql.auto.conf').matches(r'(?m)^synchronous_standby_names\W+[\w*]'))
  ko: >-
    동기 스탠바이를 직접 지정하면 더 확실할 것 같습니다.
    그러나 스탠바이가 사라졌을 때 대기를 풀어 주는 에이전트의 설정을 덮어쓰므로, 그때 모든 주문이 멈춥니다.
    `synchronous_standby_names`는 에이전트에 맡기십시오.
  en: >-
    Naming the synchronous standby yourself seems to make the guarantee firmer.
    But it overrides the agent, which releases the primary when the standby is gone, so every order then waits.
    Leave `synchronous_standby_names` to the agent.
  explains: [standby, power, weaknesses]
  attempts:
    - from: wrong/pinned-standby.sh
