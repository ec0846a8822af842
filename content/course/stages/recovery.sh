# A second cluster as the recovery site, whose web is disabled.
# world: after-pair
node1# pcs cluster setup spare node3 node4 --start --wait=120
node3# pcs stonith create kvm fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_list=node3,node4
node3# pcs resource create web ocf:pacemaker:Dummy --disabled; pcs constraint location web prefers node3=100
node1# pcs dr set-recovery-site node3
