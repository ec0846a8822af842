/** The services that a configuration asks for. */
import { weakMemoize } from '../../kernel/memoize';
import { Role } from '../../pacemaker/scheduler/model/role';
import { isConnectionAgent } from '../../pacemaker/scheduler/state/configuration/resource-options';
import type { Element } from '../../world/xml';
import { modelOf } from '../facts/model';
import { type Primitive, primitivesIn } from '../facts/primitives';
import { type Colocations, colocationsIn } from './colocations';

/** A top-level resource other than a fence device or a remote connection: a primitive, a group or a clone. */
export interface Service {
  readonly id: string;
  readonly kind: 'single' | 'clone' | 'promotable';
  /** Those that are meant to run or, in a disabled service, all. A unit's type has no `.service`. */
  readonly primitives: readonly Primitive[];
  /** The end of a group, from its first disabled member on, if members before that still run. */
  readonly disabled: readonly Primitive[];
  readonly isDisabled: boolean;
  /** Each instance of this clone is ordered only after the other clones' instances on its own node. */
  readonly isInterleaved: boolean;
}

export interface Configuration {
  readonly services: readonly Service[];
  readonly colocations: Colocations;
}

/** Reads a CIB, or its `configuration` element. */
export const configurationOf = weakMemoize((configuration: Element): Configuration => {
  const model = modelOf(configuration);
  const all = primitivesIn(configuration)
    .filter((primitive) => primitive.class !== 'stonith' && !isConnectionAgent(primitive))
    .map((primitive) => ({ ...primitive, type: primitive.type.replace(/\.service$/, '') }));
  const services = model.all.flatMap((top): Service[] => {
    const members = all.filter(({ id, parents }) => (parents[0] ?? id) === top.id);
    if (members.length === 0 || top.kind === 'bundle') return [];
    // The rest of a group waits for a disabled member.
    const end = members.findIndex(({ id }) => model.instancesOf(id)[0]?.targetRole === Role.Stopped);
    const primitives = end > 0 ? members.slice(0, end) : members;
    const kind = top.kind !== 'clone' ? 'single' : top.promotable ? 'promotable' : 'clone';
    return [
      {
        id: top.id,
        kind,
        primitives,
        disabled: members.slice(primitives.length),
        isDisabled: end === 0,
        isInterleaved: top.kind === 'clone' && top.interleave,
      },
    ];
  });
  return { services, colocations: colocationsIn(model, services) };
});

export const addressesOf = ({ primitives }: Service): string[] => primitives.flatMap(({ address }) => address ?? []);
export const directoriesOf = ({ primitives }: Service): string[] =>
  primitives.flatMap(({ directory }) => directory ?? []);
