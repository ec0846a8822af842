about: Edits that are reloaded with corosync-cfgtool -R, on a node whose peer is off.
nodes: [node1]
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
            ring0_addr: 192.168.90.110
            name: node1
            nodeid: 1
        }

        node {
            ring0_addr: 192.168.90.120
            name: node2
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
  node1$ systemctl stop pcsd; cp /etc/hosts /root/hosts
before: |
  node1$ cp /root/corosync.conf /etc/corosync/corosync.conf; seq 1000 | head -c 256 > /etc/corosync/authkey; chmod 400 /etc/corosync/authkey
  node1$ systemctl start corosync
reset: |
  node1$ systemctl kill -s KILL corosync; systemctl stop corosync; systemctl reset-failed
  node1$ rm -rf /etc/corosync/corosync.conf /etc/corosync/authkey /var/lib/corosync/* /dev/shm/qb-* /var/log/corosync/*; cat /root/hosts > /etc/hosts; journalctl --rotate; rm -f /var/log/journal/*/*@*
looks:
  reload:
    on: node1
    limit: 10
    run: corosync-cfgtool -R
  unit:
    on: node1
    wait: 0.5
    run: systemctl show corosync -p ActiveState -p ExecMainStatus | sort
  quorum:
    on: node1
    limit: 5
    run: corosync-quorumtool -s
    read:
      status: {status: true}
      lines: {match: '^(?!Date|Ring ID)(.*\S)'}
  links:
    on: node1
    limit: 5
    run: corosync-cfgtool -s
  warnings:
    on: node1
    run: journalctl -q -t corosync -p warning -o cat | grep -vE 'WD  |no active links' | sort -u | head -20
    read:
      # A container may neither lock its memory nor run in real time.
      lines: {match: '^(?!.*(?:SCHED_RR|RLIMIT_MEMLOCK))(.+?)(?::\d+ \(size \d+\)!)?$'}
  log:
    on: node1
    run: journalctl -q -t corosync -o cat | grep -vE 'Service engine (un)?loaded|QB  |WD  |built-in|pmtud|best link|Resetting MTU|no active links|Sync |Completed service' | uniq | head -40
    read:
      started: {has: 'starting up'}
      transport: {match: 'Initializing transport.*'}
      links: {match: 'Configured link number.*'}
      fixed: {match: 'Modified entry.*'}
  cmap:
    on: node1
    limit: 5
    run: corosync-cmapctl | grep -vE '^(internal_|resources|runtime|config|logging)'; corosync-cmapctl runtime.config.totem.token runtime.config.totem.consensus
rows:
  unchanged:
    steps: |
      node1$ true
  file-missing:
    steps: |
      node1$ rm /etc/corosync/corosync.conf
  brace-missing:
    steps: |
      node1$ sed -i '$d' /etc/corosync/corosync.conf
  number-wrong:
    steps: |
      node1$ sed -i '/^totem {/a token: 5s' /etc/corosync/corosync.conf
  token:
    steps: |
      node1$ sed -i '/^totem {/a token: 5000' /etc/corosync/corosync.conf
  token-too-low:
    steps: |
      node1$ sed -i '/^totem {/a token: 10' /etc/corosync/corosync.conf
  consensus:
    steps: |
      node1$ sed -i '/^totem {/a consensus: 9000' /etc/corosync/corosync.conf
  version-3:
    steps: |
      node1$ sed -i 's|version: .*|version: 3|' /etc/corosync/corosync.conf
  cluster-name:
    steps: |
      node1$ sed -i 's|cluster_name: .*|cluster_name: other|' /etc/corosync/corosync.conf
  cluster-name-removed:
    steps: |
      node1$ sed -i '/cluster_name/d' /etc/corosync/corosync.conf
  transport:
    steps: |
      node1$ sed -i -e 's/knet/udpu/' -e '/crypto_/d' /etc/corosync/corosync.conf
  transport-wrong:
    steps: |
      node1$ sed -i 's/knet/tcp/' /etc/corosync/corosync.conf
  ip-version:
    steps: |
      node1$ sed -i '/^totem {/a ip_version: ipv4' /etc/corosync/corosync.conf
  link-mode:
    steps: |
      node1$ sed -i '/^totem {/a link_mode: active' /etc/corosync/corosync.conf
  cipher:
    steps: |
      node1$ sed -i 's/aes256/aes128/' /etc/corosync/corosync.conf
  crypto-removed:
    steps: |
      node1$ sed -i '/crypto_/d' /etc/corosync/corosync.conf
  hash-removed:
    steps: |
      node1$ sed -i '/crypto_hash/d' /etc/corosync/corosync.conf
  key-replaced:
    steps: |
      node1$ seq 2 1000 | head -c 256 > /etc/corosync/authkey
  key-missing:
    steps: |
      node1$ rm /etc/corosync/authkey
  port:
    steps: |
      node1$ sed -i '/^totem {/a interface {\nmcastport: 5415\n}' /etc/corosync/corosync.conf
  link-priority:
    steps: |
      node1$ sed -i '/^totem {/a interface {\nknet_link_priority: 5\n}' /etc/corosync/corosync.conf
  link-transport:
    steps: |
      node1$ sed -i '/^totem {/a interface {\nknet_transport: sctp\n}' /etc/corosync/corosync.conf
  two-node-removed:
    steps: |
      node1$ sed -i '/two_node/d' /etc/corosync/corosync.conf
  wait-for-all-0:
    steps: |
      node1$ sed -i '/^quorum {/a wait_for_all: 0' /etc/corosync/corosync.conf
  expected-votes-1:
    steps: |
      node1$ sed -i 's/two_node/expected_votes/' /etc/corosync/corosync.conf
  last-man-standing:
    steps: |
      node1$ sed -i '/^quorum {/a last_man_standing: 1' /etc/corosync/corosync.conf
  tie-breaker:
    steps: |
      node1$ sed -i 's/two_node/auto_tie_breaker/' /etc/corosync/corosync.conf
  own-votes:
    steps: |
      node1$ sed -i '/nodeid: 1/a quorum_votes: 3' /etc/corosync/corosync.conf
  quorum-removed:
    steps: |
      node1$ sed -i '/^quorum {/,/^}/d' /etc/corosync/corosync.conf
  provider-misspelt:
    steps: |
      node1$ sed -i 's/corosync_votequorum/votequorum/' /etc/corosync/corosync.conf
  node-added:
    steps: |
      node1$ sed -i '/^nodelist {/a node {\nring0_addr: 192.168.90.130\nname: node3\nnodeid: 3\n}' /etc/corosync/corosync.conf
  node-added-without-id:
    steps: |
      node1$ sed -i '/^nodelist {/a node {\nring0_addr: 192.168.90.130\nname: node3\n}' /etc/corosync/corosync.conf
    differs:
      quorum/node1/lines: "not simulated: the refused reload damages the nodelist in cmap"
      links/node1/output: "not simulated: the refused reload damages the nodelist in cmap"
  node-added-with-same-id:
    steps: |
      node1$ sed -i '/^nodelist {/a node {\nring0_addr: 192.168.90.130\nname: node3\nnodeid: 2\n}' /etc/corosync/corosync.conf
  node-added-unresolvable:
    steps: |
      node1$ sed -i '/^nodelist {/a node {\nring0_addr: node9\nname: node9\nnodeid: 3\n}' /etc/corosync/corosync.conf
  peer-removed:
    steps: |
      node1$ sed -i -z 's/node {[^}]*nodeid: 2[^}]*}//' /etc/corosync/corosync.conf
  own-node-removed:
    steps: |
      node1$ sed -i -z 's/node {[^}]*nodeid: 1[^}]*}//' /etc/corosync/corosync.conf
    differs:
      quorum/node1/lines: "not simulated: the daemon then runs without an entry of its own"
      links/node1/output: "not simulated: the daemon then runs without an entry of its own"
      log/node1/links: "not simulated: the daemon then runs without an entry of its own"
      cmap/node1/output: "not simulated: the daemon then runs without an entry of its own"
  nodelist-removed:
    steps: |
      node1$ sed -i '/^nodelist {/,/^}/d' /etc/corosync/corosync.conf
    differs:
      quorum/node1/lines: "not simulated: the daemon then runs without an entry of its own"
      links/node1/output: "not simulated: the daemon then runs without an entry of its own"
      cmap/node1/output: "not simulated: the daemon then runs without an entry of its own"
  peer-address:
    steps: |
      node1$ sed -i 's/90.120/90.121/' /etc/corosync/corosync.conf
  own-address:
    steps: |
      node1$ sed -i 's/192.168.90.110/10.0.0.110/' /etc/corosync/corosync.conf
  peer-id:
    steps: |
      node1$ sed -i 's/nodeid: 2/nodeid: 5/' /etc/corosync/corosync.conf
  own-id:
    steps: |
      node1$ sed -i 's/nodeid: 1/nodeid: 5/' /etc/corosync/corosync.conf
    differs:
      quorum/node1/lines: "not simulated: the daemon then runs without an entry of its own"
      links/node1/output: "not simulated: the daemon then runs without an entry of its own"
      cmap/node1/output: "not simulated: the daemon then runs without an entry of its own"
  names:
    steps: |
      node1$ sed -i 's/name: node/name: host/' /etc/corosync/corosync.conf
  link-added:
    steps: |
      node1$ sed -i -e '/nodeid: 1/a ring1_addr: 10.0.0.110' -e '/nodeid: 2/a ring1_addr: 10.0.0.120' /etc/corosync/corosync.conf
  link-added-to-one:
    steps: |
      node1$ sed -i '/nodeid: 1/a ring1_addr: 10.0.0.110' /etc/corosync/corosync.conf
  link-renumbered:
    steps: |
      node1$ sed -i 's/ring0/ring1/' /etc/corosync/corosync.conf
  logging-wrong:
    steps: |
      node1$ sed -i 's|timestamp: .*|timestamp: yes|' /etc/corosync/corosync.conf
  logfile-folder-missing:
    steps: |
      node1$ sed -i 's|log/corosync/|log/cluster/|' /etc/corosync/corosync.conf
