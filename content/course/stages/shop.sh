# The same shop with fencing. The delay lets node1 win a fence race.
# world: after-shop-unfenced
node1# pcs stonith create fence fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_list=node1,node2 pcmk_delay_base='node1:5s;node2:0s'
node1# pcs property set stonith-enabled=true; pcs cluster disable --all; crm_resource --wait
