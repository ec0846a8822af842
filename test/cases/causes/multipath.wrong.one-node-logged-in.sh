# The idea: only the node that runs the site needs the second path.
node1# iscsiadm -m discovery -t sendtargets -p 192.168.100.140 --login
node1# dnf -y install device-mapper-multipath
node1# mpathconf --enable --with_multipathd y; sleep 3
node1# lvmdevices --update
node1# lvchange --refresh data/www
node2-3# dnf -y install device-mapper-multipath; mpathconf --enable --with_multipathd y
