import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { readLab } from '../lab/format/read-lab';
import { labRevision } from '../lab/format/revision';
import type { GoalFile } from '../lab/format/schema';
import { studentEdition } from '../lab/format/student-edition';
import { studentSeed } from '../lab/format/variables';
import { readAnswerKey } from './answer-key';
import { BASE_IDS } from './bases';
import { chooseDrill, formsOf } from './choose';
import { isAcute, symptomOf } from './drill';
import { drillLab } from './drill-lab';
import { builtInCauses } from './library';
import { labOfCode } from './link';
import { repairOf } from './repair';
import { scriptOf } from './steps';
import { labOfStudent } from './student-lab';

const drills = builtInCauses().flatMap((cause) => formsOf(cause, 1));
const labs = new Map(drills.map((drill) => [drill, drillLab(drill, 'drill')]));

test('the printed repair of several causes is the whole solution, also in a student edition', async () => {
  const files = labOfCode('994387-xsemu2kj6rfcwnk9l1');
  const steps = await repairOf(readLab(null, studentEdition(files)), readAnswerKey(files)!, {});
  expect(scriptOf(steps)).toBe(files['solution.sh']);
  expect([...new Set(steps.map(({ purpose }) => purpose))]).toEqual([0, 'recover', 'wait', 1, 2]);
});

test.each(BASE_IDS)('on %s, what students read depends on the symptom and on nothing else', (base) => {
  const seen = new Map<string, unknown>();
  for (const drill of drills.filter((each) => each.base === base)) {
    const files = labs.get(drill) ?? {};
    const { title, machines, locked, goals, exam } = parse(files['lab.yaml'] ?? '');
    const texts = (goals as GoalFile[]).map(({ text, checks }) => [
      text,
      ...new Set(checks?.map(({ otherwise }) => otherwise?.en)),
    ]);
    const shown = [title, machines, locked, texts, exam, files['ko.md'], files['en.md']];
    expect(shown).toEqual(seen.get(symptomOf(drill)) ?? shown);
    expect(goals[0].guard === true).toBe(!isAcute(drill));
    expect(Object.values(files).join()).not.toContain('{{');
    seen.set(symptomOf(drill), shown);
  }
  expect(seen.size).toBeGreaterThan(1);
});

test('tickets vary', () => {
  const tickets = Array.from(
    { length: 50 },
    (_, seed) => drillLab(chooseDrill(builtInCauses(), { seed }))['en.md'] ?? '',
  );
  const reports = tickets.map((text) => /^> .*/m.exec(text)?.[0].replace(/[\d.:]{4,}/g, ''));
  expect(new Set(reports).size).toBeGreaterThan(25);
});

test('no first hint names a command, and the second names the one that shows the cause', () => {
  for (const [{ causes }, files] of labs) {
    const [{ nudge, diagnosis }] = parse(files['lab.yaml'] ?? '').hints;
    expect([causes[0].area, nudge.en, diagnosis.en]).toEqual([
      expect.any(String),
      expect.not.stringContaining('read the output'),
      expect.stringMatching(/\. On \S+, read the output of: (?!.*grep -c)/),
    ]);
  }
});

test.each([
  ['524255-4xqldaszk7zc', ['ping-attribute', 'fence-host-map']],
  ['994387-xsemu2kj6rfcwnk9l1', ['portal-group-disabled', 'fencing-disabled', 'no-monitor']],
  ['set-1-52-constraints-beginner', ['maintenance-mode']],
])('the released link %s keeps its causes', async (code, causes) => {
  const files = await labOfStudent(labOfCode(code), studentSeed('20260012'));
  expect(readAnswerKey(files)?.causes.map(({ id }) => id)).toEqual(causes);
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

test('a node that the incident left in standby is named as the reason', () => {
  const drill = drills.find((each) => each.hasIncident && each.causes[0]?.id === 'package-missing')!;
  const [service]: GoalFile[] = parse(labs.get(drill)!['lab.yaml']!).goals;
  const check = service?.checks?.find(({ holds }) => String(holds).includes('.standby'));

  expect(check?.otherwise).toMatchObject({
    en: expect.stringContaining('standby'),
    ko: expect.stringContaining('스탠바이'),
  });
});

test('every drill enforces labels', () => {
  const bases = new Map([...labs].map(([{ base }, files]) => [base, files]));
  expect(BASE_IDS.filter((base) => !readLab(null, bases.get(base)!).enforcesLabels)).toEqual([]);
});
