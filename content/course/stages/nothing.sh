# Where the course begins.
# world: empty
