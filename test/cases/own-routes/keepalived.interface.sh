node1-2# echo 'net.ipv4.ip_nonlocal_bind = 1' >> /etc/sysctl.conf; sysctl -p; systemctl enable --now haproxy
node1-2# cat > /etc/keepalived/keepalived.conf <<'END'
vrrp_instance VI_1 {
 state BACKUP
 priority 100
 virtual_router_id 9
 interface ens3
 virtual_ipaddress {
  192.168.90.200
 }
}
END
node1-2# firewall-cmd --permanent --add-rich-rule='rule protocol value=vrrp accept'; firewall-cmd --reload
node1-2# systemctl enable keepalived; systemctl start keepalived
