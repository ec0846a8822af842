import { peekInode } from '../../machine/files';
import { type AgentCall, type AgentResult, OCF } from '../../pacemaker/executor/agent';
import type { Machine } from '../../world/machine';

/** Whether an agent finds a command, given by its name or its path. */
export function hasCommand(machine: Machine, name: string): boolean {
  const paths = name.startsWith('/') ? [name] : [`/usr/bin/${name}`, `/usr/sbin/${name}`];
  return paths.some((path) => peekInode(machine, path)?.kind === 'file');
}

export const setupProblem = (name: string): string => `Setup problem: couldn't find command: ${name}`;

/** The first of these commands that can't be found, as a result. */
export function missingCommand({ machine }: AgentCall, ...commands: string[]): AgentResult | undefined {
  const name = commands.find((each) => !hasCommand(machine, each));
  return name === undefined ? undefined : { rc: OCF.notInstalled, reason: setupProblem(name) };
}
