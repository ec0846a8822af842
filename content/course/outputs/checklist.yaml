# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |2-
     maintenance-mode: false
     no-quorum-policy: stop
     stonith-enabled: true
      corosync: active/disabled
questions:
  checklist-hidden: |-
    Node List:
      * Node node1: maintenance
      * Online: [ node2 node3 ]

    Full List of Resources:
      * kvm	(stonith:fence_virsh):	 Started node3
      * web	(ocf:pacemaker:Dummy):	 Started node1 (unmanaged)
