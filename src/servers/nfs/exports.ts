import { isUnsimulated, type Setting, type SupportTable } from '../../kernel/support';
import { normalizePath } from '../../machine/files';
import { isUnder, mountTable, unescapeField } from '../../storage/mounts';
import type { Machine } from '../../world/machine';

/** A directory as one client, or a set of them, may have it. */
export interface Export {
  readonly path: string;
  readonly client: string;
  /** As they were given: of those that contradict each other the last counts. */
  readonly options: readonly string[];
}

/** In the order of etab; of each pair the first is the default. */
const SWITCHES = [
  ['ro', 'rw'],
  ['sync', 'async'],
  ['wdelay', 'no_wdelay'],
  ['hide', 'nohide'],
  ['nocrossmnt', 'crossmnt'],
  ['secure', 'insecure'],
  ['root_squash', 'no_root_squash'],
  ['no_all_squash', 'all_squash'],
  ['no_subtree_check', 'subtree_check'],
  ['secure_locks', 'insecure_locks'],
  ['acl', 'no_acl'],
  ['no_pnfs', 'pnfs'],
] as const;

type Switch = (typeof SWITCHES)[number][number];

export const NOBODY = 65534;
/** These belong to a security flavour, and stand behind it. */
const OF_FLAVOUR = /^(r[ow]|(in)?secure|.*squash)$/;
const UNSHOWN = [
  'no_wdelay',
  'nocrossmnt',
  'subtree_check',
  'secure_locks',
  'acl',
  'no_pnfs',
  `anonuid=${NOBODY}`,
  `anongid=${NOBODY}`,
];

function switchesOf({ options }: Export): Switch[] {
  return SWITCHES.map(([usual, other]) => (options.lastIndexOf(other) > options.lastIndexOf(usual) ? other : usual));
}

export const hasSwitch = (entry: Export, name: Switch) => switchesOf(entry).includes(name);

/** The value of the last `name=value` among options. */
export function optionValue(options: readonly string[], name: string): string | undefined {
  return options.findLast((word) => word.startsWith(`${name}=`))?.slice(name.length + 1);
}

export const givenFsid = ({ options }: Export) => optionValue(options, 'fsid')?.replace(/^root$/, '0');
export const needsMountPoint = ({ options }: Export) => options.includes('mp') || options.includes('mountpoint');

/** The bits that exportfs shows for an export. */
const FLAGS: readonly (readonly [Switch, number])[] = [
  ['ro', 0x1],
  ['insecure', 0x2],
  ['root_squash', 0x4],
  ['all_squash', 0x8],
  ['async', 0x10],
  ['wdelay', 0x20],
  ['nohide', 0x200],
  ['no_subtree_check', 0x400],
  ['insecure_locks', 0x800],
  ['crossmnt', 0x4000],
];
const FSID_FLAG = 0x2000;

export function flagsOf(entry: Export): number {
  const switches = FLAGS.reduce((sum, [name, bit]) => (hasSwitch(entry, name) ? sum + bit : sum), 0);
  return givenFsid(entry) === undefined ? switches : switches + FSID_FLAG;
}

/** All options, as etab has them; `isBrief`: as `exportfs -v` does. */
export function spelledOut(entry: Export, isBrief = false): string[] {
  const switches = switchesOf(entry);
  const fsid = givenFsid(entry);
  const general = [
    ...switches,
    ...(fsid === undefined ? [] : [`fsid=${fsid}`]),
    ...(needsMountPoint(entry) ? ['mountpoint'] : []),
    ...['anonuid', 'anongid'].map((name) => `${name}=${optionValue(entry.options, name) ?? NOBODY}`),
  ];
  return [
    ...general.filter((word) => !isBrief || !(OF_FLAVOUR.test(word) || UNSHOWN.includes(word))),
    `sec=${optionValue(entry.options, 'sec') ?? 'sys'}`,
    ...switches.filter((word) => OF_FLAVOUR.test(word)),
  ];
}

