# Recorded from the simulator; see docs/contributors/chapters.md.
text:
  - |2-
        monitor: web-monitor-interval-10s
          interval=10s
          timeout=20s
    --
        stop: web-stop-interval-0s
          interval=0s
          timeout=20s
questions:
  nines-worst-case: |2-
        monitor: web-monitor-interval-60s
          interval=60s
          timeout=30s
  nines-unmonitored: |2-
      * web	(ocf:pacemaker:Dummy):	 Started node1
        monitor: web-monitor-interval-1h
          interval=1h
