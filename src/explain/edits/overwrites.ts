/** A step isn't missing if one of the student's lines sets the same thing to something else. That line is wrong. */
import { isCommand, type Line } from '../work/line';
import type { PlayedLine, Replay } from '../work/replay';
import { changeAt, placesChanged } from '../work/settings';
import type { Alignment } from './alignment';
import { changes, type Edit, type Proposal, standalone } from './edit';
import { isSamePlace } from './likeness';
import type { Task } from './task';
import {
  assignmentsIn,
  differingValues,
  hasValue,
  namesIn,
  overwrittenBy,
  pathsIn,
  renamed,
  tokensOf,
  valuesIn,
  verbOf,
} from './tokens';

/** A line and a step, of which the later has overwritten a setting of the earlier. */
interface Clash {
  readonly own: PlayedLine;
  readonly step: Line;
  /** What the line and the step give the setting, if only one value differs. */
  readonly values: readonly (readonly [own: string, step: string])[];
}

/** A file may be rewritten in passing, so one of the commands must name it, or both must name the setting. */
function isIntended(commands: readonly string[], place: string, setting: string): boolean {
  const operands = commands.map((command) => namesIn(command.replace(verbOf(command), '')));
  const isShared = (name: string) => name.length > 1 && operands.every((names) => names.includes(name));
  const names = [...namesIn(setting), ...(place.split('/').at(-1)?.split('.', 1) ?? [])];
  return commands.some((command) => pathsIn(command).includes(place)) || names.some(isShared);
}

function clashOf(replay: Replay, own: PlayedLine, step: Line): Clash | undefined {
  const { machine } = step;
  const [ownAt, stepAt] = [replay.lines.indexOf(own.line), replay.lines.indexOf(step)];
  const around = (at: number) => [replay.before(at), replay.before(at + 1)] as const;
  for (const place of new Set([...placesChanged(...around(stepAt), machine), ...pathsIn(step.command)])) {
    const later = changeAt(...around(Math.max(ownAt, stepAt)), machine, place);
    if (later.removed.length === 0) continue;
    const kept = new Set(later.added.flatMap((setting) => valuesIn(setting)));
    const lost = changeAt(...around(Math.min(ownAt, stepAt)), machine, place)
      .added.filter((setting) => later.removed.includes(setting) && valuesIn(setting).some((value) => !kept.has(value)))
      .filter((setting) => isIntended([own.line.command, step.command], place, setting));
    if (lost.length === 0) continue;
    const pairs = lost.flatMap((old) => later.added.map((fresh) => (ownAt < stepAt ? [old, fresh] : [fresh, old])));
    const values = pairs.map(([ofLine = '', ofStep = '']) => differingValues(ofLine, ofStep));
    return { own, step, values: values.filter((pair) => pair !== undefined) };
  }
  return undefined;
}

/** The step's value in the one word of the line that has the line's. */
function corrections({ own, values }: Clash): Proposal[] {
  return values.flatMap(([wrong, right]): Proposal[] => {
    const [word, another] = tokensOf(own.line.command).filter(({ text }) => hasValue(text, wrong));
    if (!word || another) return [];
    const to = renamed(word.text, wrong, right);
    return [{ own, difference: { ...word, kind: 'value', from: word.text, to, text: to }, score: 0 }];
  });
}

/** So many of the values in which a line and a step differ are tried. */
const VALUES_MAX = 3;

/** The step's values in a line that uses the same command, or that writes a file as the step does. */
function valuesFrom(step: Line, own: PlayedLine): Proposal[] {
  const commands = [own.line.command, step.command];
  const isAlike = verbOf(own.line.command) === verbOf(step.command) || commands.every(overwrittenBy);
  if (!isAlike || !isSamePlace(own.line, step)) return [];
  const wanted = assignmentsIn(step.command);
  return assignmentsIn(own.line.command).flatMap(({ name, value, text: from, pos, end }): Proposal[] => {
    const [other, another] = wanted.filter((each) => each.name === name);
    if (!other || another || other.value === value) return [];
    const to = from.slice(0, -value.length) + other.value;
    return [{ own, difference: { kind: 'value', from, to, pos, end, text: to }, score: 0 }];
  });
}

export class Overwrites {
  /** `suspects` did something, and are not in the solution as they are. */
  constructor(
    private readonly suspects: readonly PlayedLine[],
    private readonly alignment: Alignment,
    private readonly task: Task,
  ) {}

  /** The edits that correct the student's lines instead of adding steps. `replay` has both. */
  insteadOf(steps: readonly Line[], replay: Replay): Edit[] {
    const clashes = replay.played
      .filter(({ line, hasEffect }) => hasEffect && isCommand(line) && steps.includes(line))
      .flatMap(({ line: step }) =>
        this.suspects.filter(({ line }) => isSamePlace(line, step)).flatMap((own) => clashOf(replay, own, step) ?? []),
      )
      .filter((clash) => !this.#isStage(clash));

    const replaceable = clashes.filter(({ own }) => this.#isFree(own));
    const replaced = new Map(
      replaceable.map(({ own: { line }, step }) => {
        const { machine, source, pause } = line;
        return [line, { ...standalone(step), machine, source, pause }];
      }),
    );
    const [line] = replaced.keys();
    const rewrites: Edit[] = line ? [{ kind: 'change', score: 0, line, replaced }] : [];
    return [...changes(clashes.flatMap(corrections)), ...rewrites].map((edit) => ({ ...edit, isFromSolution: true }));
  }

  /** The same for lines that the steps don't overwrite, since they have another name or another file. */
  besides(steps: readonly Line[]): Edit[] {
    const attempts = this.suspects.filter((own) => this.#isFree(own) && !this.task.shows(own.line));
    const proposals = steps.flatMap((step) => attempts.flatMap((own) => valuesFrom(step, own)));
    // A guide may print a file's setting as it is before the work, but a word that it gives is meant to be typed.
    const isGiven = ({ difference: { from } }: Proposal) => !from.includes(' ') && this.task.gives(from);
    return changes(proposals.filter((each) => !isGiven(each)))
      .slice(0, VALUES_MAX)
      .map((edit) => ({ ...edit, isFromSolution: true }));
  }

  /** A line that stands for another step is needed for that. */
  #isFree(own: PlayedLine): boolean {
    return this.alignment.matches.every((each) => each.own !== own || each.fit === 'loose');
  }

  /** A lab may have one value tried before another, and then the second step is just not done yet. */
  #isStage(clash: Clash): boolean {
    const isGiven = ({ difference: { from } }: Proposal) => from.includes('=') && this.task.gives(from);
    return this.task.shows(clash.own.line) || corrections(clash).some(isGiven);
  }
}
