/** Reading corosync.conf again in a running daemon (`corosync-cfgtool -R`). */
import { record } from '../kernel/history';
import { plain } from '../kernel/plain';
import { entryOf, setEntry } from '../kernel/records';
import { noticeNotSimulated } from '../machine/support-notice';
import type { CorosyncNode, CorosyncSettings } from '../world/corosync';
import type { World } from '../world/world';
import { localAddresses, openSockets, recheckConnectivity } from './daemon';
import { corosyncLog } from './journal';
import { configureLinks } from './links';
import { multicast } from './messages';
import type { CorosyncMachine } from './nodes';
import { reloadVotes } from './quorum';
import { optionLookup, quorumOptions, quorumWarnings } from './quorum-options';
import { planReload } from './reload-plan';
import { noticeConfiguration } from './setting-support';
import { logReloadedLinks } from './startup';

/** A refused configuration leaves the daemon as it was, except for its cmap. */
export function reload(world: World, machine: CorosyncMachine, requester: number): void {
  corosyncLog(world, machine, 'CFG', `Config reload requested by node ${requester}`);

  const { fixedKeys, errors, read } = planReload(world, machine);
  for (const key of fixedKeys)
    corosyncLog(world, machine, 'CFG', `Modified entry '${key}' in corosync.conf cannot be changed at run-time`);
  for (const [subsystem, text] of errors) corosyncLog(world, machine, subsystem, text, 'error');
  if (read === null) return;

  const { settings, local, key } = read;
  if (errors.length > 0) dropRemovedKeys(world, machine, settings);
  else if (local?.nodeId !== machine.corosync.nodeId) loseOwnEntry(world, machine, local);
  else {
    record(world, 'corosync.reloaded', machine.name, { requester });
    apply(world, machine, settings, local, key);
  }
}

/** corosync deletes the keys that the file no longer has before it checks the rest, and doesn't put them back. */
function dropRemovedKeys(world: World, machine: CorosyncMachine, { entries }: CorosyncSettings): void {
  const { cmap, settings, localAddresses } = machine.corosync;
  const derived = Object.keys(localAddresses).map((link) => `totem.interface.${link}.bindnetaddr`);
  const removed = [...settings.entries.map(({ key }) => key), ...derived, 'nodelist.local_node_pos'].filter(
    (key) => !entries.some((entry) => entry.key === key),
  );

  for (const key of removed) setEntry(cmap, key, null);
  if (removed.some((key) => key.endsWith('.nodeid')))
    noticeNotSimulated(world, machine.name, "the damage that this refused reload does to corosync's nodelist");
}

function loseOwnEntry(world: World, machine: CorosyncMachine, local: CorosyncNode | null): void {
  if (local === null) {
    const missing = 'configuration error: nodelist or quorum.expected_votes must be configured!';
    for (const text of [missing, 'will continue with current runtime data'])
      corosyncLog(world, machine, 'VOTEQ', text, 'critical');
  }
  noticeNotSimulated(world, machine.name, "reloading a nodelist that lacks the node's own id", 'a restart of corosync');
}

function apply(
  world: World,
  machine: CorosyncMachine,
  settings: CorosyncSettings,
  local: CorosyncNode,
  key: string | null,
): void {
  const { corosync } = machine;
  const before = corosync.settings;
  for (const [name, value] of Object.entries(corosync.cmap)) if (value === null) delete corosync.cmap[name];
  keepStartupValues(before, settings);
  recheckTieBreaker(world, machine, settings);

  const sameVotes = JSON.stringify([before.nodes, before.quorum]) === JSON.stringify([settings.nodes, settings.quorum]);
  const sameCrypto = JSON.stringify([before.crypto, corosync.key]) === JSON.stringify([settings.crypto, key]);
  corosync.settings = settings;
  corosync.key = key;
  corosync.reloads++;
  corosync.localAddresses = localAddresses(world, machine, settings, local);
  openSockets(machine);
  noticeConfiguration(world, machine, settings.entries);

  const known = Object.keys(corosync.links);
  configureLinks(world, machine);
  const added = Object.keys(corosync.links).filter((peer) => !known.includes(peer));
  logReloadedLinks(world, machine, added.map(Number), sameCrypto ? null : settings.crypto);

  if (!sameVotes) {
    reloadVotes(world, machine);
    const { quorate, expectedVotes } = corosync.quorum;
    multicast(world, machine, { kind: 'reloaded-votes', votes: local.votes, expected: quorate ? expectedVotes : 0 });
  }
  recheckConnectivity(world);
}

/** knet's ping timers and some options of votequorum silently keep their values. */
function keepStartupValues(before: CorosyncSettings, settings: CorosyncSettings): void {
  for (const [number, old] of Object.entries(before.totem.interfaces)) {
    const now = entryOf(settings.totem.interfaces, number);
    if (now) {
      now.pingInterval = old.pingInterval;
      now.pingTimeout = old.pingTimeout;
    }
  }

  settings.quorum.provider = before.quorum.provider;
  settings.quorum.lastManStanding = before.quorum.lastManStanding;
  settings.quorum.allowDownscale = before.quorum.allowDownscale;

  // Unless it was set explicitly, wait_for_all follows two_node.
  const explicit = optionLookup(before.entries)('wait_for_all') !== undefined;
  settings.quorum.waitForAll = explicit ? before.quorum.waitForAll : settings.quorum.twoNode;
}

const TIE_BREAKER = 'quorum.auto_tie_breaker';

/**
 * A reload can't set or clear auto_tie_breaker, although cmap shows the new value. It suspends the option for as long as
 * the number of votes is odd.
 */
function recheckTieBreaker(world: World, machine: CorosyncMachine, settings: CorosyncSettings): void {
  const isOption = ({ key }: { key: string }) => key === TIE_BREAKER;
  const atStart = plain(machine.corosync.settings.entries).filter(isOption);
  const value = settings.entries.findLast(isOption)?.value;
  if (value === atStart.at(-1)?.value) delete machine.corosync.cmap[TIE_BREAKER];
  else machine.corosync.cmap[TIE_BREAKER] = value === undefined ? null : { type: 'u8', value };
  settings.entries = [...settings.entries.filter((entry) => !isOption(entry)), ...atStart];

  const given = optionLookup(settings.entries);
  settings.quorum.autoTieBreaker = quorumOptions(given, settings.nodes).autoTieBreaker;
  for (const { priority, text } of quorumWarnings(given, settings.nodes))
    corosyncLog(world, machine, 'VOTEQ', text, priority);
}
