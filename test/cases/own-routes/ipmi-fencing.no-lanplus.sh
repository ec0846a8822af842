node1-2# yum install fence-agents-ipmilan --enablerepo=highavailability -y
node2# nmcli c up eth2; nmcli c modify eth2 autoconnect yes
node2# pcs stonith create a fence_ipmilan ipaddr=10.0.0.11 login=admin passwd=centos pcmk_host_list=node1 pcmk_delay_base=5s
node2# pcs stonith create b fence_ipmilan ipaddr=10.0.0.12 login=admin passwd=centos pcmk_host_list=node2
node1# pcs property set stonith-enabled=true
