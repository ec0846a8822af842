about: Corosync, each Pacemaker daemon and a web server are killed or stopped.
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
  !waitfor node2 60 sleep 1; systemctl is-system-running | grep -qE 'running|degraded'
  node2$ pkill -CONT 'pacemaker|corosync|apache2'; systemctl start pacemaker
  !waitfor node1 60 sleep 1; crm_mon -1 | grep -q 'Online:.*node2'
  !settle node1
  node1$ crm_resource --cleanup; stonith_admin --cleanup --history '*'
  !settle node1
looks:
  status:
    on: node1
    run: timeout 10 crm_mon -1 --exclude=all --include=nodes,resources,failures,fencing
    read:
      nodes: {match: "^  \\* ((?:Online|OFFLINE|Node ).*)"}
      web: {match: "\\* web\\s+\\(\\S+\\):\\s+(.*)"}
  survivor:
    on: node1
    run: journalctl -q -p notice -o cat -u pacemaker -u corosync --since "$(cat /root/mark)" | awk "!seen[\$0]++" | cut -c1-200 | head -70
    read:
      lost: {has: Node node2.example.com state is now lost}
      unexpected: {has: Stonith/shutdown of node node2.example.com was not expected}
      reason: {match: 'will be fenced: (.*)'}
      fencing: {match: 'Peer node2.example.com (was (?:not )?terminated)'}
  victim:
    on: node2
    run: journalctl -q -p notice -o cat -u pacemaker -u corosync --since "$(cat /root/mark)" | awk "!seen[\$0]++" | cut -c1-200 | head -50
    read:
      killed: {match: '(pacemaker-\w+)\[\d+\] terminated with signal'}
      critical: {match: 'crit: (.*)'}
      respawning: {match: '(Respawning|Not respawning|Tracking existing) '}
      unresponsive: {has: 'pacemaker-\w+\[\d+\] is unresponsive to ipc'}
      operations: {match: 'Result of monitor operation for web on \S+ (not running|Timed Out)'}
  units:
    on: node2
    run: systemctl status corosync pacemaker -n 0 | grep -E "Active:|Process:|Main PID:"
    read:
      states: {match: "Active: (\\w+ \\(.*?\\))"}
  processes:
    on: node2
    run: ps -eo stat,comm | grep -E 'pacemaker|corosync|apache2' | sort -u
    read:
      stopped: {match: '^T\S* +(\S+)'}
      present: {match: '^\S+ +(\S+)'}
  local:
    on: node2
    run: timeout 5 crm_mon -1 --exclude=all --include=nodes
    read:
      status: {status: true}
rows:
  killed-attrd:
    steps: |
      real: node2$ pkill -KILL -x pacemaker-attrd
      simulated: !inject {kind: process, machine: node2, name: pacemaker-attrd, action: kill}
      !sleep 10
  killed-schedulerd:
    steps: |
      real: node2$ pkill -KILL -x pacemaker-sched
      simulated: !inject {kind: process, machine: node2, name: pacemaker-schedulerd, action: kill}
      !sleep 10
  killed-fenced:
    steps: |
      real: node2$ pkill -KILL -x pacemaker-fence
      simulated: !inject {kind: process, machine: node2, name: pacemaker-fenced, action: kill}
      !sleep 10
  killed-pacemakerd:
    steps: |
      real: node2$ pkill -KILL -x pacemakerd
      simulated: !inject {kind: process, machine: node2, name: pacemakerd, action: kill}
      !sleep 10
  killed-server:
    steps: |
      real: node2$ pkill -KILL -x apache2
      simulated: !inject {kind: process, machine: node2, name: apache2, action: kill}
      !sleep 12
  stopped-server:
    steps: |
      real: node2$ pkill -STOP -x apache2
      simulated: !inject {kind: process, machine: node2, name: apache2, action: stop}
      !sleep 45
  stopped-corosync-for-a-moment:
    steps: |
      real: node2$ pkill -STOP -x corosync
      simulated: !inject {kind: process, machine: node2, name: corosync, action: stop}
      !sleep 1
      real: node2$ pkill -CONT -x corosync
      simulated: !inject {kind: process, machine: node2, name: corosync, action: continue}
      !sleep 4
  killed-based:
    steps: |
      real: node2$ pkill -KILL -x pacemaker-based
      simulated: !inject {kind: process, machine: node2, name: pacemaker-based, action: kill}
      !sleep 25
  killed-controld:
    steps: |
      real: node2$ pkill -KILL -x pacemaker-contr
      simulated: !inject {kind: process, machine: node2, name: pacemaker-controld, action: kill}
      !sleep 25
  killed-execd:
    steps: |
      real: node2$ pkill -KILL -x pacemaker-execd
      simulated: !inject {kind: process, machine: node2, name: pacemaker-execd, action: kill}
      !sleep 25
  killed-corosync:
    steps: |
      real: node2$ pkill -KILL -x corosync
      simulated: !inject {kind: process, machine: node2, name: corosync, action: kill}
      !sleep 25
  stopped-corosync:
    steps: |
      real: node2$ pkill -STOP -x corosync
      simulated: !inject {kind: process, machine: node2, name: corosync, action: stop}
      !sleep 25
  stopped-pacemakerd:
    steps: |
      real: node2$ pkill -STOP -x pacemakerd
      simulated: !inject {kind: process, machine: node2, name: pacemakerd, action: stop}
      !sleep 8
  stopped-attrd:
    steps: |
      real: node2$ pkill -STOP -x pacemaker-attrd
      simulated: !inject {kind: process, machine: node2, name: pacemaker-attrd, action: stop}
      !sleep 8
  stopped-schedulerd:
    steps: |
      real: node2$ pkill -STOP -x pacemaker-sched
      simulated: !inject {kind: process, machine: node2, name: pacemaker-schedulerd, action: stop}
      !sleep 8
  stopped-fenced:
    steps: |
      real: node2$ pkill -STOP -x pacemaker-fence
      simulated: !inject {kind: process, machine: node2, name: pacemaker-fenced, action: stop}
      !sleep 8
  stopped-based:
    steps: |
      real: node2$ pkill -STOP -x pacemaker-based
      simulated: !inject {kind: process, machine: node2, name: pacemaker-based, action: stop}
      !sleep 8
  stopped-controld:
    steps: |
      real: node2$ pkill -STOP -x pacemaker-contr
      simulated: !inject {kind: process, machine: node2, name: pacemaker-controld, action: stop}
      !sleep 8
  stopped-execd:
    steps: |
      real: node2$ pkill -STOP -x pacemaker-execd
      simulated: !inject {kind: process, machine: node2, name: pacemaker-execd, action: stop}
      !sleep 8
  stopped-controld-for-long:
    steps: |
      real: node2$ pkill -STOP -x pacemaker-contr
      simulated: !inject {kind: process, machine: node2, name: pacemaker-controld, action: stop}
      !sleep 110
