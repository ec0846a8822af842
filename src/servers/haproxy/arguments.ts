/** What `haproxy -c` of 2.6 refuses among the words after a keyword. */
import { namesIn } from '../../kernel/support';
import { findGroup, findUser } from '../../machine/accounts';
import type { Machine } from '../../world/machine';
import { bindProblem } from './bind-options';
import { isKeyword } from './keywords';
import ruleWords from './rules.probed.json' with { type: 'json' };
import { oddInTime } from './values';

type Problem = string | false | undefined;
type Check = (words: readonly string[], keyword: string) => Problem;

const isAmong = (names: string, word = '') => namesIn(names).includes(word);

const needs =
  (what: string): Check =>
  ([first], keyword) =>
    first === undefined && `'${keyword}' expects ${what}.`;

const needsInteger = needs('an integer argument');

const FACILITY = /^(kern|user|mail|daemon|auth2?|syslog|lpr|news|uucp|cron2?|ftp|ntp|audit|alert|local[0-7])$/;
const LEVELS = 'emerg alert crit err warning notice info debug';

function logProblem([target, ...rest]: readonly string[], isGlobal: boolean): Problem {
  if (target === 'global' && rest.length === 0 && !isGlobal) return false;
  if (rest.length === 0) return `log : expects <address> and <facility> ${isGlobal ? '' : 'or global'} as arguments`;

  const at = rest.findIndex((word, place) => place % 2 === 0 && !isAmong('len format sample', word));
  const [facility = '', level, least] = at < 0 ? [] : rest.slice(at);
  if (!FACILITY.test(facility)) return `log : unknown log facility '${facility}'`;
  if (level !== undefined && !isAmong(LEVELS, level)) return `log : unknown optional log level '${level}'`;

  return least !== undefined && !isAmong(LEVELS, least) && `log : unknown optional minimum log level '${least}'`;
}

const WITHOUT_ARGUMENT = `tcplog dontlognull http-server-close httpclose http-keep-alive tcpka clitcpka srvtcpka abortonclose
  log-health-checks logasap contstats dontlog-normal log-separate-errors`;

function optionProblem([name = '', ...rest]: readonly string[]): Problem {
  const [first] = rest;
  if (first === undefined) return false;
  if (name === 'httplog') return first !== 'clf' && "keyword 'httplog' only supports option 'clf'.";
  if (name === 'forwardfor')
    return (
      !/^((except|header) \S+ |if-none )*$/.test(`${rest.join(' ')} `) &&
      "'option forwardfor' only supports optional values: 'except', 'header' and 'if-none'."
    );

  return isAmong(WITHOUT_ARGUMENT, name) && `'option ${name}' cannot handle unexpected argument '${first}'.`;
}

function statsProblem([name, value]: readonly string[]): Problem {
  if (name === 'admin')
    return !isAmong('if unless', value) && "'stats admin' requires either 'if' or 'unless' followed by a condition.";
  if (name === 'refresh') {
    const odd = oddInTime(value ?? ' ');
    return odd && `unexpected character '${odd}' in argument to stats refresh interval.`;
  }
  if (value !== undefined) return false;

  if (name === 'uri') return "'uri' needs an URI prefix.";
  if (name === 'auth') return "'auth' needs a user:password account.";
  return name === 'realm' && "'realm' needs an realm name.";
}

function compressionProblem([name, ...values]: readonly string[]): Problem {
  if (name === 'type') return values.length === 0 && "'compression' expects <type>.";
  if (name !== 'algo') return false;
  if (values.length === 0) return "'compression' expects <algorithm>.";

  const odd = values.find((value) => !isAmong('identity gzip deflate raw-deflate', value));
  return odd && `'compression' : '${odd}' is not a supported algorithm.`;
}

