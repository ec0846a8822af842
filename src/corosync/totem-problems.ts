/** corosync's checks of the `totem` section, in the order in which it makes them. */
import type { CorosyncSettings } from '../world/corosync';
import { usesKey } from './authkey';
import { type CorosyncConfig, valueUnder } from './config';

const SHORTEST_MS = 30;

export function transportProblem(config: CorosyncConfig): string | null {
  const transport = valueUnder(config, ['totem'], 'transport') ?? 'knet';
  return ['udp', 'udpu', 'knet'].includes(transport) ? null : 'Invalid transport type. Should be udpu, udp or knet';
}

export function totemProblem(config: CorosyncConfig, settings: CorosyncSettings): string | null {
  const problem = versionProblem(config) ?? timeoutProblem(config, settings) ?? knetProblem(settings);
  return problem === null ? null : `parse error in config: ${problem}`;
}

const versionProblem = (config: CorosyncConfig): string | null =>
  Number(valueUnder(config, ['totem'], 'version')) === 2
    ? null
    : 'This totem parser can only parse version 2 configurations.';

function timeoutProblem(config: CorosyncConfig, { totem }: CorosyncSettings): string | null {
  const tooShort = (name: string, value: number, least = SHORTEST_MS) =>
    value < least ? `The ${name} timeout parameter (${value} ms) may not be less than (${least} ms).` : null;

  if (totem.token < SHORTEST_MS) return tooShort('token', totem.token);
  if (totem.tokenWarning > 100)
    return `The token warning parameter (${totem.tokenWarning}%) must be between 0 (disabled) and 100.`;
  if (totem.tokenRetransmit < SHORTEST_MS && valueUnder(config, ['totem'], 'token_retransmit') === undefined)
    return 'Not appropriate token or token_retransmits_before_loss_const value set';

  const beforeJoin = `The consensus timeout parameter (${totem.consensus} ms) may not be less than join timeout (${totem.join} ms).`;
  return (
    tooShort('token retransmit', totem.tokenRetransmit) ??
    tooShort('token hold', totem.hold, 14) ??
    tooShort('join', totem.join) ??
    tooShort('consensus', totem.consensus) ??
    tooShort('merge', totem.merge) ??
    tooShort('downcheck', totem.downcheck) ??
    (totem.consensus < totem.join ? beforeJoin : null)
  );
}

function knetProblem(settings: CorosyncSettings): string | null {
  const { linkMode = 'passive', transport } = settings;
  if (!['active', 'passive', 'rr'].includes(linkMode))
    return `The Knet link mode "${linkMode}" specified is invalid.  It must be active, passive or rr.`;

  return transport !== 'knet' && usesKey(settings)
    ? 'crypto_cipher & crypto_hash are only valid for the Knet transport.'
    : null;
}
