/**
 * Where to look for the fact behind a failure: in the differences from something that works. Each comparison yields the
 * steps that would remove all of its differences.
 */

import type { Command } from '../../analysis/diagnosis/cause';
import { worldFacts } from '../../analysis/facts/world-facts';
import { type Effect, factOf } from '../../lab/effects';
import { holds } from '../../lab/expressions/predicate';
import { ladderFor } from '../../lab/grading/advice';
import { commandOf } from '../../lab/grading/hint-command';
import { crmStatements, PCS_INSTALLATION } from '../../machine/packages/debian/crm-commands';
import { quoteIfNeeded } from '../../shell/bash/quote';
import type { World } from '../../world/world';
import { standalone } from '../edits/edit';
import { isClusterWide } from '../edits/likeness';
import { namesIn, renamed, verbOf } from '../edits/tokens';
import { fileWrittenBy } from '../line-names';
import { withNames } from '../model/alignment';
import { diagnosisOf } from '../observation';
import { activationOf } from '../repair/activations';
import { imageRemovals } from '../repair/fact-updates';
import { repetitionOf, reversalOf, withPrerequisites } from '../repair/reversals';
import {
  editedPaths,
  factSteps,
  fileSteps,
  parameterSteps,
  removalSteps,
  settingSteps,
  statementSteps,
} from '../repair/towards';
import { lineOn, type Step, stepsOf, typeLines } from '../repair/typing';
import { growthSteps, renamingSteps, rereadSteps } from '../repair/volume-updates';
import { failingLike } from '../subject';
import { fileIn } from '../work/files';
import { isCommand, type Line } from '../work/line';
import type { PlayedLine, Replay } from '../work/replay';
import { saveCommand } from '../work/saves';
import { splitLine } from '../work/statements';
import { effectsOf, fileOf, haveSameValues, historyOf, isInEffect, mainEffectsOf } from './history';
import { cluesOf, type Inquiry } from './inquiry';
import { lateFormatting } from './late-formatting';
import { movingSteps } from './misplaced-files';
import { obstaclesIn } from './obstacles';
import { retrySteps, withCompletions } from './open-failures';
import { headStartSteps, holderSteps, lineCorrections, spellingSteps, syncSteps } from './own-work';
import { straysOf } from './provenance';

/** So many of the author's hints are followed in a row. */
const HINTS_MAX = 4;
const FIXES_MAX = 2;
const PARAMETERS_MAX = 4;

/** A tool that only the repair would need is not installed. */
export const linesOf = ({ machine, text }: Command, { machines }: World): Line[] =>
  splitLine(lineOn(machine, text.replace(PCS_INSTALLATION, '')), Object.keys(machines)).map(standalone);

/** False also if it would take an experiment to tell. */
const passesIn = ({ check, standing }: Inquiry, world: World): boolean =>
  failingLike(check, standing).every(
    (each) => 'predicate' in each && each.predicate && holds(each.predicate, worldFacts(world), world),
  );

/** The student's own commands that make a daemon read its files again. */
function reloads({ model }: Inquiry): Step[] {
  const lines = model.attempts
    .map(({ line }) => line)
    .filter(({ command }) =>
      /^(systemctl (start|restart|reload|enable --now) |sysctl (--system|-p)|drbdadm (up|adjust) |pcs (cluster (sync|reload)|resource restart))/.test(
        command,
      ),
    )
    .filter(({ command }) => !/^systemctl .*(firewalld|pacemaker|corosync|target\b)/.test(command));
  return lines.map((line) => [lineOn(line.machine, repetitionOf(line.command) ?? line.command)]);
}

