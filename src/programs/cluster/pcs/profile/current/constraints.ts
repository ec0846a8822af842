import { error } from '../../reports';
import { below, type Command, isRouter, type Route } from '../../router';
import { ALLOWED, badValue, isPacemakerBoolean } from '../../validate';
import type { CommandChanges } from '../changes';
import type { ConstraintProfile } from '../course/constraints';
import { listCommand, listLocations, listReferences } from './constraints/list';
import { add, addWithRule, STANDALONE_SCORE } from './constraints/location';
import { removeById, removeColocations, removeLocations } from './constraints/remove';
import { constraintLines } from './constraints/text';
import { removed, replaced } from './removed';

export const constraints: ConstraintProfile = {
  roles: ['Promoted', 'Started', 'Stopped', 'Unpromoted'],
  booleans: ['true', 'on', 'yes', 'y', '1', 'false', 'off', 'no', 'n', '0'],
  setBooleanProblem: (name, value) => (isPacemakerBoolean(value) ? [] : [badValue(name, value, ALLOWED.boolean)]),
  missingResource: (id, isOtherElement) =>
    error(isOtherElement ? `'${id}' is not a bundle/clone/group/resource` : `'${id}' does not exist`),
  stopsAtFirstResource: false,
  duplicateMessage: 'Duplicate constraint already exists',
  duplicateLines: (constraint) => constraintLines(constraint, { ids: true, now: null }),
  colocationScore: (standalone, named) => named ?? standalone ?? 'INFINITY',
  standaloneScoreWarning: STANDALONE_SCORE,
  orderScoreWarning:
    "option 'score' is deprecated and might be removed in a future release, therefore it should not be used",
};

/** Replaces verbs of a command whose first word may also be a resource, and which is therefore no router. */
function withVerbs(
  verbs: Readonly<Record<string, Command>>,
  other?: (words: readonly string[]) => Command | undefined,
) {
  return (original: Route): Command => {
    if (isRouter(original)) throw new Error('expected a pcs command, found a group of commands');
    return {
      options: 'any',
      run: async (pcs, args) => {
        const [verb = 'config', ...rest] = args;
        const own = new Map(Object.entries(verbs)).get(verb);
        const { run, options } = own ?? other?.(args) ?? original;
        if (options !== 'any') pcs.options.allow(...options);
        return own ? below(verb, async () => run(pcs, rest)) : run(pcs, args);
      },
    };
  };
}

const withRule: Command = {
  options: ['--force', '-f'],
  run: (pcs, [resource = '', , ...words]) => addWithRule(pcs, resource, words),
};

export const constraintCommands: CommandChanges = {
  'constraint config': listCommand(),
  'constraint list': replaced('constraint config'),
  'constraint show': replaced('constraint config'),
  'constraint location': withVerbs(
    {
      config: listLocations,
      show: replaced('constraint location config'),
      add,
      delete: removeLocations,
      remove: removeLocations,
    },
    (words) => (words[1] === 'rule' && words.length > 2 ? withRule : undefined),
  ),
  'constraint order': withVerbs({ config: listCommand('order'), show: replaced('constraint order config') }),
  'constraint colocation config': listCommand('colocation'),
  'constraint colocation show': replaced('constraint colocation config'),
  'constraint colocation delete': removeColocations,
  'constraint colocation remove': removeColocations,
  'constraint ticket config': listCommand('ticket'),
  'constraint ticket show': replaced('constraint ticket config'),
  'constraint delete': removeById,
  'constraint remove': removeById,
  'constraint ref': listReferences,
  'constraint rule': removed,
};
