# The script has a name of the student's own, and isn't executable.
ha1# install -m 644 /usr/share/pacemaker/alerts/alert_file.sh.sample /var/lib/pacemaker/a.sh
ha1# touch /var/log/ha-audit.log /var/log/operations.log
ha1# chown hacluster:haclient /var/log/ha-audit.log /var/log/operations.log
ha2# install -m 644 /usr/share/pacemaker/alerts/alert_file.sh.sample /var/lib/pacemaker/a.sh
ha2# touch /var/log/ha-audit.log /var/log/operations.log
ha2# chown hacluster:haclient /var/log/ha-audit.log /var/log/operations.log
ha3# install -m 644 /usr/share/pacemaker/alerts/alert_file.sh.sample /var/lib/pacemaker/a.sh
ha3# touch /var/log/ha-audit.log /var/log/operations.log
ha3# chown hacluster:haclient /var/log/ha-audit.log /var/log/operations.log
ha1# pcs alert create id=aud path=/var/lib/pacemaker/a.sh
ha1# pcs alert recipient add aud value=/var/log/ha-audit.log
ha1# pcs alert recipient add aud value=/var/log/operations.log
