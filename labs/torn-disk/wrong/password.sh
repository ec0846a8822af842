# Devices that can't log in fence nobody.
node1# xfs_repair -L /dev/sdb
node1# mount /dev/sdb /mnt
node1# mv /mnt/lost+found/131 /mnt/1002.txt
node1# umount /mnt
node1# pcs stonith create kill-node1 fence_virsh ip=192.168.122.1 username=root password=secret pcmk_host_map=node1.example.com:node1 pcmk_delay_base=5s
node1# pcs stonith create kill-node2 fence_virsh ip=192.168.122.1 username=root password=secret pcmk_host_map=node2.example.com:node2
node1# pcs property set stonith-enabled=true
node1# pcs resource cleanup orders
