/** A check may notice a mistake on only one of the fence devices or machines that have it. */
import { type Effect, effectsBetween, factOf } from '../../lab/effects';
import { resourceIn } from '../../lab/effects/fact';
import type { World } from '../../world/world';
import { isClusterWide } from '../edits/likeness';
import { hasValue, renamed } from '../edits/tokens';
import { repetitionOf } from '../repair/reversals';
import { typeLines } from '../repair/typing';
import { resourcesOf } from '../rules/difference';
import { failureIn } from '../subject';
import type { Line } from '../work/line';
import { cameToRest } from '../work/replay';
import type { Cure } from './cure';
import { haveSameValues, historyOf } from './history';
import type { Inquiry } from './inquiry';

interface Mistake {
  /** What the cure changes. */
  readonly wanted: readonly Effect[];
  readonly lines: readonly Line[];
  /** What the cure adds without any line being at fault. */
  readonly missing?: readonly Effect[];
}

/** The subject that a cure corrects, and another that has the same wrong value. */
interface Twin {
  readonly corrected: string;
  readonly subject: string;
}

const devicesOf = (world: World, agent: unknown) =>
  resourcesOf(world)
    .filter((each) => each.class === 'stonith' && factOf(world, `resource ${each.id}`, 'agent').now === agent)
    .map(({ id }) => `resource ${id}`);

/** The devices or machines that the model treats alike in this. A delay, for one, is right on one device and wrong on the next. */
function peersOf({ subject, key, was }: Effect, world: World, solved: World): string[] {
  const inModel = (each: string) => factOf(solved, each, key);
  if (Object.hasOwn(world.machines, subject))
    return Object.keys(world.machines).filter(
      (each) => haveSameValues(inModel(each), inModel(subject)) && !haveSameValues(inModel(each), was),
    );

  const agent = factOf(world, subject, 'agent').now;
  const [first, ...others] = devicesOf(solved, agent).map(inModel);
  const isUniform = first && others.length > 0 && others.every((each) => haveSameValues(each, first));
  return isUniform && !haveSameValues(first, was) ? devicesOf(world, agent) : [];
}

/** A step that is missing on a second machine may not be due yet, unless a resource has failed there too. */
function sameGapsIn(changed: World, effect: Effect, solved: World): Twin[] {
  const { subject: corrected, key, was } = effect;
  if (!Object.hasOwn(changed.machines, corrected)) return [];

  const failed = effectsBetween(solved, changed).filter((each) => each.key.startsWith('node failures ') && each.now);
  return peersOf(effect, changed, solved)
    .filter((subject) => subject !== corrected && failed.some((each) => each.subject === subject))
    .filter((subject) => haveSameValues(factOf(changed, subject, key), was))
    .map((subject) => ({ corrected, subject }));
}

/** Where the student has set one of the wrong values too, or typed the same line, and `changed` is still wrong. */
export async function sameMistakesIn(inquiry: Inquiry, mistake: Mistake, changed: World): Promise<Twin[]> {
  const { wanted, lines, missing = [] } = mistake;
  const { work, world, model } = inquiry;
  const solved = await model.replay?.end();
  if (!solved) return [];

  const isTypedOn = (machine: string) =>
    work.lines.some((own) => own.machine === machine && lines.some(({ command }) => command === own.command));

  const twins = wanted.flatMap((effect) => {
    const { subject: corrected, key, was } = effect;
    const hasMistake = (subject: string) => {
      const fact = factOf(changed, subject, key);
      const last = historyOf(work).changesOf(fact).at(-1);
      const isSet = last && haveSameValues(last.effect, was) && !model.vouchesFor(last.played.line);
      return haveSameValues(fact, was) && (isSet || (isTypedOn(corrected) && isTypedOn(subject)));
    };
    return peersOf(effect, world, solved)
      .filter((subject) => subject !== corrected && hasMistake(subject))
      .map((subject) => ({ corrected, subject }));
  });
  return [...twins, ...missing.flatMap((effect) => sameGapsIn(changed, effect, solved))];
}

function stepsFor({ corrected, subject }: Twin, steps: readonly Line[]): Line[] {
  const device = resourceIn(corrected);
  const other = resourceIn(subject);
  if (device && other)
    return steps
      .filter(({ command }) => hasValue(command, device))
      .map((step) => ({ ...step, command: renamed(step.command, device, other) }));

  return steps
    .filter((step) => step.machine === corrected && !isClusterWide(step) && repetitionOf(step.command))
    .map((step) => ({ ...step, machine: subject, command: renamed(step.command, corrected, subject) }));
}

/** The cure with its steps repeated wherever the mistake is. Undefined if it is nowhere else, or that doesn't work. */
export async function curedEverywhere(inquiry: Inquiry, cure: Cure, mistake: Mistake): Promise<Cure | undefined> {
  const { work, world: own, confirm, beforeExperiment } = inquiry;
  const twins = new Map((await sameMistakesIn(inquiry, mistake, cure.world)).map((twin) => [twin.subject, twin]));
  if (twins.size === 0) return undefined;

  await beforeExperiment();
  const steps = cure.typed.map(({ line }) => line);
  const typed = await typeLines(work.lab, own, [
    ...steps,
    ...[...twins.values()].flatMap((twin) => stepsFor(twin, steps)),
  ]);
  const world = await cameToRest(work.lab, typed.at(-1)?.world ?? own);

  // An edit by line number may hit something else in another machine's file.
  const keys = new Set(effectsBetween(own, cure.world).map(({ key }) => key));
  const hasSideEffect = effectsBetween(cure.world, world).some(
    ({ key }) => key.startsWith('setting ') && !keys.has(key),
  );
  if (hasSideEffect || (await sameMistakesIn(inquiry, mistake, world)).length > 0) return undefined;

  for (const check of cure.gains) if (await failureIn(check, world)) return undefined;
  return (await confirm(world, { isQuick: true })) ? { ...cure, typed, world } : undefined;
}
