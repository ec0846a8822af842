node1-3# iscsiadm -m discovery -t st -p 192.168.100.140 -l
node1-3# yum -y install device-mapper-multipath
node1-2# mpathconf --enable
node1-3# systemctl enable --now multipathd
