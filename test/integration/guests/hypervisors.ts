/** Lines of a script that make node1 and node2 of the world `ready` hypervisors with shared storage. */
export const onBoth = (command: string): string[] => [`node1# ${command}`, `node2# ${command}`];

export const hypervisors = (diskSize: string): string[] => [
  `host# qemu-img create -q /var/lib/libvirt/images/shared.img ${diskSize}`,
  'host# for node in node1 node2; do virsh attach-disk $node /var/lib/libvirt/images/shared.img vdz --serial shared --shareable --persistent; done',
  `node4# dnf -y -q install nfs-utils && mkdir /export && echo '/export *(rw,no_root_squash)' > /etc/exports && systemctl enable --now nfs-server && firewall-cmd --add-service=nfs`,
  ...onBoth(
    'dnf -y -q install qemu-kvm libvirt virt-install guestfs-tools nfs-utils sshpass && systemctl enable --now libvirtd',
  ),
  ...onBoth(
    `mkdir -p /srv/shared /data && echo 'node4:/export /srv/shared nfs defaults' >> /etc/fstab && mount /srv/shared`,
  ),
  ...onBoth('ln -s vdz /dev/shared'),
];
