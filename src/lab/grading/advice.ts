import type { Cause, Command, Symptom } from '../../analysis/diagnosis/cause';
import { worldFacts } from '../../analysis/facts/world-facts';
import { entryOf } from '../../kernel/records';
import { Sandbox } from '../../simulation/scripts/sandbox';
import { MistakeError } from '../../text/mistake';
import { joined, type Translated } from '../../text/translated';
import type { World } from '../../world/world';
import { holds } from '../expressions/predicate';
import type { HintLadder, Lab } from '../format/model';
import { actionText } from './action-text';
import { failureOf } from './checks';
import type { Failure } from './failure';
import { grade, unmetVisibleGoals } from './goals';
import { commandOf, onlyLooks } from './hint-command';
import { isOptional } from './optional-goal';
import { settle } from './settle';

/** What the three rungs of a hint say. */
export interface Advice {
  readonly nudge: Translated;
  readonly diagnosis: Translated;
  /** Null if no command is known to help. */
  readonly command: Command | null;
  /** The command changes nothing: it shows where to look. */
  readonly onlyLooks?: true;
  /** What to do instead of typing a command. */
  readonly instruction?: Translated;
  /** The author's hint that fits the world, whether or not it helps. */
  readonly ladder?: HintLadder;
}

const PREREQUISITE = { ko: '먼저 할 일이 있습니다.', en: 'Something else comes first.' };
const FROM_START = {
  ko: '처음부터 다시 시작한 뒤 다음 과정을 재현하십시오.',
  en: 'Start over, and reproduce this run:',
};
const PERHAPS = { ko: '다음 문제와 관련이 있을 수 있습니다.', en: 'This may be related:' };
const NO_EFFECT = {
  ko: '흔한 원인은 다음과 같지만, 그 조치를 해도 지금은 달라지는 것이 없습니다.',
  en: 'This is a common cause, but its fix changes nothing here:',
};

/** Each fix that is tried costs a fork and its grading. */
const FIXES_MAX = 3;
/** Enough for a pending fencing to be carried out, and for its target to boot. */
const RESET_WAIT_SECONDS = 120;

export const fits = ({ when }: HintLadder, world: World): boolean =>
  when === null || holds(when, worldFacts(world), world);

export const ladderFor = (lab: Lab, world: World, goal: string): HintLadder | undefined =>
  lab.hints.find((hint) => hint.goal === goal && fits(hint, world));

export const asPrerequisite = (advice: Advice): Advice => ({ ...advice, nudge: joined(PREREQUISITE, advice.nudge) });

/** The advice for a latent goal that is met. Nothing shows whether a command helps, so the hint's `when` alone decides. */
export async function latentAdvice(lab: Lab, world: World, goal: string): Promise<Advice | null> {
  const ladder = ladderFor(lab, world, goal);
  return ladder?.when ? { ...ladder, ladder, command: await commandOf(ladder, world) } : null;
}

/**
 * The advice for an unmet goal. Every command is tried in a copy of the world first, and passed over if it changes nothing:
 * the author's hint, the diagnosis of the failing check, the hints of other open goals, and the diagnosis of the cluster.
 */
