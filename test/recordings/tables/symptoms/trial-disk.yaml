about: An administrator's diagnosis of a full data volume and a full system disk.
nodes: [node1]
# Never run this sheet in a container, whose root is the computer's disk.
kernels: true
files:
  /etc/corosync/corosync.conf: |
    totem {
        version: 2
        cluster_name: billing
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
        <op id="data-monitor" name="monitor" interval="10s" timeout="40s"/>
      </operations>
    </primitive>
  /root/fill: |
    fallocate -l $(df -B1 --output=avail / | tail -1) /ballast
    fallocate -l 1G /ballast2
    for file in 3 4 5; do sync; dd if=/dev/zero of=/ballast$file bs=4k count=4000; done
setup: |
  node1[120]$ systemctl start pacemaker; vgcreate vg /dev/vdb; lvcreate -y -n data -L 32M vg; mkfs.ext4 -q /dev/vg/data
  !settle node1 120
  node1$ crm_attribute -n stonith-enabled -v false; crm_attribute -n dc-deadtime -v 2s; cibadmin --create --scope resources --xml-file /root/resource.xml
  !settle node1
before: |
  node1$ sleep 1; date '+%F %T' > /run/mark
reset: |
  node1$ rm -f /ballast* /mnt/ballast /mnt/export; sync
  !settle node1 90
looks:
  space:
    on: node1
    run: df -h / /mnt
    read:
      full: {match: '100% (/\S*)$'}
  status:
    on: node1
    run: timeout 20 crm_mon -1 --exclude=all --include=nodes,resources,failures
    read:
      data: {match: '\* data\s+\(\S+\):\s+(.*)'}
      maintenance: {has: 'unmanaged|maintenance'}
      failure: {has: Failed Resource Actions}
  write:
    on: node1
    run: dd if=/dev/zero of=/mnt/export bs=1M count=4 conv=fsync
    read:
      status: {status: true}
      reason: {has: No space left on device}
  saved:
    on: node1
    run: echo live $(cibadmin -Q | grep -c maintenance-mode); echo disk $(grep -c maintenance-mode /var/lib/pacemaker/cib/cib.xml)
    read:
      live: {match: '^live (\d+)'}
      disk: {match: '^disk (\d+)'}
  log:
    on: node1
    run: journalctl -q -p warning -o cat -u pacemaker --since "$(cat /run/mark)" | cut -c1-200 | uniq | head -20
    read:
      space: {has: No space left on device}
      writes-off: {has: Disabling CIB disk writes}
rows:
  data-volume-full:
    looks: [status, space, write]
    steps: |
      real: node1$ dd if=/dev/zero of=/mnt/ballast bs=64k count=1024; sync
      simulated: !inject {kind: disk, machine: node1, action: fill, path: /mnt}
      !sleep 15
  maintenance-mode-set-on-a-full-system-disk:
    looks: [status, space, saved, log]
    steps: |
      real: node1$ bash /root/fill
      simulated: !inject {kind: disk, machine: node1, action: fill}
      node1$ crm_attribute -n maintenance-mode -v true
      !sleep 12
    undo: |
      node1[200]$ rm -f /ballast*; sync; systemctl restart systemd-journald; crm_attribute -n maintenance-mode -D; systemctl restart pacemaker
