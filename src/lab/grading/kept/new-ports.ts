import { portMatches } from '../../../network/firewall';
import type { World } from '../../../world/world';
import { boundaryPorts, namedRanges, serviceRanges } from '../weaknesses/firewall-probes';

/** Manuals have these services opened together with a port. */
const COMPANIONS = new Map([
  ['80/tcp', ['https']],
  ['2049/tcp', ['nfs3', 'mountd', 'rpc-bind']],
]);

const openingsIn = ({ machines }: World): string[] =>
  Object.values(machines).flatMap(({ network: { firewall } }) =>
    firewall ? namedRanges(firewall, ({ action }) => action?.kind === 'accept') : [],
  );

/** The ranges that a firewall opens now, and none did at the start. `asked` has ranges and names of services to leave out. */
export function newPorts(start: World, world: World, asked: readonly string[]): string[] {
  const ranges = [...openingsIn(start), ...asked.filter((each) => each.includes('/'))];
  const services = [
    'high-availability',
    ...asked.filter((each) => !each.includes('/')),
    ...ranges.flatMap((range) => COMPANIONS.get(range) ?? []),
  ];
  const known = [...ranges, ...serviceRanges(null, services)];

  const opened = [...new Set(openingsIn(world))];
  const others = boundaryPorts([...opened, ...known]).filter(
    ({ port, protocol }) => !known.some((range) => portMatches(range, port, protocol)),
  );
  return opened.filter((range) => others.some(({ port, protocol }) => portMatches(range, port, protocol)));
}
