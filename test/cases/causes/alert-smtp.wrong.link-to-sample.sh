# The idea: a link saves copying. The sample isn't executable, so the link is wrong on its own node too.
node4# ln -s /usr/share/pacemaker/alerts/alert_smtp.sh.sample /var/lib/pacemaker/alert_smtp.sh
