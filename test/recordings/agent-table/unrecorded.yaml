pacemaker:remote: It has no program to run. The controller makes the connection itself.
