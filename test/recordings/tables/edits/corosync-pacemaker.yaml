about: What Pacemaker does on top of an edited corosync.conf.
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
  node1,node2$ systemctl start pacemaker
  !sleep 4
  node1[20]$ crm_attribute -n stonith-enabled -v false; cibadmin -C -o resources -X '<primitive id="d" class="ocf" provider="pacemaker" type="Dummy"/>'
reset: |
  node1,node2$ systemctl stop --no-block pacemaker; systemctl kill -s KILL pacemaker; sleep 1; rm -f /var/lib/pacemaker/cib/* /run/Dummy-*
  node1,node2$ systemctl kill -s KILL corosync; systemctl stop corosync; systemctl reset-failed
  node1,node2$ rm -rf /etc/corosync/corosync.conf /etc/corosync/authkey /var/lib/corosync/* /dev/shm/qb-* /var/log/corosync/*; cat /root/hosts > /etc/hosts; journalctl --rotate; rm -f /var/log/journal/*/*@*
looks:
  units:
    on: node1,node2
    wait: 34
    run: systemctl is-active corosync pacemaker
  status:
    on: node1,node2
    limit: 10
    run: crm_mon -1 -r
    read:
      status: {status: true}
      dc: {match: 'Current DC: NONE|partition \w+ quorum'}
      nodes: {match: '(?:Online|OFFLINE|Node \S+): .*'}
      resource: {match: 'Dummy\):\s+(\w+)'}
  log:
    on: node1,node2
    run: "journalctl -q -u pacemaker -p warning -o cat | sort -u | head -20"
    read:
      quorum: {has: 'Corosync quorum is not configured'}
rows:
  quorum-missing:
    steps: |
      node1,node2$ sed -i '/^quorum {/,/^}/d' /etc/corosync/corosync.conf
  provider-misspelt:
    steps: |
      node1,node2$ sed -i 's/corosync_votequorum/votequorum/' /etc/corosync/corosync.conf
  names-missing:
    steps: |
      node1,node2$ sed -i -e 's/addr: node1.*/addr: 192.168.90.110/' -e 's/addr: node2.*/addr: 192.168.90.120/' -e '/ name:/d' /etc/corosync/corosync.conf
  names-are-not-host-names:
    steps: |
      node1,node2$ sed -i 's/ name: node/ name: host/' /etc/corosync/corosync.conf
  own-address-mistyped:
    steps: |
      node1,node2$ sed -i '11s/node1.*/192.168.90.111/' /etc/corosync/corosync.conf
  third-node-listed:
    steps: |
      node1,node2$ sed -i -e '/^nodelist {/a node {\nring0_addr: 192.168.90.130\nname: node3\nnodeid: 3\n}' -e '/two_node/d' /etc/corosync/corosync.conf
