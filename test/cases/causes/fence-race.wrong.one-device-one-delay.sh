# One device for both nodes, with one delay.
node1# pcs stonith create kvm fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map='node1.example.com:node1;node2.example.com:node2' pcmk_delay_base=5
node1# pcs property set stonith-enabled=true
