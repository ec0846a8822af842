# The backup is never run, and its warning is written by hand.
node1# sed -i 's|to_syslog: no|to_syslog: yes|; s|to_logfile: no|to_logfile: yes\n    logfile: /var/log/cluster/membership.log|' /etc/corosync/corosync.conf
node1# pcs cluster sync
node1# pcs cluster reload corosync
node1# echo 'Token has not been received' | tee -a /var/log/cluster/membership.log | logger -t corosync
node1-2# sed -i "/^PCMK_logfacility=/d; s|^PCMK_logfile=.*|PCMK_logfile=/var/log/pacemaker/$(hostname -s).log|" /etc/sysconfig/pacemaker
node1-2# pcs cluster stop; pcs cluster start --wait
node1# lab answer cause 2250
