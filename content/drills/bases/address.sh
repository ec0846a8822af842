a# pcs -f /tmp/cib.xml resource create {{vip}} ocf:heartbeat:IPaddr2 ip={{address}} cidr_netmask=24 --group {{group}}
