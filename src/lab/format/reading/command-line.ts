import { expandRanges } from '../../../simulation/scripts/script';
import type { ProbeFile } from '../schema';

const PROMPT = /^(?:([\w.-]+)@)?([a-z][a-z0-9-]*|(?:runs|spare)\(.+?\))[#$] +(\S.*)$/s;

/** The probes that a line such as `node1-3# systemctl is-active kdump` stands for. Null if it has no prompt. */
export function probesOfLine(line: string, machines: ReadonlySet<string>): ProbeFile[] | null {
  const [, user = 'root', machine, command] = PROMPT.exec(line.trim()) ?? [];
  if (machine === undefined || command === undefined) return null;
  const steps = expandRanges([{ machine, user, command, line: 1 }], machines);
  return steps.map((step) => ({ machine: step.machine, user, run: command }));
}
