import { PcsError } from '../../errors';
import { type CommandLineProfile, FLAGS, knownOptions, VALUED } from '../course/command-line';

export const commandLine: CommandLineProfile = {
  version: '0.12.0.2',
  options: knownOptions([...FLAGS.filter((name) => name !== 'master'), 'future', 'quiet', 'yes'], VALUED),
  laterSyntaxNote: () => undefined,
  confirm(pcs, danger) {
    if (pcs.options.force) {
      pcs.deprecated(
        'Using --force to confirm this action is deprecated and might be removed in a future release, use --yes instead',
      );
    } else if (!pcs.options.has('--yes')) throw new PcsError(`${danger}, use --yes to override`);
    pcs.warn(danger);
  },
};
