import { entryOf, setEntry } from '../../../kernel/records';
import { notSimulated } from '../../../kernel/support';
import { LioError } from '../../../servers/lio/state';
import { commandsAt, goTo } from './commands';
import { sortedChildren } from './listing';
import { type Arguments, type Command, type Context, endOf, pathOf, type Trail, walk } from './node';
import { prefers } from './preferences';
import { FALLBACK_COMMANDS } from './unsimulated';

/** `[PATH] COMMAND [PARAMETER…]`. */
export interface Line {
  readonly path?: string;
  readonly name?: string;
  readonly words: readonly string[];
}

export const isKeyword = (word: string): boolean => /^[\w-]+=/.test(word);

/** A first word is a path only if it looks like one: `iscsi create` is a command that doesn't exist. */
export function parseLine(text: string): Line {
  const words = text.trimStart().startsWith('#') ? [] : [...(text.match(/\S+/g) ?? [])];
  const path = /\/|^(\.\.?|\*|@.*)$/.test(words[0] ?? '') ? words.shift() : undefined;
  const name = words.shift();
  return { ...(path && { path }), ...(name && { name }), words };
}

/** A command's parameters by their names, and which further words it takes. */
export function signature({ parameters = '' }: Command) {
  const fixed = parameters.split(' ').filter((word) => word !== '' && !word.includes('...'));
  return {
    names: fixed.map((word) => word.replace(/[[\]]/g, '')),
    required: fixed.filter((word) => !word.startsWith('[')),
    further: parameters.includes('=value...') ? 'keywords' : parameters.includes('...') ? 'words' : 'none',
  };
}

function bind(command: Command, words: readonly string[]): [Arguments, string[]] {
  const { names, required, further } = signature(command);
  const positional = words.filter((word) => !isKeyword(word));
  const given: Record<string, string> = Object.fromEntries(
    positional.slice(0, names.length).map((word, at) => [names[at], word]),
  );
  const unexpected: string[] = [];
  const nameOf = (word: string) => word.slice(0, word.indexOf('='));
  for (const word of words.filter(isKeyword)) {
    const name = nameOf(word);
    if (!names.includes(name)) unexpected.push(word);
    else if (Object.hasOwn(given, name)) throw new LioError(`Duplicate parameter ${name}.`);
    else setEntry(given, name, word.slice(name.length + 1));
  }
  const quoted = (list: string[]) =>
    list
      .sort()
      .map((name) => `'${name}'`)
      .join(', ');
  const missing = required.filter((name) => !Object.hasOwn(given, name));
  if (missing.length > 0)
    throw new LioError(`Missing required parameter${missing.length > 1 ? `s ${quoted(missing)}` : ` ${missing[0]}`}`);
  if (unexpected.length > 0 && further !== 'keywords')
    throw new LioError(
      `Unexpected keyword parameter${unexpected.length > 1 ? 's' : ''} ${quoted(unexpected.map(nameOf))}.`,
    );
  if (positional.length > names.length && further !== 'words')
    throw new LioError(
      `Got ${positional.length} positionnal parameters, expected ${required.length === names.length ? 'exactly' : 'at most'} ${names.length}.`,
    );
  return [given, [...positional.slice(names.length), ...unexpected]];
}

function findCommand(context: Context, trail: Trail, name: string): Command {
  const command = entryOf(commandsAt(context, trail), name);
  if (command) return command;
  const path = pathOf(trail);
  const isReal = FALLBACK_COMMANDS.get(name)?.test(path);
  throw new LioError(isReal ? notSimulated(`${name} in ${path}`) : `Command not found ${name}`);
}

/** `PATH/* COMMAND` stands for the same line with each child's path. Without a command, it lists them. */
function runAtChildren(context: Context, parent: Trail, line: Line): void {
  for (const child of sortedChildren(endOf(parent))) {
    const trail = [...parent, child];
    context.out.display(`[${pathOf(trail)}]`);
    runLine(context, trail, { name: 'ls', ...line, path: '.' });
  }
}

/** Runs a line at the current object. A path alone becomes the current one. Throws LioError. */
export function runLine(context: Context, here: Trail, line: Line): void {
  const { path = '', name, words } = line;
  const trail = walk(context, here, path.replace(/\*$/, ''));
  if (path.endsWith('*')) runAtChildren(context, trail, line);
  else if (name !== undefined) {
    const command = findCommand(context, trail, name);
    const made = command.run(...bind(command, words));
    if (made && prefers(context.preferences, 'auto_cd_after_create'))
      enter(context, pathOf([...trail, { name: made }]));
  } else if (path) goTo(context, pathOf(trail));
}

function enter(context: Context, path: string): void {
  context.out.info(`Entering new node ${path}`);
  goTo(context, path);
}
