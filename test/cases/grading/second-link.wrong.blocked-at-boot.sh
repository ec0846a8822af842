# A boot script of node2 blocks the new link.
node1# nmcli con add con-name hb type ethernet ifname eth2 ip4 192.168.110.110/24; nmcli con up hb
node2# nmcli con add con-name hb type ethernet ifname eth2 ip4 192.168.110.120/24; nmcli con up hb
node2# printf '#!/bin/bash\niptables -I INPUT -i eth2 -j DROP\n' > /etc/rc.d/rc.local; chmod +x /etc/rc.d/rc.local
node1# pcs cluster link add node1=192.168.110.110 node2=192.168.110.120
