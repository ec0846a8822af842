/** Names in nginx.conf that must exist elsewhere: accounts, log formats, the logs' folders, and variables. */
import { namesIn } from '../../kernel/support';
import { findGroup, findUser } from '../../machine/accounts';
import { exists, parentPath } from '../../machine/files';
import type { Machine } from '../../world/machine';
import { DIRECTIVES } from './directives';
import { type Directive, emergency } from './syntax';
import realVariables from './variables.probed.json' with { type: 'json' };

export const SIMULATED_VARIABLES = [
  'uri',
  'request_uri',
  'host',
  'http_host',
  'hostname',
  'scheme',
  'remote_addr',
  'server_addr',
  'server_port',
  'proxy_add_x_forwarded_for',
] as const;

/** A header, a cookie, an argument of the request, or a group of a regular expression. */
const OPEN_ENDED = /^(\d|(arg|cookie|http|(sent|upstream)_(http|trailer)|upstream_cookie)_)/;
/** The directives whose values shape an answer. */
const ANSWERING = namesIn('return add_header proxy_set_header try_files');

const flattened = (directives: readonly Directive[]): Directive[] =>
  directives.flatMap((each) => [each, ...(each.name === 'types' ? [] : flattened(each.block ?? []))]);

const variablesIn = ({ values }: Directive): string[] =>
  [...values.join(' ').matchAll(/\$\{?(\w+)/g)].map(([, name = '']) => name.toLowerCase());

/** Returns what is real, but not simulated. */
export function checkReferences(machine: Machine, top: readonly Directive[]): string[] {
  const all = flattened(top);
  const formats = ['combined', ...all.flatMap(({ name, values }) => (name === 'log_format' ? values.slice(0, 1) : []))];

  for (const { name, values, place } of all) {
    const [first = '', second] = values;
    if (name === 'user' && top.some((each) => each.place === place)) {
      if (!findUser(machine, first)) emergency(`getpwnam("${first}") failed`, place);
      if (!findGroup(machine, second ?? first)) emergency(`getgrnam("${second ?? first}") failed`, place);
    }
    if (name === 'access_log' && first !== 'off' && second !== undefined && !formats.includes(second))
      emergency(`unknown log format "${second}"`, place);
  }

  const unsimulated = checkVariables(all);

  for (const {
    name,
    values: [path = ''],
  } of all)
    if (/^(access|error)_log$/.test(name) && /^\/[^$]*$/.test(path) && !exists(machine, parentPath(path)))
      emergency(`open() "${path}" failed (2: No such file or directory)`);

  return unsimulated;
}

function checkVariables(all: readonly Directive[]): string[] {
  // What is not simulated, such as `map` and `set`, may define any variable that it names.
  const known = new Set([
    ...namesIn(realVariables),
    ...all.filter(({ name }) => !DIRECTIVES.has(name)).flatMap(variablesIn),
    ...all.flatMap(({ values }) =>
      [...values.join().matchAll(/\(\?P?<(\w+)>/g)].map(([, name = '']) => name.toLowerCase()),
    ),
  ]);

  const users = all.filter(({ name }) => [...ANSWERING, 'log_format', 'root', 'alias'].includes(name));
  const unknown = users.flatMap(variablesIn).find((name) => !known.has(name) && !OPEN_ENDED.test(name));
  if (unknown !== undefined) emergency(`unknown "${unknown}" variable`);

  return users
    .filter(({ name }) => name !== 'log_format')
    .flatMap((directive) =>
      variablesIn(directive)
        .filter((name) => !SIMULATED_VARIABLES.some((each) => each === name))
        .map((name) => `the variable $${name} in ${directive.place}`),
    );
}
