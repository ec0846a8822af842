import { namesIn } from '../../kernel/support';
import { nearest } from '../../text/nearest';
import realNames from './directives.probed.json' with { type: 'json' };
import { oddInTime } from './values';

/** HAProxy 2.4 has these too. */
const OF_VERSION_2_4: Partial<typeof realNames> = {
  global: 'master-worker nbproc tune.chksize',
  option: 'http-use-htx http_proxy',
};

export function isKeyword(kind: keyof typeof realNames, word: string): boolean {
  return namesIn(`${realNames[kind]} ${OF_VERSION_2_4[kind] ?? ''}`).includes(word);
}

const SECTIONS = namesIn('global defaults frontend backend listen');

/** The end of a complaint about an unknown word. */
export function suggestion(kind: keyof typeof realNames, word: string, otherwise = ''): string {
  const meant = nearest(word, [
    ...namesIn(realNames[kind]),
    ...(kind === 'proxy' || kind === 'global' ? SECTIONS : []),
  ]);
  return meant ? `; did you mean '${meant}' maybe ?` : otherwise;
}

/** Why HAProxy refuses a line of `global`. */
export function globalProblem(keyword: string, [first = '']: readonly string[]): string | undefined {
  if (!isKeyword('global', keyword))
    return `unknown keyword '${keyword}' in 'global' section${suggestion('global', keyword)}`;
  if (keyword === 'stats' && !['socket', 'maxconn', 'bind-process', 'timeout'].includes(first))
    return `'stats' only supports 'socket', 'maxconn', 'bind-process' and 'timeout' (got '${first}')`;
  return undefined;
}

/** Why HAProxy refuses the words after a proxy's keyword. */
export function proxyProblem(keyword: string, [first = '', second, third]: readonly string[]): string | undefined {
  if (keyword === 'timeout') return timeoutProblem(first, second, third);
  if (keyword === 'option' && !isKeyword('option', first))
    return `unknown option '${first}'${suggestion('option', first, '.')}`;
  if (keyword === 'stats' && !isKeyword('stats', first))
    return `unknown stats parameter '${first}', expects 'admin', 'uri', 'realm', 'auth', 'scope', 'enable', 'hide-version', 'show-node', 'show-desc' or 'show-legends'.`;
  if (keyword === 'compression' && !['algo', 'type', 'offload'].includes(first))
    return "'compression' expects 'algo', 'type' or 'offload'";
  if (keyword === 'maxconn' && first === '') return "'maxconn' expects an integer argument.";
  return undefined;
}

function timeoutProblem(name: string, value?: string, extra?: string): string | undefined {
  if (!isKeyword('timeout', name))
    return `'timeout' supports 'client', 'server', 'connect', 'check', 'queue', 'http-keep-alive', 'http-request', 'tunnel', 'tarpit', 'client-fin' and 'server-fin' (got '${name}')`;
  if (value === undefined) return `'timeout ${name}' expects an integer value (in milliseconds)`;

  if (extra !== undefined) return `'timeout ${name}' : unexpected extra argument '${extra}' after value '${value}'.`;

  const unexpected = oddInTime(value);
  return unexpected && `unexpected character '${unexpected}' in 'timeout ${name}'`;
}
