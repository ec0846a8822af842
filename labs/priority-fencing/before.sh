# The fence device favours node1, from the time when the database ran there.
node1# pcs cluster enable --all; pcs stonith update fence pcmk_delay_base='node1:15s;node2:0s'
node1# pcs resource create db-ip IPaddr2 ip=192.168.90.201 cidr_netmask=24 --group database
node1# pcs resource create db ocf:pacemaker:Dummy --group database --wait
node1# for pair in 'web node1' 'database node2'; do set -- $pair; crm_resource -r $1 --locate -Q | grep -qx $2 || pcs resource move $1 $2; done
