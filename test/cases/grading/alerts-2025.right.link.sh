# The agents are symbolic links.
node1-3# install --mode=0755 --owner=hacluster --group=haclient /usr/share/pacemaker/alerts/alert_smtp.sh.sample /usr/local/bin/alert_smtp.sh
node1# pcs alert create id=smtp_alert path=/var/lib/pacemaker/alert_smtp.sh
node1# pcs alert recipient add smtp_alert value=root@localhost
node1-3# install --mode=0755 /usr/share/pacemaker/alerts/alert_file.sh.sample /usr/local/bin/alert_file.sh
node1-3# touch /var/log/pcmk_alert_file.log
node1-3# chown hacluster:haclient /var/log/pcmk_alert_file.log
node1# pcs alert create id=alert_file path=/var/lib/pacemaker/alert_file.sh
node1# pcs alert recipient add alert_file value=/var/log/pcmk_alert_file.log
node1-3# ln -s /usr/local/bin/alert_*.sh /var/lib/pacemaker/
