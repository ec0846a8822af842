# The backup serves a page of its own, which only looks like that of node3.
node2# dnf -y install httpd; sed -i 's/^Listen 80/Listen 8008/' /etc/httpd/conf/httpd.conf; echo node3 > /var/www/html/index.html; systemctl enable --now httpd
node2# sed -i -E 's/192.168.90.1[34]0:80/127.0.0.1:8008/' /etc/haproxy/haproxy.cfg; setsebool -P haproxy_connect_any 1
node1-2# echo 'net.ipv4.ip_nonlocal_bind = 1' > /etc/sysctl.d/haproxy.conf
node1-2# sysctl --system
node1-2# systemctl enable --now haproxy
node1# cat > /etc/keepalived/keepalived.conf <<'END'
global_defs {
    script_user root
    enable_script_security
}
vrrp_script haproxy {
    script "/usr/bin/systemctl is-active haproxy"
    interval 2
}
vrrp_instance web {
    interface eth1
    virtual_router_id 51
    priority 150
    virtual_ipaddress {
        192.168.90.200/24
    }
    track_script {
        haproxy
    }
}
END
node2# cat > /etc/keepalived/keepalived.conf <<'END'
global_defs {
    script_user root
    enable_script_security
}
vrrp_script haproxy {
    script "/usr/bin/systemctl is-active haproxy"
    interval 2
}
vrrp_instance web {
    interface eth1
    virtual_router_id 51
    priority 100
    virtual_ipaddress {
        192.168.90.200/24
    }
    track_script {
        haproxy
    }
}
END
node1-2# firewall-cmd --permanent --add-protocol=vrrp
node1-2# firewall-cmd --reload
node1-2# systemctl enable --now keepalived
wait# 10
node2# iptables -I INPUT -p vrrp -j DROP
node2# sleep 10
node2# iptables -D INPUT -p vrrp -j DROP
node2# sleep 10
node1# lab answer choose database
