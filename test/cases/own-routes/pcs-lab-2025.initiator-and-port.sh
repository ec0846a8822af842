node2# yum -y install targetcli; systemctl enable --now target; mkdir /d
node2# for b in a b c; do targetcli /backstores/fileio create $b /d/$b 2G; done
node2# targetcli /iscsi create iqn.2025-01.lab.my:t
node2# for b in a b c; do targetcli /iscsi/iqn.2025-01.lab.my:t/tpg1/luns create /backstores/fileio/$b; done
node2# for n in 1 3 4; do targetcli /iscsi/iqn.2025-01.lab.my:t/tpg1/acls create iqn.2025-01.lab.my:n$n; done; targetcli saveconfig
node2# firewall-cmd --permanent --add-port=3260/tcp
node1# yum -y install iscsi-initiator-utils; echo InitiatorName=iqn.2025-01.lab.my:n1 > /etc/iscsi/initiatorname.iscsi
node3# yum -y install iscsi-initiator-utils; echo InitiatorName=iqn.2025-01.lab.my:n3 > /etc/iscsi/initiatorname.iscsi
node4# yum -y install iscsi-initiator-utils; echo InitiatorName=iqn.2025-01.lab.my:n2 > /etc/iscsi/initiatorname.iscsi
node1# iscsiadm -m discovery -t st -p node2; iscsiadm -m node -l
node3-4# iscsiadm -m discovery -t st -p node2; iscsiadm -m node -l
