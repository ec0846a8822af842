import type { RunVerb } from './call';

/** pcs starts and enables units through systemctl, and shouldn't wait for the download of the other verbs. */
const query =
  (name: keyof typeof import('./queries')): RunVerb =>
  async (call) =>
    (await import('./queries'))[name](call);

/** Verbs that ask, and small changes of the manager. */
export const queryVerbs: Readonly<Record<string, RunVerb>> = {
  'is-active PATTERN...  Tell whether units run': query('isActive'),
  'is-failed PATTERN...  Tell whether units failed': query('isFailed'),
  'show [PATTERN...|JOB...]  Show properties of units or of the manager': query('show'),
  'cat PATTERN...  Show files and drop-ins of units': query('cat'),
  'list-dependencies [UNIT...]  Show what units need, as a tree': query('listDependencies'),
  'kill UNIT...  Send a signal to the processes of units': query('kill'),
  'reset-failed [PATTERN...]  Forget that units failed': query('resetFailed'),
};

export const fileVerbs: Readonly<Record<string, RunVerb>> = {
  'is-enabled UNIT...  Tell whether units start at boot': query('isEnabled'),
  'edit UNIT...  Write drop-ins for units': async (call) => (await import('./edit')).edit(call),
  'set-property UNIT PROPERTY=VALUE...  Set limits of a unit': async (call) =>
    (await import('./edit')).setProperty(call),
  'get-default  Show what the machine boots to': query('getDefault'),
  'set-default TARGET  Set what the machine boots to': query('setDefault'),
};

export const managerVerbs: Readonly<Record<string, RunVerb>> = {
  'list-jobs [PATTERN...]  Show what is being started or stopped': query('listJobs'),
  'daemon-reload  Read all unit files again': query('daemonReload'),
  'daemon-reexec  The same, in a new process': query('daemonReload'),
  'is-system-running  Tell whether everything is up': query('isSystemRunning'),
};
