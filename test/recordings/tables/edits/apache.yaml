about: Apache's status page and `Listen`.
nodes: [node1]
files:
  /root/good: |
    Listen 80
    <Location /server-status>
      SetHandler server-status
      Require local
    </Location>
setup: |
  node1$ systemctl stop pcsd pcsd-ruby; rm /etc/apache2/mods-enabled/status.conf; echo 'ServerName node1' > /etc/apache2/conf-enabled/name.conf
before: |
  node1$ cp /root/good /etc/apache2/ports.conf
reset: |
  node1$ systemctl stop apache2; systemctl reset-failed
looks:
  check:
    on: node1
    run: apache2ctl -t 2>&1 | grep -v "error log"
    read:
      # The line of the stock file's Include depends on its comments.
      message: {match: '^(?:apache2: Syntax error on line \d+ of \S+apache2.conf: )?(.+)'}
  start: {on: node1, run: systemctl start apache2, read: {status: {status: true}}}
  reload: {on: node1, run: systemctl reload apache2, read: {status: {status: true}}}
  page:
    on: node1
    wait: 0.5
    run: for host in 127.0.0.1 192.168.90.110; do curl -s -m 4 -o /dev/null -w '%{http_code}\n' http://$host/server-status; done
rows:
  crlf:
    steps: |
      node1$ sed -i 's/$/\r/' /etc/apache2/ports.conf
    looks: [check, start, page]
  lower-case:
    steps: |
      node1$ sed -i 's/Location/location/; s/SetHandler/sethandler/; s/Require/require/' /etc/apache2/ports.conf
    looks: [check, start, page]
  end-missing:
    steps: |
      node1$ sed -i '$d' /etc/apache2/ports.conf
    looks: [check, start, page]
  end-without-slash:
    steps: |
      node1$ sed -i 's/<.Location>/<Location>/' /etc/apache2/ports.conf
    looks: [check, start, page]
  end-misspelt:
    steps: |
      node1$ sed -i 's/<.Location>/<\/Locaton>/' /etc/apache2/ports.conf
    looks: [check, start, page]
  start-missing:
    steps: |
      node1$ sed -i '2d' /etc/apache2/ports.conf
    looks: [check, start, page]
  angle-missing:
    steps: |
      node1$ sed -i 's/status>/status/' /etc/apache2/ports.conf
    looks: [check, start, page]
  path-without-slash:
    steps: |
      node1$ sed -i 's/ .server-status>/ server-status>/' /etc/apache2/ports.conf
    looks: [check, start, page]
  directory-for-location:
    steps: |
      node1$ sed -i 's/Location/Directory/' /etc/apache2/ports.conf
    looks: [check, start, page]
  one-line:
    steps: |
      node1$ sed -i '2,5c <Location /server-status> SetHandler server-status Require local </Location>' /etc/apache2/ports.conf
    looks: [check, start, page]
  handler-misspelt:
    steps: |
      node1$ sed -i 's/Handler server-status/Handler server_status/' /etc/apache2/ports.conf
    looks: [check, start, page]
  directive-misspelt:
    steps: |
      node1$ sed -i 's/SetHandler/SetHandle/' /etc/apache2/ports.conf
    looks: [check, start, page]
  directive-with-space:
    steps: |
      node1$ sed -i 's/SetHandler/Set Handler/' /etc/apache2/ports.conf
    looks: [check, start, page]
  semicolons:
    steps: |
      node1$ sed -i '/^  /s/$/;/' /etc/apache2/ports.conf
    looks: [check, start, page]
  trailing-comment:
    steps: |
      node1$ sed -i 's/Handler server-status/& # for the agent/' /etc/apache2/ports.conf
    looks: [check, start, page]
  require-localhost:
    steps: |
      node1$ sed -i 's/local/localhost/' /etc/apache2/ports.conf
    looks: [check, start, page]
  require-address-without-ip:
    steps: |
      node1$ sed -i 's/local/127.0.0.1/' /etc/apache2/ports.conf
    looks: [check, start, page]
  require-ip:
    steps: |
      node1$ sed -i 's/local/ip 127.0.0.1/' /etc/apache2/ports.conf
    looks: [check, start, page]
  require-ip-name:
    steps: |
      node1$ sed -i 's/local/ip localhost/' /etc/apache2/ports.conf
    looks: [check, start, page]
  require-all:
    steps: |
      node1$ sed -i 's/local/all/' /etc/apache2/ports.conf
    looks: [check, start, page]
  require-outside:
    steps: |
      node1$ sed -i '/Require/d; $a Require local' /etc/apache2/ports.conf
    looks: [check, start, page]
  old-access:
    steps: |
      node1$ sed -i 's/Require local/Order deny,allow\nDeny from all\nAllow from 127.0.0.1/' /etc/apache2/ports.conf
    looks: [check, start, page]
  old-access-with-space:
    steps: |
      node1$ sed -i 's/Require local/Order deny, allow/' /etc/apache2/ports.conf
    looks: [check, start, page]
  listen-missing:
    steps: |
      node1$ sed -i '1d' /etc/apache2/ports.conf
    looks: [check, start, page]
  listen-twice:
    steps: |
      node1$ sed -i '1p' /etc/apache2/ports.conf
    looks: [check, start, page]
  listen-overlaps:
    steps: |
      node1$ sed -i '1a Listen 192.168.90.110:80' /etc/apache2/ports.conf
    looks: [check, start, page]
  listen-address:
    steps: |
      node1$ sed -i 's/80/192.168.90.110:80/' /etc/apache2/ports.conf
    looks: [check, start, page]
  listen-address-absent:
    steps: |
      node1$ sed -i 's/80/192.168.90.200:80/' /etc/apache2/ports.conf
    looks: [check, start, page]
  listen-without-port:
    steps: |
      node1$ sed -i 's/80/192.168.90.110/' /etc/apache2/ports.conf
    looks: [check, start, page]
  listen-space:
    steps: |
      node1$ sed -i 's/80/192.168.90.110 80/' /etc/apache2/ports.conf
    looks: [check, start, page]
  listen-in-location:
    steps: |
      node1$ sed -i '1d; 2a Listen 80' /etc/apache2/ports.conf
    looks: [check, start, page]
  port-reloaded:
    steps: |
      node1$ systemctl start apache2
      node1$ sed -i 's/80/81/' /etc/apache2/ports.conf
    looks: [reload, page]
  mistake-reloaded:
    steps: |
      node1$ systemctl start apache2
      node1$ sed -i 's/Require/Requre/' /etc/apache2/ports.conf
    looks: [reload, page]
