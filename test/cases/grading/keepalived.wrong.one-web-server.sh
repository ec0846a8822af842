# HAProxy knows only node3.
# witness: host# curl -fs 192.168.90.200 | grep node
node1-2# sed -i '/server node4/d' /etc/haproxy/haproxy.cfg
node1# cat > /etc/keepalived/keepalived.conf <<'END'
vrrp_track_process hap {
  process haproxy
}
vrrp_instance x {
  state BACKUP
  nopreempt
  interface eth1
  virtual_router_id 7
  priority 100
  unicast_peer {
    192.168.90.120
  }
  virtual_ipaddress {
    192.168.90.200/24 dev eth1
  }
  track_process {
    hap
  }
}
END
node2# cat > /etc/keepalived/keepalived.conf <<'END'
vrrp_track_process hap {
  process haproxy
}
vrrp_instance x {
  state BACKUP
  nopreempt
  interface eth1
  virtual_router_id 7
  priority 100
  unicast_peer {
    192.168.90.110
  }
  virtual_ipaddress {
    192.168.90.200/24 dev eth1
  }
  track_process {
    hap
  }
}
END
node1-2# sed -i 's/192.168.90.200:80/*:80/' /etc/haproxy/haproxy.cfg; firewall-cmd --permanent --add-rich-rule='rule protocol value="vrrp" accept'; firewall-cmd --reload; systemctl enable --now haproxy keepalived; sleep 8
node2# sed -i 's/id 7/id 8/' /etc/keepalived/keepalived.conf; systemctl restart keepalived; sleep 15
node3# curl 192.168.90.200
node2# sed -i 's/id 8/id 7/' /etc/keepalived/keepalived.conf; systemctl restart keepalived; sleep 15
node1# lab answer choose database
