import type { Cause } from './cause';
import { EDITION, existedIn } from './edition';

/** A cause's id is the name of its file. */
export const causeIdOf = (file: string): string => file.replace(/^.*[/\\]|\.ya?ml$/g, '');

/** They aren't validated here, where a student waits: a test reads each like an instructor's file. */
const FILES = import.meta.glob<Omit<Cause, 'id'>>('../../content/drills/causes/*.yaml', {
  query: '?data',
  import: 'default',
  eager: true,
});

const CAUSE_LIST: readonly Cause[] = Object.entries(FILES).map(([path, cause]) => ({ ...cause, id: causeIdOf(path) }));

/** The causes that come with Quorate, as of an edition. */
export function builtInCauses(edition = EDITION): Cause[] {
  return CAUSE_LIST.filter((cause) => existedIn(edition, cause));
}
