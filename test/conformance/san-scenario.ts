// The format of test/recordings/san, which the recorder writes and san.test.ts replays.
import { readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { readJsonLines } from '../../src/conformance/recording';

type Start = ({ readonly world: string } | { readonly after: string }) & {
  /** Gives the simulated machines what the recorded one had. */
  readonly simulatorOnly?: readonly string[];
  readonly steps: readonly string[];
};

interface Step {
  /** A pause has `wait` instead, in seconds. */
  readonly cmd?: string;
  readonly wait?: number;
  /** The outputs are missing until the step has been recorded. */
  readonly stdout?: string;
  readonly stderr?: string;
  readonly rc?: number;
  readonly setup?: boolean;
  /** Why the step is played but not compared. */
  readonly skip?: string;
}

export interface SanScenario {
  readonly name: string;
  readonly start: string;
  readonly world: string;
  /** The lines that lead to the start, such as `node1# COMMAND` and `wait# 10`. */
  readonly simulatedSetup: readonly string[];
  readonly realSetup: readonly string[];
  readonly steps: readonly Step[];
}

export function readSanScenario(path: string): SanScenario {
  const starts: Record<string, Start> = JSON.parse(readFileSync(join(dirname(path), 'starts.json'), 'utf8'));
  const [{ start }, ...steps] = readJsonLines(path) as [{ start: string }, ...Step[]];

  function resolve(name: string): { world: string; chain: Start[] } {
    const found = starts[name];
    if (!found) throw new Error(`${path}: starts.json has no start "${name}"`);
    const { world, chain } = 'after' in found ? resolve(found.after) : { world: found.world, chain: [] };
    return { world, chain: [...chain, found] };
  }

  const { world, chain } = resolve(start);
  return {
    name: basename(path, '.jsonl'),
    start,
    world,
    simulatedSetup: chain.flatMap((each) => [...(each.simulatorOnly ?? []), ...each.steps]),
    realSetup: chain.flatMap((each) => each.steps),
    steps,
  };
}
