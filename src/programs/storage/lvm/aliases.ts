/** The commands that are links to `lvm`. */
export const ALIASES =
  `lvchange lvconvert lvcreate lvdisplay lvextend lvmconfig lvmdevices lvmdiskscan lvreduce lvremove lvrename lvresize
  lvs lvscan pvchange pvck pvcreate pvdisplay pvmove pvremove pvresize pvs pvscan vgcfgbackup vgcfgrestore vgchange vgck vgcreate vgdisplay
  vgexport vgextend vgimport vgimportclone vgimportdevices vgreduce vgremove vgrename vgs vgscan`.split(/\s+/);
