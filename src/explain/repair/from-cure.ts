/** A cure passes one check. A repair also removes what the mistake left behind, and catches up on what failed because of it. */

import { factOf } from '../../lab/effects';
import { resourceIn } from '../../lab/effects/fact';
import { quoteIfNeeded } from '../../shell/bash/quote';
import type { Cure } from '../chain/cure';
import { isInEffect } from '../chain/history';
import type { Inquiry } from '../chain/inquiry';
import type { Link } from '../chain/links';
import { movingSteps } from '../chain/misplaced-files';
import type { Origin } from '../chain/origin';
import { straysOf } from '../chain/provenance';
import { standalone } from '../edits/edit';
import { isSamePlace } from '../edits/likeness';
import { assignmentsIn, renamed } from '../edits/tokens';
import { fileWrittenBy } from '../line-names';
import { failureIn, holdsEntirely, losesCheck, standingOf } from '../subject';
import { fileIn } from '../work/files';
import { isCommand, type Line } from '../work/line';
import { cameToRest, type PlayedLine } from '../work/replay';
import { joinedUpdate } from './cib-updates';
import { reversed } from './fact-updates';
import { fewest } from './fewest';
import { hunksBetween, sedFor } from './file-updates';
import { type Repair, repairFrom } from './repair';
import { reversalOf } from './reversals';
import { factSteps, removalSteps, settingSteps } from './towards';
import { lineOn, type Step, stepsOf, typeLines } from './typing';

/** A block that was typed in the wrong terminal has more lines than the one that this check needs. */
function misplacedWith({ model }: Inquiry, played: PlayedLine, step: Line): PlayedLine[] {
  const { steps, likeness } = model.nearest;
  return model.attempts.filter(
    ({ line }) =>
      line === played.line ||
      (line.machine === played.line.machine &&
        !model.vouchesFor(line) &&
        steps.some((each) => isSamePlace(each, step) && likeness.of(line, each) === 1)),
  );
}

/** Deletes the lines that an edit has added to its file, and that the cure has left there. */
function withoutAdded(
  { line: { machine }, started, after }: PlayedLine,
  path: string,
  { world }: Cure,
  strays: string,
): Line[] {
  const hunks = hunksBetween(fileIn(started, machine, path) ?? '', fileIn(after, machine, path) ?? '');
  const present = fileIn(world, machine, path)?.split('\n') ?? [];
  return hunks.flatMap(({ first, old, fresh }) => {
    const [added, more] = fresh;
    const name = added?.match(/\w+/)?.[0];
    const isStray =
      old.length === 0 && more === undefined && name && strays.includes(name) && present[first - 1] === added;
    return isStray ? lineOn(machine, sedFor(path, { first, old: fresh, fresh: [] })) : [];
  });
}

export function takingBack(inquiry: Inquiry, played: PlayedLine, cure: Cure): Line[] {
  const { machine, command } = played.line;
  const strays = straysOf(inquiry, played).filter((effect) => isInEffect(effect, cure.world));
  if (strays.length === 0) return [];

  const path = fileWrittenBy(command);
  if (path !== undefined) return withoutAdded(played, path, cure, strays.map(({ key }) => key).join(' '));

  const present = strays.map((effect) => ({
    ...reversed(effect),
    was: factOf(cure.world, effect.subject, effect.key),
  }));
  const updates = [...factSteps(present, cure.world), ...removalSteps(played.after, played.started)].flat();
  const reversal = reversalOf(command, played.stdout);
  return updates.length > 0 || !reversal ? updates : [lineOn(machine, reversal)];
}

/** The command that sets an option, by the start of its fact's key. */
const SETTERS: readonly (readonly [prefix: string, command: (resource?: string) => string])[] = [
  ['default op ', () => 'pcs resource op defaults update'],
  ['default ', () => 'pcs resource defaults update'],
  ['property ', () => 'pcs property set'],
  ['meta ', (resource) => `pcs resource meta ${resource}`],
  ['parameter ', (resource) => `pcs resource update ${resource}`],
];

/** An option under the wrong name, or in the wrong set, stays there until it is given no value. */
function optionRemovals({ played, strays = [] }: Origin): Line[] {
  return strays.flatMap(({ subject, key, was }) => {
    const [prefix, setter] = SETTERS.find(([each]) => key.startsWith(each)) ?? [];
    if (!prefix || !setter || was.now !== false) return [];

    return lineOn(
      played.line.machine,
      `${setter(resourceIn(subject))} ${quoteIfNeeded(`${key.slice(prefix.length)}=`)}`,
    );
  });
}

function leftovers(inquiry: Inquiry, cure: Cure, links: readonly Link[]): Line[] {
  const blamed = links.flatMap(({ origin, step }) => {
    if (origin?.kind === 'misplaced') return misplacedWith(inquiry, origin.played, step);
    return origin?.kind === 'instead' ? origin.played : [];
  });
  const constraints = links.flatMap(({ origin, wanted }) =>
    origin?.kind === 'set' && wanted.key.startsWith('constraint ')
      ? removalSteps(origin.played.after, origin.played.started).flat()
      : [],
  );
  const options = links.flatMap(({ origin }) =>
    origin?.kind === 'scope' || origin?.kind === 'instead' ? optionRemovals(origin) : [],
  );
  return [...constraints, ...options, ...[...new Set(blamed)].flatMap((played) => takingBack(inquiry, played, cure))];
}

