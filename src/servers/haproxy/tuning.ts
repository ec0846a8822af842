/** Global settings that change nothing here, and whose values only the real HAProxy can judge in full. */

const VERSION = String.raw`ssl-m(?:in|ax)-ver (?:SSLv3|TLSv1\.[0-3])`;
const TLS_OPTIONS = new RegExp(`^(?:(?:${VERSION}|no-sslv3|no-tlsv1[0-3]|no-tls-tickets)(?: |$))+$`);

/** The values that Debian 12's HAProxy is known to accept. */
const ACCEPTED = new Map<string, RegExp>([
  ['tune.bufsize', /^(?:16384|32768|65536)$/],
  ['tune.maxrewrite', /^(?:1024|2048|4096)$/],
  ['tune.ssl.default-dh-param', /^(?:1024|2048|4096)$/],
  ['ssl-default-bind-ciphers', /^\S+$/],
  ['ssl-default-bind-ciphersuites', /^\S+$/],
  ['ssl-default-bind-options', TLS_OPTIONS],
  ['ssl-default-server-ciphers', /^\S+$/],
  ['ssl-default-server-ciphersuites', /^\S+$/],
  ['ssl-default-server-options', TLS_OPTIONS],
  ['ssl-server-verify', /^(?:none|required)$/],
  ['ca-base', /^\S+$/],
  ['crt-base', /^\S+$/],
  ['node', /^[\w.-]+$/],
  ['uid', /^\S+$/],
  ['gid', /^\S+$/],
  ['ulimit-n', /^\d+$/],
]);

/** Whether a real HAProxy might refuse the line, although no check here has. */
export function isUnchecked(keyword: string, words: readonly string[]): boolean {
  const accepted = ACCEPTED.get(keyword);
  return accepted ? !accepted.test(words.join(' ')) : /^(?:tune\.|ssl-)/.test(keyword);
}
