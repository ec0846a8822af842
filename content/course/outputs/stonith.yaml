# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |-
    reboot of node2 successful: delegate=node3, client=stonith_admin.643, origin=node1, completed='2023-05-08 00:02:39Z'
    1 event found
questions:
  stonith-uncovered: |2-
      * Node node1: UNCLEAN (offline)
      * kvm	(stonith:fence_virsh):	 Started node3
    Resource: kvm (class=stonith type=fence_virsh)
        ip=192.168.122.1
        password=centos
        pcmk_host_list=node2,node3
        username=root
          interval=60s
  stonith-winner: |-
    Resource: kill-node1 (class=stonith type=fence_virsh)
        pcmk_host_list=node1
    Resource: kill-node2 (class=stonith type=fence_virsh)
        pcmk_delay_base=10s
        pcmk_host_list=node2
