node1-2# cd /etc/lvm; sed -i 's/# system_id_source = "none"/system_id_source = "uname"/' lvm.conf
node3# cd /etc/lvm; sed -i 's/system_id_source = "none"/system_id_source = "uname"/' lvm.conf
