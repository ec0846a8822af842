import { describe, expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { checkResult } from '../../src/engine/class/check';
import { orRefused } from '../../src/engine/class/refusal';
import { type Result, sealed } from '../../src/engine/class/result';
import { type Run, runOf } from '../../src/engine/class/run';
import { typedSteps } from '../../src/engine/class/transcript';
import { verify } from '../../src/engine/class/verify';
import { stageOf } from '../../src/engine/replay/stage-of';
import { lineageOf } from '../../src/engine/revisions/registry';
import { simulations } from '../../src/engine/simulations';
import { RELEASE } from '../../src/kernel/release';
import { everydayIf, RELEASE_ONLY } from '../../src/kernel/test-runs';
import type { LabFiles } from '../../src/lab/format/files';
import { readLab } from '../../src/lab/format/read-lab';
import { labRevision } from '../../src/lab/format/revision';
import type { LabFile } from '../../src/lab/format/schema';
import { scoreOf } from '../../src/lab/grading/score';
import { temporaryFile } from '../cases/quorate';
import { changedSimulator } from './changed-simulator';
import { grade } from './grading';
import { DRILL, engineWith, FIRST_CLUSTER, MONDAY, pathOf, resultOf, reworded, textOf } from './specimens';

const stageWith = (factory = simulations, course = FIRST_CLUSTER) => stageOf(engineWith(factory, course), factory);

const SPECIMENS: [name: string, lab: LabFiles, points: number][] = [
  ['first-full', FIRST_CLUSTER, 6],
  ['cluster', FIRST_CLUSTER, 6],
  ['monday-full', MONDAY, 5],
  ['monday-namesake', MONDAY, 1],
  ['programs', DRILL, 3],
  ['interrupts', DRILL, 2],
  ['faults', DRILL, 3],
];

/** `npm test` tries one faster and one slower simulator. */
const EVERYDAY_FACTORS = new Map([
  ['first-full', 0.4],
  ['programs', 2.5],
]);

describe.each(SPECIMENS)('the result %s of 0.1.0', (name, files, points) => {
  const result = resultOf(name);

  test('earns its points', async () => {
    const verified = await checkResult(result, files, stageWith());
    expect(verified.score.points).toBe(points);
    expect(verified.gradedBy?.kind).not.toBe('equivalent');
  });

  for (const factor of [0.4, 2.5])
    test(
      `earns them with other prose and log lines, and durations × ${factor}`,
      everydayIf(factor === EVERYDAY_FACTORS.get(name)),
      async () => {
        const stage = stageWith(changedSimulator(factor), reworded(FIRST_CLUSTER));
        const { score } = await checkResult(result, reworded(files), stage);
        expect(score.points).toBe(points);
      },
    );
});

// A replay logs its input again, with the cues that the page now writes. It does so only in a lab without a time limit.
const UNTIMED = { ...DRILL, 'lab.yaml': DRILL['lab.yaml']!.replace(/^minutes.*\n/m, '') };

describe.each(SPECIMENS.filter(([, files]) => files === DRILL))('the run %s with cues', (name, files, points) => {
  for (const factor of [0.4, 8])
    test(`earns its points with durations × ${factor}`, everydayIf(name === 'interrupts' && factor === 8), async () => {
      const run = runOf((await verify(resultOf(name), UNTIMED, stageWith())).moment);
      expect(run?.legs[0]?.cues).toBeDefined();
      const { lab, verdicts } = await verify({ ...resultOf(name), run }, files, stageWith(changedSimulator(factor)));
      expect(scoreOf(lab.goals, verdicts).points).toBe(points);
    });
});

test('with cues, Ctrl-C reaches a program that now starts earlier before it finishes', async () => {
  const text = textOf('interrupts.result.json').replace('ping node2', 'sleep 4 && touch never');
  const result: Result = JSON.parse(text);
  const run = runOf((await verify(result, UNTIMED, stageWith())).moment);
  const { verdicts } = await verify({ ...result, run }, DRILL, stageWith(changedSimulator(0.2)));
  expect(verdicts.find(({ goal }) => goal === 'interrupt')?.verdict).toBe('met');
});

test('waiting for slower commands does not use up a time limit', async () => {
  const result = resultOf('programs');
  const { elapsed } = await checkResult(result, DRILL, stageWith());
  const tight = { ...DRILL, 'lab.yaml': DRILL['lab.yaml']!.replace('600', String((elapsed + 1_000) / 60_000)) };
  const slow = await checkResult(result, tight, stageWith(changedSimulator(2.5)));
  expect(slow.elapsed).toBeGreaterThan(elapsed + 1_000);
  expect(slow.score.points).toBe(3);
});

describe('a result that does not reproduce', () => {
  const check = (result: Result) => orRefused(() => checkResult(result, DRILL, stageWith()));
  const inflated = (): Result => {
    const result = resultOf('interrupts');
    return { ...result, verdicts: { ...result.verdicts, editor: 'met' } };
  };
  const madeWith = (result: Result, release: string): Result => {
    const run = result.run as Run;
    return { ...result, release, run: { ...run, legs: run.legs.map((leg) => ({ ...leg, release })) } };
  };

  test('is not verified if an earlier release made it, and its commands can still be read', async () => {
    const withoutNode2: typeof simulations = {
      ...simulations,
      run: (world, lab) =>
        simulations.run(
          { ...world, machines: { ...world.machines, node2: { ...world.machines.node2!, power: 'off' } } },
          lab,
        ),
    };
    const result = resultOf('programs');
    expect(await orRefused(() => checkResult(result, DRILL, stageWith(withoutNode2)))).toEqual({
      refused: { reason: 'unverified', about: '0.1.0', missed: 'password' },
    });
    expect(typedSteps(result.run as Run).slice(1, 4)).toMatchObject([
      { machine: 'node1', text: 'i한글 note⎋:wq' },
      { machine: 'node2', text: 'ssh node1 cat installed > copied' },
      { machine: 'node2', text: 'yes' },
    ]);
  });

  test('shows its claim and names its release in `quorate grade`, even if its log can’t be played', async () => {
    const result = resultOf('interrupts');
    const run = structuredClone(result.run as Run);
    run.legs.at(-1)?.log.push([0, { kind: 'close', terminal: 9 }]);
    const gradeOf = async (release: string) => {
      const file = temporaryFile('result.json', JSON.stringify(sealed(madeWith({ ...result, run }, release))));
      return (await grade(pathOf('drill'), file)).stdout;
    };

    expect(await gradeOf('0.4.0')).toMatch(
      /Not verified.* It claims 2 \/ 8\..* To get its grade, open it in Quorate 0\.4\.0\./,
    );
    expect(await gradeOf(RELEASE)).toMatch(/Refused\. The log can’t be played[^.]*\.$/m);
  });

  test('is said to be for another revision if the instructor changed a goal', async () => {
    const changed = { ...DRILL, 'lab.yaml': DRILL['lab.yaml']!.replace('/root/note', '/root/other') };
    expect(await orRefused(() => checkResult(resultOf('programs'), changed, stageWith(simulations)))).toEqual({
      refused: { reason: 'unverified', about: '0.1.0', isOtherRevision: true, missed: 'editor' },
    });
  });

  test('keeps its other goals if the instructor removed one', async () => {
    const lab: LabFile = parse(DRILL['lab.yaml']!);
    const goals = lab.goals.filter(({ id }) => id !== 'editor');
    const changed = { ...DRILL, 'lab.yaml': stringify({ ...lab, goals }) };
    const { score, gradedBy } = await checkResult(resultOf('programs'), changed, stageWith(simulations));
    expect([score.points, gradedBy?.kind]).toEqual([2, 'equivalent']);
  });

  test('earns nothing, whichever release it names', async () => {
    expect(await check(inflated())).toMatchObject({ refused: { reason: 'edited' } });
    expect(await check(sealed(inflated()))).toMatchObject({ refused: { reason: 'unverified' } });
    expect(await check(sealed(madeWith(inflated(), '9.0.0')))).toMatchObject({ refused: { reason: 'unverified' } });
    expect(await check(sealed(madeWith(inflated(), RELEASE)))).toMatchObject({ refused: { reason: 'verdicts' } });
  });

  test('never earns more than it records', async () => {
    const result = resultOf('interrupts');
    const modest = sealed({ ...result, verdicts: { ...result.verdicts, ahead: 'unsettled' } });
    expect(await check(modest)).toMatchObject({ score: { points: 1 } });
  });
});

test('work in a lab without format is replayed without labels if it began before 2.0.0', async () => {
  const enforcesLabels = async (result: Result) =>
    readLab(null, (await lineageOf(result, MONDAY, stageWith())).start ?? {}).enforcesLabels;
  const result = resultOf('monday-full');
  const run = result.run as Run;
  const legs = run.legs.map((leg) => ({ ...leg, release: RELEASE }));

  expect(await enforcesLabels(result)).toBe(false);
  expect(await enforcesLabels({ ...result, run: { ...run, legs } })).toBe(true);
});

describe('when a course lab has other goals and another start', () => {
  const file: LabFile = parse(FIRST_CLUSTER['lab.yaml']!);
  const text = { ko: '새 목표', en: 'New goal' };
  const added = { id: 'added', text, checks: [{ holds: "machines.node1.hostname == 'other'", otherwise: text }] };
  const next = {
    ...FIRST_CLUSTER,
    'lab.yaml': stringify({ ...file, goals: [...file.goals, added] }),
    'before.sh': `${FIRST_CLUSTER['before.sh']}node1# touch /root/new\n`,
  };
  const check = (result: Result, regrade = false) =>
    checkResult(result, next, stageWith(simulations, next), { regrade });

  test('a result is graded by an earlier revision that it completes', async () => {
    expect(await check(resultOf('first-full'))).toMatchObject({
      score: { points: 7, of: 7, passed: true },
      gradedBy: { kind: 'released', release: '1.1.0', earned: { points: 6, of: 6 } },
    });
  });

  test('the instructor can regrade it', async () => {
    expect(await check(resultOf('first-full'), true)).toMatchObject({
      score: { points: 4, of: 7, passed: false },
      gradedBy: { kind: 'regraded', lost: [] },
    });
  });

  test('a regrade from before the update doesn’t extend to it', RELEASE_ONLY, async () => {
    const options = { regrade: true, history: { revisions: [], regradedIn: '1.0.0' } };
    const verified = await checkResult(resultOf('first-full'), next, stageWith(simulations, next), options);
    // 6 / 6 by the lab of 1.0.0, whose test has two points. That of 0.1.0 had none.
    expect(verified).toMatchObject({ score: { points: 7, of: 7 }, examPoints: 2.33, gradedBy: { kind: 'regraded' } });
  });

  test('a result cannot claim a revision that its release did not have', async () => {
    const result = resultOf('first-full');
    const run = result.run as Run;
    const legs = run.legs.map((leg) => ({ ...leg, release: '9.0.0' }));
    const lying = sealed({ ...result, release: '9.0.0', revision: labRevision(FIRST_CLUSTER), run: { ...run, legs } });
    expect(await check(lying)).toMatchObject({ score: { of: 7, passed: false } });
  });

  test('the course’s goals do not apply to an instructor’s own variant of the lab', async () => {
    const { score } = await checkResult(resultOf('first-full'), next, stageWith());
    expect(score).toMatchObject({ of: 7, passed: false });
  });
});

describe('when work began before an update of a course lab and was saved after it', () => {
  const file: LabFile = parse(FIRST_CLUSTER['lab.yaml']!);
  const text = { ko: '새 목표', en: 'New goal' };
  const checks = [{ holds: "machines.node1.hostname == 'other'", otherwise: text }];
  const labWith = (goals: readonly object[]) => ({ ...FIRST_CLUSTER, 'lab.yaml': stringify({ ...file, goals }) });
  // The saved world remembers `survived` as met, whatever the goal asks now.
  const changed = labWith(file.goals.map((goal) => (goal.id === 'survived' ? { ...goal, checks } : goal)));
  const extended = labWith([...file.goals, { id: 'added', text, checks }]);

  const savedFor = (lab: LabFiles, added: Result['verdicts'] = {}) => {
    const result = resultOf('first-full');
    const verdicts = { ...result.verdicts, ...added };
    return sealed({ ...result, release: RELEASE, revision: labRevision(lab), verdicts });
  };
  const check = (result: Result, lab: LabFiles, { course = lab, regrade = false } = {}) =>
    orRefused(() => checkResult(result, lab, stageWith(simulations, course), { regrade }));
  const AS_BEFORE = {
    score: { passed: true },
    gradedBy: { kind: 'released', release: '1.1.0', earned: { points: 6, of: 6 } },
  };

  test('a latched goal that has changed costs no grade', RELEASE_ONLY, async () => {
    expect(await check(savedFor(changed), changed)).toMatchObject(AS_BEFORE);
  });

  test('regrading takes only that goal away', RELEASE_ONLY, async () => {
    expect(await check(savedFor(changed), changed, { regrade: true })).toMatchObject({
      score: { passed: false },
      gradedBy: { kind: 'regraded', lost: ['survived'] },
    });
  });

  test('the better grade counts, unless the instructor regrades', async () => {
    const result = savedFor(extended, { added: 'unmet' });
    expect(await check(result, extended)).toMatchObject({
      score: { passed: true },
      gradedBy: { kind: 'released', release: '1.1.0', earned: { points: 6, of: 6 } },
    });
    expect(await check(result, extended, { regrade: true })).toMatchObject({ score: { of: 7, passed: false } });
  });

  test('an instructor’s own variant is not graded by the course’s goals', async () => {
    const result = savedFor(extended, { added: 'unmet' });
    expect(await check(result, extended, { course: FIRST_CLUSTER })).toMatchObject({ score: { of: 7, passed: false } });
  });

  test('an edited result stays refused', async () => {
    const result = { ...savedFor(extended), name: 'Another' };
    expect(await check(result, extended)).toMatchObject({ refused: { reason: 'edited' } });
  });
});
