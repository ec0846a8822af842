import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { baselineOf } from '../../../../src/analysis/stress/baseline';
import { conclusionOf } from '../../../../src/analysis/stress/conclusion';
import { runScenario } from '../../../../src/analysis/stress/run';
import { scenariosOf } from '../../../../src/analysis/stress/scenarios';
import { serializeWorld } from '../../../../src/engine/persistence/world-size';
import { injectFault } from '../../../../src/faults/inject';
import { changesOf } from '../../../../src/incidents/rehearsal/changes';
import { planOfFiles } from '../../../../src/incidents/rehearsal/files';
import { planRehearsal } from '../../../../src/incidents/rehearsal/plan';
import { rehearsalWorld } from '../../../../src/incidents/rehearsal/world';
import { applyPatch } from '../../../../src/pacemaker/cib/patch';
import { parseWorld } from '../../../../src/simulation/saved-world';
import { Simulation } from '../../../../src/simulation/simulation';
import { validateWorld } from '../../../../src/simulation/validation/validate-world';
import { fencesOf } from '../../../../src/views/fence-view';
import type { World } from '../../../../src/world/world';
import { formatXml } from '../../../../src/xml/format';
import { parseXml } from '../../../../src/xml/parse';
import { descendant } from '../../../../src/xml/walk';

const file = (name: string) => readFileSync(new URL(name, import.meta.url), 'utf8');
const [CIB, CONF] = [file('shop.xml'), file('corosync.conf')];
const TIME = Date.UTC(2025, 2, 1, 3);
const [A, B] = ['db-a.shop.example', 'db-b.shop.example'];

const planOf = (cib: string, corosyncConf: string | null = null) => planRehearsal({ cib, time: TIME, corosyncConf });
const copyOf = (cib: string, conf?: string) => rehearsalWorld(planOf(cib, conf), 1);
const withResources = (xml: string) => CIB.replace('</resources>', `${xml}</resources>`);
const shop = copyOf(CIB, CONF);

function operate(world: World) {
  const simulation = new Simulation(world);
  const { runtime } = simulation;
  return {
    runtime,
    wait: (seconds: number) => runtime.run(runtime.world.now + 1000 * seconds),
    power: (machine: string, action: 'on' | 'off') =>
      runtime.transact((draft) => injectFault(draft, { kind: 'power', machine, action })),
    async type(command: string, machine = 'db-a') {
      const { status, stdout, stderr } = await simulation.command(machine, command);
      expect([status, stderr]).toEqual([0, expect.not.stringContaining('Error')]);
      return stdout.replace(/[ \t]+/g, ' ');
    },
    since: (kind: string) => runtime.world.history.filter((entry) => entry.kind === kind && entry.id >= world.sequence),
  };
}

async function scenario(world: World, id: string) {
  const baseline = await baselineOf(world);
  const found = scenariosOf(baseline).find((each) => each.id === id);
  if (!found) throw new Error(`there is no scenario ${id}`);
  return runScenario(baseline, found);
}

const withLargeIds = CIB.replace(
  /(<node(?:_state)? id|dc-uuid)="([12])"/g,
  (_, name, id) => `${name}="${3232235530 - id}"`,
);

test.each([
  ['3232235529', '2'],
  ['3232235529 3232235528', '2 1'],
  ['highest', 'highest'],
])('auto_tie_breaker_node %s names the same nodes in the copy', (real, copied) => {
  const conf = `quorum {\nauto_tie_breaker: 1\nauto_tie_breaker_node: ${real}\n}\n`;

  expect(planOf(withLargeIds, conf).corosyncConf).toContain(`auto_tie_breaker_node: ${copied}\n`);
});

test('the tie-breaker of a quorum device names the same node in the copy', () => {
  const conf = 'quorum {\ndevice {\nmodel: net\nnet {\nhost: arbiter\ntie_breaker: 3232235528\n}\n}\n}\n';

  expect(planOf(withLargeIds, conf).corosyncConf).toContain('tie_breaker: 1\n');
});

test('node ids that are too large for knet become small ones in the same order', async () => {
  const { type } = operate(await copyOf(withLargeIds));

  expect((await type('crm_node -l')).trim().split('\n').sort()).toEqual([`1 ${B} member`, `2 ${A} member`]);
  expect(await type('pcs status')).toContain(`Current DC: ${A}`);
});

