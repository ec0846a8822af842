import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { labPrint } from '../format/files';
import { readLab } from '../format/read-lab';
import { labRevision } from '../format/revision';
import { studentEdition } from '../format/student-edition';
import { studentSeed } from '../format/variables';
import { BASE_IDS } from './bases';
import { formsOf } from './choose';
import { isAcute, symptomOf } from './drill';
import { drillLab } from './drill-lab';
import { builtInCauses } from './library';
import { labOfCode } from './link';
import { labOfStudent } from './student-lab';

const drills = builtInCauses().flatMap((cause) => formsOf(cause, 1));
const labs = new Map(drills.map((drill) => [drill, drillLab(drill, 'drill')]));

test.each(BASE_IDS)('on %s, what students read depends on the symptom and on nothing else', (base) => {
  const seen = new Map<string, unknown>();
  for (const drill of drills.filter((each) => each.base === base)) {
    const files = labs.get(drill) ?? {};
    const { title, machines, locked, goals, exam } = parse(files['lab.yaml'] ?? '');
    const shown = [title, machines, locked, goals, exam, files['ko.md'], files['en.md']];
    expect(shown).toEqual(seen.get(symptomOf(drill)) ?? shown);
    expect(goals[0].guard === true).toBe(!isAcute(drill));
    expect(Object.values(files).join()).not.toContain('{{');
    seen.set(symptomOf(drill), shown);
  }
  expect(seen.size).toBeGreaterThan(1);
});

// Links and results name drills by their code, so a released drill must keep its start, goals and exam. To correct a cause, add
// it under a new name with the next edition.
test('released drills keep their revisions', async () => {
  const lines = builtInCauses(1).map(({ id }) => {
    const own = drills.filter(({ causes }) => causes[0].id === id);
    return `${id} ${labPrint({ revisions: own.map((drill) => labRevision(labs.get(drill) ?? {})).join() })}\n`;
  });
  const sets = ['set-1-1-any-any', 'set-1-4711-fencing-advanced', 'set-1-99-lvm-intermediate'];
  for (const code of sets)
    for (const name of ['김민준', 'Ada', '20231234'])
      lines.push(`${code} ${name} ${labRevision(await labOfStudent(labOfCode(code), studentSeed(name)))}\n`);
  await expect(lines.join('')).toMatchFileSnapshot('../../../content/drills/revisions.txt');
});

test('a set gives each student another drill, the same in its student edition', async () => {
  const set = labOfCode('set-1-5-fencing-beginner');
  const own = await labOfStudent(set, studentSeed('Ada'));
  const handedOut = await labOfStudent(studentEdition(set), studentSeed(' ada'));
  expect(labRevision(handedOut)).toBe(labRevision(own));
  expect(handedOut['solution.sh']).toBeUndefined();
  expect(readLab(null, own).id).toBe(readLab(null, set).id);
  expect(labRevision(await labOfStudent(set, studentSeed('Bob')))).not.toBe(labRevision(own));
});

test.each(['set-99-5-any-any', 'set-1-5-fencing', 'set-1-x-any-any', '5-zzzzzz'])('the link %s is refused', (code) => {
  expect(() => labOfCode(code)).toThrow(`there is no drill ${code}`);
});
