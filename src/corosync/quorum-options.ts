/**
 * votequorum's options in corosync.conf and how they interact. Undocumented cases follow the behaviour of corosync's
 * own votequorum simulator.
 */
import type { CorosyncNode, QuorumSettings } from '../world/corosync';

const DEFAULT = { lastManStandingWindow: 10_000, deviceTimeout: 10_000, deviceSyncTimeout: 30_000 } as const;

/** Looks up the value of a key below `quorum`, e.g. `two_node` or `device.votes`. */
export type GivenOption = (key: string) => string | undefined;

export function parseCount(value: string | undefined): number | null {
  return value !== undefined && /^\d+$/.test(value) ? Number(value) : null;
}

const isOn = (value: string | undefined): boolean => Boolean(parseCount(value));

/** Returns a lookup of quorum options in a list of cmap entries. */
export function optionLookup(entries: readonly { key: string; value: string }[]): GivenOption {
  return (key) => entries.findLast((entry) => entry.key === `quorum.${key}`)?.value;
}

/** Returns the effective quorum options, after conflicting ones have been disabled. */
export function quorumOptions(
  given: GivenOption,
  nodes: readonly Pick<CorosyncNode, 'votes'>[],
  deviceSettings: Record<string, string> = {},
): QuorumSettings {
  const on = (key: string) => isOn(given(key));
  const tieBreakerNode = tieBreakerNodes(given('auto_tie_breaker_node') ?? 'lowest');
  const waitForAll = given('wait_for_all') === undefined ? on('two_node') : on('wait_for_all');
  const odd = nodes.reduce((sum, node) => sum + node.votes, 0) % 2 === 1;
  const autoTieBreaker = on('auto_tie_breaker') && tieBreakerNode !== null && (!odd || waitForAll);
  return {
    provider: given('provider') ?? null,
    expectedVotes: parseCount(given('expected_votes')) || null,
    twoNode: on('two_node') && !(on('auto_tie_breaker') && tieBreakerNode !== null),
    waitForAll,
    autoTieBreaker,
    autoTieBreakerNode: tieBreakerNode ?? 'lowest',
    lastManStanding: on('last_man_standing'),
    lastManStandingWindow: parseCount(given('last_man_standing_window')) ?? DEFAULT.lastManStandingWindow,
    allowDownscale: on('allow_downscale'),
    device: deviceOf(given, nodes.length, deviceSettings),
  };
}

/** Parses auto_tie_breaker_node. Returns null unless it is `lowest`, `highest` or a list of node ids. */
function tieBreakerNodes(text: string): QuorumSettings['autoTieBreakerNode'] | null {
  if (text === 'lowest' || text === 'highest') return text;
  const ids = text.split(/\s+/).filter((each) => each !== '');
  return ids.length > 0 && ids.every((each) => /^[1-9]\d*$/.test(each)) ? ids.map(Number) : null;
}

function deviceOf(given: GivenOption, nodes: number, settings: Record<string, string>): QuorumSettings['device'] {
  const model = given('device.model');
  if (model === undefined) return null;
  return {
    model,
    // By default the device has enough votes to make any single node quorate.
    votes: parseCount(given('device.votes')) ?? Math.max(0, nodes - 1),
    hasSetVotes: given('device.votes') !== undefined,
    settings,
    timeout: parseCount(given('device.timeout')) ?? DEFAULT.deviceTimeout,
    syncTimeout: parseCount(given('device.sync_timeout')) ?? DEFAULT.deviceSyncTimeout,
  };
}

/** Returns why the quorum service doesn't load, or null if it does. */
export function providerFailure(given: GivenOption, nodes: readonly Pick<CorosyncNode, 'votes'>[]): string | null {
  if ((given('provider') ?? 'corosync_votequorum') !== 'corosync_votequorum') return 'Invalid quorum provider';

  const refusal = quorumRefusal(given, nodes);
  return refusal === null ? null : `configuration error: ${refusal}`;
}