export async function adviceFor(lab: Lab, world: World, goal: string): Promise<Advice | null> {
  const own = ladderFor(lab, world, goal);
  if (own?.do)
    return { ...own, ladder: own, command: null, instruction: joined(FROM_START, ...own.do.map(actionText)) };
  const position = (id: string) => lab.goals.findIndex((each) => each.id === id);
  const isExtra = (id: string) => isOptional(lab, lab.goals[position(id)]);
  // Nothing waits for the answer to a later question, and its hint would give that away.
  const isLaterQuestion = (id: string) => position(id) > position(goal) && lab.goals[position(id)]?.question;
  const others = (await unmetVisibleGoals(lab, world))
    .flatMap((open) =>
      open.goal === goal || isLaterQuestion(open.goal) ? [] : (ladderFor(lab, world, open.goal) ?? []),
    )
    .sort((one, other) => Number(isExtra(one.goal)) - Number(isExtra(other.goal)));
  const authored = async (ladder?: HintLadder): Promise<Advice | undefined> => {
    const command = ladder && (await commandOf(ladder, world));
    if (!ladder || !command) return undefined;
    if (!(await helps(lab, world, ladder.goal, command))) return waitForReset(lab, world, command);
    const advice = { ...ladder, ladder, command };
    return ladder.goal === goal ? advice : asPrerequisite(advice);
  };
  // The author knows best what is still to be built. A hint without a condition is a guess, so a known cause goes before it.
  const earlier = others.filter(
    (other) => position(other.goal) < position(goal) && (isExtra(goal) || !isExtra(other.goal)),
  );
  for (const ladder of own ? await byRelevance(lab, world, own, earlier) : earlier) {
    const advice = ladder.when && (await authored(ladder));
    if (advice) return advice;
  }
  const { symptom, rule } = (await firstFailure(lab, world, goal)) ?? {};
  const causes = symptom ? await causesOf(world, symptom) : [];
  const direct = (await diagnosed(lab, world, goal, causes)) ?? (await authored(own));
  if (direct) return direct;
  // The next step of a procedure, such as a standby, is no repair of a service that is down.
  const isNextStep = ({ goal: id, when }: HintLadder) =>
    !when && position(id) > position(goal) && lab.goals[position(id)]?.latched;
  for (const ladder of symptom ? others.filter((other) => !isNextStep(other)) : others) {
    const advice = await authored(ladder);
    if (advice) return advice;
  }
  const general = (await causesOf(world, { kind: 'cluster' })).map((cause) => ({
    ...cause,
    text: joined(PERHAPS, cause.text),
  }));
  const indirect = await diagnosed(lab, world, goal, general);
  if (indirect) return indirect;
  const look = await lastResort(lab, world, goal);
  if (look?.ladder?.when) return look;
  if (rule) return { nudge: rule.reason, diagnosis: rule.cure, command: null };
  if (look && causes.length === 0) return look;
  const [cause] = [...causes, ...general];
  const ladder = own ?? others[0];
  if (cause) return { ...adviceOf(cause), command: null, ladder };
  return ladder ? { ladder, nudge: ladder.nudge, diagnosis: joined(NO_EFFECT, ladder.diagnosis), command: null } : null;
}

/** The first hint that fits and whose command only looks. */
export async function lastResort(lab: Lab, world: World, id: string): Promise<Advice | undefined> {
  for (const ladder of lab.hints) {
    const command = ladder.goal === id && fits(ladder, world) && (await commandOf(ladder, world));
    if (command && (await onlyLooks(world, command))) return { ...ladder, ladder, command, onlyLooks: true };
  }
  return undefined;
}

/**
 * A hint that a later goal has too may fit only for that goal's sake, as with a port that is open but not permanently.
 * Unless its command gets this goal further, it comes after one that does, and after the hints of earlier goals.
 */
async function byRelevance(lab: Lab, world: World, own: HintLadder, earlier: HintLadder[]): Promise<HintLadder[]> {
  const at = lab.goals.findIndex(({ id }) => id === own.goal);
  const later = lab.goals.slice(at + 1).map(({ id }) => id);
  const isShared = lab.hints.some(({ goal, diagnosis }) => later.includes(goal) && diagnosis.en === own.diagnosis.en);
  const verdictIn = async (moment: World) => JSON.stringify((await grade(lab, moment))[at]);
  const advances = async (ladder: HintLadder) => {
    const command = await commandOf(ladder, world);
    const after = command && (await tried(lab, world, command));
    return !!after && (await verdictIn(after)) !== (await verdictIn(world));
  };
  if (!isShared || (await advances(own))) return [own, ...earlier];

  const next = lab.hints.find((hint) => hint !== own && hint.goal === own.goal && hint.when && fits(hint, world));
  return next && (await advances(next)) ? [next, ...earlier, own] : [...earlier, own];
}

/** A right command is in vain on a machine that goes down while it runs, as when an earlier fix has let a fencing through. */
async function waitForReset(lab: Lab, world: World, command: Command): Promise<Advice | undefined> {
  const { machine } = command;
  const staysUp = (later: World, name: string) => {
    const [before, after] = [world, later].map(({ machines }) => entryOf(machines, name));
    return after?.power === 'running' && after.boot === before?.boot;
  };
  const typed = await tried(lab, world, command);
  if (!typed || !staysUp(world, machine) || staysUp(typed, machine)) return undefined;
  const untouched = new Sandbox(world);
  await untouched.wait(RESET_WAIT_SECONDS * 1000);
  const witness = lab.machines.find((name) => staysUp(untouched.world, name));
  if (witness === undefined || staysUp(untouched.world, machine)) return undefined;
  return {
    nudge: {
      ko: `${machine} 머신이 곧 꺼지거나 재시작됩니다.`,
      en: `${machine} is about to go down.`,
    },
    diagnosis: {
      ko: '지금 그곳에서 입력한 명령은 도중에 끊깁니다. 기다렸다가 힌트를 다시 요청합니다.',
      en: 'A command typed there now would be cut off. Wait, then ask for the next hint.',
    },
    command: { machine: witness, text: `sleep ${RESET_WAIT_SECONDS}` },
  };
}

