import { EXTRAS, openExtra } from './dock/extras';

/** Does what the address asks for behind its `#`: a panel by its name, or a run that is to be played again (`#run=…`). */
export async function followAddress(): Promise<void> {
  const address = new URLSearchParams(location.hash.slice(1));
  for (const name of Object.keys(EXTRAS)) if (address.has(name)) openExtra(name);
  if (address.has('labzip') || address.has('laburl')) await (await import('./lab/import-lab')).openAddress(address);
  const student = address.get('student');
  if (student) (await import('../class/student/name')).useName.setState({ name: student });
  if (address.has('lms')) await (await import('../class/student/lms-link')).joinLms();
  const lecture = address.get('follow');
  if (lecture) await (await import('../class/student/following')).follow(lecture);
  const run = address.get('run');
  if (run) await (await import('./timeline/share')).openSharedRun(run);
}
