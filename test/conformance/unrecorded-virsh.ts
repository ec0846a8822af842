/* What lay on the hypervisor of the two virsh recordings, as their own `dumpxml` steps show it. */

const IMAGES = '/var/lib/libvirt/images';

const files = (type: string, machine: string) => `
for n in 1 2 3 4; do cat > node$n.xml <<END
<domain type='${type}'><name>node$n</name>${machine}<devices>
<disk type='file'><driver type='qcow2'/><source file='${IMAGES}/node$n.qcow2'/><target dev='vda'/></disk>
<interface type='network'><mac address='52:54:00:90:01:\${n}0'/><source network='ha-lab'/><model type='virtio'/></interface>
<serial type='pty'/></devices></domain>
END
done
cat > ha-lab.xml <<END
<network><name>ha-lab</name><forward mode='nat'/><bridge name='virbr90'/>${type === 'qemu' ? "<mac address='52:54:00:18:34:34'/>" : ''}
<ip address='192.168.90.1' netmask='255.255.255.0'><dhcp><range start='192.168.90.100' end='192.168.90.200'/>
<host mac='52:54:00:90:01:10' name='node1' ip='192.168.90.110'/></dhcp></ip></network>
END
echo "<network><name>bad</name><ip address='192.168.90.300'/></network>" > badnet.xml
printf '<network>\\n<name>bad</name>\\n' > bad.xml
sed "s/node1/kvm1/; s/'test'/'kvm'/" node1.xml > domneg.xml`;

const NETBOOTING = `<memory>98304</memory><features><acpi/></features>
<os><type>hvm</type><boot dev='network'/><boot dev='hd'/><bios useserial='yes'/></os>`;

const COMMANDS = {
  // Its container had the name of the machine around it, and no daemon at first.
  'virsh:1': 'hostname node1; systemctl stop libvirtd.socket libvirtd',
  'virsh:30': `systemctl start libvirtd; echo 'uri_default = "test+unix:///default"' > /etc/libvirt/libvirt.conf
${files('test', '<memory>2097152</memory><vcpu>2</vcpu><os><type>hvm</type></os>')}`,
  // One domain had run before: the numbers of domains and interfaces go on from there.
  'virsh_qemu:1': `${files('qemu', NETBOOTING)}
for n in 1 2 3 4; do qemu-img create -f qcow2 ${IMAGES}/node$n.qcow2 64M; done; qemu-img create -f qcow2 ${IMAGES}/data.qcow2 32M
virsh 'net-create ha-lab.xml; create node1.xml; destroy node1; net-destroy ha-lab'`,
  'virsh_qemu:49': 'sleep 10',
  // The steps before these hung, after they had done their work.
  'virsh_qemu:73': 'virsh destroy node1',
  'virsh_qemu:152': 'virsh destroy node2',
  // The supplement had a daemon of its own, which took over the domain that still ran.
  'virsh_qemu:182': 'systemctl restart libvirtd; virsh destroy node1',
  'virsh_qemu:222': 'virsh start node1',
};

export const UNRECORDED_VIRSH = Object.fromEntries(
  Object.entries(COMMANDS).map(([step, command]) => [step, [['kvmhost', command] as const]]),
);
