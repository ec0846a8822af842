import { clustersOf } from '../../../analysis/facts/clusters';
import { secondsOf } from '../../../analysis/facts/durations';
import { resolveHost } from '../../../network/resolve';
import { readCommandLine, textOf, type Word } from '../../../shell/bash/command-line';
import { isDirective, type ScriptStep } from '../../../simulation/scripts/script';
import type { World } from '../../../world/world';
import { DURATIONS } from './equivalents';
import { type Edit, editsBy, type Mutant, mutantsOf, type Rule } from './mutant';

function inOtherUnit(word: string, name: string, value: string): string {
  const seconds = DURATIONS.includes(name) && secondsOf(value);
  if (!seconds) return word;
  if (/[mh]/i.test(value)) return `${name}=${seconds}s`;
  return `${name}=${seconds % 60 === 0 ? `${seconds / 60}min` : `${seconds * 1000}ms`}`;
}

const RULES: readonly Rule[] = [
  { within: /^pcs (property|resource|stonith) /, from: /^([\w-]+)=(\w+)$/, to: inOtherUnit },
  { within: /^pcs resource /, from: /^cidr_netmask=24$/, to: 'cidr_netmask=255.255.255.0' },
  // A default that is spelt out. Options that are left to their default are among the dropped ones.
  { from: /^pcs constraint order (?!set )[\w. -]+ then [\w. -]+$/, to: '$& kind=Mandatory symmetrical=true' },
];

const ALIAS = 'device.example.net';
const ADDRESSES: readonly Rule[] = [
  { within: /^pcs stonith /, from: /^(ip|ipaddr)=[\d.]+$/, to: `$1=${ALIAS}` },
  { within: /^pcs resource /, from: /^(host_list)=[\d.]+$/, to: `$1=${ALIAS}` },
  { within: /^pcs quorum device /, from: /^(host)=[\d.]+$/, to: `$1=${ALIAS}` },
];

/** An address that the nodes connect to gets a name in their `/etc/hosts`. */
function namesForAddresses(steps: readonly ScriptStep[], solved: World): Mutant[] {
  const nodes = new Set(clustersOf(solved).flatMap(({ nodes }) => nodes.map(({ machine }) => machine.name)));
  return mutantsOf(steps, (line) => editsBy(ADDRESSES, line)).map((mutant) => {
    const command = `echo '${/=([\d.]+)/.exec(mutant.change)?.[1]} ${ALIAS}' >> /etc/hosts`;
    const { line } = mutant.steps[0] as ScriptStep;
    const entries = [...nodes].map((machine) => ({ machine, user: 'root', command, line }));
    return { ...mutant, steps: [...entries, ...mutant.steps] };
  });
}

const addressesForNames = (solved: World): Rule[] =>
  clustersOf(solved)
    .slice(0, 1)
    .map(({ machine }) => ({
      within: /^pcs (stonith|resource|quorum device) /,
      from: /^(ip|ipaddr|host_list|host)=([a-z][\w.-]*)$/,
      to: (_, option, name) => `${option}=${resolveHost(solved, machine.name, name)[0] ?? name}`,
    }));

/** These only write to the CIB, where their effects can be compared. An edit and a restart, for example, can't. */
const CONFIGURES = /^pcs (constraint|property set|(resource|stonith) (create|update|meta|defaults|op|level add)) /;
const configures = (words: readonly Word[]) => CONFIGURES.test(textOf(words));

/** The later command names nothing that the earlier one creates. */
function areIndependent(earlier: string, later: string): boolean {
  const words = later.split(/[\s;=]+/);
  return [...earlier.matchAll(/(?:create|--group) (\S+?)(?=[\s;]|$)/g)].every(([, id = '']) => !words.includes(id));
}

function swappedCommands(line: string): Edit[] {
  const spans = readCommandLine(line).commands.map((words) =>
    configures(words) ? { pos: (words[0] as Word).pos, end: (words.at(-1) as Word).end, text: textOf(words) } : null,
  );
  return spans.flatMap((one, at) => {
    const other = spans[at + 1];
    if (!one || !other || !areIndependent(one.text, other.text)) return [];
    const between = line.slice(one.end, other.pos);
    return /^\s*(;|&&)[\s\\]*$/.test(between)
      ? { pos: one.pos, end: other.end, text: other.text + between + one.text }
      : [];
  });
}

function swappedSteps(steps: readonly ScriptStep[]): Mutant[] {
  const onlyConfigures = (step: ScriptStep) =>
    !isDirective(step) && readCommandLine(step.command).commands.every(configures);
  return steps.flatMap((one, at) => {
    const other = steps[at + 1];
    return other && onlyConfigures(one) && onlyConfigures(other) && areIndependent(one.command, other.command)
      ? { change: `${one.command} ↔ ${other.command}`, at, steps: [other, one, ...steps.slice(at + 2)] }
      : [];
  });
}

/** The solution with other units, with names and addresses exchanged, or in another order. */
export const variants = (steps: readonly ScriptStep[], solved: World): Mutant[] => [
  ...mutantsOf(steps, (line) => [...editsBy([...RULES, ...addressesForNames(solved)], line), ...swappedCommands(line)]),
  ...namesForAddresses(steps, solved),
  ...swappedSteps(steps),
];
