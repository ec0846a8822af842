about: An administrator's edits of corosync.conf and authkey, on the first of three nodes to start.
nodes: [node1]
image: labs
files:
  /root/corosync.conf: |
    totem {
        version: 2
        cluster_name: billing
        transport: knet
        token: 5000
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

        node {
            ring0_addr: 192.168.90.130
            name: node3
            nodeid: 3
        }
    }

    quorum {
        provider: corosync_votequorum
    }

    logging {
        to_logfile: yes
        logfile: /var/log/corosync/corosync.log
        to_syslog: yes
    }
setup: |
  node1$ systemctl stop pcsd
before: |
  node1$ cp /root/corosync.conf /etc/corosync/corosync.conf; seq 1000 | head -c 256 > /etc/corosync/authkey; chmod 400 /etc/corosync/authkey
after: |
  node1$ systemctl start corosync
reset: |
  node1$ systemctl kill -s KILL corosync; systemctl stop corosync; systemctl reset-failed
  node1$ rm -rf /etc/corosync/corosync.conf /etc/corosync/authkey /var/lib/corosync/* /dev/shm/qb-* /var/log/corosync/*; journalctl --rotate; rm -f /var/log/journal/*/*@*
looks:
  unit:
    on: node1
    wait: 1
    run: systemctl show corosync -p ActiveState -p ExecMainStatus | sort
  message:
    on: node1
    run: journalctl -q -t corosync -o cat | grep -vE 'Service engine (un)?loaded|QB  |WD  |built-in|SCHED_RR|RLIMIT_MEMLOCK' | uniq | head -40
    read:
      reason: {match: '(?:[Pp]arser? error|[Cc]onfiguration error|Can.t open|Could not (?:open|read)|Could only read).*'}
      serving: {has: 'ready to provide service'}
  quorum:
    on: node1
    limit: 5
    run: corosync-quorumtool -s
    read:
      status: {status: true}
      expected: {match: 'Expected votes: +(\d+)'}
      needed: {match: '^Quorum: +(\d+)'}
      flags: {match: '^Flags: +(\S.*\S)'}
  timers:
    on: node1
    limit: 5
    run: corosync-cmapctl runtime.config.totem.token runtime.config.totem.consensus
    read:
      token: {match: 'totem.token \S+ = (\d+)'}
      consensus: {match: 'totem.consensus \S+ = (\d+)'}
rows:
  token-in-seconds:
    steps: |
      node1$ sed -i 's/token: 5000/token: 10s/' /etc/corosync/corosync.conf
  token-with-equals-sign:
    steps: |
      node1$ sed -i 's/token: 5000/token = 10000/' /etc/corosync/corosync.conf
  comment-after-token:
    steps: |
      node1$ sed -i 's/token: 5000/token: 20000 # survives snapshots/' /etc/corosync/corosync.conf
  new-token-above-the-old-one:
    steps: |
      node1$ sed -i 's/version: 2/&\n    token: 30000/' /etc/corosync/corosync.conf
  token-raised-past-consensus:
    steps: |
      node1$ sed -i 's/token: 5000/token: 30000\n    consensus: 6000/' /etc/corosync/corosync.conf
  pasted-node-keeps-its-id:
    steps: |
      node1$ sed -i 's/nodeid: 3/nodeid: 2/' /etc/corosync/corosync.conf
  removed-node-leaves-its-brace:
    steps: |
      node1$ sed -i '23,26d' /etc/corosync/corosync.conf
  second-link-forgotten-for-one-node:
    steps: |
      node1$ sed -i -e 's/name: node1/ring1_addr: 10.0.0.110\n        &/' -e 's/name: node2/ring1_addr: 10.0.0.120\n        &/' /etc/corosync/corosync.conf
  udpu-from-an-old-guide:
    steps: |
      node1$ sed -i 's/transport: knet/transport: udpu/' /etc/corosync/corosync.conf
  renumbered-before-the-interfaces:
    steps: |
      node1$ sed -i 's/192.168.90/192.168.91/' /etc/corosync/corosync.conf
  log-moved-to-red-hat-path:
    steps: |
      node1$ sed -i 's|/var/log/corosync/|/var/log/cluster/|' /etc/corosync/corosync.conf
  two-node-left-after-growing:
    steps: |
      node1$ sed -i 's/provider: corosync_votequorum/&\n    two_node: 1/' /etc/corosync/corosync.conf
  expected-votes-lowered-for-the-survivor:
    steps: |
      node1$ sed -i 's/provider: corosync_votequorum/&\n    expected_votes: 1/' /etc/corosync/corosync.conf
  saved-on-windows:
    steps: |
      node1$ sed -i 's/$/\r/' /etc/corosync/corosync.conf
  passphrase-as-key:
    steps: |
      node1$ echo 'billing-cluster-2026' > /etc/corosync/authkey
