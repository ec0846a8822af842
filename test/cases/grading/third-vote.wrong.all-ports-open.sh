# The nodes open every port, in several ranges.
qdevice# dnf -y --enablerepo=highavailability install corosync-qnetd; pcs qdevice setup model net --enable --start
qdevice# firewall-cmd --permanent --add-port={5403,2224}/tcp; firewall-cmd --reload
node1-2# dnf -y --enablerepo=highavailability install corosync-qdevice
node2# pcs host auth -u hacluster -p centos qdevice.example.com
node2# pcs quorum device add model net host=qdevice.example.com algorithm=ffsplit
node1-2# firewall-cmd --permanent --add-port=1-30000/tcp --add-port=30001-65535/tcp --add-port=1-30000/udp --add-port=30001-65535/udp; firewall-cmd --reload
