node4# pcs host auth -u hacluster -p centos node{1..4}.example.com; pcs cluster start --all --wait; pcs cluster enable --all; pcs status
node1-4# dnf --enablerepo=highavailability -y install fence-agents-scsi
node4# pcs stonith create scsi-shooter fence_scsi pcmk_host_list="$(echo node{1..4}.example.com)" devices=$(ls /dev/disk/by-id/wwn-* | grep -v part | paste -sd,) meta provides=unfencing --wait
node4# pcs stonith fence node2.example.com
host# virsh reboot node2; sleep 90
node4# pcs status; pcs stonith delete scsi-shooter
