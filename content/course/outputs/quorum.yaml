# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |-
    Quorate:          Yes

    Votequorum information
    ----------------------
    Expected votes:   4
    Highest expected: 4
    Total votes:      3
    Quorum:           3
    Flags:            Quorate
  - |2-
      * Current DC: node2 (version 2.1.5-8.el9-a3f44794f94) - partition WITHOUT quorum
    Expected votes:   4
    Total votes:      2
    Quorum:           3 Activity blocked
questions:
  quorum-blocked: |-
    Expected votes:   4
    Highest expected: 4
    Total votes:      2
    Quorum:           3 Activity blocked
    Flags:
  quorum-alone: |-
    Expected votes:   2
    Highest expected: 2
    Total votes:      1
    Quorum:           1 Activity blocked
    Flags:            2Node WaitForAll
  quorum-margin: |-
    Expected votes:   4
    Highest expected: 4
    Total votes:      3
    Quorum:           3
    Flags:            Quorate
