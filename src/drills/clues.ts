import { recover } from '../kernel/expected-errors';
import { entryOf } from '../kernel/records';
import { Sandbox } from '../simulation/scripts/sandbox';
import { BoundedRegExp } from '../text/regex/bounded-regexp';
import { PatternLimitError } from '../text/regex/limit';
import type { World } from '../world/world';
import type { AnswerKey } from './answer-key';

type KeyClue = AnswerKey['causes'][number]['clues'][number];

/** The lines of a clue's output that show it. The command runs in a copy of the world. Null if a pattern is too costly to match. */
export async function clueLines({ machine, command, shows, lacks }: KeyClue, world: World): Promise<string[] | null> {
  if (entryOf(world.machines, machine)?.power !== 'running') return [];
  const { stdout, stderr } = await new Sandbox(world).type({ machine, command });
  return recover(PatternLimitError, null, () => linesIn(stdout + stderr, shows, lacks));
}

function linesIn(output: string, shows: string, lacks: string | undefined): string[] {
  if (lacks !== undefined && new BoundedRegExp(lacks, 'm').test(output)) return [];
  // A pattern may span lines, to say that something is missing between them.
  const found = [...output.matchAll(new BoundedRegExp(`^.*(?:${shows}).*$`, 'gm'))];
  return [...new Set(found.flatMap(([lines]) => lines.split('\n')))];
}
