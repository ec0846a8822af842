/** Values that mean the same to the cluster. */

const BOOLEANS = [
  ['true', 'yes', 'on'],
  ['false', 'no', 'off'],
];
const INFINITIES = [
  ['INFINITY', '1000000', '+INFINITY'],
  ['-INFINITY', '-1000000'],
];
export const DURATIONS = [
  'interval',
  'timeout',
  'failure-timeout',
  'pcmk_delay_base',
  'pcmk_delay_max',
  'stonith-timeout',
  'stonith-watchdog-timeout',
  'cluster-recheck-interval',
  'priority-fencing-delay',
];

/** The ports of firewalld's services that have only one. */
export const SERVICE_PORTS: ReadonlyMap<string, string> = new Map([
  ['http', '80/tcp'],
  ['https', '443/tcp'],
  ['mysql', '3306/tcp'],
  ['iscsi-target', '3260/tcp'],
]);

const mapperName = (name: string) => name.replaceAll('-', '--');

/** The other ways to write the value of one of Pacemaker's settings, or of a Filesystem's parameter. */
export function equivalentValues(name: string, value: string): string[] {
  const synonyms = [...BOOLEANS, ...INFINITIES].find((each) => each.includes(value));
  if (synonyms) return synonyms.filter((other) => other !== value);
  if (DURATIONS.includes(name) && /^\d+s?$/.test(value))
    return [value.endsWith('s') ? value.slice(0, -1) : `${value}s`];
  if (name === 'directory' && /^\/[\w/.-]+$/.test(value))
    return [value.endsWith('/') ? value.slice(0, -1) : `${value}/`];
  const [, group, volume = ''] = /^\/dev\/(?!(?:mapper|disk|drbd|md)\/)([\w-]+)\/([\w-]+)$/.exec(value) ?? [];
  return name === 'device' && group ? [`/dev/mapper/${mapperName(group)}-${mapperName(volume)}`] : [];
}
