// lab-cibs has the distinct CIBs that the labs' first solutions leave, without their status. Each NAME-shown.crm is
// what `CIB_file=NAME.xml crm configure show` printed on one of the recorder's nodes.
import { readdirSync, readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { beforeAll, describe, expect, test } from 'vitest';
import { Cluster } from '../../../src/library/cluster';
import { validateCib } from '../../../src/pacemaker/cib/schema';
import { COURSE } from '../../../src/pacemaker/release/course';
import { runScheduler } from '../../../src/pacemaker/scheduler';
import { objectsOf } from '../../../src/programs/cluster/crmsh/configure/objects';
import type { Element } from '../../../src/world/xml';
import { parseXml } from '../../../src/xml/parse';
import { childNamed } from '../../../src/xml/walk';

const FOLDER = new URL('lab-cibs/', import.meta.url);
const LABS = readdirSync(FOLDER).flatMap((name) => (name.endsWith('.xml') ? name.slice(0, -4) : []));
const fixture = (name: string) => readFileSync(new URL(name, FOLDER), 'utf8');

let cluster: Cluster;

beforeAll(async () => {
  cluster = await Cluster.create({ world: 'bare' });
  expect(await cluster.run('node1', 'dnf -y --enablerepo=highavailability install pacemaker crmsh')).toMatchObject({
    exitCode: 0,
  });
}, 60_000);

/** Runs a command line on a CIB in a file, and adds the CIB that it leaves. */
async function runOn(cib: string, command: string, stdin = '') {
  await cluster.writeFile('node1', '/root/cib.xml', cib);
  const result = await cluster.run('node1', `export CIB_file=/root/cib.xml; ${command}`, { stdin });
  return { ...result, cib: await cluster.readFile('node1', '/root/cib.xml') };
}

/** The status after all nodes have come up and started their resources. */
async function runningStatusOf(cib: string): Promise<Element> {
  const nodes = objectsOf(parseXml(cib)).flatMap(({ element }) => element.attributes.uname ?? []);
  const options = nodes.map((name) => `--node-up ${name}`).join(' ');
  const { stdout } = await runOn(
    cib,
    `crm_simulate -x $CIB_file ${options} -S -O running.xml > /dev/null && cat running.xml`,
  );
  return childNamed(parseXml(stdout), 'status') ?? expect.unreachable();
}

function placementOf(text: string, status: Element): Record<string, string[]> {
  const cib = parseXml(text);
  cib.children = cib.children.map((child) => (child.name === 'status' ? status : child));

  const { placement } = runScheduler(cib, 0);
  return Object.fromEntries(
    placement.order.map((each) => [
      each.id,
      placement
        .nodesOf(each)
        .map(({ name }) => name)
        .sort(),
    ]),
  );
}

describe.each(LABS)('the configuration of %s', (lab) => {
  const cib = fixture(`${lab}.xml`);

  test('is shown as the real crm shows it', async () => {
    expect(await runOn(cib, 'crm configure show')).toMatchObject({ stdout: fixture(`${lab}-shown.crm`), stderr: '' });
  });

  test('is not changed by loading it again', async () => {
    expect(await runOn(cib, 'crm configure save all; crm configure load push all')).toMatchObject({ cib, exitCode: 0 });
  });

  test('is rebuilt from its text, and no running resource moves', async () => {
    const rebuilt = await runOn(
      cib,
      'crm configure save all; crm -F configure load replace all > /dev/null && crm configure show',
    );
    expect(rebuilt.stdout).toBe(fixture(`${lab}-shown.crm`));

    // The text sorts the resources, as the real crm's does, so a cold start may break ties in another way.
    const status = await runningStatusOf(cib);
    expect(placementOf(rebuilt.cib, status)).toEqual(placementOf(cib, status));
  });
});

describe('mistyped input', () => {
  const START = `property stonith-enabled=false
primitive a Dummy params fake=1 op monitor interval=10s
primitive b Dummy
primitive c Dummy
primitive d Dummy
group g a b
location l g 5: node1
`;
  const LINES = [
    'primitive p ocf:heartbeat:Dummy params 2: rule #uname eq node1 fake="x y" op monitor interval=5s meta priority=1',
    'rsc_template t Dummy params $id-ref=a operations $id=ops op start timeout=30',
    'group h c d meta target-role=Stopped',
    'clone k g meta promotable=true',
    'location m { c d } rule $role=Started -inf: not_defined pingd or date spec hours=1-2',
    'colocation n inf: c:Started ( g d ) node-attribute=rack',
    'order o Mandatory: [ c d sequential=true ] g:start symmetrical=false',
    'rsc_ticket q site: c loss-policy=stop',
    'fencing_topology node1: c,d attr:rack=1 c',
    'alert r /bin/true meta timeout=5 select attributes { x } to { /tmp/log }',
    'role s read xpath:/cib write meta:a:target-role',
    'node 9: node9:member attributes rack=1',
    'tag u: c d',
    'rsc_defaults priority=1',
    `xml '<primitive id="v" class="ocf" provider="heartbeat" type="Dummy"/>'`,
    'modgroup g add c before b',
    'monitor c:Started 5s:20s',
    'set a.monitor.timeout 30s',
    'show xml related:a and type:group',
  ];
  const pieces = fc.constantFrom(
    ...LINES.join(' ').split(/(?<= )/),
    ...'"\'()[]{}\\=:<$@#*&한',
    '__proto__',
    'constructor',
    '',
  );
  const mistyped = fc
    .tuple(fc.constantFrom(...LINES), fc.array(fc.tuple(fc.nat(), fc.nat(6), pieces), { minLength: 1, maxLength: 2 }))
    .map(([line, slips]) =>
      slips.reduce((text, [seed, cut, piece]) => {
        const at = 3 + (seed % text.length);
        return text.slice(0, at) + piece + text.slice(at + cut);
      }, line),
    );
  const idsOf = (cib: string) => objectsOf(parseXml(cib)).map(({ id }) => id);

  test.each(['crm configure', 'crm configure load update -'])(
    'to `%s` throws nothing and loses nothing',
    { timeout: 120_000 },
    async (command) => {
      const start = (await runOn(fixture('first-cluster.xml'), 'crm configure load replace -', START)).cib;
      expect(idsOf(start)).toContain('l');

      await fc.assert(
        fc.property(mistyped, async (line) => {
          const { cib, exitCode, stderr } = await runOn(start, command, `${line}\n`);
          expect(stderr).not.toMatch(/internal error|undefined|\[object/i);
          expect(validateCib(parseXml(cib), COURSE)).toEqual([]);
          expect(idsOf(cib)).toEqual(expect.arrayContaining(idsOf(start)));
          if (exitCode !== 0) expect({ cib, stderr }).toEqual({ cib: start, stderr: expect.stringContaining('ERROR') });
        }),
        { seed: 1, numRuns: Number(process.env.FUZZ_RUNS ?? 150) },
      );
    },
  );

  test('in a file leaves the configuration that it was to replace', async () => {
    const cib = fixture('first-cluster.xml');
    expect(await runOn(cib, 'crm configure load replace -', `${START}grup h c\n`)).toMatchObject({ cib, exitCode: 1 });
  });
});
