# The container had its host's name, and libvirtd was not running yet.
start:
  - on: kvmhost
    run: hostname node1; systemctl stop libvirtd.socket libvirtd
before:
  # The definitions are those that the recorded dumpxml steps show.
  30:
    - on: kvmhost
      run: |-
        systemctl start libvirtd; echo 'uri_default = "test+unix:///default"' > /etc/libvirt/libvirt.conf

        for n in 1 2 3 4; do cat > node$n.xml <<END
        <domain type='test'><name>node$n</name><memory>2097152</memory><vcpu>2</vcpu><os><type>hvm</type></os><devices>
        <disk type='file'><driver type='qcow2'/><source file='/var/lib/libvirt/images/node$n.qcow2'/><target dev='vda'/></disk>
        <interface type='network'><mac address='52:54:00:90:01:${n}0'/><source network='ha-lab'/><model type='virtio'/></interface>
        <serial type='pty'/></devices></domain>
        END
        done
        cat > ha-lab.xml <<END
        <network><name>ha-lab</name><forward mode='nat'/><bridge name='virbr90'/>
        <ip address='192.168.90.1' netmask='255.255.255.0'><dhcp><range start='192.168.90.100' end='192.168.90.200'/>
        <host mac='52:54:00:90:01:10' name='node1' ip='192.168.90.110'/></dhcp></ip></network>
        END
        echo "<network><name>bad</name><ip address='192.168.90.300'/></network>" > badnet.xml
        printf '<network>\n<name>bad</name>\n' > bad.xml
        sed "s/node1/kvm1/; s/'test'/'kvm'/" node1.xml > domneg.xml
