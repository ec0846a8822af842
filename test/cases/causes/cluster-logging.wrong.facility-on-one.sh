# On node2, the line that turns syslog off stays in the file.
node1# sed -i 's|to_syslog: no|to_syslog: yes|; s|to_logfile: no|to_logfile: yes\n    logfile: /var/log/cluster/membership.log|' /etc/corosync/corosync.conf; pcs cluster sync; pcs cluster reload corosync
node1# sed -i '/^PCMK_logfacility/d; s#^PCMK_logfile=.*#PCMK_logfile=/var/log/pacemaker/node1.log#' /etc/sysconfig/pacemaker
node2# sed -i 's#^PCMK_logfile=.*#PCMK_logfile=/var/log/pacemaker/node2.log#' /etc/sysconfig/pacemaker
node1# for n in node1 node2; do pcs cluster stop $n; pcs cluster start $n --wait; done
