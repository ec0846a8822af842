- says: After that, reboot node2
  without: [reboot, unblock]
  fails: waiting

- says: Bring web up on node2 again
  without: unblock
  fails: unblocked

- says: The disk must never be mounted on both nodes
  without: virsh destroy
  fails: once

- says: Fencing and the quorum rules must stay in force
  from: wrong/no-waiting.sh
  fails: safe
