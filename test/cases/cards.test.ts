import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Card } from '../../src/explain/card';
import { explain, firstQuestion, type Question } from '../../src/explain/explain';
import { reportOf } from '../../src/explain/report';
import { everydayIf, RELEASE_ONLY } from '../../src/kernel/test-runs';
import { attemptAt, filesOfCase } from './attempted-lab';

async function explained(name: string, asked?: Question) {
  const script = readFileSync(new URL(`causes/${name}.sh`, import.meta.url), 'utf8');
  const work = await attemptAt(await filesOfCase(name.split('.')[0] as string), script);
  const question = asked ?? (await firstQuestion(work.lab, await work.end()));
  return (question && (await explain(work, question))) ?? expect.unreachable('nothing fails');
}

const markOf = ({ lines: [line] }: Card) => line?.mark && line.text.slice(line.mark.start, line.mark.end);

interface Case {
  readonly name: string;
  readonly goal?: string;
  readonly line?: number;
  readonly mark?: string;
  readonly says: RegExp;
  readonly never?: RegExp;
  readonly hasNoRepair?: true;
}

const CASES: readonly Case[] = [
  { name: 'lvm-2025.wrong.download-on-wrong-node', line: 14, says: /local disk of node3.*node2/, never: /vgchange/ },
  { name: 'lost-uplink.wrong.attribute-name', line: 8, says: /pingd.*constraint delete/s },
  { name: 'second-link.wrong.address-by-hand', line: 3, says: /nmcli con add/, never: /cut off/ },
  {
    name: 'nfs-clients-1.wrong.host-with-mask',
    line: 3,
    mark: 'clientspec=10.81.20.5/24',
    says: /could still mount.*Cause: [^\n]*(whole|every (machine|host|address)|subnet|mask)/s,
  },
  { name: 'node-rule-22.wrong.prefers-only', line: 5, says: /Cause: .*(prefer|positive)/, never: /boolean-op|rsc=/ },
  {
    name: 'fence-fallback-23.wrong.both-in-one-level',
    line: 10,
    says: /All devices of a level must succeed \(here fence-daegu3, spare\).*level add 2 daegu3 spare/s,
    never: /fence_virsh/,
  },
  {
    name: 'fence-fallback-23.wrong.name-hides-pattern',
    says: /level delete 2.*level add 2 daegu1 spare/s,
    never: /no 2nd fencing level/,
  },
  {
    name: 'recovery-policy-21.wrong.off-by-one',
    line: 2,
    mark: 'migration-threshold=3',
    says: /During the test: importer runs on .*threshold=4[^\n]*(counts|(third|3rd) failure|(two|2) restarts)/s,
  },
  { name: 'failure-detection-1.wrong.not-synced', line: 1, says: /Cause: .*pcs cluster sync/, never: /3500/ },
  { name: 'web-port-1.wrong.not-restarted', line: 1, says: /not applied.*# pcs resource restart/s },
  {
    name: 'exam-2.wrong.port-typo',
    goal: 'task-web-port',
    line: 1,
    mark: '8080',
    says: /sed .*extra.conf/,
    never: /install/,
  },
  { name: 'capacity-1.wrong.own-unit-misspelled', line: 4, mark: 'memroy=4096', says: /Try `memory=4096`/ },
  { name: 'priority-fencing.wrong.other-resource', line: 2, mark: 'web', says: /from `web`, and give it to `db`/ },
  { name: 'fence-race-1.wrong.other-device', line: 1, mark: 'fence-prod2', says: /give it to `fence-prod1`/ },
  { name: 'keep-apart-706459.wrong.second-try-reversed', line: 3, says: /Try `reindex with ledger-db/ },
  {
    name: 'second-link-1.wrong.refused-then-priority',
    line: 2,
    mark: 'link_priority=10',
    says: /highest `link_priority`.*link delete 1/s,
    never: /Undo|This command failed/,
  },
  {
    name: 'event-alerts-2.wrong.own-script-mode',
    line: 1,
    mark: '644',
    says: /Try `755`.*755 .*a\.sh/s,
    never: /pacemaker\/alert_file/,
  },
  {
    name: 'score.wrong.op-defaults',
    goal: 'stickiness',
    line: 6,
    mark: 'resource-stickiness=500',
    says: /as an operation default.*as a resource default/,
    never: /group/,
  },
  {
    name: 'drill-exclusive-activation-1.wrong.typo-then-meta',
    line: 2,
    mark: 'activation_mode=shared',
    says: /as a meta attribute.*as a parameter/,
    never: /Try |This command failed/,
  },
  { name: 'drill-http-port-closed-1.wrong.runtime-rule', line: 2, says: /enough after a reboot/ },
  { name: 'drill-wrong-fstype-1.wrong.only-cleanup', says: /fstype .* is "ext4".*before you began/ },
  {
    name: 'drbd-split-brain.wrong.wrong-victim',
    line: 6,
    says: /run `ls \S+orders` on node2.*node1# drbdadm connect --discard-my-data.*1002 and 1003.*Undo to before/s,
    hasNoRepair: true,
  },
  {
    name: 'web-port-43.wrong.source-as-zone-source',
    line: 3,
    says: /port 81\/tcp to every source.*rich rule/,
    hasNoRepair: true,
  },
  { name: 'torn-disk.wrong.equal-delays', line: 4, says: /equally long.*update kvm/s, never: /kill-node/ },
  {
    name: 'fence-race.wrong.one-device-one-delay',
    line: 1,
    mark: 'pcmk_delay_base=5',
    says: /postpones the race.*update kvm pcmk_delay_base=node1/s,
    never: /kill-node/,
  },
  {
    name: 'debian-crm.wrong.host-list-not-changed',
    line: 9,
    mark: 'pcmk_host_list=node2',
    says: /# crm resource param f1 set pcmk_host_list node1/,
    never: /kill-node|\bpcs\b/,
  },
  { name: 'debian-crm.wrong.device-unmonitored', line: 9, says: /# crm configure monitor f1/, never: /\bpcs\b/ },
  { name: 'mysql.wrong.file-ends-in-conf', line: 2, says: /must end in `.cnf`.*bind\.cnf/s, never: /cluster\.cnf/ },
  { name: 'home-node-41.wrong.small-negative-score', line: 1, says: /Any negative total/, never: /doesn't prefer/ },
];

for (const { name, goal, line, mark, says, never, hasNoRepair } of CASES)
  test(`${name} gets one card`, everydayIf(name.startsWith('drill-wrong-fstype')), async () => {
    const explanation = await explained(name, goal ? { goal } : undefined);
    const { cards, isRepaired } = explanation;
    const report = reportOf(explanation, 'en').join('\n');

    expect(cards.map(({ lines }) => lines[0]?.number)).toEqual([line]);
    if (mark) expect(cards.map(markOf)).toEqual([mark]);
    expect(isRepaired).toBe(!hasNoRepair);

    expect(report).toMatch(says);
    if (never) expect(report).not.toMatch(never);
    expect(JSON.stringify(cards)).not.toMatch(/a copy|복사본/);
  });

test('the guard of lost orders names the same line as the goal that needs them', RELEASE_ONLY, async () => {
  const { cards } = await explained('drbd-split-brain.wrong.wrong-victim', { goal: 'orders' });

  expect(cards.map(({ lines }) => lines)).toMatchObject([[{ number: 6, machine: 'node1', losesData: true }]]);
});

test('a typo in a file is marked and corrected there, and a second cause gets its own card', RELEASE_ONLY, async () => {
  const { cards, isRepaired } = await explained('apache-2025.wrong.typo-and-runtime-rule', { trials: ['power'] });
  const typo = cards.find((card) => markOf(card) === '/server-stats');
  const others = cards.filter((card) => card !== typo);

  expect(typo?.lines).toMatchObject([{ machine: 'node3', file: { path: '/etc/httpd/conf.d/st.conf', line: 1 } }]);
  expect(typo?.repair?.commands[0]?.text).toMatch(/^sed .*st\.conf$/);
  expect(others).toMatchObject([{ lines: [{ text: 'firewall-cmd --add-service=http' }] }]);
  expect(isRepaired).toBe(true);
});

test("a drill's planted fault goes before the standby that brought it to light", RELEASE_ONLY, async () => {
  const { cards, isRepaired } = await explained('drill-unit-masked-1.wrong.only-cleanup');

  expect(cards.map(({ note }) => note?.en)).toEqual([
    expect.stringMatching(/masked/),
    expect.stringMatching(/standby/),
  ]);
  expect(isRepaired).toBe(true);
});

test(
  'a setting gets one card however many nodes lack it, and a step that no line concerns gets none',
  RELEASE_ONLY,
  async () => {
    const { cards, isRepaired } = await explained('web-port-1.wrong.only-one-firewall');

    expect(cards.map(({ rule }) => rule?.en)).toEqual([expect.stringContaining('firewall')]);
    expect(isRepaired).toBe(true);
  },
);
