# One LUN, which each node reaches over two networks.
store# dnf -y install targetcli; systemctl enable --now target; firewall-cmd --permanent --add-service=iscsi-target; firewall-cmd --reload
store# mkdir /var/lib/luns; targetcli backstores/fileio create {{lv}} /var/lib/luns/{{lv}}.img 1G; targetcli iscsi/ create {{iqn}}:{{store}}
store# targetcli iscsi/{{iqn}}:{{store}}/tpg1/luns create /backstores/fileio/{{lv}}
store# for node in {{nodes}}; do targetcli iscsi/{{iqn}}:{{store}}/tpg1/acls create {{iqn}}:$node; done; targetcli saveconfig
nodes# dnf -y install iscsi-initiator-utils device-mapper-multipath; mpathconf --enable --with_multipathd y
nodes# echo InitiatorName={{iqn}}:{{node}} > /etc/iscsi/initiatorname.iscsi
nodes# for portal in {{portal1}} {{portal2}}; do iscsiadm -m discovery -t sendtargets -p $portal --login; done; sleep 3
