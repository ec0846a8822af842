import { readFileSync } from 'node:fs';
import { labs } from 'virtual:labs';
import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { ENTRIES, EXERCISES_2025, labsOf, PARTS, questionsOf } from '../../../course/contents';
import { PRACTICE } from '../../../course/practice';
import type { Entry } from '../../../course/schema';
import { SHOP_LAB } from '../../../course/shop';
import { RELEASE } from '../../../kernel/release';
import type { Language } from '../../../text/translated';
import { UnitList } from '../catalogue/UnitList';
import { parseProgress } from '../course/progress';
import { type Attempt, parseAttempts } from '../drills/attempts';
import { chooseStep } from '../next/choose-step';
import type { LearnerRecord } from '../skills/record';
import type { TaskAttempt } from '../tasks/attempts';
import { seedIn } from './rounds';
import { unitsOf } from './units';

const SECOND_UNIT = ['first-cluster', 'cluster-lab'];
const FIRST_EDITION_LABS = ENTRIES.flatMap((entry) => labsOf(entry));
const DONE = { met: 1, of: 1, done: true, examPassed: true };

const drill = (cause: string, outcome: Attempt['outcome'], isHinted = false): Attempt => ({
  lab: `drill-${cause}@1`,
  difficulty: 'beginner',
  causes: [{ id: cause, topic: 'membership' }],
  outcome,
  isHinted,
  release: RELEASE,
});

function learner(done: readonly string[], attempts: readonly Attempt[] = [], stored: object = {}): LearnerRecord {
  const marks = Object.fromEntries(done.map((id) => [id, DONE]));
  return { progress: parseProgress(JSON.stringify(stored)), marks, attempts, predictions: [] };
}

/** The stored progress of whoever has passed these chapters. */
function having(chapters: readonly Entry[]) {
  const card = { passed: true, turn: 1, streak: 1, due: 0 };
  return { cards: Object.fromEntries(chapters.flatMap(questionsOf).map((id) => [id, card])) };
}

function afterTwoUnits(attempts: readonly Attempt[] = [], survived = ['web-crash', 'web-hang']): LearnerRecord {
  const record = learner(SECOND_UNIT, attempts, {
    ...having(PARTS.slice(0, 2).flatMap(({ chapters }) => chapters)),
    skipped: ['challenge:first-cluster'],
    recent: attempts.map(({ lab }) => `lab:${lab}`),
  });

  return { ...record, marks: { ...record.marks, [SHOP_LAB]: { ...DONE, done: false, survived } } };
}

const textOf = (html: string) => html.replace(/<[^>]+>/g, ' ').replace(/\s+/g, ' ');

/** The course page's units as text, and what is marked in them. */
function page(record: LearnerRecord, language: Language = 'en', isUnfolded = false) {
  const units = unitsOf(record, labs);
  const next = chooseStep(record, { labs, now: -1 })?.target.key;
  const html = renderToStaticMarkup(<UnitList {...{ units, record, next, isUnfolded, language }} open={() => {}} />);
  const all = html.match(/<details.*?<\/details>/g) ?? [];
  return {
    units: all.map(textOf),
    open: all.filter((unit) => /^<details[^>]* open/.test(unit)).map(textOf),
    current: textOf(/aria-current="step"[^>]*>(.*?)<\/(a|button)>/.exec(html)?.[1] ?? ''),
  };
}

describe('the course page', () => {
  test('unfolds only the unit that the learner is in, and counts what is left of each', () => {
    const { units, open, current } = page(learner(['first-cluster']));
    expect(units).toHaveLength(PARTS.length);
    expect(open).toEqual([expect.stringMatching(/^ 1 .* 1\/15 .*min left/)]);
    expect(current).toContain(ENTRIES[0]?.title.en);
    expect(page(learner([]), 'en', true).open).toHaveLength(PARTS.length);
  });

  test.each(['en', 'ko'] as const)('ends every unit in a drill (%s)', (language) => {
    const ending = language === 'en' ? /broken cluster 10 min drill $/ : /클러스터 고치기 드릴 10분 $/;
    for (const unit of page(learner([]), language).units) expect(unit).toMatch(ending);
  });

  test('leads to the shop and its last drill once the chapters and labs of a unit are done', () => {
    expect(page(afterTwoUnits([], ['web-crash'])).current).toContain('Keep the shop open: ');
    expect(page(learner(SECOND_UNIT)).current).not.toContain('min drill');
    expect(page(afterTwoUnits()).current).toContain('min drill');
    expect(page(afterTwoUnits([drill('not-enabled', 'open')])).current).toContain('min drill');
  });

  test.each([
    [drill('not-enabled', 'solved'), '6/6', 'cluster ✓ Completed'],
    [drill('not-enabled', 'solved', true), '5/9', 'Done with help'],
    [drill('not-enabled', 'gave-up'), '5/9', 'Not solved'],
  ])(
    'counts a drill only if it was solved without hints, and moves on after a second chance: %#',
    (attempt, count, status) => {
      const { units, open } = page(afterTwoUnits([attempt, { ...attempt }]));
      expect(units[1]).toContain(count);
      expect(units[1]).toContain(status);
      expect(open).toEqual([expect.stringContaining('Quorum and fencing')]);
    },
  );

  test.each([
    [0, 'disabled-dependency'],
    [2, 'majority-stopped'],
    [3, 'forgotten-ban'],
  ])('unit %i stays complete for whoever ended it with %s in release 1.1', (at, cause) => {
    const unitAfter = (attempt: Attempt) =>
      page(learner(FIRST_EDITION_LABS, parseAttempts(JSON.stringify([attempt])), having(ENTRIES))).units[at];
    const solved = { ...drill(cause, 'solved'), release: undefined };

    expect(unitAfter(solved)).toMatch(/^ ✓ .*Optional.*broken cluster ✓ Completed/);
    expect(unitAfter({ ...solved, release: '1.2.0' })).toMatch(/^ \d .*broken cluster 10 min drill $/);
  });

  test('does not complete a unit whose task was failed', () => {
    const lab = `task-home-node-${seedIn('ownUnit', 1)}@1`;
    const failed: TaskAttempt = { lab, kind: 'home-node', skill: '', isHinted: false, outcome: 'failed' };
    const record = learner(FIRST_EDITION_LABS, [drill('fail-count', 'solved')], having(ENTRIES));

    expect(page({ ...record, tasks: [failed] }).units[3]).toMatch(/^ 4 .*Closing task: .* Not solved/);
    expect(page({ ...record, tasks: [{ ...failed, outcome: 'solved' }] }).units[3]).toMatch(/^ ✓ /);
  });

  test('does not count a drill on another subject', () => {
    expect(page(afterTwoUnits([drill('forgotten-ban', 'solved')])).current).toContain('min drill');
  });
});

