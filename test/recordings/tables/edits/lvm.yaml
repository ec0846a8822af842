about: "`lvm.conf` and `lvmlocal.conf`, with a volume group that has the node's system ID."
nodes: [node1]
kernels: true
files:
  /root/good: |
    config {
      checks = 1
    }
    devices {
      dir = "/dev"
    }
    global {
      system_id_source = "uname"
    }
    activation {
      udev_sync = 1
    }
setup: |
  node1$ cp /root/good /etc/lvm/lvm.conf; : > /etc/lvm/lvmlocal.conf
  node1$ vgcreate data /dev/vdb && lvcreate -y -L 16M -n www data && vgchange -an data
reset: |
  node1$ cp /root/good /etc/lvm/lvm.conf; : > /etc/lvm/lvmlocal.conf; rm -f /etc/lvm/devices/*; vgchange -an data
looks:
  id: {on: node1, run: lvm systemid}
  groups: {on: node1, run: 'vgs --noheadings -o vg_name,systemid'}
  activate: {on: node1, run: 'vgchange -ay data; ls /dev/data'}
  boot: {on: node1, run: 'vgchange -aay; ls /dev/data'}
  validate: {on: node1, run: lvmconfig --validate}
  stacked:
    on: node1
    run: vgchange -qq -ay data; pvcreate /dev/data/www; pvs --noheadings -o pv_name | grep www; wipefs -qa /dev/data/www
rows:
  source-commented:
    steps: |
      node1$ sed -i 's/system_id_source/# &/' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  source-unquoted:
    steps: |
      node1$ sed -i 's/"uname"/uname/' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  source-single-quotes:
    steps: |
      node1$ sed -i "s/\"uname\"/'uname'/" /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  source-curly-quotes:
    steps: |
      node1$ sed -i 's/"uname"/“uname”/' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  source-open-quote:
    steps: |
      node1$ sed -i 's/"uname"/"uname/' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  source-no-opening-quote:
    steps: |
      node1$ sed -i 's/"uname"/uname"/' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  source-capitals:
    steps: |
      node1$ sed -i 's/"uname"/"UNAME"/' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  source-hostname:
    steps: |
      node1$ sed -i 's/"uname"/"hostname"/' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  source-empty:
    steps: |
      node1$ sed -i 's/"uname"/""/' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  source-no-value:
    steps: |
      node1$ sed -i 's/ "uname"//' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  source-no-equals:
    steps: |
      node1$ sed -i 's/source = /source /' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  source-colon:
    steps: |
      node1$ sed -i 's/source = /source: /' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  source-semicolon:
    steps: |
      node1$ sed -i 's/"uname"/"uname";/' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  source-number:
    steps: |
      node1$ sed -i 's/"uname"/1/' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  source-list:
    steps: |
      node1$ sed -i 's/"uname"/[ "uname" ]/' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  source-misspelt:
    steps: |
      node1$ sed -i 's/system_id_source/systemid_source/' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  source-twice:
    steps: |
      node1$ sed -i '/system_id_source/i system_id_source = "none"' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  source-at-end-of-file:
    steps: |
      node1$ sed -i '/system_id_source/d' /etc/lvm/lvm.conf
      node1$ echo 'system_id_source = "uname"' >> /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  source-in-devices:
    steps: |
      node1$ sed -i '/system_id_source/d; /^devices/a system_id_source = "uname"' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  source-lvmlocal-without-id:
    steps: |
      node1$ sed -i 's/"uname"/"lvmlocal"/' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  source-file-without-path:
    steps: |
      node1$ sed -i 's/"uname"/"file"/' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  local-short-name:
    steps: |
      node1$ sed -i 's/"uname"/"lvmlocal"/' /etc/lvm/lvm.conf
      node1$ echo 'local { system_id = "node1" }' > /etc/lvm/lvmlocal.conf
    looks: [id, groups, activate, validate]
  local-id-with-uname:
    steps: |
      node1$ echo 'local { system_id = "node1" }' > /etc/lvm/lvmlocal.conf
    looks: [id, groups, activate, validate]
  local-open-brace:
    steps: |
      node1$ echo 'local {' > /etc/lvm/lvmlocal.conf
    looks: [id, groups, activate, validate]
  section-misspelt:
    steps: |
      node1$ sed -i 's/^global/globals/' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  section-twice:
    steps: |
      node1$ echo 'global { system_id_source = "none" }' >> /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  brace-missing:
    steps: |
      node1$ sed -i '9d' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  brace-extra:
    steps: |
      node1$ sed -i '9a }' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  comment-slashes:
    steps: |
      node1$ sed -i '/^global/a // for the cluster' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  comment-uncommented:
    steps: |
      node1$ sed -i '/^global/a This option has a default value.' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  crlf:
    steps: |
      node1$ sed -i 's/$/\r/' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  empty-file:
    steps: |
      node1$ : > /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  volume-list-other:
    steps: |
      node1$ sed -i '/^activation/a volume_list = [ "root" ]' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  volume-list-empty:
    steps: |
      node1$ sed -i '/^activation/a volume_list = []' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  volume-list-no-brackets:
    steps: |
      node1$ sed -i '/^activation/a volume_list = "root"' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  volume-list-one-string:
    steps: |
      node1$ sed -i '/^activation/a volume_list = [ "root, data" ]' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  volume-list-no-comma:
    steps: |
      node1$ sed -i '/^activation/a volume_list = [ "root" "data" ]' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  volume-list-open:
    steps: |
      node1$ sed -i '/^activation/a volume_list = [ "root", "data"' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  volume-list-numbers:
    steps: |
      node1$ sed -i '/^activation/a volume_list = [ 1 ]' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  volume-list-in-global:
    steps: |
      node1$ sed -i '/^global/a volume_list = [ "root" ]' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  auto-list-empty:
    steps: |
      node1$ sed -i '/^activation/a auto_activation_volume_list = []' /etc/lvm/lvm.conf
    looks: [boot, validate]
  auto-list-misspelt:
    steps: |
      node1$ sed -i '/^activation/a auto_activation_list = []' /etc/lvm/lvm.conf
    looks: [boot, validate]
  auto-list-empty-string:
    steps: |
      node1$ sed -i '/^activation/a auto_activation_volume_list = [ "" ]' /etc/lvm/lvm.conf
    looks: [boot, validate]
  filter-rejects-all:
    steps: |
      node1$ sed -i '/^devices/a filter = [ "a|/dev/sda|", "r|.*|" ]' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  filter-no-letter:
    steps: |
      node1$ sed -i '/^devices/a filter = [ "/dev/vdb" ]' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  filter-unclosed:
    steps: |
      node1$ sed -i '/^devices/a filter = [ "a|/dev/vdb", "r|.*|" ]' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  filter-glob:
    steps: |
      node1$ sed -i '/^devices/a filter = [ "a|/dev/sda|", "r|*|" ]' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  filter-no-brackets:
    steps: |
      node1$ sed -i '/^devices/a global_filter = "r|.*|"' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  filter-empty:
    steps: |
      node1$ sed -i '/^devices/a filter = []' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  devices-file-without-file:
    steps: |
      node1$ sed -i '/^devices/a use_devicesfile = 1' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  lvmlockd-not-running:
    steps: |
      node1$ sed -i '/^global/a use_lvmlockd = 1' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  lvmlockd-yes:
    steps: |
      node1$ sed -i '/^global/a use_lvmlockd = yes' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  old-locking-type:
    steps: |
      node1$ sed -i '/^global/a locking_type = 3' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  old-lvmetad:
    steps: |
      node1$ sed -i '/^global/a use_lvmetad = 0' /etc/lvm/lvm.conf
    looks: [id, groups, activate, validate]
  scan-lvs:
    steps: |
      node1$ sed -i '/^devices/a scan_lvs = 1' /etc/lvm/lvm.conf
    looks: [stacked]
