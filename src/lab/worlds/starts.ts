/** The worlds in which labs began, for the trial that compares with them. Saved work doesn't include its start. */
import type { World } from '../../world/world';
import type { Lab } from '../format/model';

/** By the lab's exam, which the copies of one student's lab share. */
const starts = new WeakMap<Lab['exam'], () => Promise<World>>();

export function rememberStart({ exam }: Lab, world: World): void {
  starts.set(exam, () => Promise.resolve(world));
}

/** Says how to build the start again, should it be needed. */
export function offerStart({ exam }: Lab, build: () => Promise<World>): void {
  if (!starts.has(exam)) starts.set(exam, build);
}

export const knownStart = ({ exam }: Lab): Promise<World> | undefined => starts.get(exam)?.();