function aclProblem([name, test = '', ...patterns]: readonly string[]): Problem {
  const [fetch = ''] = test.split(/[(,]/);
  const start = `error detected while parsing ACL '${name ?? ''}' :`;
  if (test === '') return `${start} missing fetch method in ACL expression ''.`;
  if (!isAmong(ruleWords.fetch, fetch)) return `${start} unknown fetch method '${fetch}' in ACL expression '${test}'.`;

  const [flag = ''] = patterns;
  return (
    /^-(?![fimMnu-]$)/.test(flag) &&
    `${start} '${flag}' is not a valid ACL option. Please use '--' before any pattern beginning with a '-'.`
  );
}

const actionsOf =
  (side: 'http-request' | 'http-response'): Check =>
  ([action = '']) => {
    const names = namesIn(ruleWords[side]);
    const fits = (name: string) => (name.endsWith('(*)') ? action.startsWith(name.slice(0, -3)) : action === name);

    return (
      !names.some(fits) &&
      `'${side}' expects '${names.join("', '")}', but got '${action}'${action ? '' : ' (missing argument)'}.`
    );
  };

function httpCheckProblem([name = '', ...rest]: readonly string[]): Problem {
  if (!/^(disable-on-404|send-state|comment|connect|send|expect|(un)?set-var.*)$/.test(name))
    return `'http-check' only supports 'disable-on-404', 'send-state', 'comment', 'connect', 'send', 'expect', 'set-var-fmt(*)', 'set-var(*)', 'unset-var(*)'. but got '${name}'`;

  const [match = ''] = rest;
  return (
    name === 'expect' &&
    !/^(!|min-recv|comment|(ok|error|tout)-status|on-(success|error)|status-code|r?string(-lf)?|r?status|f?hdr)$/.test(
      match,
    ) &&
    `'http-check expect' : 'only supports min-recv, [!]string', '[!]rstring', '[!]string-lf', '[!]status', '[!]rstatus', [!]hdr, [!]fhdr or comment but got '${match}' as argument..`
  );
}

const OF_PROXY = new Map<string, Check>([
  ['log', (words) => logProblem(words, false)],
  ['log-tag', needs('a tag for use in syslog')],
  ['log-format', ([format]) => format === undefined && 'log-format expects an argument.'],
  ['retries', needs('an integer argument (dispatch counts for one)')],
  ['fullconn', needsInteger],
  ['backlog', needsInteger],
  ['description', needs('a string argument')],
  ['cookie', needs('<cookie_name> as argument')],
  ['default_backend', needs('a backend name')],
  [
    'use_backend',
    (words, keyword) =>
      needs('a backend name')(words, keyword) ||
      (!isAmong('if unless', words[1] ?? 'if') &&
        `unexpected keyword '${words[1]}' after switching rule, only 'if' and 'unless' are allowed.`),
  ],
  ['id', ([id = '']) => !(Number.parseInt(id, 10) > 0) && 'custom id has to be > 0.'],
  [
    'hash-type',
    ([method, hash = 'sdbm']) =>
      isAmong('consistent map-based', method)
        ? !isAmong('sdbm djb2 crc32 wt6', hash) &&
          "'hash-type' only supports 'sdbm', 'djb2', 'crc32', or 'wt6' hash functions."
        : "'hash-type' only supports 'consistent' and 'map-based'.",
  ],
  [
    'no',
    ([what, name = '']) =>
      what === 'option' && !isKeyword('option', name) && `negation/default is not supported for option '${name}'.`,
  ],
  ['compression', compressionProblem],
  ['option', optionProblem],
  ['stats', statsProblem],
  ['acl', aclProblem],
  ['http-request', actionsOf('http-request')],
  ['http-response', actionsOf('http-response')],
  ['http-check', httpCheckProblem],
]);

function adminProblem([name, value, ...options]: readonly string[]): Problem {
  if (name === 'timeout') {
    const odd = oddInTime(value ?? ' ');
    return odd && `'stats timeout' : unexpected character '${odd}'`;
  }
  if (name !== 'socket') return false;
  if (value === undefined) return "'stats socket' in global section expects an address or a path to a UNIX socket";

  const problem = bindProblem(options);
  return problem && `'stats socket' : ${problem.replace(/^ ?: /, '')}`;
}

function threadProblem([count = '']: readonly string[]): Problem {
  if (!/^-?\d+$/.test(count)) return `'nbthread' passed a missing or unparsable integer value in '${count}'`;

  return (Number(count) < 1 || Number(count) > 64) && `'nbthread' value must be between 1 and 64 (was ${count})`;
}

const OF_GLOBAL = new Map<string, Check>([
  ['log', (words) => logProblem(words, true)],
  ['maxconn', needsInteger],
  ['chroot', needs('a directory as an argument')],
  ['pidfile', needs('a file name as an argument')],
  ['daemon', ([extra]) => extra && `'daemon' cannot handle unexpected argument '${extra}'.`],
  ['tune.bufsize', ([size = '']) => !/^0*[1-9]/.test(size) && "'tune.bufsize' expects a positive integer argument."],
  ['spread-checks', ([percent]) => Number(percent) > 50 && "'spread-checks' needs a positive value in range 0..50."],
  ['nbthread', threadProblem],
  ['stats', adminProblem],
]);

export const proxyArgumentProblem = (keyword: string, words: readonly string[]): string | undefined =>
  OF_PROXY.get(keyword)?.(words, keyword) || undefined;

export function globalArgumentProblem(machine: Machine, keyword: string, words: readonly string[]): string | undefined {
  const [name = ''] = words;
  if ((keyword === 'user' && !findUser(machine, name)) || (keyword === 'group' && !findGroup(machine, name)))
    return `cannot find ${keyword} id for '${name}' (0:Success)`;

  return OF_GLOBAL.get(keyword)?.(words, keyword) || undefined;
}
