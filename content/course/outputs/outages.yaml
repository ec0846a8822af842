# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |-
    Expected votes:   2
    Highest expected: 2
    Total votes:      1
    Quorum:           1 Activity blocked
    Flags:            2Node WaitForAll
questions:
  outages-refused: |2-
      * Online: [ node1 node2 ]
      * OFFLINE: [ node3 ]
    Error: Stopping the node will cause a loss of the quorum, use --force to override
