# Two nodes with Apache, no fence device, a shared disk and a local one each. The quorum device is ready, but unused.
# world: after-practice-qdevice
host# cd /var/lib/libvirt/images; qemu-img create -f raw shared.img 10M; for n in node1 node2; do qemu-img create -f raw $n-b.img 10M; virsh attach-disk $n $PWD/$n-b.img vdb --persistent; virsh attach-disk $n $PWD/shared.img vdc --mode shareable --persistent; done
node1-2# dnf -y --enablerepo=highavailability install sbd fence-agents-sbd
node1# pcs quorum device remove; pcs stonith delete fence
