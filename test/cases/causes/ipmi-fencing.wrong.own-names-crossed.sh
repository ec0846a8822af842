node1-2# dnf -y --enablerepo=highavailability install fence-agents-ipmilan
node2# nmcli con mod eth2 connection.autoconnect yes; nmcli con up eth2
node1# pcs stonith create ipmi1 fence_ipmilan ip=10.0.0.12 username=admin password=centos lanplus=1 pcmk_host_list=node1 pcmk_delay_base=5s
node1# pcs stonith create ipmi2 fence_ipmilan ip=10.0.0.11 username=admin password=centos lanplus=1 pcmk_host_list=node2
node1# pcs property set stonith-enabled=true
wait# 20
