/** The sections of a DRBD configuration that hold options. */
import { entryOf, setEntry } from '../../../kernel/records';
import { expectedOf, kindOf, rangeOf, SECTION_NAMES } from './options';
import { abort, type Tokens } from './tokens';

/** Options by section. */
export type Sections = Record<string, Record<string, string>>;

/** Where options are written: a resource, or a part of one. */
export interface Scope {
  /** Unique in the configuration. */
  readonly name: string;
  /** Those of its resource. */
  readonly sections: Sections;
  /** The options that this scope itself has set. */
  readonly own: Map<string, string>;
  readonly resource: { readonly name: string; readonly place: string };
}

export const partOf = (scope: Scope, name: string): Scope => ({
  ...scope,
  name: `${scope.name}:${name}`,
  own: new Map(),
});

const EXPECTED: Readonly<Record<string, string>> = {
  global: 'dialog-refresh | minor-count | disable-ip-verification',
  syncer: 'a syncer option keyword',
};

const EXPECTED_IN_9: Readonly<Record<string, string>> = {
  disk: 'resync-rate | c-plan-ahead | c-delay-target | c-fill-target | c-max-rate | c-min-rate | bitmap',
  startup: '<an option keyword> | become-primary-on | stacked-timeouts',
  options:
    'cpu-mask | on-no-data-accessible | auto-promote | peer-ack-window | peer-ack-delay | twopc-timeout | twopc-retry-timeout | auto-promote-timeout | max-io-depth | quorum | on-no-quorum | quorum-minimum-redundancy | on-suspended-primary-outdated',
  handlers:
    'pri-on-incon-degr | pri-lost-after-sb | pri-lost | initial-split-brain | split-brain | outdate-peer | fence-peer | unfence-peer | local-io-error | before-resync-target | after-resync-target | before-resync-source | out-of-sync | quorum-lost | disconnected',
};

/** `s` means sectors, even behind a time. */
const UNITS: Readonly<Record<string, number>> = { '': 1, s: 512, k: 2 ** 10, m: 2 ** 20, g: 2 ** 30 };

const isNumeric = (kind: string) => kind === '#' || kind === '%';

function numberIn(value: string): number | undefined {
  const [, digits, unit = ''] = /^(\d+)([skmg]?)$/i.exec(value) ?? [];
  return digits === undefined ? undefined : Number(digits) * (entryOf(UNITS, unit.toLowerCase()) ?? 1);
}

/** DRBD 8.4 leaves most choices for drbdsetup to check. */
function checkIn8(tokens: Tokens, name: string, kind: string, value: string): void {
  if (name === 'protocol' && expectedOf(kind, value))
    abort(tokens.reading, `unknown protocol '${value}', should be one of A,B,C`);
  if (kind === '?' && expectedOf(kind, value)) tokens.unknown('yes | no | ;');
  if (!isNumeric(kind)) return;

  const number = numberIn(value) ?? abort(tokens.reading, `${value} is not a valid number`, 20);
  const [least, most] = rangeOf(name);
  if (number < least || number > most)
    tokens.complain(`${name} ${value} => ${number} out of range [${least}..${most}].`);
}

function problemIn9(name: string, kind: string, value: string): string | undefined {
  if (isNumeric(kind)) {
    const number = numberIn(value);
    const [least, most] = rangeOf(name);
    if (number === undefined) return 'not a number.';
    if (number < least) return 'too small.';
    return number > most ? 'too big.' : undefined;
  }

  const choices = expectedOf(kind, value);
  return choices && (kind === '?' ? "not 'yes' or 'no'." : `not valid.\nAllowed values are: ${choices}`);
}

function readValue(tokens: Tokens, name: string, kind: string): string {
  if (kind === '?' && tokens.peek() === ';') return 'yes';

  const { isDrbd9 } = tokens.reading;
  // DRBD 9 takes even a stray sign, such as `=`, for the value.
  const isStray = isDrbd9 && /^[^"\w/.;-]/.test(tokens.peek());
  const typed = isStray ? tokens.next() : tokens.string('TK_STRING | TK_INTEGER');
  const value = name === 'protocol' && /^[abc]$/.test(typed) ? typed.toUpperCase() : typed;

  const problem = isDrbd9 ? problemIn9(name, kind, value) : undefined;
  if (name === 'usage-count' && expectedOf(kind, value)) tokens.unknown('yes | no | ask');
  if (problem) tokens.complain(`Parse error: while parsing value ('${value}')\nfor ${name}. Value is ${problem}`);
  if (!isDrbd9) checkIn8(tokens, name, kind, value);
  return value;
}

function readOption(tokens: Tokens, { sections, own, resource }: Scope, section: string, typed: string): boolean {
  const { isDrbd9, complaints } = tokens.reading;
  const name = typed === 'outdate-peer' ? 'fence-peer' : typed;
  const kind = kindOf(section, name, isDrbd9);
  if (kind === undefined) return false;

  const value = readValue(tokens, name, kind);
  const earlier = own.get(name) ?? value;
  own.set(name, value);
  if (isDrbd9 && section === 'net' && earlier !== value)
    complaints.push(
      `${resource.place}: in resource ${resource.name}, ambiguous inheritance for option "${name}".\nshould be "${earlier}" and "${value}" at the same time\n.`,
    );

  // The options of DRBD 8.3's syncer have moved.
  const home = section === 'syncer' ? (name.endsWith('-alg') ? 'net' : 'disk') : section;
  setEntry(sections, home, { ...entryOf(sections, home), [name === 'rate' ? 'resync-rate' : name]: value });
  return tokens.end();
}

export function readOptions(tokens: Tokens, scope: Scope, section: string): true {
  const particular = tokens.reading.isDrbd9 ? entryOf(EXPECTED_IN_9, section) : undefined;
  const expected = particular ?? entryOf(EXPECTED, section) ?? 'an option keyword';
  return tokens.block(expected, (name) => readOption(tokens, scope, section, name));
}

/** Gives whether the keyword begins such a section, or the statement `protocol`. */
export function readSection(tokens: Tokens, scope: Scope, keyword: string): boolean {
  if (keyword === 'peer-device-options') return readOptions(tokens, scope, 'disk');
  if (keyword === 'protocol') {
    tokens.claim(`protocol statement '${scope.name}: protocol'`);
    return readOption(tokens, scope, 'net', keyword);
  }
  if (!SECTION_NAMES.includes(keyword) || (keyword === 'disk' && tokens.peek() !== '{')) return false;

  const [title, key] = keyword === 'options' ? ['resource options', 'res_options'] : [keyword, keyword];
  tokens.claim(`${title} section '${scope.name}:${key}'`);
  return readOptions(tokens, scope, keyword);
}
