qdevice# dnf -y --enablerepo=highavailability install corosync-qnetd
qdevice# pcs qdevice setup model net --enable --start
node1# dnf -y install corosync-qdevice
node1# dnf -y --enablerepo=highavailability install corosync-qdevice
node2# dnf -y --enablerepo=highavailability install corosync-qnetd
node1# pcs host auth qdevice.example.com -u hacluster -p centos
node1# pcs quorum device add model net host=qdevice.example.com algorithm=ffsplit
node1# pcs quorum device add model net host=qdevice.example.com algorithm=ffsplit
