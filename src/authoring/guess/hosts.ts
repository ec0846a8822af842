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

const MEMBER = /^(.*\D)\d+$|^(.*-|node|server|host)[a-d]$/;

/** A host's place in its family, from 0: `z2` and `nodeb` are the second. */
export function rankOf(host: string): number | undefined {
  if (!MEMBER.test(host)) return undefined;
  return /\d$/.test(host) ? Number(/\d+$/.exec(host)?.[0]) - 1 : 'abcd'.indexOf(host.slice(-1));
}

export const hostnameSetBy = (command: string): string | undefined =>
  /^(?:sudo )?hostnamectl (?:--\S+ )*(?:set-)?hostname (?:--\S+ )*['"]?([a-z][\w.-]*)/i.exec(command)?.[1];
