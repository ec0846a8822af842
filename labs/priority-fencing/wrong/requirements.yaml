- says: more than all other resources together
  append: node1# pcs resource meta web priority=6
  fails: priority

- says: wait for 10 to 30 seconds
  replace:
    15s: 8s
  fails: delay

- says: wait for 10 to 30 seconds
  replace:
    15s: 35s
  fails: delay

- says: at most 5 seconds for either node
  from: wrong/six-seconds.sh
  fails: neutral

- says: Both services must remain free to move
  from: wrong/preferred-node.sh
  fails: free
