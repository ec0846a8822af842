about: A node loses power, restarts or is suspended, while fencing works, fails or hangs.
nodes: [node1, node2]
files:
  /etc/corosync/corosync.conf: |
    totem {
        version: 2
        cluster_name: shop
        token: 3000
    }
    quorum {
        provider: corosync_votequorum
        two_node: 1
    }
    nodelist {
        node {
            name: node1.example.com
            ring0_addr: 192.168.90.110
            nodeid: 1
        }
        node {
            name: node2.example.com
            ring0_addr: 192.168.90.120
            nodeid: 2
        }
    }
    logging {
        to_syslog: yes
    }
  /root/resources.xml: |
    <resources>
      <primitive id="fence" class="stonith" type="fence_lab">
        <instance_attributes id="fence-parameters">
          <nvpair id="fence-ip" name="ip" value="10.0.0.1"/>
          <nvpair id="fence-hosts" name="pcmk_host_list" value="node2.example.com"/>
          <nvpair id="fence-timeout" name="pcmk_reboot_timeout" value="10"/>
        </instance_attributes>
      </primitive>
      <primitive id="web" class="ocf" provider="heartbeat" type="apache">
        <operations>
          <op id="web-monitor" name="monitor" interval="5s" timeout="10s"/>
        </operations>
      </primitive>
    </resources>
  /root/constraints.xml: |
    <constraints>
      <rsc_location id="web-on-node2" rsc="web" node="node2.example.com" score="100"/>
      <rsc_location id="fence-on-node1" rsc="fence" node="node1.example.com" score="100"/>
    </constraints>
setup: |
  node1,node2$ systemctl disable --now pcsd pcsd-ruby
  # node1 starts first, so that it is the DC.
  node2$ systemctl start corosync
  node1$ systemctl start pacemaker
  !settle node1 90
  node2$ systemctl start pacemaker
  !waitfor node1 60 sleep 1; crm_mon -1 | grep -q "Online:.*node2"
  node1$ cibadmin --replace --scope resources --xml-file /root/resources.xml
  node1$ cibadmin --replace --scope constraints --xml-file /root/constraints.xml
  !settle node1
before: |
  node1,node2$ sleep 1; date "+%F %T" > /root/mark; sync /root/mark
reset: |
  !fencefail none
  !repair
  !boot node2
  node1$ crm_mon -1 | grep -q UNCLEAN && stonith_admin --confirm node2.example.com
  !waitfor node2 60 sleep 1; systemctl is-system-running | grep -qE 'running|degraded'
  node2$ systemctl start pacemaker
  !waitfor node1 60 sleep 1; crm_mon -1 | grep -q 'Online:.*node2'
  !settle node1
  node1$ crm_resource -r fence -p pcmk_reboot_timeout -v 10
  node1$ crm_resource --cleanup; stonith_admin --cleanup --history '*'
  !settle node1
looks:
  status:
    on: node1
    run: timeout 10 crm_mon -1 --exclude=all --include=nodes,resources,failures,fencing
    read:
      nodes: {match: '^  \* ((?:Online|OFFLINE|Node ).*)'}
      web: {match: '\* web\s+\(\S+\):\s+(.*)'}
      failed: {has: Failed Fencing Actions}
  survivor:
    on: node1
    run: journalctl -q -p notice -o cat -u pacemaker -u corosync --since "$(cat /root/mark)" | awk "!seen[\$0]++" | cut -c1-200 | head -70
    read:
      lost: {has: Node node2.example.com state is now lost}
      orderly: {has: do_shutdown of peer node2.example.com is complete}
      unexpected: {has: Stonith/shutdown of node node2.example.com was not expected}
      reason: {match: 'will be fenced: (.*)'}
      fencing: {match: 'Peer node2.example.com (was (?:not )?terminated)'}
  victim:
    on: node2
    run: journalctl -q -p notice -o cat -u pacemaker -u corosync --since "$(cat /root/mark)" | awk "!seen[\$0]++" | cut -c1-200 | head -50
    read:
      orderly: {has: Shutdown complete}
      lost: {has: Node node1.example.com state is now lost}
  units:
    on: node2
    run: systemctl status corosync pacemaker -n 0 | grep -E "Active:|Process:|Main PID:"
    read:
      states: {match: "Active: (\\w+ \\(.*?\\))"}
  ring:
    on: node1
    run: journalctl -q -o cat -t corosync --since "$(cat /root/mark)" | head -30
    read:
      token: {has: A processor failed}
      failed: {has: Failed to receive the leave message}
      left: {has: 'Members left: 2'}
  own-ring:
    on: node2
    run: journalctl -q -o cat -t corosync --since "$(cat /root/mark)" | head -30
    read:
      stalled: {has: Corosync main process was not scheduled}
      joined: {has: 'Members joined: 1'}
  ping:
    on: node1
    run: ping -c 1 -W 1 node2
    read:
      status: {status: true}
  history:
    on: node1
    run: stonith_admin --history '*' --verbose | head -4
    read:
      outcome: {match: '^reboot of \S+ (successful|failed(?: \(.*?\))?):'}
  ending:
    on: node2
    run: journalctl -q -o cat -b -1 | grep -E 'Stopped (corosync|pacemaker)|Reached target (shutdown|reboot|poweroff)|Journal stopped|Shutting down'
    read:
      stopped: {has: Stopped pacemaker}
      target: {match: 'Reached target (reboot|poweroff)'}
      journal: {has: Journal stopped}
