# PostgreSQL replicates the orders from node1 to node2 by itself.

# Stage: restart
node1# pcs cluster setup shop node1 --enable --start --wait=120
# Optional: only the stages before fencing need it.
node1# pcs property set stonith-enabled=false
# Precaution: only the cluster should start its services.
node1# systemctl disable --now httpd
# Optional: the next stage replaces it.
node1# pcs resource create web systemd:httpd op monitor interval=10s --group shop --wait

# Stage: monitor
node1# pcs resource delete web
node1# pcs resource create web apache statusurl=http://127.0.0.1/server-status op monitor interval=10s timeout=10s --group shop --wait

# Stage: database
# Precaution: only the cluster should start its services.
node1# systemctl disable --now postgresql
node1# pcs resource create db systemd:postgresql op monitor interval=10s --group shop --before web --wait

# Stage: pair
node1-2# firewall-cmd --permanent --add-service=postgresql; firewall-cmd --reload
node1# printf "listen_addresses = '*'\nwal_keep_size = 160\nwal_sender_timeout = 10s\nwal_receiver_timeout = 10s\n" >> /var/lib/pgsql/data/postgresql.conf
node1# echo 'host replication postgres 10.1.0.0/24 trust' >> /var/lib/pgsql/data/pg_hba.conf
node1# pcs resource restart db
node2# su - postgres -c 'pg_basebackup -h 10.1.0.11 -D /var/lib/pgsql/data'
# Precaution: a database must be at rest while its files are copied.
node1# pcs resource disable shop --wait
# Precaution: node1 would boot with the address, whichever node has it then.
node1# nmcli connection modify eth0 -ipv4.addresses 192.168.90.200/24
# Precaution: until it is activated again, the connection keeps the address.
node1# nmcli connection up eth0
# Precaution: the shop should not move just because a node has joined.
node1# pcs resource defaults update resource-stickiness=100
node1# pcs cluster node add node2 --enable --start --wait=120
node1# pcs resource create vip IPaddr2 ip=192.168.90.200 cidr_netmask=24 --group shop --before web
node1# pcs resource delete db
node1# pcs resource create source IPaddr2 ip=10.1.0.201 cidr_netmask=24 --group shop --before vip
node1# pcs resource create db pgsql rep_mode=sync node_list='node1 node2' master_ip=10.1.0.201 op monitor interval=4s monitor interval=3s role=Promoted promotable notify=true
# Precaution: the group would otherwise find the promoted node by failing elsewhere.
node1# pcs constraint colocation add shop with Promoted db-clone
node1# pcs constraint order promote db-clone then start shop
node1# pcs resource enable shop; sleep 40

# Stage: fencing
# Precaution: the PDUs of the last stage could fence alone, but not while one of them is dead.
node1# pcs stonith create bmc1 fence_ipmilan ip=10.0.0.11 username=admin password=centos lanplus=1 pcmk_host_list=node1 pcmk_delay_base=5s
# Precaution: the same holds for this node.
node1# pcs stonith create bmc2 fence_ipmilan ip=10.0.0.12 username=admin password=centos lanplus=1 pcmk_host_list=node2
node1# pcs property set stonith-enabled=true

# Stage: pdus
node1# for p in 1 2; do pcs stonith create pdu$p fence_apc ip=10.0.0.2$p username=apc password=apc pcmk_host_map='node1:1;node2:2'; done
# Precaution: with the BMC first, fencing also works while a PDU is dead.
node1# for n in 1 2; do pcs stonith level add 1 node$n bmc$n; done
node1# for n in 1 2; do pcs stonith level add 2 node$n pdu1 pdu2; done
