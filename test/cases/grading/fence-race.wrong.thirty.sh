# "its fencing may take at most 30 seconds"
# witness: node1# pcs stonith config f2
node1# pcs stonith create f1 fence_virsh ip=192.168.122.1 username=root password=centos plug=node1 pcmk_host_list=node1.example.com pcmk_delay_base=10 pcmk_delay_max=60
node1# pcs stonith create f2 fence_virsh ip=192.168.122.1 username=root password=centos plug=node2 pcmk_host_list=node2.example.com
node1# pcs property set stonith-enabled=
