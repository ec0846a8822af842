# node2 falls silent at its next start.
node1# sed -i 's|to_syslog: no|to_syslog: yes|; s|to_logfile: no|to_logfile: yes\n    logfile: /var/log/cluster/membership.log|' /etc/corosync/corosync.conf
node1# pcs cluster sync
node1# pcs cluster reload corosync
node1-2# sed -i "/^PCMK_logfacility=/d; s|^PCMK_logfile=.*|PCMK_logfile=/var/log/pacemaker/$(hostname -s).log|" /etc/sysconfig/pacemaker
node1-2# pcs cluster stop; pcs cluster start --wait
host# nightly-backup; sleep 40
node1# lab answer cause 2250
node2# echo PCMK_logfacility=none >> /etc/sysconfig/pacemaker
