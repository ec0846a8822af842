nodes: [node1, node2]
faults: [power-off node1]
differedAtFirst: true
standIns:
  - name: point of the loop
    note: The play begins when node2 has booted and is about to fence node1, as in the simulator.
    replace:
      '^checkpoint# start$': "!waitfor node2 180 pgrep -x apache2\n!waitfor node1 180 pgrep -x apache2\n!waitfor node2 180 crm_mon -1 | grep -q 'node2: UNCLEAN' || { sleep 1; false; }\n$&"
wrong:
  unfenced:
    fails: once
    says: nodes that can't reach each other then both run the site
    seen:
      solved: ['node1: 192.168.90.200', 'node2: 192.168.90.200']
