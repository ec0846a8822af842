start:
  - on: node2
    run: echo InitiatorName=iqn.2023-02.com.example:node2.init > /etc/iscsi/initiatorname.iscsi
  - on: node2
    run: sed -i -E '/^#node.session.auth.[a-z]+ /s/#//' /etc/iscsi/iscsid.conf
  - on: node2
    run: iscsiadm -m discovery -t st -p 192.168.90.140 --login
before:
  5:
    - on: node2
      run: dmesg -C
  # Stands in for an accident: node2 lost its connection under load, so two steps never reached the target.
  34:
    - on: node2
      run: echo offline > /sys/block/sdc/device/state
  36:
    - on: node2
      run: echo running > /sys/block/sdc/device/state
  42:
    - on: node4
      run: mkdir /etc/rtslib-fb-target/pr
  48:
    - on: node1
      run: "printf '%s\\n' 'totem {' 'version: 2' 'cluster_name: ha_cluster_lab' 'transport: knet' '}' 'nodelist {'   'node {' 'ring0_addr: 192.168.90.110' 'name: node1' 'nodeid: 1' '}' 'node {' 'ring0_addr: 192.168.90.120' 'name: node2' 'nodeid: 2' '}' '}'   'quorum {' 'provider: corosync_votequorum' 'two_node: 1' 'wait_for_all: 0' '}' > /etc/corosync/corosync.conf; systemctl start corosync"
    - on: node2
      run: "printf '%s\\n' 'totem {' 'version: 2' 'cluster_name: ha_cluster_lab' 'transport: knet' '}' 'nodelist {'   'node {' 'ring0_addr: 192.168.90.110' 'name: node1' 'nodeid: 1' '}' 'node {' 'ring0_addr: 192.168.90.120' 'name: node2' 'nodeid: 2' '}' '}'   'quorum {' 'provider: corosync_votequorum' 'two_node: 1' 'wait_for_all: 0' '}' > /etc/corosync/corosync.conf; systemctl start corosync; sleep 10"
