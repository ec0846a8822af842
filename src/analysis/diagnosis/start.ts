import { entryOf } from '../../kernel/records';
import { quoteSingle } from '../../shell/bash/quote';
import type { Translated } from '../../text/translated';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { notOrdered } from '../causes/catalog';
import type { Cluster } from '../facts/clusters';
import { modelOf, writtenPrimitives } from '../facts/model';
import type { Primitive } from '../facts/primitives';
import { isOrdered } from '../facts/relations';
import { type Cause, type CauseKind, type Command, on } from './cause';
import { withNearName } from './near-names';

/** A start of a resource on a machine, whether or not it has been tried. */
export interface Start {
  readonly world: World;
  readonly cluster: Cluster;
  readonly primitive: Primitive;
  readonly machine: Machine;
}

type Placed = Pick<Start, 'primitive' | 'machine'>;

export const noun = (primitive: Primitive) => (primitive.class === 'stonith' ? 'stonith' : 'resource');
const assignment = (name: string, value: string) =>
  `${name}=${/^[\w./:@,-]*$/.test(value) ? value : quoteSingle(value)}`;

/** Sets a parameter, and forgets the failures that the old value caused. */
export function update(machine: Machine, primitive: Primitive, name: string, value: string, replaced = ''): Command {
  const pcs = (verb: string) => `pcs ${noun(primitive)} ${verb} ${primitive.id}`;
  return on(machine, `${pcs('update')} ${replaced && `${replaced}= `}${assignment(name, value)} && ${pcs('cleanup')}`);
}

/** A cause that keeps a resource from starting on a machine. `why` is a sentence. */
export function cannotStart(kind: CauseKind, { primitive, machine }: Placed, why: Translated, fix?: Command): Cause {
  const { id } = primitive;
  return {
    kind,
    resource: id,
    machine: machine.name,
    text: {
      ko: `${id} 리소스는 ${machine.name}에서 시작할 수 없습니다. ${why.ko}`,
      en: `${id} can't start on ${machine.name}. ${why.en}`,
    },
    look: on(machine, `pcs ${noun(primitive)} config ${id}`),
    ...(fix && { fix }),
  };
}

/** A parameter names something that doesn't exist. With a near name, that is the fix. */
export function noSuchThing(kind: CauseKind, { primitive, machine }: Placed, name: string, near?: string): Cause {
  const given = `${name}=${entryOf(primitive.parameters, name)}`;
  const why = withNearName({ ko: `${given}에 해당하는 것이 없습니다.`, en: `${given} doesn't exist.` }, near);
  const fix = near === undefined ? undefined : update(machine, primitive, name, near);
  return { ...cannotStart(kind, { primitive, machine }, why, fix), subject: `${primitive.id}:${name}` };
}

/** Nothing makes the resource wait for one that it needs. Only within a group is there just one way to fix that. */
export function missingOrder(start: Start, provider: Primitive | undefined, describe = notOrdered): Cause[] {
  const { id, parents } = start.primitive;
  const cluster = modelOf(start.cluster.cib);
  const [user, needed] = [id, provider?.id].map((each) => writtenPrimitives(cluster).find((it) => it.baseId === each));
  if (!provider || !user || !needed || isOrdered({ cluster }, user, needed)) return [];
  const group = parents.at(-1);
  const reorder = `pcs resource group add ${group} ${id} --after ${provider.id} && pcs resource cleanup ${id}`;
  const fix = group !== undefined && group === provider.parents.at(-1) ? on(start.machine, reorder) : undefined;
  return [cannotStart('missing-order', start, describe(id, provider.id), fix)];
}
