import { LibvirtError } from '../hypervisor/libvirt/errors';

/** A parameter's name with its dash, or values that commas join. */
type Token = string | string[];

export interface Invocation {
  readonly name: string;
  readonly tokens: readonly Token[];
}

/** What was given, by the parameters' own names. A switch has `$true` unless `-Name:$false` was written. */
export type Bound = ReadonlyMap<string, readonly string[]>;

/** The statements of a line, each a pipeline. PowerShell takes a word processor's dashes and quotes as its own. Throws LibvirtError. */
export function parseLine(line: string): Invocation[][] {
  const plain = line
    .replace(/(?<=^|\s)[–—―]/g, '-')
    .replace(/[‘’]/g, "'")
    .replace(/[“”]/g, '"');
  const statements: { name: string; tokens: Token[] }[][] = [[]];
  let previous = ';';
  for (const [word] of plain.matchAll(/#.*|'(?:[^']|'')*'|"[^"]*"|-\w+:|[^\s;|,'"]+|\S|\n/g)) {
    if (word.startsWith('#')) continue;
    if (word === "'" || word === '"') throw new LibvirtError(`The string is missing the terminator: ${word}.`);
    if (/^[$({]/.test(word) && !/^\$(true|false)$/i.test(word))
      throw new LibvirtError('Variables, expressions and script blocks are not simulated.');
    const text = /^['"]/.test(word) ? word.slice(1, -1).replaceAll("''", "'") : word;
    const tokens = statements.at(-1)?.at(-1)?.tokens ?? [];
    const last = tokens.at(-1);
    if (word === ';' || word === '\n') statements.push([]);
    else if (/^[;|\n]$/.test(previous)) statements.at(-1)?.push({ name: text, tokens: [] });
    else if (previous === ',' && Array.isArray(last)) last.push(text);
    else if (word !== ',' && word !== '|') tokens.push(/^-[a-z]/i.test(word) ? word : [text]);
    previous = word;
  }
  if (previous === '|') throw new LibvirtError('An empty pipe element is not allowed.');
  return statements.filter((pipeline) => pipeline.length > 0);
}

/** The parameters of a syntax such as `[-Name] <string> -VMName <string> [-Force]`. A name in brackets of its own may be left out. */
export function parametersOf(syntax: string) {
  return [...syntax.matchAll(/-(\w+)(\])?( <)?/g)].map(([, name = '', bracket, value]) => ({
    name,
    isSwitch: !value,
    isPositional: Boolean(bracket && value),
  }));
}

/** Names are taken in any case, and by any beginning that only one has. Throws LibvirtError. */
export function bind(syntax: string, given: readonly Token[]): Bound {
  const parameters = parametersOf(syntax);
  const [bound, loose, tokens] = [new Map<string, string[]>(), [] as string[][], [...given]];
  for (let token = tokens.shift(); token; token = tokens.shift()) {
    if (Array.isArray(token)) {
      loose.push(token);
      continue;
    }
    const typed = token.replace(/^-|:$/g, '');
    const starting = (text: string) =>
      parameters.filter(({ name }) => name.toLowerCase().startsWith(text.toLowerCase()));
    // Where a machine's name is -Name, -VMName means the same.
    const [found, other] = starting(typed).length > 0 ? starting(typed) : starting(typed.replace(/^vm(?=n)/i, ''));
    if (!found) throw new LibvirtError(`A parameter cannot be found that matches parameter name '${typed}'.`);
    if (other)
      throw new LibvirtError(`Parameter cannot be processed because the parameter name '${typed}' is ambiguous.`);
    const value = found.isSwitch && !token.endsWith(':') ? ['$true'] : tokens.shift();
    if (!Array.isArray(value)) throw new LibvirtError(`Missing an argument for parameter '${found.name}'.`);
    bound.set(found.name, value);
  }
  for (const values of loose) {
    const free = parameters.find(({ name, isPositional }) => isPositional && !bound.has(name));
    if (!free)
      throw new LibvirtError(`A positional parameter cannot be found that accepts argument '${values.join(',')}'.`);
    bound.set(free.name, values);
  }
  return bound;
}
