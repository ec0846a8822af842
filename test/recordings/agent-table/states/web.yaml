heartbeat:apache:
  timeout: 16
  setup: cp -a /etc/apache2 /root/apache2
  left: >-
    pgrep -x apache2 > /dev/null && echo server; test -e /run/apache2/apache2.pid && echo pid file;
    pgrep -x tail > /dev/null && echo bystander
  reset: |
    systemctl stop apache2 nginx; pkill -9 -x apache2; pkill -9 -x tail; systemctl reset-failed
    rm -rf /run/apache2/*.pid /etc/apache2; cp -a /root/apache2 /etc/apache2; mkdir -p /var/log/apache2; sleep 0.3
  states:
    stopped: {}
    running: { started: true }
    started by systemd: { run: systemctl start apache2 }
    dead: { started: true, run: pkill -9 -x apache2; sleep 1 }
    main process dead: { started: true, run: kill -9 $(cat /run/apache2/apache2.pid); sleep 1 }
    frozen: { started: true, run: pkill -STOP -x apache2 }
    frozen, with time to spare: { started: true, run: pkill -STOP -x apache2, changed: { CRM_meta_timeout: 4000 }, timeout: 24 }
    pid file removed: { started: true, run: rm /run/apache2/apache2.pid }
    pid of another process:
      run: mkdir -p /run/apache2; nohup tail -f /dev/null 2>&1 & echo $! > /run/apache2/apache2.pid
    port taken: { run: systemctl start nginx }
    program missing: { hide: [/usr/sbin/apache2] }
    program removed: { started: true, hide: [/usr/sbin/apache2] }
    client missing: { started: true, hide: [/usr/bin/wget, /usr/bin/curl] }
    configuration missing: { parameters: { configfile: /etc/apache2/none.conf } }
    configuration removed: { started: true, hide: [/etc/apache2/apache2.conf] }
    syntax error: { run: echo Nonsense >> /etc/apache2/apache2.conf }
    syntax error while running: { started: true, run: echo Nonsense >> /etc/apache2/apache2.conf }
    log directory missing: { run: rm -r /var/log/apache2 }
    wrong status page: { started: true, changed: { statusurl: 'http://localhost/none' } }
    wrong status port: { parameters: { statusurl: 'http://localhost:81/server-status' } }
    wrong pattern: { started: true, changed: { testregex: nonsense } }
    status page for 127.0.0.1, asked at the node's address:
      run: sed -i 's/Require local/Require ip 127.0.0.1/' /etc/apache2/mods-available/status.conf
      parameters: &node-address { statusurl: 'http://192.168.90.110/server-status' }
    status page for the node's network, asked at the node's address:
      run: &network-only sed -i 's,Require local,Require ip 192.168.90.0/24,' /etc/apache2/mods-available/status.conf
      parameters: *node-address
    status page for the node's network, asked with curl:
      run: *network-only
      parameters: { <<: *node-address, client: curl }
    status page for the node's network, without wget:
      run: *network-only
      parameters: *node-address
      hide: [/usr/bin/wget]
    status page denied: { run: &denied sed -i 's/Require local/Require all denied/' /etc/apache2/mods-available/status.conf }
    status page denied, and named: { run: *denied, parameters: &status { statusurl: 'http://127.0.0.1/server-status' } }
    status page denied while running:
      started: true
      run: sed -i 's/Require local/Require all denied/' /etc/apache2/mods-available/status.conf; apache2ctl graceful; sleep 2
      parameters: *status
    status module disabled: { run: rm /etc/apache2/mods-enabled/status.* }
    status module disabled, and its page named: { run: rm /etc/apache2/mods-enabled/status.*, parameters: *status }
    listens on one address: { run: &one-address echo 'Listen 192.168.90.110:80' > /etc/apache2/ports.conf }
    listens on one address, asked at localhost: { run: *one-address, parameters: *status }
    listens on an absent address: { run: echo 'Listen 192.168.90.222:80' > /etc/apache2/ports.conf }
    listens on another port: { run: echo 'Listen 8080' > /etc/apache2/ports.conf }
    started by hand: { run: apache2ctl start; sleep 1 }
    started by hand with another pid file:
      run: sed -i 's,^PidFile.*,PidFile /run/own.pid,' /etc/apache2/apache2.conf; apache2ctl start; sleep 1; cp /root/apache2/apache2.conf /etc/apache2
      undo: rm -f /run/own.pid
    page unreadable:
      run: chmod 600 /var/www/html/index.html
      parameters: { statusurl: 'http://127.0.0.1/index.html' }
      undo: chmod 644 /var/www/html/index.html

heartbeat:nginx:
  timeout: 16
  parameters: { configfile: /etc/nginx/nginx.conf }
  setup: cp -a /etc/nginx /root/nginx
  left: >-
    pgrep -x nginx > /dev/null && echo server; test -e /run/nginx.pid && echo pid file;
    pgrep -x tail > /dev/null && echo bystander
  reset: |
    systemctl stop apache2 nginx; pkill -9 -x nginx; pkill -9 -x tail; systemctl reset-failed
    rm -rf /run/nginx.pid /etc/nginx /usr/sbin/httpd; cp -a /root/nginx /etc/nginx; mkdir -p /var/log/nginx; sleep 0.3
  states:
    stopped: {}
    running: { started: true }
    started by systemd: { run: systemctl start nginx }
    dead: { started: true, run: pkill -9 -x nginx; sleep 1 }
    main process dead: { started: true, run: kill -9 $(cat /run/nginx.pid); sleep 1 }
    frozen: { started: true, run: pkill -STOP -x nginx, timeout: 40 }
    frozen, level 10: { started: true, run: pkill -STOP -x nginx, changed: { OCF_CHECK_LEVEL: 10 }, timeout: 30 }
    no status page, level 10: { started: true, changed: { OCF_CHECK_LEVEL: 10 } }
    status page named: { started: true, changed: { status10url: 'http://localhost/', status10regex: nginx|apache, OCF_CHECK_LEVEL: 10 } }
    pid file removed: { started: true, run: rm /run/nginx.pid }
    pid of another process: { run: 'nohup tail -f /dev/null 2>&1 & echo $! > /run/nginx.pid' }
    port taken: { run: systemctl start apache2 }
    program missing: { hide: [/usr/sbin/nginx] }
    program removed: { started: true, hide: [/usr/sbin/nginx] }
    Apache as httpd: { run: ln -s apache2 /usr/sbin/httpd }
    Apache as httpd, nginx named: { run: ln -s apache2 /usr/sbin/httpd, parameters: { httpd: /usr/sbin/nginx } }
    wrong program: { parameters: { httpd: /usr/sbin/none } }
    configuration missing: { parameters: { configfile: /etc/nginx/none.conf } }
    configuration removed: { started: true, hide: [/etc/nginx/nginx.conf] }
    no configuration named: { parameters: { configfile: null } }
    syntax error: { run: echo 'nonsense;' >> /etc/nginx/nginx.conf }
    syntax error while running: { started: true, run: echo 'nonsense;' >> /etc/nginx/nginx.conf }
    log directory missing: { run: rm -r /var/log/nginx }
    started by hand: { run: nginx; sleep 1 }
    started by hand with another pid file:
      run: sed 's,/run/nginx.pid,/run/own.pid,' /etc/nginx/nginx.conf > /etc/nginx/own.conf; nginx -c /etc/nginx/own.conf; sleep 1
      undo: rm -f /run/own.pid
    listens on an absent address: { run: "echo 'server { listen 192.168.90.222:81; }' > /etc/nginx/conf.d/own.conf" }
    status page for 127.0.0.1, asked at the node's address:
      run: "echo 'server { listen 81; location / { stub_status; allow 127.0.0.1; deny all; } }' > /etc/nginx/conf.d/own.conf; nginx; sleep 1"
      parameters: { status10url: 'http://192.168.90.110:81/', OCF_CHECK_LEVEL: 10 }
    status page denied:
      run: "echo 'server { listen 81; location / { stub_status; deny all; } }' > /etc/nginx/conf.d/own.conf; nginx; sleep 1"
      parameters: { status10url: 'http://127.0.0.1:81/', OCF_CHECK_LEVEL: 10 }

heartbeat:tomcat:
  limit: The recorder's nodes have no Tomcat.
  parameters: { java_home: /usr/lib/jvm/default-java, catalina_home: /usr/share/tomcat10 }
  states:
    program missing: {}
