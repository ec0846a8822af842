/** Finds the commands that have the effect of a finding's edits in the world that the student is in now. */
import type { Command } from '../../analysis/diagnosis/cause';
import { adviceFor, afterTyping } from '../../lab/grading/advice';
import { respell } from '../../programs/cluster/pcs/profile/respell';
import { MistakeError } from '../../text/mistake';
import type { World } from '../../world/world';
import { commandOf, effectiveLines, nextStepOf } from '../cause';
import type { Confirm } from '../confirmation';
import { type Edit, standalone } from '../edits/edit';
import { overwrittenBy, pathsIn, renamed } from '../edits/tokens';
import type { Finding } from '../search';
import { failsSlowly, keepsGoals, type Subject, standingOf } from '../subject';
import { isCommand, isWait, type Line } from '../work/line';
import { LineSandbox } from '../work/line-sandbox';
import { cameToRest, Replay } from '../work/replay';
import { saveOf } from '../work/saves';
import { fileIn } from '../work/settings';
import { configurationsOf, hasFailures, removals, updates } from './cib-updates';
import { fileUpdate } from './file-updates';
import { repetitionOf, reversalOf, updateOf, withPrerequisites } from './reversals';

/** A longer repair is no help: undoing is quicker. A command that is typed on several machines is one step. */
const STEPS_MAX = 12;
const ADVISED_MAX = 3;
/** The time that a student takes between two commands. */
const PAUSE_MS = 5_000;

/** Where the later lines that had succeeded are typed again: nowhere, on the machines of the mistake, or on all. */
const REACHES = ['none', 'machine', 'all'] as const;

