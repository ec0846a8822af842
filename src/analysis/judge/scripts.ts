/** Which servers the administrator's own agents run. Their types say nothing about that, so their texts are read. */
import { isOwnScript } from '../../agents/installed';
import { hasInitScript, INIT_SCRIPTS } from '../../agents/lsb';
import { scriptPath } from '../../agents/ocf/script';
import { readFileIfThere } from '../../machine/files';
import type { Machine } from '../../world/machine';
import type { ListeningSocket } from '../../world/network';
import type { Primitive } from '../facts/primitives';
import { isSocketOf } from './listeners';
import type { Service } from './services';

const LOOPBACK = /^(127\.|::1$)/;

/** The file of a resource's agent on a machine, if it is a script of the administrator's. */
export function scriptOf(machine: Machine, { class: standard, provider, type }: Primitive): string | undefined {
  if (standard === 'ocf')
    return provider && isOwnScript(machine, provider, type) ? scriptPath(provider, type) : undefined;

  const isInitScript = (standard === 'lsb' || standard === 'service') && hasInitScript(machine, type);
  return isInitScript ? `${INIT_SCRIPTS}/${type}` : undefined;
}

const hasWord = (text: string, word: string | number): boolean => text.split(/[^\w]+/).includes(String(word));

const parametersOf = ({ parameters }: Primitive): string => Object.values(parameters).join(' ');

function codeOf(machine: Machine, primitive: Primitive): string {
  const path = scriptOf(machine, primitive);
  return (path && readFileIfThere(machine, path)?.replace(/(^|\s)#.*/g, '')) || '';
}

/**
 * A script must name the program. If another script names it too, or if the cluster didn't start the process, it must
 * also name the port, for which a parameter counts more than a default in the code.
 */
function ownerOf(machine: Machine, socket: ListeningSocket, primitives: readonly Primitive[]): Primitive | undefined {
  const { protocol, address, process, port, unit } = socket;
  if (protocol !== 'tcp' || !process || LOOPBACK.test(address)) return undefined;
  if (primitives.some(({ type }) => isSocketOf(type, socket))) return undefined;

  const candidates = primitives.filter((each) => {
    const code = codeOf(machine, each);
    return code && process.split(/\W+/).every((word) => hasWord(`${code} ${parametersOf(each)}`, word));
  });
  if (candidates.length === 1 && unit === 'pacemaker.service') return candidates[0];

  return (
    candidates.find((each) => hasWord(parametersOf(each), port)) ??
    candidates.find((each) => hasWord(codeOf(machine, each), port))
  );
}

/** The sockets of the servers that a service's scripts run on a machine. `all` are the services that could claim one. */
export function scriptSocketsOf(machine: Machine, service: Service, all: readonly Service[]): ListeningSocket[] {
  const scripts = service.primitives.filter((each) => scriptOf(machine, each));
  if (scripts.length === 0) return [];

  const primitives = all.flatMap((each) => [...each.primitives, ...each.disabled]);
  return machine.network.sockets.filter((socket) => {
    const owner = ownerOf(machine, socket, primitives);
    return scripts.some(({ id }) => id === owner?.id);
  });
}
