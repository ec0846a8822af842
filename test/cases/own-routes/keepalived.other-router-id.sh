node1-2# echo net.ipv4.ip_nonlocal_bind=1 >> /etc/sysctl.conf; sysctl -p
node1-2# systemctl enable --now haproxy
node1# printf 'vrrp_instance VI_1 {\ninterface eth1\nvirtual_router_id 51\npriority 150\nvirtual_ipaddress {\n192.168.90.200/24\n}\n}\n' > /etc/keepalived/keepalived.conf
node2# printf 'vrrp_instance VI_1 {\ninterface eth1\nvirtual_router_id 52\npriority 100\nvirtual_ipaddress {\n192.168.90.200/24\n}\n}\n' > /etc/keepalived/keepalived.conf
node1-2# firewall-cmd --add-protocol=vrrp; firewall-cmd --runtime-to-permanent
node1-2# systemctl enable --now keepalived
node2# systemctl restart keepalived; sleep 6; ip -br a
