# The backup gets the address by hand, and never becomes master.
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
node2# ip address add 192.168.90.200/24 dev eth1
node2# sleep 10
node2# ip address del 192.168.90.200/24 dev eth1
node2# sleep 10
node1# lab answer choose database
