# node2's reports show none of node1's PVs, and an earlier attempt left an ext4 signature in the first extents.
start:
  - on: node2
    run: echo 'devices { global_filter = "r|/sd|" }' > /etc/lvm/lvmlocal.conf
  - on: node2
    run: parted -s /dev/vdb mklabel gpt mkpart a 0% 50% mkpart b 50% 100%
  - on: node2
    run: vgcreate old /dev/vdb1; lvcreate -L 200M old; mkfs.ext4 /dev/old/lvol0; vgremove -y old
