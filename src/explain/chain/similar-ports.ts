/** The wanted port passes in place of any other, so a replay can't show that a line was meant to open it. */
import type { Fact } from '../../lab/effects';
import { serviceRanges } from '../../lab/grading/weaknesses/firewall-probes';
import { portMatches } from '../../network/firewall';
import { isTypo } from '../edits/tokens';

/** Empty for a fact that is no port or known service. */
function rangesOf({ key }: Fact): string[] {
  const name = /^firewall (\S+)$/.exec(key)?.[1];
  if (name === undefined) return [];

  return /^\d/.test(name) ? [name] : serviceRanges(null, [name]);
}

function isSlipFor(opened: string, wanted: string): boolean {
  const port = Number.parseInt(opened, 10);
  const isAmong = (['tcp', 'udp'] as const).some((protocol) => portMatches(wanted, port, protocol));

  return isAmong || isTypo(String(port), String(Number.parseInt(wanted, 10)));
}

/** Whether a line has opened ports, of which none has the wanted one's number, or nearly that. */
export function areOtherPorts(opened: readonly Fact[], wanted: Fact): boolean {
  const own = opened.flatMap(rangesOf);
  const needed = rangesOf(wanted);

  return own.length > 0 && needed.length > 0 && !own.some((one) => needed.some((other) => isSlipFor(one, other)));
}
