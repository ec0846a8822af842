- says: Count the orders that only node1 received
  without: lab answer
  append: node1# lab answer diverged 6
  fails: diverged

- says: Get every item that was ordered into the table
  without: INSERT
  fails: rescue

- says: once each
  replace:
    id > 5000: id > 0
  fails: rescue

- says: Restore the replication under the cluster's control
  append: node1# pcs cluster stop
  fails: pair

- says: Keep it from happening again
  without: stonith-enabled
  fails: prevent
