# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |-
    Expected votes:   4
    Highest expected: 4
    Total votes:      4
    Quorum:           3
    Flags:            Quorate WaitForAll LastManStanding AutoTieBreaker
questions:
  split-running: |-
    Checking corosync is not running on nodes...
    Error: node1: corosync is running
    Error: node2: corosync is running
    Error: node3: corosync is running
    Error: node4: corosync is running
    Error: Errors have occurred, therefore pcs is unable to continue
  split-wrong-half: |-
    Expected votes:   4
    Highest expected: 4
    Total votes:      2
    Quorum:           3 Activity blocked
    Flags:            AutoTieBreaker

    Membership information
    ----------------------
        Nodeid      Votes Name
             3          1 node3 (local)
             4          1 node4
  split-cold-start: |-
    Expected votes:   4
    Highest expected: 4
    Total votes:      3
    Quorum:           3 Activity blocked
    Flags:            WaitForAll
