import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { stringify } from 'yaml';
import { RELEASE } from '../../../src/kernel/release';
import * as waivers from '../../../src/kernel/waivers';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Cluster } from '../../../src/library/cluster';
import { withCurrentBehaviour } from '../../../src/library/start/current-behaviour';
import { EARLIER_BEHAVIOURS } from '../../../src/simulation/migration/earlier-behaviours';
import { dropWaivers, keptBehaviours } from '../../../src/simulation/migration/kept-behaviours';
import { migrateWorld } from '../../../src/simulation/migration/migrate-world';
import type { World } from '../../../src/world/world';
import { quorate } from '../../cases/quorate';
import { exportedWorld } from '../../released/exported-world';
import { machinesOf } from '../machines';

const OLD_FILE = 'test/released/1.2.0/library.json.gz';
const AGENT = 'fence_apc_snmp --ip 10.99.0.21 --community rack';
const PLUG_3_AFTER_BOTH_OFF = `${AGENT} --plug 1,3 --action off > /dev/null; ${AGENT} --plug 3 --action status`;

const namesOf = (world: World) => keptBehaviours(world).map(({ name }) => name);

async function pairAfter(command: string): Promise<World> {
  const { run, simulation } = machinesOf(await startWorld('after-practice-pair', 1));
  await run('node1', command);
  return simulation.closed();
}

function folderWith(files: Record<string, string | Uint8Array>): string {
  const root = mkdtempSync(join(tmpdir(), 'quorate-earlier-'));
  onTestFinished(() => rmSync(root, { recursive: true }));

  const folder = join(root, 'old');
  mkdirSync(folder);
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content);
  return folder;
}

describe('the table', () => {
  test('has one row for each named waiver', () => {
    const named = Object.values(waivers).filter((each) => typeof each === 'string');
    expect(EARLIER_BEHAVIOURS.flatMap(({ waiver }) => waiver ?? []).sort()).toEqual(named.sort());
  });

  test('gives each row its own name and one effect', () => {
    expect(new Set(EARLIER_BEHAVIOURS.map(({ name }) => name)).size).toBe(EARLIER_BEHAVIOURS.length);

    for (const { name, waiver, errors, input, rebuild } of EARLIER_BEHAVIOURS)
      expect([waiver, errors, input, rebuild].filter(Boolean), name).toHaveLength(1);
  });

  test.each([
    ['sshd-errors', 'echo Nonsense yes >> /etc/ssh/sshd_config'],
    ['sshd-errors', 'echo PermitRootLogin perhaps >> /etc/ssh/sshd_config'],
    ['chrony-errors', 'echo maxnonsense 1 >> /etc/chrony.conf'],
    ['corosync-errors', 'echo short > /etc/corosync/authkey'],
    ['corosync-errors', 'rm -r /var/log/cluster'],
  ])('names %s for a world that 0.7.0 saved after `%s`', async (name, command) => {
    const names = namesOf(migrateWorld(await pairAfter(command), '0.7.0'));
    expect(names.filter((each) => each.endsWith('-errors'))).toEqual([name]);
  });
});

describe('the switch', () => {
  test('is not taken back by a daemon that still runs as it was started', async () => {
    const edited = await pairAfter('echo short > /etc/corosync/authkey');
    const { run, simulation } = machinesOf(migrateWorld(edited, '0.7.0'));
    await run('node1', 'systemctl restart corosync');
    const { migration: _migration, ...unmarked } = simulation.closed();

    const reopened = migrateWorld(unmarked, RELEASE);
    expect(namesOf(reopened)).toEqual(['corosync-errors']);
    expect(namesOf(migrateWorld(withCurrentBehaviour(reopened), RELEASE))).toEqual([]);
  });

  test('leaves what later releases have corrected, when it is replayed', () => {
    const world = { ...waivers.withWaiver(exportedWorld('1.2.0/library.json.gz'), waivers.LOOSE_DIRECTIVES) };

    dropWaivers(world, '1.2.0');
    expect(namesOf(world)).toEqual(['every-plug', 'lenient-agents']);
  });
});

describe('a cluster that 1.2.0 saved', () => {
  test('tells the library what it keeps, and drops it for good', async () => {
    const saved = readFileSync(OLD_FILE);
    const old = await Cluster.create({ saved, language: 'ko' });
    expect(old.earlierBehaviour).toEqual([
      { name: 'every-plug', release: '1.3.0', text: expect.stringContaining('플러그') },
      { name: 'lenient-agents', release: '1.3.0', text: expect.stringContaining('리소스 에이전트') },
    ]);

    const current = await Cluster.create({ saved, currentBehaviour: true });
    const reopened = await Cluster.create({ saved: await current.save() });
    expect(reopened.earlierBehaviour).toEqual([]);
    expect((await reopened.run('deb2', PLUG_3_AFTER_BOTH_OFF)).stdout).toBe('Status: ON\n');
  });

  test('is reported by quorate run on standard error, unless it is switched', async () => {
    const script = join(folderWith({ 'plugs.sh': `deb2# ${PLUG_3_AFTER_BOTH_OFF}` }), 'plugs.sh');

    const old = await quorate('run', '--world', OLD_FILE, script);
    expect(JSON.parse(old.stdout).stdout).toBe('Status: OFF\n');
    expect(old.stderr).toMatch(/keeps behaviour of an earlier release.*every plug.*--current-behaviour/s);

    const current = await quorate('run', '--world', OLD_FILE, '--current-behaviour', script);
    expect(JSON.parse(current.stdout).stdout).toBe('Status: ON\n');
    expect(current.stderr).toBe('');
  });

  test('is reported by quorate lab check when a lab starts in it', async () => {
    const goal = {
      id: 'done',
      text: 'Rename deb1',
      checks: [{ holds: "machines.deb1.hostname == 'done'", otherwise: 'Not yet' }],
    };
    const lab = { id: 'old', title: 'Old', world: 'start.json.gz', machines: ['deb1'], goals: [goal] };
    const folder = folderWith({
      'start.json.gz': readFileSync(OLD_FILE),
      'solution.sh': 'deb1# hostnamectl set-hostname done',
      'en.md': '# Old',
      'lab.yaml': stringify(lab),
    });

    const { stdout, stderr } = await quorate('lab', 'check', folder, '--only', 'solution');
    expect(stderr, stdout).toMatch(/start\.json\.gz keeps behaviour of an earlier release.*every plug/s);
  });
});
