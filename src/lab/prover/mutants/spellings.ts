import type { ScriptStep } from '../../../simulation/scripts/script';
import { equivalentValues, SERVICE_PORTS } from './equivalents';
import { editsBy, type Mutant, mutantsOf, type Rule } from './mutant';

const respelt = (_: string, name: string, value: string) => `${name}=${equivalentValues(name, value)[0] ?? value}`;

/** Each leaves a different configuration with the same effect. Spellings that the tools normalise would test nothing. */
const RULES: readonly Rule[] = [
  { within: /^pcs property set /, from: /^([\w-]+)=(\S+)$/, to: respelt },
  // An agent may read its own parameters in any way, so only Pacemaker's are respelt.
  {
    within: /^pcs (resource|stonith) /,
    from: /^(interleave|ordered|notify|is-managed|resource-stickiness|interval|timeout|failure-timeout|pcmk_delay_\w+)=(\S+)$/,
    to: respelt,
  },
  { within: /^pcs resource create \S+ \S*Filesystem /, from: /^(directory|device)=(\S+)$/, to: respelt },
  {
    within: /^pcs constraint /,
    from: /^([\w.-]+=)?(-?)INFINITY$/,
    to: (_, name = '', sign) => `${name}${sign}1000000`,
  },
  {
    within: /^pcs stonith /,
    from: /^(['"]?pcmk_host_(?:map|list)=['"]?)([\w.:-]+)([; ,])(.+)(['"])$/,
    to: '$1$4$3$2$5',
  },
  {
    within: /^firewall-cmd /,
    from: /^--add-service=([\w-]+)$/,
    to: (word, service) => (SERVICE_PORTS.has(service) ? `--add-port=${SERVICE_PORTS.get(service)}` : word),
  },
  {
    from: /^pcs constraint colocation add ([\w.-]+) with ([\w.-]+)(?: (?:score=)?INFINITY)?$/,
    to: 'pcs constraint colocation set $2 $1 setoptions score=INFINITY',
  },
  {
    from: /^pcs constraint order (?:start )?([\w.-]+) then (?:start )?([\w.-]+)$/,
    to: 'pcs constraint order set $1 $2',
  },
];

/** The solution as another student would correctly write it. */
export const respellings = (steps: readonly ScriptStep[]): Mutant[] => mutantsOf(steps, (line) => editsBy(RULES, line));
