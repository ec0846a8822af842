/** Finds which names an exercise gives which addresses. */

import { formatIpv4, isIpv4, parseIpv4 } from '../../network/addresses';
import { shortName } from '../guess/hosts';
import { captures, unique } from '../patterns';
import { corosyncNodes } from './corosync-nodes';
import { bmcDevices, pduDevices, vcenterDevices } from './fence-devices';
import { hostColumns } from './host-column';
import type { Source } from './source';

export interface NamedAddress {
  /** As they are written. All are names of one machine. */
  readonly names: readonly string[];
  readonly address: string;
  /** The words around the name, which may tell what the machine is for. */
  readonly label: string;
}

export const ADDRESS = String.raw`(?<![\w.])\d{1,3}(?:\.\d{1,3}){3}(?!\d|\.\d)`;
export const CARD = String.raw`(?<![\w-])(?:eth\d+|en[ops]\d+(?:[sf]\d+)*|enX\d|em\d)(?!\w)`;
const NAME = String.raw`[A-Za-z][\w-]*(?:\.[A-Za-z][\w-]*)*`;

const HOSTS_LINE = new RegExp(
  String.raw`(?:^[> \t]*|['"]|echo )(${ADDRESS})((?:[ \t]+${NAME}){1,5})[ \t]*(?=(#.*)?$|['"]|>>|\| ?(?:sudo|tee))`,
  'gm',
);
const TOKEN = new RegExp(String.raw`${ADDRESS}|(?<![\w./:=@-])${NAME}`, 'g');

/** Words that stand beside addresses, and are no machines. */
const NO_HOST = new RegExp(
  String.raw`^(${CARD}|(rhel|el|centos|rocky|alma|ipv|ipaddr|ring|link|vlan|virbr|vmnet|bond|nic|lan|ip|vip|[sv]d[a-z]|ext|gfs|nfsv?|lun|tpg|step|lab|x86_)-?\d*|iqn|address(es)?|addr|(sub)?net(work|mask)?|gateway|gw|router|dns|server|host|hostname|machine|nodes?|cluster|service|site|portal|public|private|heartbeat|interface|card|bmc|ipmi|ilo|idrac|localhost\d?|default|which|that|yes|no|primary|secondary|active|passive|standby|name|role|it|and|or|e|g|is|on|at|to)$`,
  'i',
);
const VIRTUAL =
  /\b(vip\d?|virtual[ -]?(ip|address)|floating|(service|cluster|shared)[ -](ip|address))|(가상|서비스|대표) ?(ip|주소)/i;
const GATEWAY = /\b(gateway|router|gw4?)(?![\w-])|게이트웨이|라우터/i;
const NOT_ITS_OWN = /\b(ping|curl|http|reach\w*|bmc|ipmi|ilo|idrac)\b/i;
const ADDRESS_FIELD = /^\W*(\w+ )?(ip|address|주소)\S*( address| 주소)? ?[:=]/i;
/** The most characters between a name and its address in a sentence. */
const GAP_MAX = 40;

const isHostAddress = (address: string) =>
  isIpv4(address) && !/^(0|127|169\.254|2(2[4-9]|[3-5]\d))\.|\.(0|255)$/.test(address);

/** The addresses that closely follow some words, or that a hosts file names so. */
function labelled(prose: string, label: RegExp, text = prose): string[] {
  const pattern = new RegExp(String.raw`(?:${label.source})(?:[^\d\n.,;]{0,24})(?<address>${ADDRESS})`, 'gi');
  const named = hostsLines(text).filter(({ names, label: remark }) =>
    label.test(`${names.join(' ').replaceAll('_', ' ')} ${remark}`),
  );
  return [
    ...[...prose.matchAll(pattern)].map(({ groups }) => groups?.address ?? ''),
    ...named.map(({ address }) => address),
  ].filter(isHostAddress);
}

export function virtualAddresses({ created, prose, text }: Source): string[] {
  const configured = created.flatMap(
    ({ agent, parameters }) => (/^IPaddr2?$/i.test(agent) && parameters.get('ip')) || [],
  );
  const ofKeepalived = captures(text, new RegExp(String.raw`virtual_ipaddress\s*\{\s*(${ADDRESS})`, 'g'));
  const certain = [...configured, ...ofKeepalived].filter(isIpv4);
  return unique(certain.length > 0 ? certain : labelled(prose, VIRTUAL, text));
}

export const gateways = ({ text }: Source): string[] => unique(labelled(text, GATEWAY));

/** The lines for /etc/hosts, whether they are shown, echoed or typed into an editor. */
export function hostsLines(text: string): NamedAddress[] {
  return [...text.replaceAll('\\n', '\n').replaceAll('\\t', ' ').matchAll(HOSTS_LINE)].flatMap(
    ([, address = '', list = '', label = '']) => {
      const names = list.trim().split(/\s+/);
      const isSentence = names.some((name) => /^(is|the|and|dev|via|port|for|as|on|to)$/.test(name));
      return isHostAddress(address) && !isSentence ? { names, address, label } : [];
    },
  );
}

