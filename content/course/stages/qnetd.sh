# The quorum device runs, and the cluster does not use it yet.
# world: after-quartet
qdevice# dnf -y --enablerepo=highavailability install corosync-qnetd; pcs qdevice setup model net --enable --start
node1-4# dnf -y --enablerepo=highavailability install corosync-qdevice
node1# pcs host auth -u hacluster -p centos qdevice
