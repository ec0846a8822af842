/** The bars of figures, against the timeouts that their clusters were given and the history of their runs. */
import { describe, expect, test } from 'vitest';
import { loadChapter } from '../../../src/course/chapters';
import { entriesBetween, playScenario } from '../../../src/course/run';
import { type FigureRun, recordFigure } from '../../../src/engine/figures/figure-run';
import { ghostOf, ghostText, totalOf } from '../../../src/pages/student/figure/ghost';
import { figureMessages } from '../../../src/pages/student/figure/messages';
import { outcomeOf, outcomeText } from '../../../src/pages/student/figure/outcome';
import { barText } from '../../../src/pages/student/lanes/bar-text';
import { laneMessages } from '../../../src/pages/student/lanes/messages';
import type { BarKind } from '../../../src/views/account/lanes/lane-view';
import type { HistoryKind } from '../../../src/world/history';

async function play(chapter: string, id: string, value: string) {
  const explainer = (await loadChapter(chapter)).explainers.find((each) => each.id === id) ?? expect.unreachable();
  const run = await recordFigure({ explainer, value });
  const { moments, end } = await playScenario(explainer, value);
  const start = moments[0].world;
  const lanes = run.lanes ?? expect.unreachable();

  const barsOf = (machine: string | null, kind: BarKind) =>
    lanes.lanes.find((lane) => lane.machine === machine)?.bars.filter((bar) => bar.kind === kind) ?? [];
  const barOf = (machine: string | null, kind: BarKind) => barsOf(machine, kind)[0] ?? expect.unreachable(kind);
  const timeOf = (machine: string, kind: HistoryKind) => {
    const entry = entriesBetween(start, end).find((each) => each.machine === machine && each.kind === kind);
    return (entry ?? expect.unreachable(kind)).time - start.now;
  };
  const timeoutOf = (machine: string, kind: BarKind) => {
    const { since, until } = barOf(machine, kind).timeout ?? expect.unreachable(kind);
    return until - since;
  };

  return { run, lanes, barsOf, barOf, timeOf, timeoutOf };
}

const textOf = (run: FigureRun) => outcomeText(run, figureMessages.en, laneMessages.en);
const markOf = (run: FigureRun) => outcomeOf(run, figureMessages.en, laneMessages.en);

describe('token and consensus', () => {
  test.each([1000, 7000])('are two bars of their configured lengths with token=%i', async (token) => {
    const { barOf, barsOf, timeOf, timeoutOf } = await play('token', 'token', String(token));

    // A third node adds 650 ms.
    expect(timeoutOf('node1', 'token')).toBe(token + 650);
    expect(timeoutOf('node1', 'consensus')).toBe(1.2 * (token + 650));
    expect(barsOf('node1', 'token')).toHaveLength(1);
    expect(barOf('node1', 'token').to).toBe(timeOf('node1', 'token.lost'));
    expect(timeOf('node1', 'membership.formed') - barOf('node1', 'consensus').to).toSatisfy(
      (gap) => gap >= 0 && gap < 50,
    );
    expect(barOf('node2', 'off').from).toBe(timeOf('node2', 'power.off'));
  });

  test('a paused node survives at the first stop whose timeouts outlast its pause and its reconnection', async () => {
    const short = await play('token', 'false-alarm', '4250');
    const long = await play('token', 'false-alarm', '4750');

    expect(short.barOf('node2', 'reconnect').to).toBeGreaterThan(short.barOf('node1', 'consensus').to);
    expect(markOf(short.run)).toEqual({ tone: 'right', word: 'node2 fenced' });
    expect(textOf(short.run)).toBe('On node1, the consensus timer ran out after 5.88 s. node2 was fenced.');

    expect(long.barOf('node2', 'reconnect').to).toBeLessThan(long.barOf('node1', 'consensus').timeout?.until ?? 0);
    expect(markOf(long.run)).toEqual({ tone: 'good' });
    expect(textOf(long.run)).toMatch(/^On node1, the consensus timer still had 0\.\d s to go\.$/);

    expect(totalOf(ghostOf(short.lanes, long.lanes)?.bars ?? [])).toBe(4900 + 5880);
  });
});

