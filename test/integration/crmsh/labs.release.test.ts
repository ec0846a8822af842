/** The course's labs are graded and explained when they are done with crm. */
import { expect, onTestFinished, test } from 'vitest';
import { statusText } from '../../../src/analysis/judge/status';
import { answerRunbook } from '../../../src/engine/labs/runbook';
import { explain, firstQuestion } from '../../../src/explain/explain';
import { Replay } from '../../../src/explain/work/replay';
import { courseLab, drawnTask, shownFor, workOf } from '../changes/attempt';
import { openSession } from '../explain/session';

const INSTALLATION = 'node1# dnf -y install crmsh';

const device = (node: string, delay = '') =>
  `primitive off-${node} stonith:fence_virsh params ip=192.168.122.1 username=root password=centos pcmk_host_map=${node}.example.com:${node}${delay} op monitor interval=60s`;

const FENCING = [device('node1', ' pcmk_delay_base=5s'), device('node2'), 'property stonith-enabled=true'];
const ONE_BY_ONE = FENCING.map((line) => `node1# crm configure ${line}`).join('\n');
const AT_ONCE = ['node1# crm configure <<END', ...FENCING, 'commit', 'END'].join('\n');

async function played(id: string, script: string): Promise<Replay> {
  const exercise = await courseLab(id);
  return Replay.of(exercise.lab, workOf(exercise, script));
}

test('a mirror in the old spelling, made in a shadow CIB, passes', async () => {
  const script = `${INSTALLATION}
node1# lab answer predict 1
node1-2# systemctl disable --now drbd
node1# crm <<END
cib new draft
configure
primitive data ocf:linbit:drbd params drbd_resource=r0 op monitor interval=29s role=Master op monitor interval=31s role=Slave
ms mirror data meta master-max=1 clone-max=2 notify=true
primitive fs Filesystem params device=/dev/drbd0 directory=/var/www/html fstype=xfs op monitor interval=20s
modgroup web add fs before vip
colocation together inf: web mirror:Master
order mirror-first Mandatory: mirror:promote web:start
commit
up
cib commit draft
END
node1# crm resource start web`;
  const work = await played('drbd', script);

  expect(await firstQuestion(work.lab, await work.end())).toBeNull();
  expect((await shownFor(await courseLab('drbd'), script)).join('\n')).not.toMatch(/target-role|shadow|exists/);
});

test.each([
  ['a line', ONE_BY_ONE],
  ['a here-document', AT_ONCE],
])('a wrong password in %s is marked, and the right one withheld', async (_, script) => {
  const work = await played('fence-race', `${INSTALLATION}\n${script.replace('centos', 'cnetos')}`);
  const question = (await firstQuestion(work.lab, await work.end())) ?? expect.unreachable();
  const { cards } = (await explain(work, question)) ?? expect.unreachable();

  const marked = cards.map(({ lines: [line] }) => line?.mark && line.text.slice(line.mark.start, line.mark.end));
  expect(marked).toEqual([expect.stringContaining('cnetos')]);
  expect(cards[0]?.note).toBeUndefined();
  expect(JSON.stringify([cards[0]?.title, cards[0]?.seen, cards[0]?.rule, cards[0]?.look])).not.toContain('centos');
});

test("a runbook has what was committed at crm's prompt as a script, and not what was declined", async () => {
  const { engine, type } = await openSession('fence-race');
  onTestFinished(() => engine.close());

  const committed = ['crm configure', ...FENCING, 'comm\t', 'quit'];
  const declined = ['crm configure', 'property stonith-enabled=false', 'quit', 'n'];
  await type('node1', ...['dnf -y install crmsh', ...committed, ...declined].map((line) => `${line}\r`));

  const runbook = await answerRunbook(engine, engine.options);
  expect(runbook?.text).toContain(["crm configure <<'END'", ...FENCING, 'commit', 'quit', 'END'].join('\n'));
  expect(runbook?.passes).toBe(true);
  expect(runbook?.text).not.toMatch(/OTHER CHANGE.*off-node/);
});

test('a result shows the status of a cluster that has no pcs', async () => {
  const work = await played('debian-crm', '…');

  expect((await statusText(await work.end()))?.text).toMatch(/web.*Started/);
});

test('a right value that reached only one corosync.conf is not blamed', async () => {
  const task = await drawnTask('failure-detection');
  const [node] = Object.values(task.start.machines).filter(({ corosync }) => corosync);
  const token = Number(/token=(\d+)/.exec(JSON.stringify(task.lab.solutions[0]))?.[1]) + 100;
  const script = `${node?.name}# dnf -y install crmsh\n${node?.name}# crm corosync set totem.token ${token}`;

  const work = await Replay.of(task.lab, workOf(task, script));
  const question = (await firstQuestion(work.lab, await work.end())) ?? expect.unreachable();
  const explanation = JSON.stringify((await explain(work, question))?.cards);

  expect(explanation).toContain('corosync.conf differs between the nodes');
  expect(explanation).not.toContain('token=');
});
