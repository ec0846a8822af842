# The reboots end, and both nodes run the site.
node1-2# pcs property set stonith-enabled=false
host# sleep 60
