import { beforeAll, describe, expect, it } from 'vitest';
import { compareScenario } from '../../../src/authoring/scenario/compare';
import {
  chosenOf,
  newScenario,
  practiceCluster,
  withChoice,
  withDemandToggled,
  withTests,
} from '../../../src/authoring/scenario/edit';
import { filesOf, scenarioOf } from '../../../src/authoring/scenario/files';
import type { Comparison, Row, Scenario } from '../../../src/authoring/scenario/model';
import { proveScenario } from '../../../src/authoring/scenario/prove';
import { warningsOf } from '../../../src/authoring/scenario/warnings';
import { withWrittenDemands } from '../../../src/authoring/scenario/written-demands';
import { packLink } from '../../../src/lab/format/pack';
import { problemsOf, readLab } from '../../../src/lab/format/read-lab';
import { studentEdition } from '../../../src/lab/format/student-edition';
import { missesOf } from '../../../src/lab/prover/misses';
import { labWorld } from '../../../src/lab/worlds/lab-world';
import { parseScript } from '../../../src/simulation/scripts/script';
import { CROSSED_FENCE } from './scenario-cases';

const TIMEOUT_MS = 120_000;

const onPair = (damage: string, repair: string): Scenario => ({
  ...newScenario('ticket', practiceCluster('pair')),
  damage,
  repair,
  tickets: { en: { title: 'A ticket', text: 'When the link is cut, node1 must go on serving.' } },
});

async function studentsLab(scenario: Scenario) {
  const lab = readLab(null, studentEdition(filesOf(scenario)));
  return { lab, start: await labWorld(lab, 7, async () => lab) };
}

describe('a crossed fence device', { timeout: TIMEOUT_MS }, () => {
  const recorded = onPair(`${CROSSED_FENCE.damage}\n`, CROSSED_FENCE.repair);
  const streamed: Row[][] = [];
  let comparison: Comparison;
  let scenario: Scenario;

  beforeAll(async () => {
    comparison = await compareScenario(recorded, ({ rows }) => streamed.push([...rows]));
    scenario = withTests(recorded, comparison.rows);
  }, TIMEOUT_MS);

  it('gets the cut link first, with the survivor among its demands', () => {
    const [cut] = streamed[1] as [Row];

    expect(streamed[1]).toHaveLength(1);
    expect([cut.group, cut.broken.text.en, cut.repaired.text.en]).toEqual([
      'differs',
      'Runs on two nodes',
      'node1 keeps serving',
    ]);
    expect(chosenOf(scenario, cut)).toContain('survives');
    expect(comparison.headline.en).toBe('Your repair makes a difference when the link is cut');
  });

  it('is an ordinary lab with a short link, and opens again from its files', () => {
    const files = filesOf(scenario);

    expect(problemsOf(files)).toEqual([]);
    expect(packLink(files).length).toBeLessThan(5_000);
    expect(scenarioOf(files)).toEqual(scenario);
    expect(scenarioOf(studentEdition(files))).toBeNull();
    expect(JSON.stringify(studentEdition(files))).not.toContain('node1:5s');
  });

  it("passes another right repair in the students' edition, and fails a head start for node2", async () => {
    const { lab, start } = await studentsLab(scenario);
    const missed = async (script = '') =>
      (await missesOf(lab, start, { file: 'attempt.sh', steps: parseScript(script) })).map(({ id }) => id);

    expect(await missed(CROSSED_FENCE.right[0])).toEqual([]);
    expect(await missed(CROSSED_FENCE.wrong[0])).toEqual(['cut-node1']);
    expect(lab.goals.map(({ id }) => id)).not.toContain('fencing');
  });

  it('is proved, with no line that could be left out or reversed', async () => {
    expect(await proveScenario(scenario)).toMatchObject({ holds: true, loose: [] });
  });

  it('tells of the reversed head start once the survivor is no longer demanded', async () => {
    const cut = comparison.rows[0] as Row;
    const ids = chosenOf(scenario, cut).filter((id) => id !== 'survives');
    const { loose } = await proveScenario(withTests(withChoice(scenario, cut, ids), comparison.rows));

    expect(loose.map(({ instead }) => instead)).toContainEqual(expect.stringContaining('"node2:5s;node1:0s"'));
  });
});

