# The site gets the address of the NFS share.
node1# pcs resource delete nfs_vip
node1# pcs resource create httpd_vip IPaddr2 ip=192.168.90.250 --group httpd_group --wait
