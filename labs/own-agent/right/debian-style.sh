# In the style of the packaged agents, with Debian's start-stop-daemon and wget.
node1# cat > /usr/lib/ocf/resource.d/local/stock <<'EOF'
#!/bin/sh
: "${OCF_FUNCTIONS_DIR:=$OCF_ROOT/lib/heartbeat}"
. "$OCF_FUNCTIONS_DIR/ocf-shellfuncs"
: "${OCF_RESKEY_port:=8080}" "${OCF_RESKEY_data:=/etc/stockd/stock.csv}" "${OCF_RESKEY_pidfile:=/run/stockd.pid}"

# start-stop-daemon checks the process's name, which all instances share.
drop_foreign_pid() {
    case "$(ps -ww -o args= -p "$(cat "$OCF_RESKEY_pidfile")") " in
        *" -P $OCF_RESKEY_pidfile "*) ;;
        *" -P "*) rm -f "$OCF_RESKEY_pidfile" ;;
        *) [ "$OCF_RESKEY_pidfile" = /run/stockd.pid ] || rm -f "$OCF_RESKEY_pidfile" ;;
    esac
}

daemon() {
    drop_foreign_pid 2> /dev/null
    start-stop-daemon --quiet --pidfile "$OCF_RESKEY_pidfile" --name stockd "$@"
}

stock_validate() {
    if ! ocf_is_decimal "$OCF_RESKEY_port" || [ "$OCF_RESKEY_port" -lt 1 ] || [ "$OCF_RESKEY_port" -gt 65535 ]; then
        ocf_exit_reason "Invalid port: $OCF_RESKEY_port"
        exit $OCF_ERR_CONFIGURED
    fi
    check_binary stockd
    [ -r "$OCF_RESKEY_data" ] || exit $OCF_ERR_INSTALLED
}

stock_monitor() {
    daemon --status || return $OCF_NOT_RUNNING
    wget -q -T 3 -t 1 -O /dev/null "http://localhost:$OCF_RESKEY_port/health" || return $OCF_ERR_GENERIC
}

stock_start() {
    stock_validate
    daemon --start --oknodo --exec /usr/sbin/stockd -- --port="$OCF_RESKEY_port" --data="$OCF_RESKEY_data" -P "$OCF_RESKEY_pidfile" || return $OCF_ERR_GENERIC
    while sleep 1; do
        stock_monitor
        case $? in
            "$OCF_SUCCESS") return $OCF_SUCCESS ;;
            "$OCF_NOT_RUNNING") return $OCF_ERR_GENERIC ;;
        esac
    done
}

case $__OCF_ACTION in
    start) stock_start ;;
    stop) daemon --stop --oknodo --retry TERM/5/KILL/5 || exit $OCF_ERR_GENERIC ;;
    monitor) stock_monitor ;;
    validate-all) stock_validate ;;
    meta-data) cat /usr/share/stockd/meta-data.xml ;;
    *) exit $OCF_ERR_UNIMPLEMENTED ;;
esac
EOF
node1# scp -p /usr/lib/ocf/resource.d/local/stock node2:/usr/lib/ocf/resource.d/local/
node1# pcs resource create stock ocf:local:stock op monitor interval=10s --group shop
