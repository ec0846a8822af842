/** Puts a finding into words. */
import type { Command } from '../analysis/diagnosis/cause';
import type { ShownLine } from '../lab/grading/hint';
import { joined, type Translated } from '../text/translated';
import { differencesOf } from './edits/differences';
import { type Edit, newLinesOf } from './edits/edit';
import { isClusterWide } from './edits/likeness';
import { pathsIn, verbOf } from './edits/tokens';
import type { Cause } from './explanation';
import { CAUSES, type Wording } from './messages';
import type { Finding } from './search';
import { isCommand, isWait, type Line, withSetup } from './work/line';
import type { PlayedLine, Replay } from './work/replay';
import { saveOf } from './work/saves';

export const commandOf = (line: Line): Command => ({ machine: line.machine, text: withSetup(line) });

const machinesOf = (lines: readonly Line[]) => [...new Set(lines.map(({ machine }) => machine))].sort();

/** The file of a line that does nothing but write one. */
const writes = ({ command }: Line): string | undefined =>
  saveOf(command)?.path ?? (/^(echo|printf|cat|sed|tee)$/.test(verbOf(command)) ? pathsIn(command).at(-1) : undefined);

/** A loop is called by what it repeats. */
const LOOP_HEAD = /^for .*?[;\n]\s*do\s+/s;

