import { isReplicationSettling } from '../../agents/ocf/pgsql/settling';
import { weakMemoize, weakMemoizeBy } from '../../kernel/memoize';
import type { Pause } from '../../kernel/runtime';
import { Sandbox } from '../../simulation/scripts/sandbox';
import { writtenBack } from '../../simulation/scripts/write-back';
import type { World } from '../../world/world';
import type { ClientOptions } from '../clients/workload';
import { worldFacts } from '../facts/world-facts';
import { type Observation, observe } from '../judge/observe';
import type { Endpoint } from '../judge/request';
import { type Topology, topologyOf } from './topology';

/** How the trials of a baseline are played. */
export interface BaselineOptions extends ClientOptions {
  /** A trial ends once the cluster looks at rest, without running a copy ahead to the end of the time for recovery. */
  readonly skipsLookAhead?: boolean;
}

/** A settled cluster, and what its clients can expect of it. */
export interface Baseline extends BaselineOptions {
  readonly world: World;
  readonly topology: Topology;
  readonly observation: Observation;
  /** What is offered, which leaves out the port of a disabled server. */
  readonly endpoints: readonly Endpoint[];
  /** A cron job, timer or script may act during a recovery, although the cluster waits for nothing. */
  readonly hasJobs?: boolean;
  /** Awaited between the events of its scenarios, which it can cancel by throwing. */
  readonly pause?: Pause;
}

/** A cluster has settled once nothing has happened for this long. */
const SETTLED_AFTER_MS = 30_000;
const SETTLE_MS = 300_000;
const POLL_MS = 5_000;
/** The work budget of one fork. */
const TURNS = 200_000;

/** Writing logs would take an eighth of a scenario's time, and no verdict reads them. */
export const forkOf = (world: World) => new Sandbox({ ...world, discardsLogs: true }, { turns: TURNS });

const described = weakMemoize(async (start: World) => describe(await settle(start)));

/** Cached, because the results of trials are remembered for each baseline. */
const withOptions = weakMemoizeBy(
  async (start: World, options: BaselineOptions): Promise<Baseline> => ({ ...(await described(start)), ...options }),
  ({ skipsLookAhead = false, disksOnly = false }) => `${skipsLookAhead} ${disksOnly}`,
);

/** Lets a copy of the world finish what it is doing, and reads what there is to test. */
export const baselineOf = (start: World, options: BaselineOptions = {}): Promise<Baseline> =>
  withOptions(start, options);

/** For a lab's checks. Their takeovers follow every command, and have no fault whose effects could come late. */
export const checkBaselineOf = (start: World): Promise<Baseline> => baselineOf(start, { skipsLookAhead: true });

/** For the stress test, the search and their cures. A file that was written a moment ago and is still cached is no weakness. */
export const stressBaselineOf = async (start: World): Promise<Baseline> => baselineOf(await writtenBack(start));

async function settle(start: World): Promise<Observation> {
  const sandbox = forkOf(start);
  const isQuiet = (world: World) =>
    world.now - (world.history.at(-1)?.time ?? 0) >= SETTLED_AFTER_MS && !isReplicationSettling(world);
  do await sandbox.wait(POLL_MS);
  while (sandbox.world.now < start.now + SETTLE_MS && !(isQuiet(sandbox.world) && worldFacts(sandbox.world).idle));
  return observe(sandbox.world);
}

async function describe(observation: Observation): Promise<Baseline> {
  const { world } = observation;
  const topology = topologyOf(observation);
  const isEnabled = ({ service }: Endpoint) => topology.services.some(({ id }) => id === service);
  const endpoints = observation.addresses.flatMap(({ owner, answers }) =>
    answers.map((each) => (each.service === owner || isEnabled(each) ? each : { ...each, service: owner, port: null })),
  );
  const present = { world, topology, observation, endpoints };

  const { mayRunJobs, timesWithJobs } = await import('./job-times');
  const times = await timesWithJobs(present, () => forkOf(world));
  return { ...present, topology: { ...topology, times }, hasJobs: mayRunJobs(present) };
}
