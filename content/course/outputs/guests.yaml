# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |-
    Resource: shop (class=ocf provider=heartbeat type=VirtualDomain)
      Attributes: shop-instance_attributes
        config=/etc/pacemaker/shop.xml
        migration_transport=ssh
      Meta Attributes: shop-meta_attributes
        allow-migrate=true
      Utilization: shop-utilization
        cpu=2
        host_memory=1024
        hv_memory=1024
      Operations:
        migrate_from: shop-migrate_from-interval-0s
          interval=0s
          timeout=60s
        migrate_to: shop-migrate_to-interval-0s
          interval=0s
          timeout=120s
        monitor: shop-monitor-interval-10s
          interval=10s
          timeout=30s
        start: shop-start-interval-0s
          interval=0s
          timeout=90s
        stop: shop-stop-interval-0s
          interval=0s
          timeout=90s
  - running (migrated)
questions:
  guests-rebooted: |-
    Node List:
      * Node node1: standby
      * Online: [ node2 ]

    Active Resources:
      * fence	(stonith:fence_virsh):	 Started node2
      * shop	(ocf:heartbeat:VirtualDomain):	 Started node2

    Failed Resource Actions:
      * shop migrate_to on node1 returned 'error' (shop: live migration to node2 failed: 1) at Mon May  8 00:04:30 2023 after 851ms
