kernels: true
nodes: [node1, node2, node3]
recovery: 90
# The exam is graded after a restart.
faults:
  - node1-3# sync
  - 'fault# {kind: power, machine: node1, action: off}'
  - 'fault# {kind: power, machine: node2, action: off}'
  - 'fault# {kind: power, machine: node3, action: off}'
  - repair
show:
  - multipath -ll | grep -oE '^(web|share)disk|active ready' | sort
  - findmnt -nt gfs2 -o TARGET
  - curl -sm 5 192.168.90.{201,215,230} | grep Welcome
standIns:
  - name: storage server
    note: A fifth node is the storage server, and the rig's two networks lead to its portals.
    replace:
      '^storage# dnf .*': node5# systemctl enable rtslib-fb-targetctl
      '^storage# firewall-cmd .*': node5# truncate -s 1G /var/lib/iscsi_disks/lun0.img; truncate -s 2G /var/lib/iscsi_disks/lun1.img
      '^storage#': node5#
      192\.168\.10\.99: 192.168.90.150
      192\.168\.20\.99: 10.0.0.150
      scsi_id -g -u /dev/sdb: scsi_id -g -u /dev/disk/by-path/ip-10.*-lun-0
      scsi_id -g -u /dev/sdc: scsi_id -g -u /dev/disk/by-path/ip-10.*-lun-1
      --login': --login; udevadm settle'
      "mpathconf --enable'": cp multipath.conf /etc'
