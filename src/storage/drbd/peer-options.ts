/** The options that both ends of a DRBD connection must agree on. */
import { entryOf, setEntry } from '../../kernel/records';
import type { DrbdResource } from '../../world/drbd';
import { drbdLog, partnersOf, publish, type Side } from './side';

type Options = Readonly<DrbdResource['options']>;

/** With their defaults, in the order in which they are compared. */
const PROTOCOL = {
  protocol: 'C',
  'after-sb-0pri': 'disconnect',
  'after-sb-1pri': 'disconnect',
  'after-sb-2pri': 'disconnect',
  'allow-two-primaries': 'no',
  'data-integrity-alg': '',
};
const DIGESTS = ['verify-alg', 'csums-alg'];

/** A connected peer takes these over when they are changed. */
const ADOPTED = [...Object.keys(PROTOCOL).filter((name) => name !== 'data-integrity-alg'), ...DIGESTS];

const OPPOSITES = { 'discard-local': 'discard-remote', 'discard-remote': 'discard-local' };

const settingOf = (options: Options, name: string) => entryOf(options, name) ?? entryOf(PROTOCOL, name) ?? '';

/** A peer's value as this end understands it. */
function receivedSetting(peer: Options, name: string): string {
  const value = settingOf(peer, name);
  return entryOf(OPPOSITES, value) ?? value;
}

/** After this refusal the peers go on calling each other. After any other, they stand alone. */
export const AUTHENTICATION_RETRY = 'Authentication of peer failed, trying again.';

/** What the end with the `own` options logs if it refuses its peer for theirs. Sometimes only one end does. */
export function optionRefusal(own: Options, peer: Options): string | undefined {
  const differs = (name: string) => settingOf(own, name) !== receivedSetting(peer, name);
  const [ownHmac, peerHmac] = [own['cram-hmac-alg'], peer['cram-hmac-alg']];
  if (!ownHmac && peerHmac) return undefined;
  if (peerHmac && ownHmac !== peerHmac) return AUTHENTICATION_RETRY;
  if (ownHmac && (!peerHmac || differs('shared-secret'))) return 'Authentication of peer failed';

  const incompatible = Object.keys(PROTOCOL).find(differs);
  if (incompatible) return `incompatible ${incompatible} settings`;

  const digest = DIGESTS.find(differs);
  if (digest === 'csums-alg' && !peer[digest]) return undefined;
  return digest && `Different ${digest} settings. me="${settingOf(own, digest)}" peer="${settingOf(peer, digest)}"`;
}

/** Gives a volume new options. Connected peers follow until their own are set again. */
export function changeOptions(side: Side, options: Options): void {
  const changed = ADOPTED.filter((name) => settingOf(side.resource.options, name) !== settingOf(options, name));
  side.resource.options = { ...options };

  for (const other of changed.length > 0 ? partnersOf(side) : []) {
    for (const name of changed) {
      const value = receivedSetting(options, name);
      if (value === settingOf(other.resource.options, name)) continue;

      if (entryOf(options, name) === undefined) delete other.resource.options[name];
      else setEntry(other.resource.options, name, value);
      if (DIGESTS.includes(name)) drbdLog(other, 'device', `using ${name}: "${value}"`);
    }
    publish(other);
  }
}
