# Move a group.
node1# pcs resource move-with-constraint ha_lvm_group node3.example.com lifetime=PT1M --wait
node1# pcs constraint location
node1# pcs status resources
node1# pcs resource clear ha_lvm_group
# Reset the nodes.
node1# pcs cluster stop --all
host# for n in node{1..4}; do virsh snapshot-revert $n before-services --running; done
# Quorum for two.
node1# pcs host auth -u hacluster -p centos node1.example.com node2.example.com
node1# pcs cluster setup pair node1.example.com node2.example.com --start --wait
node1# corosync-quorumtool | grep Flags
node1# pcs cluster stop --all
node1# pcs quorum update auto_tie_breaker=1 last_man_standing=1 last_man_standing_window=10000 wait_for_all=1
node1# pcs cluster start --all --wait
node1# corosync-quorumtool | grep Flags
# Remove the pair.
node1# pcs cluster destroy --all --force
