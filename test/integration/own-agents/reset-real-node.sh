# Takes away what a case has left. The simulator begins each case in a new copy instead.
printf '#!/bin/sh\n[ "$1" = monitor ] && exit 7\nexit 0\n' > /usr/lib/ocf/resource.d/local/stock
cibadmin --delete-all --force --xpath '//primitive | //rsc_location'
sleep 2
crm_resource --cleanup
crm_resource --wait --timeout=60
crm_resource --refresh
crm_resource --wait --timeout=60
pkill -KILL -x stockd
rm -rf /run/stockd.pid /run/resource-agents/*
