/** The rules that need only a CIB. */
const CIB_RULE_IDS = ['fencing-disabled', 'quorum-ignored', 'no-monitor'] as const;

export const RULE_IDS = [...CIB_RULE_IDS] as const;

export type CibRuleId = (typeof CIB_RULE_IDS)[number];
export type RuleId = (typeof RULE_IDS)[number];
