/** What the notebook marks, on exercises whose misreadings and unchecked lines once had no mark. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { planOf } from '../../src/authoring/explicit/plan';
import { planMarks } from '../../src/authoring/explicit/plan-marks';
import { readExplicit } from '../../src/authoring/explicit/read';
import { Importer } from '../../src/authoring/import/importer';
import { tryAttempt } from '../../src/authoring/proposals/try-attempt';
import { labCatalogue } from '../../src/cli/labs';
import { RELEASE_ONLY } from '../../src/kernel/test-runs';
import { checkLab } from '../../src/lab/prover/check';
import { listFolder } from '../../tools/folders';

const FOLDER = 'test/cases/corrections';
const SLOW = { ...RELEASE_ONLY, timeout: 900_000 };
const course = labCatalogue();
const find = (id: string) => course.lab(id);
const read = (name: string) => readFileSync(`${FOLDER}/${name}`, 'utf8');

async function opened(text: string) {
  const importer = new Importer({ id: 'a', find, triesLines: true });
  const { markdown, results } = await importer.play({ file: 'a.md', text });
  return { importer, results, exercise: readExplicit(markdown) };
}

async function marksIn(text: string): Promise<string[]> {
  const { exercise, results } = await opened(text);
  const { steps, gaps } = planMarks(exercise, results);

  return planOf(exercise.cells).flatMap((item) => [
    ...(gaps.includes(item.line) ? [`gap: ${item.text}`] : []),
    ...item.steps.flatMap(({ index, text, reading }) => {
      const marks = [...(steps[index] ?? []), ...(results[index]?.undoes === undefined ? [] : ['undoes'])];
      return marks.map((mark) => `${mark}: ${reading.file ?? text}`);
    }),
  ]);
}

async function built(text: string) {
  const { importer, exercise } = await opened(text);
  const { files, problems, uncheckedLines } = await importer.build();
  expect(problems).toEqual([]);

  const unchecked = exercise.steps.flatMap(({ index, text, input }) =>
    [...text.split('\n'), ...input].filter((_, at) => uncheckedLines[index]?.includes(at)),
  );
  return { files, unchecked, tried: (script: string) => tryAttempt(files, importer.worldBefore(0), script) };
}

test('worker.md has a mark on each misreading, and on nothing else', SLOW, async () => {
  expect(await marksIn(read('worker.md'))).toEqual([
    'machines: useradd -r -s /sbin/nologin invoice',
    'machines: /etc/systemd/system/invoice.service',
    'gap: Reload systemd afterwards.',
    'optional: pcs property set symmetric-cluster=false',
  ]);
});

test('clone-crm.md has marks only on the commands in its sentences that change something', SLOW, async () => {
  expect(await marksIn(read('clone-crm.md'))).toEqual([
    'run: crm resource move p_ip birch',
    'shown: crm resource clear p_ip',
    'shown: crm configure erase',
  ]);
});

test('a service that is stopped is marked at the end, but not on the way', async () => {
  const commands = ['dnf -y install httpd', 'systemctl start httpd', 'systemctl stop httpd'];
  const transcript = (lines: string[]) => lines.map((line) => `    [root@oak ~]# ${line}\n`).join('');

  expect(await marksIn(transcript(commands))).toEqual(['undoes: systemctl stop httpd']);
  expect(await marksIn(transcript([...commands, 'useradd kim']))).toEqual([]);
});

test.each([
  ['worker', ['Description=Invoice worker']],
  ['clone-crm', []],
])('the corrected %s.md is proved, and passes only its right attempt', SLOW, async (name, lines) => {
  const { files, unchecked, tried } = await built(read(`${name}.corrected.md`));
  expect(unchecked).toEqual(lines);
  expect((await checkLab(files, { find })).holds).toBe(true);

  const passed: string[] = [];
  for (const attempt of listFolder(FOLDER).filter((each) => each.startsWith(`${name}.`) && each.endsWith('.sh'))) {
    const { passes, misses } = await tried(read(attempt));
    if (passes) passed.push(attempt);
    expect(JSON.stringify(misses)).not.toMatch(/p_www prefers|output of pcs/);
  }
  expect(passed).toEqual([`${name}.right.sh`]);
});

test('the lines of a file that no goal needs are found, also in a here-document', async () => {
  const unit = ['[Service]', 'User=kim', 'Nice=5', 'ExecStart=/usr/bin/sleep infinity'];
  const commands = ['useradd kim', 'cat > /etc/systemd/system/job.service <<EOF', ...unit, 'EOF'];
  const { unchecked } = await built(['```sh oak', ...commands, 'systemctl start job', '```'].join('\n'));

  expect(unchecked).toEqual(['Nice=5']);
});
