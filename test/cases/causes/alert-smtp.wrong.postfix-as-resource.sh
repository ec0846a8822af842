node1-4# install --mode=0755 --owner=hacluster --group=haclient /usr/share/pacemaker/alerts/alert_smtp.sh.sample /var/lib/pacemaker/alert_smtp.sh
node1-4# dnf -y install postfix s-nail
node4# pcs alert create id=alert_smtp path=/var/lib/pacemaker/alert_smtp.sh
node4# pcs alert recipient add alert_smtp id=smtp_root value=root@localhost
node4# pcs resource create mailer systemd:postfix --wait
node1-4# systemctl enable --now postfix
wait# 20
