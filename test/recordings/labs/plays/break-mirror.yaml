kernels: true
nodes: [node1, node2]
checkAfter: [wait# 60]
faults: &both
  - 'fault# {kind: cable, machine: node2, nic: eth2, plugged: false}'
  - wait# 40
  - node2# echo '1 lamp' > /var/www/html/orders/1002; sync
  - 'fault# {kind: power, machine: node2, action: off}'
  - wait# 120
  - look
show:
  - drbdadm role r0 | cut -d/ -f1
  - drbdadm cstate r0
  - drbdadm dstate r0
  - grep -rs . /var/www/html/orders | sort
  - cibadmin -Q -o constraints | grep -o 'id="drbd-fence-by-handler' | sort -u
standIns:
  - name: replication network
    note: DRBD's own network is the power controller's.
    replace:
      '^(host# .*virsh (net-define|attach-interface)|node\d# nmcli con add) .*': ''
      s/192.168.90/192.168.110/: s/192.168.90/10.0.0/
      '^fault# cable machine=node\d nic=eth2 plugged=false$': '!partition eth0:node1|node2'
wrong:
  protocol-only:
    faults: *both
    fails: search
    says: without one the Primary goes on writing alone
    seen:
      look-6: ['node1: Primary', 'node1: .*1001:2 chairs']
    unseen:
      look-6: ['failed: ', 1 lamp]
    obstacle: In one run node1 didn't come back after its fencing. In the other, the script's first faults ended in a split brain, so the lost order proved nothing.
