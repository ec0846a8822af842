# The first constraint was too weak, and is rightly deleted. The second is reversed.
prod1# pcs constraint colocation add reindex with ledger-db score=-100 id=apart
prod1# pcs constraint delete apart
prod1# pcs constraint colocation add ledger-db with reindex score=-INFINITY id=apart2
