/** The rules that need only a CIB. Nothing in this folder knows of worlds, so that it can review a real cluster's file. */
import type { Element } from '../../../world/xml';
import { applyRules, type Review, type Rule } from '../rule';
import type { CibRuleId } from '../rule-ids';
import { ATTRIBUTE_RULES } from './attributes';
import { type Configuration, readConfiguration } from './configuration';
import { DEPENDENCY_RULES } from './dependencies';
import { EXPORT_RULES } from './exports';
import { FENCE_DEVICE_RULES } from './fence-devices';
import { LEFTOVER_RULES } from './leftovers';
import { MONITOR_RULES } from './monitors';
import { PLACEMENT_RULES } from './placement';
import { RECOVERY_RULES } from './recovery';
import { SAFEGUARD_RULES } from './safeguards';

export const CIB_RULES: Readonly<Record<CibRuleId, Rule<Configuration>>> = {
  ...SAFEGUARD_RULES,
  ...FENCE_DEVICE_RULES,
  ...MONITOR_RULES,
  ...RECOVERY_RULES,
  ...LEFTOVER_RULES,
  ...PLACEMENT_RULES,
  ...ATTRIBUTE_RULES,
  ...DEPENDENCY_RULES,
  ...EXPORT_RULES,
};

/** `now`, in Unix milliseconds, decides which dated rules hold. */
export const reviewCib = (cib: Element, now: number): Review => applyRules(CIB_RULES, readConfiguration(cib, now));
