# With PDU B switched off, PDU A is enough to fence, and also enough to take both servers down.
node1# lab answer predict none
node1# pcs stonith create pdu-a fence_apc ip=10.0.0.21 username=apc password=apc pcmk_host_map='node1:1;node2:2'
node1# pcs stonith create pdu-b fence_apc ip=10.0.0.22 username=apc password=apc pcmk_host_map='node1:1;node2:2'
node1# for n in node1 node2; do pcs stonith level add 1 $n bmc-$n; done
node1# fence_apc --ip=10.0.0.22 --username=apc --password=apc --plug=1,2 --action=off
node1# for n in node1 node2; do pcs stonith level add 2 $n pdu-a; done
