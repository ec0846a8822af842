import { causesOf } from '../kernel/history';
import { matchesKind } from '../kernel/history-kinds';
import { Simulation } from '../simulation/simulation';
import type { HistoryEntry } from '../world/history';
import type { World } from '../world/world';
import { parseArguments } from './arguments';
import { CliError } from './cli-error';
import { printJsonLine } from './json-line';
import { readTranscript } from './transcript';
import { seconds, TranscriptPlayer } from './transcript-player';
import { WORLD_OPTIONS, worldFor } from './world-options';
import { writeOutput } from './write-output';

/** `quorate run`: plays a transcript and prints one JSON line per step. */
export async function runCommand(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseArguments(args, {
    ...WORLD_OPTIONS,
    check: { type: 'boolean', default: false },
    effects: { type: 'boolean', default: false },
    save: { type: 'string' },
    json: { type: 'boolean', default: false },
  });
  const file = positionals[0];
  if (file === undefined || positionals.length > 1) throw new CliError('run takes one FILE, or - for standard input');
  if (values.check) {
    if (values.json) throw new CliError('--check and --json exclude each other');
    const { status, world } = await (await import('./check')).checkProcedure(file, values);
    if (values.save !== undefined) await save(values.save, world);
    return status;
  }

  const world = await worldFor(values);
  const entries = readTranscript(file, Object.keys(world.machines), values.save !== undefined);
  const simulation = new Simulation(world);
  const player = new TranscriptPlayer(simulation);
  for (const note of player.cluster.notes) process.stderr.write(`quorate: ${note}\n`);
  const start = simulation.world.now;
  const stepEffects = values.effects && (await import('./step-effects')).stepEffects;
  let failed = false;
  for (const entry of entries) {
    const before = simulation.world;
    const result = await player.play(entry);
    await printJsonLine(stepEffects ? { ...result, effects: stepEffects(before, simulation.world) } : result);
    if (entry.kind === 'fault' && 'error' in result) {
      process.stderr.write(`quorate: line ${entry.line}: ${result.error}\n`);
      failed = true;
    }
    for (const danger of dangersSince(simulation.world, before.sequence, start)) await printJsonLine(danger);
  }
  const changes = world.rehearsal && (await import('../incidents/rehearsal/changes')).changesOf(simulation.world);
  if (changes?.difference) await printJsonLine({ t: seconds(simulation.world.now - start), changes });
  if (values.save !== undefined) await save(values.save, simulation.closed());
  return failed ? 1 : 0;
}

async function save(file: string, world: World): Promise<void> {
  const { packWorld } = await import('../engine/persistence/world-file');
  writeOutput(file, packWorld(world));
}

/** The safety violations recorded since sequence number `before`, each with its causes, nearest first. */
function dangersSince(world: World, before: number, start: number): object[] {
  const shown = ({ time, kind, machine, facts }: HistoryEntry) => ({
    t: seconds(time - start),
    kind,
    machine,
    ...facts,
  });
  return world.history
    .filter(({ id, kind }) => id >= before && matchesKind(kind, ['danger.*']))
    .map((entry) => {
      const causes = causesOf(world, entry.id).slice(1).map(shown);
      const danger = entry.kind.replace('danger.', '');
      return { t: seconds(entry.time - start), danger, ...entry.facts, causes };
    });
}
