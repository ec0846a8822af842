node1# pcs stonith create pduA fence_apc ip=10.0.0.21 username=apc password=apc pcmk_host_map="node1:1;node2:2"
node1# pcs stonith create pduB fence_apc ip=10.0.0.22 username=apc password=apc pcmk_host_map="node1:2;node2:1"
node1# for n in node1 node2; do pcs stonith level add 1 $n bmc-$n; pcs stonith level add 2 $n pduA; pcs stonith level add 3 $n pduB; done
node1# pcs stonith level
