# Four prepared nodes and an arbitrator, without a cluster.
# world: sites
