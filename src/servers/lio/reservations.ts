import type { Access } from '../../storage/io';
import type { Path, Registration, Reservations } from '../../world/lio';
import { saveReservations } from './aptpl';
import { draftOf, type Store } from './backstores';
import { isOn } from './settings';
import { discard } from './state';

/** The types of reservation of SPC-3, by their numbers. */
export const RESERVATION_TYPES: Readonly<Record<number, string>> = {
  1: 'Write Exclusive',
  3: 'Exclusive Access',
  5: 'Write Exclusive, registrants only',
  6: 'Exclusive Access, registrants only',
  7: 'Write Exclusive, all registrants',
  8: 'Exclusive Access, all registrants',
};

/** A PERSISTENT RESERVE OUT command. Keys are as in a registration; `0` is none. */
export interface ReserveOut {
  readonly action: 'register' | 'register-ignore' | 'reserve' | 'release' | 'clear' | 'preempt' | 'preempt-abort';
  /** The sender's own. */
  readonly key: string;
  /** The new one, or the victim's. */
  readonly actionKey: string;
  readonly type: number;
  readonly persistent: boolean;
}

export type Sense = 'conflict' | 'not-ready' | 'illegal';

export const samePath = (one: Path, other: Path): boolean =>
  one.initiator === other.initiator && one.isid === other.isid && one.target === other.target && one.tag === other.tag;

const pathOf = ({ initiator, isid, target, tag }: Path): Path => ({ initiator, isid, target, tag });

/** Whether every registrant is a holder. */
export const isOfAll = ({ type = 0 }: Reservations): boolean => type >= 7;

/** Whether the reservation keeps a request out. */
export function conflicts({ type, registrations }: Reservations, path: Path, access: Access): boolean {
  if (type === undefined || (access === 'read' && [1, 5, 7].includes(type))) return false;
  const own = registrations.find((each) => samePath(each, path));
  return !own || (type < 5 && !own.holder);
}

/** Carries a command out on a draft. Undefined: it is done. */
export function reserveOut(store: Store, path: Path, command: ReserveOut): Sense | undefined {
  const backstore = draftOf(store);
  const { reservations } = backstore;
  const own = reservations.registrations.find((each) => samePath(each, path));
  const { action, key } = command;
  if (action === 'register' || action === 'register-ignore') {
    if (action === 'register' && key !== (own?.key ?? '0')) return 'conflict';
    if (!own && command.actionKey === '0') return undefined;
    register(reservations, own, path, command.actionKey);
    if (command.persistent || isOn(backstore, 'force_pr_aptpl')) reservations.persistent = true;
    else delete reservations.persistent;
    return saveReservations(store.world, store.machine, backstore) ? undefined : 'not-ready';
  }
  // LIO departs from the standard here: a stranger gets a conflict only where there is something to conflict with.
  if (!own) return reservations.type !== undefined || action.startsWith('preempt') ? 'conflict' : 'not-ready';
  if (own.key !== key) return 'conflict';
  const sense = { reserve, release, clear, preempt, 'preempt-abort': preempt }[action](reservations, own, command);
  if (!sense && reservations.persistent) saveReservations(store.world, store.machine, backstore);
  return sense;
}

function register(reservations: Reservations, own: Registration | undefined, path: Path, key: string): void {
  reservations.generation++;
  discard(reservations.preempted ?? [], (each) => samePath(each, path));
  if (!own) reservations.registrations.push({ ...pathOf(path), key });
  else if (key !== '0') own.key = key;
  else unregister(reservations, (each) => samePath(each, path));
}

/** A reservation ends with its holder's key. An all-registrants reservation ends with the last key. */
function unregister(reservations: Reservations, fits: (registration: Registration) => boolean): void {
  const { registrations } = reservations;
  discard(registrations, fits);
  if (registrations.some(({ holder }) => holder)) return;
  if (registrations[0] && isOfAll(reservations)) registrations[0].holder = true;
  else delete reservations.type;
}

function reserve(reservations: Reservations, own: Registration, { type }: ReserveOut): Sense | undefined {
  if (!RESERVATION_TYPES[type]) return 'illegal';
  if (reservations.type !== undefined)
    return reservations.type === type && (own.holder || isOfAll(reservations)) ? undefined : 'conflict';
  reservations.type = type;
  own.holder = true;
  return undefined;
}

function release(reservations: Reservations, own: Registration, { type }: ReserveOut): Sense | undefined {
  if (!own.holder && !isOfAll(reservations)) return undefined;
  if (type !== reservations.type) return 'conflict';
  delete reservations.type;
  for (const each of reservations.registrations) delete each.holder;
  return undefined;
}

function clear(reservations: Reservations): undefined {
  reservations.generation++;
  unregister(reservations, () => true);
}

function preempt(reservations: Reservations, own: Registration, { actionKey, type }: ReserveOut): Sense | undefined {
  const takesAll = actionKey === '0';
  if (!RESERVATION_TYPES[type] || (takesAll && !isOfAll(reservations))) return 'illegal';
  const named = reservations.registrations.filter(({ key }) => takesAll || key === actionKey);
  if (named.length === 0) return 'conflict';
  const takesOver = takesAll || (!isOfAll(reservations) && named.some(({ holder }) => holder));
  const victims = named.filter((each) => !takesOver || !samePath(each, own)).map(pathOf);
  unregister(reservations, (each) => victims.some((victim) => samePath(victim, each)));
  reservations.preempted ??= [];
  reservations.preempted.push(...victims);
  reservations.generation++;
  if (takesOver) {
    reservations.type = type;
    own.holder = true;
  }
  return undefined;
}
