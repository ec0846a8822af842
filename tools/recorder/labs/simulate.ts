// Plays a lab in the simulator: in its own start world, with its own scripts, and without any stand-in.
import { performAction } from '../../../src/lab/grading/actions';
import { type FindLab, labWorld } from '../../../src/lab/worlds/lab-world';
import { Sandbox } from '../../../src/simulation/scripts/sandbox';
import type { World } from '../../../src/world/world';
import { type Checkpoint, differences, outputLines, PROBE_LIMIT_SECONDS } from './checkpoint';
import { countFencings } from './fencings';
import { moveLine } from './lab-lines';
import { type Move, movesOf, probeOf } from './moves';
import { playedLabs } from './played-labs';
import type { Play } from './plays';

const REST_MS = 30_000;

async function stateOf(world: World, before: World, node: string, probe: string): Promise<string[]> {
  const machine = world.machines[node];
  if (!machine || machine.power === 'off' || machine.power === 'crashed') return ['off'];
  if (machine.power === 'paused') return ['frozen'];

  const { stdout } = await new Sandbox(world).command(node, probe, { limit: PROBE_LIMIT_SECONDS * 1000 });
  return [machine.boot === before.machines[node]?.boot ? 'up' : 'rebooted', ...outputLines(stdout)];
}

const fencedSince = ({ sequence }: World, { history }: World): string[] =>
  history.flatMap(({ id, kind, facts }) =>
    id >= sequence && kind === 'pacemaker.fenced' && facts.ok && facts.action !== 'on' ? facts.node : [],
  );

/** Like `!rest`, it gives a cluster that is still busy another minute. */
async function rest(sandbox: Sandbox, { nodes }: Play): Promise<void> {
  await sandbox.wait(REST_MS);

  const node = nodes.find((name) => sandbox.world.machines[name]?.power === 'running');
  if (node) await sandbox.command(node, 'systemctl is-active -q pacemaker && crm_resource --wait --timeout=60');
}

/** Returns the exit status, if the move is a command. */
async function perform(sandbox: Sandbox, move: Move, play: Play): Promise<number | undefined> {
  if ('step' in move) return (await sandbox.step(move.step)).status;
  if ('action' in move) return (await performAction(sandbox, move.action))?.status;

  if ('rest' in move) await rest(sandbox, play);
  if ('repair' in move) {
    await performAction(sandbox, { fault: { kind: 'heal' } });
    for (const node of play.nodes)
      if (sandbox.world.machines[node]?.power === 'off') await performAction(sandbox, { powerOn: node });
  }
  return undefined;
}

export async function simulatedCheckpoints(play: Play, find: FindLab) {
  const labs = await playedLabs(play, find);
  const checkpoints: Record<string, Checkpoint> = {};
  const failed: string[] = [];
  const fenced: string[] = [];
  let sandbox = new Sandbox(await labWorld(labs[0], 1, find));
  let before: World | undefined;
  // The real nodes rest after their set-up too.
  await rest(sandbox, play);

  for (const move of movesOf(labs, play)) {
    if (await perform(sandbox, move, play)) failed.push(moveLine(move, play));
    if (!('checkpoint' in move)) continue;

    // As on the real nodes, reboots and fencings count from the first checkpoint.
    before ??= sandbox.world;
    const nodes: Record<string, string[]> = {};
    for (const node of play.nodes) nodes[node] = await stateOf(sandbox.world, before, node, probeOf(play));
    fenced.push(...fencedSince(before, sandbox.world));
    checkpoints[move.checkpoint] = { failed: failed.splice(0), fencings: countFencings(fenced), nodes };
    before = sandbox.world;
    // Each leg gets a script's budget of work.
    sandbox = new Sandbox(before);
  }
  return checkpoints;
}

/** Each line names its checkpoint, the side that shows it, and the node. */
export async function compareLab(play: Play, real: Record<string, Checkpoint>, find: FindLab) {
  const simulated = await simulatedCheckpoints(play, find);

  return Object.entries(simulated).flatMap(([name, checkpoint]) => {
    const recorded = real[name] ?? { failed: [], nodes: {} };
    const known = play.uncounted ? { ...recorded, fencings: undefined } : recorded;
    return differences(known, checkpoint).map((line) => `${name}: ${line}`);
  });
}
