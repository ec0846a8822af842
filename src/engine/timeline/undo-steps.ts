/** The undo steps of the present work, and what was typed in each. */
import type { Command } from '../../analysis/diagnosis/cause';
import type { HistoryEntry } from '../../world/history';
import type { World } from '../../world/world';
import type { EngineContext } from '../context';
import type { Checkpoint } from './checkpoints';
import { leadsTo } from './leads-to';

export interface Step {
  readonly checkpoint: Checkpoint;
  /** The world at the next step. */
  readonly after: World;
}

/** The steps that led to the present, without those of abandoned branches and of earlier attempts. */
export function stepsOf({ persistence, world }: EngineContext): Step[] {
  const { all } = persistence.checkpoints;
  const restart = all.findLastIndex(({ label }) => ['reset', 'import', 'backup'].includes(label));
  const path = all.slice(restart + 1).filter((checkpoint) => leadsTo(checkpoint.world, world));

  return path.map((checkpoint, at) => ({ checkpoint, after: path[at + 1]?.world ?? world }));
}

/** Undefined for a fault's step. */
export function firstLineOf({ label }: Checkpoint): Command | undefined {
  const [, machine, text] = /^(\S+)# (.*)$/s.exec(label) ?? [];
  return machine && text ? { machine, text: text.trim() } : undefined;
}

export const entriesOf = ({ checkpoint, after }: Step): HistoryEntry[] =>
  after.history.filter(({ id }) => id >= checkpoint.world.sequence);
