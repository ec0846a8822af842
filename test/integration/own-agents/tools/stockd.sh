# stockd in each of its phases, as its clients and the process tools see it.
run() {
    echo "\$ $*"
    eval "$*" 2>&1 | tr -d '\r' | sed "s/\b${pid:-PID}\b/PID/g"
    echo "[${PIPESTATUS[0]}]"
}
request='printf "GET /health HTTP/1.0\r\n\r\n"'

run stockd --port http
run stockd --port 70000
run stockd --data /none
run stockd extra

stockd --port 8080
pid=$(cat /run/stockd.pid)
run curl -s localhost:8080/health
run nc -zv 127.0.0.1 8080
run 'cat /proc/$pid/comm; readlink /proc/$pid/exe; cut -d" " -f1-4 /proc/$pid/stat; grep -E "^(Name|State):" /proc/$pid/status'
run 'pidof stockd; pidof /usr/sbin/stockd; pgrep -a stockd; ps -p $pid -o comm=; ps -o stat= -p $pid | cut -c1; ps -C stockd -o pid= | tr -d " "'
run 'pgrep -F /run/stockd.pid; pgrep -F /run/stockd.pid stockd; pgrep -F /run/stockd.pid other'
run pgrep -F /run/none.pid 2\> /dev/null

sleep 3
run curl -si localhost:8080/
run curl -sf localhost:8080/other
run wget -q --spider http://127.0.0.1:8080/health
run wget -nv -O - http://127.0.0.1:8080/health 2\> /dev/null
run nc -z localhost 8080
run nc -znv 127.0.0.1 8080
run "$request | nc -w 2 127.0.0.1 8080"
run "$request | nc -q 1 127.0.0.1 8080 | tail -1"
run 'ss -ltnp "sport = :8080" | grep -o "users.*pid=[0-9]*"; ss -Hltn | grep -c ":8080 "'
run 'fuser 8080/tcp 2> /dev/null | tr -d " "; echo'

kill -HUP $pid
kill -STOP $pid
sleep 0.5
run 'grep State: /proc/$pid/status'
run nc -z 127.0.0.1 8080
run "$request | nc -w 1 127.0.0.1 8080"
run "curl -sSm 1 localhost:8080/health 2>&1 | sed 's/after [0-9]*/after N/'"
run timeout 2 curl -s --connect-timeout 1 localhost:8080/health
run wget -q -T 1 -t 1 -O - localhost:8080/health
run wget -q --read-timeout=1 --connect-timeout=1 --tries=1 -O - localhost:8080/health
run "exec 3<> /dev/tcp/127.0.0.1/8080; $request >&3; read -t 1 line <&3"

kill $pid
sleep 3
run 'kill -0 $pid'
kill -CONT $pid
sleep 0.5
run 'kill -0 $pid; ls /run/stockd.pid; nc -z 127.0.0.1 8080'
sleep 3
run 'pgrep stockd || ls /run/stockd.pid'

stockd
sleep 3
stockd
sleep 3
run 'pgrep -c stockd; kill -0 $(cat /run/stockd.pid) 2> /dev/null'
pkill -KILL stockd
sleep 1
run ls /run/stockd.pid

run stockd -P /none/stockd.pid
(cd /run; stockd --port 9090 -P second.pid)
pid=$(cat /run/second.pid)
sleep 3
run 'curl -s localhost:9090/health; ps -ww -o args= -p $pid'
kill $pid
sleep 3
run 'ls /run/stockd.pid; test -e /run/second.pid'
