import { isRepair } from '../../../authoring/recorded-faults';
import { afterIdling, runStep, TIMED_OUT } from '../../../authoring/run-step';
import { commentedOut, type Step, stepText } from '../../../authoring/script-text';
import type { Fault } from '../../../faults/fault';
import { worldsDiffer } from '../../../lab/prover/world-difference';
import type { Language } from '../../../text/translated';
import type { World } from '../../../world/world';
import { sandboxMessages } from './messages';
import type { RecordedStep } from './recorder';

/** Delays in seconds to try before a step that fails when it runs immediately. */
const WAITS = [5, 15, 30, 60, 120];

const INTERRUPTED = 130;

/** An author who pauses for longer is no longer waiting for the cluster. */
const PAUSE_MAX_S = 300;

type Remark = keyof typeof sandboxMessages.en.remarks;

interface Entry {
  readonly step: Step;
  readonly fault?: Fault;
  readonly remark?: Remark;
  readonly isRun: boolean;
}

/**
 * Turns a recording into a script by replaying it as the prover will. Failed and read-only commands become comments. Steps that need a wait get a `sleep`.
 */
export async function recordingToScript(
  start: World,
  recording: readonly RecordedStep[],
  language: Language,
  isSolution = false,
): Promise<string> {
  const entries = await replayed(start, recording);

  const lines = (isSolution ? withoutFinalTest(entries) : entries).flatMap(({ step, remark, isRun }) => [
    ...(remark ? [`# ${sandboxMessages[language].remarks[remark]}`] : []),
    isRun ? stepText(step) : commentedOut(stepText(step)),
  ]);
  return lines.map((line) => `${line}\n`).join('');
}

async function replayed(start: World, recording: readonly RecordedStep[]): Promise<Entry[]> {
  const entries: Entry[] = [];
  let world = start;
  let waited = 0;

  for (const recorded of recording) {
    waited += recorded.pause;

    // What a fault does depends on its moment, and so does what follows it.
    const isTimed = recorded.fault || entries.findLast(({ isRun }) => isRun)?.fault;
    const seconds = isTimed ? Math.min(Math.round(waited / 1000), PAUSE_MAX_S) : 0;
    const before = seconds > 0 ? await afterIdling(world, seconds * 1000) : world;
    const { entry, after } = await (recorded.fault ? injected(before, recorded) : typed(before, recorded, waited));

    if (after && seconds > 0)
      entries.push({ step: { machine: 'wait', user: 'root', command: `${seconds}` }, isRun: true });
    entries.push(entry);
    if (after) [world, waited] = [after, 0];
  }
  return entries;
}

/** `after` is the world after a step that has had an effect. */
type Replayed = Promise<{ readonly entry: Entry; readonly after?: World }>;

async function injected(world: World, step: RecordedStep): Replayed {
  const { status, world: after } = await runStep(world, step);
  if (status !== 0) return { entry: { step, remark: 'impossible', isRun: false } };

  return { entry: { step, fault: step.fault, isRun: true }, after };
}

async function typed(world: World, recorded: RecordedStep, waited: number): Replayed {
  const { step, done } = await attempt(world, recorded, waited);
  const isWait = /^sleep /.test(recorded.command);
  const hasEffect =
    done.world !== world &&
    (isWait || worldsDiffer(done.world, await afterIdling(world, done.world.now - world.now), step.command));
  const after = hasEffect ? done.world : undefined;

  // A timeout means a command such as `ping` or `watch`, which the author interrupted.
  if (recorded.status === 0 && done.status !== 0 && done.status !== TIMED_OUT)
    return { entry: { step, remark: 'differs', isRun: true }, after };
  if (hasEffect) return { entry: { step, isRun: true }, after };
  return { entry: { step: recorded, remark: recorded.status === 0 ? 'looked' : 'failed', isRun: false } };
}

const isOnlyWait = ({ machine, command }: Step) => machine === 'wait' || /^sleep \S+$/.test(command);

/** A fault after the last command tests the solution. In the script, it would leave the solved cluster broken. */
function withoutFinalTest(entries: readonly Entry[]): readonly Entry[] {
  const last = entries.findLastIndex(({ step, fault, isRun }) => isRun && !fault && !isOnlyWait(step));
  const first = entries.findIndex(({ fault }, at) => at > last && fault && !isRepair(fault));
  if (first < 0) return entries;

  const test = entries.slice(first).filter(({ step }) => step.machine !== 'wait');
  const solution = entries.slice(0, entries[first - 1]?.step.machine === 'wait' ? first - 1 : first);
  return [
    ...solution,
    ...test.map((entry, at) => ({ ...entry, remark: at === 0 ? 'tried' : entry.remark, isRun: false })),
  ];
}

async function attempt(world: World, recorded: RecordedStep, waited: number) {
  if (recorded.status === INTERRUPTED) return { step: recorded, done: { world, status: recorded.status } };
  const immediate = { step: recorded, done: await runStep(world, recorded) };
  if ([0, TIMED_OUT].includes(immediate.done.status) || recorded.status !== 0) return immediate;
  for (const seconds of WAITS) {
    const step = { ...recorded, command: `sleep ${seconds}; ${recorded.command}` };
    const done = await runStep(world, step);
    if (done.status === 0) return { step, done };
    if (seconds * 1000 > waited) break;
  }
  return immediate;
}
