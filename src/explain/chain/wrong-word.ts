/** Finds the word of a blamed line that the cure has otherwise. */
import { type Correction, correctionBetween } from '../card/correction';
import { differencesOf } from '../edits/differences';
import { assignmentsIn, hasValue, isTypo, renamed, verbOf, wordsOf } from '../edits/tokens';
import { nameOf } from '../line-names';
import { hunksBetween } from '../repair/file-updates';
import { fileIn, linesAdded } from '../work/files';
import type { Line } from '../work/line';
import type { PlayedLine } from '../work/replay';
import type { Cure } from './cure';
import { fileOf } from './history';
import type { Inquiry } from './inquiry';
import type { Link } from './links';
import type { Origin } from './origin';

/** Their words mean something only together, and in their order. */
const IS_PHRASE = /^pcs (constraint|stonith level|cluster link) /;

function inFile({ typed }: Cure, { step }: Link, played: PlayedLine, path: string): Correction | undefined {
  const { machine } = step;
  const edit = typed.find(({ line }) => line === step);
  const own = linesAdded(played.started, played.after, played.line.machine, path).map(({ text }) => text);
  const hunks = edit
    ? hunksBetween(fileIn(edit.before, machine, path) ?? '', fileIn(edit.ended, machine, path) ?? '')
    : [];

  const [hunk, another] = hunks;
  if (!hunk || another || hunk.old.length > 1 || hunk.fresh.length > 1) return undefined;

  const [written] = hunk.old;
  const [right = ''] = hunk.fresh;
  if (written === undefined) return { from: '', to: right.trim() };
  return own.includes(written) ? { ...correctionBetween(written, right), written } : undefined;
}

function inValue({ wanted: { key, now, was }, step }: Link, { command }: Line): Correction | undefined {
  const words = wordsOf(command).map(({ text }) => text);
  for (const { text: to } of wordsOf(step.command)) {
    const name = /^'?([\w-]+)=./.exec(to)?.[1];
    const [from, another] = words.filter((word) => name && key.includes(name) && word.startsWith(`${name}=`));
    if (from && !another && from !== to) return { from, to };
  }

  const given = assignmentsIn(command).find(({ name }) => key.endsWith(` ${name}`));
  const respelled = given && assignmentsIn(step.command).find(({ name }) => isTypo(name, given.name));
  if (respelled) return { from: given.text, to: respelled.text };

  const value = was.now;
  if (typeof value !== 'string' || now === value) return undefined;

  const [from, another] = words.filter((word) => hasValue(word, value));
  if (!from && typeof now === 'string') {
    // A value of several words may be spread over the line.
    const part = correctionBetween(value, now);
    return words.includes(part.from) && !part.to.includes(' ') ? part : undefined;
  }

  if (!from || another) return undefined;
  if (typeof now === 'string') return correctionBetween(from, renamed(from, value, now));
  return assignmentsIn(from).some(({ name }) => key.includes(name)) ? { from, to: '' } : undefined;
}

function inCommand({ model }: Inquiry, { typed }: Cure, { step, wanted }: Link, line: Line): Correction | undefined {
  const { likeness } = model.nearest;
  const [, from, to] = /^vgrename (\S+) (\S+)$/.exec(step.command) ?? [];
  if (from && to && hasValue(line.command, from)) return { from, to };

  if (IS_PHRASE.test(line.command)) {
    if (/ (delete|remove) /.test(line.command)) return undefined;

    const [nearest] = typed
      .map((each) => each.line)
      .filter((each) => nameOf(each) === nameOf(line))
      .sort((one, other) => likeness.of(line, other) - likeness.of(line, one));
    if (!nearest || nearest.command === line.command) return undefined;

    // A name that another step of the cure introduces would mean nothing in the student's cluster.
    const introduced = typed.flatMap((each) => assignmentsIn(each.line.command)).filter(({ name }) => name === 'name');
    if (introduced.some(({ value }) => hasValue(nearest.command, value))) return undefined;

    // Several words are quoted to the end, since half an expression reads as a mistake.
    const { from, to } = correctionBetween(line.command, nearest.command);
    const rest = from && to.includes(' ') ? line.command.slice(line.command.lastIndexOf(from) + from.length) : '';
    return nearest.command.endsWith(to + rest) ? { from: from + rest, to: to + rest } : { from, to };
  }

  // The cure may remove what the line has made, and type it again.
  for (const { line: again } of typed.filter((each) => nameOf(each.line) === nameOf(line))) {
    const all = differencesOf(line.command, again.command);
    const inFact = all.filter(({ from }) => wanted.key.endsWith(` ${from}`));
    const [difference, second] = inFact.length > 0 ? inFact : all;
    const isSlip = difference && (difference.kind === 'typo' || difference.from.includes('='));
    if (isSlip && !second && again.machine === line.machine) return difference;
  }

  const differences = differencesOf(line.command, step.command);
  const isAlike = step.completes === line || verbOf(line.command) === verbOf(step.command);
  const isOpposite = /delete|remove|disable|umount| un[a-z]+ /.test(step.command) && step.completes !== line;
  const [only, more] = differences;
  if (only && !more && isAlike && !isOpposite) return only;

  const [typo, another] = differences.filter(({ from, to }) => from.length > 3 && isTypo(from, to));
  return another || isOpposite ? undefined : typo;
}

/** A setting that the cure removes may belong to another resource, which is then the wrong word. */
function inTarget({ typed }: Cure, line: Line, { from, to }: Correction): Correction | undefined {
  const targetOf = ({ command }: Line) => /^pcs \S+ (?:meta|update|utilization) (\S+) /.exec(command)?.[1];
  const own = targetOf(line);
  if (to !== '' || own === undefined) return undefined;

  const step = typed.find((each) => assignmentsIn(each.line.command).some(({ name }) => from.startsWith(`${name}=`)));
  const right = step && targetOf(step.line);
  return right && right !== own && assignmentsIn(line.command).length === 1
    ? { from: own, to: right, isOwner: true }
    : undefined;
}

/** The cure gives one resource a value that would be wrong as the default of all. */
export const overridesDefault = ({ step }: Link, { command }: Line): boolean =>
  command.includes(' defaults ') && /^pcs resource (meta|update) /.test(step.command);

export function correctionOf(inquiry: Inquiry, cure: Cure, link: Link, origin: Origin): Correction | undefined {
  const { kind, played } = origin;
  if (overridesDefault(link, played.line)) return undefined;

  const isSet = kind === 'set' || kind === 'overwritten';
  if (kind === 'failed') return origin.isMistake ? inCommand(inquiry, cure, link, played.line) : undefined;
  if (!isSet && kind !== 'instead' && kind !== 'idle' && kind !== 'omitted') return undefined;

  const path = fileOf(played);
  const inSetting =
    isSet && !played.line.command.startsWith('pcs cluster link ') ? inValue(link, played.line) : undefined;
  if (path !== undefined) return inFile(cure, link, played, path) ?? inSetting;
  if (kind === 'omitted' || kind === 'idle') return undefined;

  return inSetting
    ? (inTarget(cure, played.line, inSetting) ?? inSetting)
    : inCommand(inquiry, cure, link, played.line);
}
