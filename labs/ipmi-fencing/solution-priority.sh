# A new profile, other names, and a race that the node with the service wins.
node1-2# dnf -y --enablerepo=highavailability install fence-agents-all
node2# nmcli con add type ethernet ifname eth2 con-name management ipv4.method manual ipv4.addresses 10.0.0.52/24
node1# lab answer identify 10.0.0.12
node1# for n in 1 2; do pcs stonith create ilo$n fence_ipmilan ip=10.0.0.1$n username=admin password=centos lanplus=true pcmk_host_list=node$n; done
node1# pcs resource meta web priority=10
node1# pcs property set priority-fencing-delay=15s stonith-enabled=true
