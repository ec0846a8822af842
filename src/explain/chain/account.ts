/** Puts the chain into words: the fact, and the line that left it so. */

import { distinctBy } from '../../analysis/review/rule';
import { groupBy } from '../../kernel/group';
import { describeEffects } from '../../lab/effects';
import { joined, type Translated } from '../../text/translated';
import { addedStep } from '../added-step';
import { commandOf, placeOf, shown } from '../cause';
import { differencesOf } from '../edits/differences';
import { standalone } from '../edits/edit';
import { remainingSteps } from '../edits/from-solution';
import { hasValue, programOf, renamed, tokensOf } from '../edits/tokens';
import type { Cause } from '../explanation';
import { nameOf, stepName } from '../line-names';
import { CAUSES, LABELS } from '../messages';
import type { Model } from '../model/model';
import { failedText, lineName } from '../quotation';
import { reversed } from '../repair/fact-updates';
import { isCommand, type Line } from '../work/line';
import type { PlayedLine } from '../work/replay';
import type { Cure } from './cure';
import { missedMount, writtenSetting } from './file-origins';
import { mainEffectsOf } from './history';
import type { Inquiry } from './inquiry';
import { isLateFormatting } from './late-formatting';
import type { Link } from './links';
import { CHAIN, ORIGINS } from './messages';
import { modelStepsFor, skippedSteps, untriedStep } from './model-steps';
import type { Origin } from './origin';
import { machineRemark, valueRemark } from './remarks';
import { factsText, lacksOnlyName, lookFor } from './statements';

const LINES_MAX = 2;
const MISTAKES_MAX = 2;

/** The word of the line that has the unwanted value, or the one typo in it. */
function wrongWordOf({ wanted, step }: Link, { played: { line }, kind }: Origin): string | undefined {
  const value = wanted.was.now;
  const words = typeof value === 'string' ? tokensOf(line.command).filter(({ text }) => hasValue(text, value)) : [];
  if (words.length === 1 && kind !== 'temporary' && kind !== 'idle') return words[0]?.text;
  if (kind !== 'failed' && kind !== 'instead') return undefined;

  const [typo, another] = differencesOf(line.command, step.command).filter((each) => each.kind === 'typo');
  return another ? undefined : typo?.from;
}

/** What an edit has written, although the fact is as before. */
function idleText(played: PlayedLine, { wanted }: Link): Translated[] {
  const setting = writtenSetting(played, wanted);
  if (!setting) return describeEffects(mainEffectsOf(played).slice(0, 1));

  return [setting.text.startsWith('#') ? CHAIN.isComment(setting.text) : CHAIN.wrote(setting.text, setting.section)];
}

/** The student has saved or reloaded, but before the line that needed it. */
function prematureText(link: Link, played: PlayedLine, model: Model): Translated[] {
  const steps = modelStepsFor(model, link).filter((step) => !model.nearest.missing.includes(step));
  const isStep = ({ machine, command }: Line) =>
    steps.some((step) => step.machine === machine && step.command === command);
  const early = model.attempts
    .slice(0, model.attempts.indexOf(played))
    .find(({ line, status }) => status === 0 && /save|reload|restart/.test(line.command) && isStep(line));
  return early ? [CAUSES.premature(early.line).text] : [];
}

/** The one word in which a failed line differs from the command that has worked in its place. */
function correctionText(line: Line, step: Line): Translated[] {
  const [difference, another] = step.completes === line ? differencesOf(line.command, step.command) : [];
  if (!difference || another || difference.kind === 'extra') return [];

  const { from, to } = difference;
  return [from === '' ? CHAIN.worksCompleted(to.split(/[= ]/, 1)[0] as string) : CHAIN.worksChanged(from)];
}

/** Machines that the cure makes alike. Either one's value may be right in itself. */
const disagree = (links: readonly Link[]): boolean =>
  [...groupBy(links, ({ wanted }) => `${wanted.key} ${wanted.now}`).values()].some(
    (alike) =>
      alike[0].wanted.key.startsWith('setting ') &&
      new Set(alike.flatMap(({ wanted }) => wanted.was.now || [])).size > 1,
  );

const stepOf = (links: readonly [Link, ...Link[]], { work }: Inquiry) =>
  addedStep(links[0].step, placeOf(links.map(({ step }) => step)), work);

