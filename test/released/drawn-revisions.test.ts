// drawn-links.jsonl holds what 1.4.0 drew from links of every edition, and the hashes that its work records. Never write it again.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readAnswerKey } from '../../src/drills/answer-key';
import { linkedLab } from '../../src/drills/linked-lab';
import { withoutLabels } from '../../src/drills/released/without-labels';
import { labOfStudent } from '../../src/drills/student-lab';
import { readTaskKey } from '../../src/drills/tasks/key';
import { paperBegunIn, pastDrawOf } from '../../src/engine/revisions/drawn-labs';
import { sharesStart } from '../../src/engine/revisions/legacy';
import type { LabFiles } from '../../src/lab/format/files';
import { readLab } from '../../src/lab/format/read-lab';
import { hasSameGrading, labRevision, startPrint } from '../../src/lab/format/revision';

interface Draw {
  readonly code: string;
  /** The seed of a set's student. */
  readonly student?: number;
  readonly revision: string;
  readonly setup: string;
  /** Its causes, or its kinds and fault. */
  readonly drawn: readonly string[];
}

const DRAWS: Draw[] = readFileSync(new URL('drawn-links.jsonl', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line));

function drawnIn(files: LabFiles): string[] | undefined {
  const key = readTaskKey(files);
  if (!key) return readAnswerKey(files)?.causes.map(({ id }) => id);
  return [...key.tasks.map(({ kind }) => kind), ...(key.fault ? [key.fault.cause] : [])];
}

test.each(DRAWS)('$code ($student) draws what it drew, and knows the work that was done in it', async (draw) => {
  const linked = await linkedLab(draw.code);
  const files = await labOfStudent(linked, draw.student);
  const isTask = readTaskKey(files) !== null;

  expect(drawnIn(files)).toEqual(draw.drawn);
  expect(readLab(null, files)).toMatchObject({ id: isTask ? draw.code : `drill-${draw.code}`, enforcesLabels: true });
  expect((isTask ? [files] : [files, withoutLabels(files)]).map(startPrint)).toContain(draw.setup);

  const own = labRevision(files) === draw.revision ? { files } : await pastDrawOf(linked, draw, draw.student);
  expect(own && startPrint(own.files)).toBe(draw.setup);
  expect([hasSameGrading(own!.files, files), sharesStart(own!.files, files)]).toEqual([true, true]);
});

test('a sitting of a drill set keeps the start of the release in which it began', async () => {
  const { code, student = 0, setup } = DRAWS.find((draw) => draw.code.startsWith('set-7-') && draw.student)!;
  const set = await linkedLab(code);
  const earlier = await paperBegunIn('1.2.0', set, student);

  expect(startPrint(earlier)).toBe(setup);
  expect(await pastDrawOf(set, { revision: labRevision(earlier) }, student)).toMatchObject({ files: earlier });
  expect(readLab(null, await paperBegunIn('2.0.0', set, student)).enforcesLabels).toBe(true);
});

test('work on another start is not taken for a task of the first edition', async () => {
  const files = await linkedLab('task-capacity-1');
  const setup = startPrint(await linkedLab('task-capacity-2'));

  expect(await pastDrawOf(files, { revision: 'unknown', setup })).toBeUndefined();
});