/** The model's steps whose result the student's world lacks. What was done in another way is done. */
async function lackingSteps(inquiry: Inquiry, model: Replay): Promise<Step[]> {
  const { world } = inquiry;
  // The model may take down what a latched goal has asked for, so it counts only until it first passes that.
  const isLatched = 'goal' in inquiry.subject && inquiry.subject.goal.latched;
  const reached = isLatched ? model.played.findIndex(({ after }) => passesIn(inquiry, after)) : -1;
  const end = model.played[reached]?.after ?? (await model.end());
  const isUntouched = ({ subject, key, was }: Effect) => factOf(world, subject, key).now === was.now;
  const isLacking = (played: PlayedLine) => {
    const lacked = mainEffectsOf(played).filter((effect) => isInEffect(effect, end) && !isInEffect(effect, world));
    // A step that can't be repeated would destroy or double what the student has made in its place.
    return lacked.length > 0 && (repetitionOf(played.line.command) !== undefined || lacked.every(isUntouched));
  };
  // These change only what a kernel or a daemon has noticed.
  const isSkipped = ({ line }: PlayedLine) =>
    inquiry.model.nearest.missing.some(
      ({ machine, command }) => machine === line.machine && command === line.command,
    ) && /^(restorecon|partprobe|iscsiadm|lvmdevices|drbdadm (create-md|up)) /.test(line.command);

  const stop = model.lines.find(({ command }) => command.startsWith('pcs cluster stop --all'));
  // A start is the second half of a restart. A whole script for crm would define again what the student has.
  const commandsFor = ({ command }: Line) =>
    stop && command.startsWith('pcs cluster start --all')
      ? [stop.command, command]
      : crmStatements(command).flatMap(withPrerequisites);

  const passing = reached >= 0 ? reached : model.played.findLastIndex(({ after }) => !passesIn(inquiry, after)) + 1;
  const lines = model.played
    .slice(0, passing + 1)
    .filter((played) => isCommand(played.line) && played.status === 0 && (isLacking(played) || isSkipped(played)))
    .flatMap(({ line }) => commandsFor(line).map((command) => ({ ...standalone(line), command })));
  return stepsOf(lines);
}

/** The student's lines whose effect is gone, such as a rule that a reload has discarded. */
function lostSteps({ model, world }: Inquiry): Step[] {
  return model.attempts.flatMap((played): Step[] => {
    const { line } = played;
    const made = mainEffectsOf(played).filter(({ now }) => now !== false);
    const path = fileWrittenBy(line.command);
    if (path !== undefined)
      return made.length > 0 && fileIn(world, line.machine, path) === undefined ? [[standalone(line)]] : [];

    const lasting = made
      .filter(({ boot, now }) => boot !== undefined && boot !== now)
      .map((effect) => ({ ...effect, boot: effect.now, was: factOf(world, effect.subject, effect.key) }));
    return factSteps(lasting, world);
  });
}

/** Brings back the student's own edits that a line on another machine has overwritten, and copies them the other way. */
function overwrittenSteps({ model, work, world }: Inquiry): Step[] {
  return model.attempts.flatMap((played): Step[] => {
    const { machine } = played.line;
    const path = fileOf(played);
    const changes = historyOf(work).changesOf({ subject: machine, key: `file ${path} content`, now: true });
    const copy = changes.at(-1)?.played.line;
    if (!path || !copy || copy.machine === machine || changes.at(-2)?.played !== played) return [];

    const edits = fileSteps(machine, path, fileIn(world, machine, path), fileIn(played.after, machine, path));
    return [...edits, [lineOn(machine, renamed(copy.command, machine, copy.machine))]];
  });
}

/** Applies what the student's lines have only stored. It needs no model, so it holds for any route. */
function pendingSteps({ model, world }: Inquiry): Step[] {
  return model.attempts.flatMap((played) => {
    const effects = effectsOf(played);
    const profile = effects.find(({ key }) => key.startsWith('profile '))?.key.replace('profile ', '');

    return mainEffectsOf(played)
      .filter(({ now, boot, was }) => now === was.now && boot !== was.boot)
      .flatMap(({ subject, key }) =>
        activationOf(factOf(world, subject, key), profile).map((command) => [lineOn(subject, command)]),
      );
  });
}

