node1# pcs stonith create pdu-a fence_apc username=apc password=apc ip=10.0.0.21 pcmk_host_map='node1:1;node2:2'
node1# pcs stonith create pdu-b fence_apc username=apc password=apc ip=10.0.0.22 pcmk_host_map='node1:1;node2:2'
node1# for n in node1 node2; do pcs stonith level add 1 $n bmc-$n; pcs stonith level add 2 $n pdu-a; pcs stonith level add 3 $n pdu-b; done
