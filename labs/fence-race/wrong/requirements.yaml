- says: Configure and enable fencing
  without: stonith-enabled
  fails: enabled

- says: each node can fence the other
  without: kill-node1
  fails: enabled

- says: fencing node2 must not wait
  append: node1# pcs stonith update kill-node2 pcmk_delay_base=2s
  fails: head-start

- says: fencing node1 must wait long enough
  replace:
    ' pcmk_delay_base=5s': ''
  fails: head-start

- says: at most 30 seconds
  replace:
    =5s: =35s
  fails: head-start

- says: node2 must rejoin when the link is repaired
  append: node1# pcs property set stonith-action=off
  fails: back
