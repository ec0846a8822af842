# The power of node2 can be switched over IPMI.
# world: bare
host# dnf -y --enablerepo=crb install libvirt-devel python3-devel python3-pip gcc ipmitool; pip3 install virtualbmc
host# vbmcd; vbmc add --username centos --password centos --port 7755 node2; vbmc start node2
