import type { Fork } from './fork';
import { liftBan, move } from './move';
import { bringBack } from './reboot';
import { isReplicated } from './replication';
import type { Skip } from './skip';

/** Puts a service on a node. Unlike a move, it leaves the cluster whole, and free to put the service elsewhere again. */
export async function handOver(fork: Fork, id: string, machine: string): Promise<Skip | null> {
  if (!fork.expected.some((service) => service.id === id)) return 'gone';
  const holders = () => fork.observer.stateOf({ id }).holders;
  const isThere = () => holders().includes(machine) && fork.isWell();
  if (isThere()) return null;

  const [former] = holders();
  const skip = await move(fork, id, machine);
  if (skip) return skip;
  await liftBan(fork, machine);
  if (!isThere() || (former && !(await bringBack(fork, former)))) return 'not-held';
  await fork.settle(() => fork.isWell() && isReplicated(fork));
  return isThere() ? null : 'not-held';
}
