/** Which of the proposed lines a card may name, and which word of them it may mark. */
import { type Effect, effectsBetween } from '../../lab/effects';
import { nameIn, resourceIn } from '../../lab/effects/fact';
import { isWarning } from '../../lab/effects/principal';
import type { World } from '../../world/world';
import type { Account, Blame, Quote } from '../card/blame';
import { passesAsEdited } from '../chain/edited-work';
import { effectsOf, idOf } from '../chain/history';
import { cluesOf, type Inquiry, isInvariant } from '../chain/inquiry';
import { straysOf } from '../chain/provenance';
import { isReboot, isSameAction, isThing } from '../edits/purpose';
import { hasValue, renamed, valuesIn } from '../edits/tokens';
import { stepName } from '../line-names';
import { LABELS } from '../messages';
import { errorOf } from '../quotation';
import { experiment } from '../work/experiment';
import type { PlayedLine } from '../work/replay';

/** A proposed line, beside the cure that has removed the finding. */
interface Suspect {
  readonly inquiry: Inquiry;
  readonly blame: Blame;
  readonly played: PlayedLine;
  /** The ids of the facts that the cure changes. */
  readonly changed: ReadonlySet<string>;
}

const AFTER_BOOT = /boot|restart|permanent|enabled|save|reload|automatic|surviv|lasts?\b|persist/i;

const isFileText = ({ key }: Effect) => /^file .* content$/.test(key);

/** The cure changes a value that the line has set. An edit that is only incomplete shares no more than its file. */
const isCorrected = ({ blame, played, changed }: Suspect): boolean =>
  effectsOf(played).some((each) => changed.has(idOf(each)) && (blame.kind === 'line' || !isFileText(each)));

/** The cure does what the line does, but now, or on another machine. */
function isRepeated({ inquiry, blame: { steps = [], wanted = [] }, played }: Suspect): boolean {
  const { line } = played;
  const { likeness } = inquiry.model.nearest;
  const isElsewhere = (made: Effect) => wanted.some(({ subject, key }) => key === made.key && subject !== made.subject);

  return (
    steps.some((step) => step.completes === line || likeness.of(line, step) === 1) ||
    effectsOf(played).some((made) => !resourceIn(made.subject) && isElsewhere(made))
  );
}

/** The line was refused, and the cure succeeds with the same action. */
const isRetried = ({ blame: { steps = [] }, played: { line, status } }: Suspect): boolean =>
  status !== 0 && steps.some(({ command }) => isSameAction(line.command, command));

