# An agent that notes its calls. FAIL='N:CODE …' sets the exit code of the Nth call, and ROLES makes it promotable.
cat > /tmp/spy <<'SPY'
#!/bin/bash
read -r calls state < /tmp/spy.state
code=3
case $1 in
    start) code=0 state=0 ;;
    stop) code=0 state=7 ;;
    monitor) code=$state ;;
    validate-all) code=0 ;;
    meta-data) code=0; cat /tmp/spy.xml ;;
    promote | demote | notify | reload) [ -n "$ROLES" ] && code=0 ;;
esac
echo "$((++calls)) $state" > /tmp/spy.state
for failure in $FAIL; do [ "${failure%:*}" = $calls ] && code=${failure#*:}; done
[ -n "$NOISE" ] && echo "said in call $calls" >&2
[ -n "$NOISE" ] && [ $1 != meta-data ] && echo "printed in call $calls"
echo "$1 $OCF_RESKEY_CRM_meta_interval $OCF_RESKEY_CRM_meta_timeout $OCF_RESOURCE_INSTANCE $OCF_RESKEY_a $OCF_TESTER_FAIL_HAVE_BINARY $__OCF_ACTION" >> /tmp/spy.calls
exit $code
SPY
chmod 755 /tmp/spy
cp /usr/share/stockd/meta-data.xml /tmp/spy.xml

try() {
    echo "== $ROLES $FAIL $*"
    echo "0 ${STATE:-7}" > /tmp/spy.state
    : > /tmp/spy.calls
    chmod 666 /tmp/spy.state /tmp/spy.calls /tmp/spy.xml
    ocf-tester -n r "$@" /tmp/spy 2>&1
    echo "[$?]" $(cut -d' ' -f1 /tmp/spy.calls)
}

try -o 'a=b c'
cat /tmp/spy.calls
ROLES=1 NOISE=1 FAIL='31:0' try -v | grep -v '^ *<'
NOISE=1 FAIL='10:1 14:1' try
NOISE=1 FAIL='4:6' try -v | grep -v '^ *<'
STATE=0 try -v | grep -v '^ *<'
ROLES=1 FAIL=5:8 try -v | grep -v '^ *<'
FAIL='1:1 3:1 4:3 6:0 7:1 9:7 10:7 11:1 12:0 15:0 17:1 18:1 19:1 21:0 22:7 23:1' try
ROLES=1 FAIL='14:1 15:1 17:1 19:1 20:1' try
for failures in 3:3 5:3 5:8 '5:0 6:1' 8:1 16:1 20:1 7:5 '24:0 25:0' '24:0 25:1' '24:1 25:0' 24:0; do FAIL=$failures try; done
for failures in 16:1 18:1; do ROLES=1 FAIL=$failures try -q; done

sed -i /DOCTYPE/d /tmp/spy.xml
try -q | grep '^[*[]'
echo '<resource-agent>' > /tmp/spy.xml
try -q | grep '^[*[]'
chmod 700 /tmp/spy
try -q | grep '^[*[]'

for words in '' '/tmp/spy' '-n r /tmp/none'; do
    ocf-tester $words 2> /tmp/errors
    echo "[$?] $(head -1 /tmp/errors)"
done

. /usr/lib/ocf/lib/heartbeat/ocf-shellfuncs
OCF_TESTER_FAIL_HAVE_BINARY=1 have_binary ls
echo $?
