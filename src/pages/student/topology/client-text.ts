import type { PublicView } from '../../../engine/view';
import type { Language } from '../../../text/translated';
import type { ClientView } from '../../../views/cluster-view';
import type { EndpointView } from '../../../views/service-check-view';
import { preciseDuration } from '../../shared/time-text';
import { clientMessages } from './client-messages';

export function endpointText({ address, port }: EndpointView): string {
  if (port === null) return address;
  return `${address.includes(':') ? `[${address}]` : address}:${port}`;
}

/** Only the details recall an outage that is over. In the overview, the sentence or a figure's caption tells its cost. */
export function clientText(client: ClientView, view: PublicView, language: Language, isDetailed = true) {
  const { clock, roles, playback } = view;
  const t = clientMessages[language];
  const { address, port, cachedBy, holders, problem, downSince, lastOutage } = client;
  const servedBy = cachedBy ?? client.servedBy;
  const isConflict = holders.length > 1;
  const failure = t.failures[problem?.kind ?? 'no-answer'];
  // The timeline counts in whole seconds, and a replay's banner doesn't.
  const now = playback ? clock.now : Math.floor(clock.now / 1000) * 1000;
  const down =
    downSince === null || now - downSince < 1000 ? '' : t.downFor(preciseDuration(now - downSince, language, 0));
  const isStalled = roles.stalled.some((server) => server.machine === servedBy && server.port === port);
  const hindrance = cachedBy ? t.failures.storage : isStalled ? t.stalled : '';
  const doubt = client.isUnverified && servedBy !== null ? t.unverified : '';
  const errors = client.hasErrorPage ? t.failures['http-error'] : '';
  const warning = isConflict ? t.conflict(holders.length) : hindrance || doubt || errors;
  const success = port === null ? t.pings : client.onlyConnects ? t.connects : t.answers;
  const outageText = client.wasPlanned ? t.plannedStop : t.lastOutage;
  const outage =
    isDetailed && lastOutage && servedBy !== null
      ? outageText(preciseDuration(lastOutage.to - lastOutage.from, language))
      : '';
  return {
    target: port === null ? `ping ${address}` : endpointText(client),
    mark: servedBy === null ? 'cross' : warning ? 'warning' : 'check',
    status: servedBy === null ? failure : success(servedBy),
    reason: problem?.text[language],
    note: warning || (servedBy === null ? down : outage),
  } as const;
}

/** The length of the outage that a client's caption recalls in the details, so that nothing else repeats it. */
export function recalledOutageMs({ clients }: PublicView): number | undefined {
  const outage = clients.find(({ servedBy }) => servedBy !== null)?.lastOutage;
  return outage ? outage.to - outage.from : undefined;
}
