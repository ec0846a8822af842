/** Drills as students and instructors meet them. `quorate drill check` proves their own cures. */

import { beforeAll, describe, expect, test } from 'vitest';
import { observe } from '../../../src/analysis/judge/observe';
import { type AnswerKey, readAnswerKey } from '../../../src/drills/answer-key';
import { BASES } from '../../../src/drills/bases';
import type { Cause } from '../../../src/drills/cause';
import { drillOfCode } from '../../../src/drills/code';
import { debriefOf } from '../../../src/drills/debrief';
import type { Drill } from '../../../src/drills/drill';
import { builtInCauses } from '../../../src/drills/library';
import { proveDrill } from '../../../src/drills/prove-drill';
import { siteOf } from '../../../src/drills/site';
import { stepsOf } from '../../../src/drills/steps';
import type { Lab, Trial } from '../../../src/lab/format/model';
import { readLab } from '../../../src/lab/format/read-lab';
import { studentEdition } from '../../../src/lab/format/student-edition';
import { runExam } from '../../../src/lab/grading/exam';
import { grade, unmetRequiredGoals } from '../../../src/lab/grading/goals';
import { hintFor, LAST_HINT_STEP } from '../../../src/lab/grading/hints';
import { attemptTrial, runTrial } from '../../../src/lab/grading/trial';
import { failedTrial } from '../../../src/lab/prover/play';
import { Sandbox } from '../../../src/simulation/scripts/sandbox';
import type { World } from '../../../src/world/world';
import { startOfDrill } from '../drill-start';

const cause = (id: string) => builtInCauses().find((each) => each.id === id) as Cause;