/** The line names the very thing that the cure sets, but has failed, or has put it where it isn't read. */
function isMisdirected({ inquiry: { world }, blame: { kind, wanted = [] }, played }: Suspect): boolean {
  if (kind !== 'line') return false;

  const namesOf = ({ key, now }: Effect) => [
    key.split(/[ /.]/).at(-1) ?? '',
    nameIn(key).replace(/.*\//, ''),
    ...(typeof now === 'string' && now.length > 3 ? [now] : []),
  ];
  const isNamed = wanted.flatMap(namesOf).some((name) => isThing(name, world) && hasValue(played.line.command, name));
  return isNamed || effectsOf(played).some(isWarning);
}

/** The line made the resource or account, and the cure adds what it should have had from the start. */
const isCompleted = ({ blame: { kind, wanted = [] }, played }: Suspect): boolean =>
  kind === 'line' &&
  effectsOf(played).some((made) =>
    wanted.some(({ subject, key }) => subject === made.subject && (resourceIn(subject) || key.startsWith(made.key))),
  );

/**
 * The finding is gone in a replay without the line, on whichever machines it was typed. Many a check also passes without
 * a right line, for lack of anything to fail, so the line must have left something that the model never has.
 */
async function isDispensable({ inquiry, played }: Suspect): Promise<boolean> {
  const { work, model, check, failure } = inquiry;
  const { line } = played;
  const isOwn = !model.vouchesFor(line) && (isInvariant(inquiry) || straysOf(inquiry, played).length > 0);
  if (!isOwn) return false;

  const rest = work.lines.filter((each) => each.command !== line.command || (isInvariant(inquiry) && each !== line));
  const trial = 'weaknesses' in check ? check.weaknesses : undefined;

  return experiment(false, async () => {
    if (!trial) return passesAsEdited(inquiry, rest, []);

    // A shortcut stands in for a step, whose lack is then another weakness.
    const end = await (await work.with(rest))?.end();
    const { findWeaknesses } = await import('../../lab/grading/weaknesses');
    const left = end && (await findWeaknesses(work.start, end, trial.tolerated));
    return !!left && !left.some(({ text }) => failure.reason.en.includes(text.en));
  });
}

/** A cure may also change what happens at boot, although the check asks about now. */
function isAboutBoot(inquiry: Inquiry): boolean {
  const { subject } = inquiry;
  const text = 'goal' in subject ? `${subject.goal.text.en} ${cluesOf(inquiry)}` : '';

  return 'trial' in subject || inquiry.work.lab.gradeAfterRestart || AFTER_BOOT.test(text);
}

/** The line isn't what the other machines lack if its own fails in the same way, and the cure does something else. */
function failsThereToo({ inquiry: { standing, failure }, blame: { wanted = [], steps = [] }, played }: Suspect) {
  const { machine, command } = played.line;
  const reason = renamed(failure.reason.en, wanted[0]?.subject ?? machine, machine);
  const isFailing = reason !== failure.reason.en && [...standing.values()].some((each) => each?.reason.en === reason);

  return isFailing && !steps.some((step) => isSameAction(command, step.command));
}

/** These notes say why a right line wasn't enough. */
function hasFalseNote(suspect: Suspect): boolean {
  const { origin } = suspect.blame;
  return (
    (origin === 'temporary' && !isAboutBoot(suspect.inquiry)) || (origin === 'elsewhere' && failsThereToo(suspect))
  );
}

/** A reboot only puts into effect what its machine already has, so it is no change that the others lack. */
const isRebootElsewhere = ({ blame, played }: Suspect): boolean =>
  blame.origin === 'elsewhere' && isReboot(played.line.command);

const BY_CURE = [isCorrected, isRepeated, isRetried, isMisdirected, isCompleted];

/** The program has refused the word, or it gave the one value that the cure has to change. */
function mustChange(word: string, { blame, played }: Suspect): boolean {
  const isIn = (trace: string) => valuesIn(word).some((value) => hasValue(trace, value));
  if (played.status !== 0) return isIn(errorOf(played));

  const isMoved = blame.steps?.some(({ completes }) => completes === played.line);
  const facts = effectsOf(played).map(({ key, now, boot }) => [key, now, boot].join(' '));
  return Boolean(isMoved || blame.isOnlyChange) && facts.some(isIn);
}

async function provenQuote(quote: Quote, suspect: Suspect): Promise<Quote | undefined> {
  if (isRebootElsewhere(suspect)) return undefined;
  if (quote.evidence) return quote;
  if (hasFalseNote(suspect)) return undefined;

  const isCured = suspect.changed.size > 0 || !!suspect.blame.steps?.length;
  const isProven = isCured ? BY_CURE.some((holds) => holds(suspect)) : await isDispensable(suspect);
  if (!isProven) return undefined;

  const { word, written = word } = quote;
  return word && !mustChange(word, suspect) ? { ...quote, word: undefined, written } : quote;
}

/** The note speaks of the line, so it goes too, and the fact is stated instead. */
const withoutLine = ({ note: _note, origin: _origin, ...blame }: Blame): Blame => ({
  ...blame,
  kind: blame.steps?.length || blame.wanted?.length ? 'missing' : 'unknown',
  quotes: [],
  isEvident: false,
});

async function provenBlame(inquiry: Inquiry, blame: Blame, changed: Suspect['changed']): Promise<Blame> {
  const quotes: Quote[] = [];
  for (const quote of blame.quotes) {
    const played = inquiry.work.played.find(({ line }) => line === quote.line);
    const proven = quote.isContext ? quote : played && (await provenQuote(quote, { inquiry, blame, played, changed }));
    if (proven) quotes.push(proven);
    else if (quotes.length === 0) return withoutLine(blame);
  }
  return { ...blame, quotes };
}

/** Null if nothing is left of the cause. */
export async function withProvenLines(inquiry: Inquiry, account: Account, cured?: World): Promise<Account | null> {
  const isCured = cured !== undefined && cured !== inquiry.graded;
  const changed = new Set(isCured ? effectsBetween(inquiry.world, cured).map(idOf) : []);

  const all: Blame[] = [];
  for (const blame of account.blames) {
    const proven = await provenBlame(inquiry, blame, changed);
    // Without a cure, the fact was only what the line has left.
    all.push(
      isCured || proven.quotes.length > 0 || blame.quotes.length === 0 ? proven : { kind: 'unknown', quotes: [] },
    );
  }

  const [first, ...others] = all;
  const blames = [...(first ? [first] : []), ...others.filter(({ quotes, fact }) => quotes.length > 0 || fact)];
  if (first?.quotes.length || !account.blames[0]?.quotes.length) return { ...account, blames };
  if (!isCured) return null;

  const [step] = first?.steps ?? [];
  const label = step ? LABELS.missing(stepName(step), account.machines.join(', ')) : inquiry.failure.reason;
  return { ...account, kind: account.kind === 'next' ? 'next' : 'add', label, blames, undoBefore: undefined };
}
