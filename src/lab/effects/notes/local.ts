/** Finds the changes that the other nodes of a cluster don't have. */
import { entryOf } from '../../../kernel/records';
import type { World } from '../../../world/world';
import { clusterNameOf } from '../cibs';
import type { Effect } from '../fact';
import { factOf } from '../read-facts';
import { type Clause, placeOf } from '../wording/describe';
import { hasEdit } from '../wording/edit';
import { missingOn } from './messages';

/** What a service needs alike on each node. Names, addresses and mounts differ by design. */
const ALIKE = /^(package|setting|file|user|group|hosts|firewall|zone|selinux|sysctl) /;
const PERSONAL = /^file \/(root|tmp|var\/tmp)\//;
/** A change to a whole tree of files is judged by its first ones. */
const COMPARED_MAX = 50;

/** What is on a mount, or managed by the cluster, has no value at boot. It may well follow its service. */
const isNeededOnPeers = ({ key, boot, isDetail }: Effect): boolean =>
  ALIKE.test(key) && !PERSONAL.test(key) && boot !== undefined && !isDetail;

function peersOf({ machines }: World, name: string): string[] {
  const machine = entryOf(machines, name);
  const cluster = machine && clusterNameOf(machine);
  if (cluster === undefined) return [];

  return Object.values(machines)
    .filter((each) => each !== machine && each.power === 'running' && clusterNameOf(each) === cluster)
    .map((each) => each.name);
}

function hasChange(world: World, peer: string, effect: Effect): boolean {
  const { key, now, boot, was } = effect;
  const theirs = factOf(world, peer, key);
  if (/^file .* content$/.test(key)) return hasEdit(theirs.now, effect);
  // The hashes of one password differ.
  if (/^user \S+ password$/.test(key)) return !!theirs.now === !!now;

  return boot === was.boot ? theirs.now === now : (theirs.boot ?? theirs.now) === boot;
}

export function localNotes(effects: readonly Effect[], world: World): Clause[] {
  const byMachine = Map.groupBy(effects.filter(isNeededOnPeers), ({ subject }) => subject);
  const gaps = [...byMachine].flatMap(([machine, own]) => {
    const compared = own.slice(0, COMPARED_MAX);
    const lacking = peersOf(world, machine).filter(
      (peer) => !byMachine.has(peer) && !compared.every((effect) => hasChange(world, peer, effect)),
    );
    return lacking.length > 0 ? { ...own[0], lacking } : [];
  });

  return [...Map.groupBy(gaps, ({ lacking }) => lacking.join()).values()].map((alike) => ({
    place: placeOf(alike),
    text: missingOn(alike[0].lacking),
    isWarning: false,
  }));
}
