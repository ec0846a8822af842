import { expect, it } from 'vitest';
import { runStep } from '../../../authoring/run-step';
import { startWorld } from '../../../lab/worlds/worlds';
import { evaluate } from '../sandbox/tester';
import { vocabularyOf } from '../sandbox/vocabulary';
import { type CompletionContext, complete, hoverText } from './completion';

const command = 'pcs resource create my-web ocf:pacemaker:Dummy';
const { world } = await runStep(await startWorld('after-first-cluster', 1), {
  machine: 'node1',
  user: 'root',
  command,
});
const known: CompletionContext = {
  ...vocabularyOf(world, 'en'),
  labs: ['acl'],
  variables: ['vip'],
  evaluate: async (text) => evaluate(text, world),
};

/** ▮ marks the cursor. */
const offers = (text: string, file = 'lab.yaml') => complete(file, text.replace('▮', ''), text.indexOf('▮'), known);
const CHECK = 'goals:\n  - id: first\n    checks:\n      - ';

it.each([
  ['id: a\nwo▮\ngoals: []', 'world', 'id'],
  ['world: ▮', 'ready', 'node1'],
  ['after: ▮', 'acl', 'ready'],
  ['machines: [node1, ▮]', 'node2', 'ready'],
  ['machines:\n  - no▮', 'node2', 'id'],
  ['goals:\n  ▮', 'id, text, checks', 'world'],
  ['goals:\n  - id: a\n    ▮\n    level: required', 'latched', 'level'],
  ['goals:\n  - level: ▮', 'extended', 'true'],
  [`${CHECK}▮`, 'probe', 'id'],
  [`${CHECK}probe: {machine: node1, ▮}`, 'shows', 'machine'],
  [`${CHECK}probe: {run: pcs resource status m▮}`, 'my-web', 'node1'],
  [`${CHECK}holds: ▮`, 'cib', 'hostname'],
  [`${CHECK}holds: machines.▮`, 'node3', 'cib'],
  [`${CHECK}holds: "!machines.node1.cluster.resources.▮"`, 'my-web', 'node1'],
  [`${CHECK}holds: >-\n          idle &&\n          mach▮\n`, 'machines', 'probe'],
  [`${CHECK}holds: "['node1'].all(m, machines[m].cluster.q▮)"`, 'quorate', 'hostname'],
  [`${CHECK}holds: size(lvm('node1').▮)`, 'vgs', 'hostname'],
  [`${CHECK}holds: machines.node1.hostname.▮`, 'startsWith', 'all'],
  [`${CHECK}holds: file('▮')`, 'node1', 'machines'],
  [`${CHECK}holds: a\nhints:\n  - goal: ▮`, 'first', 'node1'],
  ['exam:\n  - do:\n      - unplug: ▮', 'node1 eth1', 'node1'],
  ['faults:\n  - fault: {kind: ▮}', 'power', 'node1'],
  ['title:\n  en: At {{▮', 'vip', 'ko'],
])('%j offers %s and not %s', async (text, wanted, unwanted) => {
  const labels = (await offers(text)).map(({ label }) => label);
  expect(labels).toContain(wanted);
  expect(labels).not.toContain(unwanted);
});

it('inserts a key with its required children, and uses brackets for names with a dash', async () => {
  expect((await offers(`${CHECK}pro▮`)).find(({ label }) => label === 'probe')?.insert).toBe(
    'probe:\n    machine: $1\n    run: $2',
  );
  expect(await offers(`${CHECK}holds: machines.node1.cluster.resources.my▮`)).toMatchObject([
    { insert: "['my-web']", replaces: 3 },
  ]);
});

it('offers prompts in scripts, and nothing in prose', async () => {
  expect((await offers('no▮', 'solution.sh')).map(({ label }) => label)).toContain('node1# ');
  expect([...(await offers('no▮', 'en.md')), ...(await offers('title:\n  en: no▮'))]).toEqual([]);
});

it('explains keys by the schema, and expressions by the world', async () => {
  const source = `${CHECK}holds: machines.node1.cluster.quorate`;
  expect(await hoverText(source, source.indexOf('olds'), known)).toContain('CEL');
  expect(await hoverText(source, source.indexOf('orate'), known)).toBe('    machines.node1.cluster.quorate = true');
});
