about: Two nodes whose corosync.conf, authkey or /etc/hosts differ, or are wrong in the same way.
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
after: |
  node1,node2$ systemctl start corosync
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
  unchanged:
    steps: |
      node1,node2$ true
  cluster-name-differs:
    steps: |
      node2$ sed -i 's|cluster_name: .*|cluster_name: other|' /etc/corosync/corosync.conf
  key-differs:
    steps: |
      node2$ seq 2 1000 | head -c 256 > /etc/corosync/authkey
  key-with-newline:
    steps: |
      node2$ echo >> /etc/corosync/authkey
  key-differs-without-crypto:
    steps: |
      node1,node2$ sed -i '/crypto_/d' /etc/corosync/corosync.conf
      node2$ seq 2 1000 | head -c 256 > /etc/corosync/authkey
  cipher-differs:
    steps: |
      node2$ sed -i 's/aes256/aes128/' /etc/corosync/corosync.conf
  hash-differs:
    steps: |
      node2$ sed -i 's/sha256/sha1/' /etc/corosync/corosync.conf
  crypto-on-one:
    steps: |
      node2$ sed -i '/crypto_/d' /etc/corosync/corosync.conf
  crypto-model-differs:
    steps: |
      node2$ sed -i '/^totem {/a crypto_model: openssl' /etc/corosync/corosync.conf
  udpu:
    steps: |
      node1,node2$ sed -i -e 's/knet/udpu/' -e '/crypto_/d' /etc/corosync/corosync.conf
  udp:
    steps: |
      node1,node2$ sed -i -e 's/knet/udp/' -e '/crypto_/d' /etc/corosync/corosync.conf
  udpu-meets-knet:
    steps: |
      node1,node2$ sed -i '/crypto_/d' /etc/corosync/corosync.conf
      node2$ sed -i 's/knet/udpu/' /etc/corosync/corosync.conf
  udpu-meets-encrypted-knet:
    steps: |
      node2$ sed -i -e 's/knet/udpu/' -e '/crypto_/d' /etc/corosync/corosync.conf
  udp-cluster-name-differs:
    steps: |
      node1,node2$ sed -i -e 's/knet/udp/' -e '/crypto_/d' /etc/corosync/corosync.conf
      node2$ sed -i 's|cluster_name: .*|cluster_name: other|' /etc/corosync/corosync.conf
  port-differs:
    steps: |
      node2$ sed -i '/^totem {/a interface {\nmcastport: 5415\n}' /etc/corosync/corosync.conf
  token-differs:
    steps: |
      node2$ sed -i '/^totem {/a token: 5000' /etc/corosync/corosync.conf
  link-mode-differs:
    steps: |
      node2$ sed -i '/^totem {/a link_mode: active' /etc/corosync/corosync.conf
  compression-on-one:
    steps: |
      node2$ sed -i '/^totem {/a knet_compression_model: zlib' /etc/corosync/corosync.conf
  config-version-differs:
    steps: |
      node1$ sed -i '/^totem {/a config_version: 2' /etc/corosync/corosync.conf
      node2$ sed -i '/^totem {/a config_version: 1' /etc/corosync/corosync.conf
  config-version-on-one:
    steps: |
      node1$ sed -i '/^totem {/a config_version: 2' /etc/corosync/corosync.conf
  two-node-on-one:
    steps: |
      node2$ sed -i '/two_node/d' /etc/corosync/corosync.conf
  votes-differ:
    steps: |
      node1$ sed -i '/nodeid: 1/a quorum_votes: 2' /etc/corosync/corosync.conf
  expected-votes-on-one:
    steps: |
      node2$ sed -i 's/two_node: 1/expected_votes: 5/' /etc/corosync/corosync.conf
  quorum-on-one:
    steps: |
      node2$ sed -i '/^quorum {/,/^}/d' /etc/corosync/corosync.conf
  quorum-on-neither:
    steps: |
      node1,node2$ sed -i '/^quorum {/,/^}/d' /etc/corosync/corosync.conf
  ids-swapped-on-one:
    steps: |
      node2$ sed -i -e '13s/1/2/' -e '19s/2/1/' /etc/corosync/corosync.conf
  own-id-differs:
    steps: |
      node2$ sed -i 's/nodeid: 2/nodeid: 3/' /etc/corosync/corosync.conf
  order-differs:
    steps: |
      node2$ sed -i -e '11,13y/1/2/' -e '17,19y/2/1/' /etc/corosync/corosync.conf
  names-differ:
    steps: |
      node2$ sed -i 's/ name: node\(.\).*/ name: node\1/' /etc/corosync/corosync.conf
  names-missing:
    steps: |
      node1,node2$ sed -i -e 's/addr: node1.*/addr: 192.168.90.110/' -e 's/addr: node2.*/addr: 192.168.90.120/' -e '/ name:/d' /etc/corosync/corosync.conf
  third-node-on-one:
    steps: |
      node2$ sed -i '/^nodelist {/a node {\nring0_addr: 192.168.90.130\nname: node3\nnodeid: 3\n}' /etc/corosync/corosync.conf
  peer-missing-on-one:
    steps: |
      node2$ sed -i -z 's/node {[^}]*nodeid: 1[^}]*}//' /etc/corosync/corosync.conf
  addresses-swapped:
    steps: |
      node1,node2$ sed -i -e '11s/node1/node2/' -e '17s/node2/node1/' /etc/corosync/corosync.conf
  peer-address-mistyped-on-one:
    steps: |
      node1$ sed -i '17s/node2.*/192.168.90.121/' /etc/corosync/corosync.conf
  address-mistyped-on-both:
    steps: |
      node1,node2$ sed -i '17s/node2.*/192.168.90.121/' /etc/corosync/corosync.conf
  other-network-on-one:
    steps: |
      node2$ sed -i -e '11s/node1.*/10.0.0.110/' -e '17s/node2.*/10.0.0.120/' /etc/corosync/corosync.conf
  second-link-on-one:
    steps: |
      node2$ sed -i -e '/nodeid: 1/a ring1_addr: 10.0.0.110' -e '/nodeid: 2/a ring1_addr: 10.0.0.120' /etc/corosync/corosync.conf
  second-link-mistyped:
    steps: |
      node1,node2$ sed -i -e '/nodeid: 1/a ring1_addr: 10.0.0.110' -e '/nodeid: 2/a ring1_addr: 10.0.0.121' /etc/corosync/corosync.conf
  links-crossed:
    steps: |
      node1$ sed -i -e '/nodeid: 1/a ring1_addr: 10.0.0.110' -e '/nodeid: 2/a ring1_addr: 10.0.0.120' /etc/corosync/corosync.conf
      node2$ sed -i -e 's/ring0/ring1/' -e '/nodeid: 1/a ring0_addr: 10.0.0.110' -e '/nodeid: 2/a ring0_addr: 10.0.0.120' /etc/corosync/corosync.conf
  hosts-debian-loopback:
    steps: |
      node1$ sed -i '1a 127.0.1.1 node1.example.com node1' /etc/hosts
      node2$ sed -i '1a 127.0.1.1 node2.example.com node2' /etc/hosts
  hosts-loopback-on-one:
    steps: |
      node1$ sed -i '1s/$/ node1.example.com/' /etc/hosts
  hosts-loopback-last:
    steps: |
      node1$ printf '127.0.1.1 node1.example.com\n' >> /etc/hosts
  hosts-loopback-with-addresses:
    steps: |
      node1,node2$ sed -i -e 's/addr: node1.*/addr: 192.168.90.110/' -e 's/addr: node2.*/addr: 192.168.90.120/' /etc/corosync/corosync.conf
      node1$ sed -i '1a 127.0.1.1 node1.example.com node1' /etc/hosts
  hosts-peer-stale:
    steps: |
      node1$ sed -i 's/90.120/90.121/' /etc/hosts
  hosts-own-stale:
    steps: |
      node1$ sed -i 's/90.110/90.111/' /etc/hosts
  hosts-stale-line-first:
    steps: |
      node1$ sed -i '1a 192.168.90.121 node2.example.com' /etc/hosts
  hosts-other-network-first:
    steps: |
      node1,node2$ sed -i '1a 10.0.0.110 node1.example.com\n10.0.0.120 node2.example.com' /etc/hosts
  key-differs-and-peer-mistyped:
    steps: |
      node2$ seq 2 1000 | head -c 256 > /etc/corosync/authkey
      node1$ sed -i '17s/node2.*/192.168.90.121/' /etc/corosync/corosync.conf
  key-differs-and-peer-missing:
    steps: |
      node2$ seq 2 1000 | head -c 256 > /etc/corosync/authkey
      node1$ sed -i -z 's/node {[^}]*nodeid: 2[^}]*}//' /etc/corosync/corosync.conf
  key-differs-openssl:
    steps: |
      node1,node2$ sed -i '/^totem {/a crypto_model: openssl' /etc/corosync/corosync.conf
      node2$ seq 2 1000 | head -c 256 > /etc/corosync/authkey
  keys-differ-at-the-end:
    steps: |
      node1,node2$ seq 2000 > /etc/corosync/authkey
      node2$ echo >> /etc/corosync/authkey
  name-doubled:
    steps: |
      node1,node2$ sed -i -e 's/addr: node1.*/addr: 192.168.90.110/' -e 's/addr: node2.*/addr: 192.168.90.120/' -e 's/ name: node2/ name: node1/' /etc/corosync/corosync.conf
  address-doubled:
    steps: |
      node1,node2$ sed -i '17s/node2/node1/' /etc/corosync/corosync.conf
  names-swapped:
    steps: |
      node1,node2$ sed -i -e 's/addr: node1.*/addr: 192.168.90.110/' -e 's/addr: node2.*/addr: 192.168.90.120/' -e '12s/node1/node2/' -e '18s/node2/node1/' /etc/corosync/corosync.conf
  peer-address-missing-on-one:
    steps: |
      node1$ sed -i '17d' /etc/corosync/corosync.conf
  link-number-differs:
    steps: |
      node2$ sed -i 's/ring0/ring1/' /etc/corosync/corosync.conf
  link-transport-on-one:
    steps: |
      node2$ sed -i '/^totem {/a interface {\nknet_transport: sctp\n}' /etc/corosync/corosync.conf
    differs:
      links/node2/output: "not simulated: no recorded kernel had SCTP"
      warnings/node2/lines: "not simulated: no recorded kernel had SCTP"
  udpu-peer-missing-on-one:
    steps: |
      node1,node2$ sed -i -e 's/knet/udpu/' -e '/crypto_/d' /etc/corosync/corosync.conf
      node2$ sed -i -z 's/node {[^}]*nodeid: 1[^}]*}//' /etc/corosync/corosync.conf
  udpu-peer-mistyped-on-one:
    steps: |
      node1,node2$ sed -i -e 's/knet/udpu/' -e '/crypto_/d' /etc/corosync/corosync.conf
      node1$ sed -i '17s/node2.*/192.168.90.121/' /etc/corosync/corosync.conf
  udpu-own-id-differs:
    steps: |
      node1,node2$ sed -i -e 's/knet/udpu/' -e '/crypto_/d' /etc/corosync/corosync.conf
      node2$ sed -i 's/nodeid: 2/nodeid: 3/' /etc/corosync/corosync.conf
  udpu-meets-udp:
    steps: |
      node1$ sed -i -e 's/knet/udpu/' -e '/crypto_/d' /etc/corosync/corosync.conf
      node2$ sed -i -e 's/knet/udp/' -e '/crypto_/d' /etc/corosync/corosync.conf
  udpu-hosts-loopback:
    steps: |
      node1,node2$ sed -i -e 's/knet/udpu/' -e '/crypto_/d' /etc/corosync/corosync.conf
      node1$ sed -i '1a 127.0.1.1 node1.example.com' /etc/hosts
  expected-votes-lower-on-one:
    steps: |
      node2$ sed -i 's/two_node/expected_votes/' /etc/corosync/corosync.conf
  peer-votes-on-one:
    steps: |
      node1$ sed -i '/nodeid: 2/a quorum_votes: 2' /etc/corosync/corosync.conf
  netmtu-differs:
    steps: |
      node2$ sed -i '/^totem {/a netmtu: 1400' /etc/corosync/corosync.conf
  udpu-meets-udp-on-other-port:
    steps: |
      node1,node2$ sed -i -e 's/knet/udpu/' -e '/crypto_/d' /etc/corosync/corosync.conf
      node2$ sed -i -e 's/udpu/udp/' -e '/^totem {/a interface {\nmcastport: 5415\n}' /etc/corosync/corosync.conf
  udpu-lacks-udp-peer:
    steps: |
      node1,node2$ sed -i -e 's/knet/udpu/' -e '/crypto_/d' /etc/corosync/corosync.conf
      node1$ sed -i -z 's/node {[^}]*nodeid: 2[^}]*}//' /etc/corosync/corosync.conf
      node2$ sed -i 's/udpu/udp/' /etc/corosync/corosync.conf
  udpu-peer-address-wrong-on-one:
    steps: |
      node1,node2$ sed -i -e 's/knet/udpu/' -e '/crypto_/d' /etc/corosync/corosync.conf
      node1$ sed -i 's/addr: node2.*/addr: 192.168.90.121/' /etc/corosync/corosync.conf