describe("the author's own faults and checks", { timeout: TIMEOUT_MS }, () => {
  const repair = 'node1# pcs resource enable website';
  const check = { text: 'The notice stays', command: 'test -s /etc/notice', on: 'nodes' } as const;
  const recorded: Scenario = {
    ...onPair('node1# pcs resource disable website\nnode1-2# echo open > /etc/notice\n', repair),
    faults: [
      { kind: 'process', machine: 'node1', resource: 'website', action: 'kill' },
      { kind: 'fence', machine: 'node1', state: 'fails' },
    ],
    checks: [check, { text: 'Never so', command: 'false', on: 'service' }],
  };
  let comparison: Comparison;
  let scenario: Scenario;

  beforeAll(async () => {
    comparison = await compareScenario(recorded);
    scenario = withTests(recorded, comparison.rows);
  }, TIMEOUT_MS);

  async function missed(script: string) {
    const { lab, start } = await studentsLab(scenario);
    return (await missesOf(lab, start, { file: 'attempt.sh', steps: parseScript(script) })).map(({ id }) => id);
  }

  it('pass a repair that leaves the service on the other node', async () => {
    expect(await missed(`${repair}; pcs node standby node1 --wait; pcs node unstandby node1 --wait`)).toEqual([]);
  });

  it('fail a repair that breaks a check on one node', async () => {
    expect(await missed(`${repair}\nnode2# rm -f /etc/notice`)).toEqual([expect.stringMatching(/^check-/)]);
  });

  it("are named if the repair doesn't pass them, since the lab leaves them out", () => {
    expect(warningsOf(scenario, comparison).map(({ en }) => en)).toEqual([
      'Not part of the test: node1 freezes and its fencing fails',
      'Not part of the test: Never so',
    ]);
  });

  it('open again from the files', () => {
    expect(scenarioOf(filesOf(scenario))).toEqual(scenario);
  });

  it('cost all points when they fail, as a shortcut does', () => {
    const { exam } = readLab(null, studentEdition(filesOf(scenario)));

    expect(exam.find(({ title }) => title.en === 'website dies')).toMatchObject({ weight: 0, penalty: 100 });
    expect(exam.find(({ id }) => id === 'weaknesses')).toMatchObject({ weight: 0, penalty: 100 });
  });
});

