import { expect, test } from 'vitest';
import { answerOf } from '../../../src/analysis/causes/answer';
import { conclusionOf } from '../../../src/analysis/stress/conclusion';
import { summarize } from '../../../src/analysis/stress/summary';
import { RELEASE_ONLY } from '../../../src/kernel/test-runs';
import { startWorld } from '../../../src/lab/worlds/worlds';
import type { World } from '../../../src/world/world';
import { after, causesIn, resultOf, resultsOf } from '../stress-runs';

const pairAfter = (...lines: string[]) => after(startWorld('after-practice-pair', 1), ...lines);

test('a cure that copies a file works as it is printed', async () => {
  const world = pairAfter('node2# corosync-keygen');
  const [{ commands = [] } = {}] = (await causesIn(world, 'review')) ?? [];
  expect(commands[0]?.text).toContain('scp ');
  const cured = await after(world, ...commands.map(({ machine, text }) => `${machine}# ${text}`));
  expect((await resultOf(cured, 'review')).findings).toEqual([]);
});

test('a site that refuses its page from the start is a finding', async () => {
  const { findings } = await resultOf(await pairAfter('node1# chmod 600 /var/www/html/index.html'), 'baseline');
  expect(findings).toMatchObject([
    { kind: 'wrong-answer', problem: { status: 403 }, causes: [{ kind: 'access-differs', proof: { isReplay: true } }] },
  ]);
});

test('a site without a page, and a setting that is not simulated, are reported as untested', async () => {
  const world = pairAfter("node1,node2# rm /var/www/html/*; echo 'RewriteRule ^/$ /a' > /etc/httpd/conf.d/a.conf");
  const result = await resultOf(await world, 'baseline');
  expect(conclusionOf([result], result.findings.length).en).toMatch(/^Even without a fault, .*HTTP 403\)\. 0 findings/);
  expect(result.limits?.[0]?.en).toMatch(/^Not simulated.*: RewriteRule in /);
});

test('a mistake on both nodes is blamed on both', RELEASE_ONLY, async () => {
  const world = await pairAfter("node1,node2# echo 'KeepAlve On' > /etc/httpd/conf.d/tuning.conf");
  const { findings } = summarize([...(await resultsOf(world, 'move:web:node2', 'kill:website')).values()]);
  expect(findings.map((each) => answerOf(each).headline.en)).toEqual([
    expect.stringMatching(/on node2\..*KeepAlve.*found on node1/),
  ]);
});

const findingsIn = async (world: Promise<World>, ...ids: string[]) =>
  summarize([...(await resultsOf(await world, ...ids)).values()]).findings;

test('swapped plugs are one cause with one cure', RELEASE_ONLY, async () => {
  const world = pairAfter("node1# pcs stonith update fence pcmk_host_map='node1:node2;node2:node1'");
  expect(await findingsIn(world, 'power-off:node1', 'power-off:node2', 'isolate:node1')).toMatchObject([
    { cause: { commands: [{ text: expect.stringContaining("'node1:node1;node2:node2'") }] } },
  ]);
});

test('a node that shoots itself in a race is explained by the plug of the other', RELEASE_ONLY, async () => {
  const world = pairAfter("node1# pcs stonith update fence pcmk_host_map='node1:node2;node2:node2'");
  expect(await findingsIn(world, 'isolate:node1')).toMatchObject([
    { cause: { kind: 'wrong-machine', machine: 'node1', proof: { isReplay: true } } },
  ]);
});

test("the program that holds a server's port is named", RELEASE_ONLY, async () => {
  const world = pairAfter('node2# dnf -y install nginx && systemctl enable --now nginx');
  expect(await causesIn(world, 'move:web:node2')).toMatchObject([
    { kind: 'port-taken', commands: [{ machine: 'node2', text: 'systemctl disable --now nginx.service' }] },
  ]);
});

test('a cause that another one hides is given its own effect', RELEASE_ONLY, async () => {
  const world = pairAfter('node2# echo shop > /root/index.html; mv -f /root/index.html /var/www/html');
  const findings = await findingsIn(world, 'move:web:node2');
  expect(findings.map(({ cause, effects }) => [cause?.kind, effects[0]?.text.en.includes('403')])).toEqual([
    ['wrong-label', true],
    ['local-content', false],
  ]);
});

test('the cures for a stopped and disabled quorum daemon leave no weakness', async () => {
  const lines = ['node1# pcs cluster enable --all', 'node2# systemctl disable --now corosync-qdevice'];
  const world = after(startWorld('after-practice-qdevice', 1), ...lines);
  const commands = (await findingsIn(world, 'review')).flatMap(({ cause }) => cause?.commands ?? []);
  expect(commands).toContainEqual({ machine: 'node2', text: 'systemctl enable corosync-qdevice' });
  const cured = after(world, ...commands.map(({ machine, text }) => `${machine}# ${text}`));
  expect(await findingsIn(cured, 'review')).toEqual([]);
});
