# The recording machine was busy: the journals report "High CPU load detected".
load: 10
