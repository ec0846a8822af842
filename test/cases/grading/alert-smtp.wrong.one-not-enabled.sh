# Postfix does not start at boot on node4.
node1-4# dnf install -y postfix; systemctl start postfix
node1-3# systemctl enable postfix
node1-4# install -o hacluster -g haclient -m 500 /usr/share/pacemaker/alerts/alert_smtp.sh.sample /var/lib/pacemaker/alert_smtp.sh
node1# pcs alert create id=m path=/var/lib/pacemaker/alert_smtp.sh
node1# pcs alert recipient add m value=root@localhost
node1# pcs resource restart web
wait# 10
