import { RULE_IDS } from '../../analysis/review/rule-ids';

/** What `tolerated` can name: the review's rules, and what only a trial shows. docs/reference/weaknesses.md describes those. */
export const WEAKNESS_IDS = [
  ...RULE_IDS,
  'cluster-stopped',
  'resource-disabled',
  'manual-start',
  'firewall-off',
  'open-access',
  'imitated-server',
  'overlapping-luns',
  'asynchronous-replication',
  'not-served',
  'unprotected-dependency',
  'not-fenceable',
  'fence-race',
  'takeover-forbidden',
  'takeover-fails',
  'lost-writes',
  'crash-costs-node',
  'timed-outage',
  'firewall-open',
  'crash-not-recovered',
  'lost-at-boot',
  'stays-off',
  'false-fencing',
  'goal-not-general',
  'data-changed',
  'failover-fails',
] as const;

export type WeaknessId = (typeof WEAKNESS_IDS)[number];
