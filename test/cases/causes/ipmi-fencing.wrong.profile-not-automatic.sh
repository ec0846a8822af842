node1-2# dnf -y --enablerepo=highavailability install fence-agents-ipmilan
node2# nmcli con up eth2
node1# pcs stonith create ipmi1 fence_ipmilan username=admin password=centos lanplus=1 ip=10.0.0.11 pcmk_host_list=node1 pcmk_delay_base=5s
node1# pcs stonith create ipmi2 fence_ipmilan username=admin password=centos lanplus=1 ip=10.0.0.12 pcmk_host_list=node2
node1# pcs constraint location ipmi1 prefers node1
node1# pcs constraint location ipmi2 prefers node2
node1# pcs property set stonith-enabled=true
