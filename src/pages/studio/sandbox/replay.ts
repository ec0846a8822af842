/** Replays a recording as the prover will, to learn which of its lines belong in a script. */

import { afterIdling, atRest, hasEffect, runStep, TIMED_OUT } from '../../../authoring/run-step';
import type { Step } from '../../../authoring/script-text';
import type { Fault } from '../../../faults/fault';
import { isRepair } from '../../../faults/repair';
import type { World } from '../../../world/world';
import { editSummary } from './edit-summary';
import type { RecordedStep } from './recorder';

/** Delays in seconds to try before a step that fails when it runs immediately. */
const WAITS = [5, 15, 30, 60, 120];

const INTERRUPTED = 130;

/** These only watch, and replaying one until its timeout would keep the terminals waiting. */
const WATCHER = /^(?:sudo )?(?:watch|top|ping|tail|crm_mon|journalctl(?!.* --(?:vacuum|rotate|flush)))(?: [^;&|>]*)?$/;

/** An author who pauses for longer is no longer waiting for the cluster. */
const PAUSE_MAX_S = 300;

/**
 * Why a line is left out. `differs`: it succeeded in the terminal, but fails in the replay. `impossible`: the same, for a fault.
 * `test`: a fault that was only tried.
 */
export type Remark = 'looked' | 'failed' | 'interrupted' | 'differs' | 'impossible' | 'test';

export interface ReplayedLine {
  /** It may begin with a `sleep` that the recorded line lacks. */
  readonly step: Step;
  readonly fault?: Fault;
  /** Absent if the line belongs in the script. */
  readonly remark?: Remark;
  /** Seconds to wait before it. */
  readonly wait?: number;
  /** It has an effect, although it fails. */
  readonly fails?: boolean;
  /** What it changes in a file that it writes whole. */
  readonly edit?: string;
}

/** Which faults count as tests, unless the author says otherwise. */
export type TestRule = 'none' | 'after-a-command' | 'all';

interface Played {
  readonly line: ReplayedLine;
  /** The world after a line that belongs in the script. */
  readonly after?: World;
}

/** A recording grows by a line at a time, so the lines that were played in a world are remembered. */
const playedIn = new WeakMap<World, Map<string, Promise<Played>>>();

/** Returns one line for each recorded step, and the world after those that belong in the script. */
export async function replay(start: World, recording: readonly RecordedStep[], tests: TestRule = 'none') {
  const lines: ReplayedLine[] = [];
  let world = start;
  let waited = 0;

  for (const recorded of recording) {
    const { fault } = recorded;
    const kept = lines.filter(({ remark }) => !remark);
    waited += recorded.pause;

    const isTestByRule = tests === 'all' || (tests === 'after-a-command' && kept.some((line) => !line.fault));
    if (fault && !isRepair(fault) && (recorded.isTest ?? isTestByRule)) {
      lines.push({ step: recorded, fault, remark: 'test' });
      continue;
    }

    const { line, after } = await playOnce(world, recorded, waited, kept.at(-1));
    lines.push(line);
    if (after) [world, waited] = [after, 0];
  }
  return { lines, world };
}

function playOnce(world: World, recorded: RecordedStep, waited: number, previous?: ReplayedLine): Promise<Played> {
  const known = playedIn.get(world) ?? new Map<string, Promise<Played>>();
  const key = JSON.stringify([recorded, waited]);
  const played = known.get(key) ?? play(world, recorded, waited, previous);

  playedIn.set(world, known.set(key, played));
  return played;
}

async function play(world: World, recorded: RecordedStep, waited: number, previous?: ReplayedLine): Promise<Played> {
  if (recorded.status === INTERRUPTED) {
    // Ctrl+C takes back none of the lines that a program with its own prompt has already carried out.
    const hasInput = recorded.command.includes('\n');
    const session = hasInput ? await play(world, { ...recorded, status: 0 }, waited, previous) : undefined;
    return session?.after ? session : { line: { step: recorded, remark: 'interrupted' } };
  }

  if (recorded.status === 0 && WATCHER.test(recorded.command)) return { line: { step: recorded, remark: 'looked' } };

  const wait = previous ? await secondsToWait(world, waited, Boolean(recorded.fault ?? previous.fault)) : 0;
  const before = wait > 0 ? await afterIdling(world, wait * 1000) : world;
  const { fault } = recorded;
  const { line, after } = await (fault ? injected(before, recorded, fault) : typed(before, recorded, waited));

  return { line: after && wait > 0 ? { ...line, wait } : line, after };
}

/** Around a fault, the moment matters. Between commands, only the time in which the cluster was still reacting does. */
async function secondsToWait(world: World, waited: number, isAroundFault: boolean): Promise<number> {
  const millis = isAroundFault ? waited : Math.min(waited, (await atRest(world)).now - world.now);
  return Math.min(Math.round(millis / 1000), PAUSE_MAX_S);
}

async function injected(world: World, step: Step, fault: Fault): Promise<Played> {
  const { status, world: after } = await runStep(world, step);

  // It has ended a fault that was only tried.
  if (isRepair(fault) && (status !== 0 || !(await repairsSomething(world, after))))
    return { line: { step, fault, remark: 'looked' } };
  if (status !== 0) return { line: { step, fault, remark: 'impossible' } };
  return { line: { step, fault }, after };
}

async function repairsSomething(before: World, after: World): Promise<boolean> {
  const equipment = ({ faults, rack }: World) => JSON.stringify([faults, rack]);
  return equipment(before) !== equipment(after) || (await hasEffect(before, after));
}

async function typed(world: World, recorded: RecordedStep, waited: number): Promise<Played> {
  const { step, done } = await attempt(world, recorded, waited);

  // What the author saw fail, perhaps under a fault that was only tried, must not take effect behind their back.
  if (recorded.status !== 0 && done.status === 0) return { line: { step, remark: 'failed' } };

  const isWait = /^sleep \S+$/.test(recorded.command) && done.world !== world;
  if (isWait || (await hasEffect(world, done.world, step.command))) {
    const edit = editSummary(step, world, done.world);
    return { line: { step, ...(edit && { edit }), ...(done.status !== 0 && { fails: true }) }, after: done.world };
  }

  if (recorded.status !== 0) return { line: { step: recorded, remark: 'failed' } };
  // A timeout means a command that is still running.
  return { line: { step: recorded, remark: [0, TIMED_OUT].includes(done.status) ? 'looked' : 'differs' } };
}

async function attempt(world: World, recorded: RecordedStep, waited: number) {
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
