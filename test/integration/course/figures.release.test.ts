/** What each stop of each figure shows, against the same commands in the public library. */
import { describe, expect, test } from 'vitest';
import { loadChapter } from '../../../src/course/chapters';
import { ENTRIES } from '../../../src/course/contents';
import { hasPicture, stopsOf } from '../../../src/course/figures';
import type { Explainer } from '../../../src/course/schema';
import { figureWorld, recordFigure } from '../../../src/engine/figures/figure-run';
import { figureFrameAt, type RecordedFrame, unpackFrames } from '../../../src/engine/figures/recording';
import type { PublicView } from '../../../src/engine/view';
import { Cluster } from '../../../src/library';
import type { RunResult } from '../../../src/library/api';
import { scriptLines } from '../../../src/pages/student/figure/script-lines';
import { type Step, stepsOf } from '../../../src/simulation/scripts/steps';

const chapters = await Promise.all(ENTRIES.map(({ id }) => loadChapter(id)));

/** A figure begins so many seconds after its preparation, and after as many again if it has customers. */
const SETTLE_S = 5;
const BOOT_S = 6;
/** Each wait is looked at after these shares of its length. They avoid the whole seconds at which timers run out. */
const SAMPLES = [0.137, 0.419, 0.773];

const shortName = (node: string) => node.replace(/\..*/, '');
const sorted = (names: Iterable<string>) => [...new Set(names)].sort();

interface State {
  readonly power: Record<string, string>;
  /** `RESOURCE on MACHINE`. */
  readonly running: readonly string[];
  readonly promoted: readonly string[];
}

/** Each primitive's places. A clone has those of its members. */
function placesIn({ resources }: PublicView) {
  return Object.values(resources).flatMap(({ id, kind, primitive, parts, places }) => {
    const ids =
      kind === 'primitive' ? [id.replace(/@.*/, '')] : kind === 'clone' ? (primitive ? [primitive] : parts) : [];
    return ids.flatMap((each) => places.map(({ machine, state }) => ({ name: `${each} on ${machine}`, state })));
  });
}

/** Asks each machine about itself, since its view of another partition may be out of date. */
async function stateOf(cluster: Cluster): Promise<State> {
  const { machines } = await cluster.status();
  const running: string[] = [];
  const promoted: string[] = [];

  for (const machine of Object.keys(machines)) {
    for (const [id, { runningOn, promotedOn }] of Object.entries((await cluster.status({ machine })).resources)) {
      if (runningOn.map(shortName).includes(machine)) running.push(`${id} on ${machine}`);
      if (promotedOn.map(shortName).includes(machine)) promoted.push(`${id} on ${machine}`);
    }
  }

  return { power: powerOf(machines), running, promoted };
}

const powerOf = (machines: Readonly<Record<string, { readonly power: string }>>) =>
  Object.fromEntries(Object.entries(machines).map(([name, { power }]) => [name, power]));

function expectShown(view: PublicView, state: State, when: string): void {
  const places = placesIn(view);
  const named = (...states: string[]) => places.filter((place) => states.includes(place.state)).map(({ name }) => name);
  // The library's status has no word for these, so it may or may not count them as running.
  const undecided = named('starting', 'stopping', 'failed', 'blocked', 'lost');
  const decided = (names: readonly string[]) => sorted(names.filter((name) => !undecided.includes(name)));

  expect.soft(powerOf(view.machines), when).toEqual(state.power);
  expect.soft(sorted(named('started', 'promoted', 'unpromoted')), when).toEqual(decided(state.running));
  expect.soft(sorted(named('promoted')), when).toEqual(decided(state.promoted));
}

/** The log lines about fencings. They are read in a copy, since a command takes time. */
async function fencingLog(cluster: Cluster): Promise<string[]> {
  const copy = await cluster.fork();
  const logs = await logsIn(copy);
  if (logs.length > 0) return logs.flatMap((log) => log.split('\n'));

  // After a fence race that nobody has won, the logs are on machines that are off.
  for (const [machine, { power }] of Object.entries((await copy.status()).machines))
    if (power === 'off') await copy.inject({ kind: 'power', machine, action: 'on' });
  await copy.wait(BOOT_S);

  return (await logsIn(copy)).flatMap((log) => log.split('\n'));
}

/** Of each running machine that has Pacemaker's log. */
async function logsIn(cluster: Cluster): Promise<string[]> {
  const logs: string[] = [];

  for (const [machine, { power }] of Object.entries((await cluster.status()).machines)) {
    if (power !== 'running') continue;

    const { stdout, exitCode } = await cluster.run(
      machine,
      "grep -h 'was terminated' /var/log/pacemaker/pacemaker.log",
    );
    if (exitCode === 0 || exitCode === 1) logs.push(stdout);
  }

  return logs;
}

