nodes: [node1, node2]
faults: [exam hang, exam neighbour, power-off node1]
references: {runs(ocf:local:stock): node1}
show:
  - curl -fsm 3 http://192.168.90.200:8080/health | sed 's/^/service /'
  - curl -fsm 3 http://127.0.0.1:9090/health | sed 's/^/neighbour /'
standIns:
  - name: stockd
    note: stockd exists only in the simulator, so the nodes run [its twin](../../test/integration/own-agents/stockd.c). Their `/bin/sh` is bash, as on CentOS.
    setup: |
      ln -sf bash /bin/sh
      install -D /dev/stdin /etc/stockd/stock.csv <<< $'apples,12\npears,7'
      printf '[Service]\nType=forking\nPIDFile=/run/stockd.pid\nExecStart=/usr/sbin/stockd\n' > /etc/systemd/system/stockd.service
      systemctl daemon-reload
wrong:
  every-instance:
    faults: [exam neighbour]
    fails: neighbour
    says: a node may run another instance, which the agent then takes for its own, and stops
    seen:
      1-exam-neighbour: ['node2: neighbour OK']
    unseen:
      1-exam-neighbour: ['node1: neighbour OK']
