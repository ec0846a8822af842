# Recorded from the simulator; see docs/course.md.
text:
  - |2-
        monitor: web-monitor-interval-10s
          interval=10s
          timeout=20s
    --
        stop: web-stop-interval-0s
          interval=0s
          timeout=20s
questions: {}
