import { MistakeError } from '../../../lab/format/problem';
import type { Translated } from '../../../lab/format/schema';
import { Sandbox } from '../../../lab/grading/sandbox';
import type { World } from '../../../world/world';
import { commentedOut, type Step, stepText } from '../script-text';
import { differ } from './changes';
import type { Take } from './recorder';

/** Seconds of waiting that are tried before a step which fails when it comes at once. */
const WAITS = [5, 15, 30, 60, 120];

const TIMED_OUT = 124;
const INTERRUPTED = 130;

const REMARKS = {
  failed: { ko: '실패한 명령입니다:', en: 'This failed:' },
  looked: { ko: '아무것도 바꾸지 않은 명령입니다:', en: 'This changed nothing:' },
  differs: {
    ko: '스크립트에서는 실패합니다. 터미널 없이 실행되는 형태로 고칩니다:',
    en: 'This fails in a script. Put it so that it needs no terminal:',
  },
} satisfies Record<string, Translated>;

/** One step, in a copy of the world. What has no machine, or no end, fails and changes nothing. */
export async function perform(world: World, step: Step): Promise<{ world: World; status: number }> {
  if (world.machines[step.machine]?.power !== 'running') return { world, status: 255 };
  const copy = new Sandbox(world);
  try {
    const { status } = await copy.type(step);
    return { world: status === TIMED_OUT ? world : copy.world, status };
  } catch (error) {
    if (!(error instanceof MistakeError)) throw error;
    return { world, status: TIMED_OUT };
  }
}

/** What a world comes to by itself. */
export async function later(world: World, millis: number): Promise<World> {
  const copy = new Sandbox(world);
  await copy.wait(millis);
  return copy.world;
}

/**
 * Makes a script of a recording by playing it as the prover will. That wants each step to count: so mistakes and looks around
 * become comments, and where the author had waited for something, the step waits.
 */
export async function rehearse(start: World, takes: readonly Take[], language: keyof Translated): Promise<string> {
  const lines: string[] = [];
  const remark = (which: keyof typeof REMARKS) => `# ${REMARKS[which][language]}`;
  let world = start;
  let waited = 0;
  for (const take of takes) {
    waited += take.pause;
    const { step, done } = await attempt(world, take, waited);
    const isWait = /^sleep /.test(take.command);
    const counts =
      done.world !== world && (isWait || differ(done.world, await later(world, done.world.now - world.now)));
    // What has no end, `ping` or `watch`, was watched and broken off.
    if (take.status === 0 && done.status !== 0 && done.status !== TIMED_OUT)
      lines.push(remark('differs'), stepText(step));
    else if (counts) lines.push(stepText(step));
    else lines.push(remark(take.status === 0 ? 'looked' : 'failed'), commentedOut(stepText(take)));
    if (counts) [world, waited] = [done.world, 0];
  }
  return lines.map((line) => `${line}\n`).join('');
}

async function attempt(world: World, take: Take, waited: number) {
  if (take.status === INTERRUPTED) return { step: take, done: { world, status: take.status } };
  const atOnce = { step: take, done: await perform(world, take) };
  if ([0, TIMED_OUT].includes(atOnce.done.status) || take.status !== 0) return atOnce;
  for (const seconds of WAITS) {
    const step = { ...take, command: `sleep ${seconds}; ${take.command}` };
    const done = await perform(world, step);
    if (done.status === 0) return { step, done };
    if (seconds * 1000 > waited) break;
  }
  return atOnce;
}
