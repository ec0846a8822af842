# The script with the PDUs' password is lost at a reboot.
node1-2# printf '#!/bin/sh\necho apc\n' > /run/pdu; chmod +x /run/pdu
node1# for p in 1 2; do pcs stonith create p$p fence_apc ip=10.0.0.2$p username=apc password_script=/run/pdu pcmk_host_map='node1:1;node2:2'; done
node1# for n in node1 node2; do pcs stonith level add 1 $n bmc-$n; pcs stonith level add 2 $n p1 p2; done
