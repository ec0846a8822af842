node1-2# dnf install -y --enablerepo=highavailability kexec-tools fence-agents-kdump; firewall-cmd --permanent --add-port=7410/udp; firewall-cmd --reload
node1# pcs stonith create kdump fence_kdump pcmk_reboot_action=off pcmk_host_list="node1 node2" --wait
node1# for n in node1 node2; do pcs stonith level add 1 $n kdump; pcs stonith level add 2 $n fence; done
