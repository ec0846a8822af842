run() {
    echo "\$ $*"
    start-stop-daemon "$@" 2>&1 | sed "s/\b${pid:-PID}\b/PID/g"
    echo "[${PIPESTATUS[0]}]"
}
file='--pidfile /run/stockd.pid'
program='--exec /usr/sbin/stockd'

run
run --stop
run --start $file
run --status $file
run --status $program
run --stop $file
run --stop $program --oknodo
run --stop --name stockd
for command in --start --stop --status; do run $command --exec /usr/sbin/none; done
run --start $program --test -- --port 1
run --start $program -- --port http

run --start $file $program
pid=$(cat /run/stockd.pid)
run --start $file $program
run --start $file --startas /usr/sbin/stockd --oknodo
run --status $file --name stockd
run --status $file --name other
run --stop $file --test
run --stop $file --retry later

kill -STOP $pid
run --stop $file --retry TERM/1
run --stop $file --retry 1
run --status $file
run --stop $file --remove-pidfile
run --status $file

run --start --background --make-pidfile --pidfile /run/sleep.pid --exec /usr/bin/sleep -- 100
sleep 1
run --status --pidfile /run/sleep.pid --exec /usr/bin/sleep
run --status --pidfile /run/sleep.pid $program
run --stop --pidfile /run/sleep.pid --retry 5 --remove-pidfile
run --status --pidfile /run/sleep.pid
