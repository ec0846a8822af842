# On node2, the account is made without its group.
node4# adduser -G haclient cluster-monitor
node4# echo readworld | passwd --stdin cluster-monitor
node1# adduser -G haclient cluster-monitor
node1# echo readworld | passwd --stdin cluster-monitor
node2# adduser -G hacluster cluster-monitor
node2# adduser cluster-monitor
node2# echo readworld | passwd --stdin cluster-monitor
node3# adduser -G haclient cluster-monitor
node3# echo readworld | passwd --stdin cluster-monitor
node4# pcs acl role create monitor-ro read xpath /cib
node4# pcs acl user create cluster-monitor monitor-ro
node4# pcs acl enable
