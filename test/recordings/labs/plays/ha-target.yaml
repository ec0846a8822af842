kernels: true
rigCorrected: At first node2 was promoted in the start.
nodes: [node1, node2, node3]
recovery: 30
faults:
  - node3# echo '1 lamp' >> /srv/orders; sync
  - power-off node1
show:
  - drbdadm role r0 | cut -d/ -f1
  - ss -ltn | grep -o '[0-9.]*:3260'
  - dd if=/srv/orders iflag=direct status=none
standIns:
  - replace:
      mount /dev/sdb: mount /dev/sda
  - name: first Primary
    note: Either node can be promoted first, so the start moves that role to node1, which has it in the simulator.
    replace:
      sleep 40; crm_resource --wait$: $&; crm_resource -r mirror-clone --ban --promoted -N node2.example.com; sleep 10; crm_resource --wait; crm_resource -r mirror-clone --clear
differs:
  reason: >-
    The real commands are seconds apart, so the target had started on node2 and drew the promotion there, as it does in the simulator after a pause of 15 s.
    The power cut therefore hit the idle node, and a failover of the real target was not seen.
  lines:
    - 'solved: real node1: Promoted: [ node2.example.com ]'
    - 'solved: real node1: Unpromoted: [ node1.example.com ]'
    - 'solved: real node1: target (ocf:heartbeat:iSCSITarget): Started node2.example.com'
    - 'solved: real node1: lun (ocf:heartbeat:iSCSILogicalUnit): Started node2.example.com'
    - 'solved: real node1: vip (ocf:heartbeat:IPaddr2): Started node2.example.com'
    - 'solved: real node1: Secondary'
    - 'solved: real node2: Promoted: [ node2.example.com ]'
    - 'solved: real node2: Unpromoted: [ node1.example.com ]'
    - 'solved: real node2: target (ocf:heartbeat:iSCSITarget): Started node2.example.com'
    - 'solved: real node2: lun (ocf:heartbeat:iSCSILogicalUnit): Started node2.example.com'
    - 'solved: real node2: vip (ocf:heartbeat:IPaddr2): Started node2.example.com'
    - 'solved: real node2: 192.168.90.200/24'
    - 'solved: real node2: Primary'
    - 'solved: real node2: 192.168.90.200:3260'
    - 'solved: simulated node1: Promoted: [ node1.example.com ]'
    - 'solved: simulated node1: Unpromoted: [ node2.example.com ]'
    - 'solved: simulated node1: target (ocf:heartbeat:iSCSITarget): Started node1.example.com'
    - 'solved: simulated node1: lun (ocf:heartbeat:iSCSILogicalUnit): Started node1.example.com'
    - 'solved: simulated node1: vip (ocf:heartbeat:IPaddr2): Started node1.example.com'
    - 'solved: simulated node1: 192.168.90.200/24'
    - 'solved: simulated node1: Primary'
    - 'solved: simulated node1: 192.168.90.200:3260'
    - 'solved: simulated node2: Promoted: [ node1.example.com ]'
    - 'solved: simulated node2: Unpromoted: [ node2.example.com ]'
    - 'solved: simulated node2: target (ocf:heartbeat:iSCSITarget): Started node1.example.com'
    - 'solved: simulated node2: lun (ocf:heartbeat:iSCSILogicalUnit): Started node1.example.com'
    - 'solved: simulated node2: vip (ocf:heartbeat:IPaddr2): Started node1.example.com'
    - 'solved: simulated node2: Secondary'
