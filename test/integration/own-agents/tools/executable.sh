# How a running stockd is found once its file is moved, replaced or removed.
# Debian's pidof misses a moved program by its old path. The simulator has another pidof, so that isn't compared.
look() {
    echo "== $1"
    readlink /proc/$pid/exe
    readlink -f /proc/$pid/exe
    [ -x /proc/$pid/exe ] && echo 'it leads to a file'
    [ /proc/$pid/exe -ef /usr/sbin/stockd ] && echo 'that is the installed one'
    cat /proc/$pid/comm
    pgrep -cx stockd
    pidof stockd | wc -w
    [ "$1" = moved ] || pidof /usr/sbin/stockd | wc -w
    start-stop-daemon --status --pidfile /run/stockd.pid --name stockd
    echo "by name: $?"
    start-stop-daemon --status --pidfile /run/stockd.pid --exec /usr/sbin/stockd 2>&1
    echo "by file: $?"
}

restart() {
    pkill -KILL -x stockd
    sleep 1
    /usr/sbin/stockd
    pid=$(cat /run/stockd.pid)
}

cp -p /usr/sbin/stockd /root/stockd
restart
look untouched

mv /usr/sbin/stockd /usr/sbin/stockd.old
look moved
mv /usr/sbin/stockd.old /usr/sbin/stockd
look 'moved back'

cp -p /root/stockd /usr/sbin/stockd.new
mv /usr/sbin/stockd.new /usr/sbin/stockd
look replaced

restart
look restarted

rm /usr/sbin/stockd
look removed
cp -p /root/stockd /usr/sbin/stockd
look restored

pkill -KILL -x stockd
rm /root/stockd
