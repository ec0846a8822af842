- says: Have both nodes keep checking
  replace:
    ' clone': ''
  fails: measure

- says: web must move within 90 seconds
  replace:
    dampen=15s: dampen=100s
  fails: cable

- says: must have no date condition
  from: wrong/expiring-rule.sh
  fails: follow

- says: web must keep running then
  from: wrong/ban.sh
  append: wait# 60
  fails: gateway
