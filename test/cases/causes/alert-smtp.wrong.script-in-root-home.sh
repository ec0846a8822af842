node1-4# dnf -y install postfix s-nail
node1-4# systemctl enable --now postfix
node1-4# cp /usr/share/pacemaker/alerts/alert_smtp.sh.sample /root/alert_smtp.sh
node1-4# chmod 755 /root/alert_smtp.sh
node1# pcs alert create id=alert_smtp path=/root/alert_smtp.sh
node1# pcs alert recipient add alert_smtp value=root@localhost
