# One failure bars the web server from a node for an hour.
node1# pcs resource meta website migration-threshold=1 failure-timeout=1h
