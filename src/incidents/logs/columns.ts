/** Log collectors and templates of rsyslog write a line's header as columns. */

const HEADER =
  /^(\d{4}-\d\d-\d\d[T ][\d:.+Z-]{8,24}) ?([,;|\t])(.{1,200}?)\2 *([\w.:()-]+\[\d+\]|kernel|systemd):? ?\2 */;
const LEVEL_OR_FACILITY =
  /^(?:(?:emerg|alert|crit|err|error|warn|warning|notice|info|debug|kern|user|daemon|syslog|local\d)(?:\.|$))*$/i;

/** The row in syslog's layout. If the host's column is in doubt, it stays as it is, so that no two nodes pass for one. */
export function withoutColumns(row: string): string {
  const [header, stamp, separator = '', middle = '', program] = HEADER.exec(row) ?? [];
  if (!header) return row;
  const others = middle.split(separator).filter((column) => !LEVEL_OR_FACILITY.test(column.trim()));
  const host = others.join(separator).trim();
  return /^[\w.-]+$/.test(host) ? `${stamp} ${host} ${program}: ${row.slice(header.length)}` : row;
}
