# Lowered by hand: votequorum refuses fewer expected votes than are present.
node1# pcs quorum expected-votes 2
