nodes: [node1, node2, node3]
differedAtFirst: true
faults: [power-off node3]
show:
  - grep -os "Node 'node3.example.com' is now 'lost'" /var/spool/mail/root | sort -u | sed 's/^/mail /'
  - grep -os "Node 'node3.example.com' is now 'lost'" /var/log/pcmk_alert_file.log | sort -u | sed 's/^/file /'
standIns:
  - name: no volume
    note: The lab's volume plays no part in it. There is no SAN, and the agents `LVM-activate` and `Filesystem` only keep a state file.
    setup: |
      mkdir /home/lvm_directory
      cd /usr/lib/ocf/resource.d/heartbeat
      for agent in LVM-activate Filesystem; do
        mv $agent .$agent
        printf '#!/bin/sh\n[ $1 = meta-data ] && exec %s $1\nexec /usr/lib/ocf/resource.d/pacemaker/Dummy $1\n' $PWD/.$agent > $agent
        chmod +x $agent
      done
    replace:
      '^world# san$': '!up {booted}'
      # The probe finds a new volume active where it was created.
      '^node1# lvcreate .*': node1# touch /run/Dummy-lvm_ha_iscsi.state
      '^node\d# [^]*\b(iscsiadm|vgcreate|lvcreate|lvmdevices|system_id_source)\b[^]*': ''
      (?<=pcs host auth .*)node\{1\.\.4\}: node{1..3}
wrong:
  one-node:
    attempt: {without: [node2# install, node3# install]}
    faults: [power-off node3]
    fails: mail
    says: the CIB holds only the path, and each node runs its own copy
    seen:
      1-power-off-node3: ['node1: mail Node', 'node1: file Node']
    unseen:
      1-power-off-node3: ['node2: (mail|file) Node']
