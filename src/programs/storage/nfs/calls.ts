import { resolveHost } from '../../../network/resolve';
import { type Answer, callProgram, type Protocol, type Silence } from '../../../servers/nfs/rpc';
import type { Process } from '../../../shell/process';

/** Until a client knows that nobody answers. */
const SILENCE_MS: Partial<Record<Silence, number>> = { timeout: 60_000, 'no-route': 3000 };

/** Calls a program of a host, and takes the time that this takes. */
export async function callHost(
  process: Process,
  host: string,
  program: string,
  protocol?: Protocol,
): Promise<Answer | Silence | 'unknown'> {
  const [address] = resolveHost(process.world, process.machineName, host);
  if (address === undefined) return 'unknown';
  const answer = callProgram(process.world, process.machineName, address, program, protocol);
  if (typeof answer === 'string') await process.sleep(SILENCE_MS[answer] ?? 1);
  return answer;
}

/** As the RPC library words it. */
export function rpcError(failure: Silence | 'unknown'): string {
  const texts: Partial<Record<typeof failure, string>> = {
    unknown: 'Unknown host',
    timeout: 'Timed out',
    unregistered: 'Program not registered',
    'network-unreachable': 'Unable to send',
  };
  return `RPC: ${texts[failure] ?? 'Unable to receive'}`;
}
