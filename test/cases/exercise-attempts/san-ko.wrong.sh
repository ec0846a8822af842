san01# dnf -y install targetcli
san01# systemctl enable --now target
san01# targetcli <<'EOF'
backstores/fileio create dbdisk /var/dbdisk.img 1G
iscsi/ create iqn.2026-03.test.school:san01
iscsi/iqn.2026-03.test.school:san01/tpg1/luns create /backstores/fileio/dbdisk
iscsi/iqn.2026-03.test.school:san01/tpg1 set attribute generate_node_acls=1
exit
EOF
san01# firewall-cmd --permanent --add-service=iscsi-target
san01# firewall-cmd --reload
dbsrv1-2# dnf -y install iscsi-initiator-utils
dbsrv1-2# echo "InitiatorName=iqn.2026-03.test.school:$(hostname -s)" > /etc/iscsi/initiatorname.iscsi
dbsrv1-2# systemctl restart iscsid
dbsrv1-2# iscsiadm -m discovery -t st -p 172.16.50.10
dbsrv1-2# iscsiadm -m node -T iqn.2026-03.test.school:san01 -l
