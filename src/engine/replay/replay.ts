import { applyPatches, type Patches } from '../../kernel/patches';
import { entryOf } from '../../kernel/records';
import { toolSetOf, versionsText } from '../../kernel/tool-set';
import { sittingOf } from '../../lab/format/sitting-key';
import type { World } from '../../world/world';
import type { LabPort } from '../ports';
import type { Branch, Moment, Origin, Start } from './input-log';
import { LatchedGoals } from './latched-goals';
import { Player, type PlayerOptions, ReplayError } from './player';
import type { Stage } from './stage';
import { readWorld } from './stored-input';

export interface ReplayOptions extends Pick<PlayerOptions, 'stage' | 'pacing' | 'observers'> {
  /** Looks for every latched goal, not only for those that the log claims. Needed when the goals are not the recorded ones. */
  readonly latchAll?: boolean;
}

export interface Replay {
  /** Of the last branch. */
  readonly player: Player;
  readonly players: readonly Player[];
  readonly lab: LabPort | null;
}

/** Plays every branch that leads to a moment. Throws ReplayError. */
export async function replay(to: Moment, options: ReplayOptions): Promise<Replay> {
  const { stage, latchAll } = options;
  const players: Player[] = [];
  let lab: LabPort | null = null;
  let latched: LatchedGoals | null = null;

  const begin = async (branch: Branch): Promise<[World, Origin]> => {
    const { origin } = branch;
    if ('from' in origin) {
      const { simulation, log } = await play(origin.from);
      if (!origin.patches) return [simulation.closed(), { from: log.moment }];
      const world = stage.factory.without(simulation.runtime.world);
      const patches = applicable(origin.patches, world);
      return [applyPatches(world, patches), { from: log.moment, patches }];
    }
    const world = 'start' in origin ? await startWorld(stage, origin.start) : readWorld(origin.world, branch);
    lab = await stage.lab(world);
    latched = lab && new LatchedGoals(lab);
    if (latchAll) latched?.want(lab?.goals.map(({ id }) => id) ?? []);
    else if (lab) latched?.want(unclaimableGoals(lab, world));
    return [world, origin];
  };

  const play = async (moment: Moment): Promise<Player> => {
    const [world, origin] = await begin(moment.branch);
    const player = new Player(moment, world, origin, { ...options, lab, latched });
    players.push(player);
    await player.play();
    return player;
  };

  const player = await play(to);
  return { player, players, lab };
}

/** The page of a sitting doesn't have the answers, so its log can claim neither the questions nor the goals that wait for one. */
function unclaimableGoals(port: LabPort, world: World): string[] {
  const lab = sittingOf(port.id) ? port.variantFor?.(world) : undefined;
  if (!lab?.gradeAfterRestart || !lab.goals.some(({ question }) => question)) return [];

  return lab.goals
    .filter(({ question, checks }) => question || checks.some(({ expression }) => expression?.includes('reached')))
    .map(({ id }) => id);
}

async function startWorld(stage: Stage, start: Start): Promise<World> {
  const world = await stage.start(start);
  if (world.tools !== start.tools) throw new ReplayError(`the lab begins with ${versionsText(toolSetOf(world))}`);
  return world;
}

/** Leaves out the patches whose target is missing: a newer simulator may not have that file or volume. */
function applicable(patches: Patches, world: World): Patches {
  const child = (parent: unknown, key: string | number) =>
    typeof parent === 'object' && parent !== null ? entryOf(parent as Record<string, unknown>, String(key)) : undefined;
  return patches.filter(({ path }) => {
    const parent = path.slice(0, -1).reduce(child, world);
    return typeof parent === 'object' && parent !== null;
  });
}
