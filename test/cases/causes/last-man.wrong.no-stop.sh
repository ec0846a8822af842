node1# pcs quorum update last_man_standing=1 auto_tie_breaker=1 wait_for_all=1
node1# pcs quorum expected-votes 1
