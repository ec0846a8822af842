import { expect, test } from 'vitest';
import type { PublicView } from '../../../engine/view';
import { barTooltip } from '../lanes/bar-text';
import { laneMessages } from '../lanes/messages';
import { serviceLane } from './service-lane';

test('an outage names the services that were down in it', () => {
  const service = (id: string, from: number, to: number) => ({ id, downSince: null, outages: [{ from, to }] });
  const services = [service('web', 1000, 6000), service('db', 2000, 3000), service('mail', 8000, 9000)];
  const view = { services: services as unknown as PublicView['services'], resources: {} };

  const bars = serviceLane({ accounts: [], serving: [], view, seen: [0, 10_000], end: 10_000 });

  expect(bars.map((bar) => barTooltip(bar, laneMessages.en))).toEqual(['web, db: down 5 s', 'mail: down 1 s']);
});
