# The idea: pcmk_host_list names who may use the device.
node1# cat /root/inventory.txt
node1# dnf -y --enablerepo=highavailability install fence-agents-ipmilan
node1# fence_ipmilan --ip 10.0.0.11 --username admin --password centos --lanplus --action status
node2# dnf -y --enablerepo=highavailability install fence-agents-ipmilan
node2# fence_ipmilan --ip 10.0.0.11 --username admin --password centos --lanplus --action status
node2# nmcli con mod eth2 connection.autoconnect yes; nmcli con up eth2
node1# sleep 20; for bmc in 10.0.0.11 10.0.0.12; do echo -n "$bmc: "; ipmitool -I lanplus -H $bmc -U admin -P centos power status; done
node1# pcs stonith create bmc-node1 fence_ipmilan ip=10.0.0.11 username=admin password=centos lanplus=1 pcmk_host_list="node1 node2" pcmk_delay_base=5s
node1# pcs stonith create bmc-node2 fence_ipmilan ip=10.0.0.12 username=admin password=centos lanplus=1 pcmk_host_list="node1 node2"
node1# pcs property set stonith-enabled=true
wait# 20
