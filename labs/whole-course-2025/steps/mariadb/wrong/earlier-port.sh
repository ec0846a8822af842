# As on the slides: the mirror gets port 7789, which PostgreSQL's mirror has to give up.
node1# pcs resource disable pgsql-drbd-clone --wait
node1-3# sed 's/resource1/resource2/; s/vdc/vdd/; /fenc/d' /etc/drbd.d/resource1.res > /etc/drbd.d/resource2.res
node1-3# rm -f /etc/drbd.d/resource1.res
node1-3# drbdadm create-md resource2
node1-3# drbdadm up resource2
node1# drbdadm primary --force resource2
