# node1 may not use PDU A, so it cannot fence a node2 that has lost its power.
node1# lab answer predict none
node1# pcs stonith create pdu-a fence_apc ip=10.0.0.21 username=apc password=apc pcmk_host_map='node1:1;node2:2'
node1# pcs stonith create pdu-b fence_apc ip=10.0.0.22 username=apc password=apc pcmk_host_map='node1:1;node2:2'
node1# for n in node1 node2; do pcs stonith level add 1 $n bmc-$n; done
node1# for n in node1 node2; do pcs stonith level add 2 $n pdu-a pdu-b; done
node1# pcs constraint location pdu-a avoids node1
