# Lowered by hand: it holds until the next change of the membership.
node1# pcs quorum expected-votes 2
