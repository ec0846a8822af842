node1# install --mode=0755 --owner=hacluster --group=haclient /usr/share/pacemaker/alerts/alert_smtp.sh.sample /var/lib/pacemaker/alert_smtp.sh
node1# dnf -y install postfix s-nail
node1# systemctl enable --now postfix
node2# install --mode=0755 --owner=hacluster --group=haclient /usr/share/pacemaker/alerts/alert_smtp.sh.sample /var/lib/pacemaker/alert_smtp.sh
node2# dnf -y install postfix s-nail
node2# systemctl enable --now postfix
node3# install --mode=0755 --owner=hacluster --group=haclient /usr/share/pacemaker/alerts/alert_smtp.sh.sample /var/lib/pacemaker/alert_smtp.sh
node3# dnf -y install postfix s-nail
node3# systemctl enable --now postfix
node4# install --mode=0755 --owner=hacluster --group=haclient /usr/share/pacemaker/alerts/alert_smtp.sh.sample /var/lib/pacemaker/alert_smtp.sh
node4# dnf -y install postfix s-nail
node4# systemctl enable --now postfix
node4# pcs alert create id=alert_smtp description="Mail events to root" path=/var/lib/pacemaker/alert_smtp.sh
node4# pcs alert recipient add alert_smtp id=smtp_root value=root@localhost
