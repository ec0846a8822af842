# Step 5 shows that the provider had been initialized before the recording, and step 4 that it isn't running.
start:
  - {on: node5, run: pcs qdevice setup model net}
