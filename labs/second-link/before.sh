# A cable between the two nodes, on interfaces that have no address yet.
host# echo '<network><name>heartbeat</name></network>' > /tmp/heartbeat.xml; virsh net-define /tmp/heartbeat.xml && virsh net-start heartbeat && virsh net-autostart heartbeat
host# for n in node1 node2; do virsh attach-interface $n network heartbeat --model virtio --live --config; done
node1# pcs cluster enable --all
