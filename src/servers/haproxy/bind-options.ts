/** The words after the address of `bind` and `stats socket`, as `haproxy -dKcfg` of 2.6 lists them. */
import { namesIn } from '../../kernel/support';
import { nearest } from '../../text/nearest';

const FLAGS = namesIn(`accept-proxy defer-accept tfo transparent v4v6 v6only ssl allow-0rtt force-sslv3 force-tlsv10
  force-tlsv11 force-tlsv12 force-tlsv13 generate-certificates no-ca-names no-sslv3 no-tls-tickets no-tlsv10 no-tlsv11
  no-tlsv12 no-tlsv13 prefer-client-ciphers strict-sni`);
const WITH_VALUE = namesIn(`accept-netscaler-cip backlog expose-fd gid group id interface level maxconn mode mss name
  namespace nice process proto severity-output shards tcp-ut thread uid user alpn ca-file ca-ignore-err ca-sign-file
  ca-sign-pass ca-verify-file ciphers ciphersuites crl-file crt crt-ignore-err crt-list curves ecdhe npn ssl-max-ver
  ssl-min-ver tls-ticket-keys verify`);

/** Tuning that changes nothing that can be seen here. */
const HARMLESS = namesIn('backlog defer-accept maxconn mss name tfo');

function optionsIn(words: readonly string[]): [name: string, value?: string][] {
  const [name, value] = words;
  if (name === undefined) return [];

  return WITH_VALUE.includes(name)
    ? [[name, value], ...optionsIn(words.slice(2))]
    : [[name], ...optionsIn(words.slice(1))];
}

/** Begins with its colon, since the blank before that differs. */
export function bindProblem(words: readonly string[]): string | undefined {
  for (const [name, value] of optionsIn(words)) {
    if (FLAGS.includes(name)) continue;
    if (!WITH_VALUE.includes(name)) {
      const meant = nearest(name, [...FLAGS, ...WITH_VALUE]);
      return `: unknown keyword '${name}'${meant ? `; did you mean '${meant}' maybe ?` : '.'}`;
    }
    if (value === undefined) return ` : '${name}' : missing ${name === 'name' ? 'name' : 'value'}`;
    if (name === 'mss' && !/^-?0*[1-9]/.test(value))
      return " : 'mss' : expects an MSS with and absolute value between 1 and 65535";
  }
  return undefined;
}

export const unsimulatedBindOptions = (words: readonly string[]): string[] =>
  optionsIn(words).flatMap(([name]) => (HARMLESS.includes(name) ? [] : name));
