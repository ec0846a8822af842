# The definitions are those that the recorded dumpxml steps show. One domain had run before, which shifts domain and interface numbers.
start:
  - on: kvmhost
    run: |-
      
      for n in 1 2 3 4; do cat > node$n.xml <<END
      <domain type='qemu'><name>node$n</name><memory>98304</memory><features><acpi/></features>
      <os><type>hvm</type><boot dev='network'/><boot dev='hd'/><bios useserial='yes'/></os><devices>
      <disk type='file'><driver type='qcow2'/><source file='/var/lib/libvirt/images/node$n.qcow2'/><target dev='vda'/></disk>
      <interface type='network'><mac address='52:54:00:90:01:${n}0'/><source network='ha-lab'/><model type='virtio'/></interface>
      <serial type='pty'/></devices></domain>
      END
      done
      cat > ha-lab.xml <<END
      <network><name>ha-lab</name><forward mode='nat'/><bridge name='virbr90'/><mac address='52:54:00:18:34:34'/>
      <ip address='192.168.90.1' netmask='255.255.255.0'><dhcp><range start='192.168.90.100' end='192.168.90.200'/>
      <host mac='52:54:00:90:01:10' name='node1' ip='192.168.90.110'/></dhcp></ip></network>
      END
      echo "<network><name>bad</name><ip address='192.168.90.300'/></network>" > badnet.xml
      printf '<network>\n<name>bad</name>\n' > bad.xml
      sed "s/node1/kvm1/; s/'test'/'kvm'/" node1.xml > domneg.xml
      for n in 1 2 3 4; do qemu-img create -f qcow2 /var/lib/libvirt/images/node$n.qcow2 64M; done; qemu-img create -f qcow2 /var/lib/libvirt/images/data.qcow2 32M
      virsh 'net-create ha-lab.xml; create node1.xml; destroy node1; net-destroy ha-lab'
before:
  49:
    - on: kvmhost
      run: sleep 10
  # The previous step hung after it had done its work.
  73:
    - on: kvmhost
      run: virsh destroy node1
  # The previous step hung after it had done its work.
  152:
    - on: kvmhost
      run: virsh destroy node2
  # The rest was recorded with a new daemon, which took over the running domain.
  182:
    - on: kvmhost
      run: systemctl restart libvirtd; virsh destroy node1
  222:
    - on: kvmhost
      run: virsh start node1
