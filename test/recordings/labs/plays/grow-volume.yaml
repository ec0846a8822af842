kernels: true
nodes: [node1, node2, node3, node4]
recovery: 30
faults: [power-off node1]
show:
  - lvs --foreign --noheadings -o lv_name,lv_size
  - df -h /var/www/html | awk '/data-www/ {print $2}'
  - curl -sm 5 192.168.90.200
