# node2's corosync-qdevice does not start at boot.
qdevice# dnf -y --enablerepo=highavailability install corosync-qnetd; pcs qdevice setup model net --enable --start
qdevice# firewall-cmd --permanent --add-port={5403,2224}/tcp; firewall-cmd --reload
node1-2# dnf -y --enablerepo=highavailability install corosync-qdevice
node2# pcs host auth -u hacluster -p centos qdevice.example.com
node2# pcs quorum device add model net host=qdevice.example.com algorithm=ffsplit; systemctl disable corosync-qdevice
