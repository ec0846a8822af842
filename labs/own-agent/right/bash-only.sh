# Without reading the pid file: pidof and command lines, bash's /dev/tcp, and the library's ocf_stop_processes.
node1# cat > /usr/lib/ocf/resource.d/local/stock <<'EOF'
#!/usr/bin/env bash
source /usr/lib/ocf/lib/heartbeat/ocf-shellfuncs
readonly port=${OCF_RESKEY_port-8080} data=${OCF_RESKEY_data-/etc/stockd/stock.csv}
readonly pidfile=${OCF_RESKEY_pidfile-/run/stockd.pid}

own() {
    local pid file
    for pid in $(pidof stockd); do
        file=/run/stockd.pid
        [[ $(tr '\0' ' ' < "/proc/$pid/cmdline") =~ \ -P\ ([^ ]+) ]] && file=${BASH_REMATCH[1]}
        [[ $file == "$pidfile" ]] && echo "$pid" && return
    done
    return 1
}

ask() (
    exec 3<> "/dev/tcp/127.0.0.1/$port" || exit
    printf 'GET /health HTTP/1.1\r\nHost: localhost\r\n\r\n' >&3
    read -r -t 2 _ status _ <&3 && [[ $status == 200 ]]
) 2> /dev/null

validate-all() {
    [[ $port =~ ^[1-9][0-9]{0,4}$ ]] && (( port < 65536 )) || return 6
    [[ -x /usr/sbin/stockd && -f $data ]] || return 5
}

monitor() {
    [[ -n $(own) ]] || return 7
    ask || return 1
}

start() {
    validate-all || return
    [[ -n $(own) ]] || ocf_run /usr/sbin/stockd --port "$port" --data "$data" -P "$pidfile" || return 1

    local deadline=$(( SECONDS + OCF_RESKEY_CRM_meta_timeout / 1000 - 5 ))
    [[ -n $OCF_RESKEY_CRM_meta_timeout ]] || deadline=$(( SECONDS + 15 ))
    until ask; do
        (( SECONDS < deadline )) || return 1
        sleep 0.2
    done
}

stop() {
    local pids
    pids=$(own) || return 0
    ocf_stop_processes 'TERM KILL' 4 $pids
}

case $1 in
    start | stop | monitor | validate-all) "$1" ;;
    meta-data) cat /usr/share/stockd/meta-data.xml ;;
    *) exit 3 ;;
esac
EOF
node1# scp -p /usr/lib/ocf/resource.d/local/stock node2:/usr/lib/ocf/resource.d/local/
node1# pcs resource create stock ocf:local:stock op monitor interval=10s --group shop
