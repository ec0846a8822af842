maru1-2# dnf -y install httpd policycoreutils-python-utils
maru1-2# sed -i 's/^Listen 80$/Listen 8088/' /etc/httpd/conf/httpd.conf
maru1# semanage port -a -t http_port_t -p tcp 8088
maru1-2# echo '마루 쇼핑몰' > /var/www/html/index.html
maru1-2# firewall-cmd --permanent --add-port=8088/tcp
maru1-2# firewall-cmd --reload
maru1# pcs resource create shop_ip ocf:heartbeat:IPaddr2 ip=192.168.155.70 cidr_netmask=24 nic=bond0 --group shop
maru1# pcs resource create shop_web systemd:httpd --group shop
wait# 5
