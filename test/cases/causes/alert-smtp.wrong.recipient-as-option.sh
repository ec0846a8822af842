node1-4# dnf -y install postfix s-nail
node1-4# systemctl enable --now postfix
node1-4# install -m 755 /usr/share/pacemaker/alerts/alert_smtp.sh.sample /var/lib/pacemaker/alert_smtp.sh
node1# pcs alert create id=alert_smtp path=/var/lib/pacemaker/alert_smtp.sh options email_sender=root@localhost
