/** The rooms of src/. Each imports only from rooms before it. */
export const ROOMS = [
  'world',
  'xml',
  'kernel',
  'network',
  'machine',
  'storage',
  'corosync',
  'shell',
  'servers',
  'pacemaker',
  'agents',
  'faults',
  'programs',
  'simulation',
  'lab',
  'engine',
  'pages',
  'cli',
];

/** The first room that may know the wall's clock, throw real dice and use what only a browser has. */
const FIRST_OUTSIDE = 'engine';

/** The room that a path from the package's root lies in, or undefined outside src/. */
export function roomOf(path: string): string | undefined {
  const [top, room] = path.split('/');
  return top === 'src' ? room : undefined;
}

export function mayImport(room: string, other: string): boolean {
  // Other pages are made of the student's parts; the command has no page.
  if (room === 'cli' && other === 'pages') return false;
  return ROOMS.indexOf(other) <= ROOMS.indexOf(room);
}

/** Whether only the kernel knows the time there. */
export function isSimulated(room: string): boolean {
  return ROOMS.indexOf(room) < ROOMS.indexOf(FIRST_OUTSIDE);
}
