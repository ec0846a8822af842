/** Settings that could decide a disaster on real machines, and do nothing here. */

import { entryOf } from '../../../kernel/records';
import type { Postmaster } from '../../../servers/postgresql/postmaster';
import { serversOn } from '../../../servers/sql/server';
import { decisiveSettings } from '../../../simulation/support/decisive';
import type { Translated } from '../../../text/translated';
import type { Machine } from '../../../world/machine';
import type { DisasterKind } from '../../format/disaster-kinds';
import { MESSAGES } from './messages';
import { allTargets, type OpenShop } from './targets';

/** A simulated commit always reaches the disk before it is confirmed. A real one doesn't if one of these is off. */
const DURABILITY = ['fsync', 'synchronous_commit'];

const OF_WEB_SERVERS: readonly DisasterKind[] = ['kill', 'hang'];

const hastyCommits = (machine: Machine): string[] =>
  serversOn<Postmaster>(machine, 'postgres').flatMap(({ settings }) =>
    DURABILITY.filter((name) => entryOf(settings, name) === 'off').map((name) => `${name} = off in postgresql.conf`),
  );

export function blindSpots(shop: OpenShop, kinds: readonly DisasterKind[]): Translated[] {
  const { machines } = allTargets(shop);
  const sparesDatabase = kinds.every((kind) => OF_WEB_SERVERS.includes(kind));

  const settings = [
    ...decisiveSettings(shop.world).flatMap(({ machine, what }) =>
      machines.some(({ name }) => name === machine) ? what : [],
    ),
    ...(sparesDatabase ? [] : machines.flatMap(hastyCommits)),
  ];
  return [...new Set(settings)].map(MESSAGES.notSimulated);
}
