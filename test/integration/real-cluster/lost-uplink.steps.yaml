- checkpoint: uplink-lost-without-ping
  from: start
  do:
    - fault: {kind: link, network: internal, from: node1, to: host, cut: true}
    - wait: 45
- checkpoint: solved
  from: solution.sh
  do:
    - wait: 30
    - run: {machine: node1, command: attrd_updater -Q -n pingd -N node2}
- checkpoint: uplink-lost
  do:
    - fault: {kind: link, network: internal, from: node1, to: host, cut: true}
    - wait: 45
    - run: {machine: node1, command: attrd_updater -Q -n pingd -N node1}
- checkpoint: uplink-back
  do:
    - fault: {kind: heal}
    - wait: 45
- checkpoint: gateway-silent
  do:
    - run: {machine: host, command: sysctl -w net.ipv4.icmp_echo_ignore_all=1}
    - wait: 45
- checkpoint: gateway-silent-with-ban
  from: wrong/ban.sh
  do:
    - wait: 40
    - run: {machine: host, command: sysctl -w net.ipv4.icmp_echo_ignore_all=1}
    - wait: 45
- checkpoint: uplink-lost-with-small-multiplier
  from: wrong/small-multiplier.sh
  do:
    - wait: 50
    - fault: {kind: link, network: internal, from: node1, to: host, cut: true}
    - wait: 45