function originText(
  { kind, played, other = played, thing = '' }: Origin,
  links: readonly [Link, ...Link[]],
  { world }: Inquiry,
): Translated {
  const line = lineName(played.line);
  const wantedOn = [...new Set(links.map(({ step }) => step.machine))].join(', ');
  const parts = { line, other: lineName(other.line), on: played.line.machine, wantedOn, thing };

  if (kind === 'failed') return failedText(played);
  if (kind === 'instead' || (kind === 'overwritten' && line.en === parts.other.en)) return ORIGINS.set(parts);
  if (kind === 'elsewhere')
    return missedMount(world, links[0].wanted, played)
      ? ORIGINS.hidden(parts)
      : CAUSES.notRepeated(played.line, wantedOn).text;

  const another = links.map(({ origin }) => lineName((origin?.played ?? played).line)).find(({ en }) => en !== line.en);
  return ORIGINS[kind](kind === 'set' && another ? { ...parts, line: CHAIN.both(line, another) } : parts);
}

function sentencesOf(links: readonly [Link, ...Link[]], cure: Cure, inquiry: Inquiry): Translated {
  const { model } = inquiry;
  const [{ origin }] = links;
  const differences = links.map(({ wanted }) => reversed(wanted));
  // That something is absent needs no contrast, unless a line seems to have seen to it.
  const contrast = valueRemark(inquiry, cure, links);
  const otherValue = typeof differences[0]?.now === 'string' ? contrast : [];
  if (!origin) {
    const required = differences.filter((each) => !lacksOnlyName(inquiry, each));
    const { text } = stepOf(links, inquiry);
    return required.length > 0 ? joined(factsText(required), ...otherValue, text) : text;
  }

  const { kind, played, other = played, strays = [] } = origin;
  const facts = factsText(differences);
  const sentence = originText(origin, links, inquiry);
  const stray = describeEffects(strays.slice(0, 1));
  if (kind === 'instead') return joined(...stray, sentence, facts, ...contrast);

  const first = cure.typed[0]?.line;
  const isRetried =
    first?.machine === played.line.machine &&
    first.user === played.line.user &&
    first.command === played.line.command &&
    !played.line.keys;
  if (kind === 'failed' && isRetried) return joined(facts, sentence, CHAIN.worksNow);
  if (kind === 'temporary' || kind === 'pending') {
    const later = model.attempts.slice(model.attempts.indexOf(played) + 1);
    const misplaced = machineRemark(model, later, skippedSteps(model, links));
    return joined(facts, sentence, ...prematureText(links[0], played, model), ...misplaced);
  }
  if (kind === 'demanded' && other !== played) return joined(facts, sentence, CHAIN.otherPort(lineName(other.line)));
  if (kind === 'failed' && origin.isMistake)
    return joined(facts, sentence, ...correctionText(played.line, links[0].step));
  if (kind === 'idle') return joined(facts, sentence, ...idleText(played, links[0]));
  if (kind === 'set' && disagree(links)) return joined(facts, sentence, CHAIN.disagree);
  if (kind === 'set' || kind === 'overwritten') {
    const misplaced = machineRemark(model, [played], model.nearest.missing);
    return joined(facts, sentence, ...contrast, ...misplaced);
  }
  if (kind === 'omitted' || kind === 'default') return joined(facts, sentence, ...contrast);
  return joined(facts, sentence, ...stray, ...(kind === 'elsewhere' ? otherValue : []));
}

function kindOf({ origin, step }: Link, on: string, isPassedOver: boolean): Pick<Cause, 'kind' | 'label'> {
  if (!origin && !isPassedOver) return { kind: 'next', label: LABELS.next(stepName(step)) };
  if (!origin?.isMistake)
    return { kind: origin?.kind === 'elsewhere' ? 'repeat' : 'add', label: LABELS.missing(stepName(step), on) };

  const { line } = origin.played;
  if (!isCommand(line)) return { kind: 'leave-out', label: CAUSES.fault().label };
  if (origin.kind === 'misplaced') return { kind: 'machine', label: CAUSES.wrongMachine(line).label };
  return {
    kind: origin.kind === 'overwritten' ? 'leave-out' : 'change',
    label: LABELS.wrongLine(nameOf(line), on),
  };
}

/** The same kind of slip in the same command is one mistake, on however many machines. */
function mistakeOf({ origin, step }: Link): string {
  if (!origin) return renamed(step.command, step.machine, '');
  return origin.kind === 'misplaced' ? origin.kind : `${origin.kind} ${nameOf(origin.played.line)}`;
}

