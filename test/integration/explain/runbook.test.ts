import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { labCatalogue } from '../../../src/cli/labs';
import { answerRunbook, cancelRunbook } from '../../../src/engine/labs/runbook';
import { runbookOf } from '../../../src/explain/runbook/runbook';
import { runbookText } from '../../../src/explain/runbook/text';
import { workOfScript } from '../../../src/explain/work/script-work';
import { everydayIf, RELEASE_ONLY } from '../../../src/kernel/test-runs';
import type { Lab } from '../../../src/lab/format/model';
import { grade } from '../../../src/lab/grading/goals';
import { settle } from '../../../src/lab/grading/settle';
import { aftermath, failedTrial, play } from '../../../src/lab/prover/play';
import { expandRanges, parseScript, type ScriptStep } from '../../../src/simulation/scripts/script';
import type { World } from '../../../src/world/world';
import { openSession } from './session';

const catalogue = labCatalogue();

/** None of them changes what the solution builds. Each has a word that no solution has. */
const DETOURS = [
  'psc detour',
  'ls /etc/detour',
  'pcs resource delete detour',
  'mkdir /root/detour\ntouch /root/detour/note\nrm -r /root/detour',
  'pcs resource create detour ocf:pacemaker:Dummy\npcs resource meta detour priority=1\npcs resource delete detour',
  'echo detour > /root/memo\necho kept > /root/memo',
];

function withDetours(steps: readonly ScriptStep[], seed: number): ScriptStep[] {
  let state = seed;
  const below = (limit: number) => {
    state = (state * 48_271) % 2_147_483_647;
    return state % limit;
  };
  const groups = steps.map((step) => [step]);
  for (const detour of DETOURS.filter(() => below(4) > 0)) {
    // After a step, on its machine, which is then known to run.
    const at = below(steps.length);
    const step = steps[at] as ScriptStep;
    if (['wait', 'fault'].includes(step.machine)) continue;
    groups[at]?.push(...detour.split('\n').map((command) => ({ ...step, user: 'root', command })));
  }
  return groups.flat();
}

/** The questions are answered as in the attempt. */
async function passes(lab: Lab, start: World, runbook: readonly ScriptStep[], attempt: readonly ScriptStep[]) {
  const steps = [...runbook, ...attempt.filter(({ command }) => command.startsWith('lab answer '))];
  const end = await settle(lab, await aftermath((await play(lab, start, steps)).at(-1) ?? start));
  const verdicts = await grade(lab, end);
  const meetsGoals = lab.goals.every(({ level }, at) => level !== 'required' || verdicts[at]?.verdict === 'met');
  return meetsGoals && (await failedTrial(lab, end)) === undefined;
}

for (const id of ['tie-breaker', 'first-cluster', 'score', 'fence-race', 'cluster-lab', 'iscsi', 'lvm'])
  for (const seed of [1, 2])
    test(
      `the runbook of a passed attempt at ${id} passes too, without its detours (seed ${seed})`,
      everydayIf(id === 'tie-breaker' && seed === 1),
      async () => {
        const loaded = await catalogue.load(id);
        const { lab } = loaded;
        const start = await loaded.start(1);
        const attempt = withDetours(lab.solutions[0]?.steps ?? [], seed * 7_919 + id.length);
        expect(attempt.some(({ command }) => command.includes('detour'))).toBe(true);

        const runbook = await runbookOf(lab, workOfScript(start, attempt), 'en');
        const text = runbookText(lab, runbook, 'en');
        expect(text.match(/.*detour.*/g)).toBeNull();
        expect(text).not.toContain('lab answer');
        expect([runbook.passes, await passes(lab, start, parseScript(text), attempt)]).toEqual([true, true]);
      },
    );

/** The runbook of a lab's solution, after `edit` has changed its script. */
async function textOf(id: string, edit = (script: string) => script): Promise<string> {
  const loaded = await catalogue.load(id);
  const steps = expandRanges(parseScript(edit(readFileSync(`labs/${id}/solution.sh`, 'utf8'))));
  const runbook = await runbookOf(loaded.lab, workOfScript(await loaded.start(1), steps), 'en');

  expect(runbook.passes).toBe(true);
  return runbookText(loaded.lab, runbook, 'en');
}