describe('the editions', () => {
  const labsIn = (edition?: number) =>
    unitsOf(learner(['acl', 'apache'], [], { edition }), labs)
      .flatMap(({ items }) => items)
      .flatMap((item) => (item.kind === 'lab' ? item : []));
  const idsIn = (edition?: number) => labsIn(edition).map(({ lab }) => lab.id);

  test('list every lab between them, and the 18 exercises of 2025', () => {
    expect(new Set([...idsIn(2023), ...idsIn(2025), SHOP_LAB]).size).toBe(labs.length);
    expect(EXERCISES_2025.filter(({ lab }) => idsIn(2025).includes(lab))).toHaveLength(18);
  });

  test('add nothing for a learner without a valid choice', () => {
    expect(idsIn()).not.toContain('tomcat');
    expect(idsIn(1999)).toEqual(idsIn(2023));
  });

  test('share the result of an unchanged exercise only', () => {
    const doneIn = (edition: number) => labsIn(edition).flatMap(({ lab, isDone }) => (isDone ? lab.id : []));
    expect(doneIn(2023)).toEqual(['acl', 'apache']);
    expect(doneIn(2025)).toEqual(['acl']);
  });
});

test('a step’s exercise completes its separate lab, and its slides don’t', () => {
  const doneAfter = (part: string) =>
    unitsOf(learner([part]), labs)
      .flatMap(({ items }) => items)
      .flatMap(({ key, isDone }) => (isDone ? key : []));

  expect(doneAfter('whole-course--nfs')).toEqual(['lab:nfs-vdo']);
  expect(doneAfter('whole-course--nfs--slides')).toEqual([]);
  expect(doneAfter('whole-course-2025--acl')).toEqual(['lab:acl']);
});

test('no two endings share a task, and one that returns to the shop repeats none from the path', () => {
  const units = unitsOf(learner([]), labs);
  const keys = units
    .flatMap(({ items }) => items)
    .flatMap((item) => (item.kind === 'task' && item.unit ? item.key : []));
  const onPath = PRACTICE.filter(({ isOnPath }) => isOnPath).map(({ id }) => id);
  const besideShop = PARTS.flatMap(({ tasks, disasters }) => (disasters.length > 0 ? tasks : []));

  expect(new Set(keys).size).toBe(PARTS.flatMap(({ tasks }) => tasks).length);
  expect(besideShop.filter((id) => onPath.includes(id))).toEqual([]);
});

test('the units have each of the shop’s disasters once, in its order, and not before its chapter', () => {
  const { promises } = parse(readFileSync(`labs/${SHOP_LAB}/lab.yaml`, 'utf8')) as {
    promises: { id: string; chapter: string }[];
  };
  const unitOfChapter = (id: string) => PARTS.findIndex(({ chapters }) => chapters.some((entry) => entry.id === id));
  const unitOfDisaster = (id: string) => PARTS.findIndex(({ disasters }) => disasters.includes(id));

  expect(PARTS.flatMap(({ disasters }) => disasters)).toEqual(promises.map(({ id }) => id));
  expect(promises.filter(({ chapter }) => unitOfChapter(chapter) < 0)).toEqual([]);
  expect(promises.filter(({ id, chapter }) => unitOfDisaster(id) < unitOfChapter(chapter))).toEqual([]);
});

test('every unit has a chapter and a lab', () => {
  for (const { items } of unitsOf(learner([]), labs))
    expect(items.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['chapter', 'lab']));
});
