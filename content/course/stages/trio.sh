# Three nodes that can fence each other, without a service.
# world: after-auth
node1# pcs cluster setup trio node1 node2 node3 --start --wait=120
node1# pcs stonith create kvm fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_list=node1,node2,node3 --wait
node1# pcs constraint location kvm prefers node3=100
