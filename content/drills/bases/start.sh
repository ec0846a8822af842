# The service prefers the first node, then the second.
a# pcs -f /tmp/cib.xml constraint location {{group}} prefers {{a}}=50 {{b}}=25
a# pcs cluster cib-push /tmp/cib.xml --config; rm /tmp/cib.xml
