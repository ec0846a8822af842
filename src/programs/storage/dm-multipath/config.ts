import { recover } from '../../../kernel/expected-errors';
import { entryOf } from '../../../kernel/records';
import { profileOf } from '../../../machine/distribution/profile';
import { peekInode, readFileIfThere } from '../../../machine/files';
import { LenientRegExp } from '../../../text/regex/bounded-regexp';
import type { Machine } from '../../../world/machine';
import type { BlockDevice } from '../../../world/storage';
import { Parser, type Section, valueIn } from './parser';

export const CONFIG = '/etc/multipath.conf';

/** The built-in values of the main settings. */
export const DEFAULTS = {
  polling_interval: '5',
  path_selector: 'service-time 0',
  path_grouping_policy: 'failover',
  features: '0',
  fast_io_fail_tmo: '5',
  user_friendly_names: 'no',
  alias_prefix: 'mpath',
  find_multipaths: 'off',
  recheck_wwid: 'no',
} as const;

/** The built-in entry for Linux's own target. Like every entry of `devices`, it overrides `defaults`. */
const LIO: Section = {
  path: 'devices/device',
  lines: [
    ['vendor', '(LIO-ORG|SUSE)'],
    ['product', '.*'],
    ['path_grouping_policy', 'group_by_prio'],
    ['hardware_handler', '1 alua'],
    ['prio', 'alua'],
    ['failback', 'immediate'],
    ['no_path_retry', '12'],
  ],
};

export const wwidOf = ({ drive }: BlockDevice): string => `3${drive?.wwn}`;

function matches(pattern = '', text = ''): boolean {
  return recover(
    SyntaxError,
    false,
    () => pattern === '*' || new LenientRegExp(pattern.replace(/^!/, '')).test(text) !== pattern.startsWith('!'),
  );
}

/** multipath.conf and the files of its config_dir. What is wrong in it is told and passed over. */
export class Config {
  readonly problems: string[] = [];
  /** Red Hat's build then blacklists all devices. */
  readonly isMissing: boolean;
  readonly defaults: Readonly<Record<keyof typeof DEFAULTS, string>>;
  readonly builtIn: readonly Section[];
  readonly sections: Section[] = [];
  hasFailed = false;

  constructor(machine: Machine) {
    const { isRedHatBuild, findMultipaths, knowsLio } = profileOf(machine).multipath;
    this.isMissing = isRedHatBuild && readFileIfThere(machine, CONFIG) === undefined;
    this.defaults = { ...DEFAULTS, find_multipaths: findMultipaths };
    this.builtIn = knowsLio ? [LIO] : [];

    this.#read(machine, CONFIG);
    const folder = this.settings.findLast(([keyword]) => keyword === 'config_dir')?.[1] ?? '/etc/multipath/conf.d';
    const listed = folder === '' ? undefined : peekInode(machine, folder);
    for (const name of listed?.kind === 'directory' ? Object.keys(listed.entries).sort() : [])
      if (name.endsWith('.conf')) this.#read(machine, `${folder}/${name}`);
  }

  #read(machine: Machine, path: string): void {
    const parser = new Parser(path, readFileIfThere(machine, path) ?? '', profileOf(machine).multipath.isRedHatBuild);
    this.problems.push(...parser.problems);
    this.sections.push(...parser.sections);
    this.hasFailed ||= parser.hasFailed;
  }

  /** Every setting in the file, whatever its section. */
  get settings(): [keyword: string, value: string][] {
    return this.sections.flatMap(({ lines }) => lines);
  }

  /** The sections of a kind that are about a disk. */
  #about(disk: BlockDevice, path: string): Section[] {
    return [...this.builtIn, ...this.sections].filter((section) => {
      if (section.path !== path) return false;
      if (path.endsWith('/multipath')) return valueIn(section, 'wwid') === wwidOf(disk);
      if (path === 'devices/device' && !(valueIn(section, 'vendor') && valueIn(section, 'product'))) return false;
      return (
        matches(valueIn(section, 'vendor'), disk.drive?.vendor) &&
        matches(valueIn(section, 'product'), disk.drive?.model)
      );
    });
  }

  /** The most particular setting for a disk. */
  value(disk: BlockDevice, keyword: string): string | undefined {
    const sections = ['defaults', 'devices/device', 'overrides', 'multipaths/multipath'].flatMap((path) =>
      this.#about(disk, path),
    );
    return sections.map((section) => valueIn(section, keyword)).findLast(Boolean);
  }

  isBlacklisted(disk: BlockDevice): boolean {
    const facts: Record<string, string> = {
      devnode: disk.name,
      wwid: wwidOf(disk),
      protocol: 'scsi:iscsi',
      property: 'ID_WWN',
    };
    const kinds = (list: string) => [
      ...this.#about(disk, `${list}/device`).map(() => 'device'),
      ...this.#about(disk, list).flatMap(({ lines }) =>
        lines.flatMap(([kind, pattern]) => (matches(pattern, entryOf(facts, kind)) ? kind : [])),
      ),
    ];
    // An exception lifts only entries of its own kind.
    return this.isMissing || kinds('blacklist').some((kind) => !kinds('blacklist_exceptions').includes(kind));
  }
}
