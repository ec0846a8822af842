/** Gives worlds and replays what the table of earlier behaviours has for their release. */
import { isBefore } from '../../kernel/release';
import { withWaiver } from '../../kernel/waivers';
import type { World } from '../../world/world';
import { EARLIER_BEHAVIOURS, type EarlierBehaviour, type InputRule, type Occasion } from './earlier-behaviours';
import { machineStates } from './systems';

export function behavioursFor(
  world: World,
  release: string,
  occasion: Occasion,
  commands: readonly string[] = [],
): EarlierBehaviour[] {
  return EARLIER_BEHAVIOURS.filter(
    (row) => (occasion === 'running' || isBefore(release, row.release)) && row.worlds[occasion]?.holds(world, commands),
  );
}

/** The waivers that a world needs after `release` has saved it. */
export function waiversOfSaved(world: World, release: string): string[] {
  const rows = new Set([...behavioursFor(world, release, 'saved'), ...behavioursFor(world, release, 'running')]);
  // A daemon from before the user's switch may still run, and must not bring its waiver back.
  const { droppedIn } = world.migration ?? {};
  const wanted = [...rows].filter((row) => droppedIn === undefined || isBefore(droppedIn, row.release));

  return wanted.flatMap(
    ({ waiver, errors }) =>
      waiver ?? machineStates(world).flatMap((machine) => errors?.find(world, machine, release) ?? []),
  );
}

/** Adds the waivers with which a start world is built again for the work of `release`. */
export function withWaiversOf(world: World, release: string, occasion: Occasion, commands?: readonly string[]): World {
  const waivers = behavioursFor(world, release, occasion, commands).flatMap(({ waiver }) => waiver ?? []);
  return waivers.reduce(withWaiver, world);
}

/** Whether a lab's set-up has the same waivers in two releases. */
export const hasSameSetUp = (a: string, b: string): boolean =>
  EARLIER_BEHAVIOURS.every(({ release, worlds }) => !worlds.setUp || isBefore(a, release) === isBefore(b, release));

/** The settings of a process table that replays the input of `release`. */
export function inputRulesOf(release: string): Partial<Record<InputRule, boolean>> {
  return Object.fromEntries(
    EARLIER_BEHAVIOURS.flatMap((row) => (row.input ? [[row.input, !isBefore(release, row.release)]] : [])),
  );
}
