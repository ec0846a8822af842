# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |-
    Expected votes:   5
    Highest expected: 5
    Total votes:      5
    Quorum:           3
    Flags:            Quorate Qdevice

    Membership information
    ----------------------
        Nodeid      Votes    Qdevice Name
             1          1    A,V,NMW node1 (local)
             2          1    A,V,NMW node2
             3          1    A,V,NMW node3
             4          1    A,V,NMW node4
             0          1            Qdevice
questions:
  qdevice-lost: |-
    Expected votes:   5
    Highest expected: 5
    Total votes:      4
    Quorum:           3
    Flags:            Quorate Qdevice

    Membership information
    ----------------------
        Nodeid      Votes    Qdevice Name
             1          1   A,NV,NMW node1 (local)
             2          1   A,NV,NMW node2
             3          1   A,NV,NMW node3
             4          1   A,NV,NMW node4
             0          0            Qdevice (votes 1)
  qdevice-other-half: |-
    Expected votes:   5
    Highest expected: 5
    Total votes:      2
    Quorum:           3 Activity blocked
    Flags:            Qdevice

    Membership information
    ----------------------
        Nodeid      Votes    Qdevice Name
             3          1   A,NV,NMW node3 (local)
             4          1   A,NV,NMW node4
             0          0            Qdevice (votes 1)
  qdevice-pair: |-
    Expected votes:   3
    Highest expected: 3
    Total votes:      2
    Quorum:           2
    Flags:            Quorate Qdevice
