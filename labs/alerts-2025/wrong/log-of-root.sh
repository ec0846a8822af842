# The agent can't write to root's file.
node1-3# install --mode=0755 --owner=hacluster --group=haclient /usr/share/pacemaker/alerts/alert_smtp.sh.sample /var/lib/pacemaker/alert_smtp.sh
node1# pcs alert create id=smtp_alert path=/var/lib/pacemaker/alert_smtp.sh
node1# pcs alert recipient add smtp_alert value=root@localhost
node1-3# install --mode=0755 /usr/share/pacemaker/alerts/alert_file.sh.sample /var/lib/pacemaker/alert_file.sh; \
  touch /var/log/pcmk_alert_file.log; \
  chmod 600 /var/log/pcmk_alert_file.log
node1# pcs alert create id=alert_file path=/var/lib/pacemaker/alert_file.sh
node1# pcs alert recipient add alert_file value=/var/log/pcmk_alert_file.log