rows:
  off:
    steps: |
      real: !poweroff node2
      simulated: !inject {kind: power, machine: node2, action: "off"}
      !sleep 25
    looks: [status, survivor, ring, history, ending]
  reset:
    steps: |
      real: !poweroff node2
      real: !boot node2
      simulated: !inject {kind: power, machine: node2, action: reset}
      !sleep 30
    looks: [status, survivor, history, units]
  shutdown:
    steps: |
      real: node2$ systemctl --no-block poweroff
      simulated: !inject {kind: power, machine: node2, action: shutdown}
      !sleep 20
    looks: [status, survivor, ring, history, ping]
  on-after-a-shutdown:
    steps: |
      real: node2$ systemctl --no-block poweroff
      simulated: !inject {kind: power, machine: node2, action: shutdown}
      !sleep 20
      real: !boot node2
      simulated: !inject {kind: power, machine: node2, action: "on"}
      !sleep 15
    looks: [status, survivor, history, ping, ending, units]
  reboot:
    steps: |
      real: node2$ systemctl --no-block reboot
      simulated: !inject {kind: power, machine: node2, action: reboot}
      !sleep 35
    looks: [status, survivor, victim, history, ending, units]
  pause-for-a-moment:
    steps: |
      real: !freeze node2
      simulated: !inject {kind: power, machine: node2, action: pause}
      !sleep 1
      real: !thaw node2
      simulated: !inject {kind: power, machine: node2, action: thaw}
      !sleep 5
    looks: [status, survivor, history]
  freeze:
    steps: |
      real: !freeze node2
      simulated: !inject {kind: power, machine: node2, action: freeze}
      !sleep 25
    looks: [status, survivor, history, ending]
  fencing-fails:
    steps: |
      # The rig's power controller fails after a second, and libvirt after 40. Neither may meet the timeout.
      node1$ crm_resource -r fence -p pcmk_reboot_timeout -v 120
      !settle node1
      real: !fencefail node2
      simulated: !inject {kind: fence, machine: node2, state: fails}
      real: !freeze node2
      simulated: !inject {kind: power, machine: node2, action: pause}
      !waitfor node1 150 sleep 2; stonith_admin --history '*' --verbose | grep -q failed
      !sleep 3
    looks: [status, survivor, history, ping]
    undo: |
      !poweroff node2
  fencing-works-again:
    steps: |
      node1$ crm_resource -r fence -p pcmk_reboot_timeout -v 120
      !settle node1
      real: !fencefail node2
      simulated: !inject {kind: fence, machine: node2, state: fails}
      real: !freeze node2
      simulated: !inject {kind: power, machine: node2, action: pause}
      !waitfor node1 150 sleep 2; stonith_admin --history '*' --verbose | grep -q failed
      real: !fencefail none
      simulated: !inject {kind: fence, machine: node2, state: works}
      !waitfor node1 150 sleep 2; stonith_admin --history '*' --verbose | grep -q successful
      !sleep 20
    looks: [status, survivor, history]
  fencing-hangs:
    steps: |
      real: !drop tcp dport 7400
      simulated: !inject {kind: fence, machine: node2, state: hangs}
      real: !freeze node2
      simulated: !inject {kind: power, machine: node2, action: pause}
      !sleep 30
    looks: [status, survivor, history]
    undo: |
      !poweroff node2
  fencing-fails-unneeded:
    steps: |
      node1$ crm_resource -r fence -p pcmk_reboot_timeout -v 120
      !settle node1
      real: !fencefail node2
      simulated: !inject {kind: fence, machine: node2, state: fails}
      node1[300]$ stonith_admin --reboot node2.example.com
      !sleep 3
    looks: [status, survivor, history]
  frozen-node-returns:
    steps: |
      real: !fencefail node2
      simulated: !inject {kind: fence, machine: node2, state: fails}
      real: !freeze node2
      simulated: !inject {kind: power, machine: node2, action: freeze}
      !sleep 12
      real: !thaw node2
      simulated: !inject {kind: power, machine: node2, action: thaw}
      !sleep 15
    looks: [survivor, victim, ring, own-ring]
