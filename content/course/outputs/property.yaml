# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |-
    Cluster Properties:
     cluster-infrastructure: corosync
     cluster-name: trio
     dc-version: 2.1.5-8.el9-a3f44794f94
     have-watchdog: false
     no-quorum-policy: freeze
questions:
  property-ignore: |-
    Cluster Properties:
     cluster-infrastructure: corosync
     cluster-name: trio
     have-watchdog: false
     no-quorum-policy: ignore
     stonith-enabled: false
  property-opt-in: |2-
      * app	(ocf:pacemaker:Dummy):	 Stopped
    Cluster Properties:
     cluster-infrastructure: corosync
     cluster-name: trio
     have-watchdog: false
     symmetric-cluster: false
