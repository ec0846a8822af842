# The cluster, with a fence device for each node.
nodes# dnf -y --enablerepo=highavailability install fence-agents-virsh
host# echo root:{{password}} | chpasswd
client# echo 'hypervisor 192.168.122.1 root {{password}}' > /root/passwords; chmod 600 /root/passwords
a# pcs host auth -u hacluster -p centos {{nodes}}
a# pcs cluster setup {{cluster}} {{nodes}} --enable --start --wait=120
a# pcs cluster cib /tmp/cib.xml
a# for node in {{nodes}}; do pcs -f /tmp/cib.xml stonith create fence-$node fence_virsh ip=192.168.122.1 username=root password={{password}} pcmk_host_map=$node:$node; done
a# pcs -f /tmp/cib.xml resource defaults update resource-stickiness=100
