# The planted fault is untouched.
prod1# pcs resource cleanup
wait# 20
