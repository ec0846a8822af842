# The alert leaves out fencing events.
node1-4# install -m755 -o hacluster -g haclient /usr/share/pacemaker/alerts/alert_smtp.sh.sample /var/lib/pacemaker/alert_smtp.sh; dnf -y install postfix s-nail; systemctl enable --now postfix
node4# cibadmin -M -c -o configuration -X '<configuration><alerts><alert id="a" path="/var/lib/pacemaker/alert_smtp.sh"><select><select_nodes/><select_resources/></select><recipient id="r" value="root@localhost"/></alert></alerts></configuration>'; sleep 10
