import { type Primitive, primitivesIn } from '../../../analysis/facts/primitives';
import { liveCib } from '../../../pacemaker/cib/live';
import { unquoted } from '../../../programs/cluster/pcs/profile/rewrite';
import { readCommandLine, textOf, type Word } from '../../../shell/bash/command-line';
import type { Outcome } from '../../../shell/tty';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import type { Element } from '../../../world/xml';
import { allSucceed } from '../conditions';
import type { KindId } from './texts';

export interface Finding {
  /** The names that the mistake is about. */
  readonly subjects: readonly string[];
  /** A line to type next on the same machine. */
  readonly fix?: string;
}

type Recogniser = (attempt: Attempt) => Finding | undefined | Promise<Finding | undefined>;

export type Recognisers = { readonly [Id in KindId]?: Recogniser };

const PCS_OPTION = / --(?:(?:group|before|after)[ =]\S+|future|force|disabled|wait(?:=\S+)?)(?= |$)/g;

/** pcs takes its options anywhere, but patterns need its operands in fixed places. */
function withOptionsLast(command: string): string {
  if (!command.startsWith('pcs ')) return command;

  const options = command.match(PCS_OPTION) ?? [];
  return command.replace(PCS_OPTION, '') + options.join('').replace('--group=', '--group ');
}

/** A line that has ended, and the world after it. */
export class Attempt {
  readonly line: string;
  readonly output: string;
  readonly status: number;
  readonly commands: readonly (readonly Word[])[];
  readonly cib: Element | null;

  constructor(
    outcome: Outcome,
    readonly world: World,
    readonly machine: Machine,
  ) {
    this.line = outcome.line;
    this.output = outcome.output;
    this.status = outcome.status;
    this.commands = readCommandLine(outcome.line).commands;
    this.cib = liveCib(machine);
  }

  get primitives(): readonly Primitive[] {
    return this.cib ? primitivesIn(this.cib) : [];
  }

  /** The resources that the line has created or changed. One that is created disabled is still being put together. */
  configured(type: RegExp): Primitive[] {
    return this.line.includes('--disabled') ? [] : this.probed(type);
  }

  /** The resources that the line has created or changed, with disabled ones, which the cluster probes too. */
  probed(type: RegExp): Primitive[] {
    if (this.status !== 0) return [];

    return this.primitives.filter(
      (primitive) =>
        type.test(primitive.type) &&
        this.#local().some((text) => /^pcs resource (?:create|update) (\S+)/.exec(text)?.[1] === primitive.id),
    );
  }

  /** The match in the first command that fits, without quotes or `sudo`. Empty if none does. */
  typed(pattern: RegExp): readonly (string | undefined)[] {
    const text = this.#local().find((each) => pattern.test(each));
    return text?.match(pattern) ?? [];
  }

  ran(pattern: RegExp): boolean {
    return this.typed(pattern).length > 0;
  }

  /** What the pattern's first group captures in the output. */
  printed(pattern: RegExp): string | undefined {
    return pattern.exec(this.output)?.[1];
  }

  /** Tries a command in a fork. */
  succeeds(command: string): Promise<boolean> {
    return allSucceed([{ machine: this.machine.name, command }], this.world);
  }

  /** The finding that replaces each whole name of the line for which `meant` has another. */
  renaming(meant: (name: string) => string | undefined): Finding | undefined {
    const subjects = new Set<string>();
    const fix = this.line.replace(/[\w.-]+/g, (name) => {
      const right = meant(name) ?? name;
      if (right !== name) subjects.add(`${name} → ${right}`);
      return right;
    });
    return subjects.size > 0 ? { subjects: [...subjects], fix } : undefined;
  }

  /** With ssh, this machine's state says nothing about a command. */
  #local(): string[] {
    const texts = this.commands.map((words) => unquoted(textOf(words)).replace(/^sudo /, ''));
    return texts.some((text) => /^ssh(pass)? /.test(text)) ? [] : texts.map(withOptionsLast);
  }
}
