import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { startWorld } from '../lab/worlds/worlds';
import { Simulation } from '../simulation/simulation';
import type { World } from '../world/world';
import { equalsRecorded } from './cut-text';
import { lineDifferences } from './differences';
import { type ConformanceResult, readJsonLines } from './recording';

interface Snippet {
  readonly id: string;
  readonly cmd: string;
  readonly stdout: string;
  readonly stderr: string;
  readonly rc: number;
}

/**
 * Replays what bash and the text tools did with what administrators type. Each snippet runs in a fork of the same
 * prepared machine; stdout, stderr and exit status must be equal to the byte.
 */
export async function runShellConformance(data: string, options: { filter?: string } = {}): Promise<ConformanceResult> {
  const setup = readFileSync(join(data, 'setup.sh'), 'utf8');
  const folder = /\bcd (\/\S+)/.exec(setup)?.[1];
  if (folder === undefined) throw new Error("setup.sh doesn't go to a folder");
  const world = await prepared(setup);
  const snippets = readJsonLines<Snippet>(join(data, 'snippets.jsonl')).filter(
    ({ id, cmd }) => options.filter === undefined || id === options.filter || cmd.includes(options.filter),
  );
  const failures: { id: string; detail: string }[] = [];
  for (const snippet of snippets) {
    const problem = await replay(world, folder, snippet);
    if (problem !== null) failures.push({ id: snippet.id, detail: `${snippet.cmd}\n${problem}` });
  }
  return { area: 'shell', passed: snippets.length - failures.length, total: snippets.length, failures };
}

async function prepared(setup: string): Promise<World> {
  const simulation = new Simulation(await startWorld('ready', 1));
  const { status, stderr } = await simulation.command('node1', `dnf -y install bc jq vim-common >/dev/null; ${setup}`);
  if (status !== 0) throw new Error(`setup.sh ended with status ${status}: ${stderr}`);
  return simulation.world;
}

async function replay(world: World, folder: string, snippet: Snippet): Promise<string | null> {
  const simulation = Simulation.ofFork(world);
  let result: { stdout: string; stderr: string; status: number };
  try {
    result = await simulation.command('node1', `cd ${folder}\n${snippet.cmd}`, {
      env: { LC_ALL: 'C.UTF-8' },
      limit: 60_000,
    });
  } catch (error) {
    return error instanceof Error ? (error.stack ?? error.message) : String(error);
  }
  const parts: string[] = [];
  if (result.status !== snippet.rc) parts.push(`rc: ${snippet.rc} wanted, ${result.status} got`);
  for (const stream of ['stdout', 'stderr'] as const) {
    if (!equalsRecorded(snippet[stream], result[stream]))
      parts.push(`${stream}:\n${lineDifferences(snippet[stream], result[stream])}`);
  }
  return parts.length > 0 ? parts.join('\n') : null;
}
