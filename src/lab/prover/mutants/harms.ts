import { type Cluster, clustersOf } from '../../../analysis/facts/clusters';
import { type Primitive, primitivesIn } from '../../../analysis/facts/primitives';
import { selectedResources } from '../../../analysis/facts/selected-resources';
import { entryOf } from '../../../kernel/records';
import { INFINITY } from '../../../pacemaker/scheduler/model/score';
import { readCommandLine } from '../../../shell/bash/command-line';
import type { ScriptStep } from '../../../simulation/scripts/script';
import type { World } from '../../../world/world';
import { preferenceOf } from '../../expressions/constraints';
import type { Lab } from '../../format/model';
import { type ClusterShell, clusterShellOn } from './cluster-shell';
import { appended, type Edit, editsBy, type Mutant, mutantsOf, type Rule } from './mutant';

const OPPOSITES: Readonly<Record<string, string>> = {
  true: 'false',
  false: 'true',
  1: '0',
  prefers: 'avoids',
  avoids: 'prefers',
};

const RULES: readonly Rule[] = [
  {
    within: /^pcs property set /,
    from: /^(.+=)(true|false)$/,
    to: (_, name, value) => name + entryOf(OPPOSITES, value),
  },
  { within: /^pcs quorum update /, from: /^(.+)=1$/, to: '$1=0' },
  { within: /^pcs constraint location /, from: /^(prefers|avoids)$/, to: (word) => entryOf(OPPOSITES, word) as string },
  {
    from: /^pcs constraint order (?:start )?([\w.-]+) then (?:start )?([\w.-]+)$/,
    to: 'pcs constraint order $2 then $1',
  },
  {
    from: /^(pcs constraint colocation add [\w.-]+ with [\w.-]+)(?: (?:score=)?INFINITY)?$/,
    to: '$1 score=-INFINITY',
  },
  { within: /^firewall-cmd .*--add-/, from: /^--permanent$/, to: '' },
  { from: /^systemctl enable --now (.+)$/, to: 'systemctl start $1' },
];

/** Each loop stops one short. */
const shortenedLoops = (line: string): Edit[] =>
  readCommandLine(line).loops.flatMap((words) =>
    words.slice(-1).flatMap((last) => {
      if (words.length > 1) return { ...last, text: '' };
      const text = last.text.replace(/\{(\d+)\.\.(\d+)\}/, (range, from, to) =>
        Number(from) < Number(to) ? `{${from}..${to - 1}}` : range,
      );
      return text === last.text ? [] : { ...last, text };
    }),
  );

function harmsToDevice(shell: ClusterShell, { id, parameters }: Primitive): string[] {
  return ['pcmk_host_map', 'pcmk_host_list'].flatMap((name) => {
    const separator = name === 'pcmk_host_map' ? /[; ]+/ : /[,; ]+/;
    const [, ...others] = entryOf(parameters, name)?.split(separator) ?? [];
    return others.length > 0 ? shell.updateDevice(id, name, others.join(name === 'pcmk_host_map' ? ';' : ' ')) : [];
  });
}

function harmsToResource(
  shell: ClusterShell,
  lab: Lab,
  solved: World,
  { nodes }: Cluster,
  { id, parents }: Primitive,
): string[] {
  const machines = selectedResources(solved, id)[0]?.machines ?? [];
  if (machines.length === 0) return [];
  const isBanned = (machine: string) => preferenceOf(solved, machine, id) <= -INFINITY;
  const spare = nodes.filter(({ machine }) => !machines.includes(machine.name));
  const others = spare.map(({ name }) => name);
  // Only a trial can tell that a resource has nowhere to go.
  const isExamined =
    spare.some(({ machine }) => !isBanned(machine.name)) && lab.exam.some(({ weight }) => weight !== null);
  return [shell.disable(id), ...(isExamined ? [shell.avoid(parents[0] ?? id, others)] : [])];
}

/** Commands that spoil what the solution worked on. What it never touches is not the lab's subject. */
function harmsTo(lab: Lab, solved: World, cluster: Cluster, typed: string): string[] {
  const shell = clusterShellOn(cluster.machine);
  if (!shell) return [];

  const words = new Set(typed.split(/[\s;'"]+/));
  const primitives = primitivesIn(cluster.cib);
  const touched = primitives.filter(({ id }) => words.has(id));
  const devices = touched.filter((primitive) => primitive.class === 'stonith');
  const resources = touched.filter((primitive) => primitive.class !== 'stonith');
  return [
    ...(/\bpcs stonith (create|update|sbd|level)|\bprimitive \S+ stonith:/.test(typed)
      ? [shell.setProperty('stonith-enabled=false')]
      : []),
    ...(/\bpcs quorum (update|device add)/.test(typed) ? [shell.setProperty('no-quorum-policy=ignore')] : []),
    ...devices.flatMap((device) => harmsToDevice(shell, device)),
    ...resources.flatMap((primitive) => harmsToResource(shell, lab, solved, cluster, primitive)),
  ];
}

/** The solution with a step that does the opposite, or too little. */
export const harmfulEdits = (steps: readonly ScriptStep[]): Mutant[] =>
  mutantsOf(steps, (text) => [...editsBy(RULES, text), ...shortenedLoops(text)]);

/** Those, and the solution with a harmful command after it. */
export function harms(lab: Lab, steps: readonly ScriptStep[], solved: World): Mutant[] {
  const typed = steps.map(({ command }) => command).join('\n');
  const added = clustersOf(solved).flatMap((cluster) =>
    [...new Set(harmsTo(lab, solved, cluster, typed))].map((command) => appended(steps, cluster.machine.name, command)),
  );
  return [...harmfulEdits(steps), ...added];
}
