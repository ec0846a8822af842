# Only pacemaker is enabled, which pulls in corosync, and the address is in a group.
node1# pcs cluster setup c node{3,2,1}.example.com --start --wait
node1-3# systemctl enable pacemaker
node1# crm_attribute -n stonith-enabled -v off; pcs resource create a IPaddr2 ip=192.168.90.200 nic=eth1 cidr_netmask=32 --group g --wait
wait# 10
fault# {kind: power, machine: node1, action: off}
wait# 60
host# virsh start node1
wait# 90