/** Returns the error with which votequorum refuses to start with these options, or null if it accepts them. */
export function quorumRefusal(given: GivenOption, nodes: readonly Pick<CorosyncNode, 'votes'>[]): string | null {
  if (given('provider') !== 'corosync_votequorum') return null;
  const on = (key: string) => isOn(given(key));
  const expected = parseCount(given('expected_votes')) || null;
  if (nodes.length === 0 && expected === null) return 'nodelist or quorum.expected_votes must be configured!';
  const options = quorumOptions(given, nodes);
  if (options.device !== null) {
    if (on('two_node')) return 'two_node and quorum device cannot be configured at the same time!';
    if (on('auto_tie_breaker')) return 'quorum.device is not compatible with auto_tie_breaker';
    if (options.lastManStanding) return 'quorum.device is not compatible with last_man_standing';
    const votes = parseCount(given('device.votes'));
    if (votes === null && expected !== null)
      return 'quorum.device.votes must be specified when quorum.expected_votes is set';
    if (votes === null && nodes.some((node) => node.votes !== 1))
      return 'quorum.device.votes must be specified when not all nodes votes 1';
    if (votes !== null && votes > 0 && expected !== null && expected - votes < 2)
      return 'quorum.device.votes is too high or expected_votes is too low';
  }
  const odd = nodes.reduce((sum, node) => sum + node.votes, 0) % 2 === 1;
  if (on('auto_tie_breaker') && odd && options.lastManStanding && !options.waitForAll)
    return 'auto_tie_breaker & last_man_standing not available in odd sized cluster';
  return null;
}

/** Returns the configured expected_votes, which defaults to the sum of the nodes' and the quorum device's votes. */
export function configuredVotes(options: QuorumSettings, nodes: readonly Pick<CorosyncNode, 'votes'>[]): number {
  const ofNodes = nodes.reduce((sum, node) => sum + node.votes, 0);
  const expected = options.expectedVotes ?? ofNodes + (options.device?.votes ?? 0);
  return options.allowDownscale ? Math.max(expected, ofNodes) : expected;
}

/** Returns the votes that a daemon expects at its start. Those that were set for a device are added only by being cast. */
export function votesAtStart(options: QuorumSettings, nodes: readonly Pick<CorosyncNode, 'votes'>[]): number {
  return configuredVotes(options.device?.hasSetVotes ? { ...options, device: null } : options, nodes);
}

/** Returns the messages that votequorum logs at startup about options that it ignores or disables. */
export function quorumWarnings(given: GivenOption, nodes: readonly Pick<CorosyncNode, 'votes'>[]): QuorumWarning[] {
  const tie = isOn(given('auto_tie_breaker'));
  const node = given('auto_tie_breaker_node');
  const crit = (...lines: string[]) => lines.map((text): QuorumWarning => ({ priority: 'critical', text }));
  if (!tie)
    return node === undefined
      ? []
      : [{ priority: 'warning', text: 'auto_tie_breaker_node: is meaningless if auto_tie_breaker is set to 0' }];
  if (node !== undefined && tieBreakerNodes(node) === null) {
    const text =
      "auto_tie_breaker_nodes is not valid. It must be 'lowest', 'highest' or a space-separated list of node IDs. auto_tie_breaker is disabled";
    return [{ priority: 'warning', text }];
  }
  const remarks: QuorumWarning[] = [];
  if (isOn(given('two_node')))
    remarks.push(
      ...crit(
        'two_node and auto_tie_breaker are both specified but are not compatible.',
        'two_node has been disabled, please fix your corosync.conf',
      ),
    );
  if (quorumOptions(given, nodes).autoTieBreaker) return remarks;
  if (isOn(given('last_man_standing')))
    return [
      ...remarks,
      ...crit(
        'auto_tie_breaker is set, the cluster has an odd number of nodes',
        'and last_man_standing is also set. With this situation a better',
        'solution would be to disable LMS, leave ATB enabled, and also',
        'enable wait_for_all (mandatory for ATB in odd-numbered clusters).',
        'Due to this ambiguity, corosync will fail to start. Please fix your corosync.conf',
      ),
    ];
  return [
    ...remarks,
    ...crit(
      'auto_tie_breaker is set and the cluster has an odd number of nodes.',
      'wait_for_all needs to be set for this configuration but it is missing',
      'Therefore auto_tie_breaker has been disabled. Please fix your corosync.conf',
    ),
  ];
}

interface QuorumWarning {
  priority: 'critical' | 'warning';
  text: string;
}
