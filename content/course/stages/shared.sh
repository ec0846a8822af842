# Three nodes that can fence each other, with the disks of node4.
# world: san
node1-3# dnf -y --enablerepo=highavailability install fence-agents-virsh
node1# pcs host auth -u hacluster -p centos node1 node2 node3
node1# pcs cluster setup trio node1 node2 node3 --start --wait=120
node1# pcs stonith create kvm fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_list=node1,node2,node3 --wait
node1# pcs constraint location kvm prefers node3=100
