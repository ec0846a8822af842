kernels: true
nodes: [node1, node2, node3, node4]
recovery: 30
faults: [power-off node1, exam apart]
show: [curl -sm 5 192.168.90.254 192.168.90.210 | grep Hello]
wrong:
  finite-score:
    attempt: {replace: {score=-INFINITY: score=-1000}}
    faults: [exam apart]
    fails: apart
    says: a finite score is only a preference
    seen:
      1-exam-apart: ['node2: 192.168.90.210', 'node2: 192.168.90.254']
    unseen:
      1-exam-apart: [Hello Pacemaker]
    differs:
      reason: Debian's configuration names one PID file, so the second resource took the first one's server for its own. On the simulated CentOS each has its own file, and the second server finds the port taken.
      lines:
        - '1-exam-apart: real node1: web_srv (ocf:heartbeat:apache): Started node2.example.com'
        - '1-exam-apart: real node2: web_srv (ocf:heartbeat:apache): Started node2.example.com'
        - '1-exam-apart: real node3: web_srv (ocf:heartbeat:apache): Started node2.example.com'
        - '1-exam-apart: simulated node1: web_srv (ocf:heartbeat:apache): Stopped'
        - '1-exam-apart: simulated node2: web_srv (ocf:heartbeat:apache): Stopped'
        - '1-exam-apart: simulated node3: web_srv (ocf:heartbeat:apache): Stopped'
