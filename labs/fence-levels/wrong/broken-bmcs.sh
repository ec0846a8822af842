# The PDUs do all the fencing, which hides that level 1 never works.
node1# lab answer predict none
node1# pcs stonith create pdu-a fence_apc ip=10.0.0.21 username=apc password=apc pcmk_host_map='node1:1;node2:2'
node1# pcs stonith create pdu-b fence_apc ip=10.0.0.22 username=apc password=apc pcmk_host_map='node1:1;node2:2'
node1# for n in node1 node2; do pcs stonith level add 1 $n bmc-$n; done
node1# for n in node1 node2; do pcs stonith level add 2 $n pdu-a pdu-b; done
node1# for n in node1 node2; do pcs stonith update bmc-$n password=wrong; done; sleep 20
