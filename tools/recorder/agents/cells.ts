// The recorded cells of the table: a file for each agent, and a line for each cell.
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { readJsonLines } from '../../../src/conformance/recording';
import { type Agent, type State, TABLE_FOLDER } from './states';
import { setupOf, trialsOf } from './trials';

export interface Cell {
  readonly state: string;
  readonly action: string;
  /** 124 if the action timed out. */
  readonly rc: number;
  readonly output: string;
  /** What the agent's `left` printed when the state had been brought about, and after the action. */
  readonly before: string;
  readonly left: string;
  /** Of the commands that were recorded. */
  readonly digest: string;
}

export const recordingOf = (agent: Agent): string => join(TABLE_FOLDER, `${agent.name.replace(':', '-')}.jsonl`);

export function digestOf(agent: Agent, state: State): string {
  const commands = JSON.stringify([setupOf(agent), trialsOf(agent, state)]);
  return createHash('sha256').update(commands).digest('hex').slice(0, 8);
}

/** Leaves out the cells whose commands have changed since they were recorded. */
export function readCells(agent: Agent): Cell[] {
  const path = recordingOf(agent);
  const cells = existsSync(path) ? readJsonLines<Cell>(path) : [];
  return Object.entries(agent.states).flatMap(([name, state]) => {
    const digest = digestOf(agent, state);
    return cells.filter((cell) => cell.state === name && cell.digest === digest);
  });
}
