node1# dnf -y install elrepo-release; dnf -y install drbd9x-utils kmod-drbd9x
node2# dnf -y install elrepo-release; dnf -y install drbd9x-utils kmod-drbd9x
node1# firewall-cmd --permanent --add-port=7789/tcp; firewall-cmd --reload
node2# firewall-cmd --permanent --add-port=7789/tcp; firewall-cmd --reload
node1# uname -n
node1# printf 'resource mine {\ndevice /dev/drbd1;\ndisk /dev/sdb;\nmeta-disk internal;\non node1.example.com { address 192.168.90.110:7790; }\non node2.example.com { address 192.168.90.120:7790; }\n}\n' >> /etc/drbd.d/mine.res
node1# dnf -y install sshpass; sshpass -p centos scp -o StrictHostKeyChecking=no /etc/drbd.d/mine.res 192.168.90.120:/etc/drbd.d/
node1# drbdadm create-md mine; drbdadm up mine
node2# drbdadm create-md mine; drbdadm up mine
node1# drbdadm primary --force mine
node1# drbdadm status
