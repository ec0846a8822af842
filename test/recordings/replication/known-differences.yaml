- reason: psql takes a list of hosts for one name.
  cases: [pgsql-reader:34]
- reason: pg_lsclusters doesn't say that Pacemaker manages the server.
  cases: [pgsql-reader:38]
- reason: crmsh is not simulated.
  cases: [pgsql-reader:39]
- reason: The cleanup of a clone prints further lines.
  cases: [pgsql-reader:55]
- reason: The recording caught the reader's address in the middle of a move.
  cases: [pgsql-reader:68]
- reason: HAProxy's http-response set-header is not simulated.
  cases:
    - keepalived-unicast:9
    - keepalived-unicast:15
    - keepalived-unicast:19
    - keepalived-unicast:24
    - keepalived-unicast:26
    - keepalived-unicast:32
    - keepalived-unicast:36
    - keepalived-unicast:44
    - keepalived-unicast:48
    - keepalived-unicast:52
    - keepalived-unicast:56
    - keepalived-unicast:60
    - keepalived-unicast:65
    - keepalived-unicast:68
- reason: keepalived's track_file is not simulated, so the drained node stays master.
  cases: [keepalived-unicast:10, keepalived-unicast:30, keepalived-unicast:31, keepalived-unicast:69]
- reason: The simulated nodes have no nc.
  cases: [keepalived-unicast:27]
- reason: A real master that is killed with SIGKILL keeps the address, and ours removes it.
  cases: [keepalived-unicast:59]