test.each([
  ['large', withLargeIds, '3232235529'],
  ['no numbers', CIB.replace(/(<node(?:_state)? id|dc-uuid)="([12])"/g, '$1="uuid-$2"'), 'uuid-1'],
])('the patch of a node’s attribute applies to a real CIB whose ids are %s', async (_, real, id) => {
  const { type, runtime } = operate(await copyOf(real));
  await type(`pcs node attribute ${A} rack=7`);

  const patched = applyPatch(parseXml(real), parseXml(changesOf(runtime.world)?.patch ?? ''));
  const node = descendant(patched, 'configuration', 'nodes')?.children.find(({ attributes }) => attributes.id === id);
  expect(node?.attributes.uname).toBe(A);
  expect(node && formatXml(node)).toContain('name="rack" value="7"');
});

test('the copy begins in the recorded state, with the recorded timers, and stays there', async () => {
  const { wait, type, since, runtime } = operate(await shop);
  expect(runtime.world.epoch + runtime.world.now).toBe(TIME);
  await wait(120);
  expect([...since('pacemaker.transition'), ...since('resource.failed')]).toEqual([]);
  const status = await type('pcs status --full');
  for (const line of [
    `Current DC: ${A}`,
    `Promoted ${B}`,
    `web (systemd:httpd): Started ${B}`,
    'fail-count=2',
    ': east',
  ])
    expect(status).toContain(line);
  expect(await type('corosync-cmapctl -g runtime.config.totem.token; corosync-cfgtool -s')).toMatch(
    /= 10000.*LINK ID 0.*10\.20\.0\.11.*LINK ID 1/s,
  );
  expect(await type('ip -brief address', 'db-b')).toContain('192.0.2.50');
});

test('a saved copy fails over in the recorded time, and the former primary returns as a replica', async () => {
  const saved = parseWorld(serializeWorld(await shop));
  validateWorld(saved);
  const { wait, power, type, since } = operate(saved);
  power('db-b', 'off');
  await wait(90);
  const [fenced, promoted] = [since('pacemaker.fenced')[0], since('resource.promoted')[0]];
  expect([fenced?.facts.node, fenced?.facts.ok, promoted?.facts.node]).toEqual([B, true, A]);
  expect((fenced?.time ?? 0) - saved.now).toBeGreaterThan(22_000);
  expect(Math.floor(((promoted?.time ?? 0) - (fenced?.time ?? 0)) / 1000)).toBe(7);
  expect(await type('pcs status')).toContain(`OFFLINE: [ ${B} ]`);
  power('db-b', 'on');
  await wait(90);
  expect(await type('pcs resource')).toMatch(new RegExp(`Promoted: \\[ ${A} \\]\\s+\\* Unpromoted: \\[ ${B} \\]`));
});

