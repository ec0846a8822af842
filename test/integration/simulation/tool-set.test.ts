import { describe, expect, it } from 'vitest';
import { changesOf } from '../../../src/incidents/rehearsal/changes';
import { planRehearsal } from '../../../src/incidents/rehearsal/plan';
import { rehearsalWorld } from '../../../src/incidents/rehearsal/world';
import { readLab } from '../../../src/lab/format/read-lab';
import { type CheckOptions, checkLab } from '../../../src/lab/prover/check';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { withToolSet } from '../../../src/simulation/tool-set';
import { validateWorld } from '../../../src/simulation/validation/validate-world';
import type { World } from '../../../src/world/world';
import { machinesOf } from '../machines';

const current = async (name: string) => withToolSet(await startWorld(name, 1), 'current');
const printed = async (world: World, command: string) => (await machinesOf(world).attempt('node1', command)).stdout;

describe('a world with the current tools', { timeout: 60_000 }, () => {
  it('has their packages, installed or offered', async () => {
    const query = 'rpm -q pcs pacemaker-libs corosync; rpm -qi pacemaker-cli | grep Source';
    const wanted =
      /^pcs-0\.12\.0-.*\npacemaker-libs-3\.0\.0-.*\ncorosync-3\.1\.7-.*\nSource RPM +: pacemaker-3\.0\.0-.*\n$/;
    expect(await printed(await current('ready'), query)).toMatch(wanted);
    const { run, attempt } = machinesOf(await current('bare'));
    const dnf = 'dnf -y --enablerepo=highavailability';
    await run('node1', `{ ${dnf} list 'pc*'; ${dnf} info pacemaker; ${dnf} install pcs pacemaker; } > dnf.log`);
    expect((await attempt('node1', 'cat dnf.log')).stdout).not.toMatch(/0\.11\.5|2\.1\.5/);
    expect((await attempt('node1', query)).stdout).toMatch(wanted);
  });

  it('has the cluster that they would have built, and nothing happens in it', async () => {
    const build = async (start: World) => {
      const { run, simulation } = machinesOf(start);
      await run('node1', 'pcs host auth -u hacluster -p centos node1 node2');
      await run('node1', 'pcs cluster setup duo node1 node2 --start --wait=120');
      await run('node1', 'pcs property set stonith-enabled=false; pcs resource create d ocf:pacemaker:Dummy; sleep 30');
      return simulation.world;
    };
    const course = await build(await startWorld('ready', 1));
    const upgraded = await withToolSet(course, 'current');
    const query = `cibadmin -Q | grep -oE '(validate-with|crm_feature_set)="[^"]*"' | sort -u; cibadmin -Q -o crm_config`;
    const built = await printed(await build(await current('ready')), query);
    expect(await printed(upgraded, query)).toBe(built);
    expect(await printed(course, query)).not.toBe(built);
    const { run, simulation } = machinesOf(upgraded);
    await run('node1', 'sleep 120');
    const since = simulation.world.history.filter(({ id }) => id >= course.sequence);
    expect(since.filter(({ kind }) => kind.startsWith('resource.'))).toEqual([]);
  });

  it('is imported, unlike one that names unknown tools', async () => {
    const world = await current('ready');
    validateWorld(world);
    expect(() => validateWorld({ ...world, tools: 'newest' as 'current' })).toThrow('tools should be "current"');
  });
});

describe('a lab', { timeout: 60_000 }, () => {
  /** Its goal is met if `before.sh` and the solution saw these versions of pcs. */
  const labOf = (id: string, fields: string, versions: string) => ({
    'lab.yaml': `id: ${id}\ntitle: T\nworld: ready\nmachines: [node1]\nunaided: true\n${fields}
goals: [{id: g, text: G, checks: [{probe: {machine: node1, run: cat /root/seen | xargs, shows: '^${versions}$'}, otherwise: O}]}]`,
    'en.md': 'T',
    'before.sh': 'node1# rpm -q pcs | cut -c5-8 > seen\n',
    'solution.sh': 'node1# rpm -q pcs | cut -c5-8 >> seen\n',
  });
  const find = async () => readLab(null, labOf('earlier', 'tools: current', '0.12 0.12'));
  const check = (fields: string, versions: string, options: Partial<CheckOptions> = {}) =>
    checkLab(labOf('tiny', fields, versions), { find, only: ['solution'], ...options });

  it("is set up with the course's tools, and done with the chosen ones", async () => {
    expect(await check('', '0.11 0.12', { tools: 'current' })).toMatchObject({ holds: true, tools: 'current' });
    expect((await check('', '0.11 0.12')).holds).toBe(false);
  });

  it('is set up and done with its own', async () => {
    expect((await check('tools: current', '0.12 0.12')).holds).toBe(true);
    expect(await check('tools: course', '0.11 0.11', { tools: 'current' })).toMatchObject({
      holds: true,
      tools: 'course',
    });
  });

  it('that leaves the choice open must be solvable with both', async () => {
    const prove = (fields: string) => check(fields, '0.11 0.11', { only: ['tools'] });
    expect((await prove('')).findings).toMatchObject([{ kind: 'tools', holds: false }]);
    expect(await prove('tools: course')).toMatchObject({ holds: true, findings: [] });
  });

  it('that follows one with the current tools must name them', async () => {
    expect((await check('after: earlier', '0.12 0.12')).findings[0]?.detail).toContain('has the tool set current');
  });
});

describe('a rehearsal', { timeout: 60_000 }, () => {
  const cibOf = (version: string, featureSet: string, schema: string) =>
    `<cib crm_feature_set="${featureSet}" validate-with="pacemaker-${schema}" epoch="5" num_updates="0" admin_epoch="0"><configuration>
<crm_config><cluster_property_set id="cib-bootstrap-options"><nvpair id="v" name="dc-version" value="${version}"/><nvpair id="s" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes><resources/><constraints/></configuration><status/></cib>`;
  const planOf = (cib: string, tools?: 'course' | 'current') =>
    planRehearsal({ cib, time: Date.UTC(2025, 8, 1), corosyncConf: null, tools });
  const versionNotes = (cib: string, tools?: 'course' | 'current') =>
    planOf(cib, tools).notes.flatMap(({ text }) => /decides as (\S+)/.exec(text.en)?.[1] ?? []);
  const THREE = cibOf('3.0.0-3.0.0', '3.20.0', '4.0');

  it('of a Pacemaker 3 cluster uses the current tools, and begins without changes', async () => {
    const world = await rehearsalWorld(planOf(THREE), 1);
    expect(await printed(world, 'cibadmin -Q | head -1')).toContain('validate-with="pacemaker-4.0"');
    expect(changesOf(world)?.difference).toBe('');
    expect(planOf(cibOf('2.1.9', '3.19.6', '3.10')).tools).toBeUndefined();
  });

  it('says when the real Pacemaker is later than its own', () => {
    expect(versionNotes(THREE)).toEqual([]);
    expect(versionNotes(THREE, 'course')).toEqual(['2.1.5']);
    expect(versionNotes(cibOf('3.0.1', '3.20.1', '4.0'))).toEqual(['3.0.0']);
    expect(versionNotes(cibOf('2.1.9', '3.19.6', '3.10'), 'current')).toEqual([]);
  });
});
