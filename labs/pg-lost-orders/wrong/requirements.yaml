- says: Count the confirmed orders that were lost
  replace:
    count 7: count 6
  fails: count

- says: Restore the replication
  without: rebuild-standby
  fails: pair

- says: no failover loses a confirmed order
  without: synchronous_commit
  fails: zero

- says: what a hanging standby then does to an order
  replace:
    cost waits: cost fails
  fails: cost

- says: New orders must be accepted within 90 seconds
  from: wrong/pinned-standby.sh
  fails: standby

- says: Your settings must also survive a power cut
  from: wrong/until-restart.sh
  fails: zero
