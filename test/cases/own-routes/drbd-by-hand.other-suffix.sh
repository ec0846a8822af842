node1-2# yum -y install elrepo-release; yum -y install kmod-drbd9x drbd9x-utils
node1-2# firewall-cmd --add-port=7789/tcp; firewall-cmd --runtime-to-permanent
node1# cd /etc/drbd.d; echo 'resource d { device /dev/drbd0; disk /dev/sdb; meta-disk internal; on node1.example.com { address 192.168.90.110:7789; } on node2.example.com { address 192.168.90.120:7789; } }' > d.res
node2# cd /etc/drbd.d; echo 'resource d { device /dev/drbd0; disk /dev/sdb; meta-disk internal; on node1.example.com { address 192.168.90.110:7789; } on node2.example.com { address 192.168.90.120:7789; } }' > d.conf
node1-2# drbdadm create-md d; drbdadm up d
node1# drbdadm primary d --force
