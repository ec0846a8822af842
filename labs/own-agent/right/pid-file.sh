# Plain sh without the library: the pid file, nc, and SIGCONT in place of SIGKILL.
node1# cat > /usr/lib/ocf/resource.d/local/stock <<'EOF'
#!/bin/sh
PORT=${OCF_RESKEY_port:-8080}
DATA=${OCF_RESKEY_data:-/etc/stockd/stock.csv}
PIDFILE=${OCF_RESKEY_pidfile:-/run/stockd.pid}

alive() {
    PID=$(cat $PIDFILE 2> /dev/null) && [ "$(cat "/proc/$PID/comm" 2> /dev/null)" = stockd ] || return 1
    OWN=$(tr '\0' '\n' < "/proc/$PID/cmdline" | sed -n '/^-P$/{n;p;}')
    [ "${OWN:-/run/stockd.pid}" = "$PIDFILE" ]
}

healthy() {
    printf 'GET /health HTTP/1.0\r\n\r\n' | nc -w 2 127.0.0.1 "$PORT" | grep -q '^OK'
}

check() {
    case $PORT in *[!0-9]*) exit 6 ;; esac
    [ "$PORT" -ge 1 ] && [ "$PORT" -le 65535 ] || exit 6
    [ -x /usr/sbin/stockd ] && [ -f "$DATA" ] || exit 5
}

case $1 in
    meta-data) cat /usr/share/stockd/meta-data.xml ;;
    validate-all) check ;;
    monitor)
        if alive; then healthy || exit 1
        elif [ -e $PIDFILE ]; then exit 1
        else exit 7
        fi ;;
    start)
        check
        alive || { nohup setsid /usr/sbin/stockd -p "$PORT" -d "$DATA" -P "$PIDFILE" > /dev/null 2>&1 & }
        until alive && healthy; do sleep 0.5; done ;;
    stop)
        alive && kill "$PID" && kill -CONT "$PID"
        while alive; do sleep 0.5; done
        rm -f $PIDFILE ;;
    *) exit 3 ;;
esac
exit 0
EOF
node1# scp -p /usr/lib/ocf/resource.d/local/stock node2:/usr/lib/ocf/resource.d/local/
node1# pcs resource create stock ocf:local:stock op monitor interval=10s --group shop
