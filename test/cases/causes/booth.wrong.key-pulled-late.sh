# The idea: each site makes its own booth config with the same commands.
node1# pcs host auth -u hacluster -p centos node1.example.com node2.example.com node3.example.com node4.example.com
node1# pcs cluster setup siteA node1.example.com node2.example.com --enable --start --wait=90
node1# pcs stonith create fence fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map="node1.example.com:node1;node2.example.com:node2" pcmk_delay_base="node1.example.com:5s;node2.example.com:0s"
node3# pcs host auth -u hacluster -p centos node1.example.com node2.example.com node3.example.com node4.example.com
node3# pcs cluster setup siteB node3.example.com node4.example.com --enable --start --wait=90
node3# pcs stonith create fence fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map="node3.example.com:node3;node4.example.com:node4" pcmk_delay_base="node3.example.com:5s;node4.example.com:0s"
node1# pcs booth setup sites 192.168.90.221 192.168.90.222 arbitrators 192.168.90.150
node1# pcs booth ticket add webticket expire=120 timeout=5
node2# pcs booth config
node1# pcs booth sync
arbitrator# pcs host auth -u hacluster -p centos node1.example.com
arbitrator# pcs booth pull node1.example.com
arbitrator# pcs booth config
node3# pcs booth setup sites 192.168.90.221 192.168.90.222 arbitrators 192.168.90.150
node3# pcs booth ticket add webticket expire=120 timeout=5
node3# pcs booth sync
arbitrator# pcs booth enable
arbitrator# pcs booth start
node1# pcs booth create ip 192.168.90.221
node1# pcs resource create app ocf:pacemaker:Dummy --disabled
node1# pcs constraint ticket add webticket app loss-policy=stop
node1# pcs resource enable app
node1# crm_resource --wait
node1# pcs status resources
node3# pcs booth create ip 192.168.90.222
node3# pcs resource create app ocf:pacemaker:Dummy --disabled
node3# pcs constraint ticket add webticket app loss-policy=stop
node3# pcs resource enable app
node3# crm_resource --wait
node1# pcs booth ticket grant webticket; sleep 5
node1# pcs status resources
node3# booth list -s 192.168.90.222
node3# sleep 140
node3# booth list -s 192.168.90.222
node3# pcs status resources
wait# 20
node3# pcs booth pull node1.example.com
node3# pcs booth sync
wait# 40
