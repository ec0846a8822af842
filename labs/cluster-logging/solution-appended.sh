# Later settings override earlier ones, to_syslog is on by default, and a reboot applies both files. The backup gets node2 rebooted.
node1-2# sed -i '/to_syslog/d; s|to_logfile: no|logfile: /var/log/cluster/membership.log\nto_logfile: yes|' /etc/corosync/corosync.conf
node1-2# printf 'PCMK_logfacility="daemon"\nPCMK_logpriority=info\nPCMK_logfile="/var/log/pacemaker/%s.log"\n' $(hostname -s) >> /etc/sysconfig/pacemaker
node1# reboot
host# sleep 60
host# nightly-backup
host# sleep 40
node1# lab answer cause 2250
