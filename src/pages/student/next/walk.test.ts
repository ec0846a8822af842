import { labs } from 'virtual:labs';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { loadChapter } from '../../../course/chapters';
import { ENTRIES, labsOf, PARTS, questionsOf } from '../../../course/contents';
import { COURSE_EDITIONS, type CourseEdition } from '../../../course/editions';
import type { Entry } from '../../../course/schema';
import { drawn } from '../../../drills/site';
import type { Mark } from '../../../engine/persistence/marks';
import { RELEASE } from '../../../kernel/release';
import { clearProgress, recordAnswer, recordChapter, recordSkip, recordStep, useProgress } from '../course/progress';
import { dueQuestions } from '../course/statistics';
import type { Attempt } from '../drills/attempts';
import { keyOf, type PracticeItem } from '../path/items';
import { seedIn } from '../path/rounds';
import { unitsOf } from '../path/units';
import type { TaskAttempt } from '../tasks/attempts';
import { chooseStep } from './choose-step';
import type { Target } from './step';

const STEPS_MAX = 600;
const READING_MINUTES_MAX = 15;
const DONE = { met: 2, of: 2, done: true, examPassed: true };

interface Habits {
  readonly edition: CourseEdition;
  readonly seed?: number;
  /** Percentages of all turns. */
  readonly fails?: number;
  readonly skips?: number;
  readonly jumps?: number;
}

interface Turn {
  readonly target: Target;
  readonly how: 'followed' | 'skipped' | 'jumped';
}

afterEach(() => {
  vi.useRealTimers();
  clearProgress();
});

/** Plays a learner to the end of the course, storing what the pages store. */
function walk({ edition, seed = 0, fails = 0, skips = 0, jumps = 0 }: Habits): Turn[] {
  const marks: Record<string, Mark> = {};
  const attempts: Attempt[] = [];
  const tasks: TaskAttempt[] = [];
  const turns: Turn[] = [];

  let draws = 0;
  const draw = (count: number) => drawn(seed, `draw ${draws++}`) % count;
  const succeeds = () => draw(100) >= fails;

  function practise({ kind, key, choices, round }: PracticeItem) {
    const { id } = choices[0]!;
    const common = { lab: `${kind}-${id}-${seedIn(round, turns.length)}@1`, isHinted: false };
    const drill = { causes: [{ id, topic: 'agents' as const }], difficulty: 'beginner' as const, release: RELEASE };

    if (kind === 'task') tasks.push({ ...common, kind: id, skill: '', outcome: succeeds() ? 'solved' : 'failed' });
    else attempts.push({ ...common, ...drill, outcome: succeeds() ? 'solved' : 'gave-up' });
    recordStep(key, keyOf('lab', common.lab));
  }

  function work(target: Target) {
    if (target.kind === 'chapter') {
      recordChapter(target.entry.id);
      for (const id of questionsOf(target.entry)) recordAnswer(id, 0, succeeds());
    } else if (target.kind === 'questions') {
      for (const { id } of dueQuestions(useProgress.getState(), Date.now())) recordAnswer(id, 0, succeeds());
      recordStep(target.key);
    } else if (target.kind === 'shop') {
      const survived = [...(marks[target.lab.id]?.survived ?? []), target.disaster];
      if (succeeds()) marks[target.lab.id] = { ...DONE, done: false, survived };
      else recordSkip([target.key]);
    } else if ('lab' in target) {
      recordStep(keyOf('lab', target.lab.id));
      // A lab has no failure of its own: whoever can't finish it skips it.
      if (!succeeds()) recordSkip([target.key]);
      else
        marks[target.lab.id] =
          target.kind === 'challenge' ? { ...DONE, challenge: true } : (marks[target.lab.id] ?? DONE);
    } else if ('choices' in target) practise(target);

    vi.advanceTimersByTime(target.minutes * 60_000);
  }

  vi.useFakeTimers({ now: 0, toFake: ['Date'] });
  while (turns.length < STEPS_MAX) {
    const record = { progress: { ...useProgress.getState(), edition }, marks, attempts, tasks, predictions: [] };
    const step = chooseStep(record, { labs, now: Date.now() });
    if (!step) return turns;

    if (draw(100) < jumps) {
      const items = unitsOf(record, labs).flatMap((unit) => unit.items);
      const target = items[draw(items.length)]!;
      work(target);
      turns.push({ target, how: 'jumped' });
    } else if (draw(100) < skips) {
      recordSkip([step.target.key]);
      turns.push({ target: step.target, how: 'skipped' });
    } else {
      work(step.target);
      turns.push({ target: step.target, how: 'followed' });
    }
  }
  return expect.unreachable('the course has no end');
}

const chaptersIn = (turns: Turn[]) => turns.flatMap(({ target }) => (target.kind === 'chapter' ? target.entry : []));
const labsIn = (turns: Turn[]) => turns.flatMap(({ target }) => (target.kind === 'lab' ? target.lab.id : []));

