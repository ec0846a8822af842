import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import { MistakeError } from '../format/problem';
import type { Translated } from '../format/schema';
import { type Baseline, forkOf } from './baseline';
import { causesOf } from './causes';
import { fenceRace } from './fence-race';
import { fencedMachines, unfencedMachines } from './fencing';
import type { Finding, SinglePointOfFailure, Symptom } from './finding';
import { inject, keepOff } from './inject';
import { isForbiddenMove, judge, judgeBaseline, type Run } from './judge';
import { scenarioTitle, singlePointText, symptomText } from './messages';
import { Observer } from './observer';
import type { Scenario } from './scenarios';
import { writeTo } from './writes';

/** The result of one scenario: a cell of the matrix. */
export interface ScenarioResult extends Scenario {
  readonly title: Translated;
  /**
   * `single-point`: nothing went wrong but what the loss of a single point of failure explains. `skipped`: the fault
   * can't happen, such as a move that the constraints forbid.
   */
  readonly verdict: 'passed' | 'failed' | 'single-point' | 'skipped';
  /** The services that a client missed at some time. */
  readonly outages: readonly Outage[];
  /** Machines. */
  readonly fenced: readonly string[];
  readonly findings: readonly Finding[];
  readonly singlePoints: readonly SinglePointOfFailure[];
  readonly watchedMs: Millis;
}

export interface Outage {
  readonly service: string;
  /** The total, up to the end of the scenario. */
  readonly ms: Millis;
  readonly recovered: boolean;
}

/** A scenario ends once all is well and nothing has happened for this long. */
const QUIET_MS = 30_000;
/** The time allowed for recovery. It outlasts iSCSI's replacement timeout and a monitor after it. */
const RECOVERY_MS = 300_000;
/** A cluster that is still at work then gets this long in all. */
const BUSY_MS = 900_000;
const POLL_MS = 5_000;
/** The client writes more rarely once a failover would be over, since each write makes every monitor run again. */
const WRITES_AT_S = [5, 10, 15, 20, 30, 45, 60, 120, 240];

/** Runs a scenario in a fork of the baseline. `onMoment` receives the last world of each instant. */
export async function runScenario(
  baseline: Baseline,
  scenario: Scenario,
  onMoment: (world: World) => void = () => {},
): Promise<ScenarioResult> {
  const sandbox = forkOf(baseline.world);
  const observer = new Observer(baseline);
  observer.see(baseline.world);
  const [first] = scenario.faults;
  const expected = baseline.topology.services.filter(
    (service) => !observer.down.includes(service) && (first?.kind !== 'move' || first.service === service.id),
  );
  const dead: string[] = [];
  const written = new Map<string, string[]>();
  const runSoFar = (): Run => ({ world: sandbox.world, observer, faults: scenario.faults, expected, written });
  sandbox.runtime.onLeave = (world) => {
    observer.see(world);
    onMoment(world);
  };

  const write = () => {
    for (const service of expected.filter(({ primitives }) => primitives.some(({ directory }) => directory))) {
      for (const { name } of observer.holders(sandbox.world, service)) {
        const paths = sandbox.runtime.transact((world) => writeTo(world, name, service));
        written.set(service.id, [...(written.get(service.id) ?? []), ...paths]);
      }
    }
  };

  /** Runs until the cluster has dealt with the latest fault, or has had its time. */
  const watch = async () => {
    const since = sandbox.world.now;
    for (let elapsed = POLL_MS; elapsed <= BUSY_MS; elapsed += POLL_MS) {
      await sandbox.runtime.run(since + elapsed);
      keepOff(sandbox, dead);
      if (WRITES_AT_S.includes(elapsed / 1000)) write();
      const { world } = sandbox;
      observer.see(world);
      const isQuiet = world.now - Math.max(since, observer.entries.at(-1)?.time ?? 0) >= QUIET_MS;
      if (!isQuiet && elapsed < RECOVERY_MS) continue;
      const isWell =
        !expected.some((service) => observer.down.includes(service)) && unfencedMachines(world, observer).length === 0;
      const isOver = elapsed >= RECOVERY_MS || isWell || first?.kind === 'move';
      if (isOver && !isWorking(world)) return;
    }
  };

  const result = async (
    { symptoms, singlePoints }: ReturnType<typeof judge>,
    isSkipped = false,
  ): Promise<ScenarioResult> => {
    const findings: Finding[] = [];
    for (const symptom of symptoms)
      findings.push({ ...symptom, text: symptomText(symptom), causes: await causesOf(symptom, runSoFar()) });
    const outages = (isSkipped ? [] : expected)
      .map((service) => ({
        service: service.id,
        ms: observer.outageMs.get(service.id) ?? 0,
        recovered: !observer.down.includes(service),
      }))
      .filter(({ ms }) => ms > 0);
    return {
      ...scenario,
      title: scenarioTitle(scenario),
      verdict: isSkipped
        ? 'skipped'
        : findings.length > 0
          ? 'failed'
          : singlePoints.length > 0
            ? 'single-point'
            : 'passed',
      outages,
      fenced: fencedMachines(observer),
      findings,
      singlePoints: singlePoints.map((point) => ({ ...point, text: singlePointText(point) })),
      watchedMs: sandbox.world.now - baseline.world.now,
    };
  };
  const only = (...symptoms: Symptom[]) => ({ symptoms, singlePoints: [] });

  if (!first) return result(only(...judgeBaseline(observer)));
  try {
    for (const fault of scenario.faults) {
      write();
      if (fault.kind === 'isolate') observer.isolated.add(fault.machine);
      if (fault.kind === 'power-off') dead.push(fault.machine);
      const effect = await inject(sandbox, baseline.topology, fault);
      if (effect === false) return await result(only(), true);
      if (effect !== true) observer.noteKilled(effect, sandbox.world);
      await watch();
    }
  } catch (error) {
    if (!(error instanceof MistakeError)) throw error;
    return result(only({ kind: 'unfinished' }));
  }
  onMoment(sandbox.world);
  if (isForbiddenMove(runSoFar())) return result(only(), true);
  const { symptoms, singlePoints } = judge(runSoFar());
  return result({ symptoms: [...symptoms, ...(await fenceRace(observer, scenario.faults))], singlePoints });
}

/** Whether a node that executes is starting or stopping a resource, or fencing. */
function isWorking({ machines }: World): boolean {
  return Object.values(machines).some(
    ({ power, pacemaker }) =>
      power === 'booting' ||
      (power === 'running' &&
        (pacemaker?.executor.running.some(({ repeated }) => !repeated) ||
          pacemaker?.fencer?.requests.some(({ ended }) => !ended))),
  );
}
