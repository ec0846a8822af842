import { DEFAULT_PATH, findAllInPath, findExecutable } from '../../lookup';
import { quoteSingle } from '../quote';
import type { Shell } from '../shell';
import { functionText } from './attributes';

export const KEYWORDS = new Set([
  'if',
  'then',
  'else',
  'elif',
  'fi',
  'case',
  'esac',
  'for',
  'select',
  'while',
  'until',
  'do',
  'done',
  'in',
  'function',
  'time',
  '{',
  '}',
  '!',
  '[[',
  ']]',
  'coproc',
]);

interface Meaning {
  readonly kind: 'alias' | 'keyword' | 'function' | 'builtin' | 'file';
  readonly path: string;
}

function meanings(shell: Shell, name: string, all: boolean): Meaning[] {
  const found: Meaning[] = [];
  const add = (kind: Meaning['kind'], path = '') => found.push({ kind, path });
  if (shell.aliases.has(name) && shell.shopts.has('expand_aliases')) add('alias');
  if (KEYWORDS.has(name)) add('keyword');
  if (shell.functions.has(name)) add('function');
  if (Object.hasOwn(shell.interpreter.builtins, name) && !shell.disabledBuiltins.has(name)) add('builtin');
  if (found.length === 0 || all) for (const path of filesOf(shell, name)) add('file', path);
  return all ? found : found.slice(0, 1);
}

export function filesOf(shell: Shell, name: string): string[] {
  const { machine, cwd, credentials } = shell.process;
  const context = { path: shell.vars.get('PATH') ?? DEFAULT_PATH, cwd, as: credentials };
  if (!name.includes('/')) return findAllInPath(machine, name, context);
  const found = findExecutable(machine, name, context);
  return found.kind === 'program' || found.kind === 'script' ? [name] : [];
}

/** `command -v`, `command -V`, `type`. */
export async function describeNames(
  shell: Shell,
  names: readonly string[],
  style: 'short' | 'long' | 'type' | 'path',
  builtin: string,
  all = false,
): Promise<number> {
  let missing = 0;
  for (const name of names) {
    const found = meanings(shell, name, all);
    if (found.length === 0) {
      missing++;
      if (style === 'long') await shell.error(`${builtin}: ${name}: not found`);
    }
    for (const meaning of found) await shell.print(describeOne(shell, name, meaning, style, all));
  }
  // `command` is content with one, `type` wants all.
  return (builtin === 'command' ? missing < names.length : missing === 0) ? 0 : 1;
}

function describeOne(
  shell: Shell,
  name: string,
  meaning: Meaning,
  style: 'short' | 'long' | 'type' | 'path',
  all: boolean,
): string {
  if (style === 'type') return `${meaning.kind}\n`;
  if (style === 'path') return meaning.kind === 'file' ? `${meaning.path}\n` : '';
  const alias = shell.aliases.get(name) ?? '';
  if (style === 'short') {
    if (meaning.kind === 'alias') return `alias ${name}=${quoteSingle(alias)}\n`;
    return meaning.kind === 'file' ? `${meaning.path}\n` : `${name}\n`;
  }
  switch (meaning.kind) {
    case 'alias':
      return `${name} is aliased to \`${alias}'\n`;
    case 'keyword':
      return `${name} is a shell keyword\n`;
    case 'function':
      return `${name} is a function\n${functionText(shell, name)}`;
    case 'builtin':
      return `${name} is a shell builtin\n`;
    default:
      return shell.hashed.has(name) && !name.includes('/') && !all
        ? `${name} is hashed (${meaning.path})\n`
        : `${name} is ${meaning.path}\n`;
  }
}
