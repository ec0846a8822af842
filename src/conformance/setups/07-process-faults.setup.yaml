# The recording machine was busy: the controller started one action at a time.
load: 10
# A bug of the recorder's power controller, described in the recording's README.
rebootStaysOff: true
