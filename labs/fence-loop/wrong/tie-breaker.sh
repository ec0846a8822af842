# No loop any more, but the site dies with node1.
host# lab answer predict node1+node2
node2# pcs cluster disable
host# sleep 80
node1-2# firewall-cmd --permanent --add-service=high-availability
node1-2# firewall-cmd --reload
node1# pcs cluster stop --all; pcs quorum update wait_for_all=1 auto_tie_breaker=1
node1# pcs cluster start --all --wait=120
node1# pcs cluster enable --all
