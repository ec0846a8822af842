/** What nginx 1.22 refuses among the several parameters of a directive, as `nginx -t` showed. */
import { namesIn } from '../../kernel/support';
import { isAddress, parseCidr } from '../../network/addresses';
import { type Directive, emergency } from './syntax';
import { SIZE, TIME } from './values';

type Check = (values: readonly string[], name: string) => string | false | undefined;

const invalidParameter = (value: string | undefined) => value !== undefined && `invalid parameter "${value}"`;

const oneOf =
  (choices: string): Check =>
  (values) => {
    const odd = values.find((value) => !namesIn(choices).includes(value));
    return odd !== undefined && `invalid value "${odd}"`;
  };

const LISTEN_FLAG =
  /^(default(_server)?|ssl|http2|reuseport|deferred|bind|proxy_protocol|ipv6only=(on|off)|accept_filter=.*)$/;
const LISTEN_NUMBERS = new Map([
  ['backlog', /^[1-9]\d*$/],
  ['fastopen', /^\d+$/],
  ['rcvbuf', SIZE],
  ['sndbuf', SIZE],
]);

function listenProblem(flag: string): string | false {
  const [, key = '', value = ''] = /^(\w+)=(.*)$/s.exec(flag) ?? [];
  const form = LISTEN_NUMBERS.get(key);
  if (form) return !form.test(value) && `invalid ${key} "${flag}"`;
  if (key === 'so_keepalive')
    return (
      !/^(on|off|(?=.*\d)(\d+[smhd]?)?(:(\d+[smhd]?)?(:\d*)?)?)$/.test(value) && `invalid ${key} value: "${value}"`
    );

  return !LISTEN_FLAG.test(flag) && invalidParameter(flag);
}

export function hasInvalidPort(address: string): boolean {
  const [, port] = /(?:^|:)(\d+)$/.exec(address) ?? [];
  return port !== undefined && (Number(port) === 0 || Number(port) > 65_535);
}

const isMemberFlag = (flag: string) =>
  /^(backup|down|weight=[1-9]\d*|max_(fails|conns)=\d+)$/.test(flag) ||
  (flag.startsWith('fail_timeout=') && TIME.test(flag.slice('fail_timeout='.length)));

const access: Check = ([value = '']) =>
  !/^(all|unix:)$/.test(value) && !isAddress(value) && !parseCidr(value) && invalidParameter(value);

const buffers: Check = ([count, size = ''], name) =>
  SIZE.test(size)
    ? name === 'proxy_buffers' && Number(count) < 2 && 'there must be at least 2 "proxy_buffers"'
    : `"${name}" directive invalid value`;

const LOG_LEVEL = /^(debug(_\w+)?|info|notice|warn|error|crit|alert|emerg)$/;

const CHECKS = new Map<string, Check>([
  [
    'listen',
    ([address = '', ...flags]) =>
      hasInvalidPort(address)
        ? `invalid port in "${address}" of the "listen" directive`
        : flags.map(listenProblem).find(Boolean),
  ],
  [
    'server',
    ([address = '', ...flags]) =>
      invalidParameter(flags.find((flag) => !isMemberFlag(flag))) ||
      (hasInvalidPort(address) && `invalid port in upstream "${address}"`),
  ],
  [
    'zone',
    ([name, size]) => {
      if (size === undefined) return false;
      if (!SIZE.test(size)) return `invalid zone size "${size}"`;

      const bytes = Number.parseInt(size, 10) * 1024 ** ' km'.indexOf(size.match(/\D/)?.[0].toLowerCase() ?? ' ');
      return bytes < 32_768 && `zone "${name}" is too small`;
    },
  ],
  ['allow', access],
  ['deny', access],
  ['add_header', ([, , flag]) => flag !== 'always' && invalidParameter(flag)],
  ['try_files', (values) => /^=(?!\d{1,3}$)/.test(values.at(-1) ?? '') && `invalid code "${values.at(-1)}"`],
  ['index', (values) => values.includes('') && 'index "" in "index" directive is invalid'],
  ['proxy_redirect', ([from = '', to]) => to === undefined && !/^(off|default)$/.test(from) && invalidParameter(from)],
  ['keepalive_timeout', ([, header = '0'], name) => !TIME.test(header) && `"${name}" directive invalid value`],
  ['keepalive_disable', oneOf('none msie6 safari')],
  ['gzip_proxied', oneOf('off expired no-cache no-store private no_last_modified no_etag auth any')],
  ['gzip_comp_level', ([level = '']) => !/^0*[1-9]$/.test(level) && 'value must be between 1 and 9'],
  ['gzip_buffers', buffers],
  ['proxy_buffers', buffers],
  [
    'client_body_temp_path',
    ([, ...levels], name) => levels.some((level) => !/^[1-9]$/.test(level)) && `"${name}" directive invalid value`,
  ],
  [
    'access_log',
    ([, , ...flags]) => invalidParameter(flags.find((flag) => !/^(gzip$|(buffer|flush|gzip|if)=)/.test(flag))),
  ],
  [
    'error_log',
    ([, ...levels]) => {
      const odd = levels.find((level) => !LOG_LEVEL.test(level));
      return odd !== undefined && `invalid log level "${odd}"`;
    },
  ],
  [
    'root',
    ([path = '']) =>
      /\$\{?document_root\b/.test(path) && 'the $document_root variable cannot be used in the "root" directive',
  ],
  ['use', ([method = '']) => !/^(epoll|poll|select)$/.test(method) && `invalid event type "${method}"`],
  [
    'worker_cpu_affinity',
    (masks, name) => {
      const [odd] =
        masks
          .slice(Number(masks[0] === 'auto'))
          .join('')
          .match(/[^01]/) ?? [];
      return odd !== undefined && `invalid character "${odd}" in "${name}"`;
    },
  ],
]);

export function checkParameters({ name, values, place }: Directive): void {
  const problem = CHECKS.get(name)?.(values, name);
  if (problem) emergency(problem, place);
}
