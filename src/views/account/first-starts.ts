/**
 * A server that joins a running group doesn't answer until it has started, and a site's first page may be refused. The
 * judge counts both as outages, and stored grades rest on the judge. But no client has lost anything, so the page
 * counts neither.
 */
import type { Availability } from '../../analysis/judge/availability';
import type { Observation } from '../../analysis/judge/observe';

/** Whether a service has a member or a port that it didn't have before. */
function hasGrown(id: string, before: Observation, after: Observation): boolean {
  const partsIn = ({ services, addresses }: Observation) => [
    ...services.flatMap(({ service }) => (service.id === id ? service.primitives.map((each) => each.id) : [])),
    ...addresses.flatMap(({ answers }) => answers.flatMap(({ service, port }) => (service === id && port) || [])),
  ];
  const disabledIn = ({ services }: Observation) =>
    services.flatMap(({ service }) => (service.id === id ? service.disabled.map((each) => each.id) : []));
  const known = partsIn(before);
  const configured = [...known, ...disabledIn(before)];

  return (
    partsIn(after).some((part) => !known.includes(part)) || disabledIn(after).some((part) => !configured.includes(part))
  );
}

/** Whether a web server that has only ever answered with errors now answers with one that the judge minds. */
function awaitsFirstPage(id: string, { addresses }: Observation): boolean {
  const failing = addresses.flatMap(({ answers }) =>
    answers.filter(({ service, problem }) => service === id && problem),
  );

  return (
    failing.length > 0 &&
    failing.every(({ problem, expected }) => problem?.kind === 'http-error' && (expected?.status ?? 0) >= 400)
  );
}

export function withoutFirstStarts(before: Observation | undefined, after: Observation): Observation {
  const goesDown = ({ downSince }: Availability) => downSince === after.world.now;
  if (!before || !(after.services.some(goesDown) || after.addresses.some(goesDown))) return after;

  const corrected = <State extends Availability>(state: State, services: readonly string[]): State =>
    goesDown(state) && services.some((id) => hasGrown(id, before, after) || awaitsFirstPage(id, after))
      ? { ...state, downSince: null }
      : state;

  return {
    ...after,
    services: after.services.map((state) => corrected(state, [state.service.id])),
    addresses: after.addresses.map((state) =>
      corrected(state, [state.owner, ...state.answers.map(({ service }) => service)]),
    ),
  };
}