const adviceOf = ({ look, text, fix }: Cause): Advice => ({
  nudge: look
    ? {
        ko: `${look.machine}에서 다음 명령의 출력을 확인합니다: ${look.text}`,
        en: `On ${look.machine}, read the output of: ${look.text}`,
      }
    : text,
  diagnosis: text,
  command: fix ?? null,
});

/** The first cause whose fix helps, and doesn't undo a goal that is met: the lab may have asked for a standby or a ban. */
export async function diagnosed(
  lab: Lab,
  world: World,
  goal: string,
  causes: readonly Cause[],
): Promise<Advice | undefined> {
  const before = await grade(lab, world);
  for (const cause of causes.filter(({ fix }) => fix).slice(0, FIXES_MAX)) {
    const fix = cause.fix as Command;
    const after = await tried(lab, world, fix);
    if (!after || !(await helps(lab, world, goal, fix))) continue;
    const verdicts = await grade(lab, after);
    if (before.every(({ verdict }, at) => verdict !== 'met' || verdicts[at]?.verdict === 'met')) return adviceOf(cause);
  }
  return undefined;
}

async function firstFailure(lab: Lab, world: World, goal: string): Promise<Failure | undefined> {
  const { checks = [] } = lab.goals.find(({ id }) => id === goal) ?? {};
  for (const check of checks.some(({ behaviour }) => behaviour) ? checks : []) {
    const failure = await failureOf(check, world);
    if (failure) return failure;
  }
  return undefined;
}

const causesOf = async (world: World, symptom: Symptom) =>
  (await import('../../analysis/diagnosis/index')).diagnose(world, symptom);

/** Whether a command changes a goal's reason, the hint that fits, or the causes that are found. */
async function helps(lab: Lab, world: World, goal: string, command: Command): Promise<boolean> {
  const after = await tried(lab, world, command);
  // Nothing is known against a command that can't be tried.
  if (!after || ladderFor(lab, after, goal) !== ladderFor(lab, world, goal)) return true;
  const reasons = async (moment: World) =>
    (await grade(lab, moment)).map(({ verdict, reason }) => verdict === 'met' || reason.en).join();
  if ((await reasons(after)) !== (await reasons(world))) return true;
  const symptom = (await firstFailure(lab, world, goal))?.symptom ?? { kind: 'cluster' };
  const causes = async (moment: World) =>
    (await causesOf(moment, symptom)).map(({ kind, resource, fix }) => `${kind} ${resource} ${fix?.text}`);
  const remaining = await causes(after);
  return (await causes(world)).some((cause) => !remaining.includes(cause));
}

/** Null if the command can't be typed. */
export async function tried(lab: Lab, world: World, command: Command): Promise<World | null> {
  try {
    return await afterTyping(lab, world, command);
  } catch (error) {
    if (!(error instanceof MistakeError)) throw error;
    return null;
  }
}

const outcomes = new WeakMap<World, { lab: Lab; worlds: Map<string, Promise<World>> }>();

/** The settled world after a command, cached so that the prover needn't type it again. Throws MistakeError. */
export function afterTyping(lab: Lab, world: World, { machine, text }: Command): Promise<World> {
  const known = outcomes.get(world);
  const worlds = known?.lab === lab ? known.worlds : new Map<string, Promise<World>>();
  const type = async () => {
    const sandbox = new Sandbox(world);
    await sandbox.type({ machine, command: text });
    await sandbox.waitForReboots(world);
    return settle(lab, sandbox.world);
  };
  const key = `${machine}# ${text}`;
  const outcome = worlds.get(key) ?? type();
  outcomes.set(world, { lab, worlds: worlds.set(key, outcome) });
  return outcome;
}
