# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |-
    Node Utilization:
     node1: cpu=2
     node2: cpu=4
     node3: cpu=8
      * web	(ocf:pacemaker:Dummy):	 Started node2
questions:
  cluster-full: |2-
      * web	(ocf:pacemaker:Dummy):	 Stopped
    Resource Utilization:
     web: cpu=4
    Node Utilization:
     node1: cpu=2
     node2: cpu=2
     node3: cpu=2
     placement-strategy: balanced
