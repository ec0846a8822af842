# The hypervisor holds a node back, and from now on a fenced node stays off.
host# lab answer predict node1+node2
host# until curl -sm1 192.168.90.200 | grep node2; do sleep 1; done
host# virsh destroy node1
node2# firewall-cmd --permanent --add-service=high-availability
node2# firewall-cmd --reload
node2# pcs property set stonith-action=off
host# virsh start node1
host# sleep 12
node1# firewall-cmd --permanent --add-service=high-availability
node1# firewall-cmd --reload
