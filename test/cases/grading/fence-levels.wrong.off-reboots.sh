# The PDUs reboot an outlet when asked to turn it off, so one supply always has power.
node1# pcs stonith create p1 fence_apc ip=10.0.0.21 username=apc password=apc pcmk_host_map="node1:1;node2:2" pcmk_off_action=reboot
node1# pcs stonith create p2 fence_apc ip=10.0.0.22 username=apc password=apc pcmk_host_map="node1:1;node2:2" pcmk_off_action=reboot
node1# pcs stonith level add 1 node1 bmc-node1
node1# pcs stonith level add 1 node2 bmc-node2
node1# pcs stonith level add 2 node1 p1,p2
node1# pcs stonith level add 2 node2 p1,p2
