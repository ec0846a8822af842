/** Syntax of the 3.x schemas that schema 4.0 no longer has. */

export const REMOVED_CLASSES: readonly string[] = ['nagios', 'upstart'];

export const RENAMED_PROPERTIES: ReadonlyMap<string, string> = new Map([
  ['crmd-finalization-timeout', 'join-finalization-timeout'],
  ['crmd-integration-timeout', 'join-integration-timeout'],
  ['crmd-transition-delay', 'transition-delay'],
]);

export const REMOVED_PROPERTY = 'remove-after-stop';

const ON_FAIL = 'Consider setting the "on-fail" operation attribute instead';

/** Meta-attributes, with the advice that an upgrade gives when it drops them. */
export const REMOVED_META_ATTRIBUTES: ReadonlyMap<string, string> = new Map([
  ['can_fail', ON_FAIL],
  ['role_after_failure', ON_FAIL],
  ['restart-type', 'Consider setting the "kind" attribute for relevant constraints'],
]);
