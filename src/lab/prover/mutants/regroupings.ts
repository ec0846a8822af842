/** A group says the same as a colocation and an order between each member and the next. */

import { clustersOf } from '../../../analysis/facts/clusters';
import { entryOf } from '../../../kernel/records';
import type { ScriptStep } from '../../../simulation/scripts/script';
import type { World } from '../../../world/world';
import type { Element } from '../../../world/xml';
import { descendant } from '../../../xml/walk';
import type { Lab } from '../../format/model';
import { hasPackage } from './cluster-shell';
import { appended, type Mutant } from './mutant';
import { goalsMention, wordsOfTask } from './task';

/** The commands work on a file, so that the cluster never sees half of the change. */
const FILE = '/tmp/variant.xml';
const PCS = `pcs -f ${FILE}`;

interface Regrouping {
  readonly change: string;
  readonly commands: readonly string[];
}

const idOf = ({ attributes }: Element) => attributes.id ?? '';
const section = (cib: Element, name: string) => descendant(cib, 'configuration', name)?.children ?? [];

function groupsForConstraints(cib: Element, existing: ReadonlySet<string>): Regrouping[] {
  const constraints = section(cib, 'constraints').filter((each) => !existing.has(idOf(each)));
  const kindOf = (id?: string) => section(cib, 'resources').find((each) => idOf(each) === id)?.name;
  return constraints.flatMap(({ attributes: { id, rsc, 'with-rsc': needed, score } }) => {
    const order = constraints.find(({ attributes }) => attributes.first === needed && attributes.then === rsc);
    const kind = kindOf(needed);
    if (!order || score !== 'INFINITY' || kindOf(rsc) !== 'primitive' || (kind !== 'group' && kind !== 'primitive'))
      return [];
    const add = `resource group add ${kind === 'group' ? needed : `${needed}-group ${needed}`} ${rsc}`;
    return {
      change: `${id}, ${idOf(order)} → pcs ${add}`,
      commands: [`${PCS} constraint delete ${id} ${idOf(order)}`, `${PCS} ${add}`],
    };
  });
}

/** What depended on the group now depends on its last member, and what bound the group binds its first. */
function handedOver({ name, attributes }: Element, group: string, members: readonly string[]): string[] {
  return ['rsc', 'then', 'with-rsc', 'first']
    .filter((key) => entryOf(attributes, key) === group)
    .map((key) => {
      const member = members.at(key === 'rsc' || key === 'then' ? 0 : -1);
      return `CIB_file=${FILE} cibadmin --modify --xml-text '<${name} id="${attributes.id}" ${key}="${member}"/>'`;
    });
}

function constraintsForGroups(cib: Element, kept: ReadonlySet<string>): Regrouping[] {
  return section(cib, 'resources').flatMap((group) => {
    const id = idOf(group);
    if (group.name !== 'group' || kept.has(id)) return [];
    const members = group.children.filter(({ name }) => name === 'primitive').map(idOf);
    return {
      change: `group ${id} → colocation + order`,
      commands: [
        ...section(cib, 'constraints').flatMap((constraint) => handedOver(constraint, id, members)),
        `${PCS} resource ungroup ${id}`,
        ...members
          .slice(1)
          .flatMap((member, at) => [
            `${PCS} constraint colocation add ${member} with ${members[at]}`,
            `${PCS} constraint order ${members[at]} then ${member}`,
          ]),
      ],
    };
  });
}

/** The solution's groups as constraints and the reverse, unless the lab prescribes the form or the start has it. */
export function regroupings(
  lab: Lab,
  steps: readonly ScriptStep[],
  solved: World,
  existing: ReadonlySet<string>,
): Mutant[] {
  const clusters = clustersOf(solved).filter(({ machine }) => hasPackage(machine, 'pcs'));

  return clusters.flatMap(({ cib, machine }) =>
    [
      ...(goalsMention(lab, /(colocation|order) constraint|(코로케이션|순서) 제약/i)
        ? []
        : groupsForConstraints(cib, existing)),
      ...(goalsMention(lab, /(?<!volume )\bgroup|(?<!볼륨 )그룹/i)
        ? []
        : constraintsForGroups(cib, new Set([...existing, ...wordsOfTask(lab)]))),
    ].map(({ change, commands }) => {
      const line = [`pcs cluster cib ${FILE}`, ...commands, `pcs cluster cib-push ${FILE} --config`].join(' && ');
      return { ...appended(steps, machine.name, line), change };
    }),
  );
}