/** Commands that leave a file the same however often they run. */
const REWRITES_FILE = /^(echo|printf) [^>]*> *\S+$|^sed -i\S* ['"]?s\W/;

/** Commands that are typed one by one on a copy. Those that fail or change nothing are forgotten, with their world. */
class Draft {
  readonly lines: Line[] = [];

  constructor(public world: World) {}

  async type(model: Pick<Line, 'machine'> & Partial<Line>, text: string | undefined): Promise<void> {
    for (const written of text === undefined ? [] : withPrerequisites(text)) {
      const command = await respell(written, this.world.tools);
      const line = standalone({
        user: 'root',
        source: { number: 0, machine: model.machine, text: command },
        ...model,
        command,
      });
      const last = this.lines.at(-1);
      if (last?.machine === line.machine && last.command === command && command.startsWith('systemctl ')) continue;
      const sandbox = new LineSandbox(this.world);
      const { status, hasEffect } = await sandbox.run(line);
      if (status !== 0 || !hasEffect) continue;
      await sandbox.wait(PAUSE_MS);
      this.lines.push(line);
      this.world = sandbox.world;
    }
  }
}

interface Repair {
  readonly commands: Command[];
  /** The copy in which they were typed. A mere next step has none. */
  readonly world?: World;
}

/** Null if no repair was found. One that is returned has made the check pass in a copy of `present`, if need be with the rest of the solution, and broken nothing. */
export async function repairOf(
  finding: Finding,
  work: Replay,
  subject: Subject,
  present: World,
  confirm: Confirm,
): Promise<Repair | null> {
  try {
    if (finding.edits.length === 0) return await nextStep(finding, present);
    let tried = '';
    let partial: Repair | null = null;
    for (const reach of REACHES) {
      const draft = await drafted(finding, work, present, reach);
      const commands = draft.lines.map(commandOf);
      const steps = new Set(commands.map(({ machine, text }) => renamed(text, machine, '')));
      if (steps.size === 0 || steps.size > STEPS_MAX || JSON.stringify(commands) === tried) continue;
      tried = JSON.stringify(commands);
      const repaired = await cameToRest(work.lab, draft.world);
      if (!(await works(repaired, finding, subject, present, confirm))) continue;
      // The slip may have spoilt later goals too, which the corrected work meets.
      if (await keepsGoals(work.lab, await finding.replay.end(), repaired, reach === 'machine'))
        return { commands, world: repaired };
      partial ??= { commands, world: repaired };
    }
    return partial ?? (await advised(finding, subject, present, confirm));
  } catch (error) {
    if (!(error instanceof MistakeError)) throw error;
    return null;
  }
}

/** The commands of the author's hints and of the diagnosis. They come last, since they often delete and build again. */
async function advised(finding: Finding, subject: Subject, present: World, confirm: Confirm): Promise<Repair | null> {
  if (!('goal' in subject)) return null;
  const { lab } = finding.replay;
  const commands: Command[] = [];
  for (let world = present; commands.length < ADVISED_MAX; ) {
    const command = (await adviceFor(lab, world, subject.goal.id))?.command;
    if (!command || command.text === commands.at(-1)?.text) return null;
    commands.push(command);
    world = await afterTyping(lab, world, command);
    if (await works(world, finding, subject, present, confirm)) return { commands, world };
  }
  return null;
}

async function nextStep(finding: Finding, present: World): Promise<Repair | null> {
  const step = nextStepOf(finding);
  const isPossible = step && isCommand(step) && (await new LineSandbox(present).run(step)).status === 0;
  return isPossible ? { commands: [commandOf(step)] } : null;
}

/** Takes back the wrong lines, types the right ones and those that failed for lack of them, and updates the cluster. */
async function drafted(
  { edits, replay }: Finding,
  work: Replay,
  present: World,
  reach: (typeof REACHES)[number],
): Promise<Draft> {
  const draft = new Draft(present);
  const wanted = await replay.end();
  const onClusters = async (commandsFor: typeof updates) => {
    for (const each of configurationsOf(draft.world, wanted, edits[0]?.line?.machine))
      for (const command of commandsFor(each)) await draft.type(each, command);
  };
  const outcomeOf = (line: Line) => work.played.find((each) => each.line === line);
  const replaced = new Map(edits.flatMap((edit) => (edit.kind === 'move' ? [] : [...(edit.replaced ?? [])])));
  const updated = new Set<Line>();

  for (const [old, corrected] of [...replaced].filter(([line]) => isCommand(line) && outcomeOf(line)?.hasEffect)) {
    const update = corrected && updateOf(old.command, corrected.command);
    await draft.type(old, update ?? (corrected && saveOf(old.command) ? undefined : reversalOf(old.command)));
    const isWritten = !corrected || saveOf(old.command) || /\bsed\b|>/.test(old.command);
    const count = draft.lines.length;
    // The student's own line, corrected, is easier to read than an edit by line number.
    if (corrected && REWRITES_FILE.test(corrected.command) && !writesOutOfReach(corrected, wanted))
      await draft.type(corrected, corrected.command);
    for (const path of isWritten ? pathsIn(old.command) : []) {
      const [now, then] = [draft.world, wanted].map((world) => fileIn(world, old.machine, path));
      await draft.type({ machine: old.machine }, fileUpdate(path, now, then));
    }
    if (corrected && (update || draft.lines.length > count)) updated.add(corrected);
  }
  await onClusters(removals);

  // A line that only came too late has had its effect.
  const isDone = ({ line, before }: Edit) => before && line && outcomeOf(line)?.status === 0;
  const fresh = new Set(edits.flatMap((edit) => (isDone(edit) ? [] : effectiveLines(edit, replay))));
  const machines = new Set([...fresh, ...replaced.keys()].map(({ machine }) => machine));
  const first = replay.played.findIndex(({ line }, at) => line !== work.played[at]?.line);
  for (const { line, status } of replay.played.slice(first)) {
    if (status !== 0 || !isCommand(line) || isWait(line) || updated.has(line)) continue;
    const before = outcomeOf(line);
    const isDue = fresh.has(line) || (before && (before.status !== 0 || commits(line, draft.lines)));
    if (isDue) await draft.type(line, line.command);
    else if (before && (reach === 'all' || (reach === 'machine' && machines.has(line.machine))))
      await draft.type(line, repetitionOf(line.command));
  }

  await onClusters(updates);
  await onClusters(({ machine }) => (hasFailures(draft.world, machine) ? ['pcs resource cleanup'] : []));
  return draft;
}

/** Whether the file that a line wrote is no longer there in the end, as on a volume that was unmounted. */
function writesOutOfReach({ machine, command }: Line, end: World): boolean {
  const path = overwrittenBy(command);
  return path !== undefined && fileIn(end, machine, path) === undefined;
}

/** Whether a line reloads or saves what the repair has changed so far. */
function commits({ machine, command }: Line, typed: readonly Line[]): boolean {
  const [, tool] = /^(firewall|targetcli).*(?:--reload|saveconfig)$/.exec(command) ?? [];
  return tool !== undefined && typed.some((line) => line.machine === machine && line.command.includes(tool));
}

async function works(
  repaired: World,
  finding: Finding,
  subject: Subject,
  present: World,
  confirm: Confirm,
): Promise<boolean> {
  const { replay, completed, gains, before } = finding;
  const { lab } = replay;
  if (!(await keepsGoals(lab, present, repaired, false))) return false;
  const lines = completed?.lines.slice(replay.played.length);
  const judged = lines ? await (await Replay.of(lab, { start: repaired, lines })).end() : repaired;
  const standing = await standingOf(subject, judged, failsSlowly(before));
  return gains.every((check) => standing.get(check) === null) && confirm(repaired, judged);
}
