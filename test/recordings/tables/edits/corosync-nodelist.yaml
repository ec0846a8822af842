about: Mistakes in the nodelist, and in the names that /etc/hosts gives it.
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
after: |
  node1$ systemctl start corosync
reset: |
  node1$ systemctl kill -s KILL corosync; systemctl stop corosync; systemctl reset-failed
  node1$ rm -rf /etc/corosync/corosync.conf /etc/corosync/authkey /var/lib/corosync/* /dev/shm/qb-* /var/log/corosync/*; cat /root/hosts > /etc/hosts; journalctl --rotate; rm -f /var/log/journal/*/*@*
looks:
  unit:
    on: node1
    wait: 0.3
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
      sizes: {match: 'size (\d+)'}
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
  own-id-missing:
    steps: |
      node1$ sed -i '/nodeid: 1/d' /etc/corosync/corosync.conf
  peer-id-missing:
    steps: |
      node1$ sed -i '/nodeid: 2/d' /etc/corosync/corosync.conf
  ids-missing:
    steps: |
      node1$ sed -i '/nodeid/d' /etc/corosync/corosync.conf
  ids-missing-udpu:
    steps: |
      node1$ sed -i -e '/nodeid/d' -e 's/knet/udpu/' -e '/crypto_/d' /etc/corosync/corosync.conf
  id-key-misspelt:
    steps: |
      node1$ sed -i 's/nodeid: 2/node_id: 2/' /etc/corosync/corosync.conf
  own-id-zero:
    steps: |
      node1$ sed -i 's/nodeid: 1/nodeid: 0/' /etc/corosync/corosync.conf
  peer-id-zero:
    steps: |
      node1$ sed -i 's/nodeid: 2/nodeid: 0/' /etc/corosync/corosync.conf
  id-doubled:
    steps: |
      node1$ sed -i 's/nodeid: 2/nodeid: 1/' /etc/corosync/corosync.conf
  id-is-name:
    steps: |
      node1$ sed -i 's/nodeid: 2/nodeid: node2/' /etc/corosync/corosync.conf
  peer-id-70000:
    steps: |
      node1$ sed -i 's/nodeid: 2/nodeid: 70000/' /etc/corosync/corosync.conf
  names-missing:
    steps: |
      node1$ sed -i '/ name:/d' /etc/corosync/corosync.conf
  own-name-missing:
    steps: |
      node1$ sed -i '/name: node1/d' /etc/corosync/corosync.conf
  own-name-wrong:
    steps: |
      node1$ sed -i 's/name: node1/name: alpha/' /etc/corosync/corosync.conf
  name-doubled:
    steps: |
      node1$ sed -i 's/name: node2/name: node1/' /etc/corosync/corosync.conf
  names-swapped:
    steps: |
      node1$ sed -i -e '12s/node1/node2/' -e '18s/node2/node1/' /etc/corosync/corosync.conf
  names-full:
    steps: |
      node1$ sed -i 's/name: node./&.example.com/' /etc/corosync/corosync.conf
  names-other-domain:
    steps: |
      node1$ sed -i -e 's/name: node./&.lab/' -e 's/90.110/90.111/' /etc/corosync/corosync.conf
  names-capitals:
    steps: |
      node1$ sed -i -e 's/name: node/name: NODE/' -e 's/90.110/90.111/' /etc/corosync/corosync.conf
  own-address-mistyped:
    steps: |
      node1$ sed -i 's/90.110/90.111/' /etc/corosync/corosync.conf
  own-address-and-name-wrong:
    steps: |
      node1$ sed -i -e 's/90.110/90.111/' -e 's/name: node1/name: alpha/' /etc/corosync/corosync.conf
  addresses-of-guide:
    steps: |
      node1$ sed -i 's/192.168.90/192.168.122/' /etc/corosync/corosync.conf
  own-address-loopback:
    steps: |
      node1$ sed -i 's/192.168.90.110/127.0.0.1/' /etc/corosync/corosync.conf
  address-doubled:
    steps: |
      node1$ sed -i 's/192.168.90.120/192.168.90.110/' /etc/corosync/corosync.conf
  peer-address-invalid:
    steps: |
      node1$ sed -i 's/90.120/90.320/' /etc/corosync/corosync.conf
  own-address-invalid:
    steps: |
      node1$ sed -i 's/90.110/90.310/' /etc/corosync/corosync.conf
  address-with-prefix:
    steps: |
      node1$ sed -i 's|90.1.0|&/24|' /etc/corosync/corosync.conf
  address-with-port:
    steps: |
      node1$ sed -i 's/90.120/&:5405/' /etc/corosync/corosync.conf
  address-three-parts:
    steps: |
      node1$ sed -i 's/90.120/120/' /etc/corosync/corosync.conf
  peer-address-ipv6:
    steps: |
      node1$ sed -i 's/192.168.90.120/fd00::2/' /etc/corosync/corosync.conf
  own-address-missing:
    steps: |
      node1$ sed -i '/90.110/d' /etc/corosync/corosync.conf
  peer-address-missing:
    steps: |
      node1$ sed -i '/90.120/d' /etc/corosync/corosync.conf
  addresses-missing:
    steps: |
      node1$ sed -i '/ring0/d' /etc/corosync/corosync.conf
  peer-address-empty:
    steps: |
      node1$ sed -i 's/192.168.90.120//' /etc/corosync/corosync.conf
  address-key-misspelt:
    steps: |
      node1$ sed -i 's/ring0_addr/ring0_address/' /etc/corosync/corosync.conf
  address-key-link0:
    steps: |
      node1$ sed -i 's/ring0_addr/link0_addr/' /etc/corosync/corosync.conf
  address-key-letter-o:
    steps: |
      node1$ sed -i '17s/ring0/ringO/' /etc/corosync/corosync.conf
  address-key-doubled:
    steps: |
      node1$ sed -i -e '/nodeid: 1/a ring0_addr: 10.0.0.110' -e '/nodeid: 2/a ring0_addr: 10.0.0.120' /etc/corosync/corosync.conf
  only-ring1:
    steps: |
      node1$ sed -i 's/ring0/ring1/' /etc/corosync/corosync.conf
  rings-numbered-by-node:
    steps: |
      node1$ sed -i '17s/ring0/ring1/' /etc/corosync/corosync.conf
  ring8:
    steps: |
      node1$ sed -i -e '/nodeid: 1/a ring8_addr: 10.0.0.110' -e '/nodeid: 2/a ring8_addr: 10.0.0.120' /etc/corosync/corosync.conf
  second-link:
    steps: |
      node1$ sed -i -e '/nodeid: 1/a ring1_addr: 10.0.0.110' -e '/nodeid: 2/a ring1_addr: 10.0.0.120' /etc/corosync/corosync.conf
  second-link-own-only:
    steps: |
      node1$ sed -i '/nodeid: 1/a ring1_addr: 10.0.0.110' /etc/corosync/corosync.conf
  second-link-peer-only:
    steps: |
      node1$ sed -i '/nodeid: 2/a ring1_addr: 10.0.0.120' /etc/corosync/corosync.conf
  second-link-absent-address:
    steps: |
      node1$ sed -i -e '/nodeid: 1/a ring1_addr: 10.9.0.1' -e '/nodeid: 2/a ring1_addr: 10.9.0.2' /etc/corosync/corosync.conf
  second-link-same-address:
    steps: |
      node1$ sed -i -e '/nodeid: 1/a ring1_addr: 192.168.90.110' -e '/nodeid: 2/a ring1_addr: 192.168.90.120' /etc/corosync/corosync.conf
  second-link-unresolvable:
    steps: |
      node1$ sed -i -e '/nodeid: 1/a ring1_addr: node1-hb' -e '/nodeid: 2/a ring1_addr: node2-hb' /etc/corosync/corosync.conf
  second-link-without-names:
    steps: |
      node1$ sed -i -e '/nodeid: 1/a ring1_addr: 10.0.0.110' -e '/nodeid: 2/a ring1_addr: 10.0.0.120' -e '/ name:/d' /etc/corosync/corosync.conf
  second-link-udpu:
    steps: |
      node1$ sed -i -e '/nodeid: 1/a ring1_addr: 10.0.0.110' -e '/nodeid: 2/a ring1_addr: 10.0.0.120' -e 's/knet/udpu/' -e '/crypto_/d' /etc/corosync/corosync.conf
  second-link-same-port:
    steps: |
      node1$ sed -i -e '/nodeid: 1/a ring1_addr: 10.0.0.110' -e '/nodeid: 2/a ring1_addr: 10.0.0.120' -e '/^totem {/a interface {\nlinknumber: 1\nmcastport: 5405\n}' /etc/corosync/corosync.conf
  own-node-missing:
    steps: |
      node1$ sed -i -z 's/node {[^}]*nodeid: 1[^}]*}//' /etc/corosync/corosync.conf
  peer-node-missing:
    steps: |
      node1$ sed -i -z 's/node {[^}]*nodeid: 2[^}]*}//' /etc/corosync/corosync.conf
  own-votes-0:
    steps: |
      node1$ sed -i '/nodeid: 1/a quorum_votes: 0' /etc/corosync/corosync.conf
  own-votes-2:
    steps: |
      node1$ sed -i '/nodeid: 1/a quorum_votes: 2' /etc/corosync/corosync.conf
  own-votes-2-without-two-node:
    steps: |
      node1$ sed -i -e '/nodeid: 1/a quorum_votes: 2' -e '/two_node/d' /etc/corosync/corosync.conf
  votes-key-misspelt:
    steps: |
      node1$ sed -i '/nodeid: 1/a votes: 2' /etc/corosync/corosync.conf
  udpu-own-address-mistyped:
    steps: |
      node1$ sed -i -e 's/90.110/90.111/' -e 's/knet/udpu/' -e '/crypto_/d' /etc/corosync/corosync.conf
  udpu-addresses-of-guide:
    steps: |
      node1$ sed -i -e 's/192.168.90/192.168.122/' -e 's/knet/udpu/' -e '/crypto_/d' /etc/corosync/corosync.conf
  hosts-own-missing:
    steps: |
      node1$ sed -i -e 's/192.168.90.110/node1/' -e 's/192.168.90.120/node2/' /etc/corosync/corosync.conf; sed -i '/node1/d' /etc/hosts
  hosts-own-full-name-missing:
    steps: |
      node1$ sed -i 's/192.168.90.110/node1.example.com/' /etc/corosync/corosync.conf; sed -i '/node1/d' /etc/hosts
  hosts-peer-missing:
    steps: |
      node1$ sed -i 's/192.168.90.120/node2/' /etc/corosync/corosync.conf; sed -i '/node2/d' /etc/hosts
  hosts-own-missing-nameless:
    steps: |
      node1$ sed -i -e 's/192.168.90.110/node1/' -e 's/192.168.90.120/node2/' -e '/ name:/d' /etc/corosync/corosync.conf; sed -i '/node1/d' /etc/hosts
  hosts-columns-swapped:
    steps: |
      node1$ sed -i 's/192.168.90.120/node2/' /etc/corosync/corosync.conf; sed -i 's/.*node2.*/node2 192.168.90.120/' /etc/hosts
  hosts-commas:
    steps: |
      node1$ sed -i 's/192.168.90.120/node2.example.com/' /etc/corosync/corosync.conf; sed -i 's/com node/com, node/' /etc/hosts
  hosts-crlf:
    steps: |
      node1$ sed -i -e 's/192.168.90.110/node1/' -e 's/192.168.90.120/node2/' /etc/corosync/corosync.conf; sed -i 's/$/\r/' /etc/hosts
  hosts-empty-with-addresses:
    steps: |
      node1$ : > /etc/hosts
  hosts-own-on-ipv6-loopback:
    steps: |
      node1$ sed -i -e 's/192.168.90.110/node1/' -e 's/192.168.90.120/node2/' /etc/corosync/corosync.conf; sed -i 's/^::1.*/& node1/' /etc/hosts
  hosts-own-on-localhost-line:
    steps: |
      node1$ sed -i -e 's/192.168.90.110/node1/' -e 's/192.168.90.120/node2/' /etc/corosync/corosync.conf; sed -i 's/^127.0.0.1.*/& node1/' /etc/hosts
  hosts-peer-twice:
    steps: |
      node1$ sed -i 's/192.168.90.120/node2/' /etc/corosync/corosync.conf; printf '192.168.90.121 node2\n' >> /etc/hosts
  hosts-both-on-one-address:
    steps: |
      node1$ sed -i -e 's/192.168.90.110/node1/' -e 's/192.168.90.120/node2/' /etc/corosync/corosync.conf; sed -i 's/90.120/90.110/' /etc/hosts
