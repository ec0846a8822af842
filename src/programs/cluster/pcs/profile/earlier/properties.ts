/** Rewrites the cluster properties that Pacemaker 2.0 removed or renamed. */
import { BoundedRegExp } from '../../../../../text/regex/bounded-regexp';
import type { ForeignSyntax } from '../rewrite';

const SET = 'pcs property set';
const DEFAULTS = 'pcs resource defaults update';

/** The command that sets each one today, and its name there. */
const SUCCESSORS = new Map([
  ['default-resource-stickiness', [DEFAULTS, 'resource-stickiness']],
  ['is-managed-default', [DEFAULTS, 'is-managed']],
  ['default-action-timeout', ['pcs resource op defaults update', 'timeout']],
  ['crmd-transition-delay', [SET, 'transition-delay']],
  ['crmd-integration-timeout', [SET, 'join-integration-timeout']],
  ['crmd-finalization-timeout', [SET, 'join-finalization-timeout']],
]);

const WITHOUT_SUCCESSOR = new Map([
  ['default-resource-failure-stickiness', `${DEFAULTS} migration-threshold=N`],
  ['expected-quorum-votes', 'pcs quorum expected-votes N'],
  ['notification-agent', 'pcs alert create path=PATH'],
  ['notification-recipient', 'pcs alert recipient add ALERT value=RECIPIENT'],
]);

/** One call may set several properties, which now need different commands. */
function withSuccessors(call: string): string {
  const commands = new Map<string, string[]>();

  for (const word of call.split(' ').slice(3)) {
    if (word === '--force') continue;

    const [name = ''] = word.split('=');
    const [command = SET, successor = name] = SUCCESSORS.get(name) ?? [];
    commands.set(command, [...(commands.get(command) ?? []), word.replace(name, successor)]);
  }

  return [...commands].map(([command, settings]) => [command, ...settings].join(' ')).join(' && ');
}

const setting = (name: string) => ({ syntax: name, pattern: new BoundedRegExp(`^${SET}(?: [^\\s&]+)* ${name}=`) });

export const OLD_PROPERTIES: readonly ForeignSyntax[] = [
  ...[...WITHOUT_SUCCESSOR].map(([name, related]) => ({ ...setting(name), related })),
  ...[...SUCCESSORS.keys()].map((name) => ({ ...setting(name), rewrite: withSuccessors })),
];
