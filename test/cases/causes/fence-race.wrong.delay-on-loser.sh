node1# pcs stonith create kill-node2 fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map=node2.example.com:node2 pcmk_delay_base=5s
node1# pcs stonith create kill-node1 fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map=node1.example.com:node1
node1# pcs property set stonith-enabled=true
wait# 20
