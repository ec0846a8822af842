import { memoize } from '../../kernel/memoize';
import { entryOf } from '../../kernel/records';
import { profileOf } from '../../machine/distribution/profile';
import { readFileIfThere } from '../../machine/files';
import { BoundedRegExp } from '../../text/regex/bounded-regexp';
import type { Machine } from '../../world/machine';
import { listOf, nodeAt, overlay, ParseError, parseText, type Section } from './text';

export const LVM_CONF = '/etc/lvm/lvm.conf';
export const LOCAL_CONF = '/etc/lvm/lvmlocal.conf';

/** A configuration error that stops every LVM command. The message is the command's entire output. */
export class ConfigError extends Error {
  override readonly name: string = 'ConfigError';
}

/** It stops only the commands that look at disks. */
export class FilterError extends ConfigError {
  override readonly name = 'FilterError';
}

/** Returns the default values of the LVM settings that are simulated. */
export function defaultSettings(machine: Machine): Section {
  return parseText(defaultsText(machine));
}

function defaultsText(machine: Machine): string {
  return `config { checks=1 }
    devices { use_devicesfile=${Number(profileOf(machine).lvm.useDevicesFile)} devicesfile="system.devices" filter=["a|.*|"] global_filter=["a|.*|"]
      scan_lvs=0 multipath_component_detection=1 }
    backup { backup=1 archive=1 }
    global { units="r" event_activation=1 use_lvmlockd=0 system_id_source="none" }
    local { system_id="" }`;
}

/** What has replaced each value of `global/locking_type`. */
const LOCKING_TYPES: Readonly<Record<string, string>> = {
  0: '--nolocking',
  2: 'file locking',
  3: 'file locking',
  4: '--sysinit --readonly',
  5: '--nolocking',
};

/** Parses LVM configuration text, with caching. Throws ParseError. */
const parsed = memoize((text: string) => {
  const duplicates: string[] = [];
  return { settings: parseText(text, (name) => duplicates.push(name)), duplicates };
});

/** An LVM filter rule, which accepts or rejects devices whose path matches a pattern. */
export interface FilterRule {
  readonly accepts: boolean;
  readonly pattern: RegExp;
}

/** LVM's settings on a machine. */
export class Config {
  /** The settings from the configuration files and the command line, without defaults. */
  readonly given: Section = new Map();
  /** Configuration warnings that every LVM command prints. */
  readonly warnings: string[] = [];
  readonly systemId: string;
  readonly #defaults: Section;

  /**
   * Reads lvm.conf and lvmlocal.conf, then applies `override`. `devices` has the paths of the option --devices, which
   * replace the devices file and the filters. Throws ConfigError.
   */
  constructor(
    machine: Machine,
    override: Section = new Map(),
    readonly devices?: readonly string[],
  ) {
    this.#defaults = parsed(defaultsText(machine)).settings;
    for (const path of [LVM_CONF, LOCAL_CONF]) {
      try {
        const { settings, duplicates } = parsed(readFileIfThere(machine, path) ?? '');
        for (const name of duplicates) this.warnings.push(`WARNING: Ignoring duplicate config value: ${name}`);
        overlay(this.given, settings);
      } catch (error) {
        if (!(error instanceof ParseError)) throw error;
        // LVM sets up its own logging, which indents, once it has read lvm.conf.
        const indent = path === LVM_CONF ? '' : '  ';
        throw new ConfigError(`${indent}${error.message}\n  Failed to load config file ${path}`);
      }
    }
    overlay(this.given, override);
    this.systemId = this.#findSystemId(machine);
    this.#warnOfLockingType();
  }

