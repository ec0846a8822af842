/** Masks passwords: by the name that they stand beside, and by their value wherever else it turns up. */

import { detached } from './logs/log-file';
import { printable } from './problems';

export const MASK = '****';

const NAME =
  '(?:passw|passphrase|pwd|secret|credential|community|(?:api|access|private|auth|account|client)[-_]?key|[-_]token|auth[-_]?token)';
const SECRET_NAME = new RegExp(`${NAME}|^(?:.*[-_])?(?:token|auth|key|kg)$|(?<!by|com|sur)pass$|pw$`, 'i');
const VALUE = String.raw`(?:"[^"]*"?|'[^']*'?|&quot;.*?(?:&quot;|$)|(?:\\.|[^\s"'])+)`;
const WORD = String.raw`(?:${NAME}[\w.-]{0,40}|(?<![a-z])(?:(?:db|user|root|bind)?(?:pass|pw)|token|hexadecimal_kg|sst_auth)(?==))`;
/** Programs whose `-p` or `-P` is a password. */
const PROGRAMS = String.raw`(?:fence_\w+|ipmitool|sshpass|mysql\w*|mariadb[\w-]*|pcs|useradd|usermod|az|hdb\w+|isql|sqlcmd|mongo\w*|cqlsh|racadm|stonith\w*)`;
/** Oracle's programs, which take user/password. */
const ORACLE = '(?:sqlplus|sqlldr|rman|dgmgrl|(?:exp|imp)dp)';
/** Names of an account, to which a password may be joined: svc%password, ADMIN:password. */
const ACCOUNT = '(?:user(?:name|id)?|login|account)';
const ACCOUNT_NAME = new RegExp(`${ACCOUNT}$`, 'i');
/** Headers that carry a credential. A bare `token:` is corosync's timeout. */
const HEADER = '(?:-token|api-?key|auth-key|session-id)';
/** Settings of snmpd, Redis and iSCSI targets whose secret follows without an equals sign. */
const DIRECTIVE = String.raw`(?:r[ow]community6?|requirepass|masterauth|(?:Incoming|Outgoing)User \S+)`;
/** A closing parenthesis at the end belongs to the message. */
const JOINED = String.raw`(?:"[^"]*"|(?:[^\s"')]|\)(?=\S))+)`;

