about: sbd's settings, with one disk and a watchdog. sbd starts with corosync.
nodes: [node1]
kernels: true
files:
  /root/log: |
    journalctl -o cat -n 120 -t edit "$@" | tac | sed '/^EDIT/,$d' | tac
  /etc/corosync/corosync.conf: |
    totem {
      version: 2
      cluster_name: shop
    }
    quorum {
      provider: corosync_votequorum
    }
    nodelist {
      node {
        name: node1.example.com
        ring0_addr: 192.168.90.110
        nodeid: 1
      }
    }
  /root/good: |
    SBD_DEVICE="/dev/vdb"
    SBD_PACEMAKER=yes
    SBD_STARTMODE=always
    SBD_DELAY_START=no
    SBD_WATCHDOG_DEV=/dev/watchdog
    SBD_WATCHDOG_TIMEOUT=30
    SBD_TIMEOUT_ACTION=flush,reboot
    SBD_OPTS=
setup: |
  node1$ sbd -d /dev/vdb -1 30 -4 60 create; cp /root/good /etc/default/sbd; systemctl enable sbd
  node1$ mkdir /etc/systemd/system/sbd.service.d; printf '[Service]\nTimeoutStartSec=15\nRestart=no\n' > /etc/systemd/system/sbd.service.d/short.conf; systemctl daemon-reload
before: |
  node1$ logger -t edit EDIT
reset: |
  node1$ systemctl stop corosync; cp /root/good /etc/default/sbd; systemctl reset-failed
looks:
  start: {on: node1, run: systemctl start corosync, read: {status: {status: true}}}
  restart: {on: node1, run: systemctl restart sbd}
  units:
    on: node1
    wait: 2
    run: for unit in sbd corosync; do systemctl is-active -q $unit && echo $unit; done; true
  watchers:
    on: node1
    run: ps -eo args | grep '^sbd'
    read:
      kinds: {match: 'watcher: (\S+)'}
  log:
    on: node1
    run: bash /root/log -t sbd
    read:
      errors: {match: '(?:error|crit): +\w+: (.*)'}
      watchdog: {match: "Using watchdog device (\\S+)"}
  complaint: {on: node1, run: bash /root/log -t sbd | head -1}
rows:
  unchanged:
    steps: |
      node1$ true
    looks: [start, units, watchers, log]
  device-commented:
    steps: |
      node1$ sed -i 's/^SBD_DEVICE/#&/' /etc/default/sbd
    looks: [start, units, watchers, log]
  device-misspelt:
    steps: |
      node1$ sed -i 's/SBD_DEVICE/SBD_DEVICES/' /etc/default/sbd
    looks: [start, units, watchers, log]
  device-absent:
    steps: |
      node1$ sed -i 's/vdb/vdx/' /etc/default/sbd
    looks: [start, units, watchers, log]
  device-spaces:
    steps: |
      node1$ sed -i 's/DEVICE=/DEVICE = /' /etc/default/sbd
    looks: [start, units, watchers, log]
  device-export:
    steps: |
      node1$ sed -i 's/^SBD_DEVICE/export &/' /etc/default/sbd
    looks: [start, units, watchers, log]
  device-open-quote:
    steps: |
      node1$ sed -i 's/vdb"/vdb/' /etc/default/sbd
    looks: [start, units, watchers, log]
  device-trailing-comment:
    steps: |
      node1$ sed -i 's/"\/dev\/vdb"/\/dev\/vdb # the LUN/' /etc/default/sbd
    looks: [start, units, watchers, log]
  device-trailing-semicolon:
    steps: |
      node1$ sed -i 's/vdb"/vdb;"/' /etc/default/sbd
    looks: [start, units, watchers, log]
  devices-with-comma:
    steps: |
      node1$ sed -i 's/vdb/vdb,\/dev\/vdc/' /etc/default/sbd
    looks: [start, units, watchers, log]
  restarted-by-hand:
    steps: |
      node1$ systemctl start corosync; sleep 2
      node1$ sed -i '1d' /etc/default/sbd
    looks: [restart, units, watchers]
  file-missing:
    steps: |
      node1$ rm /etc/default/sbd
    looks: [start, units, watchers, log]
  device-without-header:
    steps: |
      node1$ sed -i 's/vdb/vdc/' /etc/default/sbd
    looks: [start, units, watchers, log]
  device-set-twice:
    steps: |
      node1$ sed -i '1i SBD_DEVICE="/dev/vdx"' /etc/default/sbd
    looks: [start, units, watchers, log]
  device-listed-twice:
    steps: |
      node1$ sed -i 's/vdb/vdb;\/dev\/vdb/' /etc/default/sbd
    looks: [start, units, watchers, log]
  second-device-absent:
    steps: |
      node1$ sed -i 's/vdb/vdb;\/dev\/vdx/' /etc/default/sbd
    looks: [start, units, watchers, log]
  watchdog-commented:
    steps: |
      node1$ sed -i 's/^SBD_WATCHDOG_DEV/#&/' /etc/default/sbd
    looks: [start, units, watchers, log]
  watchdog-null:
    steps: |
      node1$ sed -i 's/dev\/watchdog/dev\/null/' /etc/default/sbd
    looks: [start, units, watchers, log]
  watchdog-timeout-with-unit:
    steps: |
      node1$ sed -i 's/TIMEOUT=30/&s/' /etc/default/sbd
    looks: [start, units, watchers, log]
  pacemaker-off:
    steps: |
      node1$ sed -i 's/PACEMAKER=yes/PACEMAKER=no/' /etc/default/sbd
    looks: [start, units, watchers, log]
  start-mode-misspelt:
    steps: |
      node1$ sed -i 's/always/allways/' /etc/default/sbd
    looks: [start, units, watchers, log]
  delay-in-seconds:
    steps: |
      node1$ sed -i 's/DELAY_START=no/DELAY_START=4/' /etc/default/sbd
    looks: [start, units, watchers, log]
  timeout-action-misspelt:
    steps: |
      node1$ sed -i 's/flush,reboot/flush,restart/' /etc/default/sbd
    looks: [start, units, watchers, log]
  option-unknown:
    steps: |
      node1$ sed -i 's/SBD_OPTS=/&"-x"/' /etc/default/sbd
    looks: [start, units, watchers, complaint]
