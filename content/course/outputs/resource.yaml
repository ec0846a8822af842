# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |-
    Resource: vip (class=ocf provider=heartbeat type=IPaddr2)
      Attributes: vip-instance_attributes
        cidr_netmask=24
        ip=192.168.90.200
      Operations:
        monitor: vip-monitor-interval-5s
          interval=5s
        start: vip-start-interval-0s
          interval=0s
          timeout=20s
        stop: vip-stop-interval-0s
          interval=0s
          timeout=20s
  - |2-
      * Resource Group: shop:
        * vip	(ocf:heartbeat:IPaddr2):	 Started node1
        * web	(ocf:pacemaker:Dummy):	 Started node1
questions:
  resource-chain: |2-
      * Resource Group: shop:
        * disk	(ocf:pacemaker:Dummy):	 Started node1
        * db	(ocf:pacemaker:Dummy):	 Stopped (disabled)
        * web	(ocf:pacemaker:Dummy):	 Stopped
