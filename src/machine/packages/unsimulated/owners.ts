import { catalogue } from '../catalogue';

/** The directories of commands and units. A file of the same name elsewhere doesn't provide one. */
const SEARCHED = /^(\/usr(\/local)?)?\/(s?bin|lib\/systemd\/system)\//;

/** Returns the installable packages that provide a command or a unit. */
export function ownersOf(name: string): string[] {
  const isIt = ({ path }: { path: string }) => path.replace(SEARCHED, '') === name;
  return [...catalogue].flatMap(([owner, { files }]) => (files?.some(isIt) ? owner : []));
}
