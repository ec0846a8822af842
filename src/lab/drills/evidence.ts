import { readFileIfThere } from '../../machine/files';
import type { World } from '../../world/world';
import { Sandbox } from '../grading/sandbox';
import type { AnswerKey } from './answer-key';

type KeyClue = AnswerKey['causes'][number]['clues'][number];

const PACEMAKER_LOG = '/var/log/pacemaker/pacemaker.log';

/** The lines of a clue's output that show it. The command runs in a copy of the world. */
export async function clueLines({ machine, command, shows }: KeyClue, world: World): Promise<string[]> {
  if (world.machines[machine]?.power !== 'running') return [];
  const { stdout, stderr } = await new Sandbox(world).type({ machine, command });
  const output = stdout + stderr;
  // A pattern may span lines, to say that something is missing between them.
  const found = [...output.matchAll(new RegExp(`^.*(?:${shows}).*$`, 'gm'))];
  return [...new Set(found.flatMap(([lines]) => lines.split('\n')))];
}

/**
 * The first journal entry with each message that matches, from all machines in the order of time. What no journal has, such as
 * a change of the configuration, is looked for in pacemaker.log. `since`: Unix seconds.
 */
export function logLines(pattern: string, world: World, since: number): string[] {
  const shows = new RegExp(pattern);
  const machines = Object.values(world.machines);
  const entries = machines
    .flatMap(({ name, log }) => log.map((entry) => ({ ...entry, machine: name, time: world.epoch + entry.time })))
    .filter(({ time, message }) => time >= since * 1000 && shows.test(message))
    .sort((x, y) => x.time - y.time);
  const gists = entries.map(({ machine, message }) => `${machine} ${message.replace(/\b\d+/g, '')}`);
  const journal = entries
    .filter((_, at) => gists.indexOf(gists[at] as string) === at)
    .map(
      ({ time, machine, identifier, message }) =>
        `${new Date(time).toISOString().slice(11, 19)} ${machine} ${identifier}: ${message.trim()}`,
    );
  if (journal.length > 0) return journal;
  return machines.flatMap((machine) =>
    (readFileIfThere(machine, PACEMAKER_LOG) ?? '').split('\n').filter((line) => shows.test(line)),
  );
}
