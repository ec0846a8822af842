# Snapshots.
node1# pcs cluster stop --all
host# for n in node{1..4}; do virsh snapshot-create-as $n before-apache; done
node1# pcs cluster start --all --wait
node1# crm_resource --wait
# The nodes.
node1-3# dnf -y install httpd
node1-3# printf '<Location /server-status>\nSetHandler server-status\nRequire local\n</Location>\n' > /etc/httpd/conf.d/server-status.conf
node1-3# firewall-cmd --permanent --add-service={http,https}
node1-3# firewall-cmd --reload
# The site.
node1# pcs resource create httpd_fs Filesystem device=/home/lvm_directory directory=/var/www/html fstype=none options=bind --future group ha_httpd --disabled
node1# pcs constraint colocation add ha_httpd with ha_lvm_group
node1# pcs constraint order ha_lvm_group then ha_httpd
node1# pcs resource enable httpd_fs --wait
node1# echo 'Hello Pacemaker' > /var/www/html/index.html
node1# restorecon -R /var/www/html
node1# pcs resource create httpd_vip IPaddr2 ip=192.168.90.210 cidr_netmask=24 --future group ha_httpd
node1# pcs resource create website apache configfile=/etc/httpd/conf/httpd.conf statusurl=http://127.0.0.1/server-status --future group ha_httpd --wait
node4# curl http://192.168.90.210/index.html
# Roll back.
node1# pcs cluster stop --all
host# for n in node{1..4}; do virsh snapshot-revert $n before-apache --running; virsh snapshot-delete $n before-apache; done
node1# pcs cluster start --all --wait
node1# crm_resource --wait
