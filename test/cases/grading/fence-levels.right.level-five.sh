# The PDUs are on level 5, in reverse order.
node1# pcs stonith create p1 fence_apc ip=10.0.0.21 username=apc password=apc pcmk_host_map="node1:1;node2:2"
node1# pcs stonith create p2 fence_apc ip=10.0.0.22 username=apc password=apc pcmk_host_map="node1:1;node2:2"
node1# pcs stonith level add 1 node1 bmc-node1
node1# pcs stonith level add 1 node2 bmc-node2
node1# pcs stonith level add 5 node1 p2,p1
node1# pcs stonith level add 5 node2 p2,p1
