node1-2# echo 'net.ipv4.ip_nonlocal_bind = 1' > /etc/sysctl.d/haproxy.conf; sysctl --system
node1-2# systemctl enable --now haproxy
node1# printf '%s\n' 'global_defs {' 'script_user root' 'enable_script_security' '}' 'vrrp_script haproxy {' 'script "/usr/bin/systemctl is-active haproxy"' 'interval 2' '}' 'vrrp_instance web {' 'interface eth1' 'virtual_router_id 51' 'priority 150' 'virtual_ipaddress {' '192.168.90.200/24' '}' 'track_script {' 'haproxy' '}' '}' > /etc/keepalived/keepalived.conf
node2# printf '%s\n' 'global_defs {' 'script_user root' 'enable_script_security' '}' 'vrrp_script haproxy {' 'script "/usr/bin/systemctl is-active haproxy"' 'interval 2' '}' 'vrrp_instance web {' 'interface eth1' 'virtual_router_id 51' 'priority 100' 'virtual_ipaddress {' '192.168.90.200/24' '}' 'track_script {' 'haproxy' '}' '}' > /etc/keepalived/keepalived.conf
node1-2# systemctl stop firewalld
node1-2# keepalived -t && systemctl enable --now keepalived
wait# 10
node2# iptables -I INPUT -p vrrp -j DROP
wait# 15
node2# iptables -D INPUT -p vrrp -j DROP
wait# 10
node1-2# systemctl disable firewalld
