/** Settings that could decide a disaster on real machines, and do nothing here. */

import { entryOf } from '../../../kernel/records';
import { serversOn } from '../../../servers/sql/server';
import { decisiveSettings } from '../../../simulation/support/decisive';
import type { Translated } from '../../../text/translated';
import type { Machine } from '../../../world/machine';
import type { DisasterKind } from '../../format/disaster-kinds';
import { MESSAGES } from './messages';
import { allTargets, type OpenShop } from './targets';

/** A simulated commit always reaches the disk before it is confirmed. A real one doesn't with these values. */
const UNSAFE_VALUES = [
  { kind: 'postgres', name: 'fsync', values: ['off'] },
  { kind: 'postgres', name: 'full_page_writes', values: ['off'] },
  { kind: 'mysql', name: 'innodb_flush_log_at_trx_commit', values: ['0', '2'] },
] as const;

const OF_WEB_SERVERS: readonly DisasterKind[] = ['kill', 'hang'];

const unsafeSettings = (machine: Machine): string[] =>
  UNSAFE_VALUES.flatMap(({ kind, name, values }) =>
    serversOn(machine, kind).flatMap(({ settings }) =>
      values.flatMap((value) => (entryOf(settings, name) === value ? `${name} = ${value}` : [])),
    ),
  );

function settingsIn(shop: OpenShop, sparesDatabase: boolean): string[] {
  const { machines } = allTargets(shop);
  const decisive = decisiveSettings(shop.world).flatMap(({ machine, what }) =>
    machines.some(({ name }) => name === machine) ? what : [],
  );
  if (sparesDatabase) return decisive;

  return [...decisive, ...machines.flatMap(unsafeSettings), ...shop.needs.unsyncedCommits];
}

/** `shops` are the states that the trials began in. A machine that has taken over may have other settings. */
export function blindSpots(shops: readonly OpenShop[], kinds: readonly DisasterKind[]): Translated[] {
  const sparesDatabase = kinds.every((kind) => OF_WEB_SERVERS.includes(kind));
  const distinct = new Map(shops.map((shop) => [shop.world, shop]));
  const settings = [...distinct.values()].flatMap((shop) => settingsIn(shop, sparesDatabase));

  return [...new Set(settings)].map(MESSAGES.notSimulated);
}
