# The web server fails over, and the only copy of the orders is on node3.
node1# pcs cluster setup shop node1 --enable --start --wait=120
node1# pcs property set stonith-enabled=false
node1# systemctl disable --now httpd
node1# pcs resource create web systemd:httpd op monitor interval=10s --group shop --wait
node1# pcs resource delete web
node1# pcs resource create web apache statusurl=http://127.0.0.1/server-status op monitor interval=10s timeout=10s --group shop --wait
node1# pcs resource disable shop --wait
node1# nmcli connection modify eth0 -ipv4.addresses 192.168.90.200/24
node1# nmcli connection up eth0
node1# pcs resource defaults update resource-stickiness=100
node1# pcs cluster node add node2 --enable --start --wait=120
node1# pcs resource create vip IPaddr2 ip=192.168.90.200 cidr_netmask=24 --group shop --before web
node1# systemctl disable --now postgresql
node1# printf "listen_addresses = '*'\n" >> /var/lib/pgsql/data/postgresql.conf; echo 'host shop apache 192.168.90.0/24 trust' >> /var/lib/pgsql/data/pg_hba.conf
node1# tar -C /var/lib/pgsql/data -cf - . | ssh node3 'tar -C /var/lib/pgsql/data -xf -; restorecon -R /var/lib/pgsql'
node3# mkdir /etc/systemd/system/postgresql.service.d; printf '[Service]\nRestart=always\n' > /etc/systemd/system/postgresql.service.d/restart.conf; systemctl daemon-reload
node3# firewall-cmd --permanent --add-service=postgresql; firewall-cmd --reload; systemctl enable --now postgresql
node1-2# sed -i 's/dbname=shop/host=192.168.90.13 dbname=shop/' /var/www/html/index.php; setsebool -P httpd_can_network_connect_db on
node1# pcs resource enable shop --wait
node1# pcs stonith create bmc1 fence_ipmilan ip=10.0.0.11 username=admin password=centos lanplus=1 pcmk_host_list=node1 pcmk_delay_base=5s
node1# pcs stonith create bmc2 fence_ipmilan ip=10.0.0.12 username=admin password=centos lanplus=1 pcmk_host_list=node2
node1# pcs property set stonith-enabled=true
node1# for p in 1 2; do pcs stonith create pdu$p fence_apc ip=10.0.0.2$p username=apc password=apc pcmk_host_map='node1:1;node2:2'; done
node1# for n in 1 2; do pcs stonith level add 1 node$n bmc$n; done
node1# for n in 1 2; do pcs stonith level add 2 node$n pdu1 pdu2; done
