import { expect, test } from 'vitest';
import { runStep } from '../../src/authoring/run-step';
import { stepsOf } from '../../src/authoring/script-text';
import { readLab } from '../../src/lab/format/read-lab';
import { studentEdition } from '../../src/lab/format/student-edition';
import { missesOf } from '../../src/lab/prover/misses';
import { labWorld } from '../../src/lab/worlds/lab-world';
import { textOf } from './stored';

const [{ files }] = JSON.parse(textOf('test/released/1.3.0', 'recorded-draft.storage.json.br')).drafts;

test("a lab that 1.3.0 recorded from a state is still solved, and no longer has its author's history", async () => {
  const lab = readLab(null, studentEdition(files));
  const start = await labWorld(lab, 1, async () => lab);
  const missed = (script: string) => missesOf(lab, start, { file: 'solution.sh', steps: stepsOf(script) });
  const { stdout } = await runStep(start, { machine: 'node1', user: 'root', command: 'cat /etc/motd .bash_history' });

  expect(stdout).toBe('broken\n');
  expect(await missed('')).toHaveLength(2);
  expect(await missed(files['solution.sh'])).toEqual([]);
}, 60_000);
