# A planned switchover, and a rewind instead of a new copy.
node1# echo 'host replication postgres 192.168.90.0/24 trust' >> /var/lib/pgsql/data/pg_hba.conf
node1# systemctl reload postgresql
node2# su - postgres -c 'pg_basebackup -h node1 -D /var/lib/pgsql/data'
node1# systemctl disable --now postgresql
node1# pcs cluster cib db.xml
node1# pcs -f db.xml resource create db ocf:heartbeat:pgsql rep_mode=sync node_list='node1 node2' master_ip=192.168.90.200 op monitor interval=4s monitor interval=3s role=Promoted promotable notify=true
node1# pcs -f db.xml resource create vip IPaddr2 ip=192.168.90.200 cidr_netmask=24
node1# pcs -f db.xml constraint colocation add vip with Promoted db-clone
# Precaution: clients must not reach a server that is still read-only.
node1# pcs -f db.xml constraint order promote db-clone then start vip
node1# pcs cluster cib-push db.xml --config
node1# sleep 40
node1# pcs node standby node1
node1# sleep 30
node1# su - postgres -c "pg_rewind -D /var/lib/pgsql/data --source-server='host=node2 user=postgres'"
node1# rm -f /var/lib/pgsql/tmp/PGSQL.lock
node1# pcs node unstandby node1
node1# sleep 20
