about: An administrator's diagnosis of dead processes, lost power and failed fencing, in a pair with a web server.
nodes: [node1, node2]
files:
  /etc/corosync/corosync.conf: |
    totem {
        version: 2
        cluster_name: billing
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
  node1$ crm_resource --cleanup; stonith_admin --cleanup --history '*'
  !settle node1
looks:
  status:
    on: node1
    run: timeout 10 crm_mon -1 -r --exclude=all --include=nodes,resources,failures
    read:
      online: {match: 'Online: (.*)'}
      unclean: {has: UNCLEAN}
      web: {match: '\* web\s+\(\S+\):\s+(.*)'}
      failure: {has: 'Failed Resource Actions[^]*web'}
  membership:
    on: node1
    run: journalctl -q -o cat -t corosync --since "$(cat /root/mark)" | grep -E 'TOTEM|link' | head -20
    read:
      token-lost: {has: A processor failed}
      no-goodbye: {has: Failed to receive the leave message}
      left: {has: 'Members.* left'}
  fencing:
    on: node1
    run: journalctl -q -p notice -o cat -u pacemaker --since "$(cat /root/mark)" | grep -iE 'fenc|reboot|terminated' | cut -c1-200 | head -30
    read:
      why: {match: 'will be fenced: (.*)'}
      terminated: {has: 'was terminated \(reboot\)'}
      not-terminated: {has: 'was not terminated \(reboot\)'}
  history:
    on: node1
    run: stonith_admin --history node2.example.com --verbose | head -6
    read:
      succeeded: {has: 'succeeded|successful|was able to'}
      failed: {has: '[Ff]ailed'}
  ping:
    on: node1
    run: ping -c 1 -W 1 192.168.90.120
    read:
      status: {status: true}
  fence-device:
    on: node1
    run: ping -c 1 -W 1 10.0.0.1; ip link show eth0
    read:
      answers: {has: ' 1 received'}
      no-carrier: {has: NO-CARRIER}
  daemons:
    on: node2
    run: journalctl -q -p notice -o cat -u pacemaker --since "$(cat /root/mark)" | cut -c1-200 | head -40
    read:
      killed: {match: '(pacemaker-\w+)\[\d+\] terminated with signal 9'}
      respawned: {match: 'Respawning (?:failed child process: )?(pacemaker-\w+)'}
      main-killed: {has: 'Main process exited, code=killed'}
  unit:
    on: node2
    run: systemctl show pacemaker -p ActiveState -p NRestarts | sort
  failcount:
    on: node1
    run: crm_failcount --query -r web -N node2.example.com
    read:
      value: {match: 'value=(\w+)'}
  page:
    on: node1
    run: curl -s -m 4 -o /dev/null http://192.168.90.120/
    read:
      status: {status: true}
rows:
  web-server-killed:
    looks: [status, failcount, page]
    steps: |
      real: node2$ pkill -KILL apache2
      simulated: !inject {kind: process, machine: node2, name: apache2, action: kill}
      !sleep 18
  fencer-killed:
    looks: [status, daemons, unit, history]
    steps: |
      real: node2$ kill -KILL $(pidof pacemaker-fenced)
      simulated: !inject {kind: process, machine: node2, name: pacemaker-fenced, action: kill}
      !sleep 15
  pacemakerd-killed:
    looks: [status, daemons, unit, page]
    steps: |
      real: node2$ pkill -KILL -x pacemakerd
      simulated: !inject {kind: process, machine: node2, name: pacemakerd, action: kill}
      !sleep 15
  corosync-killed:
    looks: [status, membership, fencing, history]
    steps: |
      real: node2$ pkill -KILL -x corosync
      simulated: !inject {kind: process, machine: node2, name: corosync, action: kill}
      !sleep 30
  corosync-hangs:
    looks: [status, membership, fencing, history]
    steps: |
      real: node2$ pkill -STOP -x corosync
      simulated: !inject {kind: process, machine: node2, name: corosync, action: stop}
      !sleep 30
  rebooted-by-a-colleague:
    looks: [status, membership, history]
    steps: |
      real: !fault node2 systemctl --no-block reboot
      simulated: !inject {kind: power, machine: node2, action: reboot}
      !sleep 30
  power-lost:
    looks: [status, membership, fencing, history]
    steps: |
      !poweroff node2
      !sleep 30
  power-lost-with-its-controller:
    looks: [status, ping, fencing, history]
    steps: |
      !fencefail node2
      !poweroff node2
      !sleep 30
    undo: |
      # Confirmed first, so that no retry strikes the node while it boots.
      node1$ stonith_admin --confirm node2.example.com
      !sleep 5
  power-lost-while-the-management-cable-is-out:
    looks: [status, fence-device, fencing, history]
    steps: |
      !link node1 0 down
      !poweroff node2
      !sleep 38
    undo: |
      node1$ stonith_admin --confirm node2.example.com
      !sleep 12
      !link node1 0 up
