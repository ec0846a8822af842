- says: the expected votes decrease
  replace:
    ' last_man_standing=1': ''
  fails: follow

- says: node1 must be able to continue alone
  replace:
    ' auto_tie_breaker=1': ''
  fails: last

- says: have web running again
  append: node1# pcs resource disable web --wait
  fails: running

- says: a partition without quorum stops its resources
  append: node1# pcs property set no-quorum-policy=freeze
  fails: safe

- says: must not gain quorum by themselves
  replace:
    ' wait_for_all=1': ''
  fails: weaknesses