describe('a node hangs, its fence device has the wrong name for it, and the server has no monitor', () => {
  const drill: Drill = {
    seed: 7,
    base: 'pair',
    causes: [cause('fence-host-map'), cause('no-monitor')],
    hasIncident: true,
  };
  const site = siteOf(drill.seed, BASES.pair);
  const NEW_DEVICE = `b# pcs stonith create all fence_virsh ip=192.168.122.1 username=root password={{password}} pcmk_host_list={{a}} pcmk_delay_max=15s power_timeout=40`;
  let lab: Lab;
  let start: World;

  beforeAll(async () => {
    ({ lab, world: start } = await startOfDrill(drill));
  });

  async function afterTyping(script: string): Promise<World> {
    const sandbox = new Sandbox(start);
    for (const step of stepsOf(script, site)) await sandbox.type(step);
    await sandbox.wait(120_000);
    return sandbox.world;
  }

  /** The first goal or trial that fails. */
  const obstacle = async (world: World) =>
    unmetRequiredGoals(lab, await grade(lab, world))[0]?.goal ?? (await failedTrial(lab, world))?.id;

  test('one of two causes earns one point, the test shows only a symptom of the other, and hints lead to it', async () => {
    const fenced = await afterTyping('b# pcs stonith update fence-{{a}} pcmk_host_map={{a}}:{{a}}');
    const { faults } = await runExam(lab, fenced);
    expect(faults.map(({ id, verdict }) => `${id} ${verdict}`)).toEqual([
      'repair failed',
      'cause-1 passed',
      'cause-2 failed',
    ]);
    expect(faults[0]?.detail.en).toMatch(/doesn't come back\. This happened in the test “.* is killed”\.$/);
    expect((await hintFor(lab, fenced, null, LAST_HINT_STEP))?.type?.text).toContain('op add');

    // After a reload, the lab is read again and nothing of its set-up is in memory.
    const reloaded = await runTrial(readLab(null, lab.files).exam[0] as Trial, JSON.parse(JSON.stringify(fenced)));
    expect(reloaded.verdict).toBe('failed');
  });

  test('a weakness that the repair adds is named in the test and in the debrief, beside the model repair', async () => {
    const unsound = await afterTyping(`b# pcs stonith update fence-{{a}} pcmk_host_map={{a}}:{{a}}; sleep 120
b# pcs resource op add {{server}} monitor interval=20s; pcs resource update {{server}} op stop on-fail=ignore
b# echo 'Timeout 5' > /etc/httpd/conf.d/own.conf`);
    const { faults } = await runExam(lab, unsound);
    expect(faults.map(({ verdict }) => verdict)).not.toContain('passed');
    expect(faults[0]?.detail.en).toMatch(/^Your repair has added a weakness\..*ignore/);
    const { safeguards, changes } = await debriefOf(lab, readAnswerKey(lab.files) as AnswerKey, start, unsound);
    expect(safeguards.weakened.map(({ text }) => text.en)).toEqual([expect.stringContaining('ignore')]);
    const [a, b] = site.nodes;
    expect(changes.own?.map(({ place }) => place)).toEqual(['CIB', `${b}: /etc/httpd/conf.d/own.conf`]);
    expect(changes.model).toEqual([
      {
        place: 'CIB',
        removed: [`fence-${a}: pcmk_host_map=${a}.example.com:${a}`],
        added: [`fence-${a}: pcmk_host_map=${a}:${a}`, `${site.values.get('server')}: op interval=20s name=monitor`],
      },
    ]);
  });

  test('a monitor whose failure takes the node out is no repair', async () => {
    const world = await afterTyping(`b# pcs stonith update fence-{{a}} pcmk_host_map={{a}}:{{a}}; sleep 120
b# pcs resource op add {{server}} monitor interval=20s on-fail=standby`);
    expect(await runTrial(lab.exam[0] as Trial, world)).toMatchObject({
      verdict: 'failed',
      detail: { en: expect.stringContaining('can no longer take over') },
    });
  });

  test('another sound repair passes: a second fence device, and the server with another id and agent', async () => {
    const repaired = await afterTyping(`${NEW_DEVICE}; sleep 120
b# pcs resource delete {{server}}; pcs resource create own ocf:heartbeat:apache --group {{group}}`);
    expect(await obstacle(repaired)).toBeUndefined();
  });

  test.each([
    ['b# pcs property set stonith-enabled=false', 'service'],
    ['b# ip address add {{address}}/24 dev eth2; systemctl start httpd', 'service'],
    [`${NEW_DEVICE}; sleep 120; pcs resource disable {{server}} --wait; systemctl start httpd`, 'service'],
  ])('%s is no repair', async (script, goal) => {
    expect(await obstacle(await afterTyping(script))).toBe(goal);
  });

  test('the machines keep no trace of the set-up that real ones would lack', async () => {
    for (const machine of lab.machines.filter((name) => start.machines[name]?.power === 'running')) {
      const { stdout } = await new Sandbox(start).type({
        machine,
        command:
          'cat ~/.bash_history; ls -A /tmp; ps -eo args | grep sleep | grep -v grep; journalctl | grep -E "pcs (stonith|resource)"',
      });
      expect(stdout).toBe('');
    }
  });

  test('the debrief quotes the logs of this run, at the time of the ticket', async () => {
    const { causes } = await debriefOf(lab, readAnswerKey(lab.files) as AnswerKey, start, start);
    const [time] = lab.title.en.match(/\d\d:\d\d/) ?? [];
    expect(causes.map(({ isLatent }) => isLatent)).toEqual([false, true]);
    expect(causes[0]?.log?.[0]).toMatch(
      new RegExp(`^${time}:\\d\\d ${site.nodes[1]} .*${site.nodes[0]} will be fenced`),
    );
    expect(causes[0]?.way.map(({ lines }) => lines[0]?.trim())).toContain('0 fence devices found');
  });
});

/** The drill of a link, after a script. */
async function attemptAt(code: string, script = '') {
  const drill = drillOfCode(builtInCauses(), code) as Drill;
  const { lab, world: start } = await startOfDrill(drill);
  const sandbox = new Sandbox(start);
  for (const step of stepsOf(script, siteOf(drill.seed, BASES[drill.base]))) await sandbox.type(step);
  return { lab, start, end: sandbox.world };
}

test('a faked attribute is no repair of a rule', async () => {
  const { lab, end } = await attemptAt(
    '524255-4xqldaszk7zc',
    `nodes# pcs node attribute {{node}} pingd=1
b# pcs stonith update fence-suwon1 pcmk_host_map=suwon1:suwon1; sleep 60`,
  );
  const { faults } = await runExam(lab, end);
  expect(faults[0]).toMatchObject({ verdict: 'failed', detail: { en: expect.stringMatching(/pingd|uplink/) } });
});

test('an opened target and removed monitors are no part of a repair', async () => {
  const { lab, end } = await attemptAt(
    '994387-xsemu2kj6rfcwnk9l1',
    `store# targetcli iscsi/{{iqn}}:{{store}}/tpg1 enable
store# targetcli iscsi/{{iqn}}:{{store}}/tpg1 set attribute generate_node_acls=1 demo_mode_write_protect=0; targetcli saveconfig
nodes# iscsiadm -m node --login; sleep 5
b# pcs property set stonith-enabled=true; pcs resource op add {{server}} monitor interval=20s; pcs resource cleanup; sleep 90
b# pcs resource op remove {{fs}} monitor; pcs resource op remove {{lvm}} monitor; sleep 30`,
  );
  const { faults } = await runExam(lab, end);
  expect(faults.map(({ verdict }) => verdict)).toEqual(['failed', 'failed', 'failed', 'failed']);
  expect(faults[0]?.detail.en).toMatch(/library-fs.*initiator/s);
});

test('each cause of a debrief has its own log lines', async () => {
  const { lab, start } = await attemptAt('26874-7y1mk9iwhs3e8scbw4');
  const { causes } = await debriefOf(lab, readAnswerKey(lab.files) as AnswerKey, start, start);
  const logOf = (id: string) => causes.find((each) => each.id === id)?.log?.join('\n');
  expect(logOf('lock-table')).toMatch(/cluster name|Couldn't mount/);
  expect(logOf('lock-table')).not.toContain('fence-');
  expect(logOf('fence-password')).toContain('fence');
  expect(logOf('config-drift')).toBe('');
});

test('the prover refuses a cause whose ticket, clue and cure are untrue', async () => {
  const real = cause('opt-in-cluster');
  const untrue: Cause = {
    ...real,
    incident: { symptom: 'restart', do: 'a# pcs property set symmetric-cluster=false', log: 'never logged' },
    clues: [{ look: 'b# pcs status', shows: 'Online' }],
    cure: [{ while: "property('symmetric-cluster') == 'false'", type: 'b# pcs resource cleanup' }],
  };
  const problems = (await proveDrill({ seed: 1, base: 'pair', causes: [untrue], hasIncident: true })).join('\n');
  expect(problems).toContain("the ticket's symptom (restart) or its time isn't true");
  expect(problems).toContain('shows Online in the healthy cluster too');
  expect(problems).toContain('no log has never logged');
  expect(problems).toContain("solution.sh doesn't meet goal service");
});

// After a false confirmation, the cured password lets the last node fence itself, and it stays off.
test('hints lead on when a cure lets a pending fencing take down the node of the next cure', async () => {
  const causes = [cause('fence-password'), cause('nfs-utils-missing')] as const;
  expect(await proveDrill({ seed: 925175, base: 'nfs', causes: [...causes], hasIncident: false })).toEqual([]);
}, 600_000);

test.each(['394827-9nfl43', '994387-xsemu2kj6rfcwnk9l1'])(
  'the repair in the debrief of %s passes, typed late and slowly',
  async (code) => {
    const { lab, world: start } = await startOfDrill(drillOfCode(builtInCauses(), code) as Drill);
    const handedOut = readLab(null, studentEdition(lab.files));
    const { repair, changes } = await debriefOf(handedOut, readAnswerKey(lab.files) as AnswerKey, start, start);
    expect(repair.unmet).toBeNull();
    expect(changes.model.flatMap(({ added }) => added).join()).toMatch(/iSCSI [\d.:]+ iqn/);
    const sandbox = new Sandbox(start);
    await sandbox.wait(300_000);
    for (const step of repair.steps) {
      await sandbox.type(step);
      await sandbox.wait(15_000);
    }
    expect((await runExam(lab, sandbox.world)).passed).toBe(true);
  },
  300_000,
);

test('a target that was repaired but not saved fails in a replay of the reboot that loses it', async () => {
  const drill: Drill = { seed: 7, base: 'san', causes: [cause('portal-group-disabled')], hasIncident: true };
  const { lab, world } = await startOfDrill(drill);
  const sandbox = new Sandbox(world);
  const repair = `store# targetcli iscsi/{{iqn}}:{{store}}/tpg1 enable
nodes# iscsiadm -m node --login; sleep 5; pcs resource cleanup`;
  for (const step of stepsOf(repair, siteOf(drill.seed, BASES.san))) await sandbox.type(step);
  await sandbox.wait(120_000);

  const { result, scenario, moments } = await attemptTrial(lab.exam[0] as Trial, sandbox.world);
  const isDown = (moment: World) =>
    observe(moment).services.some(({ service, problem }) => problem && !service.isDisabled);
  expect(result.detail.en).toContain('saveconfig.json');
  expect(scenario?.en).toMatch(/reboot/);
  expect([moments[0], moments.at(-1) as World].map(isDown)).toEqual([false, true]);
});
