# Recorded from the simulator; see docs/course.md.
text:
  - |-
    reboot of node2 successful: delegate=node3, client=stonith_admin.642, origin=node1, completed='2023-05-08 00:02:39Z'
    1 event found
questions: {}
