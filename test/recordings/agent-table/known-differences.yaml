- reason: "`nohup` runs its command as a child here, so the command outlives the process that the agent kills."
  cases:
    - heartbeat:anything:pid of another process/stop
    - heartbeat:apache:pid of another process/stop
    - heartbeat:nginx:pid of another process/stop

- reason: "`nginx -t` creates no empty pid file here."
  cases:
    - heartbeat:nginx:pid file removed/start
    - heartbeat:nginx:port taken/start
    - heartbeat:nginx:log directory missing/start
    - heartbeat:nginx:started by hand with another pid file/start
    - heartbeat:nginx:listens on an absent address/start

- reason: Adding an address to the loopback interface is not simulated.
  cases:
    - heartbeat:IPaddr2:address on the loopback interface/validate-all
    - heartbeat:IPaddr2:address on the loopback interface/probe
    - heartbeat:IPaddr2:address on the loopback interface/monitor
    - heartbeat:IPaddr2:address on the loopback interface/start
    - heartbeat:IPaddr2:address on the loopback interface/stop

- reason: "Not simulated, and the exit code differs: without `status10url`, a monitor of depth 10 looks only at the process."
  cases:
    - heartbeat:nginx:frozen, level 10/probe
    - heartbeat:nginx:frozen, level 10/monitor
    - heartbeat:nginx:no status page, level 10/probe
    - heartbeat:nginx:no status page, level 10/monitor

- reason: "Not simulated, and the exit code of the probe and the monitor differs: Debian 12's agent never finds its rules, so it adds them twice and removes none."
  cases:
    - heartbeat:portblock:running/start
    - heartbeat:portblock:running/stop
    - heartbeat:portblock:unblocking a blocked port/probe
    - heartbeat:portblock:unblocking a blocked port/monitor
    - heartbeat:portblock:unblocking a blocked port/start
    - heartbeat:portblock:unblocking a blocked port/stop

- reason: A route stays here when its source address is removed, until the agent is stopped.
  cases:
    - heartbeat:IPsrcaddr:address removed/validate-all
    - heartbeat:IPsrcaddr:address removed/probe
    - heartbeat:IPsrcaddr:address removed/monitor
    - heartbeat:IPsrcaddr:address removed/start

- reason: The route is equal, but over a new bridge without ports it is listed as `linkdown` here.
  cases:
    - heartbeat:Route:stopped/start
    - heartbeat:Route:running/validate-all
    - heartbeat:Route:running/probe
    - heartbeat:Route:running/monitor
    - heartbeat:Route:running/start
    - heartbeat:Route:route removed/start
    - heartbeat:Route:route through another gateway/validate-all
    - heartbeat:Route:route through another gateway/probe
    - heartbeat:Route:route through another gateway/monitor
    - heartbeat:Route:route through another gateway/start
    - heartbeat:Route:route through another gateway/stop

- reason: "Not simulated, and the exit code differs: the real agent refuses to stop while it is promoted."
  cases:
    - pacemaker:Stateful:promoted/stop
    - heartbeat:Stateful:promoted/stop

- reason: "Not simulated, and the exit code differs: without its log's directory, MariaDB starts here, as it did in another recording."
  cases:
    - heartbeat:mysql:log directory missing/start

- reason: Under its unit, lvmlockd is still there when the agent, which doesn't wait for it, has returned.
  cases:
    - heartbeat:lvmlockd:started by systemd/stop
