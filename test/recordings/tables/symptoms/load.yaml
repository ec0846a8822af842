about: Other work loads a node, or its disk answers slowly.
nodes: [node2]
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
            name: node2.example.com
            ring0_addr: 192.168.90.120
            nodeid: 2
        }
    }
    logging {
        to_syslog: yes
    }
  /root/resource.xml: |
    <primitive id="data" class="ocf" provider="pacemaker" type="Dummy">
      <instance_attributes id="data-parameters">
        <nvpair id="data-state" name="state" value="/mnt/data.state"/>
      </instance_attributes>
      <operations>
        <op id="data-stop" name="stop" interval="0" timeout="15s"/>
      </operations>
    </primitive>
  # Tasks that wait for a suspended volume count as load, and cost the recording computer nothing.
  /root/load: |
    dmsetup suspend vg-spare
    for task in $(seq $1); do (dd if=/dev/vg/spare of=/dev/null count=1 iflag=direct > /dev/null 2>&1 &); done
setup: |
  node2[120]$ systemctl start pacemaker; vgcreate vg /dev/vdb; lvcreate -y -n data -L 64M vg; lvcreate -y -n spare -L 8M vg; mkfs.ext4 -q /dev/vg/data; mount /dev/vg/data /mnt
  !sleep 20
  !settle node2 120
  node2$ crm_attribute -n stonith-enabled -v false; cibadmin --create --scope resources --xml-file /root/resource.xml
  !settle node2
before: |
  node2$ sleep 1; date '+%F %T' > /root/mark
reset: |
  node2$ fsfreeze -u /mnt; dmsetup resume vg-spare; sleep 3; crm_resource --cleanup; crm_resource -r data --meta -d target-role
  !settle node2
looks:
  load:
    on: node2
    run: cat /proc/loadavg; uptime; top -bn1 | head -3
    read:
      minute: {number: '^([\d.]+) ', within: 2}
      five: {number: '^\S+ ([\d.]+)', within: 1}
      top: {number: '^top.*load average: ([\d.]+)', within: 2}
  blocked:
    on: node2
    run: ps -eo stat,args | grep '^D' | uniq
    read:
      any: {has: '^D'}
  status: &status
    on: node2
    run: crm_mon -1 --exclude=all --include=resources,failures
    read:
      data: {match: '\* data\s+\(\S+\):\s+(.*)'}
      timeout: {has: Timed Out}
  late-status:
    <<: *status
    wait: 20
  log:
    on: node2
    run: journalctl -q -p notice -o cat -u pacemaker --since "$(cat /root/mark)" | cut -c1-200 | head -30
    read:
      load: {has: High CPU load detected}
      timeout: {has: Timed Out after 15s}
  detail:
    on: node2
    run: grep -E 'CPU load|throttle mode' /var/log/pacemaker/pacemaker.log | tail -4
    read:
      high: {has: High CPU load detected}
rows:
  slow-disk-briefly:
    steps: |
      real: node2$ fsfreeze -f /mnt
      simulated: !inject {kind: disk, machine: node2, action: slow, delay: 5000}
      node2$ crm_resource -r data --meta -p target-role -v Stopped
      !sleep 5
      real: node2$ fsfreeze -u /mnt
      !sleep 6
    looks: [status, log]
    differs:
      log/node2/load: user-mode Linux on the busy recording computer had a load of 2 of its own
  slow-disk:
    steps: |
      real: node2$ fsfreeze -f /mnt
      simulated: !inject {kind: disk, machine: node2, action: slow}
      node2$ crm_resource -r data --meta -p target-role -v Stopped
      !sleep 8
    looks: [blocked, late-status, log]
    differs:
      log/node2/load: user-mode Linux on the busy recording computer had a load of 2 of its own
  light-load:
    steps: |
      real: node2$ bash /root/load 1
      simulated: !inject {kind: load, machine: node2, average: 1}
      !sleep 35
    looks: [load, status, log, detail]
    differs:
      load/node2/five: user-mode Linux on the busy recording computer had a load of 2 of its own
      load/node2/top: top prints no first line in user-mode Linux
      log/node2/load: user-mode Linux on the busy recording computer had a load of 2 of its own
      detail/node2/high: user-mode Linux on the busy recording computer had a load of 2 of its own
  heavy-load:
    steps: |
      real: node2$ bash /root/load 20
      simulated: !inject {kind: load, machine: node2, average: 20}
      !sleep 70
    looks: [load, status, log, detail]
    differs:
      load/node2/five: user-mode Linux on the busy recording computer had a load of 2 of its own
      load/node2/top: top prints no first line in user-mode Linux
