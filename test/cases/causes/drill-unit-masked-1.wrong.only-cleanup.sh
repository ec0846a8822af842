# The web server is masked on the node that had to take over. A cleanup does not help.
prod1# pcs resource cleanup
