import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { labCatalogue } from '../../../src/cli/labs';
import { grade, unmetRequiredGoals } from '../../../src/lab/grading/goals';
import { settle } from '../../../src/lab/grading/settle';
import { failedTrial, play } from '../../../src/lab/prover/play';
import { entered, obstaclesToBegin } from '../../../src/lab/steps/enter';
import { expandRanges, parseScript } from '../../../src/simulation/scripts/script';
import type { World } from '../../../src/world/world';

const without = (script: string, pattern: RegExp) =>
  script
    .split('\n')
    .filter((line) => !pattern.test(line))
    .join('\n');

/** How this student's work differs from each part's solution. All of it is within the texts. */
const HABITS: Readonly<Record<string, (solution: string) => string>> = {
  machines: () => readFileSync('labs/whole-course/steps/machines/right/snapshots-last.sh', 'utf8'),
  cluster: (solution) =>
    without(solution, /nmcli/).replaceAll('node{1..3}', 'node{1..4}').replace('setup cluster-lab', 'setup mine'),
  members: (solution) => without(solution, /^node4#/),
  iscsi: (solution) => solution.replaceAll('example:blocks', 'example:san'),
  'fencing--slides': (solution) => without(solution, /nmcli|hostnamectl|^node1-4#.*\/etc\/hosts/),
  fencing: (solution) => `${solution}
node1-4# dnf -y --enablerepo=highavailability install fence-agents-virsh`,
  acl: (solution) => `${without(solution, /role create/).replace('monitor-ro', 'read-only')}
node4# pcs stonith create fence fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map="node1.example.com:node1;node2.example.com:node2;node3.example.com:node3;node4.example.com:node4"
node4# pcs resource create vip IPaddr2 ip=192.168.90.200 cidr_netmask=24 --wait`,
  'scores--slides': (solution) => without(solution, /stonith-enabled/),
};

test('a student with other habits goes from the machines to the recovery site', { timeout: 900_000 }, async () => {
  const catalogue = labCatalogue();
  const parts = catalogue.parts.filter(({ of }) => of === 'whole-course');
  const last = parts.findIndex(({ step }) => step === 'recovery-site');
  let world: World | undefined;

  for (const { id } of parts.slice(0, last + 1)) {
    const loaded = await catalogue.load(id);
    const { lab } = loaded;
    const start: World = world ? entered(lab, world, 1) : await loaded.start(1);
    expect(await obstaclesToBegin(lab, start), id).toEqual([]);

    const solution = lab.files['solution.sh'] as string;
    const script = HABITS[id.replace('whole-course--', '')]?.(solution) ?? solution;
    const worlds = await play(lab, start, expandRanges(parseScript(script)));
    world = await settle(lab, worlds.at(-1) as World);

    expect(unmetRequiredGoals(lab, await grade(lab, world)), id).toEqual([]);
    expect(await failedTrial(lab, world), id).toBeUndefined();
  }
});
