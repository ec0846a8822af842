# After a reboot, node3 has one path again.
node1-3# iscsiadm -m discovery -t sendtargets -p 192.168.100.140 --login
node1-3# dnf -y install device-mapper-multipath
node1-3# mpathconf --enable --with_multipathd y
node1-3# sleep 3
node1# lab answer unprotected node1
node2-3# lvmdevices --adddev /dev/mapper/mpatha
node1# pcs node standby node1
node1# crm_resource --wait
node1# multipath
node1# lvmdevices --adddev /dev/mapper/mpatha
node1# pcs node unstandby node1
node3# iscsiadm -m node -p 192.168.100.140 -o update -n node.startup -v manual
