import { beforeAll, describe, expect, it } from 'vitest';
import { withTests } from '../../../src/authoring/scenario/edit';
import { filesOf, scenarioOf } from '../../../src/authoring/scenario/files';
import type { ProofProgress } from '../../../src/authoring/scenario/model';
import { proveScenario } from '../../../src/authoring/scenario/prove';
import { tellingRows } from '../../../src/authoring/scenario/telling-rows';
import { problemsOf } from '../../../src/lab/format/read-lab';
import { headlineIn, puzzleOf, studentOf, viewIn } from './puzzle';

const TIMEOUT_MS = 180_000;
const NODES = ['node1', 'node2', 'node3'];

const DAMAGE = `node1# pcs stonith update kvm pcmk_host_map="node1:node2;node2:node1;node3:node3"
node1# pcs property set no-quorum-policy=ignore
`;
const REPAIR = `node1# pcs stonith update kvm pcmk_host_map=
node1# pcs property set no-quorum-policy=stop
`;
const TELLING = /host_map|no-quorum-policy/;

describe('a crossed host map with ignored quorum', { timeout: TIMEOUT_MS }, () => {
  let puzzle: Awaited<ReturnType<typeof puzzleOf>>;
  let student: Awaited<ReturnType<typeof studentOf>>;

  beforeAll(async () => {
    puzzle = await puzzleOf('trio', DAMAGE, REPAIR);
    student = await studentOf(puzzle.scenario);
  }, TIMEOUT_MS);

  it('is a lab without problems, and opens again from its files', () => {
    expect(problemsOf(filesOf(puzzle.scenario))).toEqual([]);
    expect(scenarioOf(filesOf(puzzle.scenario))).toEqual(puzzle.scenario);
  });

  it.each(NODES)('has only sound changes in the logs of %s', async (node) => {
    expect(await student.sees(node, 'grep ++ /var/log/pacemaker/pacemaker.log | tail -3')).toContain('rack');
    expect(await student.sees(node, 'grep -r . /var/log; journalctl; cat ~/.bash_history')).not.toMatch(TELLING);
  });

  it.each(NODES)('has the whole damage in every checkpoint and scheduler input of %s', async (node) => {
    const counts = await student.sees(
      node,
      `cd /var/lib/pacemaker; for f in cib/*.raw; do grep -cE '${TELLING.source}' $f; done
for f in $(find pengine -name '*.bz2'); do bzcat $f | grep -cE '${TELLING.source}'; done`,
    );

    expect(new Set(counts.trim().split('\n'))).toEqual(new Set(['2']));
  });

  it('is not named by the headline, the goals or the inspection', async () => {
    expect(await headlineIn(student.start)).toBe('The service is up, but something is wrong');
    expect(student.lab.goals.map(({ text }) => text.en)).toEqual([
      'The website answers.',
      'The approved settings stay as they are: year-end, pe-input-series-max, owner, rack.',
    ]);

    const { points, failures } = await student.score('');
    expect(points).toBe(0);
    expect(failures).toContain('Something is still wrong. Finding it is up to you.');
    expect(failures.join()).not.toMatch(TELLING);
  });

  it('is named by the headline if the author allows it', async () => {
    const { start } = await studentOf(withTests({ ...puzzle.scenario, puzzle: { showsMore: true } }, puzzle.rows));

    expect(await headlineIn(start)).toBe("The service is up, but node1 and node2 can't be fenced");
  });

  it('is not named by the headline if the repair plugs a cable back in, which Faults still offers', async () => {
    const cable = (plugged: boolean) => `fault# {kind: cable, machine: node3, nic: eth0, plugged: ${plugged}}\n`;
    const recorded = { ...puzzle.scenario, damage: DAMAGE + cable(false), repair: REPAIR + cable(true) };
    const { start } = await studentOf(withTests(recorded, []));

    expect(await headlineIn(start)).toBe('The service is up, but something is wrong');
    expect((await viewIn(start)).repairs).toMatchObject([{ kind: 'cable', machine: 'node3', plugged: true }]);
  });

  it('shows its author each kind of failure once', () => {
    expect(tellingRows(puzzle.rows, NODES).map(({ id, broken }) => `${id}: ${broken.text.en}`)).toEqual([
      'power-node1: node2 goes off',
      "at-rest: Fencing doesn't work",
      'cut-node1: Both nodes go off',
    ]);
  });

  it('gives the repair all points, and calls the cluster healthy', async () => {
    const { points, of, passed } = await student.score(REPAIR);

    expect([points, passed]).toEqual([of, true]);
    expect(await headlineIn(await student.after(REPAIR))).toBe('The cluster is healthy');
  });

  it.each([
    'node1# pcs config checkpoint restore 9',
    'node1# pcs property set stonith-enabled=false',
    `${REPAIR}node1# pcs property set startup-fencing=false`,
    `${REPAIR}node1# pcs resource delete year-end`,
  ])('gives no points for %s', async (script) => {
    expect(await student.score(script)).toMatchObject({ points: 0, passed: false });
  });

  it('is proved against the lazy ways, after a first result', async () => {
    const told: ProofProgress[] = [];
    const proof = await proveScenario(puzzle.scenario, (progress) => told.push(progress));

    expect(proof).toMatchObject({ holds: true, lazy: { ways: [] } });
    expect(proof.lazy?.tried).toBeGreaterThan(12);
    expect(told.find((progress) => progress.proof)).toMatchObject({ done: 2, proof: { holds: true } });
  });
});
