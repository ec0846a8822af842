about: Three nodes, of which one has another corosync.conf or authkey. The third starts last.
nodes: [node1, node2, node3]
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
        timestamp: on
    }
setup: |
  node1,node2,node3$ systemctl stop pcsd; cp /etc/hosts /root/hosts
before: |
  node1,node2,node3$ cp /root/corosync.conf /etc/corosync/corosync.conf; seq 1000 | head -c 256 > /etc/corosync/authkey; chmod 400 /etc/corosync/authkey
after: |
  node1,node2$ systemctl start corosync
  !sleep 4
  node3$ systemctl start corosync
reset: |
  node1,node2,node3$ systemctl kill -s KILL corosync; systemctl stop corosync; systemctl reset-failed
  node1,node2,node3$ rm -rf /etc/corosync/corosync.conf /etc/corosync/authkey /var/lib/corosync/* /dev/shm/qb-* /var/log/corosync/*; cat /root/hosts > /etc/hosts; journalctl --rotate; rm -f /var/log/journal/*/*@*
looks:
  unit:
    on: node1,node2,node3
    wait: 14
    run: systemctl show corosync -p ActiveState -p ExecMainStatus | sort
  quorum:
    on: node1,node2,node3
    limit: 5
    run: corosync-quorumtool -s
    read:
      status: {status: true}
      lines: {match: '^(?!Date|Ring ID)(.*\S)'}
  links:
    on: node1,node2,node3
    limit: 5
    run: corosync-cfgtool -s
  warnings:
    on: node1,node2,node3
    run: journalctl -q -t corosync -p warning -o cat | grep -vE 'WD  |no active links' | sort -u | head -20
    read:
      # A container may neither lock its memory nor run in real time.
      lines: {match: '^(?!.*(?:SCHED_RR|RLIMIT_MEMLOCK))(.+?)(?::\d+ \(size \d+\)!)?$'}
      sizes: {match: 'size (\d+)'}
  log:
    on: node1,node2,node3
    run: journalctl -q -t corosync -o cat | grep -vE 'Service engine (un)?loaded|QB  |WD  |built-in|pmtud|best link|Resetting MTU|no active links|Sync |Completed service' | uniq | head -40
    read:
      started: {has: 'starting up'}
      transport: {match: 'Initializing transport.*'}
      links: {match: 'Configured link number.*'}
      fixed: {match: 'Modified entry.*'}
rows:
  third-unknown-to-one:
    steps: |
      node2$ sed -i -z 's/node {[^}]*nodeid: 3[^}]*}//' /etc/corosync/corosync.conf
  third-unknown-to-both:
    steps: |
      node1,node2$ sed -i -z 's/node {[^}]*nodeid: 3[^}]*}//' /etc/corosync/corosync.conf
  third-lacks-one:
    steps: |
      node3$ sed -i -z 's/node {[^}]*nodeid: 2[^}]*}//' /etc/corosync/corosync.conf
  key-differs:
    steps: |
      node3$ seq 2 1000 | head -c 256 > /etc/corosync/authkey
  third-mistyped-on-one:
    steps: |
      node1$ sed -i 's/90.130/90.131/' /etc/corosync/corosync.conf
  two-node-left-in:
    steps: |
      node1,node2,node3$ sed -i '/^quorum {/a two_node: 1' /etc/corosync/corosync.conf
  third-outdated:
    steps: |
      node1,node2$ sed -i '/^totem {/a config_version: 2' /etc/corosync/corosync.conf
      node3$ sed -i '/^totem {/a config_version: 1' /etc/corosync/corosync.conf
  third-newer:
    steps: |
      node1,node2$ sed -i '/^totem {/a config_version: 1' /etc/corosync/corosync.conf
      node3$ sed -i '/^totem {/a config_version: 2' /etc/corosync/corosync.conf
  fourth-on-third:
    steps: |
      node3$ sed -i '/^nodelist {/a node {\nring0_addr: 192.168.90.140\nname: node4\nnodeid: 4\n}' /etc/corosync/corosync.conf
  third-has-no-votes:
    steps: |
      node1,node2,node3$ sed -i '/nodeid: 3/a quorum_votes: 0' /etc/corosync/corosync.conf
  udpu:
    steps: |
      node1,node2,node3$ sed -i -e 's/knet/udpu/' -e '/crypto_/d' /etc/corosync/corosync.conf
  udp-on-third:
    steps: |
      node1,node2,node3$ sed -i -e 's/knet/udpu/' -e '/crypto_/d' /etc/corosync/corosync.conf
      node3$ sed -i 's/udpu/udp/' /etc/corosync/corosync.conf
