/** Masks passwords: by the name that they stand beside, and by their value wherever else it turns up. */

import { printable } from './problems';

export const MASK = '****';

const NAME =
  '(?:passw|passphrase|pwd|secret|credential|community|(?:api|access|private|auth|account|client)[-_]?key|[-_]token|auth[-_]?token)';
const SECRET_NAME = new RegExp(`${NAME}|^(?:.*[-_])?(?:pass|pw|token|auth)$`, 'i');
const VALUE = String.raw`(?:"[^"]*"?|'[^']*'?|&quot;.*?(?:&quot;|$)|[^\s"']+)`;
const WORD = String.raw`(?:${NAME}[\w.-]{0,40}|(?<![a-z])(?:pass|pw|token)(?==))`;
/** Programs whose `-p` or `-P` is a password. */
const PROGRAMS = String.raw`(?:fence_\w+|ipmitool|sshpass|mysql\w*|mariadb[\w-]*|pcs|useradd|usermod|az|stonith\w*)`;

/** In each pattern the first group stays and the rest is the secret. */
const PATTERNS = [
  // password=x, "password": "x", --password x
  String.raw`(${WORD}["']?(?:\s?=\s?|:\s?(?=["'])))${VALUE}`,
  `((?:passw(?:or)?d|passphrase|secret): )(?!password )${VALUE}`,
  String.raw`(\s--?[\w-]{0,40}${NAME}[\w-]{0,40}\s+)(?!-)${VALUE}`,
  String.raw`(\b${PROGRAMS}\s(?:[^|;]{0,400}?\s)?-p\s?)${VALUE}`,
  // An nvpair, its change in a CIB diff, and the tools that set one
  String.raw`(name=\\?["'][\w.-]{0,80}${NAME}[^<>]{0,200}?\svalue=\\?)${VALUE}`,
  String.raw`(\svalue=)(?:"[^"]*"|'[^']*')(?=[^<>]{0,200}\sname=["'][\w.-]{0,80}${NAME})`,
  String.raw`(@(?:id|name)=["'][^"']{0,200}${NAME}[^"']{0,80}["']\]:.{0,200}?@value=).*`,
  String.raw`(${NAME}[\w.-]{0,40}\s+(?:-v|--(?:parameter-value|update|value))[\s=])${VALUE}`,
  String.raw`(Setting [\w.-]{0,80}${NAME}[\w.-]{0,40}\[[^\]]{0,200}\][^:]{0,80}: ).*`,
  // user:password in a URL, for curl and for chpasswd
  String.raw`(://[^\s/:@]{1,200}:)[^\s/]+(?=@)`,
  String.raw`(\bcurl\s(?:[^|;]{0,400}?\s)?(?:-u|--user)\s?["']?[^\s:]{1,200}:)[^\s"']+`,
  String.raw`(\becho\s+(?:-\w+\s+)?)${VALUE}(?=\s*\|\s*(?:sudo\s+)?(?:ch)?passwd)`,
  String.raw`(Authorization: \w+ |IDENTIFIED BY )${VALUE}`,
].map((source) => new RegExp(source, 'gi'));
/** Most lines match none of the patterns, and this tells so quickly. */
const SUSPECT = new RegExp(String.raw`${NAME}|pass=|pw=|token=|\s-p|://|curl\s|Authorization|IDENTIFIED`, 'i');

/** A shorter value would mask ordinary words and numbers. It is still masked beside its name. */
const VALUE_LENGTH_MIN = 4;
/** From this length a value is masked inside a word too. */
const DISTINCT_LENGTH = 8;
const VALUES_MAX = 1_000;
const ENTITIES: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };

export class Secrets {
  /** The parameters that agents declare private. */
  readonly #names = new Set<string>();
  readonly #values: RegExp | null;

  /** `texts` are the CIBs and logs, whose `nvpair`s give the values. */
  constructor(texts: readonly string[]) {
    for (const text of texts)
      for (const [, names = ''] of text.matchAll(/op-secure-params="([^"]*)"/g))
        for (const name of names.split(' ')) if (!/^(user(name)?|login|)$/.test(name)) this.#names.add(name);
    const values = new Set<string>();
    for (const text of texts) {
      for (const [pair] of text.matchAll(/<nvpair\s(?:[^<>"']|"[^"<]*"|'[^'<]*'){0,2000}/g)) {
        const [name = '', value = ''] = [/\sname=(["'])(.*?)\1/, /\svalue=(["'])(.*?)\1/].map(
          (at) => at.exec(pair)?.[2],
        );
        if (!this.isSecret(name) || /^(\*+|true|false|none)$/i.test(value)) continue;
        values.add(value).add(value.replace(/&(\w+);/g, (whole, entity) => ENTITIES[entity] ?? whole));
      }
    }
    const sources = [...values]
      .filter(({ length }) => length >= VALUE_LENGTH_MIN)
      .slice(0, VALUES_MAX)
      .sort((a, b) => b.length - a.length)
      .map((value) => {
        const literal = value.slice(0, 500).replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
        return value.length < DISTINCT_LENGTH ? `(?<![A-Za-z0-9])${literal}(?![A-Za-z0-9])` : literal;
      });
    this.#values = sources.length > 0 ? new RegExp(sources.join('|'), 'g') : null;
  }

  isSecret(name: string): boolean {
    return SECRET_NAME.test(name) || this.#names.has(name);
  }

  /** Text from the files as it may be shown: masked, and without control characters. */
  mask(text: string): string {
    let masked = this.#values ? text.replace(this.#values, MASK) : text;
    if (SUSPECT.test(masked)) for (const pattern of PATTERNS) masked = masked.replace(pattern, `$1${MASK}`);
    return printable(masked);
  }
}
