# A delay doesn't help when the nodes take turns.
host# lab answer predict node1+node2
node2# pcs cluster disable
host# sleep 80
node1-2# firewall-cmd --permanent --add-service=high-availability
node1-2# firewall-cmd --reload
node1# pcs stonith update fence pcmk_delay_base='node1:30s;node2:0s'
node1# pcs cluster start --all --wait=120
node1# pcs cluster enable --all
