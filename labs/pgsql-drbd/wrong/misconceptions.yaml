- common: drbd-any-role
  explains: [mounted]
  attempts:
    - replace:
        with Promoted: with

- common: drbd-after-start
  explains: [mounted]
  attempts:
    - replace:
        order promote: order start

- when: >-
    [machines[runs('heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service')].listening
    .filter(socket, socket.endsWith(':5432'))].exists(sockets,
    size(sockets) > 0 && sockets.all(socket, socket.startsWith('127.') || socket.contains('::1')))
  ko: >-
    PostgreSQL이 실행 중이면 그 노드의 가상 IP로도 접속할 수 있을 것 같습니다.
    그러나 지금은 루프백 주소에서만 연결을 받습니다.
    `listen_addresses`가 가상 IP도 포함해야 하며, 이 설정은 서버가 시작할 때만 적용됩니다.
  en: >-
    A running PostgreSQL seems to be reachable at its node's virtual IP.
    But this one listens only on the loopback address.
    `listen_addresses` must cover the virtual IP too, and takes effect only when the server starts.
  explains: [database]
  attempts:
    - without: listen_addresses

- common: unlabelled-database
  explains: [database]
  attempts:
    - without: restorecon
