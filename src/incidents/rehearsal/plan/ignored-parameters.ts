/** Parameters that decide how a real agent recovers, and that its stand-in ignores. */

import type { Cluster } from '../../../pacemaker/scheduler/model/cluster';
import { isTrue } from '../../../pacemaker/scheduler/values/interval';
import type { RehearsalNote } from '../../../world/rehearsal';
import { IGNORED_PARAMETERS } from '../messages';
import { playedAgents } from './behaviour';

interface Decisive {
  readonly agent: RegExp;
  readonly name: string;
  readonly topic: keyof typeof IGNORED_PARAMETERS;
  /** The setting to name, if this value (undefined for the default) makes the agent differ from its stand-in. */
  setting(value: string | undefined): string | false;
}

const HANA = /:SAPHana(?:Controller)?$/;
const DECISIVE: readonly Decisive[] = [
  { agent: HANA, name: 'AUTOMATED_REGISTER', topic: 'manual-return', setting: (value) => !isTrue(value) && 'false' },
  {
    agent: HANA,
    name: 'PREFER_SITE_TAKEOVER',
    topic: 'local-restart',
    setting: (value = '') => /^(?:false|no|0|never)$/i.test(value) && value,
  },
  // A primary that stops while it has a replica leaves its lock file behind.
  {
    agent: /:pgsql$/,
    name: 'rep_mode',
    topic: 'manual-return',
    setting: (value = '') => /^a?sync$/.test(value) && value,
  },
];

/** `cluster` has its parameters unmasked. */
export function ignoredParameters(cluster: Cluster): RehearsalNote[] {
  return playedAgents(cluster).flatMap(([played, instances]) =>
    DECISIVE.filter(({ agent }) => agent.test(played)).flatMap(({ name, topic, setting }) =>
      [...new Map(instances.map((each) => [each.baseId, each]))].flatMap(([id, primitive]) => {
        const value = setting(cluster.parameters(primitive, null).get(name));
        return value
          ? { kind: 'omission', topic, resources: [id], text: IGNORED_PARAMETERS[topic](id, `${name}=${value}`) }
          : [];
      }),
    ),
  );
}
