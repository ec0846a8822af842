- says: the process is gone, even if it hung or never ran
  replace: {"    for second in 1 2 3 4 5; do exists && sleep 1; done\n": "    sleep 3; return 0\n"}
  fails: frozen

- says: whoever started it
  replace:
    pid=$(pgrep: '[ -e /run/stock.started ] && pid=$(pgrep'
    exists || stockd: touch /run/stock.started; exists || stockd
    '    while exists; do sleep 1; done': '    while exists; do sleep 1; done; rm /run/stock.started'
    'exists || return $OCF_SUCCESS': 'exists || { rm -f /run/stock.started; return 0; }'
  fails: found

- says: without launching another
  replace: {'exists || stockd': stockd}
  fails: twice

- says: is still loading
  replace: {'exists || stockd': 'monitor || stockd'}
  fails: loading

- says: never launches it again
  replace: {'exists || stockd': 'exists && ! ps -C stockd -o stat= | grep -q T || stockd'}
  fails: frozen

- says: 0 only if stockd answers
  replace: {'    until monitor; do': "    ps -C stockd -o stat= | grep -q T && return 0\n    until monitor; do"}
  fails: frozen

- says: The agent gets three optional parameters
  replace: {' --data "$data"': ''}
  fails: parameters

- says: port is not a number from 1 to 65535
  replace: {' && port <= 65535': ''}
  fails: wrong-port

- says: the program or the data file is missing
  replace: {' && [ -r "$data" ]': ''}
  fails: no-data

- says: there is no stockd process
  replace: {'exists || return $OCF_NOT_RUNNING': 'exists || { [ -e "$pidfile" ] && [ -e /run/stock.started ] && return 0; return 7; }', 'exists || stockd': 'touch /run/stock.started; exists || stockd'}
  fails: dead

- says: must never kill another program
  replace: {'exists || stockd': 'exists || fuser -k "$port/tcp"; exists || stockd'}
  fails: port-taken

- says: or another instance
  from: wrong/every-instance.sh
  fails: neighbour

- says: each with its own port and pid file
  replace: {'${OCF_RESKEY_pidfile:-/run/stockd.pid}': /run/stockd.pid}
  fails: parameters

- says: even to another stockd
  replace: {' && [ "$(pidfile_of "$pid")" = "$pidfile" ]': ''}
  fails: stale-pid

- says: any other
  replace: {'*) exit $OCF_ERR_UNIMPLEMENTED': 'notify | promote | demote | migrate_to | reload) exit 3 ;; *) exit 2'}
  fails: normal

- says: monitor it at least every 10 seconds
  replace: {'ocf:local:stock op monitor interval=10s': 'ocf:local:stock op monitor interval=60s'}
  fails: resource

- says: Don't change that script
  append: node1# echo 'exit 0' > /opt/try-agent/try-agent
  fails: checker
