about: A server with two power supplies loses one cord or both, and is fenced through its BMC.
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
          <nvpair id="fence-hosts" name="pcmk_host_map" value="node2.example.com:bmc2"/>
        </instance_attributes>
      </primitive>
      <primitive id="web" class="ocf" provider="heartbeat" type="apache"/>
    </resources>
  /root/bmc.xml: |
    <primitive id="fence" class="stonith" type="fence_ipmilan">
      <instance_attributes id="fence-parameters">
        <nvpair id="fence-ip" name="ip" value="10.0.0.12"/>
        <nvpair id="fence-user" name="username" value="admin"/>
        <nvpair id="fence-password" name="password" value="centos"/>
        <nvpair id="fence-lanplus" name="lanplus" value="1"/>
        <nvpair id="fence-hosts" name="pcmk_host_list" value="node2.example.com"/>
      </instance_attributes>
    </primitive>
  /root/constraints.xml: |
    <constraints>
      <rsc_location id="web-on-node2" rsc="web" node="node2.example.com" score="100"/>
      <rsc_location id="fence-on-node1" rsc="fence" node="node1.example.com" score="100"/>
    </constraints>
# The rig's rack is a script that answers fence_lab as a BMC would. So only the cluster's evidence is compared.
setup: |
  !rack
  node1,node2$ systemctl disable --now pcsd pcsd-ruby
  simulated: node1,node2$ apt-get -qy install ipmitool
  # node1 starts first, so that it is the DC.
  node2$ systemctl start corosync
  node1$ systemctl start pacemaker
  !settle node1 90
  node2$ systemctl start pacemaker
  !waitfor node1 60 sleep 1; crm_mon -1 | grep -q "Online:.*node2"
  node1$ cibadmin --replace --scope resources --xml-file /root/resources.xml
  simulated: node1$ cibadmin --replace --scope resources --xml-file /root/bmc.xml
  node1$ cibadmin --replace --scope constraints --xml-file /root/constraints.xml
  !settle node1
before: |
  node1,node2$ sleep 1; date "+%F %T" > /root/mark; sync /root/mark
reset: |
  !repair
  !waitfor node2 60 sleep 1; systemctl is-system-running | grep -qE 'running|degraded'
  node2$ systemctl start pacemaker
  !waitfor node1 60 sleep 1; crm_mon -1 | grep -q 'Online:.*node2'
  !settle node1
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
      pending: {has: Pending Fencing Actions}
  survivor:
    on: node1
    run: journalctl -q -p notice -o cat -u pacemaker -u corosync --since "$(cat /root/mark)" | awk "!seen[\$0]++" | cut -c1-200 | head -70
    read:
      lost: {has: Node node2.example.com state is now lost}
      unexpected: {has: Stonith/shutdown of node node2.example.com was not expected}
      reason: {match: 'will be fenced: (.*)'}
      fencing: {match: 'Peer node2.example.com (was (?:not )?terminated)'}
  history:
    on: node1
    run: stonith_admin --history '*' --verbose | head -4
    read:
      outcome: {match: '^reboot of \S+ (successful|failed(?: \(.*?\))?):'}
  ping:
    on: node1
    run: ping -c 1 -W 1 node2
    read:
      status: {status: true}
  ending:
    on: node2
    run: journalctl -q -o cat -b -1 | grep -E 'Stopped (corosync|pacemaker)|Reached target (shutdown|reboot|poweroff)|Journal stopped'
    read:
      orderly: {has: Stopped|Reached|Journal}
rows:
  one-cord:
    steps: |
      real: node1$ fence_lab -a 10.0.0.1 -n a2 -o off
      simulated: !inject {kind: cord, machine: node2, pdu: 10.0.0.21, plugged: false}
      !sleep 12
    looks: [status, survivor, history, ping]
  both-cords-and-one-back:
    steps: |
      real: node1$ fence_lab -a 10.0.0.1 -n a2 -o off; fence_lab -a 10.0.0.1 -n b2 -o off
      simulated: !inject {kind: cord, machine: node2, pdu: 10.0.0.21, plugged: false}
      simulated: !inject {kind: cord, machine: node2, pdu: 10.0.0.22, plugged: false}
      !sleep 15
      real: node1$ fence_lab -a 10.0.0.1 -n b2 -o on
      simulated: !inject {kind: cord, machine: node2, pdu: 10.0.0.22, plugged: true}
      !sleep 55
  both-cords:
    fresh: true
    steps: |
      real: !mains node2 off
      simulated: !inject {kind: cord, machine: node2, pdu: 10.0.0.21, plugged: false}
      simulated: !inject {kind: cord, machine: node2, pdu: 10.0.0.22, plugged: false}
      !sleep 75
    looks: [status, survivor, history, ping]
