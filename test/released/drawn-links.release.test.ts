// A link holds only a code, from which every later release must draw the same drill or paper.
import { expect, test } from 'vitest';
import { labOfStudent } from '../../src/drills/student-lab';
import { seedOf } from '../../src/engine/labs/lab-switching';
import type { LabFiles } from '../../src/lab/format/files';
import { labAt } from '../../src/pages/class/lab-address';
import { Visit } from './visit';

async function drawnBy(link: string): Promise<LabFiles> {
  const lab = await labAt(link);
  return typeof lab === 'string' ? expect.unreachable() : lab;
}

test('the link to a plain drill of 1.3.0 gives the same ticket and the same cause', async () => {
  const files = await drawnBy('#drill=1-2idnrz&tools=course');
  expect(files['en.md']).toContain('It worked until 15:11.');
  expect(files['en.md']).toContain('There is one cause.');

  const visit = await Visit.open();
  expect(await visit.importedLabs.add({ files })).toMatchObject({ problems: [] });
  await visit.expectOutputs([
    { node: 'prod3', cmd: 'pcs status', matches: 'WITHOUT quorum[^]*OFFLINE: \\[ prod1\\S* prod2\\S* \\]' },
    { node: 'prod3', cmd: 'pcs cluster start --all --wait=120; sleep 30' },
    { node: 'prod3', cmd: 'pcs status', matches: 'with quorum[^]*booking-web.*Started' },
  ]);
});

test('the link to an exam of 1.3.0 gives a student the same paper', async () => {
  const paper = await labOfStudent(await drawnBy('#exam=set-3-5-30-0'), seedOf('Student C'));
  const requests = [
    'wait for it at least 5 minutes',
    '/var/log/cluster-events.log',
    'the library system only reads its data',
    "`consumer` can't work without `spooler`",
    'the next failover of the library system',
    '10.89.20.236',
  ];

  for (const request of requests) expect(paper['en.md']).toContain(request);
});
