/** Divides the links of a chain into independent causes. */

import { distinctBy } from '../../analysis/review/rule';
import { groupBy } from '../../kernel/group';
import { topicOf } from '../../lab/effects/fact';
import { addedStep, failedLine } from '../added-step';
import type { Account } from '../card/blame';
import { commandOf, placeOf } from '../cause';
import { standalone } from '../edits/edit';
import { remainingSteps } from '../edits/from-solution';
import { renamed } from '../edits/tokens';
import { nameOf, stepName } from '../line-names';
import { LABELS } from '../messages';
import { isCommand, type Line } from '../work/line';
import { confirmedAdvice } from './advice';
import { blameOf } from './blames';
import type { Cure } from './cure';
import type { Inquiry } from './inquiry';
import { isLateFormatting } from './late-formatting';
import type { Link } from './links';
import { skippedSteps } from './model-steps';

const MISTAKES_MAX = 2;
const SETTING = /^(setting|firewall|sysctl|selinux|parameter|meta|property) /;

function kindOf({ origin, step }: Link, on: string, isPassedOver: boolean): Pick<Account, 'kind' | 'label'> {
  if (!origin && !isPassedOver) return { kind: 'next', label: LABELS.next(stepName(step)) };
  if (!origin?.isMistake)
    return { kind: origin?.kind === 'elsewhere' ? 'repeat' : 'add', label: LABELS.missing(stepName(step), on) };

  const { line } = origin.played;
  if (!isCommand(line)) return { kind: 'leave-out', label: LABELS.ownFault };
  if (origin.kind === 'misplaced') return { kind: 'machine', label: LABELS.wrongMachine(line) };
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

/** The cure takes a setting from one resource, and gives it to another. */
const isMoved = (from: Link['wanted'], to: Link['wanted']) =>
  from.key === to.key && from.now === false && to.was.now === false;

/** A step that was only left unfinished is no reason why another program has the wrong settings. */
function unrelatedSetting(
  [{ origin, wanted }]: readonly [Link, ...Link[]],
  links: readonly Link[],
): [Link] | undefined {
  const isUnfinished = origin && /^(elsewhere|pending|temporary|discarded)$/.test(origin.kind);
  if (!isUnfinished || !SETTING.test(wanted.key)) return undefined;

  const link = links.find(({ wanted: { key } }) => SETTING.test(key) && topicOf(key) !== topicOf(wanted.key));
  return link && [link];
}

/** Null if the cure changes no fact that is known. Mistakes go before what is only missing. */
export async function causeFrom(inquiry: Inquiry, cure: Cure, links: readonly Link[]): Promise<Account | null> {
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
    mistakes.every(({ step, wanted }) => step !== earliest.step && !isMoved(wanted, earliest.wanted));
  const [first, second = isUndone ? ([earliest] as const) : undefined] = told;
  if (!first) return null;

  const { model } = inquiry;
  const skipped = mistakes.length > 0 ? [] : skippedSteps(model, links);
  const remaining = remainingSteps(model.attempts, model.nearest);
  const isPassedOver =
    isLateFormatting(first[0].step, inquiry.world) || skipped.some((step) => !remaining.includes(step));

  const further = second ?? unrelatedSetting(first, links);
  const firstSteps = first.map(({ step }) => step);
  const other = { links: first, steps: firstSteps };
  const more = further && blameOf(inquiry, cure, further, await confirmedAdvice(inquiry, cure, further, other));
  const advice = await confirmedAdvice(inquiry, cure, first, { links: further, steps: more?.steps });

  const steps = skipped.length > 0 ? skipped.map(standalone) : cure.typed.map(({ line }) => line);
  const on = placeOf(firstSteps);
  return {
    ...kindOf(
      first[0],
      placeOf(first.map(({ origin, step }) => (origin?.isMistake ? origin.played.line : step))),
      isPassedOver,
    ),
    blames: [blameOf(inquiry, cure, first, advice), ...(more ? [more] : [])],
    machines: on === '' ? [] : on.split(', '),
    corrected: steps.map(commandOf),
  };
}

/** For a cure that changes no known fact. */
export function causeOfSteps({ model, work }: Inquiry, { typed }: Cure): Account {
  const steps = typed.map(({ line }) => line);
  const [step] = steps as [Line];
  const failed = model.attempts.find(({ line, status }) => line === step.completes && status !== 0);
  const on = placeOf([step]);
  const common = { machines: on === '' ? [] : [on], corrected: steps.map(commandOf) };
  if (!failed)
    return {
      ...common,
      kind: 'next',
      label: LABELS.next(stepName(step)),
      blames: [{ ...addedStep(step, work), steps }],
    };

  const label = LABELS.refused(nameOf(failed.line), on);
  return { ...common, kind: 'change', label, blames: [failedLine(failed)] };
}
