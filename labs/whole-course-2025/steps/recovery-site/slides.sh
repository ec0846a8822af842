# Everyday commands.
node1# pcs node standby
node1# pcs node maintenance node3.example.com
node1# pcs status nodes
node1# pcs node unmaintenance node3.example.com
node1# pcs node unstandby
node1# pcs cluster config
node1# pcs config checkpoint
node1# pcs config backup pcs-lab
# Two sites.
node1# pcs cluster destroy --all --force
node1# pcs host auth -u hacluster -p centos node{1..4}.example.com
node1# pcs cluster setup none-dr-nodes node1.example.com node2.example.com --start --enable --wait
node1# pcs cluster setup dr-nodes node3.example.com node4.example.com --start --enable --wait
node1# pcs dr set-recovery-site node3.example.com
node1# pcs dr config
node1# pcs dr status
# Switch by hand.
node1# for n in node1 node3; do ssh $n pcs property set stonith-enabled=false; done
node1# for n in node1 node3; do ssh $n pcs resource create demo-vip IPaddr2 ip=192.168.90.240 cidr_netmask=24 --disabled; done
node1# pcs resource enable demo-vip --wait
node1# pcs resource disable demo-vip --wait
node3# pcs resource enable demo-vip --wait
# Remove both sites.
node1-4# pcs cluster destroy --force
