# The script and its file.
node1-4# install --mode=0755 /usr/share/pacemaker/alerts/alert_file.sh.sample /var/lib/pacemaker/alert_file.sh
node1-4# touch /var/log/pcmk_alert_file.log
node1-4# chown hacluster:haclient /var/log/pcmk_alert_file.log
node1-4# chmod 600 /var/log/pcmk_alert_file.log
node4# pcs alert create id=alert_file description="Log events to a file." path=/var/lib/pacemaker/alert_file.sh
node4# pcs alert recipient add alert_file id=my-alert_logfile value=/var/log/pcmk_alert_file.log
node4# pcs alert
# Cause an event.
node4# pcs cluster stop node2.example.com
node4# pcs cluster start node2.example.com --wait
node4# cat /var/log/pcmk_alert_file.log
