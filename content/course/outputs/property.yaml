# Recorded from the simulator; see docs/course.md.
text:
  - |-
    Cluster Properties:
     cluster-infrastructure: corosync
     cluster-name: trio
     dc-version: 2.1.5-a3f44794f94
     have-watchdog: false
     no-quorum-policy: freeze
questions: {}
