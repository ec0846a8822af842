import { bringDown, removeRemote } from '../../cluster/remote';
import { report } from '../../cluster/report';
import { command, PcsUsageError } from '../../router';
import type { CommandChanges } from '../changes';
import { around, withOptions } from './change';
import { FORCE_AS_YES } from './command-line';
import { drStatus } from './dr';
import { replaced } from './removed';
import { removeListed } from './resource/delete';

const warningOfWait = around((run) => (pcs, args) => {
  const { waitDeprecation } = pcs.profile.resource;
  if (waitDeprecation !== null && pcs.options.has('--wait')) pcs.deprecated(waitDeprecation);
  return run(pcs, args);
});

/** Without a terminal nothing is asked, so `--force` confirms nothing. */
const warningOfForce = around((run) => (pcs, args) => {
  if (pcs.options.force && pcs.process.stdin.isTerminal) pcs.deprecated(FORCE_AS_YES);
  return run(pcs, args);
});

const removingRemote = around(
  () => (pcs, args) =>
    removeRemote(pcs, args, async (_pcs, ids) => {
      await removeListed(pcs, ids);
      await bringDown(pcs, ids.toSorted());
    }),
);

export const clusterCommands: CommandChanges = {
  'cluster certkey': replaced('pcsd certkey'),
  'cluster destroy': (original) => withOptions('--yes')(warningOfForce(original)),
  'cluster node add-guest': warningOfWait,
  'cluster node add-remote': warningOfWait,
  'cluster node delete-remote': removingRemote,
  'cluster node remove-remote': removingRemote,
  'cluster pcsd-status': replaced('pcsd status', 'status pcsd'),
  'cluster report': command('--force --from --overwrite --to', (pcs, args) => report(pcs, args, '--overwrite')),
  'cluster uidgid': around((run) => (pcs, args) => {
    if (args[0] === 'rm') throw new PcsUsageError();
    return run(pcs, args);
  }),
  'dr status': drStatus,
  'quorum unblock': withOptions('--yes'),
};
