# A bug of the recorder's power controller, described in the recording's README.
rebootStaysOff: true
