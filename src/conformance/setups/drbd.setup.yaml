before:
  6:
    - on: node1
      run: |-
        echo 'resource r0 { protocol C; device /dev/drbd0; disk /dev/vdc; meta-disk internal;
          on node1 { address 192.168.90.110:7788; } on node2 { address 192.168.90.120:7788; } }' > /etc/drbd.d/r0.res
    - on: node2
      run: |-
        echo 'resource r0 { protocol C; device /dev/drbd0; disk /dev/vdc; meta-disk internal;
          on node1 { address 192.168.90.110:7788; } on node2 { address 192.168.90.120:7788; } }' > /etc/drbd.d/r0.res
