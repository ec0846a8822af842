# The fencing is confirmed by hand, and the device is no longer monitored.
node1# pcs stonith confirm node3 --force || pcs stonith confirm node3.example.com --force
host# virsh start node3
wait# 90
node1# pcs cluster start --all; pcs resource cleanup; pcs stonith history cleanup