/** `addr=` of pcs, the sections of DRBD and Corosync, and what a machine gives its own cards. */
function configured({ text, commands, entries }: Source): NamedAddress[] {
  const pairs = [
    ...commands.flatMap((command) => [...command.matchAll(/ ([a-z][\w.-]*)((?: addr=\S+)+)/gi)]),
    ...commands
      .filter((command) => command.includes('cluster link add'))
      .flatMap((command) => [...command.matchAll(/ ([a-z][\w.-]*)=([\d.]+)/gi)]),
    ...text.matchAll(/\bon "?([\w.-]+)"? \{[^}]{0,300}?\baddress\s+([^;]+)/g),
  ].map(([, name = '', addresses = '']) => ({ name, addresses }));
  for (const { name, addresses } of corosyncNodes(text)) if (name) pairs.push({ name, addresses: addresses.join(' ') });
  for (const { hosts, command } of entries) {
    const addresses = /(?:ipv4\.addr\w*|\bip4|\bip a\w* add) (\S+)/.exec(command)?.[1];
    if (addresses && hosts.length === 1) pairs.push({ name: hosts.join(), addresses });
  }
  return pairs.flatMap(({ name, addresses }) =>
    captures(addresses, new RegExp(ADDRESS, 'g')).map((address) => ({ names: [name], address, label: '' })),
  );
}

interface Token {
  readonly word: string;
  readonly from: number;
  readonly to: number;
}

/** Some names, and the addresses that follow them. */
interface Run {
  readonly names: Token[];
  readonly addresses: Token[];
}

