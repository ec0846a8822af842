# Lasts until the next boot.
node1# hostname web1
