/** What the plan marks, on exercises whose misreadings once had no mark. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { checkLab } from '../../src/lab/prover/check';
import { listFolder } from '../../tools/folders';
import { find, marksIn, opened } from '../integration/authoring/notebook';
import { tryAttempt } from './try-attempt';

const FOLDER = 'test/cases/corrections';
const SLOW = { timeout: 900_000 };
const read = (name: string) => readFileSync(`${FOLDER}/${name}`, 'utf8');

test('worker.md has a mark on each misreading, and on nothing else', async () => {
  expect(await marksIn(read('worker.md'))).toEqual([
    'machines: useradd -r -s /sbin/nologin invoice',
    'machines: /etc/systemd/system/invoice.service',
    'gap: Reload systemd afterwards.',
    'optional: pcs property set symmetric-cluster=false',
  ]);
});

test('clone-crm.md has a mark on each guess', async () => {
  expect(await marksIn(read('clone-crm.md'))).toEqual([
    'machines: apt update && apt install nginx',
    'machines: systemctl disable --now nginx',
    'machines: hostname > /var/www/html/index.html',
    'gap: Now do the same on the other node.',
    'run: crm resource move p_ip birch',
    'shown: crm status',
    'shown: crm resource clear p_ip',
    'shown: crm configure erase',
  ]);
});

test.each(['worker', 'clone-crm'])(
  'the corrected %s.md is proved, and passes only its right attempt',
  SLOW,
  async (name) => {
    const { importer } = await opened(read(`${name}.corrected.md`));
    const lab = await importer.build();
    expect(lab.problems).toEqual([]);

    const passed: string[] = [];
    for (const attempt of listFolder(FOLDER).filter((each) => each.startsWith(`${name}.`) && each.endsWith('.sh'))) {
      const { passes, misses } = await tryAttempt(lab.files, importer.worldBefore(0), read(attempt));
      if (passes) passed.push(attempt);
      if (attempt === 'worker.as-root.sh') expect.soft(JSON.stringify(misses)).toContain('lacks User=invoice');
      expect.soft(JSON.stringify(misses)).not.toMatch(/p_www prefers|output of pcs/);
    }
    expect.soft(passed).toEqual([`${name}.right.sh`]);

    expect(await checkLab(lab.files, { find })).toMatchObject({ holds: true });
  },
);
