node1# pcs stonith create pdu1 fence_apc ip=10.0.0.21 username=apc password=apc pcmk_host_map='node1:1;node2:2'
node1# pcs stonith create pdu2 fence_apc ip=10.0.0.22 username=apc password=apc pcmk_host_map=node1:1;node2:2
node1# pcs stonith create pdu2 fence_apc ip=10.0.0.22 username=apc password=apc pcmk_host_map='node1:1;node2:2'
node1# for n in node1 node2; do pcs stonith level add 1 $n bmc-$n; pcs stonith level add 2 $n pdu1,pdu2; done
wait# 15