test('no secret is in the saved world, nor a digest from which one could be guessed', async () => {
  const failed = CIB.replace('operation="promote"', 'operation="promote" exit-reason="no login as repl/c0rrect-horse"');
  const alerts =
    '<alerts><alert id="mail" path="/bin/alert"><recipient id="to" value="https://hooks.example/T0KEN"/></alert></alerts>';
  const cib = failed.replace('</configuration>', `${alerts}<!-- old: hunter22 --></configuration>`);
  const { wait, runtime } = operate(await copyOf(cib, CONF));
  await wait(5);
  const bytes = serializeWorld(runtime.world);
  const digests = [...CIB.matchAll(/id="(?:fence-.|ledger)_[^>]*op-digest="(\w+)"/g)].map(([, digest = '']) => digest);
  expect(digests.length).toBeGreaterThan(5);
  const secrets = ['Tr0ub4dor', 'c0rrect-horse', 'sw0rdfish', 'totem-key-in-the-file', 'T0KEN', 'hunter22', ...digests];
  expect(secrets.filter((secret) => bytes.includes(secret))).toEqual([]);
  expect(bytes).toContain('/srv/ledger');
});

const pairs = (set: string, values: Record<string, string>) =>
  `<${set} id="${set}-more">${Object.entries(values)
    .map(([name, value]) => `<nvpair id="more-${name}" name="${name}" value="${value}"/>`)
    .join('')}</${set}>`;

test('of options and attributes, only what is harmless or read by the cluster keeps its value', () => {
  const ofNode = { 'bmc-login': 'ADMIN:Sek1', tier: 'gold', 'web-weight': '5000', hall: 'north', seen: 'Sek2' };
  const parameters = {
    options: 'vers=3.0,no_root_squash,user=svc%Sek3,Sek4',
    device: 'svc:Sek5@nas:/b',
    wanted: 'gold',
  };
  const meta = { note: 'the login is Sek6', 'failure-timeout': '3600' };
  const rules = `<rsc_location id="l" rsc-pattern="^(web)"><rule id="r" score-attribute="%1-weight">
    <expression id="e" attribute="tier" operation="eq" value="wanted" value-source="param"/>
    <expression id="f" attribute="seen" operation="defined"/></rule></rsc_location>
    <rsc_colocation id="near" rsc="share" with-rsc="front" score="1" node-attribute="hall"/>`;
  const plan = planOf(
    withResources(
      `<primitive id="share" class="ocf" provider="heartbeat" type="Filesystem">${pairs('instance_attributes', parameters)}${pairs('meta_attributes', meta)}</primitive>`,
    )
      .replace(
        `uname="${A}"/>`,
        `uname="${A}">${pairs('instance_attributes', ofNode).replace('-more', '-node')}</node>`,
      )
      .replace('</constraints>', `${rules}</constraints>`)
      .replace('operation="promote"', 'operation="promote" exit-reason="bad option Sek4"'),
  );
  expect(JSON.stringify(plan)).not.toMatch(/Sek\d/);
  const kept = { tier: 'gold', wanted: 'gold', 'web-weight': '5000', hall: 'north', 'failure-timeout': '3600' };
  for (const [name, value] of Object.entries({ ...kept, options: 'vers=3.0,no_root_squash,****,****' }))
    expect(plan.cib).toContain(`name="${name}" value="${value}"`);
});

test('the files that are not used are named', async () => {
  const texts = {
    'cib.xml': CIB,
    'corosync.conf': CONF,
    'junk.txt': 'junk',
    'old.xml': CIB.replace('1740798000', '1740700000'),
  };
  const { notes } = await planOfFiles(
    Object.entries(texts).map(([path, text]) => ({ path, bytes: Buffer.from(text), time: TIME, isFromArchive: false })),
  );
  expect(notes.find(({ topic }) => topic === 'files')?.text.en).toMatch(/not used: junk.txt, old.xml.$/);
});

test('a result that relies on the BMC of a node without power says so', async () => {
  const [unplugged, frozen] = [await scenario(await shop, 'power-off:db-b'), await scenario(await shop, 'freeze:db-b')];
  expect(unplugged.bmcAssumption?.en).toContain('power of its own');
  expect([frozen.fenced, frozen.bmcAssumption]).toEqual([['db-b'], undefined]);
  expect(conclusionOf([unplugged, frozen], 0).en).toContain('1 scenario assumes a BMC');
  const pdu = CIB.replaceAll(
    '"fence-b" class="stonith" type="fence_redfish"',
    '"fence-b" class="stonith" type="fence_apc"',
  );
  const switched = await scenario(await copyOf(pdu), 'power-off:db-b');
  expect([switched.fenced, switched.bmcAssumption]).toEqual([['db-b'], undefined]);
});

test('a slow start is slow on a node where the service has failed before', async () => {
  const failure =
    '<lrm_rsc_op id="web_last_failure_0" operation_key="web_start_0" operation="start" interval="0" call-id="1" rc-code="1" op-status="0" transition-key="1:0:0:0" last-rc-change="1740790000"/>';
  const world = await copyOf(CIB.replace('<lrm_rsc_op id="web_last_0"', `${failure}$&`));
  const { outages } = await scenario(world, 'slow-start:front:db-a');
  expect(outages.find(({ service }) => service === 'front')?.ms).toBeGreaterThan(16_000);
});

test('a finding about encryption does not depend on the quorum device', async () => {
  const device = 'device {\nmodel: net\nvotes: 1\nnet {\nhost: arbiter\nalgorithm: ffsplit\n}\n}';
  const world = await copyOf(CIB, CONF.replace('two_node: 1', device).replace(/aes256|sha256/g, 'none'));
  const { findings } = await scenario(world, 'review');
  const open = findings.filter((each) => each.kind === 'rule' && each.rule === 'corosync-unauthenticated');
  expect(open.map(({ dependsOn }) => dependsOn)).toEqual([undefined]);
});

test('a parameter that was changed just before the CIB was saved still restarts its resource', async () => {
  const { wait, since } = operate(await copyOf(CIB.replace('Tr0ub4dor-b', 'changed-since')));
  await wait(10);
  expect(since('resource.stopped').map(({ facts }) => facts.resource)).toEqual(['fence-b']);
});

test('the patch of the changes applies to the real CIB, and is withheld if it would write a masked value', async () => {
  const { type, runtime } = operate(await shop);
  expect(changesOf(runtime.world)).toEqual({ difference: '', patch: null, masked: [] });
  await type(
    'pcs resource update ledger datadir=/srv/new; pcs stonith update fence-b pcmk_delay_base=9s; pcs resource cleanup',
  );
  await type('pcs resource create data ocf:heartbeat:Filesystem device=/dev/sdx directory=/data fstype=xfs --wait');
  await type('pcs stonith create spare fence_ipmilan ip=10.30.0.9 username=u password=p --wait');
  const { patch, difference } = changesOf(runtime.world) ?? {};
  expect(difference).toMatch(/^\+.*name="datadir" value="\/srv\/new"/m);
  const patched = formatXml(applyPatch(parseXml(CIB), parseXml(patch ?? '')));
  for (const text of ['/srv/new', 'value="9s"', '/dev/sdx', 'Tr0ub4dor-b', 'c0rrect-horse'])
    expect(patched).toContain(text);
  expect(patched).not.toMatch(/\*{4}|dc-version|last-lrm-refresh/);

  await type('pcs resource unclone ledger-clone');
  expect(changesOf(runtime.world)).toMatchObject({ patch: null, masked: ['ledger-replication_login'] });
});

test('the stress test kills stand-ins, lists them, and says which findings depend on them', async () => {
  const killed = await scenario(await shop, 'kill:web');
  expect([killed.verdict, killed.outages.map(({ recovered }) => recovered)]).toEqual(['passed', [true]]);
  const { limits = [], findings } = await scenario(await shop, 'baseline');
  expect(findings).toEqual([]);
  expect(limits.map(({ en }) => en).join('\n')).toMatch(/Stand-in for ocf:acme:Ledger \(ledger\).*Assumed: /s);

  const uncovered = await copyOf(
    CIB.replace(`name="pcmk_host_list" value="${B}"`, 'name="pcmk_host_list" value="db-c"'),
  );
  const unfenced = (await scenario(uncovered, 'power-off:db-b')).findings.find(({ kind }) => kind === 'not-fenced');
  expect(unfenced?.dependsOn?.en).toBe('the stand-in for stonith:fence_redfish, the assumed corosync.conf');
  const review = (await scenario(uncovered, 'review')).findings;
  expect(review.find((each) => each.kind === 'rule' && each.rule === 'node-not-covered')).not.toHaveProperty(
    'dependsOn',
  );
  expect(review).not.toContainEqual(expect.objectContaining({ rule: 'software-missing' }));
});

test('a host map that is mixed up in the rehearsal fences the wrong machine', async () => {
  const mapped = CIB.replace(`name="pcmk_host_list" value="${B}"`, `name="pcmk_host_map" value="${A}:1;${B}:2"`);
  const { type, wait, since, power } = operate(await copyOf(mapped));
  await type(`pcs stonith update fence-b 'pcmk_host_map=${A}:2;${B}:1'`);
  power('db-b', 'off');
  await wait(20);
  expect(since('power.off').map(({ machine }) => machine)).toEqual(['db-b', 'db-a']);
});

test('a node that was lost before the CIB was saved is fenced, and not said to have kept running', async () => {
  const lost = CIB.replace(
    `uname="${B}" in_ccm="true" crmd="online" join="member"`,
    `uname="${B}" in_ccm="false" crmd="offline" join="down"`,
  );
  const { runtime, wait } = operate(await copyOf(lost, CONF));
  await wait(60);

  expect(runtime.world.machines['db-b']?.power).toBe('off');
  expect(fencesOf(runtime.world)['db-b']).toMatchObject({ state: 'done' });
  expect(fencesOf(runtime.world)['db-b']).not.toHaveProperty('hasMissed');
});

test('a quorum device keeps its vote, and a node that was shut down can be started', async () => {
  const device = 'device {\nmodel: net\nvotes: 1\nnet {\nhost: arbiter.shop.example\nalgorithm: ffsplit\n}\n}';
  const down =
    '<node_state id="2" uname="db-b.shop.example" in_ccm="false" crmd="offline" join="down" expected="down"/>';
  const cib = CIB.replace(/<node_state id="2".*<\/node_state>/s, down);
  const { type, wait, since } = operate(await copyOf(cib, CONF.replace('two_node: 1', device)));
  await wait(30);
  expect(await type('corosync-quorumtool; pcs status')).toMatch(
    /Total votes: 2.*Quorate Qdevice.*OFFLINE.*httpd\): Started/s,
  );
  await type(`pcs cluster start ${B} --wait`);
  expect(await type('pcs status')).toContain(`Online: [ ${A} ${B} ]`);
  expect(since('pacemaker.fencing')).toEqual([]);
});

test('a CIB without a status starts from scratch, and watchdog fencing works without a device', async () => {
  const timeout = '<nvpair id="watchdog" name="stonith-watchdog-timeout" value="10s"/></cluster_property_set>';
  const cib = CIB.replace(/<status>.*<\/status>/s, '')
    .replace(/<primitive id="fence-a".*?(?=<clone)/s, '')
    .replace('</nodes>', '<node id="3" uname="db-c.shop.example"/></nodes>')
    .replace('</cluster_property_set>', timeout);
  const { wait, power, since } = operate(await copyOf(cib));
  await wait(30);
  power(since('resource.promoted')[0]?.machine ?? '', 'off');
  await wait(60);
  expect(new Set(since('resource.promoted').map(({ machine }) => machine)).size).toBe(2);
});

test('bundles and guest nodes are named, and left out with their constraints', () => {
  const guest =
    '<meta_attributes id="vm-meta"><nvpair id="vm-node" name="remote-node" value="guest1"/></meta_attributes>';
  const { notes, cib } = planOf(
    withResources(
      `<bundle id="cache"><podman image="redis" replicas="2"/></bundle><primitive id="vm" class="ocf" provider="heartbeat" type="VirtualDomain">${guest}</primitive>`,
    ).replace('</constraints>', '<rsc_order id="cache-first" first="cache" then="front"/></constraints>'),
  );
  expect(notes.filter(({ kind }) => kind === 'omission').map(({ text }) => text.en)).toEqual([
    expect.stringMatching(/^Bundles.*: cache\.$/),
    expect.stringMatching(/^Guest nodes are left out: guest1\./),
  ]);
  expect(cib).not.toMatch(/cache|guest1/);
  expect(cib).toContain('id="vm"');
});

const many = (count: number, make: (number: number) => string) =>
  Array.from({ length: count }, (_, at) => make(at + 3)).join('');
const dummy = (id: string) => `<primitive id="${id}" class="ocf" provider="pacemaker" type="Dummy"/>`;
const cloneMax = '<meta_attributes id="m"><nvpair id="n" name="clone-max" value="99999999"/></meta_attributes>';

test.for([
  ['33 nodes', CIB.replace('</nodes>', `${many(31, (at) => `<node id="${at}" uname="n${at}"/>`)}</nodes>`), null],
  ['1001 resources', withResources(many(996, (at) => dummy(`r${at}`))), null],
  ['99999999 resources', withResources(`<clone id="c">${dummy('r')}${cloneMax}</clone>`), null],
  ['"web; reboot"', CIB.replaceAll('id="web"', 'id="web; reboot"'), null],
  ['"<b>"', CIB.replaceAll(B, '&lt;b>'), null],
  ['not well-formed XML (line', CIB.slice(0, 900), null],
  [`doesn't list the node ${B}`, CIB, CONF.replace(B, 'mail.example')],
  ['Missing closing brace', CIB, CONF.replace(/}\s*$/, '')],
  ['Invalid cipher type', CIB, CONF.replace('aes256', 'rot13')],
] as const)('refuses with %s', async ([reason, cib, conf]) => {
  await expect(async () => rehearsalWorld(planOf(cib, conf), 1)).rejects.toThrow(reason);
});
