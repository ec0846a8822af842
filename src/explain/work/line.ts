import type { Command } from '../../analysis/diagnosis/cause';
import { isDirective } from '../../simulation/scripts/script';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';

/** One use of a command, which may have been typed several times. */
export interface TypedCommand extends Command {
  /** Its entry in the world's history. Only what was typed at a session's shell prompt has one. */
  readonly entryId?: number;
}

/** What the student entered at one prompt. */
export interface Source extends TypedCommand {
  /** The line of a script, or the position among the entries of a session. From 1. */
  readonly number: number;
}

export const typedAt = ({ machine, text, entryId }: Source): TypedCommand => ({
  machine,
  text,
  ...(entryId !== undefined && { entryId }),
});

/**
 * One step of the student's work, which runs in a shell of its own: a command on one machine, an editor's save, a line
 * of targetcli's shell, a fault or a wait. As in a script, the last two have `fault` or `wait` as their machine.
 */
export interface Line {
  readonly machine: string;
  readonly user: string;
  readonly command: string;
  /** What was typed for a command whose paths have been made absolute. */
  readonly spelling?: { readonly typed: string; readonly of: string };
  /** Shared by the commands that were entered together. */
  readonly source: Source;
  /** The time that passed before it. */
  readonly pause?: Millis;
  /** Commands that give a new shell the directory and variables of the student's. */
  readonly setup?: readonly string[];
  /** It reached its machine through this ssh command. */
  readonly via?: { readonly machine: string; readonly command: string };
  /** What was typed while it ran, such as a password. */
  readonly keys?: readonly string[];
  /** It followed `&&`. */
  readonly needsPrevious?: true;
}

/** Everything that a student did in a lab. */
export interface Work {
  readonly start: World;
  readonly lines: readonly Line[];
  /** The time that passed after the last line. */
  readonly pause?: Millis;
}

export const isCommand = (line: Line): boolean => !isDirective(line);

export const isAnswer = ({ command }: Pick<Line, 'command'>): boolean => command.startsWith('lab answer ');

export const isWait = ({ machine, command }: Line): boolean =>
  machine === 'wait' || /^(sleep [\d.]+[sm]?|crm_resource --wait|drbdadm wait-sync \S+)$/.test(command);

/** A command that has been changed since has no other spelling. */
export const asTyped = ({ command, spelling }: Line): string => (spelling?.of === command ? spelling.typed : command);

export const promptOf = ({ machine, user }: Pick<Line, 'machine' | 'user'>): string =>
  user === 'root' ? `${machine}#` : `${user}@${machine}$`;

/** The command for a new shell in the home directory. */
export const withSetup = (line: Line): string => [...(line.setup ?? []), asTyped(line)].join('; ');
