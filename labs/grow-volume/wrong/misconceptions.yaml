- common: ramdisk
  explains: [lun]
  attempts:
    - replace: {backstores/fileio create more /var/lib/iscsi_disks/more.img: backstores/ramdisk create more, fileio/more: ramdisk/more}

- common: target-not-saved
  when: size(machines.node4.target.backstores.filter(b, b.exported)) >= 2
  explains: [lun]
  attempts:
    - without: saveconfig
