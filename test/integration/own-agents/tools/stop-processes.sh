# ocf_stop_processes on a stockd that runs, and on one that is suspended.
export OCF_ROOT=/usr/lib/ocf
. $OCF_ROOT/lib/heartbeat/ocf-shellfuncs

try() {
    stockd
    local pid
    pid=$(cat /run/stockd.pid)
    kill -$1 $pid

    local began=$SECONDS
    ocf_stop_processes "$2" $3 $pid 2> /dev/null
    echo "$1, $2 within $3: $?, after about $(( (SECONDS - began + 2) / 5 * 5 )) s"

    sleep 0.5
    pkill -KILL -x stockd && echo 'It was still there.'
    sleep 0.5
}

try CONT TERM 10
try STOP TERM 10
try STOP 'TERM KILL' 10
ocf_stop_processes TERM 5 4194000 2> /dev/null
echo $?
