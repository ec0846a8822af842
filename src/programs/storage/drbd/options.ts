import { readRate } from '../../../storage/drbd/resync';

export const HANDLERS =
  'after-resync-target before-resync-target fence-peer initial-split-brain out-of-sync split-brain unfence-peer'.split(
    ' ',
  );

const FENCING = 'fencing=dont-care|resource-only|resource-and-stonith';
const RATES = 'resync-rate# c-plan-ahead# c-max-rate# c-min-rate# c-fill-target# c-delay-target# al-extents#';

/** The options of each section. Behind a name: `#` for a size or count, `%` for a time, `?` for yes or no, `=` and its choices. */
const SECTIONS = new Map(
  Object.entries({
    global: 'usage-count=yes|no|ask udev-always-use-vnr? minor-count# dialog-refresh% disable-ip-verification?',
    options:
      'auto-promote? quorum=off|majority|all|1|2|3|4 on-no-quorum=io-error|suspend-io on-no-data-accessible=io-error cpu-mask',
    net: `protocol=A|B|C allow-two-primaries? ${FENCING} cram-hmac-alg shared-secret verify-alg csums-alg data-integrity-alg
      after-sb-0pri=disconnect|discard-younger-primary|discard-older-primary|discard-zero-changes|discard-least-changes
      after-sb-1pri=disconnect|consensus|discard-secondary after-sb-2pri=disconnect rr-conflict=disconnect transport=tcp
      ping-int% ping-timeout% timeout% connect-int% ko-count# max-buffers# max-epoch-size# sndbuf-size# rcvbuf-size#`,
    disk: `on-io-error=detach ${FENCING} ${RATES} disk-barrier? disk-flushes? md-flushes?`,
    syncer: `rate# verify-alg csums-alg ${RATES}`,
    startup: 'wfc-timeout% degr-wfc-timeout% outdated-wfc-timeout%',
    handlers: `${HANDLERS.join(' ')} pri-on-incon-degr pri-lost-after-sb local-io-error`,
  }).map(([section, list]) => [
    section,
    new Map(list.split(/\s+/).map((word) => [word.replace(/[#%?=].*/, ''), word.replace(/^[\w-]+/, '')])),
  ]),
);

/** Those that a resource can have, in the order of a dump. */
export const SECTION_NAMES = [...SECTIONS.keys()].slice(1);

export const optionsOf = (section: string): ReadonlyMap<string, string> => SECTIONS.get(section) ?? new Map();

/** What was expected in the place of a value; undefined: it is good. */
export function expectedOf(kind: string, value: string): string | undefined {
  if (kind === '#' || kind === '%')
    return (kind === '%' ? /^\d+$/.test(value) : readRate(value) !== undefined) ? undefined : 'a number';
  const choices = kind === '?' ? ['yes', 'no'] : kind.slice(1).split('|');
  return kind === '' || choices.includes(value) ? undefined : choices.join(' | ');
}
