import { labs } from 'virtual:labs';
import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, test } from 'vitest';
import { ENTRIES, EXERCISES_2025, labsOf, ORDERS, PARTS, questionsOf } from '../../../course/contents';
import type { Entry } from '../../../course/schema';
import type { Language } from '../../../text/translated';
import { parseProgress } from '../course/progress';
import type { Attempt } from '../drills/attempts';
import { nextStep } from '../skills/next-step';
import type { LearnerRecord } from '../skills/record';
import { Achievements } from './Achievements';
import { currentItem } from './position';
import { UnitList } from './UnitList';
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

const afterTwoUnits = (attempts: readonly Attempt[] = []) =>
  learner(SECOND_UNIT, attempts, having(PARTS.slice(0, 2).flatMap(({ chapters }) => chapters)));

const textOf = (html: string) => html.replace(/<[^>]+>/g, ' ').replace(/\s+/g, ' ');

/** The course page's units as text, and what is marked in them. */
function page(record: LearnerRecord, language: Language = 'en', isUnfolded = false) {
  const units = unitsOf(record, labs);
  const current = currentItem(units, nextStep(record, labs));
  const html = renderToStaticMarkup(
    <UnitList {...{ units, current, isUnfolded, language }} marks={record.marks} openTicket={() => {}} />,
  );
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
    expect(open).toEqual([expect.stringMatching(/^ 1 .* You are here 0\/6 .*min left/)]);
    expect(current).toContain(ENTRIES[0]?.title.en);
    expect(page(learner([]), 'en', true).open).toHaveLength(PARTS.length);
  });

  test.each(['en', 'ko'] as const)('ends every unit in a ticket (%s)', (language) => {
    const ending = language === 'en' ? /without hints 10 min $/ : /힌트 없이 고치기 10분 $/;
    for (const unit of page(learner([]), language).units) expect(unit).toMatch(ending);
  });

  test('leads to the ticket once the chapters and labs of a unit are done', () => {
    expect(page(learner(SECOND_UNIT)).current).not.toContain('Ticket');
    expect(page(afterTwoUnits()).current).toContain('Ticket');
    expect(page(afterTwoUnits([drill('not-enabled', 'open')])).current).toContain('In progress');
  });

  test.each([
    [drill('not-enabled', 'solved'), '6/6', 'Solved on your own'],
    [drill('not-enabled', 'solved', true), '5/6', 'Solved with hints'],
    [drill('not-enabled', 'gave-up'), '5/6', 'Not solved'],
  ])('counts a ticket only if it was solved without hints, and moves on either way: %#', (attempt, count, status) => {
    const { units, open } = page(afterTwoUnits([attempt]));
    expect(units[1]).toContain(count);
    expect(units[1]).toContain(status);
    expect(open).toEqual([expect.stringContaining('Quorum and fencing')]);
  });

  test('does not count a drill on another subject', () => {
    expect(page(afterTwoUnits([drill('forgotten-ban', 'solved')])).current).toContain('Ticket');
  });

  test('lists every chapter and lab in the order of the slides too', () => {
    const items = unitsOf(learner([], [], { order: 'slides' }), labs).flatMap((unit) => unit.items);
    expect(items.filter(({ kind }) => kind !== 'ticket')).toHaveLength(ENTRIES.length + FIRST_EDITION_LABS.length);
  });
});

describe.each(ORDERS)('the editions in the %s order', (order) => {
  const labsIn = (edition?: number) =>
    unitsOf(learner(['acl', 'apache'], [], { order, edition }), labs)
      .flatMap(({ items }) => items)
      .filter((item) => item.kind === 'lab');
  const idsIn = (edition?: number) => labsIn(edition).map(({ lab }) => lab.id);

  test('list every lab between them, and the 18 exercises of 2025', () => {
    expect(new Set([...idsIn(2023), ...idsIn(2025)]).size).toBe(labs.length);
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

test('the order of the slides has the exercises of 2025 by page', () => {
  const ids = unitsOf(learner([], [], { order: 'slides', edition: 2025 }), labs)
    .flatMap(({ items }) => items)
    .flatMap((item) => (item.kind === 'lab' ? item.lab.id : []));
  const exercises = EXERCISES_2025.map(({ lab }) => lab);
  expect(ids.filter((id) => exercises.includes(id))).toEqual(exercises);
});

test('after the first lab, Continue leads through the whole course, and to nothing before what it builds on', () => {
  const done = ['first-cluster'];
  const read: Entry[] = [];
  const attempts: Attempt[] = [];

  for (let turn = 0; turn < 1_000; turn++) {
    const record = learner(done, attempts, { ...having(read), chapter: read.at(-1)?.id });
    const item = currentItem(unitsOf(record, labs), nextStep(record, labs, { id: done.at(-1)!, hasWork: true }));
    if (!item) break;

    if (item.kind === 'chapter') {
      expect(read.map(({ id }) => id)).toEqual(expect.arrayContaining([...item.entry.requires]));
      read.push(item.entry);
    } else if (item.kind === 'lab') {
      expect(read.flatMap((entry) => entry.labs)).toContain(item.lab.id);
      done.push(item.lab.id);
    } else {
      const { chapters } = PARTS.find(({ title }) => title.en === item.unit.en)!;
      expect(chapters.filter((entry) => !read.includes(entry))).toEqual([]);
      attempts.push(drill(item.causes[0]!, 'solved'));
    }
  }

  expect(read).toEqual(ENTRIES);
  expect(done).toHaveLength(FIRST_EDITION_LABS.length);
});

describe('the end of the course', () => {
  const finish = (record: LearnerRecord) =>
    textOf(renderToStaticMarkup(<Achievements units={unitsOf(record, labs)} skills={[]} language="en" />));

  test('says what is left to whoever has not reached it, or has skipped to the final exercise', () => {
    expect(finish(learner(SECOND_UNIT))).toMatch(/lies ahead.* labs 2 \/ .*What is left.*Building a cluster 2\/6/);
    expect(finish(learner(['wordpress']))).toMatch(/completed the final exercise.*What is left/);
  });

  test('congratulates whoever has done everything', () => {
    const tickets = PARTS.map(({ ticket }) => drill(ticket[0] ?? '', 'solved'));
    const record = learner(
      labs.map(({ id }) => id),
      tickets,
      having(ENTRIES),
    );
    expect(finish(record)).toContain('You have completed the course');
    expect(finish(record)).not.toContain('What is left');
    expect(page(record).open).toEqual([]);
  });
});
