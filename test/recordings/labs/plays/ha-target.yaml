kernels: true
nodes: [node1, node2, node3]
recovery: 30
faults:
  - node3# echo '1 lamp' >> /srv/orders; sync
  - power-off node1
show:
  - drbdadm role r0 | cut -d/ -f1
  - ss -ltn | grep -o '[0-9.]*:3260'
  - dd if=/srv/orders iflag=direct status=none
standIns:
  - replace:
      mount /dev/sdb: mount /dev/sda
