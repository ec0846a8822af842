import type { Element } from '../../../../world/xml';
import type { Colocation } from '../../model/constraints';
import type { Resource } from '../../model/resource';
import { parseRole, Role } from '../../model/role';
import { parseScore } from '../../model/score';
import { parseBoolean } from '../../values/interval';
import type { Reader } from '../reader';
import { endOf, neighbours, product, type References, type ResourceSet } from './references';

type Pair = readonly [dependent: Resource, primary: Resource];

function restriction(text: string | undefined): Role {
  const role = parseRole(text);
  return role === Role.Started ? Role.Unknown : role;
}

/**
 * The colocation pairs within a sequential set. Each member is colocated with its neighbor or, for a negative score,
 * with every earlier member.
 */
function pairsWithin({ members, sequential, attributes }: ResourceSet, score: number): Pair[] {
  if (!sequential) return [];
  if (score < 0) return members.flatMap((member, index) => product([member], members.slice(0, index)));
  return (attributes.ordering ?? 'group') === 'group'
    ? neighbours(members).map(([a, b]) => [b, a])
    : neighbours(members);
}

export function readColocation(reader: Reader, references: References, xml: Element): Colocation[] {
  const { id: source = '', influence, 'node-attribute': nodeAttribute = '#uname', ...attributes } = xml.attributes;
  const influences = parseBoolean(influence);
  if (influence !== undefined && influences === null)
    reader.reportProblem(
      'error',
      'unpack_influence',
      `Constraint '${source}' has invalid value for influence (using default)`,
    );
  const colocate = (pairs: readonly Pair[], score: number, role?: string, withRole?: string): Colocation[] =>
    (score === 0 ? [] : pairs).map(([dependent, primary]) => ({
      source,
      dependent,
      primary,
      score,
      dependentRole: restriction(role),
      primaryRole: restriction(withRole),
      nodeAttribute,
      influence: influences ?? dependent.critical,
    }));

  const score = parseScore(attributes.score);
  const sets = references.sets(xml);
  if (!sets) {
    const dependents = references.side(xml, 'rsc', 'unpack_colocation_tags');
    const primaries = dependents && references.side(xml, 'with-rsc', 'unpack_colocation_tags');
    if (primaries && references.isGrouping(attributes.rsc) && references.isGrouping(attributes['with-rsc'])) {
      const message = `Ignoring constraint '${source}' because two templates or tags cannot be colocated`;
      reader.reportProblem('error', 'unpack_colocation_tags', message);
      return [];
    }
    return colocate(
      product(dependents ?? [], primaries ?? []),
      score,
      attributes['rsc-role'],
      attributes['with-rsc-role'],
    );
  }
  return sets.flatMap((set, index) => {
    const { role, score: own } = set.attributes;
    const inner = own === undefined ? score : parseScore(own);
    const before = sets[index - 1];
    return [
      ...colocate(pairsWithin(set, inner), inner, role, role),
      ...(before
        ? colocate(product(endOf(before, 'first'), endOf(set, 'last')), score, before.attributes.role, role)
        : []),
    ];
  });
}