/** In each pattern the first group stays and the rest is the secret. */
const PATTERNS = [
  // 'password=two words', password=x, "password": "x", --password x, shared-secret "x"
  String.raw`((?:^|\s)(["'])[\w.-]{0,80}${WORD}=)(?:(?!\2).)+(?=\2)`,
  String.raw`((?!(?<=; )PWD=/)${WORD}["']?(?:\s?=\s?|(?::\s?|(?<=-secret)\s)(?=["'])))${VALUE}`,
  `((?:passw(?:or)?d|passphrase|secret): )(?!password )${VALUE}`,
  String.raw`(\s--?[\w-]{0,40}${NAME}[\w-]{0,40}\s+)(?!-)${VALUE}`,
  // Any of several -p may be the password, so they are found from behind. For ipmitool, a number there is the port.
  String.raw`(\s-p\s?)(?<=\b${PROGRAMS}(?:\s[^|;]{0,400})?\s-p\s?)(?!(?<=ipmitool.{0,400})\d{1,5}\s)${VALUE}`,
  String.raw`(\s-[cAX]\s?)(?<=\b(?:snmp\w+|fence_\w*(?:snmp|ifmib)\w*)(?:\s[^|;]{0,400})?\s-[cAX]\s?)(?<!\s-a\s?(?<=fence_[^|;]{0,400}))${VALUE}`,
  String.raw`(\bldap\w+\s(?:[^|;]{0,400}?\s)?-w\s?)(?!-)${VALUE}`,
  String.raw`(\bsapcontrol\s(?:[^|;]{0,400}?\s)?-user\s\S+\s|\bhdbuserstore set(?: \S+){3} |\bdb2\s[^|;]{0,400}?\susing\s)${VALUE}`,
  String.raw`(\bredis-cli\s(?:[^|;]{0,400}?\s)?-a\s)${VALUE}`,
  String.raw`(\s-[yk]\s?)(?<=\bipmitool(?:\s[^|;]{0,400})?\s-[yk]\s?)${VALUE}`,
  String.raw`(${ACCOUNT}=["']?[\w.@$\\/-]{1,100}?[%:]|${ACCOUNT}=["']?[\w.$-]{1,100}/(?![^\s%]*%))${JOINED}`,
  String.raw`(\s(?:-U\s?|--user\s)["']?[\w.@$\\/-]{1,100}%)${JOINED}`,
  String.raw`([\s="'][\w$#]{1,64}/)(?<=\b(?:${ORACLE}(?:\s[^|;]{0,200})?|conn(?:ect)?(?: target)?)[\s="'][\w$#]{1,64}/)(?:"[^"]*"|[^\s/@"')]+)(?![^\s@"')])`,
  // crm resource param pdu set passwd x, cibsecret set pdu passwd x, ipmitool user set password 2 x
  String.raw`((?:\sparam \S+ set|\b(?:cibsecret|secret \S+) set(?: \S+)?|\suser set) [\w.-]{0,40}${NAME}[\w.-]{0,40} (?:\d{1,2} (?=\S))?)${VALUE}`,
  // user/password@database, and the path of a webhook
  String.raw`((?:^|[\s="'])[\w$#]{1,64}/)[^\s/@"']+(?=@\w)`,
  String.raw`(https?://[^\s/]{0,100}hook[^\s/]{0,100}/|https?://[^\s]{1,200}?/(?:incoming)?(?:web)?hooks?\w{0,2}/)[^\s"'<]+`,
  // Connection strings that have no "//": those of Oracle's JDBC driver and of Go's MySQL driver
  String.raw`(\bjdbc:oracle:\w{1,10}:[\w$#]{1,64}/)(?:"[^"]*"|[^\s@]+)(?=@)`,
  String.raw`((?:^|[\s="'(])[\w.-]{1,64}:)\S{1,200}(?=@(?:tcp|unix)\()`,
  // In a traceback: a command as a list, and the last argument of a login
  String.raw`(["'](?:-p|--[\w-]{0,40}${NAME})["'], )(?:"[^"]*"|'[^']*')`,
  String.raw`(["'](?:-u|--user)["'], ["'][^\s:"']{1,200}:)[^"']+`,
  String.raw`((?:login|auth|authenticate)\([^()]{1,200}, ?)(?:"[^"]*"|'[^']*')(?=\))`,
  // In a sentence, what follows the word is the password unless it is a plain word.
  String.raw`(\b(?:with|using) password )(?![a-z]+[.,:;]?(?:\s|$))${VALUE}`,
  // An nvpair, its change in a CIB diff, and the tools that set one
  String.raw`(name=\\?["'][\w.-]{0,80}${NAME}[^<>]{0,200}?\svalue=\\?)${VALUE}`,
  String.raw`(\svalue=)(?:"[^"]*"|'[^']*')(?=[^<>]{0,200}\sname=["'][\w.-]{0,80}${NAME})`,
  String.raw`(@(?:id|name)=["'][^"']{0,200}${NAME}[^"']{0,80}["']\]:.{0,200}?@value=).*`,
  // An id that ends in a number doesn't tell which parameter it is.
  String.raw`(/configuration/.{0,600}/nvpair\[@id=["'][^"']{0,200}\d["']\]:.{0,200}?@value=).*`,
  String.raw`(\b(?:create|modify) [\w.-]{0,80}${NAME}[\w.-]{0,40}=).*(?=: Configuration change)`,
  String.raw`(${NAME}[\w.-]{0,40}\s+(?:-v|--(?:parameter-value|update|value))[\s=])${VALUE}`,
  String.raw`(Setting [\w.-]{0,80}${NAME}[\w.-]{0,40}\[[^\]]{0,200}\][^:]{0,80}: ).*`,
  // user:password in a URL, for curl and for chpasswd
  String.raw`(://[^\s/:@]{0,200}:)[^\s/]+(?=@)`,
  String.raw`(\bcurl\s(?:[^|;]{0,400}?\s)?(?:-u|--user)\s?["']?[^\s:]{1,200}:)[^\s"']+`,
  String.raw`(\becho\s+(?:-\w+\s+)?)${VALUE}(?=\s*\|\s*(?:sudo\s+)?(?:ch)?passwd)`,
  String.raw`(Authorization["']?: ?["']?\w+ |IDENTIFIED BY )${VALUE}`,
  String.raw`(Authorization["']?: ?["'])[^\s"']+(?=["'])`,
  // HTTP headers, and the parts of a URL that grant access
  String.raw`(${HEADER}["']?: ?(?:(?:Bearer|Basic|Token) )?)(?:"[^"]*"|'[^']*'|[^\s"']+)`,
  `(Cookie["']?: ?)(?:"[^"]*"|'[^']*')`,
  `(Cookie: )(?:="[^"]*"|[^"'])+`,
  String.raw`([?&](?:amp;)?(?:key|sig|[\w-]{0,40}signature)=)[^\s&"']+`,
  String.raw`(/bot\d{1,20}:)[\w-]+`,
  String.raw`(\b${DIRECTIVE} +)(?!(?:is|was|not|in) )${VALUE}`,
].map((source) => new RegExp(source, 'gi'));
/** Most lines match none of the patterns, and this tells so quickly. */
const SUSPECT = new RegExp(
  String.raw`${NAME}|pass=|pw=|token=|[\s"']-[pcaxykuw]|(?:login|auth|authenticate)\(|hdbuserstore|db2|--user|${ACCOUNT}=|${ORACLE}|\bconn(?:ect)?\s|://|curl\s|Authorization|IDENTIFIED|/\S+@\w|jdbc:|@(?:tcp|unix)\(|@value=|${HEADER}|${DIRECTIVE}|Cookie|sst_auth|[?&]\S{1,50}=`,
  'i',
);

