# The idea: the agent runs as root, so keep it in /root/bin with mode 700.
node1-4# dnf -y install postfix s-nail
node1-4# systemctl enable --now postfix
node1-4# mkdir -p /root/bin; install -m 700 /usr/share/pacemaker/alerts/alert_smtp.sh.sample /root/bin/mailme.sh
node4# pcs alert create id=mailme path=/root/bin/mailme.sh
node4# pcs alert recipient add mailme value=root@localhost
node4# pcs cluster stop node2.example.com
node4# pcs cluster start node2.example.com --wait=60
node4# mail -H
node1-4# chmod 755 /root/bin/mailme.sh
node1-4# \cp /root/bin/mailme.sh /var/lib/pacemaker/alert_smtp.sh
node1-4# chown hacluster /var/lib/pacemaker/alert_smtp.sh; chgrp haclient /var/lib/pacemaker/alert_smtp.sh
wait# 20
