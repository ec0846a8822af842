# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |-
    Quorum information
    ------------------
    Date:             Mon May  8 00:02:37 2023
    Quorum provider:  corosync_votequorum
    Nodes:            2
    Node ID:          1
    Ring ID:          1.9
    Quorate:          Yes

    Votequorum information
    ----------------------
    Expected votes:   2
    Highest expected: 2
    Total votes:      2
    Quorum:           1
    Flags:            2Node Quorate WaitForAll

    Membership information
    ----------------------
        Nodeid      Votes Name
             1          1 node1 (local)
             2          1 node2
questions:
  fence-loop-waiting: |-
    Quorum information
    ------------------
    Date:             Mon May  8 00:03:23 2023
    Quorum provider:  corosync_votequorum
    Nodes:            1
    Node ID:          2
    Ring ID:          2.12
    Quorate:          No

    Votequorum information
    ----------------------
    Expected votes:   2
    Highest expected: 2
    Total votes:      1
    Quorum:           1 Activity blocked
    Flags:            2Node WaitForAll

    Membership information
    ----------------------
        Nodeid      Votes Name
             2          1 node2 (local)
