- says: Put back what can be saved
  without: tar
  fails: found

- says: without losing the orders that survived
  replace:
    tar -xf: rm /srv/orders/1005.txt; tar -xf
  fails: found

- says: Name the order that is gone for good
  replace:
    gone 1004: gone 1002
  fails: gone

- says: the same outage can't do this damage again
  without: stonith-enabled
  fails: fencing

- says: even if both act at the same moment
  replace:
    ' pcmk_delay_base=5s': ''
  fails: weaknesses

- says: Either node must be able to run
  append: node1# pcs resource ban orders node2.example.com
  fails: service
