/** Pages of images and of the power of guests, in the short form that page.ts reads. */
export const hypervisorPages = `qemu-img 1 make and change disk images
$ qemu-img command [command options]
An image that a running guest has open is locked; -U looks at it all the same.
create -f FORMAT FILE SIZE	an empty image, raw or qcow2
info FILE	its format and sizes
convert -O FORMAT FROM TO	a copy
resize FILE +SIZE	more room
> virsh(1)

virt-customize 1 change the system in a disk image
$ virt-customize [--options] -d domname | -a disk.img
The guest must be off. Changes are made in the order of the options; if one fails, none is kept.
--hostname NAME	its name
--install NAMES	packages
--run-command LINE	any command
--ssh-inject USER	lets your key in
> virt-builder(1)

virt-clone 1 copy a virtual machine
$ virt-clone --original NAME [--name NAME] --auto-clone
The copy has other MACs and images of its own, and the same host name, keys and addresses. virt-sysprep takes the keys away.
> virt-customize(1)

vbmc 1 management boards for virtual machines
$ vbmc add|start|stop|delete|list|show [DOMAIN]
Needs the daemon vbmcd. A board answers only after it was started.
% vbmc add --username centos --password centos --port 7755 node2
% vbmc start node2
> ipmitool(1)

ipmitool 1 talk to a management board
$ ipmitool -I lanplus -H HOST [-p PORT] -U USER -P PASSWORD command
power status|on|off|reset|soft	the machine's power
chassis bootdev pxe|disk	what it boots from
> vbmc(1)
`;
