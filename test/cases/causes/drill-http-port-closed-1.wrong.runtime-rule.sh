# The repair lasts until the next reboot.
prod1# pcs status
prod1# firewall-cmd --add-service=http