/** Takes back the lines that have left something that the model never has. */
function reversalSteps(inquiry: Inquiry): Step[] {
  return inquiry.model.attempts.toReversed().flatMap((played): Step[] => {
    const { machine, command } = played.line;
    const reversal = reversalOf(command, played.stdout);
    if (!reversal || inquiry.model.vouchesFor(played.line) || straysOf(inquiry, played).length === 0) return [];

    return [reversal, ...imageRemovals(effectsOf(played))].map((each) => [
      { ...lineOn(machine, each), reverses: played.line },
    ]);
  });
}

/** What the student has done on one node, on the nodes of its kind that differ. */
function peerSteps({ model, world, work }: Inquiry, peer: string): Step[] {
  const stemOf = (name: string) => name.replace(/\d+$/, '');
  const own = model.attempts.filter(({ line }) => line.machine === peer && !isClusterWide(line));
  const others = work.lab.machines.filter((name) => name !== peer && stemOf(name) === stemOf(peer));
  return others.flatMap((machine) => {
    const files = editedPaths(own.map(({ line }) => line)).flatMap((path) => {
      const wanted = fileIn(world, peer, path);
      const isPersonal = wanted?.includes(peer) && !wanted.includes(machine);
      const adapted = wanted && isPersonal ? renamed(wanted, peer, machine) : wanted;
      return fileSteps(machine, path, fileIn(world, machine, path), adapted);
    });
    const facts = own
      .flatMap(mainEffectsOf)
      .filter(({ subject, key }) => subject === peer && key !== 'hostname')
      .map(({ key }) => ({ ...factOf(world, peer, key), subject: machine, was: factOf(world, machine, key) }))
      .filter((effect) => !haveSameValues(effect, effect.was));
    const copies = facts.flatMap(({ key }): Step[] => {
      const path = /^file (\S+)$/.exec(key)?.[1];
      const content = path && fileIn(world, peer, path);
      if (!path || !content) return [];

      // Without a key for the other node, scp fails.
      const file = quoteIfNeeded(path);
      return [[lineOn(peer, `scp -p ${file} ${machine}:${file}`)], [lineOn(machine, saveCommand({ path, content }))]];
    });
    return [...files, ...copies, ...factSteps(facts, world)];
  });
}

/** A volume that has been formatted meanwhile must grow with its file system. Only one of the two lines succeeds. */
const withResize = (line: Line): Line[] =>
  /^lvextend (?!.*-r)/.test(line.command) ? [{ ...line, command: line.command.replace(' ', ' -r ') }, line] : [line];

/** The commands of the author's hints, one after the other. */
export async function hintSteps({ subject, world, model, work: { lab } }: Inquiry): Promise<Step[]> {
  const lines: Line[] = [];
  const followed = new Set<string>();
  let current = world;
  while ('goal' in subject && followed.size < HINTS_MAX) {
    const ladder = ladderFor(lab, current, subject.goal.id);
    const command = ladder && (await commandOf(ladder, current));
    if (!command || followed.has(command.machine + command.text)) break;
    followed.add(command.machine + command.text);

    const own = linesOf(command, world).map((line) => withNames(line, model.freeNames));
    const typed = await typeLines(lab, current, own.flatMap(withResize));
    lines.push(...typed.map(({ line }) => line));
    current = typed.at(-1)?.world ?? current;
  }
  return stepsOf(lines);
}

function namedByCheck(inquiry: Inquiry, steps: readonly Step[]): Step[] {
  const clues = new Set(namesIn(cluesOf(inquiry)));
  const isClue = (name: string) => name.length > 3 && clues.has(name) && !Object.hasOwn(inquiry.world.machines, name);
  return steps.filter((step) => step.some(({ command }) => namesIn(command.replace(verbOf(command), '')).some(isClue)));
}

