about: Edits in a running pair, after which only the second node restarts corosync.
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
  node1,node2$ systemctl stop pcsd; cp /etc/hosts /root/hosts
before: |
  node1,node2$ cp /root/corosync.conf /etc/corosync/corosync.conf; seq 1000 | head -c 256 > /etc/corosync/authkey; chmod 400 /etc/corosync/authkey
  node1,node2$ systemctl start corosync
  !waitfor node1 15 corosync-quorumtool -s
after: |
  node2[20]$ systemctl restart corosync
reset: |
  node1,node2$ systemctl kill -s KILL corosync; systemctl stop corosync; systemctl reset-failed
  node1,node2$ rm -rf /etc/corosync/corosync.conf /etc/corosync/authkey /var/lib/corosync/* /dev/shm/qb-* /var/log/corosync/*; cat /root/hosts > /etc/hosts; journalctl --rotate; rm -f /var/log/journal/*/*@*
looks:
  unit:
    on: node1,node2
    wait: 5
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
      sizes: {match: 'size (\d+)'}
  log:
    on: node1,node2
    run: journalctl -q -t corosync -o cat | grep -vE 'Service engine (un)?loaded|QB  |WD  |built-in|pmtud|best link|Resetting MTU|no active links|Sync |Completed service' | uniq | head -40
    read:
      started: {has: 'starting up'}
      transport: {match: 'Initializing transport.*'}
      links: {match: 'Configured link number.*'}
      fixed: {match: 'Modified entry.*'}
rows:
  key-regenerated:
    steps: |
      node2$ corosync-keygen
  key-truncated:
    steps: |
      node2$ head -c 100 /etc/corosync/authkey > /root/key; cat /root/key > /etc/corosync/authkey
  key-renamed:
    steps: |
      node2$ mv /etc/corosync/authkey /root/authkey
  secauth-added:
    steps: |
      node2$ sed -i -e '/crypto_/d' -e '/^totem {/a secauth: on' /etc/corosync/corosync.conf
  cipher-none:
    steps: |
      node2$ sed -i 's/aes256/none/' /etc/corosync/corosync.conf
  token-raised:
    steps: |
      node2$ sed -i '/^totem {/a token: 10000\nconsensus: 12000' /etc/corosync/corosync.conf
    # The slower pings bring the link up at about the end of the first wait.
    looks: [unit, unit, quorum, links, warnings, log]
  two-node-removed:
    steps: |
      node2$ sed -i '/two_node/d' /etc/corosync/corosync.conf
  wait-for-all-0:
    steps: |
      node2$ sed -i '/^quorum {/a wait_for_all: 0' /etc/corosync/corosync.conf
  expected-votes-3:
    steps: |
      node2$ sed -i '/^quorum {/a expected_votes: 3' /etc/corosync/corosync.conf
  tie-breaker:
    steps: |
      node2$ sed -i 's/two_node/auto_tie_breaker/' /etc/corosync/corosync.conf
  own-votes-2:
    steps: |
      node2$ sed -i '/nodeid: 2/a quorum_votes: 2' /etc/corosync/corosync.conf
  third-node-added:
    steps: |
      node2$ sed -i -e '/^nodelist {/a node {\nring0_addr: 192.168.90.130\nname: node3\nnodeid: 3\n}' -e '/two_node/d' /etc/corosync/corosync.conf
  quorum-commented-out:
    steps: |
      node2$ sed -i '/^quorum/,/^}/s/^/#/' /etc/corosync/corosync.conf
  own-id-changed:
    steps: |
      node2$ sed -i 's/nodeid: 2/nodeid: 12/' /etc/corosync/corosync.conf
  own-name-changed:
    steps: |
      node2$ sed -i 's/name: node2/name: nodeb/' /etc/corosync/corosync.conf
  moved-to-other-network:
    steps: |
      node1,node2$ sed -i 's/192.168.90/10.0.0/' /etc/corosync/corosync.conf
  own-address-on-other-network:
    steps: |
      node2$ sed -i 's/192.168.90.120/10.0.0.120/' /etc/corosync/corosync.conf
  own-address-is-network:
    steps: |
      node2$ sed -i 's/90.120/90.0/' /etc/corosync/corosync.conf
  peer-address-leading-zero:
    steps: |
      node2$ sed -i 's/90.110/090.110/' /etc/corosync/corosync.conf
  names-for-addresses:
    steps: |
      node2$ sed -i -e 's/192.168.90.110/NODE1/' -e 's/192.168.90.120/node2.example.com./' /etc/corosync/corosync.conf
  peer-is-localhost:
    steps: |
      node2$ sed -i 's/192.168.90.110/localhost/' /etc/corosync/corosync.conf
  packaged-file:
    steps: |
      node2$ sed -i -e '10,15d' -e 's/192.168.90.120/127.0.0.1/' -e 's/node2/node1/' -e 's/nodeid: 2/nodeid: 1/' -e '/two_node/d' -e '/crypto_/d' /etc/corosync/corosync.conf
  config-version-raised:
    steps: |
      node2$ sed -i '/^totem {/a config_version: 7' /etc/corosync/corosync.conf
  comment-of-500:
    steps: |
      node2$ echo "# $(seq -s " " 151)" >> /etc/corosync/corosync.conf
  comment-of-520:
    steps: |
      node2$ echo "# $(seq -s " " 157)" >> /etc/corosync/corosync.conf
  section-without-name:
    steps: |
      node2$ printf '{\n}\n' >> /etc/corosync/corosync.conf
  brace-in-name:
    steps: |
      node2$ sed -i 's/demo/{demo}/' /etc/corosync/corosync.conf
  logging-inside-quorum:
    steps: |
      node2$ sed -i -e '26d' -e '$p' /etc/corosync/corosync.conf
  quorum-commented-out-after-own-votes:
    steps: |
      node2$ sed -i '/nodeid: 2/a quorum_votes: 2' /etc/corosync/corosync.conf; systemctl restart corosync
      !sleep 5
      node2$ sed -i '/^quorum {/,/^}/s/^/#/' /etc/corosync/corosync.conf
  quorum-commented-out-before-peer-restarts:
    steps: |
      node2$ sed -i '/^quorum/,/^}/s/^/#/' /etc/corosync/corosync.conf; systemctl restart corosync
      node1$ systemctl restart corosync
      !sleep 5
  quorum-commented-out-and-restored:
    steps: |
      node2$ sed -i '/^quorum/,/^}/s/^/#/' /etc/corosync/corosync.conf; systemctl restart corosync
      !sleep 5
      node2$ sed -i 's/^#//' /etc/corosync/corosync.conf
