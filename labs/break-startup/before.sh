# A node that starts alone takes the other for dead.
node1# pcs property set startup-fencing=false
