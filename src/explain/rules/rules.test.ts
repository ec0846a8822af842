import { beforeAll, expect, test } from 'vitest';
import { effectsBetween, principal } from '../../lab/effects';
import { startWorld } from '../../lab/worlds/worlds';
import { Sandbox } from '../../simulation/scripts/sandbox';
import type { World } from '../../world/world';
import { ruleFor } from '.';
import type { Mistake } from './rule';

const SETUP = `pcs resource defaults update resource-stickiness=100
for id in a b; do pcs resource create $id ocf:pacemaker:Dummy; done
for id in main spare; do pcs stonith create $id fence_virsh ip=192.168.122.1 username=root --disabled; done
pcs node attribute $(crm_node -n) plan=gold`;

const LOCATION = 'pcs constraint location a';
const BAN = `${LOCATION} rule score=-INFINITY`;
const HERE = '$(crm_node -n)';
const level = (index: number, devices: string, target = HERE) => `pcs stonith level add ${index} ${target} ${devices};`;
const OPEN = 'firewall-cmd --add-port=81/tcp';
const PING = 'pcs resource create gw ocf:pacemaker:ping host_list=192.168.122.1 clone;';

let start: World;

async function after(world: World, command: string): Promise<World> {
  const sandbox = new Sandbox(world);
  const { status, stderr } = await sandbox.command('node1', command);

  expect(status, `${command}: ${stderr}`).toBe(0);
  return sandbox.world;
}

async function ruleOf(wrong: string, right: string, evidence: Partial<Mistake> = { isDecisive: true }) {
  const world = await after(start, wrong);
  const cured = await after(start, right);
  const wanted = principal(effectsBetween(world, cured));
  const rule = ruleFor({ world, cured, wanted, line: { command: wrong }, ...evidence });

  if (rule?.look) await after(world, rule.look.text);
  return rule;
}

beforeAll(async () => {
  start = await after(await startWorld('after-practice-trio', 1), SETUP);
});

test.each([
  [
    'restarted in place twice',
    'pcs resource meta a migration-threshold=3',
    'pcs resource meta a migration-threshold=4',
  ],
  ['not `failure_timeout`', 'pcs resource meta a failure_timeout=60', 'pcs resource meta a failure-timeout=60'],
  ['goes after `meta`', 'pcs resource update a priority=5 --force', 'pcs resource meta a priority=5'],
  ['`a` must come before `b`', 'pcs resource group add g b a', 'pcs resource group add g a b'],
  ['A starts first', 'pcs constraint order b then a', 'pcs constraint order a then b'],
  ['An optional order', 'pcs constraint order a then b kind=Optional', 'pcs constraint order a then b'],
  ['B is placed first', 'pcs constraint colocation add a with b', 'pcs constraint colocation add b with a'],
  [
    'A finite colocation score',
    'pcs resource group add g b; pcs constraint colocation add a with g -100',
    'pcs resource group add g b; pcs constraint colocation add a with b -INFINITY',
  ],
  ['which is 100 here', `${LOCATION} prefers ${HERE}=50`, `${LOCATION} prefers ${HERE}=500`],
  ['no node `nod1`', `${LOCATION} prefers nod1 --force`, `${LOCATION} prefers ${HERE}`],
  ['is only a preference', `${LOCATION} rule score=INFINITY plan eq gold`, `${BAN} plan ne gold`],
  ['Only a rule follows', `${LOCATION} prefers ${HERE}`, `${BAN} plan ne gold`],
  ['one called `plans`', `${BAN} plans ne gold`, `${BAN} plan ne gold`],
  ['no node has `plan=glod`', `${BAN} plan ne glod`, `${BAN} plan ne gold`],
  ['With `and`', `${BAN} not_defined plan and plan ne gold`, `${BAN} not_defined plan or plan ne gold`],
  ['writes the attribute `pingd`', `${PING} ${BAN} gw lt 1`, `${PING} ${BAN} pingd lt 1`],
  ['succeed (here main, spare)', level(1, 'main spare'), level(1, 'main') + level(2, 'spare')],
  ['belong in one level', level(1, 'main') + level(2, 'spare'), level(1, 'main spare')],
  ['hide all those', level(1, 'main') + level(2, 'spare', 'regexp%node1'), level(1, 'main') + level(2, 'spare')],
  [
    'changes only a file',
    'pcs -f new.xml resource create c ocf:pacemaker:Dummy',
    'pcs resource create c ocf:pacemaker:Dummy',
  ],
  ['gone after a reload', OPEN, `${OPEN}; ${OPEN} --permanent`],
  ['only the saved rules', `${OPEN} --permanent`, `${OPEN}; ${OPEN} --permanent`],
])('says "%s" of: %s', async (words, wrong, right) => {
  const rule = await ruleOf(wrong, right);

  expect(rule?.text.en).toContain(words);
  expect(rule?.text.ko).not.toMatch(/[{}]/);
});

test('a refused line gets the rule of its error', async () => {
  const command = 'pcs resource update a migration-threshold=3';
  const { stderr: error } = await new Sandbox(start).command('node1', command);

  expect(ruleFor({ world: start, cured: start, wanted: [], line: { command, error } })?.text.en).toContain(
    'after `meta`',
  );
});

test("an option's meaning is no reason, unless the option alone decides or the finding names it", async () => {
  const meaningOf = async (evidence: Partial<Mistake>) =>
    (await ruleOf('pcs resource meta a failure-timeout=5', 'pcs resource meta a failure-timeout=60', evidence))
      ?.chapter;

  expect(await meaningOf({ seen: 'a has returned.' })).toBeUndefined();
  expect(await meaningOf({ seen: 'a has returned.', isDecisive: true })).toBe('move');
  expect(await meaningOf({ seen: 'The failure-timeout of a is 5.' })).toBe('move');
});

test("a device is said to connect to a node only if it has a node's address", async () => {
  const textFor = async (ip: string) => (await ruleOf(`pcs stonith update main ip=${ip}`, 'true'))?.text.en ?? '';

  expect(await textFor('192.168.90.110')).toContain('not to the node');
  expect(await textFor('192.168.90.1')).not.toContain('not to the node');
});

test('there is no rule where none is known', async () => {
  expect(await ruleOf('echo 1 > /root/note', 'echo 2 > /root/note')).toBeUndefined();
  expect(await ruleOf('pcs resource meta a colour=red', 'pcs resource meta a colour=blue')).toBeUndefined();
});