const shortened = async (id: string, edit: (script: string) => string) =>
  parseScript(await textOf(id, edit)).map(({ machine, command }) => `${machine}# ${command}`);

test('precautions and cautions stay, although the grader needs none of them, and checks go', async () => {
  const checks = `node1# pcs resource disable orders --wait
node2# findmnt /srv/orders
node1# xfs_repair -n /dev/disk/by-path/*-lun-0
node1# pcs resource enable orders --wait
`;
  const ownPrecaution = `node1# pcs property set maintenance-mode=true
node1# systemctl restart chronyd
node1# pcs property set maintenance-mode=false
`;
  const text = await textOf('torn-disk', (script) => checks + script + ownPrecaution);

  expect(text).toMatch(/=== 2\. Try a repair ===.*copy the disk first.*=== 3\. .*# sync/s);
  expect(text).not.toMatch(/^node\d# (findmnt|xfs_repair -n)/m);
  expect(text).toContain(ownPrecaution);
});

test('what was built wrongly goes with its removal, whatever was done in between', async () => {
  const tpg = 'node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1';
  const text = await textOf(
    'iscsi',
    (script) => `${script}node4# targetcli backstores/fileio create tiny /root/tiny.img 2M
${tpg}/luns create /backstores/fileio/tiny
node4# systemctl stop chronyd
node4# targetcli backstores/fileio delete tiny
${tpg}/acls create iqn.2023-02.com.example:ndoe5
node4# rm -f /root/tiny.img
node4# systemctl start chronyd
${tpg}/acls delete iqn.2023-02.com.example:ndoe5
node4# targetcli saveconfig
`,
  );

  expect(text.match(/.*(tiny|ndoe5).*/g)).toBeNull();
  expect(text).toMatch(/# A later line reverses.*\nnode4# systemctl stop chronyd/);
});

test('a line that only looks is no step, unless a change depends on it', async () => {
  const kept = ['node1# sleep 5', 'node1# ls /etc/hosts && touch /root/seen'];
  const typed = ['node1# clear', 'node1# lsblk', 'node1# pcs status', 'node1# grep none /etc/hosts', ...kept];
  const lines = await shortened('tie-breaker', (script) => `${typed.join('\n')}\n${script}`);

  expect(lines.slice(0, 2)).toEqual(kept);
});

test('a design of your own is not compared with the solutions', RELEASE_ONLY, async () => {
  const loaded = await catalogue.load('keep-shop-open');
  const own = 'node1# firewall-cmd --permanent --add-port=7790/tcp';
  const runbook = await runbookOf(loaded.lab, workOfScript(await loaded.start(1), parseScript(own)), 'en');
  const text = runbookText(loaded.lab, runbook, 'en');

  expect(text).toContain(own);
  expect(text).not.toContain('OTHER CHANGE');
});

test('a caution stands above its line, and only if it still holds at the end', async () => {
  const lines =
    'node1# pcs acl enable\nnode1# pcs property set no-quorum-policy=ignore\nnode1# touch /root/done\nnode1# pcs property set no-quorum-policy=stop\n';
  const text = await textOf('tie-breaker', (script) => lines + script);

  expect(text).toMatch(/# CAUTION: ACLs protect only .*\nnode1# pcs acl enable/);
  expect(text).toContain('node1# pcs property set no-quorum-policy=ignore');
  expect(text).not.toContain('With no-quorum-policy=ignore');
});

test('formatting has a caution, and reading a new partition table has none', RELEASE_ONLY, async () => {
  const formatting = [...(await textOf('lvm')).matchAll(/Formatting destroys.*\n\w+# (\S+)/g)];

  expect(formatting.map(([, program]) => program)).toEqual(['vgcreate', 'mkfs.xfs']);
});

test('a reboot still depends on the standby before it', RELEASE_ONLY, async () => {
  expect((await textOf('rolling-maintenance')).match(/pcs node standby --wait && reboot/g)).toHaveLength(3);
});

test('the line that causes a split brain is marked, and a wait stays a wait', RELEASE_ONLY, async () => {
  const text = await textOf('guest-twice');

  expect(text).toMatch(/# EXPERIMENT.*\nnode1# iptables -I/);
  expect(text).toContain('node1# crm_resource --wait\nnode1# qemu-img');
});

test('the same command is an experiment in one step and a precaution in another', RELEASE_ONLY, async () => {
  const text = await textOf('drbd-split-brain');

  expect(text).toMatch(/# EXPERIMENT.*\nnode1# pcs node standby/);
  expect(text).toContain('/root/\nnode2# pcs node standby');
});

test('a setting that was made wrongly and made again has only its right value', RELEASE_ONLY, async () => {
  const wrong = `node2# nmcli con add con-name eth1 ipv4.addresses 192.168.90.110/24 ipv4.method manual type ethernet ifname eth1
node2# hostnamectl set-hostname node1.example.com
`;
  const repair = 'node2# nmcli con mod eth1 ipv4.addresses 192.168.90.120/24; nmcli con up eth1\n';
  const lines = await shortened('cluster-lab', (script) => wrong + script.replace('# Names.', `${repair}# Names.`));
  expect(lines.join()).not.toContain('con mod');
  const on = (start: string) => lines.filter((line) => line.startsWith(`node2# ${start}`));
  expect(on('nmcli con add').join()).not.toContain('192.168.90.110/24');
  expect(on('hostnamectl').join()).not.toContain('node1');
});

test('a correction is merged into the line that it corrects', RELEASE_ONLY, async () => {
  const update = 'node1# pcs stonith update kill-node1 pcmk_host_map=node1.example.com:node1\n';
  const lines = await shortened('fence-race', (script) => script.replace('.com:node1', '.com:node2') + update);
  expect(lines).toEqual(readFileSync('labs/fence-race/solution.sh', 'utf8').trim().split('\n'));
});

test('a correction that only the test needs is kept', RELEASE_ONLY, async () => {
  const update = 'node4# pcs resource update A op monitor interval=20s\n';
  const lines = await shortened(
    'score',
    (script) => script.replace('Dummy', 'Dummy op monitor interval=120s') + update,
  );
  expect(lines.filter((line) => line.includes('interval='))).toEqual([
    expect.stringMatching(/create A .*interval=20s/),
  ]);
});

test('answers are left out, and the script that provokes the failure is marked', RELEASE_ONLY, async () => {
  const detours = 'host# nightly-backup; sleep 120\nnode1# lab answer cause 3000\n';
  const text = await textOf('cluster-logging', (script) => detours + script);
  expect(text).not.toContain('lab answer');
  expect(text).toMatch(/# EXPERIMENT.*\n(#.*\n)*host# nightly-backup/);
});

test('the runbook of a session has what was typed and saved, and says what it does not reach', async () => {
  const { engine, type } = await openSession('first-cluster');
  onTestFinished(() => engine.close());
  await type(
    'node1',
    'pcs config\r',
    'lsblk\r',
    'lsblk\r',
    'cd /etc\r',
    'touch hello\r',
    'vi /root/note\r',
    'ihello\x1b:wq\r',
  );
  const cancelled = answerRunbook(engine, engine.options);
  cancelRunbook(engine);
  await expect(cancelled).rejects.toThrow('aborted');

  const runbook = await answerRunbook(engine, engine.options);
  expect(runbook?.passes).toBe(false);
  expect(runbook?.text).toContain('# Not reached: node1, node2 and node3 form one cluster');
  expect(parseScript(runbook?.text ?? '').map(({ command }) => command)).toEqual([
    'cd /etc; touch hello',
    expect.stringContaining("cat > /root/note <<'END'\nhello\nEND"),
  ]);
});
