about: Pacemaker's environment file.
nodes: [node1]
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
setup: |
  node1$ systemctl stop pcsd pcsd-ruby; systemctl start corosync
before: |
  node1$ echo PCMK_logfile=/var/log/pacemaker/shop.log > /etc/default/pacemaker; logger -t edit EDIT
reset: |
  node1$ systemctl kill -s KILL pacemaker; systemctl stop pacemaker; rm -f /var/log/pacemaker/*.log* /var/log/shop.log; systemctl reset-failed
looks:
  start: {on: node1, run: systemctl start pacemaker, read: {status: {status: true}}}
  reload: {on: node1, run: systemctl reload pacemaker}
  files:
    on: node1
    wait: 3
    run: systemctl is-active pacemaker; grep -ls pacemaker-controld /var/log/pacemaker/*.log* /var/log/shop.log; true
  journal:
    on: node1
    run: bash /root/log -t pacemakerd | grep -iE 'starting pacemaker|log' | cut -c1-150
    read:
      logs: {has: Starting Pacemaker}
      file: {match: '(?:error|warning): .*'}
rows:
  unchanged:
    steps: |
      node1$ true
    looks: [start, files, journal]
  quoted:
    steps: |
      node1$ sed -i 's/=\(.*\)/="\1"/' /etc/default/pacemaker
    looks: [start, files, journal]
  spaces:
    steps: |
      node1$ sed -i 's/=/ = /' /etc/default/pacemaker
    looks: [start, files, journal]
  export:
    steps: |
      node1$ sed -i 's/^/export /' /etc/default/pacemaker
    looks: [start, files, journal]
  capitals:
    steps: |
      node1$ sed -i 's/logfile/LOGFILE/' /etc/default/pacemaker
    looks: [start, files, journal]
  crlf:
    steps: |
      node1$ sed -i 's/$/\r/' /etc/default/pacemaker
    looks: [start, files, journal]
  twice:
    steps: |
      node1$ echo PCMK_logfile=/var/log/pacemaker/second.log >> /etc/default/pacemaker
    looks: [start, files, journal]
  command-substitution:
    steps: |
      node1$ sed -i 's/shop/$(hostname)/' /etc/default/pacemaker
    looks: [start, files, journal]
  trailing-comment:
    steps: |
      node1$ sed -i 's/$/ # ours/' /etc/default/pacemaker
    looks: [start, files, journal]
  directory-absent:
    steps: |
      node1$ sed -i 's/pacemaker/cluster9/' /etc/default/pacemaker
    looks: [start, files, journal]
  outside-own-directory:
    steps: |
      node1$ sed -i 's/pacemaker.//' /etc/default/pacemaker
    looks: [start, files, journal]
  file-none:
    steps: |
      node1$ sed -i 's/=.*/=none/' /etc/default/pacemaker
    looks: [start, files, journal]
  file-empty:
    steps: |
      node1$ sed -i 's/=.*/=/' /etc/default/pacemaker
    looks: [start, files, journal]
  facility-none:
    steps: |
      node1$ echo PCMK_logfacility=none >> /etc/default/pacemaker
    looks: [start, files, journal]
  facility-unknown:
    steps: |
      node1$ echo PCMK_logfacility=journal >> /etc/default/pacemaker
    looks: [start, files, journal]
  priority-error:
    steps: |
      node1$ echo PCMK_logpriority=error >> /etc/default/pacemaker
    looks: [start, files, journal]
  reloaded:
    steps: |
      node1$ systemctl start pacemaker; sleep 2
      node1$ sed -i 's/shop/second/' /etc/default/pacemaker
    looks: [reload, files]
