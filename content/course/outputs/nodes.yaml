# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |-
    Expected votes:   4
    Highest expected: 4
    Total votes:      4
    Quorum:           3
    Flags:            Quorate

    Membership information
    ----------------------
        Nodeid      Votes    Qdevice Name
             1          1         NR node1.example.com (local)
             2          1         NR node2.example.com
             3          1         NR node3.example.com
             4          1         NR node4.example.com
  - |-
    Expected votes:   3
    Quorum:           2
questions:
  nodes-not-started: |-
    Expected votes:   4
    Highest expected: 4
    Total votes:      3
    Quorum:           3
    Flags:            Quorate

    Membership information
    ----------------------
        Nodeid      Votes Name
             1          1 node1.example.com (local)
             2          1 node2.example.com
             3          1 node3.example.com
