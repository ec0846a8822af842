# Recorded from the simulator; see docs/course.md.
text:
  - |-
    Cluster name: ha_cluster_lab

    WARNINGS:
    No stonith devices and stonith-enabled is not false

    Status of pacemakerd: 'Pacemaker is running' (last updated 2023-05-08 00:05:56Z)
    Cluster Summary:
      * Stack: corosync
      * Current DC: node3.example.com (version 2.1.5-a3f44794f94) - partition with quorum
      * Last updated: Mon May  8 00:05:56 2023
      * Last change:  Mon May  8 00:05:53 2023 by hacluster via crmd on node3.example.com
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
questions: {}
