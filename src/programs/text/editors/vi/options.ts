import { entryOf, setEntry } from '../../../../kernel/records';

/** Options that `:set` knows, with their short names and what they begin with. */
const KNOWN = {
  autoindent: { short: 'ai', start: false },
  expandtab: { short: 'et', start: false },
  hlsearch: { short: 'hls', start: false },
  ignorecase: { short: 'ic', start: false },
  incsearch: { short: 'is', start: false },
  list: { short: 'list', start: false },
  number: { short: 'nu', start: false },
  paste: { short: 'paste', start: false },
  relativenumber: { short: 'rnu', start: false },
  ruler: { short: 'ru', start: false },
  scrolloff: { short: 'so', start: 0 },
  shiftwidth: { short: 'sw', start: 8 },
  showmode: { short: 'smd', start: true },
  smartcase: { short: 'scs', start: false },
  tabstop: { short: 'ts', start: 8 },
  textwidth: { short: 'tw', start: 0 },
  wrap: { short: 'wrap', start: true },
  wrapscan: { short: 'ws', start: true },
} as const;

export type OptionName = keyof typeof KNOWN;

type Widened<Value> = Value extends boolean ? boolean : number;

/** The values of all options. */
export type Options = { -readonly [Name in OptionName]: Widened<(typeof KNOWN)[Name]['start']> };

const NAMES = Object.keys(KNOWN) as OptionName[];

export function freshOptions(): Options {
  return Object.fromEntries(NAMES.map((name) => [name, KNOWN[name].start])) as Options;
}

function shown(name: string, value: boolean | number | string): string {
  return typeof value === 'boolean' ? `${value ? '  ' : 'no'}${name}` : `  ${name}=${value}`;
}

/** Options of the file itself, which mean something else than a value of the editor. */
export interface FileOptions {
  readonly: boolean;
  modified: boolean;
  fileformat: 'unix' | 'dos';
  endofline: boolean;
  readonly fileencoding: string;
}

const FILE_NAMES: Readonly<Record<string, keyof FileOptions>> = {
  ro: 'readonly',
  readonly: 'readonly',
  mod: 'modified',
  modified: 'modified',
  ff: 'fileformat',
  fileformat: 'fileformat',
  eol: 'endofline',
  endofline: 'endofline',
  fenc: 'fileencoding',
  fileencoding: 'fileencoding',
};

/** What the distribution's configuration sets and nothing here depends on. */
const CONFIGURED = [
  '  backspace=indent,eol,start',
  '  fileencoding=utf-8',
  '  fileencodings=ucs-bom,utf-8,latin1',
  '  history=50',
];

/** What `:set` was asked, line by line, or what is wrong with it. */
export type SetResult = { readonly lines: readonly string[] } | { readonly error: string };

interface Found {
  readonly name: string;
  /** Where its value is. */
  readonly values: Record<string, boolean | number | string>;
  readonly start: boolean | number | string;
}

function find(word: string, options: Options, file: FileOptions): Found | undefined {
  const name = NAMES.find((each) => each === word || KNOWN[each].short === word);
  if (name) return { name, values: options, start: KNOWN[name].start };
  const own = entryOf(FILE_NAMES, word);
  const values = file as unknown as Found['values'];
  return own && { name: own, values, start: typeof file[own] === 'boolean' ? own === 'endofline' : 'unix' };
}

/** Carries out one word of `:set`: a line to show, or null. */
function setOne(word: string, options: Options, file: FileOptions): string | null | { error: string } {
  const [, base = '', sign = '', value = ''] = /^([a-z]*)([?!&]|[-+]?[=:])?(.*)$/.exec(word) ?? [];
  const [, prefix = '', rest = ''] = /^(no|inv)(.+)$/.exec(base) ?? [];
  const whole = find(base, options, file);
  const found = whole ?? find(rest, options, file);
  if (!found) return { error: `E518: Unknown option: ${word}` };
  const wrong = { error: `E474: Invalid argument: ${word}` };
  const { name, values, start } = found;
  const now = entryOf(values, name) as boolean | number | string;
  const negated = whole ? '' : prefix;
  if (sign === '?') return shown(name, now);
  if (sign === '&') setEntry(values, name, start);
  else if (typeof now === 'boolean') {
    if (sign !== '' && sign !== '!') return wrong;
    setEntry(values, name, sign === '!' || negated === 'inv' ? !now : negated !== 'no');
  } else if (negated !== '' || sign === '!') return wrong;
  else if (sign === '') return shown(name, now);
  else if (typeof now === 'string') {
    if (name !== 'fileformat' || !/^(unix|dos)$/.test(value)) return wrong;
    values[name] = value;
  } else {
    if (!/^-?\d+$/.test(value)) return { error: `E521: Number required after =: ${word}` };
    const wanted = entryOf({ '+': now + Number(value), '-': now - Number(value) }, sign.charAt(0)) ?? Number(value);
    if (wanted < 0 || (name === 'tabstop' && wanted === 0))
      return { error: `E487: Argument must be positive: ${word}` };
    setEntry(values, name, wanted);
  }
  return null;
}

export function setOptions(text: string, options: Options, file: FileOptions): SetResult {
  const words = text.split(/\s+/).filter((word) => word !== '');
  if (words.length === 0 || words[0] === 'all') {
    const differs = NAMES.filter((name) => words[0] === 'all' || options[name] !== KNOWN[name].start);
    const lines = differs.map((name) => shown(name, options[name]));
    return { lines: [':set', '--- Options ---', ...lines, ...CONFIGURED] };
  }
  const lines: string[] = [];
  for (const word of words) {
    const result = setOne(word, options, file);
    if (typeof result === 'string') lines.push(result);
    else if (result) return result;
  }
  return { lines };
}
