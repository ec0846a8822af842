# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |-
    checkpoint 5: date 2023-05-08 00:02:03
    checkpoint 6: date 2023-05-08 00:02:14
    checkpoint 7: date 2023-05-08 00:02:14
  - |-
    Transition Summary:
      * Move       web     ( node1 -> node3 )
questions: {}
