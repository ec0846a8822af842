# Three nodes that can fence each other. node4 has the disks, and stays outside so that nobody fences it.
node1# dnf install -y --enablerepo=resilientstorage fence-agents-virsh dlm lvm2-lockd gfs2-utils
node2# dnf install -y --enablerepo=resilientstorage fence-agents-virsh dlm lvm2-lockd gfs2-utils
node3# dnf install -y --enablerepo=resilientstorage fence-agents-virsh dlm lvm2-lockd gfs2-utils
node1# pcs host auth -u hacluster -p centos node1.example.com node2.example.com node3.example.com
node1# pcs cluster setup ha_cluster_lab node1.example.com node2.example.com node3.example.com --enable --start --wait=120
node1# pcs stonith create kvm fence_virsh ip=192.168.122.1 username=root password=centos 'pcmk_host_map=node1.example.com:node1;node2.example.com:node2;node3.example.com:node3' --wait=30
