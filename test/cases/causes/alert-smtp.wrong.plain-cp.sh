# cp keeps the sample's mode, 644.
node4# cp /usr/share/pacemaker/alerts/alert_smtp.sh.sample /var/lib/pacemaker/alert_smtp.sh
node1# cp /usr/share/pacemaker/alerts/alert_smtp.sh.sample /var/lib/pacemaker/alert_smtp.sh
node2# cp /usr/share/pacemaker/alerts/alert_smtp.sh.sample /var/lib/pacemaker/alert_smtp.sh
node3# cp /usr/share/pacemaker/alerts/alert_smtp.sh.sample /var/lib/pacemaker/alert_smtp.sh
node4# dnf -y install postfix s-nail
node1# dnf -y install postfix s-nail
node2# dnf -y install postfix s-nail
node3# dnf -y install postfix s-nail
node4# systemctl enable --now postfix
node1# systemctl enable --now postfix
node2# systemctl enable --now postfix
node3# systemctl enable --now postfix
node4# pcs alert create id=alert_smtp path=/var/lib/pacemaker/alert_smtp.sh
node4# pcs alert recipient add alert_smtp id=to_root value=root@localhost
