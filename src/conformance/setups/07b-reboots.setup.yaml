# The recording machine was busy: the controller started one action at a time.
load: 10
