node1-4# adduser -G haclient cluster-monitor; echo readworld | passwd --stdin cluster-monitor
node4# pcs acl user create cluster-monitor read-only
