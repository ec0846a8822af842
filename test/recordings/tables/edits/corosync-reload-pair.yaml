about: Edits that are reloaded in a running pair, often after only one file was changed.
nodes: [node1, node2]
files:
  /root/corosync.conf: |
    totem {
        version: 2
        cluster_name: demo
        transport: knet
        crypto_cipher: aes256
        crypto_hash: sha256
    }

    nodelist {
        node {
            ring0_addr: node1.example.com
            name: node1.example.com
            nodeid: 1
        }

        node {
            ring0_addr: node2.example.com
            name: node2.example.com
            nodeid: 2
        }
    }

    quorum {
        provider: corosync_votequorum
        two_node: 1
    }

    logging {
        to_logfile: yes
        logfile: /var/log/corosync/corosync.log
        to_syslog: yes
        timestamp: on
    }
setup: |
  node1,node2$ systemctl stop pcsd; cp /etc/hosts /root/hosts
before: |
  node1,node2$ cp /root/corosync.conf /etc/corosync/corosync.conf; seq 1000 | head -c 256 > /etc/corosync/authkey; chmod 400 /etc/corosync/authkey
  node1,node2$ systemctl start corosync
  !waitfor node1 15 corosync-quorumtool -s
reset: |
  node1,node2$ systemctl kill -s KILL corosync; systemctl stop corosync; systemctl reset-failed
  node1,node2$ rm -rf /etc/corosync/corosync.conf /etc/corosync/authkey /var/lib/corosync/* /dev/shm/qb-* /var/log/corosync/*; cat /root/hosts > /etc/hosts; journalctl --rotate; rm -f /var/log/journal/*/*@*
looks:
  reload:
    on: node1
    limit: 10
    run: corosync-cfgtool -R
  unit:
    on: node1,node2
    wait: 10
    run: systemctl show corosync -p ActiveState -p ExecMainStatus | sort
  quorum:
    on: node1,node2
    limit: 5
    run: corosync-quorumtool -s
    read:
      status: {status: true}
      lines: {match: '^(?!Date|Ring ID)(.*\S)'}
  links:
    on: node1,node2
    limit: 5
    run: corosync-cfgtool -s
  warnings:
    on: node1,node2
    run: journalctl -q -t corosync -p warning -o cat | grep -vE 'WD  |no active links' | sort -u | head -20
    read:
      # A container may neither lock its memory nor run in real time.
      lines: {match: '^(?!.*(?:SCHED_RR|RLIMIT_MEMLOCK))(.+?)(?::\d+ \(size \d+\)!)?$'}
  log:
    on: node1,node2
    run: journalctl -q -t corosync -o cat | grep -vE 'Service engine (un)?loaded|QB  |WD  |built-in|pmtud|best link|Resetting MTU|no active links|Sync |Completed service' | uniq | head -40
    read:
      started: {has: 'starting up'}
      transport: {match: 'Initializing transport.*'}
      links: {match: 'Configured link number.*'}
      fixed: {match: 'Modified entry.*'}
rows:
  token-on-one:
    steps: |
      node1$ sed -i '/^totem {/a token: 5000' /etc/corosync/corosync.conf
  peer-file-broken:
    steps: |
      node2$ sed -i '$d' /etc/corosync/corosync.conf
  own-file-broken:
    steps: |
      node1$ sed -i '$d' /etc/corosync/corosync.conf
      node2$ sed -i '/^totem {/a token: 5000' /etc/corosync/corosync.conf
  key-on-both:
    steps: |
      node1,node2$ seq 2 1000 | head -c 256 > /etc/corosync/authkey
  key-on-one:
    steps: |
      node1$ seq 2 1000 | head -c 256 > /etc/corosync/authkey
  cipher-on-one:
    steps: |
      node1$ sed -i 's/aes256/aes128/' /etc/corosync/corosync.conf
  node-added-on-one:
    steps: |
      node1$ sed -i -e '/^nodelist {/a node {\nring0_addr: 192.168.90.130\nname: node3\nnodeid: 3\n}' -e '/two_node/d' /etc/corosync/corosync.conf
  peer-removed-on-both:
    steps: |
      node1,node2$ sed -i -z 's/node {[^}]*nodeid: 2[^}]*}//' /etc/corosync/corosync.conf
    differs:
      quorum/node2/lines: "not simulated: the daemon then runs without an entry of its own"
      links/node2/output: "not simulated: the daemon then runs without an entry of its own"
      log/node2/links: "not simulated: the daemon then runs without an entry of its own"
  link-added:
    steps: |
      node1,node2$ sed -i -e '/nodeid: 1/a ring1_addr: 10.0.0.110' -e '/nodeid: 2/a ring1_addr: 10.0.0.120' /etc/corosync/corosync.conf
  link-added-on-one:
    steps: |
      node1$ sed -i -e '/nodeid: 1/a ring1_addr: 10.0.0.110' -e '/nodeid: 2/a ring1_addr: 10.0.0.120' /etc/corosync/corosync.conf
  hosts-changed:
    steps: |
      node1,node2$ sed -i 's/90.120/90.121/' /etc/hosts
  votes-on-one:
    steps: |
      node1$ sed -i '/nodeid: 1/a quorum_votes: 3' /etc/corosync/corosync.conf
  config-version-on-one:
    steps: |
      node1$ sed -i '/^totem {/a config_version: 5' /etc/corosync/corosync.conf
