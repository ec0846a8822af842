about: "`haproxy.cfg`, in front of one web server."
nodes: [node1]
files:
  /root/good: |
    defaults
      mode http
      timeout connect 5s
      timeout client 30s
      timeout server 30s
    frontend shop
      bind *:8080
      default_backend web
    backend web
      balance roundrobin
      server one 192.168.90.110:80 check
setup: |
  node1$ systemctl stop pcsd pcsd-ruby; echo shop > /var/www/html/index.html; systemctl start apache2
  node1$ sed -i /^Restart=/d /lib/systemd/system/haproxy.service; systemctl daemon-reload
before: |
  node1$ cp /root/good /etc/haproxy/haproxy.cfg
reset: |
  node1$ systemctl stop haproxy; systemctl reset-failed
looks:
  check:
    on: node1
    run: haproxy -c -f /etc/haproxy/haproxy.cfg
    read:
      status: {status: true}
      alerts: {match: '^\[ALERT\] +\(\d+\) : (.{1,110})'}
      warnings: {match: '^\[WARNING\] +\(\d+\) : (.{1,110})'}
  start: {on: node1, run: systemctl start haproxy, read: {status: {status: true}}}
  reload: {on: node1, run: systemctl reload haproxy, read: {status: {status: true}}}
  client: {on: node1, wait: 1, run: "curl -s -m 4 -o /dev/null -w '%{http_code}' http://192.168.90.110:8080/"}
rows:
  crlf:
    steps: |
      node1$ sed -i 's/$/\r/' /etc/haproxy/haproxy.cfg
    looks: [check, start, client]
  last-newline-missing:
    steps: |
      node1$ printf %s "$(cat /root/good)" > /etc/haproxy/haproxy.cfg
    looks: [check, start, client]
  section-misspelt:
    steps: |
      node1$ sed -i 's/^backend/backnd/' /etc/haproxy/haproxy.cfg
    looks: [check, start, client]
  first-section-misspelt:
    steps: |
      node1$ sed -i 's/^defaults/default/' /etc/haproxy/haproxy.cfg
    looks: [check, start, client]
  section-without-name:
    steps: |
      node1$ sed -i 's/^backend web/backend/' /etc/haproxy/haproxy.cfg
    looks: [check, start, client]
  section-twice:
    steps: |
      node1$ tail -3 /root/good >> /etc/haproxy/haproxy.cfg
    looks: [check, start, client]
  braces:
    steps: |
      node1$ sed -i 's/^backend web/& {/; $a }' /etc/haproxy/haproxy.cfg
    looks: [check, start, client]
  semicolon:
    steps: |
      node1$ sed -i 's/roundrobin/&;/' /etc/haproxy/haproxy.cfg
    looks: [check, start, client]
  backend-unknown:
    steps: |
      node1$ sed -i 's/default_backend web/default_backend www/' /etc/haproxy/haproxy.cfg
    looks: [check, start, client]
  backend-not-used:
    steps: |
      node1$ sed -i '/default_backend/d' /etc/haproxy/haproxy.cfg
    looks: [check, start, client]
  bind-missing:
    steps: |
      node1$ sed -i '/bind/d' /etc/haproxy/haproxy.cfg
    looks: [check, start, client]
  bind-without-port:
    steps: |
      node1$ sed -i 's/.:8080/192.168.90.110/' /etc/haproxy/haproxy.cfg
    looks: [check, start, client]
  bind-only-port:
    steps: |
      node1$ sed -i 's/.:8080/8080/' /etc/haproxy/haproxy.cfg
    looks: [check, start, client]
  bind-port-in-use:
    steps: |
      node1$ sed -i 's/8080/80/' /etc/haproxy/haproxy.cfg
    looks: [check, start, client]
  bind-address-absent:
    steps: |
      node1$ sed -i 's/.:8080/192.168.90.200:8080/' /etc/haproxy/haproxy.cfg
    looks: [check, start, client]
  bind-in-backend:
    steps: |
      node1$ sed -i '/bind/d; $a bind *:8080' /etc/haproxy/haproxy.cfg
    looks: [check, start, client]
    differs:
      client/node1/output: "not simulated: the real port accepts clients and never answers"
  server-without-name:
    steps: |
      node1$ sed -i 's/ one//' /etc/haproxy/haproxy.cfg
    looks: [check, start, client]
  server-without-port:
    steps: |
      node1$ sed -i 's/:80 / /' /etc/haproxy/haproxy.cfg
    looks: [check, start, client]
  server-port-wrong:
    steps: |
      node1$ sed -i 's/:80 /:81 /' /etc/haproxy/haproxy.cfg
    looks: [check, start, client]
  server-unknown-host:
    steps: |
      node1$ sed -i 's/192.168.90.110/web9/' /etc/haproxy/haproxy.cfg
    looks: [check, start, client]
  server-name-twice:
    steps: |
      node1$ sed -i '$p' /etc/haproxy/haproxy.cfg
    looks: [check, start, client]
  server-in-frontend:
    steps: |
      node1$ sed -i '/bind/a server two 192.168.90.110:80' /etc/haproxy/haproxy.cfg
    looks: [check, start, client]
  check-misspelt:
    steps: |
      node1$ sed -i 's/check/chek/' /etc/haproxy/haproxy.cfg
    looks: [check, start, client]
  mode-misspelt:
    steps: |
      node1$ sed -i 's/mode http/mode https/' /etc/haproxy/haproxy.cfg
    looks: [check, start, client]
  modes-differ:
    steps: |
      node1$ sed -i '$a mode tcp' /etc/haproxy/haproxy.cfg
    looks: [check, start, client]
  timeouts-missing:
    steps: |
      node1$ sed -i '/timeout/d' /etc/haproxy/haproxy.cfg
    looks: [check, start, client]
  timeout-unit-unknown:
    steps: |
      node1$ sed -i 's/5s/5sec/' /etc/haproxy/haproxy.cfg
    looks: [check, start, client]
  option-misspelt:
    steps: |
      node1$ sed -i '$a option httpcheck' /etc/haproxy/haproxy.cfg
    looks: [check, start, client]
  mistake-reloaded:
    steps: |
      node1$ systemctl start haproxy
      node1$ sed -i 's/balance/balanse/' /etc/haproxy/haproxy.cfg
    looks: [reload, client]
