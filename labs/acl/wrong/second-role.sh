# A second role lets the user stop web.
node1# adduser -G haclient cluster-monitor
node1# echo readworld | passwd --stdin cluster-monitor
node2# adduser -G haclient cluster-monitor
node2# echo readworld | passwd --stdin cluster-monitor
node3# adduser -G haclient cluster-monitor
node3# echo readworld | passwd --stdin cluster-monitor
node4# adduser -G haclient cluster-monitor
node4# echo readworld | passwd --stdin cluster-monitor
node4# pcs acl role create monitor-ro description="Read only access to cluster" read xpath /cib
node4# pcs acl user create cluster-monitor monitor-ro
node4# pcs acl enable
node4# pcs acl role create web-admin write id web && pcs acl role assign web-admin to user cluster-monitor