const disastersIn = (turns: Turn[]) => turns.flatMap(({ target }) => (target.kind === 'shop' ? target.disaster : []));

function wordsIn(content: unknown): number {
  if (typeof content !== 'object' || content === null) return 0;
  if ('en' in content) return String(content.en).split(/\s+/).length;

  return Object.values(content).reduce((sum: number, part) => sum + wordsIn(part), 0);
}

/** A chapter's stated minutes, spread over its words and cut where its text asks for a command and checks it. */
async function passagesOf({ id, minutes }: Entry): Promise<number[]> {
  const { text, ...ending } = await loadChapter(id);
  const passages: object[][] = [[]];
  for (const block of [...text, ending]) {
    if ('question' in block) passages.push([]);
    else passages.at(-1)!.push(block);
  }

  return passages.map((passage) => (minutes * wordsIn(passage)) / wordsIn(passages));
}

/** The steps in which reading exceeds the limit. Commands that a reader may merely copy don't interrupt it. */
async function longReadings(turns: Turn[]): Promise<string[]> {
  const found: string[] = [];
  let sinceTyping = 0;

  for (const { target } of turns) {
    if (target.kind !== 'chapter' && target.kind !== 'questions') {
      sinceTyping = 0;
      continue;
    }

    const [first = 0, ...rest] = target.kind === 'chapter' ? await passagesOf(target.entry) : [target.minutes];
    const stretches = [sinceTyping + first, ...rest];
    if (Math.max(...stretches) > READING_MINUTES_MAX) found.push(target.key);
    sinceTyping = stretches.at(-1)!;
  }
  return found;
}

/** What was offered before a chapter that it builds on. */
const offeredEarly = (turns: Turn[]): Target[] =>
  turns.flatMap(({ target, how }, at) => {
    const read = chaptersIn(turns.slice(0, at));
    return how !== 'jumped' && 'lessons' in target && target.lessons.some((each) => !read.includes(each)) ? target : [];
  });

function offeredTwice(turns: Turn[]): string[] {
  const keys = turns.flatMap(({ target, how }) => (how === 'jumped' || target.kind === 'questions' ? [] : target.key));
  return keys.filter((key, at) => keys.indexOf(key) !== at);
}

describe.each(COURSE_EDITIONS)('the edition of %i', (edition) => {
  const allLabs = ENTRIES.flatMap((entry) => labsOf(entry, edition));

  test.each([0, 30, 100])(
    'a learner who fails %i times in 100 types after every chapter, and meets everything',
    async (fails) => {
      const turns = walk({ edition, fails, seed: edition });

      expect(chaptersIn(turns)).toEqual(ENTRIES);
      expect(labsIn(turns)).toEqual(allLabs);
      expect(disastersIn(turns)).toEqual(PARTS.flatMap(({ disasters }) => disasters));
      expect(await longReadings(turns)).toEqual([]);
      expect(offeredEarly(turns)).toEqual([]);
      expect(offeredTwice(turns)).toEqual([]);
      expect(turns.some(({ target }) => target.key.startsWith('again'))).toBe(fails > 0);
      expect(turns.some(({ target }) => target.kind === 'questions')).toBe(true);
    },
  );

  test.each([{ seed: 1 }, { seed: 2 }, { seed: 3 }])(
    'jumps and skips lose nothing, and bring no task before its lesson (seed $seed)',
    (habits) => {
      const turns = walk({ ...habits, edition, fails: 25, skips: 15, jumps: 15 });

      expect(new Set(chaptersIn(turns)).size).toBe(ENTRIES.length);
      expect(new Set(labsIn(turns))).toEqual(new Set(allLabs));
      expect(offeredEarly(turns).filter((target) => 'choices' in target)).toEqual([]);
      expect(offeredTwice(turns)).toEqual([]);
    },
  );
});

test('within an hour, a newcomer has finished the chapter in which they cause a split brain and prevent it', () => {
  const targets = walk({ edition: 2023 }).map(({ target }) => target);
  const firstHour = targets.slice(0, targets.findIndex(({ key }) => key === 'chapter:spof') + 1);

  expect(firstHour.map(({ key }) => key)).toEqual([
    'lab:first-cluster',
    'chapter:intro',
    'task:recovery-policy',
    'chapter:status',
    'drill:majority-stopped',
    'chapter:spof',
  ]);
  expect(firstHour.reduce((sum, { minutes }) => sum + minutes, 0)).toBeLessThanOrEqual(60);
});

test('whoever fails everything gets every task of the course twice in a row', () => {
  const keys = walk({ edition: 2023, fails: 100 }).map(({ target }) => target.key);
  const tasks = keys.filter((key) => /^(task|ownUnit|laterUnit):/.test(key));

  expect(tasks.length).toBeGreaterThan(30);
  expect(tasks.map((key) => keys[keys.indexOf(key) + 1])).toEqual(tasks.map((key) => `again:${key}:1`));
});
