// The agents of the table and their bad states, which test/recordings/agent-table/README.md describes.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { readReference } from '../../../src/simulation/support/entries';
import reference from '../../../src/simulation/support/reference.json';

export const TABLE_FOLDER = 'test/recordings/agent-table';

/** Null leaves a parameter out. */
export type Parameters = Readonly<Record<string, string | number | boolean | null>>;

export interface State {
  /** The agent is started before anything is broken. */
  readonly started?: boolean;
  readonly parameters?: Parameters;
  /** Parameters that differ from those with which the agent was started. */
  readonly changed?: Parameters;
  /** Instead of the agent's. */
  readonly timeout?: number;
  /** Instead of the agent's. */
  readonly left?: string;
  /** The command that brings the state about. */
  readonly run?: string;
  /** Files that are away while an action runs. */
  readonly hide?: readonly string[];
  /** What a real node needs before the agent's `reset`. */
  readonly undo?: string;
}

export interface Agent {
  /** `provider:type`. */
  readonly name: string;
  readonly kernel?: boolean;
  /** The node runs Pacemaker, because the agent sets attributes. */
  readonly cluster?: boolean;
  readonly promotable?: boolean;
  /** The agent may try until its time is up, so it gets no extra time on a real kernel. */
  readonly retries?: boolean;
  /** Of each action, in seconds. */
  readonly timeout?: number;
  readonly parameters?: Parameters;
  readonly setup?: string;
  /** Prints what an action has left behind. */
  readonly left?: string;
  /** Returns a real node to where `setup` left it. The simulator copies its world instead. */
  readonly reset?: string;
  /** Why the agent is recorded only without the software that it manages. */
  readonly limit?: string;
  readonly states: Readonly<Record<string, State>>;
}

export function readAgents(): Agent[] {
  const folder = join(TABLE_FOLDER, 'states');
  return readdirSync(folder).flatMap((file) => {
    const agents: Record<string, Omit<Agent, 'name'>> = parse(readFileSync(join(folder, file), 'utf8'), {
      merge: true,
    });
    return Object.entries(agents).map(([name, agent]) => ({ ...agent, name }));
  });
}

/** Why each of the other simulated agents is not in the table. */
export const readUnrecorded = (): Record<string, string> =>
  parse(readFileSync(join(TABLE_FOLDER, 'unrecorded.yaml'), 'utf8'));

export const simulatedAgents = (): string[] =>
  readReference(reference)
    .filter(({ kind, of, state }) => kind === 'agent' && of === '' && state === 'works')
    .map(({ name }) => name.replace('ocf:', ''));
