about: What other tools see of the disk below a resource of DRBD 8.4.
nodes: [node1]
kernels: true
files:
  /etc/drbd.d/global_common.conf: |
    global { usage-count no; }
  /root/good: |
    resource r0 {
      device /dev/drbd0;
      disk /dev/vdc;
      meta-disk internal;
      on node1.example.com { address 192.168.90.110:7789; }
      on node2.example.com { address 192.168.90.120:7789; }
    }
  /root/start: |
    drbdadm create-md --force r0; drbdadm up r0; drbdadm primary --force r0
setup: |
  node1$ modprobe drbd; cp /root/good /etc/drbd.d/r0.res; mkdir /data
after: |
  node1$ udevadm trigger --settle /dev/vdb /dev/vdc
reset: |
  node1$ vgchange -an; drbdadm down r0; cp /root/good /etc/drbd.d/r0.res; wipefs -af /dev/vdb /dev/vdc; dd if=/dev/zero of=/dev/vdc bs=1M count=2 conv=fsync
looks:
  blkid:
    on: node1
    run: blkid /dev/vdc
    read: &tags
      status: {status: true}
      type: {match: '\bTYPE="\w+"'}
      label: {match: 'LABEL="\w+"'}
      short-uuid: {has: ' UUID="[0-9a-f]{1,16}"'}
  probe:
    on: node1
    run: blkid -p /dev/vdc
    read: *tags
  label: {on: node1, run: blkid -L shop, read: {status: {status: true}, mirror: {has: drbd0}}}
  lsblk: {on: node1, run: 'lsblk -dnro FSTYPE,FSVER,LABEL /dev/vdc'}
  wipefs: {on: node1, run: 'wipefs /dev/vdc', read: {signatures: {match: '0x\w+ +\w+'}}}
  mount: {on: node1, run: 'mount /dev/vdc /data && umount /data', read: &said {status: {status: true}, said: {match: 'unknown filesystem type .*|wrong fs type|mount point busy'}}}
  mount-ext4: {on: node1, run: 'mount -t ext4 /dev/vdc /data && umount /data', read: *said}
  mount-xfs: {on: node1, run: 'mount -t xfs /dev/vdc /data && umount /data', read: *said}
  pvs: {on: node1, run: 'pvs --noheadings -o vg_name'}
  fsck: {on: node1, run: 'fsck -N /dev/vdc', read: {status: {status: true}, checker: {match: 'fsck\.\w+'}}}
  pvcreate:
    on: node1
    run: pvcreate /dev/vdc < /dev/null
    read: {status: {status: true}, asked: {match: '\w+ signature detected|at offset \d+|Can.t open|successfully created'}}
  mkfs:
    on: node1
    run: mkfs.xfs -q /dev/vdc
    read: {status: {status: true}, said: {match: 'appears to contain.*|Device or resource busy'}}
rows:
  only-metadata:
    steps: |
      node1$ drbdadm create-md --force r0
  ext4-down:
    steps: |
      node1$ sh /root/start; mkfs.ext4 -q -L shop /dev/drbd0; drbdadm down r0
  ext4-secondary:
    steps: |
      node1$ sh /root/start; mkfs.ext4 -q -L shop /dev/drbd0; drbdadm secondary r0
    differs:
      wipefs/node1/signatures: 'artefact: the real node had cached the start of the disk before DRBD wrote to it.'
  ext4-primary:
    steps: |
      node1$ sh /root/start; mkfs.ext4 -q -L shop /dev/drbd0
    differs:
      wipefs/node1/signatures: 'artefact: the real node had cached the start of the disk before DRBD wrote to it.'
  xfs-down:
    steps: |
      node1$ sh /root/start; mkfs.xfs -q -L shop /dev/drbd0; drbdadm down r0
  volume-group-down:
    steps: |
      node1$ sh /root/start; vgcreate inner /dev/drbd0; drbdadm down r0
  external-metadata:
    steps: |
      node1$ sed -i 's,internal,/dev/vdb,' /etc/drbd.d/r0.res; sh /root/start; mkfs.ext4 -q -L shop /dev/drbd0; drbdadm down r0
  metadata-wiped:
    steps: |
      node1$ sh /root/start; mkfs.ext4 -q -L shop /dev/drbd0; drbdadm down r0; wipefs -a -t drbd /dev/vdc
  formatted-over:
    steps: |
      node1$ drbdadm create-md --force r0; mkfs.xfs -qf -L shop /dev/vdc
  formatted-over-with-ext4:
    steps: |
      node1$ drbdadm create-md --force r0; mkfs.ext4 -qF -L shop /dev/vdc
