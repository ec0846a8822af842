# The idea: startup-fencing=false prevents the loop.
node1# journalctl --list-boots
node1# corosync-quorumtool | grep -E 'Total|Flags'
node2# pcs cluster disable
wait# 100
node1# ping -c1 node2; corosync-cfgtool -s
node1# firewall-cmd --list-services
node1# firewall-cmd --permanent --add-service=high-availability && firewall-cmd --reload
node2# firewall-cmd --permanent --add-service=high-availability && firewall-cmd --reload
node2# pcs cluster start --wait
node1# pcs quorum config
node1# pcs property set startup-fencing=false
node1# pcs cluster start --all --wait=120
node1# pcs cluster enable --all
wait# 20
