node1-2# yum -y install elrepo-release; yum -y install kmod-drbd9x drbd9x-utils
node1-2# firewall-cmd --add-port=7789/tcp; firewall-cmd --runtime-to-permanent
node1-2# echo 'resource d { device /dev/drbd0; disk /dev/sdb; meta-disk internal; on node1.example.com { address 192.168.90.110:7789; } on node2.example.com { address 192.168.90.120:7789; } }' > /etc/drbd.d/d.res
node1-2# drbdadm create-md all; drbdadm up all
node2# drbdadm primary d
