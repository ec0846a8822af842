import { peek, plain } from '../../kernel/plain';
import { profileOf } from '../../machine/distribution/profile';
import type { Lio, Path, PortalGroup } from '../../world/lio';
import type { Machine } from '../../world/machine';

/** The target refuses a change, in the words of its tools. */
export class LioError extends Error {
  override readonly name = 'LioError';
}

export const CONFIGFS = '/sys/kernel/config/target';

const unconfigured = (): Lio => ({ backstores: [], targets: [], discovery: {} });

/** A machine's target, to look at. */
export function lioOf(machine: Machine): Lio {
  return plain(peek(machine, 'lio')) ?? unconfigured();
}

/** A draft's target, to change. */
export function openLio(machine: Machine): Lio {
  machine.lio ??= unconfigured();
  return machine.lio;
}

export const allGroups = (lio: Lio): PortalGroup[] => lio.targets.flatMap(({ groups }) => groups);

export function groupAt(lio: Lio, { target, tag }: Pick<Path, 'target' | 'tag'>): PortalGroup | undefined {
  return lio.targets.find(({ wwn }) => wwn === target)?.groups.find((group) => group.tag === tag);
}

/** Where the target keeps what outlasts a boot. */
export function configDirectory(machine: Machine): string {
  return profileOf(machine).target.configDirectory;
}

export const saveFile = (machine: Machine): string => `${configDirectory(machine)}/saveconfig.json`;

/** Takes what fits out of a draft's list. Gives whether there was any. */
export function discard<T>(list: T[], fits: (item: T) => boolean): boolean {
  const { length } = list;
  for (let at = length - 1; at >= 0; at--) if (fits(list[at] as T)) list.splice(at, 1);
  return list.length < length;
}

/** The lowest number from `first` on that isn't taken. */
export function firstFree(taken: readonly number[], first = 0): number {
  const known = new Set(taken);
  let number = first;
  while (known.has(number)) number++;
  return number;
}
