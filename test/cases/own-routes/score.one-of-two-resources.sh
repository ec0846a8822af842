node4# pcs resource create B ocf:pacemaker:Dummy meta priority=50
