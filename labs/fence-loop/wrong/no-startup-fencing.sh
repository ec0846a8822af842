# The loop is broken by switching start-up fencing off as well, and that stays.
node2# pcs cluster disable
host# sleep 80
node1# pcs property set startup-fencing=false
node1-2# firewall-cmd --permanent --add-service=high-availability && firewall-cmd --reload
node1# pcs cluster stop --all; pcs quorum update wait_for_all=1
node1# pcs cluster start --all --wait=120
node1# pcs cluster enable --all
