maru1-2# dnf -y install httpd policycoreutils-python-utils
maru1-2# echo "Listen 8088" > /etc/httpd/conf.d/port.conf
maru1-2# semanage port -a -t http_port_t -p tcp 8088
maru1-2# echo '마루 쇼핑몰' > /var/www/html/index.html
maru1-2# firewall-cmd --permanent --add-port=8088/tcp
maru1-2# firewall-cmd --reload
maru1# pcs resource create shop_ip ocf:heartbeat:IPaddr2 ip=192.168.155.70 cidr_netmask=24 nic=bond0
maru1# pcs resource create shop_web systemd:httpd
wait# 5
maru1# pcs constraint colocation add shop_web with shop_ip
maru1# pcs constraint order shop_ip then shop_web
wait# 20
