import { namesIn } from '../../kernel/support';
import realNames from './directives.probed.json' with { type: 'json' };

/** HAProxy 2.4 has these too. */
const OF_VERSION_2_4: Partial<typeof realNames> = {
  global: 'master-worker nbproc tune.chksize',
  option: 'http-use-htx http_proxy',
};

export function isKeyword(kind: keyof typeof realNames, word: string): boolean {
  return namesIn(`${realNames[kind]} ${OF_VERSION_2_4[kind] ?? ''}`).includes(word);
}

/** Why HAProxy refuses a line of `global`. */
export function globalProblem(keyword: string, [first = '']: readonly string[]): string | undefined {
  if (!isKeyword('global', keyword)) return `unknown keyword '${keyword}' in 'global' section`;
  if (keyword === 'stats' && !['socket', 'maxconn', 'bind-process', 'timeout'].includes(first))
    return `'stats' only supports 'socket', 'maxconn', 'bind-process' and 'timeout' (got '${first}')`;
  return undefined;
}

/** Why HAProxy refuses the words after a proxy's keyword. */
export function proxyProblem(keyword: string, [first = '', second]: readonly string[]): string | undefined {
  if (keyword === 'timeout') return timeoutProblem(first, second);
  if (keyword === 'option' && !isKeyword('option', first)) return `unknown option '${first}'.`;
  if (keyword === 'stats' && !isKeyword('stats', first))
    return `unknown stats parameter '${first}', expects 'admin', 'uri', 'realm', 'auth', 'scope', 'enable', 'hide-version', 'show-node', 'show-desc' or 'show-legends'.`;
  if (keyword === 'compression' && !['algo', 'type', 'offload'].includes(first))
    return "'compression' expects 'algo', 'type' or 'offload'";
  if (keyword === 'maxconn' && first === '') return "'maxconn' expects an integer argument.";
  return undefined;
}

function timeoutProblem(name: string, value: string | undefined): string | undefined {
  if (!isKeyword('timeout', name))
    return `'timeout' supports 'client', 'server', 'connect', 'check', 'queue', 'http-keep-alive', 'http-request', 'tunnel', 'tarpit', 'client-fin' and 'server-fin' (got '${name}')`;
  if (value === undefined) return `'timeout ${name}' expects an integer value (in milliseconds)`;

  const [unexpected] = value.replace(/^\d+(us|ms|[smhd])?/, '');
  return unexpected && `unexpected character '${unexpected}' in 'timeout ${name}'`;
}
