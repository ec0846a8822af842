import type { Distribution } from '../../world/machine';
import { CENTOS_STREAM_9 } from './centos-stream-9';
import { DEBIAN_12 } from './debian-12';
import type { Profile } from './types';

const PROFILES: Readonly<Record<Distribution, Profile>> = {
  'centos-stream-9': CENTOS_STREAM_9,
  'debian-12': DEBIAN_12,
};

/** The facts of a machine's distribution. A world stores only the distribution's id, so profiles may change freely. */
export const profileOf = ({ distribution }: { readonly distribution: Distribution }): Profile => PROFILES[distribution];

export const isKnownDistribution = (id: unknown): boolean => typeof id === 'string' && Object.hasOwn(PROFILES, id);
