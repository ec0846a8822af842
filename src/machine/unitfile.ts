import { entryOf, setEntry } from '../kernel/records';
import { systemdSpan } from './duration';
import { readQuantity } from './quantity';

/** Sections of a unit file: settings in order, as `[name, value]`. */
export interface UnitSections {
  [section: string]: [string, string][];
}

/** Names the list that a setting adds to. All the times of a timer share one. */
const listOf = (section: string, name: string) =>
  section === 'Timer' && /^On(\w+Sec|Calendar)$/.test(name) ? 'times' : name;

/** Settings of [Unit], [Service], [Install] … with drop-ins applied. */
export class UnitDefinition {
  readonly sections: UnitSections = {};

  constructor(texts: readonly string[]) {
    for (const text of texts) this.#read(text);
  }

  #read(text: string): void {
    let section: string | null = null;
    const lines = text.split('\n');
    for (let at = 0; at < lines.length; at++) {
      let line = (lines[at] ?? '').trim();
      if (line === '' || line.startsWith('#') || line.startsWith(';')) continue;
      while (line.endsWith('\\') && at + 1 < lines.length) line = `${line.slice(0, -1)} ${(lines[++at] ?? '').trim()}`;
      const header = /^\[([^\]]+)\]$/.exec(line);
      if (header) {
        section = header[1] ?? '';
        if (entryOf(this.sections, section) === undefined) setEntry(this.sections, section, []);
        continue;
      }
      const equals = line.indexOf('=');
      if (section !== null && equals > 0)
        this.#assign(section, line.slice(0, equals).trim(), line.slice(equals + 1).trim());
    }
  }

  /** An empty value resets what was set before, as in systemd's list settings. */
  #assign(section: string, name: string, value: string): void {
    const settings = entryOf(this.sections, section) ?? [];
    setEntry(this.sections, section, settings);
    if (value !== '') settings.push([name, value]);
    else
      setEntry(
        this.sections,
        section,
        settings.filter(([other]) => listOf(section, other) !== listOf(section, name)),
      );
  }

  /** All values of a setting, in order. */
  all(section: string, name: string): string[] {
    return (entryOf(this.sections, section) ?? []).filter(([other]) => other === name).map(([, value]) => value);
  }

  /** The last value of a setting. */
  last(section: string, name: string): string | undefined {
    return this.all(section, name).at(-1);
  }

  /** Words of all values of a list setting. */
  words(section: string, name: string): string[] {
    return this.all(section, name).flatMap((value) => value.split(/\s+/).filter((word) => word !== ''));
  }

  /** Returns the value of a boolean setting, or `otherwise` if it is unset. */
  flag(section: string, name: string, otherwise: boolean): boolean {
    const value = this.last(section, name)?.toLowerCase();
    if (value === undefined) return otherwise;
    return ['1', 'yes', 'true', 'on', 'y', 't'].includes(value);
  }

  /** A time span in ms; `infinity` gives null. */
  span(section: string, name: string, otherwise: number): number | null {
    const span = readQuantity(this.last(section, name) ?? '', systemdSpan) ?? otherwise;
    return Number.isFinite(span) ? Math.round(span) : null;
  }
}

const KNOWN_SUFFIXES = [
  'service',
  'socket',
  'target',
  'timer',
  'mount',
  'automount',
  'swap',
  'path',
  'slice',
  'scope',
  'device',
];

/** A full unit name for what a user typed: `sshd` is `sshd.service`, `/mnt/data` is `mnt-data.mount`. */
export function mangleUnitName(text: string): string {
  if (text.startsWith('/dev/')) return `${escapePath(text)}.device`;
  if (text.startsWith('/')) return `${escapePath(text)}.mount`;
  const dot = text.lastIndexOf('.');
  return dot > 0 && KNOWN_SUFFIXES.includes(text.slice(dot + 1)) ? text : `${text}.service`;
}

/** A path as part of a unit name, as `systemd-escape --path` makes it. */
export function escapePath(path: string): string {
  const trimmed = path
    .split('/')
    .filter((part) => part !== '')
    .join('/');
  if (trimmed === '') return '-';
  let escaped = '';
  for (const [at, char] of [...trimmed].entries()) {
    if (char === '/') escaped += '-';
    else if (/[A-Za-z0-9:_]/.test(char) || (char === '.' && at > 0)) escaped += char;
    else escaped += `\\x${char.charCodeAt(0).toString(16).padStart(2, '0')}`;
  }
  return escaped;
}

/** Undoes the escaping in a unit's name. A path lacks its first slash. */
export const unescapeName = (text: string): string =>
  text
    .replace(/-/g, '/')
    .replace(/\\x([0-9a-f]{2})/g, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)));

/** The path that a device unit stands for. */
export const devicePathOf = (unit: string): string => `/${unescapeName(unit.replace(/\.device$/, ''))}`;

/** The unit type: the suffix without its dot. */
export function unitType(name: string): string {
  return name.slice(name.lastIndexOf('.') + 1);
}

/** Name parts of a template or its instance: `getty@tty1.service` is prefix `getty`, instance `tty1`. */
export function templateOf(name: string): { prefix: string; instance: string; template: string } | undefined {
  const at = name.indexOf('@');
  if (at < 0) return undefined;
  const dot = name.lastIndexOf('.');
  const instance = name.slice(at + 1, dot);
  return { prefix: name.slice(0, at), instance, template: `${name.slice(0, at)}@${name.slice(dot)}` };
}

/** Resolves specifiers (`%i`, `%n` …) of a unit's settings. */
export function expandSpecifiers(text: string, unit: string, hostname: string): string {
  if (!text.includes('%')) return text;
  const dot = unit.lastIndexOf('.');
  const parts = templateOf(unit);
  const unescaped = (part: string) =>
    part
      .replace(/-/g, '/')
      .replace(/\\x([0-9a-f]{2})/g, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)));
  return text.replace(/%(.)/g, (whole, letter: string) => {
    switch (letter) {
      case 'n':
        return unit;
      case 'N':
        return unit.slice(0, dot);
      case 'p':
        return parts?.prefix ?? unit.slice(0, dot);
      case 'i':
        return parts?.instance ?? '';
      case 'I':
        return unescaped(parts?.instance ?? '');
      case 'f':
        return `/${unescaped(parts?.instance ?? '')}`;
      case 'H':
        return hostname;
      case 't':
        return '/run';
      case 'S':
        return '/var/lib';
      case '%':
        return '%';
      default:
        return whole;
    }
  });
}
