import { afterEach, describe, expect, test } from 'vitest';
import { ANSWER_KEY, TASK_KEY } from '../../../src/drills/lab-files';
import { handIn } from '../../../src/engine/class/hand-in';
import { resume } from '../../../src/engine/class/resume';
import { realWallClock } from '../../../src/engine/clock/wall-clock';
import { Engine } from '../../../src/engine/engine';
import { publicViewOf } from '../../../src/engine/feeds/public-view';
import { showText } from '../../../src/engine/labs/attempt';
import { labCatalogue } from '../../../src/engine/labs/catalogue';
import { finish } from '../../../src/engine/labs/finish';
import { ImportedLabs } from '../../../src/engine/persistence/imported-labs';
import { memoryStore } from '../../../src/engine/persistence/stores';
import type { EngineNotice } from '../../../src/engine/protocol';
import { shareRun } from '../../../src/engine/replay/shared-run';
import { stageOf } from '../../../src/engine/replay/stage-of';
import { simulations } from '../../../src/engine/simulations';
import { answerSitting } from '../../../src/engine/sittings/requests';
import type { LabFiles } from '../../../src/lab/format/files';
import { SITTING_NOT_COPIED } from '../../../src/lab/format/sitting-key';
import { readFileIfThere } from '../../../src/machine/files';
import { headlineOf } from '../../../src/pages/student/topology/statements/details';

const PATIENT = { timeout: 60_000 };

const labWith = (fields: string, others: LabFiles = {}): LabFiles => ({
  'lab.yaml': `id: files
title: Files
world: ready
topology: {machines: [{name: node1}]}
machines: [node1]
${fields}
goals:
  - {id: one, text: one, checks: [{probe: {machine: node1, run: test -f /root/one}, otherwise: missing}]}
`,
  'en.md': '# Files',
  'solution.sh': 'node1# touch one\n',
  ...others,
});

/** One machine each, with the locks and files that drawn drills, tasks and exams have. */
const LABS = {
  lab: labWith(''),
  challenge: labWith('', { 'challenge.en.md': '# Files\n\n## Make a file' }),
  drill: labWith('locked: [faults, host, diagnosis, why, causes]', { [ANSWER_KEY]: '{}' }),
  task: labWith('gradeAfterRestart: true\nlocked: [host]', { [TASK_KEY]: '{}' }),
  exam: labWith('gradeAfterRestart: true\nminutes: 30\nlocked: [faults, host, hints, diagnosis, why, causes, stress]', {
    [TASK_KEY]: '{}',
  }),
};

type Kind = keyof typeof LABS;

const engines: Engine[] = [];
afterEach(() => Promise.all(engines.splice(0).map((engine) => engine.close())));

async function newBrowser(emit: (notice: EngineNotice) => void = () => {}) {
  const store = memoryStore();
  const options = { factory: simulations, labs: labCatalogue([], async () => ({})), store, world: 'bare' };
  const engine = new Engine({ ...options, wallClock: realWallClock(), seed: () => 1, emit });
  engines.push(engine);
  await engine.start(null, false);

  return { engine, labs: new ImportedLabs(engine, store) };
}

async function type(engine: Engine, machine: string, line: string): Promise<void> {
  await engine.openTerminal(1, machine, 80, 24);
  await expect.poll(() => engine.terminals.states.at(-1), PATIENT).toBe('prompt');

  engine.notice({ kind: 'terminal.input', terminal: 1, data: `${line}; touch /root/typed\r` });
  await expect.poll(() => readFileIfThere(engine.world.machines[machine]!, '/root/typed'), PATIENT).toBeDefined();
}

async function openLocally(kind: Kind): Promise<Engine> {
  const { engine, labs } = await newBrowser();
  expect((await labs.add({ files: LABS[kind] })).problems).toEqual([]);
  return engine;
}

async function openCopy(kind: Kind): Promise<Engine> {
  const original = await openLocally(kind);
  const { engine, labs } = await newBrowser();

  await labs.keep(LABS[kind]);
  await engine.replace(original.world, 'import');
  await engine.settle();
  return engine;
}

/** An LMS keeps a result, from which any computer continues. */
async function openInLms(kind: Kind): Promise<Engine> {
  const first = await openLocally(kind);
  await type(first, 'node1', 'true');
  const { file } = await handIn(first, stageOf(first, simulations), 'Student A', true);

  const engine = await openLocally(kind);
  expect(await resume(engine, stageOf(engine, simulations), file)).toBe('resumed');
  return engine;
}

async function sit(files: LabFiles) {
  const record = { sitting: { id: 'S1' }, paper: { id: 'files', files }, seed: 7, entries: [] as unknown[] };
  const { engine, labs } = await newBrowser((notice) => {
    if (notice.kind === 'sitting.input') record.entries.push(...JSON.parse(JSON.stringify(notice.entries)));
  });

  await answerSitting(labs, ['enter', record]);
  return { engine, review: () => answerSitting(labs, ['review', record]) };
}