/** Deleting a wrong constraint may pass the check, but the right one is still needed. */
function replacements({ model }: Inquiry, links: readonly Link[]): Line[] {
  const deleted = links.filter(({ step }) => /^pcs constraint (delete|remove) /.test(step.command));
  return model.nearest.matches
    .filter(({ own, fit }) => fit === 'close' && deleted.some(({ origin }) => origin?.played === own))
    .map(({ step }) => standalone(step));
}

/** A wrong value is corrected in the student's file, and not overridden from another one. */
function correctionFor(step: Line, links: readonly Link[], { world }: Inquiry): Line | undefined {
  const { wanted, origin } = links.find((link) => link.step === step && link.origin?.kind === 'set') ?? {};
  const path = origin && fileWrittenBy(origin.played.line.command);
  if (!wanted || path === undefined || path === fileWrittenBy(step.command)) return undefined;

  const name = wanted.key.split(/[ /]/).at(-1) as string;
  const lines = fileIn(world, step.machine, path)?.split('\n') ?? [];
  const at = lines.findLastIndex((line) => line.trim().startsWith(name));
  const old = lines[at];
  if (old === undefined) return undefined;

  const fresh = renamed(old, String(wanted.was.now), String(wanted.now));
  return lineOn(step.machine, sedFor(path, { first: at + 1, old: [old], fresh: [fresh] }));
}

/** A setting that one resource lacks may have been given to another instead. */
async function counterparts({ model }: Inquiry, { typed, world }: Cure): Promise<Step[]> {
  const names = typed.flatMap(({ line }) => assignmentsIn(line.command).map(({ name }) => name));
  const solved = names.length > 0 && (await model.replay?.end());
  const steps = solved ? settingSteps(world, solved, []) : [];
  return steps.filter(([line]) => names.some((name) => line?.command.endsWith(` ${name}=`)));
}

function joinLines(lines: readonly Line[]): Line[] {
  const result: Line[] = [];
  for (const line of lines) {
    const command = result.at(-1)?.machine === line.machine && joinedUpdate(result.at(-1)?.command ?? '', line.command);
    if (command) result.pop();
    result.push(command ? { ...line, command } : line);
  }
  return result;
}

async function typedIn({ work, world }: Inquiry, lines: readonly Line[]): Promise<Required<Repair>> {
  const typed = await typeLines(work.lab, world, lines);
  return repairFrom(typed, await cameToRest(work.lab, typed.at(-1)?.world ?? world));
}

export async function repairOfCure(inquiry: Inquiry, cure: Cure, links: readonly Link[]): Promise<Repair | null> {
  const { model, subject, confirm } = inquiry;
  const tried = (lines: readonly Line[]) => typedIn(inquiry, lines);
  const cures = async (lines: readonly Line[], mayLose = false) => {
    const { world } = await tried(lines);
    for (const check of cure.gains) if (await failureIn(check, world)) return false;
    return (mayLose || !losesCheck(inquiry.standing, await standingOf(subject, world, false))) && confirm(world);
  };
  const passes = async (lines: readonly Line[]) => holdsEntirely(await standingOf(subject, (await tried(lines)).world));

  let lines = cure.typed.map(({ line }) => line);
  const inPlace = lines.map((line) => correctionFor(line, links, inquiry) ?? line);
  if (await cures(inPlace)) lines = inPlace;

  // What failed only because of the mistake is typed as the student had it. A second mistake in it gets its own hint,
  // from a check that so far had nothing to object to.
  const asTried = lines.map((line, at) => {
    const origin = at > 0 ? links.find(({ step }) => step === line)?.origin : undefined;
    return origin?.kind === 'failed' ? standalone(origin.played.line) : line;
  });
  if (await cures(asTried, true)) lines = asTried;
  if (!lines.some(({ spelling }) => spelling) && (await cures(joinLines(lines)))) lines = joinLines(lines);

  // A file is edited by line number, so its leftovers go last. Others may be in the cure's way.
  const removals = leftovers(inquiry, cure, links);
  const edits = removals.filter(({ command }) => command.startsWith('sed '));
  const sameMoves = movingSteps(inquiry)
    .flat()
    .filter(({ command }) => command.startsWith('mv ') && lines.some((line) => line.command === command));
  const clean = [
    ...removals.filter((line) => !edits.includes(line)),
    ...lines,
    ...sameMoves,
    ...edits,
    ...replacements(inquiry, links),
  ];
  if (await cures(clean)) lines = clean;
  if (!(await cures(lines, true))) return null;
  if (await passes(lines)) return tried(lines);

  const failed = model.attempts.filter(({ line, status }) => status !== 0 && isCommand(line));
  const retries = [...(await counterparts(inquiry, cure)), ...stepsOf(failed.map(({ line }) => standalone(line)))];
  const isEnough = (steps: readonly Step[]) => passes([...lines, ...steps.flat()]);
  const whole = (await isEnough(retries)) ? [...lines, ...(await fewest(retries, isEnough)).flat()] : lines;
  return tried((await cures(whole)) ? whole : lines);
}
