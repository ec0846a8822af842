/** Composes a repair by typing its commands in a copy. */

import type { Lab } from '../../lab/format/model';
import type { World } from '../../world/world';
import { effectiveLines } from '../cause';
import { effectsOf } from '../chain/history';
import { type Edit, standalone } from '../edits/edit';
import { overwrittenBy, pathsIn } from '../edits/tokens';
import { fileIn } from '../work/files';
import { isAnswer, isCommand, isWait, type Line } from '../work/line';
import type { Replay } from '../work/replay';
import { saveOf } from '../work/saves';
import { configurationsOf, hasFailures, joinUpdates, levelUpdates, removals, updates } from './cib-updates';
import { imageRemovals } from './fact-updates';
import { fileUpdate } from './file-updates';
import { repetitionOf, reversalOf, updateOf, withPrerequisites } from './reversals';
import { type Typed, typeLines } from './typing';

const LATCH_SECONDS = 10;

/** Commands that leave a file the same however often they run. */
const REWRITES_FILE = /^(echo|printf) [^>]*> *\S+$|^sed -i\S* ['"]?s\W/;

/** Where later lines that had succeeded are typed again. `staged` is `all`, but corrects the cluster before them. */
export type Reach = 'none' | 'machine' | 'all' | 'staged';

/** Commands that are typed one by one on a copy. Those that fail or change nothing are forgotten, with their world. */
class Draft {
  readonly typed: Typed[] = [];

  constructor(
    private readonly lab: Lab,
    private readonly present: World,
  ) {}

  get world(): World {
    return this.typed.at(-1)?.world ?? this.present;
  }

  async type(model: Pick<Line, 'machine'> & Partial<Line>, text: string | undefined): Promise<void> {
    const { machine } = model;
    const lineOf = (command: string, like = model) =>
      standalone({ user: 'root', source: { number: 0, machine, text: command }, ...like, command });
    for (const command of text === undefined ? [] : withPrerequisites(text)) {
      const last = this.typed.at(-1)?.line;
      if (last?.machine === machine && last.command === command && command.startsWith('systemctl ')) continue;
      const sleep = this.#hasJustLatched() ? [lineOf(`sleep ${LATCH_SECONDS}`, { machine })] : [];
      const typed = await typeLines(this.lab, this.world, [...sleep, lineOf(command)]);
      if (typed.length > sleep.length) this.typed.push(...typed);
    }
  }

  /** A goal that was reached in passing may not be if the next command follows at once, as when both are pasted. */
  #hasJustLatched(): boolean {
    return this.world.lab?.reached !== (this.typed.at(-2)?.world ?? this.present).lab?.reached;
  }

  async onClusters(wanted: World, commandsFor: typeof updates, preferred?: string): Promise<void> {
    for (const each of configurationsOf(this.world, wanted, preferred))
      for (const command of commandsFor(each)) await this.type(each, command);
  }
}

/** Takes back the wrong lines, types the right ones and those that failed for lack of them, and updates the cluster. */
export async function drafted(
  edit: Edit,
  replay: Replay,
  work: Replay,
  present: World,
  reach: Reach,
): Promise<Typed[]> {
  const draft = new Draft(work.lab, present);
  const wanted = await replay.end();
  const onClusters = (commandsFor: typeof updates) => draft.onClusters(wanted, commandsFor, edit.line?.machine);
  const updateClusters = async () => {
    await onClusters((each) => [...joinUpdates(updates(each)), ...levelUpdates(each)]);
    await onClusters(({ machine }) => (hasFailures(draft.world, machine) ? ['pcs resource cleanup'] : []));
  };
  const outcomeOf = (line: Line) => work.played.find((each) => each.line === line);
  const replaced = new Map(edit.kind === 'move' ? [] : edit.replaced);
  const updated = new Set<Line>();

  for (const [old, corrected] of [...replaced].filter(([line]) => isCommand(line) && outcomeOf(line)?.hasEffect)) {
    if ((await takeBack(draft, old, corrected, wanted)) && corrected) updated.add(corrected);
    const made = old.command.startsWith('targetcli ') && outcomeOf(old);
    for (const command of made ? imageRemovals(effectsOf(made)) : []) await draft.type(old, command);
  }
  await onClusters((each) => [...levelUpdates(each), ...removals(each)]);

  // A line that only came too late has had its effect.
  const isDone = ({ line, before }: Edit) => before && line && outcomeOf(line)?.status === 0;
  const fresh = new Set(isDone(edit) ? [] : effectiveLines(edit, replay));
  const machines = new Set([...fresh, ...replaced.keys()].map(({ machine }) => machine));
  const isReached = ({ machine }: Line) => (reach === 'machine' ? machines.has(machine) : reach !== 'none');
  const first = replay.played.findIndex(({ line }, at) => line !== work.played[at]?.line);
  for (const { line, status } of replay.played.slice(first)) {
    if (status !== 0 || !isCommand(line) || isWait(line) || isAnswer(line) || updated.has(line)) continue;

    const before = outcomeOf(line);
    const isDue = fresh.has(line) || (before && (before.status !== 0 || commits(line, draft.typed)));
    if (isDue) await draft.type(line, line.command);
    else if (before && isReached(line) && !isSaved(line, draft.world))
      await draft.type(line, repetitionOf(line.command));
    if (reach === 'staged' && line === [...fresh].at(-1)) await updateClusters();
  }

  await updateClusters();
  return draft.typed;
}

/** Undoes a line's effect, or brings it up to date. True if the corrected line needn't be typed any more. */
async function takeBack(draft: Draft, old: Line, corrected: Line | null, wanted: World) {
  const update = corrected && updateOf(old.command, corrected.command);
  await draft.type(old, update ?? (corrected && saveOf(old.command) ? undefined : reversalOf(old.command)));
  const isWritten = !corrected || saveOf(old.command) || /\bsed\b|>/.test(old.command);
  const count = draft.typed.length;
  // The student's own line, corrected, is easier to read than an edit by line number.
  if (corrected && REWRITES_FILE.test(corrected.command) && !writesOutOfReach(corrected, wanted))
    await draft.type(corrected, corrected.command);
  for (const path of isWritten ? pathsIn(old.command) : []) {
    const [now, then] = [draft.world, wanted].map((world) => fileIn(world, old.machine, path));
    await draft.type({ machine: old.machine }, fileUpdate(path, now, then));
  }
  return Boolean(update) || draft.typed.length > count;
}

/** Whether the file that a line wrote is no longer there in the end, as on a volume that was unmounted. */
function writesOutOfReach({ machine, command }: Line, end: World): boolean {
  const path = overwrittenBy(command);
  return path !== undefined && fileIn(end, machine, path) === undefined;
}

/** Whether a line saves a file as it already is. */
function isSaved({ machine, command }: Line, world: World): boolean {
  const save = saveOf(command);
  return save !== undefined && fileIn(world, machine, save.path) === save.content;
}

/** Whether a line reloads or saves what the repair has changed so far. */
function commits({ machine, command }: Line, typed: readonly Typed[]): boolean {
  const [, tool] = /^(firewall|targetcli).*(?:--reload|saveconfig)$/.exec(command) ?? [];
  return tool !== undefined && typed.some(({ line }) => line.machine === machine && line.command.includes(tool));
}
