/** Finds the author's hosts that no prompt shows. */

export const shortName = (name: string): string => name.replace(/\..*/, '');

const isHostWord = (word: string) => /^[a-z][\w.-]*$/i.test(word);

/** The nodes that `pcs cluster setup` is given, or else those that `pcs host auth` is. */
export function listedNodes(commands: readonly string[]): string[] {
  for (const list of [/pcs cluster setup (?:--\S+ )*\S+ (.*)/, /pcs host auth (.*)/]) {
    const words = commands.flatMap(
      (command) =>
        list
          .exec(command)?.[1]
          ?.replace(/ ?(-[up] \S+|--(name|token|transport) \S+|(transport|totem|quorum) .*|[;&|#].*)/g, '')
          .split(' ') ?? [],
    );
    if (words.some(isHostWord)) return [...new Set(words.filter(isHostWord).map(shortName))];
  }
  return [];
}

/** The places in commands where only hosts can stand. */
const OPERANDS = [
  /\bpcs .*\bnode (?:un)?(?:standby|maintenance) ([^;&|#]+)/,
  /\bpcs .*\b(?:node (?:attribute|utilization)|cluster node (?:add|remove|delete)|stonith (?:fence|confirm|level add \d+)) (\S+)/,
  /\bpcs cluster (?:start|stop|enable|disable) ([^;&|#]+)/,
  /\bpcs .*\bconstraint location \S+ (?:prefers|avoids) ([^;&|#]+)/,
  /\bpcs .*\b(?:resource (?:move|ban|clear)|constraint location add \S+) \S+ ([^\s=]+)(?: |$)/,
  /\bpcmk_host_(?:list|map)=("[^"]*"|'[^']*'|\S+)/,
  /\bpcs host auth ((?:[\w.=][\w.=-]* ?)+)/,
  /^(?:sudo )?ssh(?:-copy-id)? (?:[\w.-]+@)?([\w.-]+)/,
  /^(?:sudo )?(?:scp|rsync) .* (?:[\w.-]+@)?([\w.-]+):/,
];

export const operandHosts = (commands: readonly string[]): string[] =>
  commands
    .flatMap((command) => OPERANDS.flatMap((place) => place.exec(command)?.[1] ?? []))
    .flatMap((list) => list.replace(/[:=][^\s;]*/g, '').split(/[\s,;'"]+/))
    .filter((word) => isHostWord(word) && word !== 'localhost')
    .map(shortName);

const NAME = String.raw`\x60?[a-z][\w-]*(?:\.[a-z][\w-]*)*\x60?`;
const MACHINES = '(?:cluster|nodes|servers|hosts|machines|클러스터|노드|서버)';
/** "the cluster (a, b, c)", "the nodes are a, b and c" */
const LISTS = [
  new RegExp(String.raw`${MACHINES}(?: [^\s(]+){0,2} ?\((${NAME}(?:(?:,? and |, ?)${NAME}){1,5})\)`, 'g'),
  new RegExp(`${MACHINES}(?:[:,]| of| are)? (${NAME}(?:, ${NAME}){0,4},? and ${NAME})(?=[.,:;)]| [a-z(]|$)`, 'gm'),
  new RegExp(
    String.raw`(?<![\w.-])(${NAME}(?:, ${NAME}){0,3},? and ${NAME}) (?:already )?(?:form|are (?:already )?(?:in|the|a))\b`,
    'g',
  ),
  new RegExp(
    String.raw`(?<![\w.-])(${NAME}(?:(?:, ?|[과와] )${NAME}){1,4}) ?(?:[두세네] ?(?:대|노드|서버)|노드|으?로 (?:구성|이루))`,
    'g',
  ),
];

/** The hosts that a sentence lists together with a known one. */
export const listedBeside = (text: string, known: readonly string[]): string[] =>
  LISTS.flatMap((list) => [...text.matchAll(list)])
    .map(([, list = '']) =>
      list
        .replaceAll('`', '')
        .split(/,? and |, ?|[과와] /)
        .map(shortName),
    )
    .filter((hosts) => hosts.some((host) => known.includes(host) || (known.length === 0 && MEMBER.test(host))))
    .filter((hosts) => !hosts.some((host) => /^(the|an?|then|its?|one|check|run|see|we|you)$/.test(host)))
    .flat();

const MEMBER = /^(.*\D)\d+$|^(.*-|node|server|host)[a-d]$/;
const USUAL_STEMS = ['node', 'node-', 'server', 'server-', 'srv', 'host', 'pcmk-'];

/** A host's place in its family, from 0: `z2` and `nodeb` are the second. */
export function rankOf(host: string): number | undefined {
  if (!MEMBER.test(host)) return undefined;
  return /\d$/.test(host) ? Number(/\d+$/.exec(host)?.[0]) - 1 : 'abcd'.indexOf(host.slice(-1));
}

/** The members of the known hosts' families, such as z2 beside z1. If none is known, those of the usual families. */
export function relativesIn(text: string, known: readonly string[]): string[] {
  const stems = known.flatMap((host) => MEMBER.exec(host)?.slice(1).find(Boolean) ?? []);
  const membersOf = (stem: string) =>
    text.match(new RegExp(`(?<![\\w/-])${RegExp.escape(stem)}(?:0*[1-5]|[a-d])(?![\\w-])`, 'g')) ?? [];
  const found = [...new Set(known.length > 0 ? stems : USUAL_STEMS)].flatMap(membersOf);
  const isResource = (name: string) => text.includes(` create ${name} `);
  return found.filter((name) => MEMBER.test(name) && !isResource(name));
}

export const hostnameSetBy = (command: string): string | undefined =>
  /^(?:sudo )?hostnamectl (?:--\S+ )*(?:set-)?hostname (?:--\S+ )*['"]?([a-z][\w.-]*)/i.exec(command)?.[1];
