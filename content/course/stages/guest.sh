# The cluster runs the guest shop on node1, and can migrate it.
# world: after-hypervisors
node1# ssh-keygen -q -t ed25519 -N '' -f ~/.ssh/id_ed25519; sshpass -p centos ssh-copy-id -o StrictHostKeyChecking=no node2
node2# ssh-keygen -q -t ed25519 -N '' -f ~/.ssh/id_ed25519; sshpass -p centos ssh-copy-id -o StrictHostKeyChecking=no node1
node1-2# firewall-cmd --permanent --add-port=49152-49215/tcp; firewall-cmd --reload
node1# virsh dumpxml --inactive shop > /etc/pacemaker/shop.xml; scp /etc/pacemaker/shop.xml node2:/etc/pacemaker/
node1# virsh shutdown shop; sleep 10; virsh undefine shop; pcs node standby node2
node1# pcs resource create shop ocf:heartbeat:VirtualDomain config=/etc/pacemaker/shop.xml migration_transport=ssh meta allow-migrate=true; sleep 20; pcs node unstandby node2; crm_resource --wait