/** The cure must not take a skipped step in silence. After a missing or misplaced step, the others belong to that. */
function untriedText(told: readonly Link[], cure: Cure, { model, work }: Inquiry): Translated | undefined {
  if (told.some(({ origin }) => !origin || /^(misplaced|elsewhere|unnoticed)$/.test(origin.kind))) return undefined;

  const isTold = ({ command }: Line) => told.some(({ step }) => programOf(step.command) === programOf(command));
  const step = untriedStep(
    model,
    cure.typed.map(({ line }) => line).filter((line) => !isTold(line)),
  );
  return step && addedStep(step, placeOf([step]), work).text;
}

/** Null if the cure changes no fact that is known. Mistakes go before what is only missing. */
export function causeFrom(inquiry: Inquiry, cure: Cure, links: readonly Link[]): Cause | null {
  const mistakes = links.filter(({ origin }) => origin?.isMistake);
  const groups = [...groupBy(mistakes.length > 0 ? mistakes : links, mistakeOf).values()];
  const independent = groups.filter(
    ([{ origin, step }], at) =>
      at === 0 || (origin?.isMistake && origin.kind !== 'ineffective' && step !== groups[0]?.[0].step),
  );
  const told = distinctBy(independent, ([{ origin }]) => (origin ? nameOf(origin.played.line) : '')).slice(
    0,
    MISTAKES_MAX,
  );
  // What the cure needs even before it fixes the mistake doesn't follow from that.
  const [earliest] = links;
  const isUndone =
    earliest &&
    (!earliest.origin || /^(pending|elsewhere|unnoticed)$/.test(earliest.origin.kind)) &&
    mistakes.length > 0 &&
    mistakes.every(({ step }) => step !== earliest.step);
  const [first, second = isUndone ? ([earliest] as const) : undefined] = told;
  if (!first) return null;

  const lines = told.flatMap((group) =>
    distinctBy(group, ({ origin }) => origin?.played.line.command ?? '')
      .slice(0, second ? 1 : LINES_MAX)
      .flatMap((link) => {
        const { origin } = link;
        if (!origin) return stepOf(group, inquiry).tried.map((line) => shown(line));
        const other = origin.other && origin.kind !== 'overwritten' ? [shown(origin.other.line)] : [];
        return [shown(origin.played.line, wrongWordOf(link, origin)), ...other];
      }),
  );

  const { model } = inquiry;
  const skipped = mistakes.length > 0 ? [] : skippedSteps(model, links);
  const remaining = remainingSteps(model.attempts, model.nearest);
  const isPassedOver =
    isLateFormatting(first[0].step, inquiry.world) || skipped.some((step) => !remaining.includes(step));
  const text = sentencesOf(first, cure, inquiry);
  const more = second ? sentencesOf(second, cure, inquiry) : untriedText(first, cure, inquiry);
  const steps = skipped.length > 0 ? skipped.map(standalone) : cure.typed.map(({ line }) => line);
  const on = placeOf(first.map(({ step }) => step));
  return {
    ...kindOf(
      first[0],
      placeOf(first.map(({ origin, step }) => (origin?.isMistake ? origin.played.line : step))),
      isPassedOver,
    ),
    text: more ? joined(text, CHAIN.second, more) : text,
    look: lookFor(inquiry.world, reversed(first[0].wanted)),
    lines,
    machines: on === '' ? [] : on.split(', '),
    corrected: steps.map(commandOf),
  };
}

/** For a cure that changes no known fact. */
export function causeOfSteps({ model, work }: Inquiry, { typed }: Cure): Cause {
  const steps = typed.map(({ line }) => line);
  const [step] = steps as [Line];
  const failed = model.attempts.find(({ line, status }) => line === step.completes && status !== 0);
  const on = placeOf([step]);
  const common = { machines: on === '' ? [] : [on], corrected: steps.map(commandOf) };
  if (!failed) {
    const { text, tried } = addedStep(step, on, work);
    return {
      ...common,
      kind: 'next',
      label: LABELS.next(stepName(step)),
      text,
      lines: tried.map((line) => shown(line)),
    };
  }

  const label = LABELS.refused(nameOf(failed.line), on);
  return { ...common, kind: 'change', label, text: failedText(failed), lines: [shown(failed.line)] };
}
