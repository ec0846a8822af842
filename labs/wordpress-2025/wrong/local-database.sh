# The volume is not where MariaDB keeps its data.
node1# pcs host auth -u hacluster -p centos node{1..3}.example.com
node1# pcs cluster setup wordpress-srv node{1..3}.example.com --enable --start --wait=90
node1# for n in node{1..3}; do ssh $n dnf -y --enablerepo=highavailability install fence-agents-virsh; done
node1# pcs stonith create kvm fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map='node1.example.com:node1;node2.example.com:node2;node3.example.com:node3'
node1# usermod -aG haclient operator
node1# for n in node{1..3}; do ssh $n install -m 755 /usr/share/pacemaker/alerts/alert_file.sh.sample /var/lib/pacemaker/alert_file.sh; done
node1# pcs alert create id=pcs-alert path=/var/lib/pacemaker/alert_file.sh
node1# pcs alert recipient add pcs-alert value=/var/lib/pacemaker/pcs-alert.log
node1# for n in node{1..3}; do ssh $n dnf -y install httpd mariadb-server; done
node1# for n in node{1..3}; do ssh $n 'firewall-cmd --permanent --add-service={http,mysql}'; done
node1# for n in node{1..3}; do ssh $n 'firewall-cmd --reload'; done
node1# for n in node{1..3}; do ssh $n 'sed -i "s/^.*system_id_source = .*/system_id_source = \"uname\"/" /etc/lvm/lvm.conf'; done
node1# vgcreate --setautoactivation n wp-vg-db /dev/sdb
node1# lvcreate -l 100%FREE -n wp-lv-db wp-vg-db
node1# mkfs.xfs /dev/wp-vg-db/wp-lv-db
node1# mount /dev/wp-vg-db/wp-lv-db /mnt
node1# chown mysql:mysql /mnt
node1# umount /mnt
node1# vgchange -an wp-vg-db
node1# pcs resource create db_lvm LVM-activate vgname=wp-vg-db vg_access_mode=system_id --group db_group
node1# pcs resource create db_fs Filesystem device=/dev/wp-vg-db/wp-lv-db directory=/srv fstype=xfs --group db_group
node1# pcs resource create db_vip IPaddr2 ip=192.168.90.250 --group db_group
node1# pcs resource create db_server systemd:mariadb --group db_group --wait
node1# vgcreate --setautoactivation n wp-vg-www /dev/sdc
node1# lvcreate -l 100%FREE -n wp-lv-www wp-vg-www
node1# mkfs.xfs /dev/wp-vg-www/wp-lv-www
node1# mount /dev/wp-vg-www/wp-lv-www /mnt
node1# echo 'Ready for WordPress' > /mnt/index.html
node1# chcon -R -t httpd_sys_content_t /mnt
node1# umount /mnt
node1# vgchange -an wp-vg-www
node1# pcs resource create www_lvm LVM-activate vgname=wp-vg-www vg_access_mode=system_id --group www_group
node1# pcs resource create www_fs Filesystem device=/dev/wp-vg-www/wp-lv-www directory=/var/www/html fstype=xfs --group www_group
node1# pcs resource create www_vip IPaddr2 ip=192.168.90.210 --group www_group
node1# pcs resource create www_server systemd:httpd --group www_group --wait
