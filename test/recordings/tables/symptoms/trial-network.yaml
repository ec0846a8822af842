# Link 0 is on eth1, and link 1 on eth0. Fencing is off, so that a lost node can still be asked.
about: An administrator's diagnosis of network faults, in three nodes with two links.
nodes: [node1, node2, node3]
image: labs
files:
  /root/corosync.conf: |
    totem {
      version: 2
      cluster_name: billing
      token: 5000
      crypto_cipher: aes256
      crypto_hash: sha256
    }
    logging {
      to_syslog: yes
    }
    quorum {
      provider: corosync_votequorum
    }
    nodelist {
      node {
        name: node1
        nodeid: 1
        ring0_addr: 192.168.90.110
        ring1_addr: 10.0.0.110
      }
      node {
        name: node2
        nodeid: 2
        ring0_addr: 192.168.90.120
        ring1_addr: 10.0.0.120
      }
      node {
        name: node3
        nodeid: 3
        ring0_addr: 192.168.90.130
        ring1_addr: 10.0.0.130
      }
    }
  /root/resource.xml: |
    <primitive id="job" class="ocf" provider="pacemaker" type="Dummy"/>
  /root/constraints.xml: |
    <constraints>
      <rsc_location id="job-on-node3" rsc="job" node="node3" score="100"/>
      <rsc_location id="job-on-node1" rsc="job" node="node1" score="50"/>
    </constraints>
setup: |
  node1,node2,node3$ systemctl stop pcsd pacemaker corosync; seq 1000 | head -c 256 > /etc/corosync/authkey; cp /root/corosync.conf /etc/corosync/corosync.conf
  node1,node2,node3$ systemctl start pacemaker
  !waitfor node1 60 sleep 1; crm_attribute -n stonith-enabled -v false && crm_attribute -n dc-deadtime -v 3s
  !sleep 15
  !settle node1
  node1$ cibadmin --create --scope resources --xml-file /root/resource.xml; cibadmin --replace --scope constraints --xml-file /root/constraints.xml
  !settle node1
before: |
  node1,node2,node3$ sleep 1; date +%s > /run/since
reset: |
  !heal
  node1,node2,node3$ systemctl kill -s KILL pacemaker; systemctl stop pacemaker; systemctl restart corosync; systemctl reset-failed; systemctl start pacemaker
  !sleep 6
  !settle node1
looks:
  links:
    on: node1,node3
    run: corosync-cfgtool -s
    read:
      first: {has: 'LINK ID 0(?:(?!LINK ID)[^])*disconnected'}
      second: {has: 'LINK ID 1[^]*disconnected'}
      peers: {match: 'nodeid:\s+(\d):\s+disconnected'}
  carrier:
    on: node3
    run: ip link show eth0; ip link show eth1
    read:
      lost: {match: '(eth\d)\S* <NO-CARRIER'}
  quorum:
    on: node1,node3
    run: corosync-quorumtool -s
    read:
      nodes: {match: '^Nodes: +(\d+)'}
      quorate: {match: '^Quorate: +(\w+)'}
  status:
    on: node1,node3
    run: timeout 10 crm_mon -1 -r --exclude=all --include=dc,nodes,resources
    read:
      online: {match: 'Online: (.*)'}
      job: {match: '\* job\s+\(\S+\):\s+(.*)'}
  corosync:
    on: node1
    run: journalctl -q -t corosync -o cat --since @$(cat /run/since) | grep -vE 'Sync |MTU|Retransmit' | uniq | head -60
    read:
      down: {match: 'host: \d link: \d is down'}
      up: {has: 'link: \d is up'}
      token-lost: {has: 'A processor failed'}
      left: {has: 'Members.* left'}
      joined: {has: 'Members.* joined'}
  membership:
    on: node1
    run: journalctl -q -t corosync -o cat --since @$(cat /run/since) | grep -E 'TOTEM' | grep -v Retransmit | head -20
    read:
      token-lost: {has: 'A processor failed'}
      left: {has: 'Members.* left'}
  pacemaker:
    on: node1,node3
    run: journalctl -q -t pacemaker-controld -o cat --since @$(cat /run/since) | grep -E 'state is now|Quorum' | sort -u
    read:
      lost: {match: 'Node (\S+) state is now lost'}
      back: {has: 'state is now member'}
      quorum-lost: {has: 'Quorum lost'}
  reach:
    on: node1
    run: for address in 192.168.90.120 192.168.90.130 10.0.0.120 10.0.0.130; do ping -c 1 -W 1 $address > /dev/null && echo "answers $address"; done; true
    read:
      answers: {match: 'answers (\S+)'}
  ping:
    on: node1
    run: ping -q -c 200 -i 0.02 -W 2 192.168.90.130
    read:
      loss: {number: '([\d.]+)% packet loss', within: 8}
      average: {number: 'mdev = [\d.]+/([\d.]+)', within: 40}
  flaps:
    on: node1
    run: "journalctl -q -t corosync -o cat --since @$(cat /run/since) | grep -c 'host: 3 link: 0 is down'"
    read:
      count: {number: '(\d+)', within: 0}
  latency:
    on: node1
    run: corosync-cmapctl -m stats | grep -E 'node3.link0.(latency_max|connected)'
    read:
      above-100-ms: {has: 'latency_max .* = \d{6,}'}
      connected: {has: 'connected .* = 1'}
