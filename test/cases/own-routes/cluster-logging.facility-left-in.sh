node1# sed -i 's|^PCMK_logfile.*|PCMK_logfile=/var/log/pacemaker/node1.log|' /etc/sysconfig/pacemaker
node2# echo PCMK_logfile=/var/log/pacemaker/node2.log > /etc/sysconfig/pacemaker
node1-2# grep ^PCMK /etc/sysconfig/pacemaker
node1# pcs cluster stop; pcs cluster start --wait
node2# systemctl restart pcsd