/** What goes on from the student's own lines comes first, then single settings, then what builds something. */
export async function* comparisons(inquiry: Inquiry): AsyncGenerator<Step[]> {
  const { world, work, model, failure } = inquiry;
  const withReloads = (steps: Step[]) =>
    steps.some(([line]) => line && fileWrittenBy(line.command)) ? [...steps, ...reloads(inquiry)] : steps;

  yield withReloads(overwrittenSteps(inquiry));

  // A server that the cluster runs must be restarted through the cluster.
  const restarts = model.nearest.steps.filter(({ command }) => command.startsWith('pcs resource restart '));
  yield stepsOf(restarts.map(standalone));

  const unapplied = [...lostSteps(inquiry), ...pendingSteps(inquiry)];
  const retries = retrySteps(inquiry);
  yield await withCompletions(inquiry, unapplied);
  yield spellingSteps(inquiry);
  yield syncSteps(inquiry);
  yield holderSteps(inquiry);

  const moves = movingSteps(inquiry);
  if (moves.length > 0) yield [...moves, ...unapplied, ...reloads(inquiry), ...retries];

  const solved = await model.replay?.end();
  if (solved) yield headStartSteps(inquiry, solved);

  const statements = solved ? [...statementSteps(world, solved, work.lines), ...lineCorrections(inquiry, solved)] : [];
  if (solved && statements.length > 0)
    yield [...statements, ...settingSteps(world, solved, []), ...reloads(inquiry), ...retries];

  const settings = solved ? withReloads(settingSteps(world, solved, work.lines)) : [];
  // On a route of the student's own, some of the solution's settings may do harm.
  yield namedByCheck(inquiry, settings);
  yield settings;

  const formatting = await lateFormatting(inquiry);
  if (formatting) yield [formatting, ...settings.filter(([line]) => line?.command.includes(' fstype='))];

  const earlier = work.played.findLast(({ hasEffect, started }) => hasEffect && passesIn(inquiry, started))?.started;
  if (earlier) yield [...removalSteps(world, earlier), ...settingSteps(world, earlier, work.lines)];

  const lost = [...unapplied, ...rereadSteps(work.lines, work.lab.machines)];
  yield [
    ...lost,
    ...(solved ? renamingSteps(world, solved, work.lines) : []),
    ...growthSteps(model.attempts.filter(({ line }) => !model.vouchesFor(line))),
  ];

  for (const { fix } of (await diagnosisOf(failure, inquiry.graded)).filter((cause) => cause.fix).slice(0, FIXES_MAX))
    if (fix) yield stepsOf(linesOf(fix, world));

  if (model.replay && solved) {
    const lacking = await lackingSteps(inquiry, model.replay);
    if (retries.length > 0) yield await withCompletions(inquiry, [...settings, ...lost]);
    yield [...moves, ...settings, ...lost, ...lacking, ...retries];
    for (const step of parameterSteps(world, solved).slice(0, PARAMETERS_MAX)) yield [step];
    yield await withCompletions(inquiry, [...statements, ...lost, ...lacking]);
    yield [...reversalSteps(inquiry), ...removalSteps(world, solved), ...settings, ...lacking];
  }

  yield await hintSteps(inquiry);

  const fixes = (await obstaclesIn(inquiry, world)).flatMap(({ fix }) => (fix ? stepsOf(linesOf(fix, world)) : []));
  if (fixes.length > 0) yield [...lost, ...fixes, ...(model.replay ? await lackingSteps(inquiry, model.replay) : [])];

  const { reviewCluster } = await import('../../analysis/review/index');
  yield reviewCluster(world).findings.map(({ commands = [] }) => commands.flatMap((each) => linesOf(each, world)));

  const working = work.lab.machines.filter((name) => !failure.reason.en.includes(name));
  for (const peer of working.slice(0, 2)) yield [...withReloads(peerSteps(inquiry, peer)), ...retries];
}
