# Other names, and a longer head start.
node1-2# dnf -qy install fence-agents-virsh
node2# pcs resource create address IPaddr2 ip=192.168.90.200 cidr_netmask=24
node2# pcs stonith create virsh fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_list=node1,node2 pcmk_delay_base=node1:10s
node2# pcs property set stonith-enabled=true
