# On node2, a file of another name turns the setting off.
node1# echo 'net.ipv4.ip_nonlocal_bind = 1' > /etc/sysctl.d/haproxy.conf; sysctl --system; systemctl enable --now haproxy
node2# cat > /etc/sysctl.d/99-lb.conf <<'END'
net.ipv4.ip_nonlocal_bind = 0
END
node2# sysctl --system
node2# systemctl enable --now haproxy
node2# systemctl restart haproxy
