import { type CommandLineProfile, FLAGS, knownOptions, VALUED } from '../course/command-line';

const REMOVED = ['autodelete', 'groups', 'master'];

export const commandLine: CommandLineProfile = {
  version: '0.12.0',
  options: knownOptions([...FLAGS.filter((name) => !REMOVED.includes(name)), 'future', 'quiet', 'yes'], VALUED),
  laterSyntaxNote: () => undefined,
};
