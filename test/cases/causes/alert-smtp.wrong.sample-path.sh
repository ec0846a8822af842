# The alert's path keeps .sample, which the copies of the script don't have.
node1# install --mode=0755 --owner=hacluster --group=haclient /usr/share/pacemaker/alerts/alert_smtp.sh.sample /var/lib/pacemaker/alert_smtp.sh
node2# install --mode=0755 --owner=hacluster --group=haclient /usr/share/pacemaker/alerts/alert_smtp.sh.sample /var/lib/pacemaker/alert_smtp.sh
node3# install --mode=0755 --owner=hacluster --group=haclient /usr/share/pacemaker/alerts/alert_smtp.sh.sample /var/lib/pacemaker/alert_smtp.sh
node4# install --mode=0755 --owner=hacluster --group=haclient /usr/share/pacemaker/alerts/alert_smtp.sh.sample /var/lib/pacemaker/alert_smtp.sh
node1# dnf -y install postfix s-nail; systemctl enable --now postfix
node2# dnf -y install postfix s-nail; systemctl enable --now postfix
node3# dnf -y install postfix s-nail; systemctl enable --now postfix
node4# dnf -y install postfix s-nail; systemctl enable --now postfix
node4# pcs alert create id=notify path=/var/lib/pacemaker/alert_smtp.sh.sample
node4# pcs alert recipient add notify id=me value=root@localhost
