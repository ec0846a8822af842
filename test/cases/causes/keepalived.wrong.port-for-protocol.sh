# VRRP's protocol number is opened as a TCP port.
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
node1-2# firewall-cmd --permanent --add-port=112/tcp
node1-2# firewall-cmd --reload
node1-2# systemctl enable --now keepalived
wait# 20