export function etabLine(entry: Export): string {
  const path = entry.path.replace(/[ \t\n"#\\]/g, (sign) => `\\${sign.charCodeAt(0).toString(8).padStart(3, '0')}`);
  return `${path}\t${entry.client}(${spelledOut(entry).join(',')})`;
}

const OTHER_OPTIONS = /^((mp|mountpoint)(=.+)?|(no_)?auth_nlm|nordirplus|security_label|(refer|replicas)=.+)$/;

/** The options of /etc/exports. `mountpoint` works without a path. */
export const EXPORT_OPTIONS: SupportTable = {
  works: 'ro rw sync async secure insecure root_squash no_root_squash all_squash no_all_squash anonuid anongid fsid',
  harmless: `wdelay no_wdelay hide nocrossmnt subtree_check no_subtree_check secure_locks insecure_locks auth_nlm no_auth_nlm acl
    no_acl no_pnfs nordirplus`,
  unsimulated: 'crossmnt nohide pnfs security_label refer replicas sec=sys mp=on mountpoint=on',
  decisive: 'crossmnt nohide sec',
};

export function settingOf(option: string): Setting {
  const [name = '', value = 'on'] = option.split('=');
  return [name, value];
}

/** The options that make a difference on a server. `crossmnt` makes none unless something is mounted below the export. */
export function relevantOptions(server: Machine, { path, options }: Export): string[] {
  const hasMountBelow = () => mountTable(server).some(({ target }) => target !== path && isUnder(target, path));
  return options.filter((word) => word !== 'crossmnt' || hasMountBelow());
}

/** What an export asks for that has no effect here. */
export function unsimulatedParts(server: Machine, entry: Export): string[] {
  const { client } = entry;
  return [
    ...(clientKind(client) === 'netgroup' ? [`the netgroup ${client}`] : []),
    ...(client.includes(':') ? ['NFS over IPv6'] : []),
    ...relevantOptions(server, entry)
      .filter((word) => isUnsimulated(EXPORT_OPTIONS, ...settingOf(word)))
      .map((word) => `the export option ${word}`),
  ];
}

/** What is wrong with the first option that isn't understood. */
export function optionProblem(options: readonly string[], file: string, line: number): string | undefined {
  for (const word of options) {
    const [, name, value = ''] = /^(fsid|anonuid|anongid|sec)=(.*)/.exec(word) ?? [];
    if (name === 'sec') {
      const unknown = value.split(':').find((flavour) => !/^(sys|none|krb5[ip]?)$/.test(flavour));
      if (unknown !== undefined) return `unknown flavor ${unknown}\n`;
    } else if (name) {
      const isName = name === 'fsid' && /^(root|([-:]?[0-9a-f]){32})$/i.test(value);
      if (!isName && !/^-?\d+$/.test(value)) return `${file}: ${line}: bad ${name} "${word}"\n`;
    } else if (!SWITCHES.flat().some((each) => each === word) && !OTHER_OPTIONS.test(word))
      return `${file}:${line}: unknown keyword "${word}"\n`;
  }
  return undefined;
}

export interface ExportsFile {
  readonly entries: Export[];
  readonly warnings: string[];
  /** Nothing behind it was read. */
  error?: string;
}

export const commaList = (text = '') => text.split(',').filter((word) => word !== '');

/** Reads the format of exports(5). `mindsSubtrees`: Debian's build wants to be told about subtree checks. */
export function readExports(text: string, file: string, mindsSubtrees = false): ExportsFile {
  const read: ExportsFile = { entries: [], warnings: [] };
  let line = 0;
  for (const whole of text.split(/(?<!\\)\n/)) {
    line += whole.split('\n').length;
    const [first, ...words] =
      whole
        .replaceAll('\\\n', ' ')
        .replace(/(^|\s)#.*/, '')
        .match(/(?:"[^"]*"|\S)+/g) ?? [];
    if (first === undefined) continue;
    const typed = unescapeField(first.replaceAll('"', ''));
    const path = typed.startsWith('/') ? normalizePath(typed) : typed;
    const defaults = words[0]?.startsWith('-') ? commaList(words.shift()?.slice(1)) : [];
    for (const word of words.length > 0 ? words : ['']) {
      const [, host, list] = /^([^(]*)(?:\(([^)]*)\))?$/.exec(word) ?? [];
      if (host === undefined) return { ...read, error: `${file}:${line}: syntax error: bad option list` };
      const client = word.startsWith('(') ? '*' : host;
      if (client !== host)
        read.warnings.push(`No host name given with ${path} ${word}, suggest *${word} to avoid warning`);
      if (list === undefined && defaults.length === 0)
        read.warnings.push(`No options for ${path} ${host}: suggest ${host}(sync) to avoid warning`);
      const options = [...defaults, ...commaList(list)];
      const error = optionProblem(options, file, line);
      if (error) return { ...read, error };
      if (mindsSubtrees && !options.some((option) => option.endsWith('subtree_check')))
        read.warnings.push(
          `${file} [${line}]: Neither 'subtree_check' or 'no_subtree_check' specified for export "${client}:${path}".\n  Assuming default behaviour ('no_subtree_check').\n  NOTE: this default has changed since nfs-utils version 1.0.x\n`,
        );
      read.entries.push({ path, client, options });
    }
  }
  return read;
}

const KINDS = ['host', 'network', 'wildcard', 'netgroup', 'world'] as const;

export function clientKind(client: string): (typeof KINDS)[number] {
  if (client === '' || client === '*') return 'world';
  if (client.startsWith('@')) return 'netgroup';
  if (/^[^*?[]*\//.test(client)) return 'network';
  return /[*?[]/.test(client) ? 'wildcard' : 'host';
}

/** The more exactly an entry names its clients, the sooner it counts. */
export function byPrecedence(entries: readonly Export[]): Export[] {
  return KINDS.flatMap((kind) => entries.filter(({ client }) => clientKind(client) === kind));
}
