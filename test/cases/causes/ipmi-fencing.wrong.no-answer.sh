node1-2# dnf -y --enablerepo=highavailability install fence-agents-ipmilan
node2# nmcli con mod eth2 connection.autoconnect yes; nmcli con up eth2
node1# pcs stonith create ipmi fence_ipmilan username=admin password=centos lanplus=1 ip=10.0.0.11 pcmk_host_list="node1 node2" pcmk_delay_base=5s
node1# pcs property set stonith-enabled=true
node1# pcs stonith update ipmi pcmk_host_list=node1
node1# pcs stonith create bmc-node2 fence_ipmilan ip=10.0.0.12 username=admin password=centos lanplus=1 pcmk_host_list=node2
