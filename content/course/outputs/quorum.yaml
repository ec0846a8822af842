# Recorded from the simulator; see docs/course.md.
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
      * Current DC: node2 (version 2.1.5-a3f44794f94) - partition WITHOUT quorum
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
