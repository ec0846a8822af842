/** Puts a finding into words. */

import type { Command } from '../analysis/diagnosis/cause';
import type { Translated } from '../text/translated';
import { addedStep } from './added-step';
import type { Account, Blame, Quote } from './card/blame';
import { adviceFor, correctionBetween } from './card/correction';
import { NOTES } from './card/notes';
import { isInEffect, mainEffectsOf } from './chain/history';
import type { Inquiry } from './chain/inquiry';
import { differencesOf } from './edits/differences';
import { type Edit, leaveOut, newLinesOf } from './edits/edit';
import { isClusterWide, isSamePlace } from './edits/likeness';
import { isAddition } from './edits/smaller';
import { verbOf } from './edits/tokens';
import { nameOf, stepName } from './line-names';
import { LABELS } from './messages';
import type { Finding } from './search';
import { isAnswer, isCommand, isWait, type Line, type TypedCommand, typedAt, withSetup } from './work/line';
import type { PlayedLine, Replay } from './work/replay';
import { saveOf } from './work/saves';

export const commandOf = (line: Line): Command => ({ machine: line.machine, text: withSetup(line) });

const machinesOf = (lines: readonly Line[]) => [...new Set(lines.map(({ machine }) => machine))].sort();

/** A part of the blame for an edit, and its label. */
type Wording = Partial<Blame> & { readonly label: Translated };

function quoteOf(line: Line, word?: Edit['word']): Quote {
  if (!word?.from) return { line };

  const written = word.from.split('\n', 1)[0] as string;
  return {
    line,
    word: correctionBetween(written, word.to).from || undefined,
    ...(saveOf(line.command) && { written }),
  };
}

/** The new lines that did something in the replay. */
export function effectiveLines(edit: Edit, { played }: Replay): Line[] {
  const lines = newLinesOf(edit);
  const effective = played.filter(({ line, hasEffect }) => hasEffect && lines.includes(line)).map(({ line }) => line);
  return effective.length > 0 ? effective : lines;
}

/** An added step that makes the student's own attempt at it fail has only replaced that attempt. */
function asChange(edit: Edit, work: Replay, replay: Replay): Edit {
  const [step] = edit.kind === 'add' ? effectiveLines(edit, replay) : [];
  const failsNow = ({ line, hasEffect }: PlayedLine) =>
    hasEffect && replay.played.some((other) => other.line === line && other.status !== 0 && !other.hasEffect);
  const own = step && work.played.find((each) => verbOf(each.line.command) === verbOf(step.command) && failsNow(each));
  return own ? { ...edit, kind: 'change', line: own.line, replaced: new Map([[own.line, null]]) } : edit;
}

/** Of a repetition, only the commands that were entered with the student's line may have been needed. */
function asAddition(edit: Edit, added: readonly Line[]): Edit {
  const { kind, line } = edit;
  const isOther = kind === 'repeat' && line && !added.some((each) => verbOf(each.command) === verbOf(line.command));
  return isOther ? { ...edit, kind: 'add', line: undefined } : edit;
}

/** A change may help only because it makes its line fail. */
function asOmission(edit: Edit, work: Replay, { played }: Replay): Edit {
  const { kind, line, replaced } = edit;
  const hasWorked = work.played.some((each) => each.line === line && each.hasEffect);
  const isVoid = (fresh: Line) => played.some((each) => each.line === fresh && each.status !== 0 && !each.hasEffect);
  if (kind !== 'change' || !hasWorked || !replaced || !newLinesOf(edit).every(isVoid)) return edit;
  return leaveOut([...replaced.keys()], edit.score);
}

/** A missing wait is about the command that follows it. */
function asHaste(edit: Edit, added: readonly Line[], { lines }: Replay): Edit {
  if (!isAddition(edit) || !added.every(isWait)) return edit;
  const next = lines.slice(lines.indexOf(edit.inserted?.after as Line) + 1).find((line) => !isAnswer(line));
  return { ...edit, kind: 'add', line: next && isCommand(next) && !isWait(next) ? next : undefined };
}

/** A command for the whole cluster belongs to no machine, which lets students be grouped wherever they typed it. */
export const placeOf = (lines: readonly Line[]) => (lines.every(isClusterWide) ? '' : machinesOf(lines).join(', '));

/** A line for which no correction is known. */
export const causeAt = (inquiry: Inquiry, quote: Quote, note?: Translated, look?: Command): Account => ({
  kind: 'change',
  label: LABELS.wrongLine(nameOf(quote.line), placeOf([quote.line])),
  blames: [{ kind: 'line', quotes: [quote], note, look }],
  machines: [],
  corrected: [],
  undoBefore: undoPoint(inquiry, quote.line),
});

function wordingOfAddition({ kind, line }: Edit, lines: readonly Line[], work: Replay, replay: Replay): Wording {
  const original = kind === 'repeat' ? line : undefined;
  const steps = lines.filter((each) =>
    original ? verbOf(each.command) === verbOf(original.command) : isCommand(each) && !isWait(each),
  );
  const [step] = steps;
  if (!step)
    return lines.every(isWait)
      ? { label: LABELS.noWait, note: line && NOTES.noWait }
      : { label: LABELS.noFault, note: NOTES.fault };

  const on = placeOf(steps);
  const isTried = (own: Line) => nameOf(own) === nameOf(step) && steps.some((each) => isSamePlace(own, each));
  if (original && !work.lines.some(isTried))
    return { label: LABELS.missing(nameOf(original), on), origin: 'elsewhere', note: NOTES.elsewhere(on) };
  return { label: LABELS.missing(stepName(step), on), ...addedStep(step, work, replay) };
}

