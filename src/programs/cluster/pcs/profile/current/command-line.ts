import { PcsError } from '../../errors';
import { knownOptions } from '../../options';
import { type CommandLineProfile, FLAGS, VALUED } from '../course/command-line';

export const FORCE_AS_YES =
  'Using --force to confirm this action is deprecated and might be removed in a future release, use --yes instead';

export const commandLine: CommandLineProfile = {
  version: '0.12.0.2',
  options: knownOptions([...FLAGS.filter((name) => name !== 'master'), 'future', 'quiet', 'yes'], VALUED),
  confirm(pcs, danger) {
    if (pcs.options.force) {
      pcs.deprecated(FORCE_AS_YES);
    } else if (!pcs.options.has('--yes')) throw new PcsError(`${danger}, use --yes to override`);
    pcs.warn(danger);
  },
};
