/** The rules that read the machines. */

import type { Rule } from '../rule';
import type { NodeRuleId, SanRuleId } from '../rule-ids';
import { SBD_RULES } from './fencing';
import { GUEST_RULES } from './guests';
import { INITIATOR_RULES } from './initiators';
import { NETWORK_RULES } from './network';
import { QUORUM_RULES } from './quorum';
import { REPLICATION_RULES } from './replication';
import type { San } from './san';
import { SELINUX_RULES } from './selinux';
import type { Site } from './site';
import { TARGET_RULES } from './targets';
import { UNIT_RULES } from './units';
import { VOLUME_RULES } from './volumes';

export const NODE_RULES: Readonly<Record<NodeRuleId, Rule<Site>>> = {
  ...QUORUM_RULES,
  ...SBD_RULES,
  ...UNIT_RULES,
  ...GUEST_RULES,
  ...NETWORK_RULES,
  ...VOLUME_RULES,
  ...REPLICATION_RULES,
  ...SELINUX_RULES,
};

export const SAN_RULES: Readonly<Record<SanRuleId, Rule<San>>> = { ...TARGET_RULES, ...INITIATOR_RULES };
