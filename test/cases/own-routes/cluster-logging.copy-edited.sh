node1# cp /etc/corosync/corosync.conf .
node1# sed -i 's|to_syslog: no|to_syslog: yes|; s|to_logfile: no|to_logfile: yes\n    logfile: /var/log/cluster/membership.log|' corosync.conf
node1# pcs cluster sync; pcs cluster reload corosync
