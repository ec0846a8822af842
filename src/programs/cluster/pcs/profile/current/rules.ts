import type { RuleProfile } from '../course/rules';

export const RULE_SCHEMA = '3.9';

export const SEVERAL_WORDS =
  'Specifying a rule as multiple arguments is deprecated and might be removed in a future release, specify the rule as a single string instead';

export const rules: RuleProfile = {
  dateOptions: {
    datespec: 'years weekyears months weeks yeardays monthdays weekdays hours minutes seconds'.split(' '),
    duration: 'years months weeks days hours minutes seconds'.split(' '),
  },
  checkOrder: (_given, allowed) => allowed,
  unusedScore: () => ({}),
  schemaFor: () => RULE_SCHEMA,
  severalWordsWarning: SEVERAL_WORDS,
};
