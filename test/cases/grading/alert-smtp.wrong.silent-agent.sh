# The agent on node4 exits before it sends anything.
node1-4# dnf install -y postfix; systemctl enable --now postfix
node1-4# install -o hacluster -g haclient -m 500 /usr/share/pacemaker/alerts/alert_smtp.sh.sample /var/lib/pacemaker/alert_smtp.sh
node1# pcs alert create id=m path=/var/lib/pacemaker/alert_smtp.sh
node1# pcs alert recipient add m value=root@localhost
node1# pcs resource restart web
wait# 10
node4# sed -i '1a exit 0' /var/lib/pacemaker/alert_smtp.sh
