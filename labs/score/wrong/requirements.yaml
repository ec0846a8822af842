- says: B with the priority 50
  replace:
    ' meta priority=50': ''
  fails: priorities

- says: and no others
  append: node4# pcs constraint location B prefers node3.example.com=5
  fails: locations

- says: Make B always run on the node of A
  replace:
    B with A: B with A 5000
  fails: together

- says: Give every resource a stickiness of 500
  replace:
    defaults update: meta A
  fails: stickiness

- says: Both must end up on the node
  append: node4# pcs resource move A node1.example.com
  fails: scores
