# The agent finds stockd by its name, so it stops every instance on the node.
node1# cat > /usr/lib/ocf/resource.d/local/stock <<'EOF'
#!/bin/bash
. "${OCF_ROOT:-/usr/lib/ocf}/lib/heartbeat/ocf-shellfuncs"

port=${OCF_RESKEY_port:-8080}
data=${OCF_RESKEY_data:-/etc/stockd/stock.csv}

exists() {
    pgrep -x stockd > /dev/null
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
    exists || stockd --port "$port" --data "$data"
    until monitor; do
        exists || return $OCF_ERR_GENERIC
        sleep 1
    done
}

stop() {
    exists || return $OCF_SUCCESS
    pkill -x stockd
    for second in 1 2 3 4 5; do exists && sleep 1; done
    pkill -KILL -x stockd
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