rows:
  heartbeat-cable-pulled:
    looks: [links, carrier, quorum, corosync]
    steps: |
      !link node3 1 down
      !sleep 12
    undo: |
      !link node3 1 up
  spare-cable-pulled:
    looks: [links, carrier, status, corosync]
    steps: |
      !link node3 0 down
      !sleep 12
    undo: |
      !link node3 0 up
  both-cables-pulled:
    looks: [status, carrier, quorum, corosync]
    steps: |
      !link node3 1 down
      !link node3 0 down
      !sleep 28
    undo: |
      !link node3 1 up
      !link node3 0 up
  heartbeat-switch-stops-forwarding:
    looks: [links, reach, carrier, quorum]
    steps: |
      !partition node1|node2|node3
      !sleep 12
  switch-stack-stops-forwarding:
    looks: [quorum, status, reach, pacemaker]
    steps: |
      !partition both:node1|node2|node3
      !sleep 28
  standby-node-in-the-wrong-vlans:
    looks: [quorum, status, links, reach]
    steps: |
      !partition both:node1|node2,node3
      !sleep 28
  two-nodes-each-lose-another-cable:
    looks: [links, reach, carrier]
    steps: |
      !link node1 0 down
      !link node3 1 down
      !sleep 12
    undo: |
      !link node1 0 up
      !link node3 1 up
  heartbeat-link-works-one-way:
    looks: [links, reach, quorum, corosync]
    steps: |
      !oneway node3 node1 1
      !sleep 14
  switch-failover-of-a-second:
    looks: [membership, status, pacemaker]
    steps: |
      !partition both:node1,node2|node3
      !sleep 1
      !heal
      !sleep 14
  outage-that-ended-before-anyone-looked:
    looks: [quorum, links, corosync, pacemaker]
    steps: |
      !partition both:node1,node2|node3
      !sleep 20
      !heal
      !sleep 14
  loose-heartbeat-plug:
    looks: [flaps, corosync, links, quorum]
    steps: |
      !link node3 1 down
      !sleep 7
      !link node3 1 up
      !sleep 8
      !link node3 1 down
      !sleep 7
      !link node3 1 up
      !sleep 8
  uplink-flaps:
    looks: [corosync, pacemaker]
    steps: |
      real: !flap node3 node1,node2 18 12 1
      real: !flap node3 node1,node2 18 12 0
      simulated: !inject {kind: link, from: node3, flap: {down: 18, up: 12}}
      !sleep 31
  congested-uplink-drops-a-little:
    looks: [ping, quorum, membership]
    steps: |
      real: !loss node3 node1,node2 5 1
      real: !loss node3 node1,node2 5 0
      simulated: !inject {kind: link, from: node3, loss: 5}
      !sleep 20
  site-rerouted-the-long-way:
    looks: [ping, latency, quorum, membership]
    steps: |
      real: !delay node3 node1,node2 120 1
      real: !delay node3 node1,node2 120 0
      simulated: !inject {kind: link, from: node3, delay: 120}
      !sleep 20
