# The user's SSH key logs in as root on node1.
# The account, on every node.
node1# adduser -G haclient cluster-monitor
node1# echo readworld | passwd --stdin cluster-monitor
node2# adduser -G haclient cluster-monitor
node2# echo readworld | passwd --stdin cluster-monitor
node3# adduser -G haclient cluster-monitor
node3# echo readworld | passwd --stdin cluster-monitor
node4# adduser -G haclient cluster-monitor
node4# echo readworld | passwd --stdin cluster-monitor
# What it may do.
node4# pcs acl role create monitor-ro description="Read only access to cluster" read xpath /cib
node4# pcs acl user create cluster-monitor monitor-ro
node4# pcs acl enable
node4# su - cluster-monitor -c "mkdir -m 700 .ssh; ssh-keygen -t rsa -N '' -f .ssh/id_rsa; sshpass -p centos ssh-copy-id -o StrictHostKeyChecking=no root@node1"
