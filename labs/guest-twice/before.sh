# Two separate settings each let a node start the guest before the other is fenced.
node1# pcs property set stonith-enabled=false; pcs resource meta shop requires=quorum
host# curl -s '192.168.90.210/?order=piano'
