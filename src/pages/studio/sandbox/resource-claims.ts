/** Claims about which resources there are. */

import type { Element } from '../../../world/xml';
import { walk } from '../../../xml/walk';
import { type Claim, type Claims, type ClusterContext, celCall, celList, celText, having } from './claim';
import { CLAIMS } from './claim-messages';

const isResource = ({ name }: Element) => ['primitive', 'group', 'clone'].includes(name);
const idOf = ({ attributes }: Element) => attributes.id ?? '';

export const resourcesIn = (configuration?: Element): Element[] =>
  configuration ? [...walk(configuration)].filter(isResource) : [];

export const exists = (witness: string, id: string): string =>
  celCall('cib', witness, `//resources//*${having({ id })}`);

export const configuredCorrectly = (id: string): Claim['discreet'] => ({
  subject: `resource ${id}`,
  outcome: `${id} runs`,
  name: `${id} configured`,
  text: CLAIMS.configured(id),
});

export function* resourceClaims(context: ClusterContext): Claims {
  for (const resource of resourcesIn(context.configuration)) {
    yield resource.name === 'primitive' ? primitiveClaim(resource, context) : collectiveClaim(resource, context);
  }
}

function primitiveClaim(
  { attributes }: Element,
  { witness, configuration, initial }: ClusterContext,
): Omit<Claim, 'machine'> {
  const { id = '', type = '' } = attributes;
  const known = [initial, configuration].flatMap(resourcesIn).filter((each) => each.attributes.type === type);
  // One with a mistyped id holds the address or disk, so pcs refuses to create the right one.
  const strays = `${celCall('resources', type)}.filter(r, r.agent.endsWith(${celText(type)}) && !(r.id in ${celList([...new Set(known.map(idOf))])}))`;
  return {
    name: `resource ${id}`,
    holds: celCall('cib', witness, `//primitive${having({ id, type })}`),
    text: CLAIMS.primitive(id, type),
    opposite: CLAIMS.noResource(id),
    repair: {
      slip: 'misnamed',
      when: `size(${strays}) > 0`,
      command: `pcs ${attributes.class === 'stonith' ? 'stonith' : 'resource'} delete fact(${strays}[0].id)`,
    },
  };
}

function collectiveClaim(resource: Element, { witness }: ClusterContext): Omit<Claim, 'machine'> {
  const { name: kind, children } = resource;
  const id = idOf(resource);
  const members = children.filter(isResource).map(idOf);
  const inOrder = members.map((member) => `*${having({ id: member })}`).join('/following-sibling::');
  // One by one, because pcs refuses the whole list if any of them is in the group already.
  const regroup = members.map(
    (member, at) => `pcs resource group add ${id} ${member}${at > 0 ? ` --after ${members[at - 1]}` : ''}`,
  );
  return {
    name: `resource ${id}`,
    holds: celCall('cib', witness, `//${kind}${having({ id })}/${inOrder}`),
    text: CLAIMS.collective(kind, id, members),
    opposite: CLAIMS.noResource(id),
    repair: {
      when: members.map((member) => exists(witness, member)).join(' && '),
      command: kind === 'group' ? regroup.join('; ') : `pcs resource clone ${members[0]} ${id}`,
    },
  };
}
