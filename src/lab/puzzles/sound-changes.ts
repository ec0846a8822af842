import type { Translated } from '../../text/translated';

/**
 * A harmless change in a cluster's past. Students are told to keep it, so a repair that resets or rolls back the configuration
 * without reading it fails. Drills hash these texts into their revisions.
 */
export interface SoundChange {
  readonly text: Translated;
  /** It is typed on any one node. */
  readonly command: string;
  /** The condition under which it is still in effect. It asks the configuration, because the service may be down. */
  readonly holds: string;
}

/** While no node runs the cluster, there is no configuration to ask. */
export const NO_CLUSTER = "size(resources('IPaddr2') + resources('stonith')) == 0";

export const configured = (condition: string): string => `${NO_CLUSTER} || (${condition})`;

export const inCib = (nodes: readonly string[], path: string): string =>
  `(${nodes.map((node) => `cib('${node}', "${path}")`).join(' || ')})`;

const isDisabled = (job: string) =>
  `resources('${job}').exists(r, 'target-role' in r.meta && r.meta['target-role'].matches('^[Ss]'))`;

export const jobBeside = (job: string, group: string, nodes: readonly string[]): SoundChange => ({
  text: {
    ko: `${job} 리소스는 다음 릴리스를 위해 준비한 것입니다. 서비스와 같은 노드에 두는 설정(코로케이션)을 유지하고, 비활성화한 채로 둡니다.`,
    en: `The resource ${job} is prepared for the next release. It stays disabled, and tied to the service's node (colocation).`,
  },
  command: `pcs resource create ${job} ocf:pacemaker:Dummy --disabled; pcs constraint colocation add ${job} with ${group}`,
  holds: configured(`${isDisabled(job)} && ${inCib(nodes, `//rsc_colocation[@rsc='${job}']`)}`),
});

/** Unlike a colocation, its constraint outlasts a repair that takes the service's group apart. */
export const jobOnNode = (job: string, agent: string, nodes: readonly string[]): SoundChange => ({
  text: {
    ko: `${job} 리소스는 다음 릴리스를 위해 준비한 것입니다. 위치 제약 조건을 유지하고, 비활성화한 채로 둡니다.`,
    en: `The resource ${job} is prepared for the next release. It stays disabled, and keeps its location constraint.`,
  },
  command: `pcs resource create ${job} ${agent} --disabled && pcs constraint location ${job} prefers ${nodes[0]}=10`,
  holds: configured(`${isDisabled(job)} && ${inCib(nodes, `//rsc_location[@rsc='${job}']`)}`),
});

export const inputsKept = (inputs: number): SoundChange => ({
  text: {
    ko: `감사를 위해 스케줄러 입력을 ${inputs}개 보관합니다(pe-input-series-max).`,
    en: `The auditors need the last ${inputs} scheduler inputs (pe-input-series-max).`,
  },
  command: `pcs property set pe-input-series-max=${inputs}`,
  holds: configured(`property('pe-input-series-max') == '${inputs}'`),
});

export const ownerNamed = (owner: string, nodes: readonly string[]): SoundChange => ({
  text: {
    ko: `리소스 기본값에 담당 팀을 적어 두었습니다(owner=${owner}).`,
    en: `The resource defaults name the team in charge (owner=${owner}).`,
  },
  command: `pcs resource defaults update owner=${owner}`,
  holds: configured(inCib(nodes, `//rsc_defaults//nvpair[@name='owner' and @value='${owner}']`)),
});

/** `list` is how the shell gets the nodes' names. */
export const rackNamed = (rack: string, nodes: readonly string[], list = nodes.join(' ')): SoundChange => ({
  text: {
    ko: `자산 관리를 위해 모든 노드에 rack=${rack} 속성을 두었습니다.`,
    en: `Every node has the attribute rack=${rack}, for the inventory.`,
  },
  command: `for node in ${list}; do pcs node attribute $node rack=${rack}; done`,
  holds: configured(
    nodes
      .map((node) => inCib(nodes, `//node[@uname='${node}']//nvpair[@name='rack' and @value='${rack}']`))
      .join(' && '),
  ),
});
