import { entryOf } from '../../../kernel/records';
import { namesIn } from '../../../kernel/support';
import { readRate } from '../../../storage/drbd/resync';

export const HANDLERS =
  'after-resync-target before-resync-target fence-peer initial-split-brain out-of-sync split-brain unfence-peer'.split(
    ' ',
  );

/** Handlers that can be configured, but that nothing here calls. */
const UNCALLED_HANDLERS =
  'before-resync-source disconnected local-io-error pri-lost pri-lost-after-sb pri-on-incon-degr quorum-lost';

const FENCING = 'fencing=dont-care|resource-only|resource-and-stonith';
const RATES = 'resync-rate# c-plan-ahead# c-max-rate# c-min-rate# c-fill-target# c-delay-target#';
const VOTES = `off|majority|all|${Array.from({ length: 32 }, (_, at) => at + 1).join('|')}`;

/** The options of each section. Behind a name: `#` for a size or count, `%` for a time, `?` for yes or no, `=` and its choices. */
const SECTIONS = new Map(
  Object.entries({
    global: `usage-count=yes|no|ask udev-always-use-vnr? minor-count# dialog-refresh% disable-ip-verification?
      cmd-timeout-short% cmd-timeout-medium% cmd-timeout-long%`,
    options: `auto-promote? quorum=${VOTES} quorum-minimum-redundancy=${VOTES} on-no-quorum=io-error|suspend-io
      on-no-data-accessible=io-error|suspend-io on-suspended-primary-outdated=disconnect|force-secondary cpu-mask
      auto-promote-timeout% peer-ack-window# peer-ack-delay% twopc-timeout% twopc-retry-timeout% max-io-depth#`,
    net: `protocol=A|B|C allow-two-primaries? ${FENCING} cram-hmac-alg shared-secret verify-alg csums-alg data-integrity-alg
      after-sb-0pri=disconnect|discard-younger-primary|discard-older-primary|discard-zero-changes|discard-least-changes|discard-local|discard-remote
      after-sb-1pri=disconnect|consensus|discard-secondary|call-pri-lost-after-sb|violently-as0p
      after-sb-2pri=disconnect|call-pri-lost-after-sb|violently-as0p always-asbp?
      rr-conflict=disconnect|call-pri-lost|violently|retry-connect|auto-discard transport=tcp|rdma
      ping-int% ping-timeout% timeout% connect-int% socket-check-timeout% ko-count# max-buffers# max-epoch-size#
      sndbuf-size# rcvbuf-size# unplug-watermark# tcp-cork? use-rle? csums-after-crash-only? allow-remote-read?
      on-congestion=block|pull-ahead|disconnect congestion-fill# congestion-extents#`,
    disk: `on-io-error=pass_on|call-local-io-error|detach ${FENCING} ${RATES} al-extents# al-updates? disk-barrier?
      disk-flushes? disk-drain? md-flushes? no-disk-barrier? no-disk-flushes? no-disk-drain? no-md-flushes? disk-timeout%
      size# resync-after read-balancing rs-discard-granularity# discard-zeroes-if-aligned? disable-write-same? bitmap?`,
    syncer: `rate# verify-alg csums-alg ${RATES} al-extents#`,
    startup: 'wfc-timeout% degr-wfc-timeout% outdated-wfc-timeout% wait-after-sb? stacked-timeouts? become-primary-on',
    handlers: `${HANDLERS.join(' ')} ${UNCALLED_HANDLERS}`,
  }).map(([section, list]) => [
    section,
    new Map(list.split(/\s+/).map((word) => [word.replace(/[#%?=].*/, ''), word.replace(/^[\w-]+/, '')])),
  ]),
);

/** Those that a resource can have, in the order of a dump. */
export const SECTION_NAMES = [...SECTIONS.keys()].slice(1);

export const optionsOf = (section: string): ReadonlyMap<string, string> => SECTIONS.get(section) ?? new Map();

/** The options that only one version has, as `SECTION/NAME`. */
const ONLY_IN_8 = namesIn('disk/fencing net/unplug-watermark syncer/rate');
const ONLY_IN_9 = namesIn(`net/fencing net/transport net/allow-remote-read disk/bitmap handlers/disconnected
  handlers/quorum-lost options/auto-promote options/auto-promote-timeout options/quorum options/on-no-quorum
  options/quorum-minimum-redundancy options/on-suspended-primary-outdated options/peer-ack-window options/peer-ack-delay
  options/twopc-timeout options/twopc-retry-timeout options/max-io-depth`);

/** Undefined if that version has no such option there. */
export function kindOf(section: string, name: string, isDrbd9: boolean): string | undefined {
  const foreign = isDrbd9 ? ONLY_IN_8 : ONLY_IN_9;
  return foreign.includes(`${section}/${name}`) ? undefined : optionsOf(section).get(name);
}

/** An option's section in DRBD 8.4, followed by `?` for a flag. */
export function sectionOf(name: string): string | undefined {
  const section = SECTION_NAMES.find((each) => kindOf(each, name, false) !== undefined);
  return section && (optionsOf(section).get(name) === '?' ? `${section}?` : section);
}

/** What was expected in the place of a value; undefined: it is good. */
export function expectedOf(kind: string, value: string): string | undefined {
  if (kind === '#' || kind === '%')
    return (kind === '%' ? /^\d+$/.test(value) : readRate(value) !== undefined) ? undefined : 'a number';
  const choices = kind === '?' ? ['yes', 'no'] : kind.slice(1).split('|');
  return kind === '' || choices.includes(value) ? undefined : choices.join(' | ');
}

/** The first option whose value is none of its choices. DRBD 8.4's parser lets these pass. */
export function invalidChoice(options: Readonly<Record<string, string>>): [name: string, value: string] | undefined {
  const choicesOf = (name: string) => SECTION_NAMES.map((section) => optionsOf(section).get(name)).find(Boolean) ?? '';

  return Object.entries(options).find(([name, value]) => {
    // The policy `discard-node-NAME` names a host, so it can't be listed.
    if (name === 'after-sb-0pri' && value.startsWith('discard-node-')) return false;
    return choicesOf(name).startsWith('=') && expectedOf(choicesOf(name), value);
  });
}

/** DRBD's limits. Times are in the option's own unit. */
const RANGES: Readonly<Record<string, readonly [least: number, most: number]>> = {
  'al-extents': [67, 65534],
  'connect-int': [1, 120],
  'ko-count': [0, 200],
  'max-buffers': [32, 131072],
  'max-epoch-size': [1, 20000],
  'ping-int': [1, 120],
  'ping-timeout': [1, 300],
  timeout: [1, 600],
};

export const rangeOf = (name: string): readonly [least: number, most: number] =>
  entryOf(RANGES, name) ?? [0, Number.POSITIVE_INFINITY];
