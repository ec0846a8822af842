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
  # top prints no summary unless this file has a core's id, which user-mode Linux leaves out.
  real: node2$ printf 'processor\t: 0\ncore id\t\t: 0\n\n' > /root/cpuinfo; mount --bind /root/cpuinfo /proc/cpuinfo
  node2[120]$ systemctl start pacemaker; vgcreate vg /dev/vdb; lvcreate -y -n data -L 64M vg; lvcreate -y -n spare -L 8M vg; mkfs.ext4 -q /dev/vg/data; mount /dev/vg/data /mnt
  !sleep 20
  !settle node2 120
  node2$ crm_attribute -n stonith-enabled -v false; cibadmin --create --scope resources --xml-file /root/resource.xml
  !settle node2
  # The load of the boot and the set-up has to fade first.
  !waitfor node2 300 sleep 10; grep -qE '^0\.[0-2]\S* 0\.[0-6]' /proc/loadavg
before: |
  node2$ sleep 1; date '+%F %T' > /root/mark
reset: |
  node2$ fsfreeze -u /mnt; dmsetup resume vg-spare; sleep 3; crm_resource --cleanup; crm_resource -r data --meta -d target-role
  !settle node2
  !waitfor node2 300 sleep 10; grep -qE '^0\.[0-2]\S* 0\.[0-6]' /proc/loadavg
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
  slow-disk:
    steps: |
      real: node2$ fsfreeze -f /mnt
      simulated: !inject {kind: disk, machine: node2, action: slow}
      node2$ crm_resource -r data --meta -p target-role -v Stopped
      !sleep 8
    looks: [blocked, late-status, log]
  slow-disk-recovers:
    steps: |
      real: node2$ fsfreeze -f /mnt
      simulated: !inject {kind: disk, machine: node2, action: slow}
      node2$ crm_resource -r data --meta -p target-role -v Stopped
      !sleep 6
      real: node2$ fsfreeze -u /mnt
      simulated: !inject {kind: disk, machine: node2, action: fast}
      !sleep 2
    looks: [blocked, late-status, log]
  light-load:
    steps: |
      real: node2$ bash /root/load 1
      simulated: !inject {kind: load, machine: node2, average: 1}
      !sleep 35
    looks: [load, status, log, detail]
  load-removed:
    steps: |
      real: node2$ bash /root/load 5
      simulated: !inject {kind: load, machine: node2, average: 5}
      !sleep 60
      real: node2$ dmsetup resume vg-spare
      simulated: !inject {kind: load, machine: node2, average: 0}
      !sleep 70
      node2$ date '+%F %T' > /root/mark
      !sleep 35
    looks: [load, blocked, log]
  heavy-load:
    steps: |
      real: node2$ bash /root/load 20
      simulated: !inject {kind: load, machine: node2, average: 20}
      !sleep 70
    looks: [load, status, log, detail]
