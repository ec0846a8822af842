nodes: [node1, node2]
faults: [link node1 internal, split node1]
wrong:
  same-cable:
    faults: [link node1 internal]
    standIns:
      - name: second address
        note: '`ip` adds the second address, in place of `nmcli`.'
        replace:
          'nmcli con mod eth1 \+ipv4.addresses (\S+) .*': ip address add $1 dev eth1
          192\.168\.110\.: 192.168.111.
    fails: first
    says: both then use the cable of `eth1`, and fail together
    seen:
      1-link-node1-internal: ['node2: fenced once']
