import { expect, test } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { machinesOf } from '../machines';

test('OnUnitActiveSec= counts from the latest start by hand, while the service still runs', async () => {
  const { run } = machinesOf(await startWorld('bare', 1));
  const stateAfter = async (command: string) =>
    (await run('node1', `${command}; systemctl show --value -p SubState job.timer`)).trim();
  await run(
    'node1',
    `cd /etc/systemd/system
    printf '[Timer]\\nOnUnitActiveSec=60\\nAccuracySec=1ms\\n' > job.timer
    printf '[Service]\\nExecStart=/bin/sleep 1000\\n' > job.service
    systemctl daemon-reload`,
  );
  expect(await stateAfter('systemctl start job.timer')).toBe('elapsed');
  expect(await stateAfter('systemctl start job')).toBe('waiting');
  expect(await stateAfter('sleep 40; systemctl restart job; sleep 40')).toBe('waiting');
  expect(await stateAfter('sleep 30')).toBe('running');
});