const SECRET_OPTION = new RegExp(String.raw`((?:^|\s)-[pPAXcyk]\s?)${VALUE}`, 'g');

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
  /** What `quote` has returned. A report that is passed on masks these further, wherever they stand. */
  readonly quotations = new Set<string>();

  /** `texts` are the CIBs and logs, whose `nvpair`s give the values. */
  constructor(texts: Iterable<string>) {
    const pairs = new Set<string>();
    for (const text of texts) {
      for (const [, names = ''] of text.matchAll(/op-secure-params="([^"]*)"/g))
        for (const name of names.split(' ')) if (!/^(user(name)?|login|)$/.test(name)) this.#names.add(name);
      for (const [pair] of text.matchAll(/<nvpair\s(?:[^<>"']|"[^"<]*"|'[^'<]*'){0,2000}/g)) pairs.add(detached(pair));
    }
    const values = new Set<string>();
    for (const pair of pairs) {
      const [name = '', value = ''] = [/\sname=(["'])(.*?)\1/, /\svalue=(["'])(.*?)\1/].map((at) => at.exec(pair)?.[2]);
      const joined = ACCOUNT_NAME.test(name) ? /[%:](.+)/.exec(value)?.[1] : undefined;
      if (joined) values.add(joined);
      if (!this.isSecret(name) || /^(\*+|true|false|none)$/i.test(value)) continue;
      values.add(value).add(value.replace(/&(\w+);/g, (whole, entity) => ENTITIES[entity] ?? whole));
    }
    const sources = [...values]
      .filter(({ length }) => length >= VALUE_LENGTH_MIN)
      .slice(0, VALUES_MAX)
      .sort((a, b) => b.length - a.length)
      .map((value) => {
        const literal = RegExp.escape(value.slice(0, 500));
        return value.length < DISTINCT_LENGTH ? `(?<![A-Za-z0-9])${literal}(?![A-Za-z0-9])` : literal;
      });
    this.#values = sources.length > 0 ? new RegExp(sources.join('|'), 'g') : null;
  }

  isSecret(name: string): boolean {
    return SECRET_NAME.test(name) || this.#names.has(name);
  }

  /** The value of a parameter as it may be shown. `name` is null for a value that is none. */
  shown(name: string | null, value: string): string {
    if (name === null) return this.mask(value);
    if (this.isSecret(name)) return MASK;
    if (ACCOUNT_NAME.test(name)) return this.mask(value.replace(/(?<=.[%:/]).+/, MASK));
    // An alert's recipient may be an address that grants access, and a string of options has no program to tell them by.
    const cut = name === 'recipient' ? value.replace(/(:\/\/[^/]+\/).+/, `$1${MASK}`) : value;
    return this.mask(cut.replace(SECRET_OPTION, `$1${MASK}`));
  }

  /** Masks a program's own words, which sentences may then repeat. */
  quote(text: string): string {
    const masked = this.mask(text);
    this.quotations.add(masked);
    return masked;
  }

  /** Text from the files as it may be shown: masked, and without control characters. */
  mask(text: string): string {
    let masked = this.#values ? text.replace(this.#values, MASK) : text;
    if (SUSPECT.test(masked)) for (const pattern of PATTERNS) masked = masked.replace(pattern, `$1${MASK}`);
    return printable(masked);
  }
}
