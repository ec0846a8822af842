/** Works out the effects of a typed line. `TypedLines` loads it with the first line that is shown. */
import { causesOf } from '../../kernel/history';
import { entryOf } from '../../kernel/records';
import type { Effect } from '../../lab/effects/fact';
import { notesOn } from '../../lab/effects/notes';
import { failureNotes, membershipNotes, type Run } from '../../lab/effects/notes/reactions';
import { principal } from '../../lab/effects/principal';
import { effectsBetween } from '../../lab/effects/read-facts';
import { meantFor } from '../../lab/effects/wrong-machine';
import type { CommandView } from '../../views/command-view';
import type { World } from '../../world/world';

const LISTED_MAX = 30;

export interface TypedLine {
  readonly id: number;
  readonly machine: string;
  readonly text: string;
  readonly run?: Run;
  /** The worlds at its start and end. Absent if it only looked, and once it has been described. */
  change?: { readonly before: World; readonly after: World };
  /** The lines that ended while it ran, in other terminals. */
  meanwhile: readonly TypedLine[];
  /** Set when it is described. */
  outcomes?: readonly string[];
  /** The machines on which it started Corosync. */
  started?: readonly string[];
  view?: CommandView;
}

const outcomeOf = ({ subject, key, now, boot }: Effect) => `${subject}\n${key}\n${now}\n${boot}`;

/** The machines that were starting, stopping or being fenced for another reason than the line. */
function busyMachines(before: World, after: World): string[] {
  const typed = before.history.findLast(({ kind }) => kind === 'command.typed');
  const isAffected = (name: string) =>
    after.history.some(
      ({ id, machine }) =>
        id >= before.sequence && machine === name && causesOf(after, id).some((cause) => cause.id === typed?.id),
    );

  return Object.values(before.machines).flatMap(({ name, power, boot, jobs }) => {
    const present = entryOf(after.machines, name);
    const isBusy =
      power !== present?.power || boot !== present.boot || jobs.some(({ unit }) => unit === 'multi-user.target');
    return isBusy && name !== typed?.machine && !isAffected(name) ? name : [];
  });
}

function effectsOf(line: TypedLine): Effect[] {
  if (!line.change) return [];

  const { before, after } = line.change;
  const effects = effectsBetween(before, after);
  line.outcomes = effects.map(outcomeOf);

  const ofOthers = new Set(line.meanwhile.flatMap(({ outcomes = [] }) => outcomes));
  const busy = busyMachines(before, after);
  const isBackground = ({ subject, boot, was }: Effect) =>
    busy.includes(subject) && (boot === undefined || boot === was.boot);
  return effects.filter((effect) => !isBackground(effect) && !ofOthers.has(outcomeOf(effect)));
}

/** `labText` is the Markdown of the open lab. Lines must be described in the order in which they ended. */
export function commandViewOf(line: TypedLine, earlier: readonly TypedLine[], labText: string): CommandView {
  const effects = effectsOf(line);
  const main = principal(effects);
  const clauses = line.change ? notesOn(effects, line.change.after, line.text) : [];
  line.started = effects
    .filter(({ key, now, was }) => key === 'service corosync running' && now && !was.now)
    .map(({ subject }) => subject);

  return {
    id: line.id,
    machine: line.machine,
    line: line.text,
    hasChanged: main.length > 0,
    effects: clauses.slice(0, LISTED_MAX),
    omitted: Math.max(0, clauses.length - LISTED_MAX),
    meantFor: meantFor(labText, line, main, earlier),
  };
}

/** A described line's view, with what the cluster has made of the line up to `world`. */
export function withReactions({ view, run, started = [] }: TypedLine, { history }: World): CommandView | undefined {
  if (!view || !run) return view;

  const reactions = [...failureNotes(run, history), ...membershipNotes(run, started, history)];
  return reactions.length > 0 ? { ...view, effects: [...reactions, ...view.effects] } : view;
}
