import type { ClientView } from '../../../engine/views/view';
import type { Language } from '../../../text/translated';
import type { Millis } from '../../../world/time';
import { preciseDuration } from '../../shared/time-text';
import { topologyMessages } from './messages';

export function clientText(client: ClientView, now: Millis, language: Language) {
  const t = topologyMessages[language].client;
  const { address, port, servedBy, holders, problem, downSince, lastOutage } = client;
  const isConflict = holders.length > 1;
  const failure = t.failures[problem?.kind ?? 'no-answer'];
  const down = downSince === null ? failure : t.downFor(failure, preciseDuration(now - downSince, language, 0));
  return {
    target: port === null ? `ping ${address}` : `${address.includes(':') ? `[${address}]` : address}:${port}`,
    isWell: servedBy !== null && !isConflict,
    status: isConflict ? t.conflict(holders.length) : servedBy === null ? down : t.answers(servedBy),
    reason: problem?.text[language],
    outage:
      lastOutage && servedBy !== null ? t.lastOutage(preciseDuration(lastOutage.to - lastOutage.from, language)) : '',
  };
}