  /**
   * Returns a setting as a list, or undefined if it is unset. LVM treats an unset list differently from an empty one.
   */
  list(path: string): string[] | undefined {
    const node = nodeAt(this.given, path) ?? nodeAt(this.#defaults, path);
    return node === undefined ? undefined : listOf(node);
  }

  text(path: string): string {
    return this.list(path)?.[0] ?? '';
  }

  isOn(path: string): boolean {
    return /^(y|yes|on|true|-?0*[1-9]\d*)$/i.test(this.text(path));
  }

  /** Parses the rules of `devices/filter` or `devices/global_filter`. Throws ConfigError. */
  filter(name: string): FilterRule[] {
    const failure = (...lines: string[]) =>
      new FilterError([...lines, 'Failed to create regex device filter'].map((line) => `  ${line}`).join('\n'));

    const rules = this.list(`devices/${name}`) ?? [];
    if (rules.length === 0) throw failure('Filter patterns must be enclosed in quotes.');

    return rules.map((rule) => {
      const [kind, opening = ''] = rule;
      const invalid = `Invalid filter pattern "${rule}".`;
      if (kind !== 'a' && kind !== 'r') throw failure("Pattern must begin with 'a' or 'r'.", invalid);
      if (rule.length < 3 || !rule.endsWith(entryOf({ '(': ')', '[': ']', '{': '}' }, opening) ?? opening))
        throw failure('Invalid separator at end of regex.', invalid);
      try {
        return { accepts: kind === 'a', pattern: new BoundedRegExp(rule.slice(2, -1)) };
      } catch (error) {
        if (!(error instanceof SyntaxError)) throw error;
        const unclosed = "missing ')' in regular expression";
        throw failure(unclosed, unclosed, 'Parse error in regex', "Couldn't parse regex");
      }
    });
  }

  /** Whether a VG with this system id is another host's. */
  isForeign(systemId: string): boolean {
    if (systemId === '' || systemId === this.systemId) return false;
    return this.systemId === '' || !this.list('local/extra_system_ids')?.includes(systemId);
  }

  /** Undefined, with a warning, if it is empty or a number. */
  #string(path: string): string | undefined {
    const given = nodeAt(this.given, path);
    const first = Array.isArray(given) ? given[0] : given;
    if (given === undefined || (typeof first === 'string' && first !== '')) return this.text(path);

    this.warnings.push(`  WARNING: Ignoring unsupported value for ${path}.`);
    return undefined;
  }

  /** Guides for clvmd still set it. */
  #warnOfLockingType(): void {
    const type = this.text('global/locking_type');
    const instead = entryOf(LOCKING_TYPES, type);
    if (type === '3') this.warnings.push('  WARNING: see lvmlockd(8) for information on using cluster/clvm VGs.');
    if (instead) this.warnings.push(`  WARNING: locking_type (${type}) is deprecated, using ${instead}.`);
  }

  #findSystemId(machine: Machine): string {
    const source = this.#string('global/system_id_source') ?? 'none';
    const kind = source.toLowerCase();
    if (kind !== 'lvmlocal' && this.text('local/system_id') !== '')
      this.warnings.push(
        `  WARNING: local/system_id is set, so should global/system_id_source be "lvmlocal" not "${source}"?`,
      );

    if (kind === 'none') return '';
    const firstLine = (path: string) => /^\s*([^#\s].*)/m.exec(readFileIfThere(machine, path) ?? '')?.[1] ?? '';
    let found: string | undefined;
    if (kind === 'uname') found = machine.hostname;
    else if (kind === 'lvmlocal') found = this.text('local/system_id');
    else if (kind === 'machineid') found = firstLine('/etc/machine-id');
    else if (kind === 'file') found = firstLine(this.text('global/system_id_file'));
    if (found === undefined) this.warnings.push(`  WARNING: Unrecognised system_id_source "${source}".`);
    else if (found.startsWith('localhost'))
      this.warnings.push('  WARNING: system ID may not begin with the string "localhost".');
    else if (systemIdOf(found) !== '') return systemIdOf(found);
    this.warnings.push(`  WARNING: No system ID found from system_id_source ${source}.`);
    return '';
  }
}

/** Strips the characters that are not allowed in an LVM system ID. */
export const systemIdOf = (text: string): string => text.replace(/^[^a-z\d]+|[^\w.+-]/gi, '');
