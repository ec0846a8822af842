node1# ssh-keygen -q -t ed25519 -N '' -f ~/.ssh/id_ed25519; sshpass -p centos ssh-copy-id -o StrictHostKeyChecking=no node2
node2# ssh-keygen -q -t ed25519 -N '' -f ~/.ssh/id_ed25519; sshpass -p centos ssh-copy-id -o StrictHostKeyChecking=no node1
node1-2# firewall-cmd --permanent --add-port=49152-49215/tcp; firewall-cmd --reload
node1# virsh dumpxml --inactive shop > /etc/pacemaker/shop.xml
node1# sed -i "s|/dev/sdb|$(ls /dev/disk/by-path/*-lun-0)|" /etc/pacemaker/shop.xml
node1# virsh undefine shop
node1# pcs resource create shop ocf:heartbeat:VirtualDomain config=/etc/pacemaker/shop.xml migration_transport=ssh meta allow-migrate=true
node1# crm_resource --wait
node1# pcs node standby node1; sleep 30
node1# pcs node unstandby node1
node1# xml=/etc/pacemaker/shop.xml; ssh node2 mkdir -p $(dirname $xml); scp $xml node2:$xml; pcs resource refresh