function wordingOf(edit: Edit, lines: readonly Line[], work: Replay, replay: Replay): Wording {
  const { kind, line = lines[0] as Line, word, before, disagreesWith: other } = edit;
  const name = nameOf(line);
  // A wrong value may also have been changed in other commands, on machines whose line of this name is right.
  const alike = [...(edit.replaced?.keys() ?? [])].filter((each) => nameOf(each) === name);
  const on = placeOf(kind === 'change' && word && alike.length > 0 ? alike : lines);

  switch (kind) {
    case 'add':
    case 'repeat':
      return wordingOfAddition(edit, lines, work, replay);
    case 'leave-out':
      return { label: isCommand(line) ? LABELS.extra(stepName(line), on) : LABELS.ownFault, note: NOTES.harmful };
    case 'machine':
      return {
        label: LABELS.wrongMachine(line),
        origin: 'misplaced',
        note: NOTES.misplaced(name, line.machine, machinesOf(lines).join(', ')),
      };
    case 'move':
      if (before) return { label: LABELS.tooLate(stepName(line)), note: NOTES.wrongOrder };
      return { label: LABELS.tooEarly(stepName(line)), note: NOTES.premature(name) };
    case 'change': {
      // A whole command is left to the repair, which ends a challenge.
      if (!word) return { label: LABELS.wrongLine(name, on) };
      if (other)
        return { label: LABELS.disagreement([...new Set([name, nameOf(other)])].sort()), note: NOTES.disagree };

      const written = saveOf(line.command) && word.to;
      const note = adviceFor({ ...correctionBetween(word.from, word.to), written }, line.command);
      if (word.from === '' || isShortList(word)) return { label: LABELS.lacks(name, on), note };
      return { label: LABELS.wrongLine(name, on), note };
    }
  }
}

/** Whether a list such as `a,b` only lacks an item. */
const isShortList = ({ from, to }: NonNullable<Edit['word']>): boolean =>
  from !== to && from.split(',').every((item) => to.split(',').includes(item));

/** A step isn't missing if the student has brought about its effects in another way. */
function lackedOf(added: Line[], work: Replay, { played }: Replay): Line[] {
  const end = work.before(work.played.length);
  const lacked = added.filter((line) => {
    const effects = played.filter((each) => each.line === line).flatMap(mainEffectsOf);
    return effects.length === 0 || !effects.every((effect) => isInEffect(effect, end));
  });
  return lacked.length > 0 ? lacked : added;
}

function causeOfEdit(found: Edit, work: Replay, replay: Replay): Account {
  const effective = effectiveLines(found, replay);
  const added = found.kind === 'add' ? lackedOf(effective, work, replay) : effective;
  const edit = asChange(asHaste(asAddition(found, added), added, work), work, replay);
  const { kind, line, before, word, disagreesWith: other } = edit;
  const concerned = added.length > 0 ? added : [...(edit.replaced?.keys() ?? [])];
  const { label, note, quotes: tried = [], ...details } = wordingOf(edit, concerned, work, replay);
  const edited = [
    ...(before ? [{ line: before }] : []),
    ...(line ? [quoteOf(line, word)] : []),
    ...(other ? [{ line: other, word: word?.to }] : []),
    ...reuseOf(edit),
  ];
  const quotes = [...edited.map((quote): Quote => ({ ...quote, evidence: 'replay' })), ...tried];

  const blame: Blame = {
    kind: isAddition(edit) ? 'missing' : 'line',
    isEvident: Boolean(word && note) || (kind !== 'add' && kind !== 'change'),
    ...details,
    quotes,
    note,
  };
  return {
    kind,
    label,
    blames: [blame],
    machines: machinesOf(concerned.concat(other ?? []).filter((each) => isCommand(each) && !isClusterWide(each))),
    corrected: added.map((each) => (saveOf(each.command) && line ? savedLines(each, line) : commandOf(each))),
  };
}

/** Of a corrected file, only the lines that are new. */
function savedLines(save: Line, own: Line): Command {
  const lines = differencesOf(own.command, save.command).flatMap(({ to }) => to || []);
  return { machine: save.machine, text: own.command === save.command ? save.command : lines.join('\n') };
}

/** The other lines that had to be left out too, or another command that has the same wrong word. */
function reuseOf({ kind, line, word, replaced, disagreesWith }: Edit): Quote[] {
  if (kind === 'leave-out') return [...(replaced?.keys() ?? [])].slice(1).map((other) => ({ line: other }));
  if (disagreesWith || !line || !word?.from) return [];
  const other = [...(replaced?.keys() ?? [])].find((each) => nameOf(each) !== nameOf(line));
  return other ? [quoteOf(other, word)] : [];
}

/** The first command from a line on that has changed something. Undo knows no others, and none once work is handed in. */
export function undoPoint({ work, world }: Inquiry, from?: Line): TypedCommand | undefined {
  if (!from || work.lab.gradeAfterRestart || world.lab?.handedIn) return undefined;

  const later = work.played.slice(work.lines.indexOf(from));
  const first = later.find(({ line, hasEffect }) => hasEffect && isCommand(line))?.line.source;
  return first && { ...typedAt(first), text: first.text.split('\n', 1)[0] as string };
}

export function causeOf({ edit, replay }: Finding, inquiry: Inquiry): Account {
  const { work } = inquiry;
  const cause = causeOfEdit(asOmission(edit, work, replay), work, replay);
  const corrected = cause.corrected.filter(({ text }) => text !== '');
  const parting = work.lines.find((line, at) => line !== replay.played[at]?.line);
  return { ...cause, corrected, undoBefore: undoPoint(inquiry, parting) };
}
