import { namesIn } from '../../../kernel/support';
import { readFileIfThere } from '../../../machine/files';
import { globFiles } from '../../../shell/fnmatch';
import type { Machine } from '../../../world/machine';
import realKeywords from './directives.probed.json' with { type: 'json' };

export const SERVER_CONFIG = '/etc/ssh/sshd_config';

/** Enterprise Linux's sshd has these too. */
const OF_RED_HAT = 'gssapienablek5users kerberosuniqueccache kerberosusekuserok rsaminsize x11maxdisplays';

const KEYWORDS = new Set(namesIn(`${realKeywords} ${OF_RED_HAT}`));

function valueProblem(name: string, value: string): string | undefined {
  if (name === 'port' && !/^[1-9]\d*$/.test(value)) return 'Badly formatted port number.';
  const choices =
    name === 'permitrootlogin' ? /^(yes|no|(prohibit|without)-password|forced-commands-only)$/i : /^(yes|no)$/i;
  const isChoice = /authentication$|^(permitrootlogin|strictmodes|usedns|usepam)$/.test(name);
  return isChoice && !choices.test(value) ? `unsupported option "${value}".` : undefined;
}

/** The values as a running sshd's unit keeps them. */
export const storedSettings = (values: ReadonlyMap<string, readonly string[]>): Record<string, string> =>
  Object.fromEntries([...values].map(([name, list]) => [name, list.join('\n')]));

/**
 * Reads sshd_config with the files that it includes. Returns the values of each keyword outside `Match` blocks, in
 * order, and the errors for which sshd refuses to start.
 */
export function readServerConfig(machine: Machine, file = SERVER_CONFIG) {
  const values = new Map<string, string[]>();
  const errors: string[] = [];
  const read = (path: string, depth: number) => {
    let unknown = 0;
    let isConditional = false;
    for (const [at, line] of (readFileIfThere(machine, path) ?? '').split('\n').entries()) {
      const [, word, , value = ''] = /^\s*([^\s#=]+)[\s=]*("?)(.*?)\2(\s+#.*|\s*)$/.exec(line) ?? [];
      if (word === undefined) continue;
      const name = word.toLowerCase();
      const problem = valueProblem(name, value);
      isConditional ||= name === 'match';
      if (!KEYWORDS.has(name)) {
        errors.push(`${path}: line ${at + 1}: Bad configuration option: ${word}`);
        unknown++;
      } else if (problem) errors.push(`${path} line ${at + 1}: ${problem}`);
      else if (name === 'include' && depth < 8) for (const other of globFiles(machine, value)) read(other, depth + 1);
      else if (!isConditional) values.set(name, [...(values.get(name) ?? []), value]);
    }
    if (unknown > 0) errors.push(`${path}: terminating, ${unknown} bad configuration options`);
  };
  read(file, 0);
  return { values, errors };
}
