/** A student types a repair one command at a time. While a resource lacks its ticket constraint, it starts at both sites. */
import type { Command } from '../../analysis/diagnosis/cause';
import { clustersByName } from '../../lab/effects/cibs';
import type { World } from '../../world/world';
import type { Element } from '../../world/xml';
import { byId, walk } from '../../xml/walk';
import type { Inquiry } from '../chain/inquiry';
import { lineOn, typeLines } from '../repair/typing';

const boundIn = (cib: Element): string[] =>
  [...walk(cib)].flatMap(({ name, attributes }) => (name === 'rsc_ticket' ? (attributes.rsc ?? []) : []));

const isEnabled = (resource?: Element): boolean =>
  !!resource && ![...walk(resource)].some(({ attributes }) => /^stopped$/i.test(attributes.value ?? ''));

function hasFreed(start: World, world: World): boolean {
  return [...clustersByName(start)].some(([name, before]) => {
    const cib = clustersByName(world).get(name)?.cib;
    return !!cib && boundIn(before.cib).some((id) => !boundIn(cib).includes(id) && isEnabled(byId(cib, id)));
  });
}

/** Whether an enabled resource loses its ticket constraint after any of the commands. */
export async function freesFromTicket({ work, world }: Inquiry, commands: readonly Command[]): Promise<boolean> {
  if ([...clustersByName(world).values()].every(({ cib }) => boundIn(cib).length === 0)) return false;

  const lines = commands.map(({ machine, text }) => lineOn(machine, text));
  return (await typeLines(work.lab, world, lines)).some((typed) => hasFreed(world, typed.world));
}
