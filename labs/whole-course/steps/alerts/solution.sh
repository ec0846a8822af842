node1-4# install --mode=0755 --owner=hacluster --group=haclient /usr/share/pacemaker/alerts/alert_smtp.sh.sample /var/lib/pacemaker/alert_smtp.sh; dnf -y install postfix s-nail; systemctl enable --now postfix
node4# pcs alert create id=alert_smtp description="Mail events to root" path=/var/lib/pacemaker/alert_smtp.sh
node4# pcs alert recipient add alert_smtp id=smtp_root value=root@localhost
