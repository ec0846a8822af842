heartbeat:Dummy: &dummy
  parameters: { state: /run/app/r.state }
  setup: mkdir /run/app
  left: &state ls /run/app
  reset: &no-state rm -rf /run/app; mkdir /run/app
  states: &state-file
    stopped: {}
    running: { started: true }
    state file removed: { started: true, run: rm /run/app/r.state }
    directory missing: { run: rmdir /run/app }
    state file is a directory: { run: mkdir /run/app/r.state }

pacemaker:Dummy:
  <<: *dummy
  states:
    <<: *state-file
    state file holds a code: { run: echo 1 > /run/app/r.state }
    wrong sleep: { parameters: { op_sleep: long } }
    start fails here: { parameters: { fail_start_on: node1.example.com } }

pacemaker:Stateful: &stateful
  <<: *dummy
  cluster: true
  promotable: true
  left: cat /run/app/r.state
  states:
    <<: *state-file
    promoted: { started: true, run: sed -i 's/Unpromoted/Promoted/; s/slave/master/' /run/app/r.state }
    state file garbled: { started: true, run: echo nonsense > /run/app/r.state }

heartbeat:Stateful: *stateful

pacemaker:attribute:
  <<: *dummy
  cluster: true
  left: ls /run/app; attrd_updater -Q -n opa-r | grep -o 'value="[0-9]"'
  reset: rm -rf /run/app; mkdir /run/app; attrd_updater -D -n opa-r
  states:
    <<: *state-file
    attribute changed: { started: true, run: attrd_updater -n opa-r -U 5 }
    attribute removed: { started: true, run: attrd_updater -D -n opa-r }
    equal values: { parameters: { active_value: 1, inactive_value: 1 } }

pacemaker:HealthCPU: &health
  <<: *dummy
  cluster: true
  states:
    <<: *state-file
    wrong limit: { parameters: { red_limit: low } }

pacemaker:HealthIOWait: *health

pacemaker:SysInfo: &system
  cluster: true
  timeout: 30
  parameters: { pidfile: /run/app/r.state }
  setup: mkdir /run/app
  left: *state
  reset: *no-state
  states:
    stopped: {}
    running: { started: true }
    directory missing: { run: rmdir /run/app }
    disk missing: { parameters: { disks: /nowhere } }
    with a delay: { parameters: { delay: 5s } }
    with a delay in seconds: { parameters: { delay: 5 } }
    with a unit: { parameters: { disk_unit: G } }
    with a limit: { parameters: { min_disk_free: 1G, disk_unit: G } }

heartbeat:SysInfo: *system

heartbeat:Delay:
  parameters: { startdelay: 0, stopdelay: 0, mondelay: 0 }
  reset: &no-marker rm -f /run/resource-agents/*
  timeout: 5
  states:
    stopped: {}
    running: { started: true }
    state file removed: { started: true, run: rm -f /run/resource-agents/* }
    delay longer than the timeout: { parameters: { startdelay: 60 } }
    wrong delay: { parameters: { startdelay: 5s } }
    wrong delay while running: { started: true, changed: { stopdelay: soon } }

heartbeat:MailTo:
  parameters: { email: root@localhost }
  setup: &mail printf '#!/bin/sh\ncat > /dev/null\n' > /usr/bin/mail; chmod +x /usr/bin/mail
  reset: *no-marker
  states:
    stopped: {}
    running: { started: true }
    program missing: { hide: [/usr/bin/mail] }
    program removed: { started: true, hide: [/usr/bin/mail] }
    program fails: { run: echo 'exit 1' >> /usr/bin/mail, undo: *mail }
    no address: { parameters: { email: null } }
    wrong address: { parameters: { email: not an address } }

heartbeat:symlink:
  parameters: { link: /srv/app/link, target: /srv/app/target }
  setup: &files rm -rf /srv/app; mkdir /srv/app; touch /srv/app/target /srv/app/other
  left: ls /srv/app; readlink /srv/app/link
  reset: *files
  states:
    stopped: {}
    running: { started: true }
    link removed: { started: true, run: rm /srv/app/link }
    target missing: { run: rm /srv/app/target }
    target removed: { started: true, run: rm /srv/app/target }
    directory missing: { parameters: { link: /nowhere/link } }
    file in the way: { run: touch /srv/app/link }
    file in the way, with a suffix: { run: touch /srv/app/link, parameters: { backup_suffix: .old } }
    directory in the way: { run: mkdir /srv/app/link }
    link to another file: { run: ln -s /srv/app/other /srv/app/link }
    link to nothing: { run: ln -s /srv/app/none /srv/app/link }
    no link: { parameters: { link: null } }
    no target: { parameters: { target: null } }

heartbeat:anything:
  parameters: { binfile: /usr/bin/tail, cmdline_options: -f /dev/null, pidfile: /run/app.pid, stop_timeout: 3 }
  left: >-
    pgrep -x tail > /dev/null && echo server; test -e /run/app.pid && echo pid file;
    pgrep -f '^sleep 600' > /dev/null && echo bystander
  reset: pkill -9 -x tail; pkill -9 -f '^sleep 600'; rm -f /run/app.pid; sleep 0.2
  states:
    stopped: {}
    running: { started: true }
    dead: { started: true, run: pkill -9 -x tail; sleep 1 }
    frozen: { started: true, run: pkill -STOP -x tail }
    pid file removed: { started: true, run: rm /run/app.pid }
    pid file empty: { run: touch /run/app.pid }
    pid of another process: { run: 'nohup sleep 600 2>&1 & echo $! > /run/app.pid' }
    pid file's directory missing: { parameters: { pidfile: /nowhere/app.pid } }
    program missing: { parameters: { binfile: /usr/bin/none } }
    program removed: { started: true, changed: { binfile: /usr/bin/none } }
    no program: { parameters: { binfile: null } }
    unknown user: { parameters: { user: nosuchuser } }
    working directory missing: { parameters: { workdir: /nowhere } }
    log directory missing: { parameters: { logfile: /nowhere/app.log } }
    hook fails: { started: true, changed: { monitor_hook: /usr/bin/false } }

heartbeat:VirtualDomain:
  limit: The table's nodes have no libvirt. The recordings `virtual-domain` and `migration` run the agent with guests.
  parameters: { config: /etc/guest.xml }
  states:
    program missing: { run: "echo '<domain><name>guest</name></domain>' > /etc/guest.xml", undo: rm /etc/guest.xml }

# boothd hangs as it starts on Linux 7, so record this on Debian 12's own kernel, without QUORATE_KERNEL_DIR.
pacemaker:booth-site:
  kernel: true
  retries: true
  timeout: 30
  cluster: true
  setup: >-
    printf '%s\n' 'transport = UDP' 'port = 9929' 'site = 192.168.90.110' 'site = 192.168.90.120'
    'arbitrator = 192.168.90.130' 'ticket = "web"' > /etc/booth/booth.conf
  left: pgrep -x boothd > /dev/null && echo server
  reset: pkill -9 -x boothd; rm -f /run/booth/*; sleep 0.3
  states:
    stopped: {}
    running: { started: true }
    dead: { started: true, run: pkill -9 -x boothd; sleep 1 }
    frozen: { started: true, run: pkill -STOP -x boothd }
    program missing: { hide: [/usr/sbin/boothd] }
    configuration missing: { hide: [/etc/booth/booth.conf] }
    address missing: { run: sed -i s/90.110/90.150/ /etc/booth/booth.conf, undo: sed -i s/90.150/90.110/ /etc/booth/booth.conf }
