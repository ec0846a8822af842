# Two nodes with a fence device each, and a service on node1.
# world: after-auth
node1# pcs cluster setup pair node1 node2 --start --wait=120
node1# for n in node1 node2; do pcs stonith create kill-$n fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_list=$n; done
node1# pcs resource create web ocf:pacemaker:Dummy
node1# pcs constraint location web prefers node1=100
