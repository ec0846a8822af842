node1# dnf -y --enablerepo=highavailability install corosync-qnetd
node1# pcs qdevice setup model net --enable --start
node1-2# dnf -y --enablerepo=highavailability install corosync-qdevice
node1# pcs quorum device add model net host=node1.example.com algorithm=ffsplit
wait# 15
qdevice# dnf -y --enablerepo=highavailability install corosync-qnetd
qdevice# pcs qdevice setup model net --enable --start || pcs qdevice start net