describe('the fence race', () => {
  test('without a delay, node1 is turned off during its election', async () => {
    const { lanes, barOf, barsOf, timeOf } = await play('stonith', 'race', '0s');
    const time = timeOf('node1', 'power.off');

    expect(barOf('node1', 'election')).toMatchObject({ from: timeOf('node1', 'membership.formed'), to: time });
    expect(barsOf('node2', 'election')).toEqual([]);
    expect(lanes.strikes).toEqual([{ by: 'node2', target: 'node1', time }]);
  });

  test('a delay keeps its length, although its node is turned off before it ends', async () => {
    const { barOf, barsOf, timeOf, timeoutOf } = await play('stonith', 'race', '5s');

    expect(timeoutOf('node2', 'fence-delay') / 1000).toBeCloseTo(5, 1);
    expect(barOf('node2', 'fence-delay').to).toBe(timeOf('node2', 'power.off'));
    expect(barsOf(null, 'down')).toEqual([]);
  });

  test('when both are turned off, the service stays down', async () => {
    const { run, lanes, barsOf } = await play('stonith', 'race', '1s');

    expect(lanes.strikes.map(({ target }) => target).sort()).toEqual(['node1', 'node2']);
    expect(barsOf(null, 'down').at(-1)).toMatchObject({ to: run.recording?.duration, isOpen: true });
    expect(markOf(run).tone).toBe('bad');
  });
});

test.each([10, 120])('a crashed server is down until a monitor interval of %i s has passed', async (seconds) => {
  const { run, barOf, timeOf, timeoutOf } = await play('nines', 'nines', `${seconds}s`);
  const outage = barOf(null, 'down');

  expect(timeoutOf('node1', 'monitor')).toBe(1000 * seconds);
  expect(timeOf('node1', 'resource.failed') - barOf('node1', 'monitor').to).toSatisfy((gap) => gap >= 0 && gap < 500);
  expect(barText(outage, laneMessages.en)).toBe(`down ${Number(run.reading)} s`);
  expect(Math.abs(Number(run.reading) - (seconds - 5))).toBeLessThan(1);
});

test('a loop keeps both of its rounds', async () => {
  const { lanes, barOf, timeOf } = await play('fence-loop', 'loop', '');

  expect(lanes.strikes.map(({ by, target }) => `${by} → ${target}`)).toEqual(['node1 → node2', 'node2 → node1']);
  expect(barOf('node2', 'booting').to).toBe(timeOf('node2', 'power.booted'));
});

test('a watchdog that is restarted just in time is not said to have run out', async () => {
  const survived = await play('sbd', 'watchdog', '4.9');
  const reset = await play('sbd', 'watchdog', '5.1');

  expect(textOf(survived.run)).toBe('On node1, the watchdog timer still had 0.1 s to go. The service stayed up.');
  expect(textOf(reset.run)).toContain('On node1, the watchdog timer ran out after 5 s.');
});

test('a ghost gives the length that its bar had', async () => {
  const { lanes, barOf } = await play('qdevice', 'third-vote', 'qdevice');
  const ghost = ghostOf(lanes, lanes) ?? expect.unreachable();
  const length = barText(barOf('node1', 'qnetd'), laneMessages.en);

  expect(ghostText(ghost, figureMessages.en, laneMessages.en)).toBe(`before: ${length}`);
});

test.each(['node1 node2', 'node3 node4'])("only booth's members have lanes when %s are isolated", async (island) => {
  const { lanes } = await play('booth', 'arbitrator', island);

  expect(lanes.lanes.map(({ machine }) => machine)).toEqual(['node1', 'node3', 'arbitrator', null]);
});

test('an isolated ticket holder has its own lease running out', async () => {
  const { barOf, timeoutOf } = await play('booth', 'arbitrator', 'node1 node2');

  expect(timeoutOf('node1', 'lease')).toBe(timeoutOf('node3', 'lease'));
  expect(Math.abs(barOf('node1', 'lease').to - barOf(null, 'down').from)).toBeLessThan(2000);
});

test('a ghost is of the same thing as the lanes above it, or is left out', async () => {
  const killed = await play('stonith', 'reasons', 'pkill -9 corosync');
  const cut = await play('stonith', 'reasons', 'ip link set eth1 down');
  expect(ghostOf(killed.lanes, cut.lanes)).toEqual({ kind: 'service', bars: killed.barsOf(null, 'down') });

  const withoutPeer = await play('qdevice', 'third-vote', 'node2');
  const withoutDevice = await play('qdevice', 'third-vote', 'qdevice');
  expect(ghostOf(withoutPeer.lanes, withoutDevice.lanes)).toBeUndefined();
});

test('a pause that was cut short is no ghost', async () => {
  const early = await play('token', 'false-alarm', '1000');
  const late = await play('token', 'false-alarm', '3000');

  expect(ghostOf(early.lanes, late.lanes)?.kind).toBe('timeouts');
});

test('a reset lasts until its node has booted', async () => {
  const { barOf, timeOf } = await play('sbd', 'sbd-disk', 'virsh detach-disk node2 vdc; virsh destroy node1');

  expect(barOf('node2', 'reset').to).toBe(timeOf('node2', 'power.booted'));
});
