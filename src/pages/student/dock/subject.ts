import track from '../../../../content/course/track.yaml?raw';

/** Read by pattern, because the first screen can't wait for a YAML parser. */
const TRACK_LABS = [...track.matchAll(/^ +labs: \[(.*)\]/gm)].flatMap(([, labs = '']) => labs.split(', '));

/** Whether an activity is about watching faults, unlike one that builds or repairs something at the terminal. */
export function isAboutFaults(activity: string): boolean {
  const [kind, name = ''] = activity.split(' ');
  return kind === 'lab' ? TRACK_LABS.includes(name) : name !== 'bare';
}
