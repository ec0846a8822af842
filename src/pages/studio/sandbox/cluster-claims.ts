import { type ClusterFacts, worldFacts } from '../../../analysis/facts/world-facts';
import { entryOf } from '../../../kernel/records';
import type { World } from '../../../world/world';
import { descendant } from '../../../xml/walk';
import { type Claim, type Claims, type ClusterContext, celCall, celList, celMember, celText, having } from './claim';
import { constraintClaims } from './constraint-claims';
import { operationClaims } from './operation-claims';
import { resourceClaims } from './resource-claims';
import { settingClaims } from './setting-claims';

/** Collects the claims about the cluster as seen from the `witness` machine. */
export function clusterClaims(world: World, witness: string, start: World, typed: string): Claim[] {
  const facts = entryOf(worldFacts(world).machines, witness)?.cluster;
  const [initial, configuration] = [start, world].map(({ machines }) => {
    const cib = entryOf(machines, witness)?.pacemaker?.cib;
    return cib ? descendant(cib, 'configuration') : undefined;
  });
  if (!facts || !configuration) return [];
  const context = { world, witness, configuration, initial, typed };
  return [
    ...[resourceClaims, operationClaims, settingClaims, constraintClaims, roles].flatMap((claims) => [
      ...claims(context),
    ]),
    ...state(`machines${celMember(witness)}.cluster`, facts),
  ].map((claim) => ({ ...claim, machine: null }));
}

function* state(subject: string, facts: ClusterFacts): Claims {
  yield {
    name: 'online',
    holds: `${subject}.online == ${celList(facts.online)}`,
    text: {
      ko: `온라인 노드는 ${facts.online.join(', ')}입니다.`,
      en: `The online nodes are ${facts.online.join(', ')}.`,
    },
  };
  for (const mode of ['standby', 'maintenance'] as const)
    for (const node of facts[mode])
      yield {
        name: `${mode} ${node.split('.')[0]}`,
        holds: `${celText(node)} in ${subject}.${mode}`,
        text: { ko: `${node} 노드는 ${mode} 상태입니다.`, en: `${node} is in ${mode}.` },
        opposite: { ko: `${node} 노드는 ${mode} 상태가 아닙니다.`, en: `${node} is not in ${mode}.` },
      };
  for (const [id, { running, promoted }] of Object.entries(facts.resources)) {
    if (running.length === 0) continue;
    const resource = `${celText(id)} in ${subject}.resources && ${subject}.resources${celMember(id)}`;
    yield {
      name: `${id} runs`,
      holds: `${resource}.running != []`,
      text: { ko: `${id} 리소스가 실행 중입니다.`, en: `The resource ${id} is running.` },
      opposite: { ko: `${id} 리소스가 실행되지 않습니다.`, en: `The resource ${id} is not running.` },
    };
    yield {
      name: `${id} place`,
      holds: `${resource}.running == ${celList(running)}`,
      text: { ko: `${id} 리소스가 ${running.join(', ')}에서 실행됩니다.`, en: `${id} runs on ${running.join(', ')}.` },
      minor: true,
    };
    if (promoted.length > 0)
      yield {
        name: `${id} promoted`,
        holds: `${resource}.promoted != []`,
        text: { ko: `${id} 리소스가 승격되어 있습니다.`, en: `${id} is promoted.` },
      };
  }
}

function* roles({ configuration, witness }: ClusterContext): Claims {
  for (const {
    name,
    attributes: { id },
    children,
  } of descendant(configuration, 'acls')?.children ?? [])
    for (const role of children.flatMap((child) => (child.name === 'role' && child.attributes.id) || []))
      yield {
        name: `${id} ${role}`,
        holds: celCall('cib', witness, `//${name}${having({ id })}/role${having({ id: role })}`),
        text: { ko: `${id}에게 ${role} 역할이 있습니다.`, en: `${id} has the role ${role}.` },
        opposite: { ko: `${id}에게 ${role} 역할이 없습니다.`, en: `${id} no longer has the role ${role}.` },
      };
}
