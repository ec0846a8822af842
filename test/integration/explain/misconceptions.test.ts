import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { RELEASE_ONLY } from '../../../src/kernel/test-runs';
import { quorate, temporaryFile } from '../../cases/quorate';

async function explanationOf(lab: string, script: string): Promise<string> {
  const { rc, stdout } = await quorate('lab', 'explain', lab, temporaryFile('attempt.sh', script));
  expect(rc).toBe(1);

  return stdout.replace(/\s+/g, ' ');
}

const nearMiss = (lab: string, name: string) => readFileSync(`labs/${lab}/wrong/${name}.sh`, 'utf8');

test('only a student who confirmed a fencing is told that the cluster took their word', RELEASE_ONLY, async () => {
  const confirmed = nearMiss('lone-survivor', 'not-dead');
  const unfenced = confirmed.replace(
    'pcs stonith confirm node1 --force; crm_resource --wait',
    'pcs property set stonith-enabled=false; sleep 10\nnode2# pcs property set stonith-enabled=true',
  );

  expect(await explanationOf('lone-survivor', confirmed)).toContain('taking your word');
  expect(await explanationOf('lone-survivor', unfenced)).not.toContain('taking your word');
});

test("a student who saved the victim's orders is not told to save them", RELEASE_ONLY, async () => {
  const unsaved = nearMiss('drbd-split-brain', 'wrong-victim');
  const saved = `node1# cp /var/www/html/orders/100[23] /root/\n${unsaved}`;

  expect(await explanationOf('drbd-split-brain', unsaved)).toContain('must be saved beforehand');
  expect(await explanationOf('drbd-split-brain', saved)).not.toContain('must be saved beforehand');
});
