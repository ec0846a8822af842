# Two servers that fence each other through their BMCs, and a virtual IP on node1. The PDUs are still unused.
# world: rack
node1-2# dnf -y --enablerepo=highavailability install fence-agents-ipmilan fence-agents-apc
node1# pcs host auth -u hacluster -p centos node1 node2; pcs cluster setup rack node1 node2 --enable --start --wait=120
node1# pcs resource defaults update resource-stickiness=100; pcs resource create web IPaddr2 ip=192.168.90.200 cidr_netmask=24
node1# pcs stonith create bmc-node1 fence_ipmilan ip=10.0.0.11 username=admin password=centos lanplus=1 pcmk_host_list=node1 pcmk_delay_base=5s
node1# pcs stonith create bmc-node2 fence_ipmilan ip=10.0.0.12 username=admin password=centos lanplus=1 pcmk_host_list=node2
node1# crm_resource --wait; pcs resource status web | grep -q node1 || pcs resource move web node1