async function isCopied(engine: Engine): Promise<boolean> {
  try {
    await shareRun(engine);
    return true;
  } catch (error) {
    expect(error).toMatchObject({ message: SITTING_NOT_COPIED });
    return false;
  }
}

/** What the student gets. Health, the pause and copies are tried; the page takes the rest from the view's policy. */
async function offersOf(engine: Engine): Promise<string> {
  engine.setSpeed(0);
  const { health, clock, policy } = publicViewOf(engine);
  engine.setSpeed(1);

  const offers = {
    health: health.state !== 'withheld',
    pause: clock.speed === 0,
    copies: await isCopied(engine),
    faults: policy.showsFaults,
    diagnosis: policy.showsDiagnosis,
    effects: policy.showsEffects,
    orders: policy.showsOrders,
    trials: policy.triesUnfinishedWork,
    errata: policy.offersErrata,
    causes: policy.offersCauses,
    changes: policy.offersChanges,
  };
  return Object.entries(offers)
    .flatMap(([name, isOffered]) => (isOffered ? name : []))
    .join(' ');
}

const verdictsOf = (engine: Engine) => publicViewOf(engine).lab?.verdicts.map(({ verdict }) => verdict);

describe.each([
  ['local', openLocally],
  ['copy', openCopy],
  ['LMS', openInLms],
] as const)('%s delivery', (delivery, open) => {
  test.each<[Kind, string, string | null]>([
    ['lab', 'health pause copies faults diagnosis effects orders trials errata causes changes', null],
    ['challenge', 'health pause copies faults causes changes', null],
    ['drill', 'health pause copies causes changes', null],
    [
      'task',
      'health pause copies faults diagnosis errata causes',
      'health pause copies faults diagnosis errata causes changes',
    ],
    ['exam', 'copies', 'health pause copies causes changes'],
  ])('%s', PATIENT, async (kind, whileWorking, afterFinish) => {
    const engine = await open(kind);
    await showText(engine, engine.lab!, kind === 'challenge' ? 'challenge' : 'guided');

    expect(engine.policy).toMatchObject({ kind, phase: 'working', delivery: delivery === 'copy' ? 'copy' : 'local' });
    expect(await offersOf(engine)).toBe(whileWorking);

    await finish(engine);
    expect(engine.policy.phase).toBe(afterFinish ? 'ended' : 'working');
    expect(await offersOf(engine)).toBe(afterFinish ?? whileWorking);
    if (!afterFinish) return;

    await engine.undo();
    expect(engine.policy.phase).toBe(kind === 'exam' && delivery !== 'copy' ? 'ended' : 'working');
  });
});

describe('server delivery', () => {
  test.each<[Kind, string, string]>([
    ['lab', 'faults', 'health pause faults diagnosis causes changes'],
    ['challenge', 'faults', 'health pause faults diagnosis causes changes'],
    ['drill', '', 'health pause causes changes'],
    ['task', 'faults', 'health pause faults diagnosis causes changes'],
    ['exam', '', 'health pause causes changes'],
  ])('%s', PATIENT, async (kind, untilRelease, inReview) => {
    const { engine, review } = await sit(LABS[kind]);
    expect(publicViewOf(engine).health.state).toBe('withheld');
    expect(engine.policy).toMatchObject({ kind: 'exam', phase: 'working', timekeeper: 'server' });
    expect(await offersOf(engine)).toBe(untilRelease);

    await finish(engine);
    await expect.poll(() => engine.policy.phase, PATIENT).toBe('locked');
    expect(await offersOf(engine)).toBe(untilRelease);
    expect(await engine.undo()).toBeNull();

    await review();
    await expect.poll(() => verdictsOf(engine), PATIENT).toEqual(['unmet']);
    expect(await offersOf(engine)).toBe(inReview);
  });
});

test('a copy of a running exam can’t be finished, and so tells nothing', PATIENT, async () => {
  const engine = await openLocally('exam');
  await expect.poll(() => engine.examClock.endsAt, PATIENT).toBeDefined();

  await engine.replace(engine.world, 'import');
  await finish(engine);
  expect(engine.policy).toMatchObject({ delivery: 'copy', phase: 'working', showsResult: false });
  expect(await offersOf(engine)).toBe('copies');
});

test('repairing a sitting’s fault leaves its headline unchanged', { timeout: 180_000 }, async () => {
  const { engine } = await sit({
    ...LABS.exam,
    'lab.yaml': LABS.exam['lab.yaml']!.replace(/world: ready\ntopology: .*/, 'world: after-practice-pair'),
    'before.sh': 'node2# echo Bad >> /etc/httpd/conf/httpd.conf\n',
  });
  const headline = async () => {
    await expect.poll(() => publicViewOf(engine).services.length, PATIENT).toBeGreaterThan(0);
    await expect.poll(() => publicViewOf(engine).health.state, PATIENT).not.toBe('checking');
    return headlineOf(publicViewOf(engine), 'en');
  };
  const withFault = await headline();

  await type(engine, 'node2', 'sed -i /^Bad/d /etc/httpd/conf/httpd.conf');
  expect(await headline()).toEqual(withFault);
});
