import type { ServiceView } from '../../../views/cluster-view';
import type { Millis } from '../../../world/time';
import type { Range } from './axis';

/** Every time in which a service that is meant to run was down. One that is still down ends at `now`. */
export const outagesOf = (services: readonly ServiceView[], now: Millis): (Range & { service: string })[] =>
  services
    .filter(({ isDisabled }) => !isDisabled)
    .flatMap(({ id: service, outages, downSince }) =>
      [...outages, ...(downSince === null ? [] : [{ from: downSince, to: now }])].map((range) => ({
        service,
        ...range,
      })),
    );
