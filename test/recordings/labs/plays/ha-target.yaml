kernels: true
differedAtFirst: true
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
  - name: first Primary
    note: Either node can be promoted first, so the start moves that role to node1, which has it in the simulator.
    replace:
      sleep 40; crm_resource --wait$: $&; crm_resource -r mirror-clone --ban --promoted -N node2.example.com; sleep 10; crm_resource --wait; crm_resource -r mirror-clone --clear
