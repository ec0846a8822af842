/** What was given to a virsh command. */
export interface Arguments {
  value(name: string): string | undefined;
  /** Of one that the synopsis requires. */
  get(name: string): string;
  /** The words of the one that may be repeated. */
  readonly rest: readonly string[];
  has(flag: string): boolean;
}

interface Known {
  readonly name: string;
  readonly kind: 'flag' | 'value' | 'repeated';
  readonly required: boolean;
}

/** What a synopsis such as `<domain> [--mode <string>] [--force]` allows. */
export function optionsOf(operands: string): readonly Known[] {
  const parts = operands
    .replace(/[!~]/g, '')
    .matchAll(/\[--([\w-]+)\]|\[--([\w-]+) <\w+>\]|\[\[--([\w-]+)\] <\w+>\]|<([\w-]+)>/g);
  return [...parts].map(([, flag, value, repeated, required]) => ({
    name: flag ?? value ?? repeated ?? required ?? '',
    kind: flag !== undefined ? 'flag' : repeated !== undefined ? 'repeated' : 'value',
    required: required !== undefined,
  }));
}

/** The options that a synopsis marks with `!`: virsh has them, and they are refused here. */
export function refusedIn(operands: string): string[] {
  return operands.match(/(?<=!--)[\w-]+/g) ?? [];
}

/** The options that a synopsis marks with `~`: they are not simulated, and the command warns and goes on. */
export function ignoredIn(operands: string): string[] {
  return operands.match(/(?<=~--)[\w-]+/g) ?? [];
}

/** The commands of a line, each as its words. Quotes and backslashes are read as a shell does; `;` parts commands. */
export function splitLine(line: string): string[][] | { error: string } {
  const commands: string[][] = [[]];
  for (const [token] of line.matchAll(/#.*|[;\n]|(?:'[^']*'|"(?:\\.|[^"\\])*"|\\.|[^\s;'"\\])+|\S/g)) {
    if (/^['"\\]$/.test(token)) return { error: token === '\\' ? 'dangling \\' : `missing ${token}` };
    const word = token.replace(
      /'([^']*)'|"((?:\\.|[^"\\])*)"|\\(.)/g,
      (_, single, double, escaped) => single ?? escaped ?? double.replace(/\\(.)/g, '$1'),
    );
    if (token === ';' || token === '\n') commands.push([]);
    else if (!token.startsWith('#')) commands.at(-1)?.push(word);
  }
  return commands.filter((words) => words.length > 0);
}

/** Reads arguments as virsh does: `--name value`, `--name=value`, flags, and values in the order of the synopsis. */
export function readArguments(
  command: string,
  operands: string,
  words: readonly string[],
): Arguments | { error: string } {
  const known = optionsOf(operands);
  const given = new Map<string, string>();
  const rest: string[] = [];
  let onlyData = false;
  for (let at = 0; at < words.length; at++) {
    const word = words[at] ?? '';
    if (!onlyData && word === '--') onlyData = true;
    else if (!onlyData && /^--[a-z]/.test(word)) {
      const [name = '', attached] = word.slice(2).split(/=(.*)/s);
      const option = known.find((each) => each.name === name);
      if (!option) return { error: `command '${command}' doesn't support option --${name}` };
      if (option.kind === 'value' && given.has(name)) return { error: `option --${name} already seen` };
      if (option.kind === 'flag' && attached !== undefined) return { error: `invalid '=' after option --${name}` };
      const value = option.kind === 'flag' ? '' : (attached ?? words[++at]);
      if (value === undefined) return { error: `expected syntax: --${name} <string>` };
      given.set(name, value);
      if (option.kind === 'repeated') rest.push(value);
    } else {
      // Of all values only --xpath must be named.
      const free = known.find(
        ({ name, kind }) => kind === 'repeated' || (kind === 'value' && name !== 'xpath' && !given.has(name)),
      );
      if (!free) return { error: `unexpected data '${word}'` };
      given.set(free.name, word);
      if (free.kind === 'repeated') rest.push(word);
    }
  }
  const missing = known.filter(({ name, required }) => required && !given.has(name));
  if (missing.length > 0)
    return { error: missing.map(({ name }) => `command '${command}' requires <${name}> option`).join('\nerror: ') };
  return {
    value: (name) => given.get(name),
    get: (name) => given.get(name) ?? '',
    rest,
    has: (flag) => given.has(flag),
  };
}
