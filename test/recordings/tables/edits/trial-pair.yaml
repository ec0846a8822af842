about: An administrator's edits of corosync.conf, authkey and /etc/hosts in a pair, before a start or a reload.
nodes: [node1, node2]
image: labs
files:
  /root/corosync.conf: |
    totem {
        version: 2
        cluster_name: billing
        config_version: 7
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
        to_syslog: yes
    }
setup: |
  node1,node2$ systemctl stop pcsd; cp /etc/hosts /root/hosts
before: |
  node1,node2$ cp /root/corosync.conf /etc/corosync/corosync.conf; seq 1000 | head -c 256 > /etc/corosync/authkey; chmod 400 /etc/corosync/authkey
after: |
  node1$ systemctl start corosync
  node2$ systemctl start corosync
reset: |
  node1,node2$ systemctl kill -s KILL corosync; systemctl stop corosync; systemctl reset-failed
  node1,node2$ rm -rf /etc/corosync/corosync.conf /etc/corosync/authkey /var/lib/corosync/* /dev/shm/qb-* /var/log/corosync/*; cat /root/hosts > /etc/hosts; journalctl --rotate; rm -f /var/log/journal/*/*@*
looks:
  reload:
    on: node1
    limit: 10
    run: corosync-cfgtool -R
    read:
      status: {status: true}
      error: {match: 'CS_ERR_\w+'}
  unit:
    on: node1,node2
    wait: 6
    run: systemctl is-active corosync
  quorum:
    on: node1,node2
    limit: 5
    run: corosync-quorumtool -s
    read:
      nodes: {match: '^Nodes: +(\d+)'}
      quorate: {match: '^Quorate: +(\w+)'}
  links:
    on: node1,node2
    limit: 5
    run: corosync-cfgtool -s
    read:
      addresses: {match: 'addr\s*= (\S+)'}
      disconnected: {has: disconnected}
  message:
    on: node1,node2
    run: journalctl -q -t corosync -p warning -o cat | grep -vE 'WD  |no active links|SCHED_RR|RLIMIT_MEMLOCK' | sort -u | head -20
    read:
      crypto: {has: 'Digest does not match|[Uu]nable to decrypt|authenticate'}
      rejected: {has: 'Packet rejected'}
      version: {match: 'Received config version.*'}
      address: {has: 'different address'}
      parse: {match: '[Pp]arser? error.*'}
  token:
    on: node1,node2
    limit: 5
    run: corosync-cmapctl runtime.config.totem.token
rows:
  installer-line-in-hosts:
    looks: [unit, quorum, links, message]
    steps: |
      node2$ echo '127.0.1.1 node2.example.com node2' > /etc/hosts; cat /root/hosts >> /etc/hosts
  peer-has-its-old-address-in-hosts:
    looks: [unit, quorum, links, message]
    steps: |
      node1$ sed 's/192.168.90.120/192.168.90.121/' /root/hosts > /etc/hosts
  one-hosts-file-names-the-management-network:
    looks: [unit, quorum, links, message]
    steps: |
      node2$ printf '%s\n' '127.0.0.1 localhost' '10.0.0.110 node1.example.com node1' '10.0.0.120 node2.example.com node2' > /etc/hosts
  key-generated-again-on-one-node:
    looks: [unit, quorum, links, message]
    steps: |
      node2$ rm /etc/corosync/authkey; corosync-keygen
  editor-adds-a-newline-to-the-key:
    looks: [unit, quorum, links, message]
    steps: |
      node2$ echo >> /etc/corosync/authkey
  cluster-renamed-on-one-node:
    looks: [unit, quorum, links, message]
    steps: |
      node1$ sed -i 's/cluster_name: billing/cluster_name: billing-prod/' /etc/corosync/corosync.conf
  node-missed-the-last-version:
    looks: [unit, quorum, message]
    steps: |
      node1$ sed -i 's/config_version: 7/config_version: 8/' /etc/corosync/corosync.conf
  port-changed-on-one-node:
    looks: [unit, quorum, links, message]
    steps: |
      node1$ sed -i 's/crypto_hash: sha256/&\n    interface {\n        linknumber: 0\n        mcastport: 5415\n    }/' /etc/corosync/corosync.conf
  token-reloaded-without-copying-the-file:
    looks: [reload, unit, quorum, token]
    steps: |
      node1,node2$ systemctl start corosync
      !waitfor node1 15 corosync-quorumtool -s
      node1$ sed -i 's/transport: knet/&\n    token: 8000/' /etc/corosync/corosync.conf
  second-link-added-live:
    looks: [reload, unit, quorum, links]
    steps: |
      node1,node2$ systemctl start corosync
      !waitfor node1 15 corosync-quorumtool -s
      node1,node2$ sed -i -e 's/nodeid: 1/&\n        ring1_addr: 10.0.0.110/' -e 's/nodeid: 2/&\n        ring1_addr: 10.0.0.120/' /etc/corosync/corosync.conf
  only-link-moved-live:
    looks: [reload, unit, quorum, links, message]
    steps: |
      node1,node2$ systemctl start corosync
      !waitfor node1 15 corosync-quorumtool -s
      node1,node2$ sed -i -e 's/ring0_addr: node1.*/ring0_addr: 10.0.0.110/' -e 's/ring0_addr: node2.*/ring0_addr: 10.0.0.120/' /etc/corosync/corosync.conf
