about: "`multipath.conf`, with two paths to one LUN."
nodes: [node1, node2]
kernels: true
files:
  /root/good: |
    defaults {
      user_friendly_names yes
      find_multipaths yes
      no_path_retry 12
    }
    blacklist {
      devnode "^vd[a-z]"
    }
    multipaths {
      multipath {
        wwid WWID
        alias shop
        path_grouping_policy multibus
      }
    }
setup: |
  node2[300]$ printf '%s\n' '/backstores/block create orders /dev/vdb wwn=11111111-2222-3333-4444-555555555555' '/iscsi create iqn.2026-01.com.example:san' 'cd /iscsi/iqn.2026-01.com.example:san/tpg1' 'luns/ create /backstores/block/orders' 'acls/ create iqn.2026-01.com.example:node1' exit | targetcli
  node1$ echo InitiatorName=iqn.2026-01.com.example:node1 > /etc/iscsi/initiatorname.iscsi; sed -i 's/noop_out_timeout = .*/noop_out_timeout = 60/' /etc/iscsi/iscsid.conf; systemctl restart iscsid
  node1$ for portal in 192.168.90.120 10.0.0.120; do iscsiadm -m discovery -t st -p $portal --login; done; sleep 3; udevadm settle
  real: node1$ mkdir -p /etc/multipath/conf.d; printf '%s\n' 'devices {' 'device {' 'vendor LIO-ORG' 'product .*' 'hardware_handler 0' 'prio const' 'detect_prio no' '}' '}' > /etc/multipath/conf.d/no-alua.conf
  node1$ sed -i "s/WWID/$(/lib/udev/scsi_id -g -u /dev/sda)/" /root/good; cp /root/good /etc/multipath.conf; modprobe dm_multipath
reset: |
  node1$ systemctl stop multipathd.socket multipathd; cp /root/good /etc/multipath.conf; multipath -F; rm -f /etc/multipath/{wwids,bindings}; systemctl reset-failed
looks:
  check: {on: node1, run: 'multipath -t 2>&1 > /dev/null | sed "s/^.* | //"'}
  start: {on: node1, run: systemctl start multipathd, read: {status: {status: true}}}
  reload: {on: node1, run: systemctl reload multipathd, read: {status: {status: true}}}
  maps:
    on: node1
    wait: 2
    run: multipath -ll 2> /dev/null
    read:
      name: {match: '(\S+) (?:\(\w+\) )?dm-\d+'}
      queues: {has: queue_if_no_path}
      selector: {match: "policy='([^']*)'"}
      groups: {match: 'status=(\w+)'}
  built-in:
    on: node1
    run: multipath -t | grep -E 'vendor "(LIO-ORG|NETAPP|PURE)"|devnode' | sort -u
rows:
  unchanged:
    steps: |
      node1$ true
    looks: [check, start, maps, built-in]
    differs:
      built-in/node1/output: 'not simulated: of the built-in tables, only the entry for Linux targets exists'
  file-missing:
    steps: |
      node1$ rm /etc/multipath.conf
    looks: [check, start, maps]
  brace-missing:
    steps: |
      node1$ sed -i '5d' /etc/multipath.conf
    looks: [check, start, maps]
  semicolons:
    steps: |
      node1$ sed -i 's/retry 12/&;/; s/alias shop/&;/' /etc/multipath.conf
    looks: [check, start, maps]
  policy-misspelt:
    steps: |
      node1$ sed -i 's/multibus/multi_bus/' /etc/multipath.conf
    looks: [check, start, maps]
  selector-unquoted:
    steps: |
      node1$ sed -i '/^defaults/a path_selector round-robin 0' /etc/multipath.conf
    looks: [check, start, maps]
  find-strict:
    steps: |
      node1$ sed -i 's/find_multipaths yes/find_multipaths strict/' /etc/multipath.conf
    looks: [check, start, maps]
  wwid-without-3:
    steps: |
      node1$ sed -i 's/wwid 3/wwid /' /etc/multipath.conf
    looks: [check, start, maps]
  blacklist-sd:
    steps: |
      node1$ sed -i 's/\^vd/^sd/' /etc/multipath.conf
    looks: [check, start, maps]
  blacklist-glob:
    steps: |
      node1$ sed -i 's/"^vd.*"/"*"/' /etc/multipath.conf
    looks: [check, start, maps]
  blacklist-with-exception:
    steps: |
      node1$ sed -i 's/devnode .*/wwid ".*"/' /etc/multipath.conf
      node1$ printf 'blacklist_exceptions {\n  wwid "^36001405"\n}\n' >> /etc/multipath.conf
    looks: [check, start, maps]
  device-without-product:
    steps: |
      node1$ printf 'devices {\n  device {\n    vendor "LIO-ORG"\n    no_path_retry fail\n  }\n}\n' >> /etc/multipath.conf
    looks: [check, start, maps]
  alias-not-reloaded:
    steps: |
      node1$ systemctl start multipathd; sleep 3
      node1$ sed -i 's/shop/web/' /etc/multipath.conf
    looks: [maps]
  alias-reloaded:
    steps: |
      node1$ systemctl start multipathd; sleep 3
      node1$ sed -i 's/shop/web/' /etc/multipath.conf
    looks: [reload, maps]
