# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |2-
     Name              Creation Time               State
    --------------------------------------------------------
     node1-pcs-setup   2023-05-08 00:02:01 +0000   running
questions: {}
