/** What HAProxy 2.6 warns of in its file, and starts with all the same. */
import { namesIn } from '../../kernel/support';
import { kindOf, type Line, PROXY, type Section, sectionsOf } from './sections';

/** The side that a keyword needs. An option goes by its own name. */
const OF_FRONTEND = namesIn('bind default_backend use_backend');
const OF_BACKEND = namesIn('balance httpchk default-server cookie retries');

const TIMEOUTS_ADVICE = `   | While not properly invalid, you will certainly encounter various problems
   | with such a configuration. To fix this, please ensure that all following
   | timeouts are set to a non-zero value: 'client', 'connect', 'server'.`;

function lineWarning(path: string, { keyword: kind, words: [name] }: Section, line: Line): string | undefined {
  const { number, keyword, words } = line;
  const [first = '', value = ''] = words;

  const [, surplus] = /^\d+(?:us|ms|[shd]|m(?!s))(.)/.exec(keyword === 'timeout' ? value : '') ?? [];
  if (surplus)
    return `unexpected character '${surplus}' after the timer value '${value}', only (us=microseconds,ms=milliseconds,s=seconds,m=minutes,h=hours,d=days) are supported. This will be reported as an error in next versions.`;
  if (kind !== 'frontend' && kind !== 'backend') return undefined;

  const isFrontend = kind === 'frontend';
  const place = `parsing [${path}:${number}]`;
  const reason = `because ${kind} '${name}' has no ${isFrontend ? 'backend' : 'frontend'} capability`;
  if (keyword === 'timeout' && (isFrontend ? /^(connect|server|queue|check)$/ : /^client$/).test(first))
    return `${place} : 'timeout ${first}' will be ignored ${reason}`;

  const setting = keyword === 'option' ? first : keyword;
  return (isFrontend ? OF_BACKEND : OF_FRONTEND).includes(setting)
    ? `${place} : '${setting}' ignored ${reason}.`
    : undefined;
}

function proxyWarnings({ keyword, words: [name], body }: Section, defaults: readonly Line[]): string[] {
  const has = (wanted: string, first?: string, lines = [...defaults, ...body]) =>
    lines.some((line) => line.keyword === wanted && (first === undefined || line.words[0] === first));
  const subject = `${kindOf(keyword)} '${name}'`;
  const warnings: string[] = [];

  if (keyword !== 'backend' && !has('bind'))
    warnings.push(`${subject} has no 'bind' directive. Please declare it as a backend if this was intended.`);

  const timeouts = [...(keyword === 'backend' ? [] : ['client']), ...(has('server') ? ['connect', 'server'] : [])];
  if (timeouts.some((timeout) => !has('timeout', timeout)))
    warnings.push(`missing timeouts for ${subject}.\n${TIMEOUTS_ADVICE}`);

  const mode = [...defaults, ...body].findLast((line) => line.keyword === 'mode')?.words[0];
  if (mode !== 'http' && has('option', 'forwardfor'))
    warnings.push(`'option forwardfor' ignored for ${subject} as it requires HTTP mode.`);
  return warnings;
}

/** `isParsed`: no line had an error, so HAProxy goes on to look at whole proxies. */
export function configWarnings(path: string, text: string, isParsed: boolean): string[] {
  const sections = sectionsOf(text.split('\n'));
  const ofLines = sections.flatMap((section) => section.body.flatMap((line) => lineWarning(path, section, line) ?? []));
  if (!isParsed) return ofLines;

  const ofProxies = sections.flatMap((section, at) => {
    const defaults = sections.slice(0, at).findLast(({ keyword }) => keyword === 'defaults');
    return PROXY.test(section.keyword) ? proxyWarnings(section, defaults?.body ?? []) : [];
  });
  return [...ofLines, ...ofProxies];
}