/** The log doesn't tell a fencing from an administrator's confirmation, which the picture doesn't draw as a shot. */
const fencedIn = (frames: readonly RecordedFrame[]) =>
  frames.flatMap(({ view }) => [
    ...view.mechanism.shots
      .filter(({ state, action }) => state === 'done' && action !== 'on')
      .map(({ target }) => target),
    ...Object.values(view.machines).flatMap(({ name, fence }) => (fence?.isConfirmed ? name : [])),
  ]);

async function perform(cluster: Cluster, step: Step): Promise<RunResult | undefined> {
  if ('wait' in step) await cluster.wait(step.wait);
  if ('fault' in step) await cluster.inject(step.fault);
  if (!('command' in step)) return undefined;

  let result: RunResult | undefined;
  for (const machine of step.machines) result = await cluster.run(machine, step.command);
  return result;
}

/** Plays a stop in the library, which has no customers. `states` are by the figure's time, in ms. */
async function playInLibrary(explainer: Explainer, value: string) {
  const { after, prepare, play, customers } = explainer;
  const cluster = await Cluster.create({ world: `after-${after}` });
  for (const step of stepsOf(prepare, value)) await perform(cluster, step);
  await cluster.wait(customers ? 2 * SETTLE_S : SETTLE_S);

  const start = (await cluster.status()).seconds;
  // Only a picture shows fencings, and without one there may be no cluster to ask.
  const readLog = async (): Promise<string[]> => (hasPicture(explainer) ? fencingLog(cluster) : []);
  const earlierLog = await readLog();
  const states = new Map([[0, await stateOf(cluster)]]);
  const look = async () => {
    const { seconds } = await cluster.status();
    states.set(Math.round((seconds - start) * 1000), await stateOf(cluster));
  };

  let last: RunResult | undefined;
  for (const step of stepsOf(play, value)) {
    if (!('wait' in step)) {
      last = (await perform(cluster, step)) ?? last;
      continue;
    }

    for (const [at, share] of [...SAMPLES, 1].entries()) {
      await cluster.wait(Math.round(1000 * step.wait * (share - (SAMPLES[at - 1] ?? 0))) / 1000);
      if (share < 1) await look();
    }
  }
  await look();

  const newLines = (await readLog()).filter((line) => !earlierLog.includes(line));
  const fenced = newLines.flatMap((line) => /Peer (\S+) was terminated \((?:reboot|off)\)/.exec(line)?.[1] ?? []);

  return { states, last, fenced: sorted(fenced.map(shortName)) };
}

describe.each(chapters.flatMap(({ explainers }) => explainers))('$id', (explainer) => {
  const values = stopsOf(explainer).map(({ value }) => value);

  test.each(values)('shows what the library does with "%s"', async (value) => {
    // It reaches the page as a message.
    const run = structuredClone(await recordFigure({ explainer, value }));
    const { states, last, fenced } = await playInLibrary(explainer, value);

    if (!hasPicture(explainer)) {
      const { gauge, play } = explainer;
      const outputs = run.outputs ?? [];
      const lastCommand = stepsOf(play, value).findLastIndex((step) => 'command' in step);

      // The page shows each output under its line.
      expect(outputs).toHaveLength(scriptLines(play, value).length);
      expect(outputs[lastCommand]?.trim()).toBe(`${last?.stdout}${last?.stderr}`.trim());
      if (gauge.kind === 'works') expect(run.reading).toBe(last?.exitCode === 0 ? 'yes' : 'no');
      if (gauge.kind === 'runs') {
        const places = [...states.values()].at(-1)?.running.map((each) => each.split(' on ')) ?? [];
        expect(run.reading).toBe(places.flatMap(([id, machine]) => (id === gauge.resource ? machine : [])).join(' '));
      }
      return;
    }

    const frames = unpackFrames(run.recording ?? expect.unreachable());
    for (const [position, state] of states) expectShown(figureFrameAt(frames, position).view, state, `${position} ms`);

    expect(sorted(fencedIn(frames))).toEqual(fenced);
    if (explainer.gauge.kind === 'fenced') expect(run.reading).toBe(fenced.join(' '));
  });

  if (!hasPicture(explainer)) return;
  test('gives the terminal the moment that it shows', async () => {
    const request = { explainer, value: values[0] ?? '' };
    const recording = (await recordFigure(request)).recording ?? expect.unreachable();
    const position = Math.round(recording.duration * 0.419);
    const frames = unpackFrames(recording);

    const world = structuredClone(await figureWorld({ ...request, position }));

    expect(world.now).toBe(figureFrameAt(frames, 0).view.clock.now + position);
    expect(powerOf(world.machines)).toEqual(powerOf(figureFrameAt(frames, position).view.machines));
  });
});
