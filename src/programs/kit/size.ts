import { DECIMAL, type QuantityDialect } from '../../machine/quantity';

/** Maps `K`, `M`, `G` …, each followed by `ending`, to successive powers of `base`. */
function powers(base: number, letters: string, ending = ''): Record<string, number> {
  return Object.fromEntries([...letters].map((letter, at) => [letter + ending, base ** (at + 1)]));
}

/** GNU's suffixes for these letters: `10M` and `10MiB` are binary, `10MB` is decimal. */
function gnuUnits(letters: string): Record<string, number> {
  return { ...powers(1024, letters), ...powers(1024, letters, 'iB'), ...powers(1000, letters, 'B') };
}

/** Sizes as `truncate` accepts them. All size dialects yield bytes. */
export const truncateSize: QuantityDialect = {
  units: { '': 1, ...gnuUnits('KMGTPE'), ...gnuUnits('kmgt') },
};

/** Counts as `head` and `tail` accept them. */
export const headCount: QuantityDialect = {
  units: { '': 1, b: 512, ...gnuUnits('KMGTPE'), ...gnuUnits('km') },
};

/** libguestfs and qemu-img: `30G`, `1.5T`. */
export const imageSize: QuantityDialect = {
  units: { '': 1, b: 1, ...powers(1024, 'kmgt') },
  anyCase: true,
  number: DECIMAL,
};

/** Sizes in libvirt's XML. A number without a unit is in KiB. */
export const libvirtSize: QuantityDialect = {
  units: {
    '': 1024,
    b: 1,
    bytes: 1,
    ...powers(1024, 'kmgtpe'),
    ...powers(1024, 'kmgtpe', 'ib'),
    ...powers(1000, 'kmgtpe', 'b'),
  },
  anyCase: true,
};

/** systemd's memory limits. */
export const memorySize: QuantityDialect = {
  units: { '': 1, ...powers(1024, 'KMGTPE') },
  number: DECIMAL,
  endless: /^infinity$/,
};

/** How a program formats human-readable sizes. */
export interface SizeStyle {
  readonly base: 1000 | 1024;
  /** Units from bytes upwards. */
  readonly units: readonly string[];
  /** Formats the number before the unit. It is not used for plain bytes, which are always integers. */
  readonly number: (value: number) => string;
  /** The value at which the next unit takes over. Defaults to `base`. */
  readonly limit?: number;
  /** Whether a value that rounds up to `base` is shown in the next unit. */
  readonly carry?: boolean;
}

const tenths = (value: number, round: (value: number) => number): number => round(value * 10) / 10;

/** Rounds up, with one decimal below ten: `9.9K`, `11K`. */
function gnuNumber(value: number): string {
  const shown = tenths(value, Math.ceil);
  return shown < 10 ? shown.toFixed(1) : String(Math.ceil(value));
}

/** `ls -h`, `df -h`, `du -h`. */
export const gnuBinary: SizeStyle = {
  base: 1024,
  units: ['', 'K', 'M', 'G', 'T', 'P', 'E'],
  number: gnuNumber,
  carry: true,
};

/** `df -H`, `ls --si`. */
export const gnuDecimal: SizeStyle = { ...gnuBinary, base: 1000, units: ['', 'k', 'M', 'G', 'T', 'P', 'E'] };

/** lsblk and findmnt: one decimal, omitted if it is zero. */
export const utilLinuxSize: SizeStyle = {
  base: 1024,
  units: ['B', 'K', 'M', 'G', 'T', 'P', 'E'],
  number: (value) => String(tenths(value, Math.round)),
};

/** systemd: always one decimal, rounded down. */
export const systemdSize: SizeStyle = {
  base: 1024,
  units: ['B', 'K', 'M', 'G', 'T', 'P', 'E'],
  number: (value) => tenths(value, Math.floor).toFixed(1),
};

/** `free -h`. */
export const freeSize: SizeStyle = {
  base: 1024,
  units: ['B', 'Ki', 'Mi', 'Gi', 'Ti', 'Pi'],
  number: (value) => (value < 10 ? value.toFixed(1) : String(Math.floor(value))),
};

/** dnf: a space before the unit, and no unit for bytes. */
export const dnfSize: SizeStyle = {
  base: 1024,
  units: ['  ', ' k', ' M', ' G'],
  number: (value) => (value < 9.95 ? value.toFixed(1) : String(Math.round(value))),
};

/** virt-builder. */
export const libguestfsSize: SizeStyle = { ...systemdSize, number: (value) => value.toFixed(1) };

/** qemu-img: three significant digits. */
export const qemuSize: SizeStyle = {
  base: 1024,
  limit: 1000,
  units: [' B', ' KiB', ' MiB', ' GiB', ' TiB', ' PiB'],
  number: (value) => String(Number(value.toPrecision(3))),
};

/** scp's progress meter. */
export const scpSize: SizeStyle = {
  base: 1024,
  limit: 10_000,
  units: ['  ', 'KB', 'MB', 'GB', 'TB'],
  number: (value) => String(Math.floor(value)),
};

/** Formats a number of bytes in the given style. */
export function formatSize(bytes: number, { base, limit = base, units, number, carry }: SizeStyle): string {
  let value = bytes;
  let at = 0;
  while (value >= limit && at < units.length - 1) {
    value /= base;
    at++;
  }
  if (at === 0) return `${Math.round(value)}${units[0] ?? ''}`;
  const shown = number(value);
  if (carry && Number(shown) >= base && at < units.length - 1) return number(1) + (units[at + 1] ?? '');
  return shown + (units[at] ?? '');
}
