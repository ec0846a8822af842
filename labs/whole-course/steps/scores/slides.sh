# Nodes and the cluster.
node4# pcs client local-auth -u rouser -p centos
node4# pcs node maintenance
node4# pcs status nodes
node4# pcs node unmaintenance
node4# pcs node standby
node4# pcs status nodes
node4# pcs node unstandby
node4# pcs cluster config
# Back up and restore.
node4# pcs config
node4# pcs config checkpoint
node4# pcs config backup cluster
node4# pcs cluster stop --all
node4# pcs config restore cluster.tar.bz2
node4# pcs cluster start --all --wait
# A location constraint.
node4# pcs resource create lvm_ha_mount ocf:pacemaker:Dummy
node4# pcs constraint location lvm_ha_mount prefers node1.example.com=100
node4# pcs status resources
node4# pcs property set stonith-enabled=false
node4# crm_resource --wait
node4# crm_simulate -sL
node4# pcs constraint config --full
node4# pcs constraint delete location-lvm_ha_mount-node1.example.com-100
node4# pcs resource delete lvm_ha_mount
