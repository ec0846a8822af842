# Both devices are pointed at the hypervisor's address on the cluster's network.
node1# pcs stonith create kill-node1 fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map=node1.example.com:node1 pcmk_delay_base=5s
node1# pcs stonith create kill-node2 fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map=node2.example.com:node2
node1# pcs property set stonith-enabled=true
node2# pcs stonith update kill-node2 ip=192.168.90.1; pcs stonith update kill-node1 ip=192.168.90.1
