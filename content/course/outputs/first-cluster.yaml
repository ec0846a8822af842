# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |-
    Cluster name: ha_cluster_lab

    WARNINGS:
    No stonith devices and stonith-enabled is not false

    Status of pacemakerd: 'Pacemaker is running' (last updated 2023-05-08 00:05:58Z)
    Cluster Summary:
      * Stack: corosync
      * Current DC: node3.example.com (version 2.1.5-8.el9-a3f44794f94) - partition with quorum
      * Last updated: Mon May  8 00:05:58 2023
      * Last change:  Mon May  8 00:05:55 2023 by hacluster via crmd on node3.example.com
      * 3 nodes configured
      * 0 resource instances configured

    Node List:
      * Online: [ node1.example.com node2.example.com node3.example.com ]

    Full List of Resources:
      * No resources

    Daemon Status:
      corosync: active/enabled
      pacemaker: active/enabled
      pcsd: active/enabled
questions:
  first-cluster-no-fencing: |-
    No stonith devices and stonith-enabled is not false
      * Current DC: node3.example.com (version 2.1.5-8.el9-a3f44794f94) - partition with quorum
      * Online: [ node1.example.com node2.example.com node3.example.com ]
      * address	(ocf:heartbeat:IPaddr2):	 Stopped
  first-cluster-names: |-
    Error: Hosts 'node1', 'node2' are not known to pcs, try to authenticate the hosts using 'pcs host auth node1 node2' command
    Error: None of hosts is known to pcs.
