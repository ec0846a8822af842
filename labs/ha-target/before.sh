# try-switchover gives its commands to the servers over ssh.
node3# dnf -y install sshpass; test -f .ssh/id_rsa || ssh-keygen -N '' -f /root/.ssh/id_rsa
node3# for node in node1 node2; do sshpass -p centos ssh-copy-id -o StrictHostKeyChecking=no $node.example.com; done
# Node fencing doesn't notice broken replication, so a failover could promote a stale copy.
node1-2# sed -i '/^resource/a\  net { fencing resource-and-stonith; }\n  handlers { fence-peer /usr/lib/drbd/crm-fence-peer.9.sh; unfence-peer /usr/lib/drbd/crm-unfence-peer.9.sh; }' /etc/drbd.d/r0.res; drbdadm adjust r0
