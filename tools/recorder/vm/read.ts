// The language of scenarios for one virtual machine. README.md describes it.
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const PATTERNS = {
  output: /^> (\w[\w-]*)$/,
  note: /^#(?: |$)(.*)/,
  timeout: /^!timeout (\d+)$/,
  quiet: /^!quiet (.+)/,
  state: /^!state(-ok)?(?: (.+))?$/,
  ocf: /^!ocf (\S+)((?: +[\w-]+=\S*)*) +: (.+)/,
  poll: /^!poll (.+) ~ (.+) ~ (\d+)$/,
  off: /^!off (.+)/,
  push: /^!push$/,
  put: /^!put (\S+) (\S+)$/,
  step: /^([^!>].*)/,
};

export interface GuestInstruction {
  readonly kind: keyof typeof PATTERNS;
  readonly args: readonly string[];
}

export function readGuestScenario(path: string, text: string): GuestInstruction[] {
  const lines = text.replace(/\\\r?\n/g, '').match(/\S.*/g) ?? [];
  return lines.map((line) => {
    try {
      return readLine(line.trimEnd(), dirname(path));
    } catch (error) {
      throw new Error(`${path}: ${line}: ${(error as Error).message}`);
    }
  });
}

function readLine(line: string, folder: string): GuestInstruction {
  for (const kind of Object.keys(PATTERNS) as GuestInstruction['kind'][]) {
    const match = PATTERNS[kind].exec(line);
    if (!match) continue;

    const args = match.slice(1).map((group) => group ?? '');
    const [first = '', second = ''] = args;
    // A missing file or a bad expression is found here, before the guest boots.
    if (kind === 'put') args[0] = readFileSync(join(folder, first), 'base64');
    if (kind === 'poll') args[1] = new RegExp(second).source;
    return { kind, args };
  }
  throw new Error('unknown directive, or wrong arguments');
}
