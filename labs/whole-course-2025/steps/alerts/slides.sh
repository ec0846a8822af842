# To a file.
node1-4# install --mode=0755 /usr/share/pacemaker/alerts/alert_file.sh.sample /var/lib/pacemaker/demo_file.sh
node1-4# install --mode=0600 --owner=hacluster --group=haclient /dev/null /var/log/demo_alert.log
node1# pcs alert create id=demo_file description="Log events to a file." path=/var/lib/pacemaker/demo_file.sh
node1# pcs alert recipient add demo_file value=/var/log/demo_alert.log
# By mail.
node1-4# dnf -y install postfix s-nail
node1-4# systemctl enable --now postfix
node1-4# install --mode=0755 /usr/share/pacemaker/alerts/alert_smtp.sh.sample /var/lib/pacemaker/demo_smtp.sh
node1# pcs alert create id=demo_smtp path=/var/lib/pacemaker/demo_smtp.sh options email_sender=root@localhost
node1# pcs alert recipient add demo_smtp value=root@localhost
node1# pcs alert
node1# pcs resource create event ocf:pacemaker:Dummy --disabled
node1# pcs constraint location event prefers node1.example.com
node1# pcs resource enable event --wait
node1# cat /var/log/demo_alert.log
node1# grep Subject /var/spool/mail/root
# Make way for the exercise.
node1# pcs resource delete event
node1# pcs alert remove demo_file demo_smtp
