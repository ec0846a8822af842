# The slides say that the course doesn't cover Booth (ex07); see branches.txt.
node4# pcs client local-auth -u rouser -p centos
node4# pcs node maintenance; pcs node standby; pcs node unstandby; pcs node unmaintenance
node4# pcs config backup cluster --force && pcs cluster stop --all && pcs config restore cluster.tar.bz2 && pcs cluster start --all --wait
node4# pcs resource create lvm_ha_mount ocf:pacemaker:Dummy && pcs constraint location lvm_ha_mount prefers node1.example.com=100
