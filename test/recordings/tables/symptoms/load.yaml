about: Other work loads a node, or its disk answers slowly.
nodes: [node1]
kernels: true
files:
  /etc/corosync/corosync.conf: |
    totem {
        version: 2
        cluster_name: shop
    }
    quorum {
        provider: corosync_votequorum
    }
    nodelist {
        node {
            name: node1.example.com
            ring0_addr: 192.168.90.110
            nodeid: 1
        }
    }
    logging {
        to_syslog: yes
    }
  /root/resource.xml: |
    <primitive id="data" class="ocf" provider="heartbeat" type="Filesystem">
      <instance_attributes id="data-parameters">
        <nvpair id="data-device" name="device" value="/dev/vg/data"/>
        <nvpair id="data-directory" name="directory" value="/mnt"/>
        <nvpair id="data-type" name="fstype" value="ext4"/>
      </instance_attributes>
      <operations>
        <op id="data-monitor" name="monitor" interval="10s" timeout="20s" on-fail="block">
          <instance_attributes id="data-monitor-parameters">
            <nvpair id="data-depth" name="OCF_CHECK_LEVEL" value="10"/>
          </instance_attributes>
        </op>
      </operations>
    </primitive>
  # Tasks that wait for a suspended volume count as load, and cost the recording computer nothing.
  /root/load: |
    dmsetup suspend vg-spare
    for task in $(seq $1); do (dd if=/dev/vg/spare of=/dev/null count=1 iflag=direct > /dev/null 2>&1 &); done
setup: |
  node1[120]$ systemctl start pacemaker; vgcreate vg /dev/vdb; lvcreate -y -n data -L 64M vg; lvcreate -y -n spare -L 8M vg; mkfs.ext4 -q /dev/vg/data
  !settle node1 120
  node1$ crm_attribute -n stonith-enabled -v false; cibadmin --create --scope resources --xml-file /root/resource.xml
  !settle node1
before: |
  node1$ sleep 1; date '+%F %T' > /root/mark
reset: |
  node1$ dmsetup resume vg-data; dmsetup resume vg-spare; sleep 3; crm_resource --cleanup
  !settle node1
looks:
  load:
    on: node1
    run: cat /proc/loadavg; uptime; top -bn1 | head -3
    read:
      minute: {number: '^([\d.]+) ', within: 2}
      five: {number: '^\S+ ([\d.]+)', within: 1}
      top: {number: '^top.*load average: ([\d.]+)', within: 2}
  blocked:
    on: node1
    run: ps -eo stat,args | grep '^D' | uniq
    read:
      any: {has: '^D'}
  status:
    on: node1
    run: crm_mon -1 --exclude=all --include=resources,failures
    read:
      data: {match: '\* data\s+\(\S+\):\s+(.*)'}
      timeout: {has: Timed Out}
  log:
    on: node1
    run: journalctl -q -p notice -o cat -u pacemaker --since "$(cat /root/mark)" | cut -c1-200 | head -30
    read:
      load: {has: High CPU load detected}
      timeout: {has: timed out}
  detail:
    on: node1
    run: grep -E 'CPU load|throttle mode' /var/log/pacemaker/pacemaker.log | tail -4
    read:
      high: {has: High CPU load detected}
rows:
  slow-disk-briefly:
    steps: |
      real: node1$ dmsetup suspend --nolockfs vg-data; sleep 12; dmsetup resume vg-data
      simulated: !inject {kind: disk, machine: node1, action: slow, delay: 5000}
      simulated: !sleep 12
      !sleep 3
    looks: [status, log]
  slow-disk:
    steps: |
      real: node1$ dmsetup suspend --nolockfs vg-data
      simulated: !inject {kind: disk, machine: node1, action: slow}
      !sleep 45
    looks: [blocked, status, log]
  light-load:
    steps: |
      real: node1$ bash /root/load 1
      simulated: !inject {kind: load, machine: node1, average: 1}
      !sleep 35
    looks: [load, status, log, detail]
  heavy-load:
    steps: |
      real: node1$ bash /root/load 20
      simulated: !inject {kind: load, machine: node1, average: 20}
      !sleep 70
    looks: [load, status, log, detail]
