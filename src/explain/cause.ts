/** Puts a finding into words. */

import type { Command } from '../analysis/diagnosis/cause';
import type { ShownLine } from '../lab/grading/hint';
import { shortened } from '../lab/grading/quoted-command';
import { joined } from '../text/translated';
import { addedStep } from './added-step';
import { isInEffect, mainEffectsOf } from './chain/history';
import { lineContrast } from './contrast';
import { differencesOf } from './edits/differences';
import { type Edit, leaveOut, newLinesOf } from './edits/edit';
import { isClusterWide, isSamePlace } from './edits/likeness';
import { isAddition } from './edits/smaller';
import { verbOf } from './edits/tokens';
import type { Cause } from './explanation';
import { fileWrittenBy, nameOf, stepName } from './line-names';
import { CAUSES, CONTRAST, LABELS, type Wording } from './messages';
import type { Finding } from './search';
import { asTyped, isAnswer, isCommand, isWait, type Line, withSetup } from './work/line';
import type { PlayedLine, Replay } from './work/replay';
import { saveOf } from './work/saves';

export const commandOf = (line: Line): Command => ({ machine: line.machine, text: withSetup(line) });

const machinesOf = (lines: readonly Line[]) => [...new Set(lines.map(({ machine }) => machine))].sort();

/** A word that is part of a quoted text comes without the quotes and marks that the right word has too. */
function wrongPart({ from, to }: NonNullable<Edit['word']>): string {
  const [, before = '', core = '', after = ''] = /^(['"]*)(.*?)((?:['"]\W*)?)$/.exec(from) ?? [];
  const isFramed = core !== '' && !/['"\s]/.test(core) && to.startsWith(before) && to.endsWith(after);
  return isFramed ? core : (from.split('\n', 1)[0] as string);
}

export function shown(line: Line, word?: string): ShownLine {
  const { machine, command, source, via } = line;
  const isWhole = saveOf(command) || (word && via && !command.includes(word));
  const typed = source.text.split('\n', 1)[0] as string;
  // The shell may have split the line where the student didn't mean it to.
  const isPart = machine === source.machine && typed.includes(asTyped(line));
  const text = isWhole || isPart ? typed : asTyped(line);
  const entered = { machine: source.machine, text: source.text };
  return { machine, text, number: source.number, entered, ...(word && text.includes(word) && { word }) };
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

function wordingOfAddition({ kind, line }: Edit, lines: readonly Line[], work: Replay, replay: Replay): Wording {
  const original = kind === 'repeat' ? line : undefined;
  const steps = lines.filter((each) =>
    original ? verbOf(each.command) === verbOf(original.command) : isCommand(each) && !isWait(each),
  );
  const [step] = steps;
  if (!step) return lines.every(isWait) ? CAUSES.noWait(line) : CAUSES.noFault();

  const on = placeOf(steps);
  const isTried = (own: Line) => nameOf(own) === nameOf(step) && steps.some((each) => isSamePlace(own, each));
  if (original && !work.lines.some(isTried)) return CAUSES.notRepeated(original, on);
  return { label: LABELS.missing(stepName(step), on), ...addedStep(step, on, work, replay) };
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
      return isCommand(line) ? CAUSES.harmful(line, on) : CAUSES.fault();
    case 'machine':
      return CAUSES.wrongMachine(line);
    case 'move':
      if (before) return CAUSES.tooLate(line, before);
      return (work.played[work.lines.indexOf(line)]?.status === 0 ? CAUSES.premature : CAUSES.tooEarly)(line);
    case 'change': {
      if (word && other)
        return CAUSES.disagreement({ line, on, word: word.from }, { line: other, on: placeOf([other]), word: word.to });

      const text = lineContrast(line, edit.replaced?.get(line) ?? (lines[0] as Line), word, on);
      if (word && (word.from === '' || isShortList(word))) return { label: LABELS.lacks(name, on), text };
      if (word && isCorrectedLater(edit, line, work)) return CAUSES.stillInEffect(line, on, wrongPart(word));
      return { label: LABELS.wrongLine(name, on), text };
    }
  }
}

/** Whether a list such as `a,b` only lacks an item. */
const isShortList = ({ from, to }: NonNullable<Edit['word']>): boolean =>
  from !== to && from.split(',').every((item) => to.split(',').includes(item));

/** Whether the student has corrected the slip since, in the same file or resource, but not made that take effect. */
function isCorrectedLater({ word, replaced }: Edit, line: Line, { played, lines }: Replay): boolean {
  const [, id] = /^pcs \S+ create (\S+)/.exec(line.command) ?? [];
  const path = fileWrittenBy(line.command);
  const last = Math.max(...[...(replaced?.keys() ?? [])].map((each) => lines.indexOf(each)));
  return played.slice(last + 1).some(({ line: later, hasEffect }) => {
    const { command } = later;
    const isUpdate = id !== undefined && command.includes(` update ${id} `);
    const isSameFile = later.machine === line.machine && path !== undefined && fileWrittenBy(command) === path;
    const isRight = word && command.includes(word.to) && (word.to.includes(word.from) || !command.includes(word.from));
    return hasEffect && (isUpdate || isSameFile) && isRight;
  });
}

/** A step isn't missing if the student has brought about its effects in another way. */
function lackedOf(added: Line[], work: Replay, { played }: Replay): Line[] {
  const end = work.before(work.played.length);
  const lacked = added.filter((line) => {
    const effects = played.filter((each) => each.line === line).flatMap(mainEffectsOf);
    return effects.length === 0 || !effects.every((effect) => isInEffect(effect, end));
  });
  return lacked.length > 0 ? lacked : added;
}

function causeOfEdit(found: Edit, work: Replay, replay: Replay): Cause {
  const effective = effectiveLines(found, replay);
  const added = found.kind === 'add' ? lackedOf(effective, work, replay) : effective;
  const edit = asChange(asHaste(asAddition(found, added), added, work), work, replay);
  const { kind, line, before, word, disagreesWith: other } = edit;
  const concerned = added.length > 0 ? added : [...(edit.replaced?.keys() ?? [])];
  const { label, text, tried = [] } = wordingOf(edit, concerned, work, replay);
  return {
    kind,
    label,
    text,
    lines: [
      ...(before ? [shown(before)] : []),
      ...(line ? [shown(line, word && wrongPart(word))] : []),
      ...(other ? [shown(other, word?.to)] : []),
      ...tried.map((each) => shown(each)),
    ],
    machines: machinesOf(concerned.concat(other ?? []).filter((each) => isCommand(each) && !isClusterWide(each))),
    corrected: added.map((each) => (saveOf(each.command) && line ? savedLines(each, line) : commandOf(each))),
  };
}

/** Of a corrected file, only the lines that are new. */
function savedLines(save: Line, own: Line): Command {
  const lines = differencesOf(own.command, save.command).flatMap(({ to }) => to || []);
  return { machine: save.machine, text: own.command === save.command ? save.command : lines.join('\n') };
}

/** Another command that has the same wrong word, and had to change too. */
function reuseOf({ line, word, replaced, disagreesWith }: Edit): ShownLine[] {
  if (disagreesWith || !line || !word?.from) return [];
  const other = [...(replaced?.keys() ?? [])].find((each) => nameOf(each) !== nameOf(line));
  return other ? [shown(other, wrongPart(word))] : [];
}

/** The first command from a position on that has changed something. Undo knows no others. */
function undoPoint({ played }: Replay, from: number): Command | undefined {
  const first = played.slice(from).find(({ line, hasEffect }) => hasEffect && isCommand(line))?.line.source;
  return from >= 0 && first
    ? { machine: first.machine, text: shortened(first.text.split('\n', 1)[0] as string) }
    : undefined;
}

/** The first remaining step that does something. */
export function nextStepOf({ replay, completed }: Finding): Line | undefined {
  return completed?.played
    .slice(replay.played.length)
    .find(({ line, status, hasEffect }) => status === 0 && hasEffect && !isWait(line))?.line;
}

export function causeOf(finding: Finding, work: Replay): Cause | null {
  const { edit, replay, completed } = finding;
  if (edit) {
    const cause = causeOfEdit(asOmission(edit, work, replay), work, replay);
    const corrected = cause.corrected.filter(({ text }) => text !== '');
    const parting = work.played.findIndex(({ line }, at) => line !== replay.played[at]?.line);
    const lines = [...cause.lines, ...reuseOf(edit)];

    // These kinds say that the check passed with the edit, which alone may not have been enough.
    const needsRest = completed && (cause.kind === 'change' || cause.kind === 'leave-out');
    const text = needsRest ? joined(cause.text, CONTRAST.withRest) : cause.text;
    return { ...cause, text, lines, corrected, undoBefore: undoPoint(work, parting) };
  }

  const step = nextStepOf(finding);
  if (!step) return null;

  const machines = isCommand(step) && !isClusterWide(step) ? [step.machine] : [];
  const on = placeOf([step]);
  const {
    label,
    text,
    tried = [],
  } = isCommand(step) ? { label: LABELS.next(stepName(step)), ...addedStep(step, on, work) } : CAUSES.nextFault();
  return { kind: 'next', label, text, lines: tried.map((each) => shown(each)), machines, corrected: [commandOf(step)] };
}
