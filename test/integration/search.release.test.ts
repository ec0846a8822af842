import { expect, test } from 'vitest';
import { baselineOf } from '../../src/analysis/stress/baseline';
import { Explorer } from '../../src/search/explorer';
import { healthy } from './planted';

test('a node that resumes after the others have written to GFS2 does not corrupt it', async () => {
  const baseline = await baselineOf({ ...(await healthy('gfs2')), lab: undefined });
  const first = { kind: 'freeze', machine: baseline.topology.nodes[0]?.machine ?? '' } as const;
  const trial = await new Explorer(baseline).try({ first, second: { kind: 'repair', of: first } }, 2500);
  expect(trial).toMatchObject({ harms: [], isExcused: false, end: 'played' });
});
