import type { TableStyle } from './table';

const total = (widths: readonly number[]): number => widths.reduce((sum, width) => sum + width, 0);

/** One space between columns: systemctl, df. */
export const plain: TableStyle = { between: ' ' };

/** Like `plain`, with the last column padded too: ss, dmsetup. */
export const filled: TableStyle = { between: ' ', last: 'filled' };

/** util-linux: lsblk, findmnt, column. */
export const utilLinux: TableStyle = { between: ' ', headingsCount: true };

/** virsh: a rule that is two cells longer than the headings. */
export const virsh: TableStyle = {
  start: ' ',
  between: '   ',
  rule: (widths) => '-'.repeat(total(widths) + 3 * widths.length),
};

/** nmcli: every column is padded, and each line ends with a space. */
export const nmcli: TableStyle = { between: '  ', end: ' ', last: 'filled', empty: '--' };

/** nmcli with `--pretty`. */
export const nmcliPretty: TableStyle = {
  ...nmcli,
  rule: (widths) => '-'.repeat(total(widths) + 2 * widths.length - 1),
};

/** LVM's reports. */
export const lvm: TableStyle = { ...filled, start: '  ' };

/** parted. */
export const parted: TableStyle = { between: '  ', last: 'trimmed' };

/** mysql on a terminal. */
export const mysql: TableStyle = {
  start: '| ',
  between: ' | ',
  end: ' |',
  last: 'filled',
  boxed: true,
  rule: (widths) => `+${widths.map((width) => '-'.repeat(width + 2)).join('+')}+`,
};