/** A shell of another user is called by what it runs. */
const IN_SHELL = /^(?:su|runuser|sh|bash)\b[^'"]* -l?c (['"])(.*)\1$/s;
/** These say little without the word that follows. */
const PCS_TOPIC = /^pcs (cluster (node|link)|quorum device|stonith (level|sbd)|resource (group|op)) [a-z]+\b/;

/** What a line is called: its verb, with the file if it only writes one. A save is called by its file. `word` is the part of interest. */
function nameOf(line: Line, word = ''): string {
  if (!isCommand(line)) return line.machine;
  const inner = IN_SHELL.exec(line.command)?.[2]?.split(/\s*(?:;|&&)\s*/);
  const command = inner && (inner.find((each) => each.includes(word)) ?? inner[0]);
  if (command) return nameOf({ ...line, command });
  const [topic] = PCS_TOPIC.exec(line.command) ?? [];
  if (topic) return topic;
  // Called by its tool alone, it would seem to be one of the student's other lines.
  if (/^(firewall-cmd --[a-z-]+|targetcli \w+)$/.test(line.command)) return line.command;
  const [verb, path] = [verbOf(line.command.replace(LOOP_HEAD, '')), writes(line)];
  return saveOf(line.command)?.path ?? (path === undefined ? verb : `${verb} … ${path}`);
}

/** A word that is part of a quoted text comes without the quotes and marks that the right word has too. */
function wrongPart({ from, to }: NonNullable<Edit['word']>): string {
  const [, before = '', core = '', after = ''] = /^(['"]*)(.*?)((?:['"]\W*)?)$/.exec(from) ?? [];
  const isFramed = core !== '' && !/['"\s]/.test(core) && to.startsWith(before) && to.endsWith(after);
  return isFramed ? core : (from.split('\n', 1)[0] as string);
}

function shown(line: Line, word?: string): ShownLine {
  const { machine, command, source, via } = line;
  const isWhole = saveOf(command) || (word && via && !command.includes(word));
  const text = isWhole ? (source.text.split('\n', 1)[0] as string) : command;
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

/** A command for the whole cluster belongs to no machine, which lets students be grouped wherever they typed it. */
const placeOf = (lines: readonly Line[]) => (lines.every(isClusterWide) ? '' : machinesOf(lines).join(', '));

/** Among several that are created, a step is told by its resource. */
const stepName = (line: Line) => (/^pcs \S+ create /.test(line.command) ? brief(line) : nameOf(line));

function wordingOf(edit: Edit, lines: readonly Line[], work: Replay): Wording {
  const { kind, line = lines[0] as Line, word, before, disagreesWith: other } = edit;
  const [name, on] = [nameOf(line, word?.from), placeOf(lines)];
  switch (kind) {
    case 'add': {
      const steps = lines.filter((each) => isCommand(each) && !isWait(each));
      if (steps.length === 0) return lines.every(isWait) ? CAUSES.noWait() : CAUSES.noFault();
      return CAUSES.missing(stepName(steps[0] as Line), placeOf(steps), new Set(steps.map(stepName)).size - 1);
    }
    case 'repeat':
      return CAUSES.notRepeated(
        name,
        line.machine,
        placeOf(lines.filter((each) => verbOf(each.command) === verbOf(line.command))),
      );
    case 'leave-out':
      return isCommand(line) ? CAUSES.harmful(brief(line), on) : CAUSES.fault();
    case 'machine':
      return CAUSES.wrongMachine(name, line.machine);
    case 'move':
      if (before) return CAUSES.tooLate(brief(line), brief(before));
      return (work.played[work.lines.indexOf(line)]?.status === 0 ? CAUSES.premature : CAUSES.tooEarly)(brief(line));
    case 'change': {
      if (edit.isMismatch) return CAUSES.mismatch(name, on);
      if (!word) return CAUSES.wrongLine(name, on);
      if (other)
        return CAUSES.disagreement(
          { name, on, word: word.from },
          { name: nameOf(other, word.to), on: placeOf([other]), word: word.to },
        );
      if (word.from === '') return CAUSES.lacks(name, on);
      const wrong = wrongPart(word);
      if (isCorrectedLater(edit, line, work)) return CAUSES.stillInEffect(name, on, wrong);
      return (word.to === '' ? CAUSES.extraWord : CAUSES.wrongWord)(name, on, wrong);
    }
  }
}

/** Whether the student has corrected the slip since, in the same file or resource, but not made that take effect. */
function isCorrectedLater({ word, replaced }: Edit, line: Line, { played, lines }: Replay): boolean {
  const [, id] = /^pcs \S+ create (\S+)/.exec(line.command) ?? [];
  const last = Math.max(...[...(replaced?.keys() ?? [])].map((each) => lines.indexOf(each)));
  return played.slice(last + 1).some(({ line: later, hasEffect }) => {
    const { command } = later;
    const isUpdate = id !== undefined && command.includes(` update ${id} `);
    const isSameFile = later.machine === line.machine && writes(later) !== undefined && writes(later) === writes(line);
    const isRight = word && command.includes(word.to) && (word.to.includes(word.from) || !command.includes(word.from));
    return hasEffect && (isUpdate || isSameFile) && isRight;
  });
}

/** Enough of a line to tell it from others with its verb. */
function brief(line: Line): string {
  const name = nameOf(line);
  const rest = line.command.startsWith(name) ? line.command.slice(name.length) : '';
  const [, operand] = /^(?: --[\w-]+)* ([^\s'"-][^\s'"]*|--[\w-]+=[^\s'"]+)(?= |$)/.exec(rest) ?? [];
  return operand === undefined ? name : `${name} ${operand}`;
}

function causeOfEdit(found: Edit, work: Replay, replay: Replay): Cause {
  const added = effectiveLines(found, replay);
  const edit = asChange(asAddition(found, added), work, replay);
  const { kind, line, before, word, disagreesWith: other } = edit;
  const concerned = added.length > 0 ? added : [...(edit.replaced?.keys() ?? [])];
  return {
    kind,
    ...wordingOf(edit, concerned, work),
    lines: [
      ...(before ? [shown(before)] : []),
      ...(line ? [shown(line, word && wrongPart(word))] : []),
      ...(other ? [shown(other, word?.to)] : []),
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

/** The first remaining step that does something. */
export function nextStepOf({ replay, completed }: Finding): Line | undefined {
  return completed?.played
    .slice(replay.played.length)
    .find(({ line, status, hasEffect }) => status === 0 && hasEffect && !isWait(line))?.line;
}

export function causeOf(finding: Finding, work: Replay, mechanism?: Translated): Cause | null {
  const [first, ...others] = finding.edits.map((edit) => causeOfEdit(edit, work, finding.replay));
  if (!first) {
    const step = nextStepOf(finding);
    if (!step) return null;
    const machines = isCommand(step) && !isClusterWide(step) ? [step.machine] : [];
    const wording = isCommand(step) ? CAUSES.next(stepName(step), placeOf([step])) : CAUSES.nextFault();
    return { kind: 'next', ...wording, lines: [], machines, corrected: [commandOf(step)] };
  }
  const all = [first, ...others];
  return {
    ...first,
    text: joined(...all.slice(0, 2).map(({ text }) => text)),
    lines: all.flatMap(({ lines }) => lines),
    machines: [...new Set(all.flatMap(({ machines }) => machines))],
    corrected: all.flatMap(({ corrected }) => corrected).filter(({ text }) => text !== ''),
    ...(mechanism && { mechanism }),
  };
}
