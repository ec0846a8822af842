import { offer } from '../machine/packages/catalogue';
import type { Manifest } from './kit/family';

/** A folder of programs and what it brings. */
export interface Family extends Manifest {
  readonly name: string;
}

const found = import.meta.glob<{ readonly manifest: Manifest }>(['./*/*/manifest.ts', '!./kit/**'], { eager: true });

/** Every family there is, in the order of their names. */
export const families: readonly Family[] = Object.entries(found)
  .map(([path, { manifest }]) => ({ ...manifest, name: path.split('/')[2] ?? path }))
  .sort((a, b) => (a.name < b.name ? -1 : 1));

let offered: Promise<void> | null = null;

/** Puts the packages of all families into the repositories. To be awaited before a machine is made or dnf is run. */
export function offerPackages(): Promise<void> {
  offered ??= (async () => {
    const loading = families.map(({ packages }) => packages?.());
    for (const module of loading) offer((await module)?.packages ?? []);
  })();
  return offered;
}