describe('a scenario', { timeout: TIMEOUT_MS }, () => {
  it('leaves the name of a new resource to students, until its author demands it', async () => {
    const creation = (id: string) => `node1# pcs resource create ${id} IPaddr2 ip=192.168.90.210 --wait\n`;
    const built = onPair('', creation('admin-ip'));
    const { rows } = await compareScenario(built);
    const named = withDemandToggled(built, rows.find(({ id }) => id === 'names')!, 'name-admin-ip');

    const missed = async (scenario: Scenario, id: string) => {
      const { lab, start } = await studentsLab(withTests(scenario, rows));
      return (await missesOf(lab, start, { file: 'attempt.sh', steps: parseScript(creation(id)) })).map(({ id }) => id);
    };
    expect(await missed(built, 'foo')).toEqual([]);
    expect(await missed(named, 'foo')).toEqual(['name-admin-ip']);
    expect(await missed(named, 'admin-ip')).toEqual([]);
  });

  it('keeps an exact value that its stored tests demand without a choice, as those of 1.4 do', async () => {
    const threshold = (value: number) => `node1# pcs resource meta website migration-threshold=${value}\n`;
    const scenario = onPair(threshold(1), threshold(3));
    const comparison = await compareScenario(scenario);
    const { rows } = comparison;
    const row = rows.find(({ id }) => id === 'settings')!;
    const exact = row.demands.find(({ id }) => id.endsWith('migration-threshold'))!;

    const open = withTests(scenario, rows).tests;
    const demanded = withTests(withDemandToggled(scenario, row, exact.id), rows).tests;
    expect(demanded).not.toBe(open);
    for (const stored of [open, demanded])
      expect(withTests(scenario, withWrittenDemands(comparison, {}, stored).rows).tests).toBe(stored);
  });

  it('can be passed on machines without a cluster', async () => {
    const scenario = {
      ...newScenario('ticket', { world: 'ready', machines: ['node1'] }),
      damage: 'node1# systemctl disable --now chronyd\n',
      repair: 'node1# systemctl enable --now chronyd\n',
    };
    const { rows } = await compareScenario(scenario);
    const { lab, start } = await studentsLab(withTests(scenario, rows));

    expect(await missesOf(lab, start, { file: 'attempt.sh', steps: parseScript(scenario.repair) })).toEqual([]);
    expect(await missesOf(lab, start, { file: 'attempt.sh', steps: [] })).not.toEqual([]);
  });

  it('shows a stop without quorum as right, and says what the review must not find', async () => {
    const { rows } = await compareScenario({
      ...newScenario('ticket', practiceCluster('trio')),
      damage:
        'node1# pcs stonith update kvm pcmk_host_map="node1:node2;node2:node1;node3:node3"\nnode1# pcs property set no-quorum-policy=ignore\n',
      repair:
        'node1# pcs stonith update kvm pcmk_host_map="node1:node1;node2:node2;node3:node3"\nnode1# pcs property set no-quorum-policy=stop\n',
    });
    const row = (id: string) => rows.find((each) => each.id === id);

    expect(row('two-power-cuts')?.repaired).toMatchObject({ isGood: true, text: { en: 'Stops without quorum' } });
    expect(row('at-rest')?.about?.en).toContain('no-quorum-policy');
  });

  it('gets goals from the state if no fault ends differently', async () => {
    const scenario = onPair('', 'node1# pcs property set cluster-recheck-interval=2min');
    const { differs, rows } = await compareScenario(scenario);

    expect(differs).toBe('in-settings');
    expect(withTests(scenario, rows).tests).toContain('property cluster-recheck-interval');
  });

  it('is a lab without problems, even if only a trial tells the repair from the start', async () => {
    const update = 'node1# pcs stonith update fence pcmk_delay_base=';
    const scenario = onPair(update, `${update}node1:5s`);
    const { rows } = await compareScenario(scenario);

    expect(rows.find(({ id }) => id === 'at-rest')?.group).toBe('kept');
    expect(problemsOf(filesOf(withTests(scenario, rows)))).toEqual([]);
  });

  it('warns of a repair that spoils the failover', async () => {
    const scenario = onPair('', 'node1# pcs constraint location web avoids node2');
    const comparison = await compareScenario(scenario);
    const warnings = warningsOf(scenario, comparison).map(({ en }) => en);

    expect(comparison.headline.en).toBe('Your solution makes things worse when node1 loses power');
    expect(warnings).toContain(comparison.headline.en);
    expect(warnings).toContainEqual(expect.stringMatching(/^Your solution leaves a weakness.*only on node1/));
  });

  it.each([
    ['pcs constraint location web avoids node2', false],
    ['pcs resource ban web node2', true],
  ])('takes the one of three nodes that `%s` forbids for a weakness: %s', async (command, isWeakness) => {
    const scenario = { ...newScenario('lab', practiceCluster('trio')), repair: `node1# ${command}` };
    const warnings = warningsOf(scenario, await compareScenario(scenario)).map(({ en }) => en);

    const left = warnings.filter((text) => text.startsWith('Your solution leaves a weakness'));

    expect(left.join('\n')).toMatch(isWeakness ? /node2/ : /^$/);
  });

  it('warns of a repair that leaves part of the damage, and of an empty ticket', async () => {
    const damage = 'node1# pcs resource disable website; pcs property set startup-fencing=false';
    const scenario = { ...onPair(damage, 'node1# pcs resource enable website'), tickets: {} };

    expect(warningsOf(scenario, await compareScenario(scenario)).map(({ en }) => en)).toEqual([
      'The ticket has no text.',
      expect.stringMatching(/^Your repair leaves a weakness.*startup-fencing/),
    ]);
  });

  it("warns of damage without effect, and doesn't ask for a file's very bytes", async () => {
    const scenario = onPair(
      'node1# pcs property set cluster-recheck-interval=2min',
      'node1# pcs property set cluster-recheck-interval=5min; seq 20 > /etc/motd; echo hello > /etc/notice',
    );
    const comparison = await compareScenario(scenario);

    expect(warningsOf(scenario, comparison)).toMatchObject([{ en: expect.stringMatching(/^No fault shows/) }]);
    expect(JSON.stringify(comparison.rows)).not.toContain('digest');
    expect(JSON.stringify(comparison.rows)).toContain('On node1, /etc/notice has the line “hello”');
  });

  it("asks for a grown file system, whatever a node without the volume's new disk sees", async () => {
    const grow = 'node1# vgextend data /dev/sdc; lvextend -L +1G data/www';
    const scenario = { ...newScenario('grow', practiceCluster('san')), repair: `${grow} -r` };
    const { rows } = await compareScenario(scenario);
    const settings = rows.filter(({ id }) => id === 'settings');
    const { lab, start } = await studentsLab(withTests(scenario, settings));
    const missed = (script: string) => missesOf(lab, start, { file: 'attempt.sh', steps: parseScript(script) });

    expect(JSON.stringify(settings)).not.toContain('not formatted');
    expect(await missed(grow)).toMatchObject([{ id: 'set-volume-data-www-size' }]);
    expect(await missed(scenario.repair)).toEqual([]);
  });

  it('is not proved if its repair changes nothing', async () => {
    const scenario = onPair('', 'node1# pcs status');
    const { differs, rows } = await compareScenario(scenario);

    expect(differs).toBe('nothing');
    expect(await proveScenario(withTests(scenario, rows))).toMatchObject({ holds: false, startFails: false });
  });

  it("plays the author's cut beside the common one, if it also parts a node from its clients", async () => {
    const fault = { kind: 'link', from: 'node1', network: 'internal', cut: true } as const;
    const { rows } = await compareScenario({ ...onPair(CROSSED_FENCE.damage, CROSSED_FENCE.repair), faults: [fault] });

    expect(rows[0]).toMatchObject({ fault, name: { en: 'node1 loses the network' } });
    expect(rows.map(({ id }) => id)).toContain('cut-node1');
  });

  it('names a line of the damage that fails, and then says nothing of the start or the repair', async () => {
    const line = 'node1# pcs resource disable nothing';
    const scenario = onPair(line, 'node1# true');
    const { failures, ...proof } = await proveScenario(scenario);

    expect((await compareScenario(scenario)).problems).toMatchObject([{ part: 'damage', line }]);
    expect(proof).toEqual({ holds: false, loose: [], tried: 0 });
    expect(failures[0]?.en).toContain(line);
  });

  it('locks the diagnosis on an own cluster, which may have been broken beforehand', async () => {
    const cluster = { ...practiceCluster('pair'), lines: 'node1# pcs resource ban web node2\n' };
    const { lab } = await studentsLab(withTests({ ...onPair('', 'node1# true'), cluster }, []));

    expect(lab.locked).toEqual(['diagnosis']);
  });

  it("leaves no record of its damage in the students' start", async () => {
    const damage = `node2# targetcli version; true unmistakable
fault# {kind: process, machine: node1, name: httpd, action: kill}
node1# pcs resource ban web node2`;
    const scenario = onPair(damage, 'node1# true');
    const { start } = await studentsLab(withTests(scenario, []));
    const healthy = await studentsLab(withTests({ ...scenario, damage: '' }, []));

    expect(start.history).toEqual(healthy.start.history);
    expect(JSON.stringify(start)).toContain('cli-ban-web-on-node2');
    expect(JSON.stringify(start)).not.toMatch(/unmistakable|resource ban|"fault\./);
  });
});
