# The node that serves the website still uses one path.
node1-3# iscsiadm -m discovery -t sendtargets -p 192.168.100.140 --login
node1-3# dnf -y install device-mapper-multipath
node1-3# mpathconf --enable --with_multipathd y
node1-3# sleep 3
node1# lab answer unprotected node1
node1-3# lvmdevices --update
