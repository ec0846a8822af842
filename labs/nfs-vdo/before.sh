# Three nodes with fencing and LVM's system IDs. node4 has the disks, and is the client.
node3# ssh-keygen -q -N '' -f ~/.ssh/id_rsa; for n in node1 node2 node3; do ssh-keyscan $n >> ~/.ssh/known_hosts; sshpass -p centos ssh-copy-id $n; done
node3# for n in node1 node2 node3; do ssh $n 'dnf install -y fence-agents-virsh; sed -i "s/^.*system_id_source = .*/system_id_source = \"uname\"/" /etc/lvm/lvm.conf'; done
node3# pcs host auth -u hacluster -p centos node1.example.com node2.example.com node3.example.com
node3# pcs cluster setup ha_cluster_lab node1.example.com node2.example.com node3.example.com --enable --start --wait=120
node3# pcs stonith create kvm fence_virsh ip=192.168.122.1 username=root password=centos 'pcmk_host_map=node1.example.com:node1;node2.example.com:node2;node3.example.com:node3' --wait=30
node4# dnf install -y nfs-utils
