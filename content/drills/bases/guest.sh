# A guest on the shared disk has the service's address and its web server.
nodes# dnf -y install qemu-kvm libvirt virt-install guestfs-tools sshpass; systemctl enable --now libvirtd; firewall-cmd --permanent --add-port=49152-49215/tcp; firewall-cmd --reload
nodes# ssh-keygen -q -t ed25519 -N '' -f ~/.ssh/id_ed25519; for node in {{nodes}}; do sshpass -p centos ssh-copy-id -o StrictHostKeyChecking=no $node; done
a# printf '[connection]\nid=eth0\ntype=ethernet\ninterface-name=eth0\n[ipv4]\nmethod=manual\naddress1={{address}}/24\n' > eth0.nmconnection; chmod 600 eth0.nmconnection; echo {{record}} > records.txt
a# virt-builder centosstream-9 --format qcow2 -o /root/{{group}}-backup.qcow2 --install httpd --run-command 'systemctl enable httpd' --upload records.txt:/var/www/html/records.txt --upload eth0.nmconnection:/etc/NetworkManager/system-connections/eth0.nmconnection && rm -f records.txt eth0.nmconnection
a# qemu-img convert -O raw /root/{{group}}-backup.qcow2 {{disk}}
a# virt-install --import --name {{group}} --memory 1024 --osinfo centos-stream9 --disk {{disk}},cache=none --network type=direct,source=eth2,source_mode=bridge --noautoconsole --noreboot
a# virsh dumpxml --inactive {{group}} > /etc/pacemaker/{{group}}.xml && scp /etc/pacemaker/{{group}}.xml {{b}}:/etc/pacemaker/ && virsh undefine {{group}}
a# pcs -f /tmp/cib.xml resource create {{server}} ocf:heartbeat:VirtualDomain config=/etc/pacemaker/{{group}}.xml migration_transport=ssh meta allow-migrate=true --group {{group}}
