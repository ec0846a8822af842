# The amounts are in MiB, which is fine, but one name is misspelled.
prod1# for n in 1 2 3; do pcs node utilization prod$n memory=8192; done
prod1# pcs resource utilization cache1 memory=4096
prod1# pcs resource utilization cache2 memory=4096
prod1# pcs resource utilization cache3 memroy=4096
prod1# pcs property set placement-strategy=balanced
prod1# pcs resource meta cache2 priority=10
