Its service exists only in the simulator. Its agents were compared [on a real node](../../test/integration/own-agents).
