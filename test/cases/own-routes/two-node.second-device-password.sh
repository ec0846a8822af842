node1# pcs host auth node1.example.com node2.example.com -u hacluster -p centos
node1# pcs cluster setup two-node node1.example.com node2.example.com --start --enable --wait
node1-2# yum install -y --enablerepo=highavailability fence-agents-virsh
node1# pcs stonith create f1 fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map=node1.example.com:node1 pcmk_delay_base=5
node1# pcs stonith create f2 fence_virsh ip=192.168.122.1 username=root password=centso pcmk_host_map=node2.example.com:node2