function looksLikeHost({ word, from, to }: Token, line: string): boolean {
  if (NO_HOST.test(shortName(word)) || word.includes('_') || /\.(conf|html?|service|sh|img|res)$/.test(word))
    return false;
  if (/\d[a-z]?$|-[a-d]$/.test(shortName(word)) || /\.\w{2}/.test(word)) return true;

  const after = line.slice(to);
  const isFirst = /(^[\s•-]*|(\||[,:]| and)\s+)$/.test(line.slice(0, from));
  return (
    /^[a-z]/.test(word) &&
    (/^ ?\(\d+\.\d/.test(after) || (isFirst && /^(\s*\||(\s*[:=–—-]| is| has| at|[은는])?\s*\d+\.\d)/.test(after)))
  );
}

function runsIn(line: string, isKnown: (name: string) => boolean): Run[] {
  const runs: Run[] = [];
  for (const { 0: word, index: from } of line.matchAll(TOKEN)) {
    const token = { word, from, to: from + word.length };
    const isName = !/^\d/.test(word);
    if (isName && !isKnown(word) && !looksLikeHost(token, line)) continue;
    if (runs.length === 0 || (isName && runs.at(-1)?.addresses.length)) runs.push({ names: [], addresses: [] });
    runs.at(-1)?.[isName ? 'names' : 'addresses'].push(token);
  }

  // The line may put each address before its name.
  const isReversed = runs.length > 1 && runs[0]?.names.length === 0 && runs.at(-1)?.addresses.length === 0;
  const isTight = /^[\s|(:=–—>→-]*$/.test(line.slice(runs[0]?.addresses.at(-1)?.to, runs[1]?.names[0]?.from));
  return isReversed && isTight
    ? runs.slice(1).map(({ names }, at) => ({ names, addresses: runs[at]?.addresses ?? [] }))
    : runs;
}

/** Spells out "10.0.0.1 to 10.0.0.3", "10.0.0.1-3" and "10.0.0.1, .2 and .3". */
function spelledOut(line: string): string {
  const range = new RegExp(
    String.raw`(${ADDRESS}) ?(?:to|through|[–~-]|부터) ?(?:\d+\.\d+\.\d+\.|\.)?(\d+)(?!\.\d)`,
    'g',
  );
  return line
    .replace(range, (whole, first: string, last: string) => {
      const length = Number(last) - Number(first.split('.')[3]) + 1;
      const start = parseIpv4(first) ?? 0;
      return length > 1 && length <= 16 ? Array.from({ length }, (_, at) => formatIpv4(start + at)).join(', ') : whole;
    })
    .replace(/(?<=[ (])\.(\d{1,3})\b/g, (whole, last: string, at: number, all: string) => {
      const stem = all
        .slice(0, at)
        .match(/(?:\d+\.){3}(?=\d)/g)
        ?.at(-1);
      return stem ? stem + last : whole;
    });
}

/** What sentences, lists and tables pair. */
function described(
  prose: string,
  isKnown: (name: string) => boolean,
  isOwn: (address: string) => boolean,
): NamedAddress[] {
  const found: NamedAddress[] = [];
  const headed = hostColumns(prose);
  /** The names of an earlier line, such as a table's head, that still wait for addresses. */
  let waiting: Token[] = [];
  const unwrapped = prose
    .replace(/[*`]/g, '')
    .replace(/(?<=[a-z,]|\D\d{1,2})\n(?=\(|and )|(?<=,| and| is| has)\n/g, ' ');
  for (const line of unwrapped.split(/\n|(?<=[.;]) /).map(spelledOut)) {
    const isRow = /\||\t|\S {3}/.test(line);
    const runs = runsIn(line, isKnown);
    for (const [at, run] of runs.entries()) {
      const isContinued = run.names.length === 0 && (isRow || ADDRESS_FIELD.test(line));
      const names = isContinued ? waiting : run.names;
      const gap = line.slice(run.names.at(-1)?.to ?? 0, run.addresses[0]?.from);
      const end = run.addresses.findIndex(
        ({ from }, index) => !isRow && from - (run.addresses[index - 1]?.to ?? from) > GAP_MAX,
      );
      const addresses = run.addresses
        .slice(0, end < 0 ? undefined : end)
        .map(({ word }) => word)
        .filter(isOwn);
      if (NOT_ITS_OWN.test(gap) || VIRTUAL.test(gap) || (!isRow && gap.length > GAP_MAX)) continue;
      if (isContinued && names.length !== addresses.length) continue;

      const labelFrom = runs[at - 1]?.addresses.at(-1)?.to ?? 0;
      const isAlone = runs.length === 1 && (isRow || /^\s*-/.test(line));
      const label = isAlone
        ? line
        : line.slice(Math.max(labelFrom, (names[0]?.from ?? 0) - 24), run.addresses[0]?.from);
      found.push(
        ...paired(
          names.map(({ word }) => word),
          addresses,
          isKnown,
          isRow && !isContinued,
          headed,
        ).map((each) => ({ ...each, label })),
      );
    }
    const [first] = runs;
    if (first?.names.length || line.trim() === '') waiting = first?.addresses.length === 0 ? first.names : [];
  }
  return found;
}

function paired(
  written: readonly string[],
  addresses: readonly string[],
  isKnown: (name: string) => boolean,
  isRow: boolean,
  headed: readonly string[],
) {
  const names = [...new Map(written.map((name) => [shortName(name).toLowerCase(), name])).values()];
  const isOneSubnet = unique(addresses.map((address) => address.replace(/\d+$/, ''))).length === 1;
  if (addresses.length > 1 && isOneSubnet && names.length > 1)
    return names.slice(-addresses.length).map((name, at) => ({ names: [name], address: addresses[at] as string }));

  // A row may go on with the guest's name, while a sentence may begin with other machines.
  const name = isRow
    ? (names.find(isKnown) ??
      names.find((each) => /^[a-z].*[\d.]/.test(each)) ??
      names.find((each) => headed.includes(each)) ??
      names.find((each) => /^[a-z]/.test(each)) ??
      names[0])
    : names.at(-1);
  return name === undefined ? [] : addresses.map((address) => ({ names: [name], address }));
}

/** The machines' addresses, each once, from the surest source that names it. */
export function namedAddresses(source: Source, known: readonly string[]): NamedAddress[] {
  const lines = hostsLines(source.text);
  const devices = [bmcDevices, pduDevices, vcenterDevices].flatMap((find) => find(source));
  const ports = devices.flatMap(({ parameters }) => parameters.get('ip') ?? []);
  const portLines = lines.filter(({ names }) =>
    names.some((name) => ports.includes(name) || /\b(bmc|ipmi|ilo|idrac)\d*\b/i.test(name)),
  );
  const others = [...virtualAddresses(source), ...ports, ...portLines.map(({ address }) => address)];
  const isOwn = (address: string) => isHostAddress(address) && !others.includes(address);

  const certain = [...lines, ...configured(source)].filter(({ address }) => isOwn(address));
  const names = new Set(
    [...known, ...certain.flatMap((each) => each.names)].map((name) => shortName(name).toLowerCase()),
  );
  const isKnown = (name: string) => names.has(shortName(name).toLowerCase());
  // Beside a hosts file's entries, one that is commented out is a machine that is gone.
  const retired = lines.length > 0 ? hostsLines(captures(source.text, /^[ \t]*#+(.*)/gm).join('\n')) : [];
  const isRetired = ({ address, names }: NamedAddress) =>
    !names.some(isKnown) && retired.some((each) => each.address === address);
  const all = [...certain, ...described(source.prose, isKnown, isOwn).filter((each) => !isRetired(each))];
  const isResource = (name: string) =>
    !isKnown(name) && (ports.includes(name) || source.created.some(({ id }) => id === name));
  return all.filter(
    (each, at) => !each.names.some(isResource) && all.findIndex(({ address }) => address === each.address) === at,
  );
}
