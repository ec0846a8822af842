/** Drills as students and instructors meet them. `quorate drill check` proves their own cures. */
import { beforeAll, describe, expect, test } from 'vitest';
import { type AnswerKey, readAnswerKey } from '../../src/lab/drills/answer-key';
import { BASES } from '../../src/lab/drills/bases';
import type { Cause } from '../../src/lab/drills/cause';
import { debriefOf } from '../../src/lab/drills/debrief';
import type { Drill } from '../../src/lab/drills/drill';
import { builtInCauses } from '../../src/lab/drills/library';
import { proveDrill } from '../../src/lab/drills/prove-drill';
import { siteOf } from '../../src/lab/drills/site';
import { stepsOf } from '../../src/lab/drills/steps';
import type { Lab } from '../../src/lab/format/model';
import { grade, unmetRequiredGoals } from '../../src/lab/grading/goals';
import { hintFor, LAST_HINT_STEP } from '../../src/lab/grading/hints';
import { Sandbox } from '../../src/lab/grading/sandbox';
import { failedTrial } from '../../src/lab/prover/play';
import type { World } from '../../src/world/world';
import { startOfDrill } from './drill-start';

const cause = (id: string) => builtInCauses().find((each) => each.id === id) as Cause;

describe('a node hangs, its fence device has the wrong name for it, and the server has no monitor', () => {
  const drill: Drill = {
    seed: 7,
    base: 'pair',
    causes: [cause('fence-host-map'), cause('no-monitor')],
    hasIncident: true,
  };
  const site = siteOf(drill.seed, BASES.pair);
  const NEW_DEVICE = `b# pcs stonith create all fence_virsh ip=192.168.122.1 username=root password={{password}} pcmk_host_list={{a}} pcmk_delay_max=15s`;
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

  test('hints lead to the latent cause although the goal is met', async () => {
    const fenced = await afterTyping('b# pcs stonith update fence-{{a}} pcmk_host_map={{a}}:{{a}}');
    expect(await obstacle(fenced)).toBe('kill');
    expect((await hintFor(lab, fenced, null, LAST_HINT_STEP))?.type?.text).toContain('op add');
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
    const { causes } = await debriefOf(readAnswerKey(lab.files) as AnswerKey, start, start);
    const [time] = lab.title.en.match(/\d\d:\d\d/) ?? [];
    expect(causes.map(({ isLatent }) => isLatent)).toEqual([false, true]);
    expect(causes[0]?.log[0]).toMatch(new RegExp(`^${time}:\\d\\d ${site.nodes[1]} .*${site.nodes[0]} will be fenced`));
    expect(causes[0]?.way.map(({ lines }) => lines[0]?.trim())).toContain('0 fence devices found');
  });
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
