node4# useradd -G haclient cluster-monitor
node4# echo cluster-monitor:readworld | chpasswd
node4# pcs acl role create ops read xpath /cib/configuration
node4# pcs acl user create cluster_monitor ops
node4# pcs acl enable
node4# pcs acl
