node1-3# dnf -y --enablerepo=highavailability install fence-agents-scsi
node1# pcs stonith create disk fence_scsi devices=/dev/sdb pcmk_host_list='node1.example.com node2.example.com node3.example.com' meta provides=unfencing --wait=60
node1# pcs stonith delete kvm
node1# pcs stonith update disk devices=/dev/sda; sleep 60
