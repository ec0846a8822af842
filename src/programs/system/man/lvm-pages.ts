/** Pages of LVM and the DLM, in the short form that page.ts reads. */
export const lvmPages = `lvm 8 logical volumes
$ lvm [command [options]]
Disks become physical volumes (PV), these form a volume group (VG), and logical volumes (LV) are cut from that. The metadata lies on the PVs, so every host that sees the disks reads the same. lvm help lists the commands; each has --help.
% lvm systemid
> pvcreate(8), vgcreate(8), lvcreate(8), lvm.conf(5)

lvm.conf 5 settings of LVM
$ /etc/lvm/lvm.conf
Each host has its own. Every command reads it anew; lvmconfig --validate checks it. In the section global, system_id_source = "uname" gives new VGs this host as their owner, and use_lvmlockd = 1 allows shared VGs.
> lvm(8), lvmlockd(8)

pvcreate 8 make devices physical volumes
$ pvcreate PV ...
Writes LVM's label, and enters the device into this host's devices file. It asks before it wipes a file system.
-y, --yes	don't ask
-ff	also a PV that is in a VG
> pvs(8), vgcreate(8), lvmdevices(8)

pvscan 8 look for physical volumes
$ pvscan [--cache [--activate ay]]
Lists the PVs. With --cache it does what udev does when a disk appears.
--activate ay	activate this host's complete VGs, unless their autoactivation is off
> pvs(8)

vgcreate 8 make a volume group
$ vgcreate VG_new PV ...
The VG gets this host's system ID, if it has one. Other hosts then leave it alone.
--setautoactivation n	don't activate it at boot: the cluster does that
--shared	for several hosts at once; needs lvmlockd and the DLM
> vgs(8), vgchange(8), lvmlockd(8)

vgchange 8 activate or change volume groups
$ vgchange options [VG ...]
An LV has a device only on the hosts where it is active.
-a y|n	activate or deactivate its LVs; sy and ey take a shared or exclusive lock
--systemid ID	hand it to a host
--lock-start, --lock-stop	join or leave the lockspace of a shared VG
> lvchange(8), vgs(8)

lvcreate 8 make a logical volume
$ lvcreate -L size|-l extents [-n name] VG
The new LV is active on this host, as /dev/VG/LV.
-l 100%FREE	all that is left
-s	a snapshot of VG/LV; it is lost when more has changed than fits its size
--activate sy	with a shared lock
> lvs(8), lvextend(8)

lvchange 8 activate or change logical volumes
$ lvchange options VG/LV ...
As vgchange, for single LVs.
-a y|n|sy|ey	activate or deactivate
--refresh	take over what another host has changed
> vgchange(8)

lvextend 8 make a logical volume larger
$ lvextend -L [+]size VG/LV
The file system stays as large as it was, unless it is grown too.
-r, --resizefs	grow XFS or ext4 with it
% lvextend -r -l +100%FREE vg/lv
> lvcreate(8)

pvs 8 list physical volumes
$ pvs [options] [PV ...]
Takes the options of vgs. With -a it also lists the devices that are no PVs.
> vgs(8)

vgs 8 list volume groups
$ vgs [options] [VG ...]
In Attr, x is exported, p lacks a PV, and a last s is shared.
-o [+]FIELDS	the columns; -o help lists them
-S CONDITION	only what fits
--foreign	also the VGs of other hosts
% vgs --foreign -o+systemid
> pvs(8), lvs(8)

lvs 8 list logical volumes
$ lvs [options] [VG[/LV] ...]
Takes the options of vgs. The fifth and sixth letters of Attr say that it is active (a) and open (o) on this host.
> vgs(8)

lvmdevices 8 the devices that LVM may look at
$ lvmdevices [--adddev|--deldev PV]
Once a host has /etc/lvm/devices/system.devices, LVM sees nothing else there. A PV that another host has made must be added.
> pvcreate(8)

lvmlockd 8 locks for shared volume groups
$ lvmlockd [options]
Takes LVM's locks in the DLM. In a cluster the resource ocf:heartbeat:lvmlockd runs it, after ocf:pacemaker:controld. lvmlockctl -i shows this host's locks.
> vgcreate(8), dlm_tool(8)

dlm_tool 8 look at the distributed lock manager
$ dlm_tool ls|status|dump|fence_ack NODEID
A lockspace that has lost a member stands still until there is quorum and that node is fenced; ls shows what it waits for. fence_ack says that a node is off: look first.
> lvmlockd(8)

dracut 8 build an initramfs
$ dracut [-f] [image]
Writes the image for the running kernel into /boot.
-f, --force	overwrite the one that is there`;
