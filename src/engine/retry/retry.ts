import { isIdle } from '../../analysis/facts/clusters';
import { forkOf } from '../../analysis/stress/baseline';
import type { Pause } from '../../kernel/runtime';
import { withoutSessions } from '../../simulation/simulation';
import { MistakeError } from '../../text/mistake';
import { accountsOf } from '../../views/account/accounts';
import { sightingsOf } from '../../views/account/sightings';
import { TypedLines } from '../../views/account/typed-faults';
import type { World } from '../../world/world';
import { inSlices } from '../clock/slices';
import type { Engine } from '../engine';
import { type Episode, episodeOf, isReproduced } from './episode';
import type { RetryView } from './retry-view';
import { type Run, runEpisode } from './run';
import { applySettings, changedSettings } from './settings';

const MINUTE_MS = 60_000;
const MINUTES_MAX = 10;

const TITLES = {
  before: { ko: '설정을 바꾸기 전', en: 'Before the change' },
  after: { ko: '설정을 바꾼 뒤', en: 'After the change' },
};

export type RunName = keyof typeof TITLES;

const latest = new WeakMap<Engine, Record<RunName, Run>>();

async function preparedStart({ start, preparation }: Episode): Promise<World> {
  if (!preparation) return start;

  const sandbox = forkOf(start);
  await sandbox.type(preparation);
  await sandbox.runtime.run(Math.max(sandbox.world.now, start.now + MINUTE_MS));
  return sandbox.world;
}

const accountsIn = ({ world, timeline }: Engine) => accountsOf(world, timeline.branch.leadingTo(world));

async function compare(engine: Engine, episode: Episode, pause: Pause): Promise<RetryView> {
  const { label, steps } = episode;
  const start = await preparedStart(episode);
  const settings = changedSettings(start, engine.world);
  if (settings.changes.length === 0) return { kind: 'unchanged' };

  const sandbox = forkOf(start);
  sandbox.runtime.pause = pause;
  const reason = await applySettings(sandbox, settings);
  if (reason !== undefined) return { kind: 'refused', reason };
  let minutes = Math.ceil((sandbox.world.now - start.now + 1) / MINUTE_MS);
  do await sandbox.runtime.run(start.now + minutes * MINUTE_MS);
  while (!isIdle(sandbox.world) && ++minutes <= MINUTES_MAX);

  const hasCustomers = engine.world.orders !== undefined;
  const run = (world: World) => runEpisode(withoutSessions(world), steps, { pause, hasCustomers });
  const [before, after] = [await run(start), await run(sandbox.world)];
  if (!before || !after) return { kind: 'impossible' };
  if (!isReproduced(episode, accountsIn(engine), before.view.account)) return { kind: 'unreproduced', fault: label };

  latest.set(engine, { before, after });
  return { kind: 'compared', fault: label, changes: settings.changes, before: before.view, after: after.view };
}

function latestEpisode(engine: Engine): Episode | undefined {
  const { persistence, timeline, world } = engine;
  const account = accountsIn(engine).at(-1);
  const { settings } = new TypedLines(sightingsOf(world, timeline.branch.leadingTo(world)));
  return account && episodeOf(persistence.checkpoints.all, world.history, settings, account);
}

/** Runs the latest fault with the settings of its time, and with the present ones. Not in a lab, whose locks it would get around. */
export async function retryFault(engine: Engine): Promise<RetryView> {
  const episode = engine.lab === null && latestEpisode(engine);
  if (!episode) return { kind: 'forgotten' };
  try {
    return await compare(engine, episode, inSlices(engine.options.wallClock));
  } catch (error) {
    if (!(error instanceof MistakeError)) throw error;
    return { kind: 'refused', reason: error.mistake.message[engine.language] };
  }
}

/** Plays one of the latest two runs on the stage. */
export async function watchRun(engine: Engine, name: RunName): Promise<void> {
  const run = latest.get(engine)?.[name];
  if (!run) return;
  engine.show(null);
  await engine.labSession.play({ trial: name, title: TITLES[name] }, run.moments);
}
