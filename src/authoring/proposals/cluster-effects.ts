/** Membership, votes, fencing and capacities. */
import { clustersOf } from '../../analysis/facts/clusters';
import { fencedHosts } from '../../analysis/facts/meaning';
import { worldFacts } from '../../analysis/facts/world-facts';
import { entryOf } from '../../kernel/records';
import { optionOf } from '../../lab/expressions/settings';
import { quoteIfNeeded } from '../../shell/bash/quote';
import { pcsForm } from '../../simulation/scripts/pcs-form';
import { type Context, celMember, celText, type Effects, heldBy, shownBy } from './effect';
import { primitivesOf } from './selectors';

/** A BMC's device that isn't told its node would also be asked to fence the others. A list and a map do equally well. */
function* fenceTargets(context: Context): Effects {
  for (const primitive of primitivesOf(context.world)) {
    const node = primitive.class === 'stonith' && fencedHosts(primitive.parameters);
    if (!node || /[ ,]/.test(node)) continue;

    yield {
      name: 'fence devices',
      subject: node,
      rank: 'behaviour',
      causedBy: /pcmk_host_/,
      text: (all) => ({
        ko: `다음 노드마다 그 노드만 펜싱하는 장치가 있습니다: ${all}`,
        en: `Each of these nodes has a device that fences only that node: ${all}.`,
      }),
      seen: { check: { running: `${primitive.type} fences~${node}` } },
    };
  }
}

const HEEDS_CAPACITY = ['utilization', 'balanced', 'minimal'];

/** Any of these strategies keeps a node from being overbooked. One that the task names is demanded as a setting. */
function* capacities({ world, asksFor }: Context): Effects {
  const strategy = optionOf(world, 'placement-strategy');
  if (!HEEDS_CAPACITY.includes(strategy) || asksFor('placement-strategy', strategy)) return;

  yield {
    name: 'capacities',
    subject: '',
    rank: 'purpose',
    text: () => ({
      ko: '클러스터가 노드의 용량을 넘지 않게 리소스를 배치합니다.',
      en: 'The cluster gives no node more than its capacity.',
    }),
    seen: {
      holds: `option('placement-strategy') in [${HEEDS_CAPACITY.map(celText).join(', ')}]`,
      otherwise: {
        ko: '현재의 placement-strategy 값은 용량을 고려하지 않습니다.',
        en: 'The present placement-strategy ignores capacities.',
      },
    },
  };
}

export function* clusterEffects(context: Context): Effects {
  const { world, prescribed, typed } = context;
  const [cluster] = clustersOf(world);
  const members = cluster?.nodes.filter(({ online }) => online).map(({ machine }) => machine.name) ?? [];
  const [witness] = members.sort();
  const facts = entryOf(worldFacts(world).machines, witness ?? '')?.cluster;
  if (!cluster || witness === undefined || !facts) return;
  const subject = `machines${celMember(witness)}.cluster`;

  const isWhole = members.length === cluster.nodes.length;
  // The goal may ask only one of them, but speaks of them all.
  const all = members.join(', ');
  for (const member of members)
    yield shownBy('purpose', 'cluster', member, `test $(crm_node -p | wc -w) = ${members.length}`, () => ({
      ko: isWhole ? `다음 노드가 하나의 클러스터를 이룹니다: ${all}` : `클러스터에 다음 노드만 남아 있습니다: ${all}`,
      en: isWhole ? `These nodes form one cluster: ${all}.` : `The cluster is down to ${all}.`,
    }));
  if (prescribed.has(facts.name)) {
    const run = `corosync-cmapctl totem.cluster_name | grep -w ${quoteIfNeeded(facts.name)}`;
    yield shownBy('purpose', 'cluster name', witness, run, () => ({
      ko: `클러스터의 이름은 ${facts.name}입니다.`,
      en: `The cluster is called ${facts.name}.`,
    }));
  }
  yield {
    name: 'fencing',
    subject: '',
    rank: 'purpose',
    text: () => ({ ko: '클러스터가 모든 노드를 펜싱할 수 있습니다.', en: 'The cluster can fence every node.' }),
    seen: { check: { fenceable: 'all' } },
    mustLast: pcsForm(typed).includes('pcs stonith '),
  };
  yield* fenceTargets(context);
  yield* capacities(context);
  if (facts.votes !== members.length)
    yield heldBy('purpose', 'votes', '', `${subject}.votes == ${facts.votes}`, () => ({
      ko: `클러스터에 표가 ${facts.votes}개 있습니다.`,
      en: `The cluster has ${facts.votes} votes.`,
    }));
  for (const option of facts.quorumOptions)
    yield heldBy('behaviour', option, '', `${celText(option)} in ${subject}.quorumOptions`, () => ({
      ko: `실행 중인 corosync에 ${option} 옵션이 적용되어 있습니다.`,
      en: `The running corosync uses ${option}.`,
    }));
}
