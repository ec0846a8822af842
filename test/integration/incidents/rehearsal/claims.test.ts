import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { attribute } from '../../../../src/analysis/causes/attribution';
import { commandsOf } from '../../../../src/analysis/causes/cure';
import { weaknessesOf } from '../../../../src/analysis/causes/weaknesses';
import { baselineOf } from '../../../../src/analysis/stress/baseline';
import { conclusionOf } from '../../../../src/analysis/stress/conclusion';
import { runScenario } from '../../../../src/analysis/stress/run';
import { scenariosOf } from '../../../../src/analysis/stress/scenarios';
import { planOfFiles } from '../../../../src/incidents/rehearsal/files';
import { rehearsalWorld } from '../../../../src/incidents/rehearsal/world';
import { RELEASE_ONLY } from '../../../../src/kernel/test-runs';

const planOf = (text: string) =>
  planOfFiles([
    { path: 'given', bytes: new TextEncoder().encode(text), time: Date.UTC(2024, 2), isFromArchive: false },
  ]);

/** The baseline's result, and then those of the scenarios of one kind. */
async function resultsOf(text: string, kind?: string) {
  const baseline = await baselineOf(await rehearsalWorld(await planOf(text), 1));
  const results = [];
  for (const each of scenariosOf(baseline))
    if (each.id === 'baseline' || (kind && each.faults[0]?.kind === kind))
      results.push(await runScenario(baseline, each, { explain: false }));
  return results;
}

const replicated = (agent: string) => `node 1: n1
node 2: n2
primitive db ${agent} op monitor interval=10 role=Master op monitor interval=11 role=Slave
ms db-clone db
property stonith-enabled=false
`;

const WEB =
  '<primitive id="web" class="systemd" type="httpd"><operations><op id="op" name="monitor" interval="10s"/></operations></primitive>';
const cibOf = (
  resources: string,
  history = '',
) => `<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config><cluster_property_set id="set"><nvpair id="pair" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
    <nodes><node id="1" uname="n1"/></nodes><resources>${resources}</resources><constraints/>
  </configuration>
  <status><node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
    <lrm id="1"><lrm_resources><lrm_resource id="web" class="systemd" type="httpd">${history}</lrm_resource></lrm_resources></lrm>
  </node_state></status></cib>`;

test('a service that a stand-in plays is not called free of weaknesses', async () => {
  const { en } = conclusionOf(await resultsOf(cibOf(WEB)), 0);
  expect(en).toMatch(/Stand-ins play web: .* not judged/);
  expect(en).not.toContain('No weakness');
});

test('the return of a HANA primary is judged only if it registers itself', async () => {
  const hana = (value: boolean) =>
    resultsOf(replicated(`ocf:suse:SAPHana params AUTOMATED_REGISTER=${value}`), 'reboot');
  expect(conclusionOf(await hana(false), 0).en).toMatch(
    /^The stand-in for db ignores AUTOMATED_REGISTER=false.*not be judged\. 0 findings/,
  );
  expect((await hana(true)).map(({ verdict }) => verdict)).toEqual(['passed', 'passed', 'passed']);
});

test('a second primary is the first finding of a split', async () => {
  const [, split] = await resultsOf(replicated('mysql'), 'split');
  expect(split?.findings[0]?.text.en).toBe('db is promoted on several nodes at once: n1, n2.');
});

test('nothing passes without the bundles', async () => {
  const [result] = await resultsOf(cibOf(`${WEB}<bundle id="shop"><podman image="shop"/></bundle>`));
  expect(result).toMatchObject({ verdict: 'unjudged', reason: { en: expect.stringContaining('shop') } });
});

test('a resource that an old release found by a probe, and recorded without times, runs and recovers', async () => {
  const entry = (id: string, interval: number, call: number, expected: number, digest: string) =>
    `<lrm_rsc_op id="${id}" operation_key="web_monitor_${interval}" operation="monitor" interval="${interval}" call-id="${call}" rc-code="0" op-status="0"
      last-rc-change="0" transition-key="${call}:1:${expected}:00000000-0000-0000-0000-000000000001" op-digest="${digest}"/>`;
  const history =
    entry('web_last_failure_0', 0, 3, 7, 'f2317cad3d54cec5d7d7aa7d0bf35cf8') +
    entry('web_monitor_10000', 10_000, 4, 0, '4811cef7f7f94e3a35a70be7916cb2fd');
  expect(await resultsOf(cibOf(WEB, history), 'kill')).toMatchObject([
    { verdict: 'passed' },
    { verdict: 'passed', outages: [{ service: 'web', recovered: true }] },
  ]);
});

test('a CIB that Pacemaker would refuse is not copied', async () => {
  await expect(planOf(cibOf(WEB + WEB))).rejects.toThrow('ID web redefined');
});

test('switching fencing on is a cure only where there is a fence device', async () => {
  const cureOf = async (resources: string) =>
    weaknessesOf(await baselineOf(await rehearsalWorld(await planOf(cibOf(resources)), 1)))
      .filter(({ kind }) => kind === 'fencing-disabled')
      .map((cause) => commandsOf(cause).map(({ text }) => text));
  expect(await cureOf(WEB)).toEqual([[]]);
  expect(await cureOf(`${WEB}<primitive id="power" class="stonith" type="fence_ipmilan"/>`)).toEqual([
    ['pcs property set stonith-enabled=true'],
  ]);
});

test.each(['power-off', 'isolate'] as const)(
  'a fail count that bars the survivor of %s is the cause, even without fencing',
  async (fault) => {
    const barred = `<node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member">
    <transient_attributes id="2"><instance_attributes id="status-2">
      <nvpair id="count" name="fail-count-web#start_0" value="INFINITY"/>
    </instance_attributes></transient_attributes></node_state>`;
    const cib = cibOf(WEB).replace('</nodes>', '<node id="2" uname="n2"/>$&').replace('</status>', `${barred}$&`);
    const baseline = await baselineOf(await rehearsalWorld(await planOf(cib), 1));
    const result = await runScenario(baseline, { id: `${fault}:n1`, faults: [{ kind: fault, machine: 'n1' }] });
    const causes = await attribute(baseline, result);
    expect(causes[result.findings.findIndex(({ kind }) => kind === 'not-recovered')]).toMatchObject([
      { kind: 'fail-count' },
    ]);
  },
);

const debianDatabase = (file: string) => readFileSync(`test/recordings/replication/cluster/${file}`, 'utf8');

test.each(['cib.xml', 'cib-with-status.xml'])(
  'the copy holds the Debian PostgreSQL cluster of %s',
  RELEASE_ONLY,
  async (file) => {
    expect(await resultsOf(debianDatabase(file))).toMatchObject([{ verdict: 'passed', findings: [], blindSpots: [] }]);
  },
);

test('a copy that fails by itself says so, and gives no advice', RELEASE_ONLY, async () => {
  // The real nodes would have this account, and the copy's don't.
  const cib = debianDatabase('cib-with-status.xml').replace(
    /<nvpair [^>]*name="pgdata"/,
    '<nvpair id="owner" name="pgdba" value="dba"/>$&',
  );
  const results = await resultsOf(cib, 'power-off');

  expect(results).toMatchObject([{ verdict: 'unjudged', findings: [] }]);
  expect(conclusionOf(results, 0).en).toMatch(/^The copy is at fault/);
});
