- says: First break the loop
  without: [cluster disable, sleep 80]
  fails: contain

- says: The two must never run the site at the same time
  from: wrong/unfenced.sh
  fails: once

- says: repair that for good
  append: node2# firewall-cmd --permanent --remove-service=high-availability
  fails: rejoin

- says: the next split ends after a single fencing
  without: quorum update
  fails: prevent

- says: survive the loss of either node
  append: node1# pcs resource ban web node2
  fails: unattended

- says: return from a power cut with nobody there
  without: cluster enable
  fails: unattended
