# The next reboot closes the ports again.
host# lab answer predict node1+node2
node2# pcs cluster disable
host# sleep 80
node1-2# firewall-cmd --add-service=high-availability
node1# pcs cluster stop --all; pcs quorum update wait_for_all=1
node1# pcs cluster start --all --wait=120
node1# pcs cluster enable --all
