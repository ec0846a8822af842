node1# pcs resource create stock systemd:stockd op monitor interval=10s --group shop --wait
node1# lab answer predict Started
node1# pcs resource delete stock
node1# cat > /usr/lib/ocf/resource.d/local/stock <<'EOF'
#!/bin/bash
. "${OCF_ROOT:-/usr/lib/ocf}/lib/heartbeat/ocf-shellfuncs"

port=${OCF_RESKEY_port:-8080}
data=${OCF_RESKEY_data:-/etc/stockd/stock.csv}
pidfile=${OCF_RESKEY_pidfile:-/run/stockd.pid}

# Prints the pid file that a stockd was started with.
pidfile_of() {
    ps -ww -o args= -p "$1" | grep -oP ' -P \K\S+' || echo /run/stockd.pid
}

# Sets $pid. After a crash, the number may belong to another program or instance.
exists() {
    pid=$(pgrep -F "$pidfile" -x stockd 2> /dev/null) && [ "$(pidfile_of "$pid")" = "$pidfile" ]
}

validate() {
    ocf_is_decimal "$port" && (( port >= 1 && port <= 65535 )) || return $OCF_ERR_CONFIGURED
    have_binary stockd && [ -r "$data" ] || return $OCF_ERR_INSTALLED
}

monitor() {
    exists || return $OCF_NOT_RUNNING
    curl -fsm 3 "http://127.0.0.1:$port/health" > /dev/null || return $OCF_ERR_GENERIC
}

start() {
    validate || return
    exists || stockd --port "$port" --data "$data" -P "$pidfile"
    until monitor; do
        exists || return $OCF_ERR_GENERIC
        sleep 1
    done
}

stop() {
    exists || return $OCF_SUCCESS
    kill "$pid"
    for second in 1 2 3 4 5; do exists && sleep 1; done
    exists && kill -KILL "$pid"
    while exists; do sleep 1; done
    return $OCF_SUCCESS
}

case $1 in
    start | stop | monitor) $1 ;;
    validate-all) validate ;;
    meta-data) cat /usr/share/stockd/meta-data.xml ;;
    *) exit $OCF_ERR_UNIMPLEMENTED ;;
esac
EOF
node1# scp -p /usr/lib/ocf/resource.d/local/stock node2:/usr/lib/ocf/resource.d/local/
node1# pcs resource create stock ocf:local:stock op monitor interval=10s --group shop
