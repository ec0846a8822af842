# Resources wait half an hour for a node that was shut down.
node1# pcs property set shutdown-lock=true shutdown-lock-limit=30min
