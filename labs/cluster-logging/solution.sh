node1# sed -i 's|to_syslog: no|to_syslog: yes|; s|to_logfile: no|to_logfile: yes\n    logfile: /var/log/cluster/membership.log|' /etc/corosync/corosync.conf
node1# pcs cluster sync
node1# pcs cluster reload corosync
host# nightly-backup
host# sleep 40
node1-2# sed -i "/^PCMK_logfacility=/d; s|^PCMK_logfile=.*|PCMK_logfile=/var/log/pacemaker/$(hostname -s).log|" /etc/sysconfig/pacemaker
node1# pcs cluster stop
node1# pcs cluster start --wait; sleep 15
node2# pcs cluster stop
node2# pcs cluster start --wait
node1# lab answer cause 2250
