// Since 1.4.0, the quorum device's service brings a killed corosync back, and the lab's set-up turns that off.
import { test } from 'vitest';
import { SLOW } from './grading';
import { textOf } from './stored';
import { Visit } from './visit';

test('break-startup can be finished in work that began without that set-up', SLOW, async () => {
  const visit = await Visit.open(JSON.parse(textOf('test/released/1.3.0', 'break-startup.storage.json.br')));
  const { engine } = visit;

  await engine.fault({ kind: 'process', machine: 'node1', name: 'corosync', action: 'kill' });
  await visit.type('host', 'sleep 3');
  await engine.fault({ kind: 'power', machine: 'node2', action: 'reset' });
  await visit.type('host', 'sleep 90');
  await visit.expectVerdicts({ broken: 'met' });

  await engine.fault({ kind: 'power', machine: 'node1', action: 'reset' });
  await visit.type('host', 'sleep 60');
  await visit.type('node1', 'pcs property set startup-fencing=true');
  await visit.expectVerdicts({ broken: 'met', repaired: 'met' });
});
